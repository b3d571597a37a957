//! The service of one region: cinemas, halls, shows, reservations, payments, tickets and check-in.
//!
//! A reservation passes through `reservations` (HTTP) and `engine`, which responds after its journal entry is
//! committed. `projection` folds the journals into read models, and `payments` settles payments whose outcome is
//! still unknown.
//!
//! Invariant: this crate accesses no other region's database and does not depend on the gateway.

pub mod app;
pub mod audit;
pub mod cinemas;
mod commands;
pub mod config;
mod contacts;
mod document;
pub mod forward;
mod gift_codes;
pub mod global_feed;
pub mod halls;
mod master_key;
pub mod metrics;
pub mod movies;
pub mod notices;
mod operators;
mod origin;
pub mod payments;
mod price_cards;
pub mod projection;
mod reports;
pub mod reservations;
mod search_keys;
mod shifts;
pub mod shows;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod tickets;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use axum::Router;
use axum::routing::get;
use common::authz::{Authority, Permission, Permissions};
use common::http::{Edge, Port, guarded, with_edge};
use common::ops::{Dependency, Health};
use common::personal::MonthKeys;
use common::seal::SealingKey;
use deadpool_postgres::Pool;
use engine::journal::years;
use engine::replica_store::peers;
use engine::session::caught_up::CaughtUp;
use engine::session::guard::Guard;
use engine::session::{Announced, Keeper};
use engine::{Deps, Engine, compare};
use migrations::Schema;
use raft::client::{RegionRecord, RegionState, RegistryClient, RegistryView};
use tokio_util::sync::CancellationToken;
use utoipa::openapi::{OpenApi, RefOr};
use utoipa_axum::router::OpenApiRouter;

use app::{App, AppDeps};
pub use config::Config;
pub use master_key::reseal;
use projection::ReadModels;

/// How long open requests may take after the shutdown has begun.
const DRAIN: Duration = Duration::from_secs(10);
const RETRY: Duration = Duration::from_millis(500);

/// Every route of the service, with its permission.
fn api() -> (OpenApiRouter<App>, Vec<(&'static str, &'static str, Permission)>) {
    let routes = movies::routes()
        .merge(cinemas::routes())
        .merge(price_cards::routes())
        .merge(halls::routes())
        .merge(shows::routes().route_layer(axum::middleware::map_request(gift_codes::hide_books)))
        .merge(gift_codes::routes())
        .merge(reservations::routes())
        .merge(payments::routes())
        .merge(tickets::routes())
        .merge(shifts::routes())
        .merge(operators::routes())
        .merge(reports::routes());
    let permissions = [
        movies::PERMISSIONS,
        cinemas::PERMISSIONS,
        price_cards::PERMISSIONS,
        halls::PERMISSIONS,
        shows::PERMISSIONS,
        gift_codes::PERMISSIONS,
        reservations::PERMISSIONS,
        payments::PERMISSIONS,
        tickets::PERMISSIONS,
        shifts::PERMISSIONS,
        operators::PERMISSIONS,
        reports::PERMISSIONS,
    ];
    (routes, permissions.concat())
}

/// The service's routes with their permission checks, and their API document.
fn router(app: &App) -> anyhow::Result<(Router, OpenApi)> {
    let (routes, permissions) = api();
    let permissions = Permissions::new(Some(app.region().clone()), Vec::new(), &permissions)
        .with_regions(app.engine.regions.clone());
    let (router, mut document) =
        guarded(routes, app.authority().clone(), permissions).map_err(anyhow::Error::msg)?;
    document_archived_shows(&mut document);
    document::split_ticket_formats(&mut document)?;
    document::split_new_reservation(&mut document)?;
    Ok((router.with_state(app.clone()), document))
}

/// Adds the 410 response to every operation on a show or its objects, because the show may have been archived.
fn document_archived_shows(document: &mut OpenApi) {
    let gone = common::http::problem("`show-archived`: the show is over and its records are archived");
    let of_shows = ["/v1/shows/{", "/v1/reservations/{", "/v1/payments/{", "/v1/tickets/{"];
    for (path, item) in &mut document.paths.paths {
        if of_shows.iter().any(|prefix| path.starts_with(prefix)) {
            let operations =
                [&mut item.get, &mut item.post, &mut item.put, &mut item.patch, &mut item.delete];
            for operation in operations.into_iter().flatten() {
                operation.responses.responses.entry("410".into()).or_insert(RefOr::T(gone.clone()));
            }
        }
    }
}

