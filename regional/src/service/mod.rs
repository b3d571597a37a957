//! Starts a regional process: waits for its dependencies, opens its session, and serves.

mod health;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use axum::routing::get;
use common::authz::Authority;
use common::http::{Edge, Port, with_edge};
use common::ops::{Dependency, Health};
use common::personal::MonthKeys;
use common::seal::SealingKey;
use engine::halts::Halt;
use engine::journal::years;
use engine::rebuild::{Behind, Checker};
use engine::replica_store::peers;
use engine::session::caught_up::CaughtUp;
use engine::session::guard::Guard;
use engine::session::{Announced, Keeper};
use engine::{Deps, Engine, compare};
use futures::future::BoxFuture;
use migrations::Schema;
use raft::client::RegistryClient;
use tokio_util::sync::CancellationToken;

use self::health::{until, watch_health, watch_replication, watch_sales};
use crate::catalogue::{global_feed, shows};
use crate::outputs::projection::ReadModels;
use crate::runtime::app::AppDeps;
use crate::runtime::config::Config;
use crate::runtime::projection_queue::ProjectionQueue;
use crate::runtime::{metrics, providers};
use crate::sales::tickets;
use crate::{api, wiring};

/// How long open requests may take after the shutdown has begun.
const DRAIN: Duration = Duration::from_secs(10);

/// Runs the service until `stop` is cancelled.
pub fn run(config: Config, stop: CancellationToken) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        config.otlp.start("regional", config.region.as_str())?;
        let health = Health::default();
        let needs = ["postgres", "registry", "feed", "replication", "sales"].map(|name| health.needs(name));
        let ops_listen = config.ops_listen.parse()?;
        common::ops::serve_during(ops_listen, "regional", health, stop.clone(), serve(config, needs, stop))
            .await
    })
}

/// The outer error may pass, and the inner one ends the process.
async fn check_store(url: &str, guarded: &deadpool_postgres::Pool) -> anyhow::Result<anyhow::Result<()>> {
    // Without the guard, which fails on an unsuitable server before the check can say why.
    match Schema::Regional.check(&migrations::pool(url, 1)?).await {
        Err(error) if error.is::<migrations::Unsuitable>() => return Ok(Err(error)),
        checked => checked?,
    }
    drop(guarded.get().await?);
    Ok(Ok(()))
}

async fn serve(config: Config, needs: [Dependency; 5], stop: CancellationToken) -> anyhow::Result<()> {
    let [postgres, registered, feed, replication_ready, sales] = needs;
    let listener = common::http::bind(&config.listen).await?;
    let replication = engine::run::bind(&config.replication.listen).context("cannot bind the peers' port")?;
    // With other regions, a recovery from them is certain and needs no operator.
    let is_alone = config.regions.len() == 1;
    let guard = Guard::new(config.postgres_synchronous_standby && is_alone);
    let (url, connections) = (config.postgres_url.reveal_setting(), config.postgres_connections);
    let pool = migrations::pool_with(&url, connections, Some(guard.hook()))?;
    migrations::export_connections(&pool);
    let Some(usable) = until(&stop, &postgres, || check_store(&url, &pool)).await else { return Ok(()) };
    usable?;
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
    let view = registry.watch_from(Some(config.region.clone()), stop.clone());
    let announced = vec![tickets::keys::announced(&ticket_key)];
    let announced = Announced {
        region: config.region.clone(),
        http_url: config.http_url.clone(),
        replication_url: config.replication.url(),
        ticket_keys: announced,
    };
    let checker = Checker {
        region: config.region.clone(),
        configured: config.regions.clone(),
        pool: pool.clone(),
        registry: registry.clone(),
    };
    let admitted = || async {
        if is_alone {
            checker.check(true).await?;
        }
        match engine::run::admit(&registry, &announced, &guard, &pool).await {
            // The process starts without a session, so that it can tell callers why it cannot sell.
            Err(error) if error.is::<Behind>() => Ok(engine::session::NONE),
            admitted => admitted,
        }
    };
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
    let global_urls = common::config::one_or_list(&config.global_grpc_url, &config.global_grpc_urls);
    let global = tls.channel_to_any(&global_urls, common::tls::names::GLOBAL)?;
    global_feed::spawn(kept, authority.clone(), global.clone(), &config.region, feed, stop.clone());

    let provider = providers::configured(&config.payments)?;
    let queue = ProjectionQueue::new(config.notices);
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
    engine.halts.set(Halt::RegistryBehind, opened == engine::session::NONE);
    metrics::export_computed(prometheus::default_registry(), engine.leaders.clone(), queue.clone())?;
    let region = config.region.clone();
    let deps = AppDeps {
        config,
        engine: engine.clone(),
        projection_queue: queue,
        authority,
        month_keys,
        global,
        provider,
        metrics: metrics::Metrics::new(prometheus::default_registry())?,
    };
    let app = wiring::app(deps, ticket_key);
    let targets = compare::by_registry(region.clone(), engine.session.clone(), view.clone());
    engine.join(replication, targets, Some(Arc::new(app.clone())));
    wiring::FEATURES.iter().for_each(|feature| (feature.tasks)(&app));
    tokio::spawn(years::run(pool.clone(), engine.metrics.clone(), stop.clone()));
    tokio::spawn(watch_health(pool, postgres, view, registered, stop.clone()));
    tokio::spawn(checker.run(engine.clone()));
    tokio::spawn(watch_sales(engine.clone(), sales));
    tokio::spawn(watch_replication(engine.clone(), replication_ready));

    let (router, document) = api::router(&app)?;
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
