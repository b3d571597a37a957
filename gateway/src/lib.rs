//! A region's gateway: one public HTTP API in front of all services.
//!
//! It determines which service handles a request ([`routes`]), forwards it ([`proxy`]), applies rate limits
//! ([`limits`]), merges lists over all regions ([`fanout`]) and publishes the OpenAPI document of the whole API
//! ([`openapi`]).
//!
//! Invariant: no business logic and no database. A gateway can be lost at any time, because it holds only copies of
//! state. Modules import each other in one direction only: [`app`] holds the components, and the request handlers
//! import it.

mod address;
mod api_keys;
pub mod app;
pub mod background;
mod browser;
pub mod config;
mod developer_pages;
mod directory;
mod document;
mod fair_share;
mod fanout;
mod geolocation;
mod global_processes;
mod held_requests;
mod identity;
mod limits;
mod load_shedding;
pub mod metrics;
mod nearest;
mod openapi;
pub mod ownership;
mod pages;
mod problems;
mod proxy;
mod public_api;
mod regions;
mod routes;
pub mod server;
mod sessions;
mod shared_streams;
pub mod stand_in;
mod upstream;
mod workers;

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::Context;
use common::ProblemCode;
use common::http::Edge;
use common::ops::Health;
use common::problem_codes::Catalogue;
use futures::future::BoxFuture;
use tokio_util::sync::CancellationToken;

pub use app::Gateway;
pub use config::Config;
pub use limits::redis_client;
pub use openapi::document as merge_documents;
pub use public_api::PublicApi;

use identity::AuthorityFollower;
use metrics::Metrics;
use ownership::Ownership;

/// How long requests under way may take after `stop`.
const DRAIN_TIME: Duration = Duration::from_secs(10);
/// How long a starting gateway waits for the feed before it reports ready. Without the feed it only lacks limits by
/// user, so it also starts while `global` is unavailable.
const MAX_FEED_WAIT: Duration = Duration::from_secs(10);

/// The error codes that the gateway itself returns, without those that all services share.
pub fn problem_codes() -> Vec<ProblemCode> {
    problems::CODES.to_vec()
}

/// Runs the gateway until `stop`, then finishes the requests under way. `codes` are the error codes of all services,
/// which the gateway documents.
pub fn run(
    config: Config,
    codes: Catalogue,
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        config.otlp.start("gateway", config.region.as_str())?;
        let health = Health::default();
        let registry_dependency = health.needs("registry");
        let feed_dependency = health.needs("feed");
        let ops_listen: SocketAddr = config.ops_listen.parse().context("`ops_listen` is not an address")?;

        let serving = async {
            // Before the tasks start, because they make `/readyz` report that the process is ready.
            let listener = common::http::bind(&config.listen).await?;
            let tls = config.peer_tls.load()?;
            let edge = Edge::new("gateway", Some(&config.region))?;
            let metrics = Metrics::register(prometheus::default_registry())?;
            let ownership =
                Ownership::follow(&config.registry_urls, Some(config.region.clone()), &tls, stop.clone())?;
            let app = Gateway::new(&config, ownership.clone(), metrics.clone(), codes)?;
            background::start(&app, &stop);
            tokio::spawn(async move {
                ownership.synced().await;
                registry_dependency.up();
            });
            let feed = feed_dependency.clone();
            tokio::spawn(async move {
                tokio::time::sleep(MAX_FEED_WAIT).await;
                feed.up();
            });
            let follower = AuthorityFollower::new(app.authority.clone(), feed_dependency, metrics.clone());
            let urls = common::config::one_or_list(&config.global_grpc_url, &config.global_grpc_urls);
            let channel = tls.channel_to_any(&urls, common::tls::names::GLOBAL)?;
            let name = format!("gateway/{}", config.region);
            tokio::spawn(common::feed::follow(
                channel,
                name,
                common::feed::Wanted::default(),
                follower,
                stop.clone(),
            ));

            tracing::info!(listen = config.listen, region = %config.region, "the gateway is listening");
            let api = PublicApi::new(app.clone(), edge, &config)?;
            server::serve(listener, api, &app, &config, stop.clone(), DRAIN_TIME).await
        };
        common::ops::serve_during(ops_listen, "gateway", health, stop.clone(), serving).await
    })
}