/// Runs the service until `stop` is cancelled.
pub async fn run(config: Config, stop: CancellationToken) -> anyhow::Result<()> {
    config.otlp.start("regional", config.region.as_str())?;
    let health = Health::default();
    let needs = ["postgres", "registry", "feed", "replication"].map(|name| health.needs(name));
    let ops_listen = config.ops_listen.parse()?;
    common::ops::serve_during(ops_listen, "regional", health, stop.clone(), serve(config, needs, stop)).await
}

async fn serve(config: Config, needs: [Dependency; 4], stop: CancellationToken) -> anyhow::Result<()> {
    let [postgres, registered, feed, replication_ready] = needs;
    let listener = common::http::bind(&config.listen).await?;
    let replication = engine::run::bind(&config.replication.listen).context("cannot bind the peers' port")?;
    let guard = Guard::default();
    let (url, connections) = (config.postgres_url.reveal_setting(), config.postgres_connections);
    let pool = migrations::pool_with(&url, connections, Some(guard.hook()))?;
    migrations::export_connections(&pool);
    let Some(()) = until(&stop, &postgres, || Schema::Regional.check(&pool)).await else { return Ok(()) };
    let authority = Authority::new(config.issuer.clone());
    let sealing = SealingKey::master(&config.master_key).map_err(anyhow::Error::msg)?;
    let month_keys = MonthKeys::default();
    let kept = global_feed::FeedStore {
        pool: pool.clone(),
        sealing: sealing.clone(),
        month_keys: month_keys.clone(),
    };
    global_feed::load_stored(&pool, &authority).await.context("cannot load the feed's state")?;
    kept.load_month_keys().await.context("cannot load the month keys")?;
    let ticket_key = tickets::keys::own_key(&pool, &sealing).await.context("cannot load the ticket key")?;

    let tls = config.peer_tls.load().context("`peer_tls`")?;
    let port = Port { listener, tls: tls.clone(), require_tls: config.require_tls };
    let registry = RegistryClient::new(&config.registry_urls, &tls)?;
    let view = registry.watch(stop.clone());
    let announced = vec![tickets::keys::announced(&ticket_key)];
    let announced = Announced {
        region: config.region.clone(),
        http_url: config.http_url.clone(),
        replication_url: config.replication.url(),
        ticket_keys: announced,
    };
    let admitted = || engine::run::admit(&registry, &announced, &guard, &pool);
    let opened = until(&stop, &registered, admitted).await;
    let Some(opened) = opened else { return Ok(()) };
    let caught_up = CaughtUp::among(config.region.clone(), view.clone());
    let keeper = Keeper {
        registry: registry.clone(),
        announced,
        pool: migrations::pool_with(&url, 1, Some(guard.hook()))?,
        guard: guard.clone(),
        caught_up: caught_up.clone(),
    };
    let session = keeper.start(opened, stop.clone());
    let global = tls.channel(&config.global_grpc_url, common::tls::names::GLOBAL)?;
    global_feed::spawn(kept, authority.clone(), global.clone(), &config.region, feed, stop.clone());

    let provider = payments::provider(&config.payments)?;
    let queue = projection::ProjectionQueue::new(config.notices);
    let engine = Engine::start(Deps {
        region: config.region.clone(),
        regions: config.regions.clone(),
        pool: pool.clone(),
        guard,
        registry,
        view: view.clone(),
        endpoints: peers::sessions_of(view.clone()),
        tls,
        session,
        caught_up,
        projection: Arc::new(ReadModels { pool: pool.clone(), queue: queue.clone() }),
        metrics: engine::metrics::Metrics::new(prometheus::default_registry())?,
        stop: stop.clone(),
    });
    metrics::export_computed(prometheus::default_registry(), engine.leaders.clone(), queue.clone())?;
    let region = config.region.clone();
    let app = App::new(AppDeps {
        config,
        engine: engine.clone(),
        projection_queue: queue,
        authority,
        month_keys,
        global,
        ticket_key,
        provider,
        metrics: metrics::Metrics::new(prometheus::default_registry())?,
    });
    let targets = compare::by_registry(region.clone(), engine.session.clone(), view.clone());
    engine.join(replication, targets, Some(Arc::new(app.clone())));
    tokio::spawn(projector(&app).run(stop.clone()));
    tokio::spawn(payments::Reconciler::new(app.clone()).run(stop.clone()));
    tokio::spawn(payments::ProviderComparison::new(app.clone()).run(stop.clone()));
    tokio::spawn(shows::Corrector::new(app.clone()).run(stop.clone()));
    tokio::spawn(shows::reconcile_bookings(app.clone(), stop.clone()));
    tokio::spawn(audit::run(app.clone(), stop.clone()));
    if app.config.notices {
        tokio::spawn(notices::run(app.clone(), stop.clone()));
    }
    tokio::spawn(search_keys::run(pool.clone()));
    tokio::spawn(years::run(pool.clone(), engine.metrics.clone(), stop.clone()));
    tokio::spawn(watch_health(pool, postgres, view, registered, stop.clone()));
    tokio::spawn(watch_replication(engine.clone(), replication_ready));

    let (router, document) = router(&app)?;
    // Shared and not copied, because every gateway probes this path.
    let document = axum::body::Bytes::from(document.to_json()?);
    let router = router.route("/openapi.json", get(move || async move { json(document) }));
    let edge = Edge::new("regional", Some(&region))?;
    let ready = shows::rendered_maps(&app, &edge);
    tracing::info!(%region, session = opened, "serving");
    tokio::select! {
        served = common::http::serve_with_fast_path(ready, port, with_edge(router, edge), stop, DRAIN) => served,
        // The process exits. After its restart it opens a new session and recovers.
        lost = engine::run::until_lost(&engine.registry, &engine) => Err(lost.into()),
    }
}

