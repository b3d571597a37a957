//! The `global` service: accounts, sessions, signing keys, roles and policy, companies, writes to the catalogue, the audit
//! log, and the feed that replicates authority and catalogue to every other service.
//!
//! Invariant: a change, its feed position and its audit line commit in one transaction. This crate knows
//! nothing of what regions own (cinemas, shows, tickets).
//!
//! `layers.rs` lists the modules from the bottom up.

mod access;
mod accounts;
mod audit_log;
mod auth;
mod companies;
mod customers;
mod delivery;
mod events;
mod feed;
mod guests;
pub mod health;
#[cfg(test)]
mod layers;
mod legacy;
mod master_key;
mod movies;
mod notices;
mod outbox;
mod people;
mod policy;
mod routes;
mod runtime;
mod start;
mod transport;
mod upkeep;
mod webhooks;

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use common::http::{Edge, Port, bind, with_edge};
use common::ops::{Dependency, Health};
use common::proto::audit::audit_log_server::AuditLogServer;
use common::proto::events::events_server::EventsServer;
use common::proto::feed::companies_server::CompaniesServer;
use common::proto::feed::customers_server::CustomersServer;
use common::proto::feed::feed_server::FeedServer;
use common::proto::notices::gifts_server::GiftsServer;
use common::proto::notices::guests_server::GuestsServer;
use common::proto::notices::notices_server::NoticesServer;
use common::seal::SealingKey;
use futures::future::BoxFuture;
use tokio_stream::StreamExt;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tonic::transport::Server;
use tonic::transport::server::TcpIncoming;

pub use auth::first_admin::has_admin;
pub use companies::shop::REDRAW_LOGO;
pub use master_key::reseal;
pub use policy::rights::PERMISSIONS;
pub use routes::{PERMISSIONS as ROUTES, document};
pub use runtime::config::{BootstrapAdmin, Config};
pub use runtime::passwords::Argon2Config;
pub use transport::mail::send_letter;
pub use transport::mail_config::MailConfig;
pub use transport::sms::SmsConfig;
pub use transport::webhook_addresses::WebhooksConfig;

use crate::runtime::app::App;
use crate::runtime::database_contact::DatabaseContact;
use crate::runtime::{db, grpc, keys, problems};
use crate::transport::{mail, sms};

/// How long requests in progress may take after shutdown begins.
const DRAIN: Duration = Duration::from_secs(10);

/// Runs the service until `stop` is cancelled; fails when the service cannot start.
pub fn run(config: Config, stop: CancellationToken) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        config.otlp.start("global", "global")?;
        let health = Health::default();
        let needs = ["postgres", "schema", "authority"].map(|name| health.needs(name));
        let ops_listen = Config::address(&config.ops_listen)?;
        common::ops::serve_during(ops_listen, "global", health, stop.clone(), serve(config, needs, stop))
            .await
    })
}