fn json(document: axum::body::Bytes) -> impl axum::response::IntoResponse {
    ([(http::header::CONTENT_TYPE, "application/json")], document)
}

fn projector(app: &App) -> projection::Projector {
    projection::Projector {
        pool: app.pool.clone(),
        journal: app.engine.journal.clone(),
        leaders: app.engine.leaders.clone(),
        queue: app.projection_queue.clone(),
        shows_behind: app.metrics.projection_behind.clone(),
    }
}

/// Repeats `attempt` until it succeeds, and reports its last error in `/readyz`. `None` if `stop` is cancelled
/// meanwhile.
async fn until<T, F: Future<Output = anyhow::Result<T>>>(
    stop: &CancellationToken,
    dependency: &Dependency,
    attempt: impl Fn() -> F,
) -> Option<T> {
    loop {
        let outcome = tokio::select! {
            () = stop.cancelled() => return None,
            outcome = attempt() => outcome,
        };
        match outcome {
            Ok(value) => {
                dependency.up();
                return Some(value);
            }
            Err(error) => {
                tracing::warn!(error = %format!("{error:#}"), "a dependency is not available yet");
                dependency.down(format!("{error:#}"));
            }
        }
        tokio::select! {
            () = stop.cancelled() => return None,
            () = tokio::time::sleep(RETRY) => {}
        }
    }
}

/// Reports replication as missing until a process of another region was reached. Otherwise a region whose address the others
/// cannot use would look healthy, although it can sell nothing. Later the registry decides what is lost.
async fn watch_replication(engine: Engine, replication: Dependency) {
    let is_other = |region: &RegionRecord| region.name != engine.region && region.state == RegionState::Up;
    while !engine.stop.is_cancelled() {
        let others: Vec<RegionRecord> = engine.view.regions().into_iter().filter(is_other).collect();
        if others.is_empty() || others.iter().any(|region| engine.leaders.is_reachable(&region.name)) {
            return replication.up();
        }
        others.iter().for_each(|region| engine.leaders.connect(&region.name));
        let names: Vec<&str> = others.iter().map(|region| region.name.as_str()).collect();
        replication.down(format!("no process of these regions was reached yet: {}", names.join(", ")));
        tokio::time::sleep(RETRY).await;
    }
}

/// Keeps `/readyz` up to date. It covers this process's own dependencies only, never another region.
async fn watch_health(
    pool: Pool,
    postgres: Dependency,
    view: RegistryView,
    registry: Dependency,
    stop: CancellationToken,
) {
    let mut period = tokio::time::interval(Duration::from_secs(1));
    while !stop.is_cancelled() {
        period.tick().await;
        let reached = async { anyhow::Ok(pool.get().await?.simple_query("SELECT 1").await?) };
        match tokio::time::timeout(Duration::from_secs(3), reached).await {
            Ok(Ok(_)) => postgres.up(),
            Ok(Err(error)) => postgres.down(error.to_string()),
            Err(_) => postgres.down("no response in time"),
        }
        // A process that leads shows continues without the registry, so the registry counts as missing only until the
        // first contact.
        if view.is_synced() {
            registry.up();
        } else {
            registry.down("no contact yet");
        }
    }
}