async fn serve(config: Config, needs: [Dependency; 3], stop: CancellationToken) -> anyhow::Result<()> {
    let [postgres, schema, authority] = needs;
    // The guard cancels the service's tasks however this function returns.
    let inner = stop.child_token();
    let _guard = inner.clone().drop_guard();

    let transport = mail::Transport::new(&config.mail)?.map(Arc::new);
    let sms_provider = sms::provider::from_config(&config.sms)?;
    let pool = db::pool(&config, 1)?;
    if !start::wait_for_schema(&pool, &schema, &inner).await? {
        return Ok(());
    }
    let sealing = master_key::load(&pool, &config.master_key).await?;
    drop(pool);
    let app = App::new(config, sealing)?;
    migrations::export_connections(&app.pool);
    start::seed(&app).await?;

    // Before the tasks start, because they make `/readyz` report that the process is ready.
    let listener = bind(Config::address(&app.config.listen)?).await?;
    let grpc_listener = bind(Config::address(&app.config.grpc_listen)?).await?;
    let tls = app.config.peer_tls.load()?;

    let tasks = TaskTracker::new();
    let contact = DatabaseContact::established();
    let feed = feed::Feed::new(app.clone())?;
    tasks.spawn(feed.clone().watch_head(postgres, contact.clone(), inner.clone()));
    tasks.spawn(feed.clone().apply_to_process(authority, inner.clone()));
    tasks.spawn(upkeep::run(app.clone(), inner.clone()));
    tasks.spawn(customers::index(app.clone(), inner.clone()));
    tasks.spawn(webhooks::sender::run(app.clone(), inner.clone()));
    tasks.spawn(webhooks::upkeep::run(app.clone(), inner.clone()));
    let (mail_enabled, sms_enabled) = (transport.is_some(), sms_provider.is_some());
    if let Some(transport) = transport.clone() {
        tasks.spawn(delivery::mail::run_orders(app.clone(), transport, inner.clone()));
    }
    tasks.spawn(delivery::mail::run(app.clone(), transport, inner.clone()));
    if let Some(provider) = sms_provider {
        tasks.spawn(delivery::sms::run(app.clone(), provider, inner.clone()));
    }

    let feed = feed::server::Server { feed, tls: tls.clone(), stop: inner.clone() };
    let server = grpc::Server { app: app.clone(), tls: tls.clone(), mail_enabled, sms_enabled };
    let incoming = tls.incoming(TcpIncoming::from(grpc_listener).with_nodelay(Some(true)));
    let admitting = contact.clone();
    let incoming = incoming.filter_map(move |accepted| accepted.map(|one| admitting.admit(one)).transpose());
    let grpc = Server::builder()
        .http2_keepalive_interval(Some(Duration::from_secs(5)))
        .http2_keepalive_timeout(Some(Duration::from_secs(5)))
        .add_service(FeedServer::new(feed))
        .add_service(CompaniesServer::new(server.clone()))
        .add_service(CustomersServer::new(server.clone()))
        .add_service(AuditLogServer::new(server.clone()))
        .add_service(EventsServer::new(server.clone()))
        .add_service(GiftsServer::new(server.clone()))
        .add_service(GuestsServer::new(server.clone()))
        .add_service(NoticesServer::new(server))
        .serve_with_incoming_shutdown(incoming, inner.clone().cancelled_owned());
    let mut grpc = tokio::spawn(grpc);

    tracing::info!(listen = app.config.listen, grpc_listen = app.config.grpc_listen, "global is listening");
    let port = Port { listener, tls, require_tls: app.config.require_tls };
    let router = with_edge(contact.report_in(routes::router(app)?), edge()?);
    let http = common::http::serve(port, router, inner.clone(), DRAIN);
    tokio::select! {
        ended = http => ended?,
        ended = &mut grpc => ended??,
    }
    inner.cancel();
    tasks.close();
    if tokio::time::timeout(DRAIN, tasks.wait()).await.is_err() {
        tracing::warn!("some tasks did not end within the drain time");
    }
    grpc.abort();
    Ok(())
}

/// `marquee global rotate-keys`: creates a signing key and returns its id. Running services receive the key
/// through the feed.
pub async fn rotate_keys(config: &Config, drop_others: bool) -> anyhow::Result<String> {
    let pool = migrations::pool(&config.postgres_url.reveal_setting(), 1)?;
    migrations::Schema::Global.check(&pool).await?;
    let sealing = SealingKey::master(&config.master_key).map_err(anyhow::Error::msg)?;
    let keys = keys::KeyRing::new(sealing);
    // Fails on a wrong master key, before a key is stored that the running services could not open.
    keys.reload(&pool).await?;
    Ok(keys.rotate(&pool, drop_others).await?)
}

/// The error codes of this service, without those that all services share.
pub fn problem_codes() -> Vec<common::ProblemCode> {
    [
        problems::CODES,
        accounts::problems::CODES,
        companies::problems::CODES,
        events::CODES,
        movies::problems::CODES,
        tables::CODES,
        policy::problems::CODES,
        webhooks::CODES,
    ]
    .concat()
}

/// HTTP metrics are registered once per process, so a second `run` in the same process (tests) shares them.
fn edge() -> anyhow::Result<Edge> {
    static EDGE: Mutex<Option<Edge>> = Mutex::new(None);
    let mut slot = EDGE.lock().unwrap_or_else(PoisonError::into_inner);
    match &*slot {
        Some(edge) => Ok(edge.clone()),
        None => Ok(slot.insert(Edge::new("global", None)?).clone()),
    }
}
