//! The gateway's dependencies, in one value that every request handler gets.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use common::authz::Authority;
use common::problem_codes::Catalogue;
use common::tls::Tls;

use crate::address::Network;
use crate::api_keys::ApiKeys;
use crate::config::{Config, UpstreamConfig};
use crate::directory::Directory;
use crate::document::PublishedDocument;
use crate::fair_share::FairShare;
use crate::geolocation::AddressDatabase;
use crate::held_requests::HeldRequests;
use crate::limits::RateLimiter;
use crate::load_shedding::LoadShedder;
use crate::metrics::Metrics;
use crate::ownership::Ownership;
use crate::shared_streams::SharedStreams;
use crate::upstream::Client;
use crate::workers;

pub type App = Arc<Gateway>;

/// Larger than the body of any purchase.
const SMALL_BODY_BYTES: usize = 16 * 1024;

pub struct Gateway {
    pub upstream_config: UpstreamConfig,
    /// The time limit for a buffered request body, and between two chunks of a streamed one.
    pub body_idle_timeout: Duration,
    /// Bytes of buffered request bodies, including those that are still arriving.
    pub body_memory: Arc<FairShare>,
    /// Open event streams of clients.
    pub event_streams: Arc<FairShare>,
    pub directory: Directory,
    pub ownership: Ownership,
    pub client: Client,
    pub authority: Arc<Authority>,
    pub api_keys: ApiKeys,
    pub rate_limiter: RateLimiter,
    pub trusted_proxies: Vec<Network>,
    /// `None`: not configured.
    pub address_database: Option<AddressDatabase>,
    pub held_requests: HeldRequests,
    pub shared_streams: Arc<SharedStreams>,
    pub load_shedder: Arc<LoadShedder>,
    pub document: PublishedDocument,
    /// The error codes of all services.
    pub problem_codes: Catalogue,
    pub metrics: Metrics,
}

impl Gateway {
    pub fn new(
        config: &Config,
        ownership: Ownership,
        metrics: Metrics,
        problem_codes: Catalogue,
    ) -> anyhow::Result<App> {
        let trusted_proxies: Result<Vec<Network>, _> =
            config.trusted_proxies.iter().map(|t| t.parse()).collect();
        let workers = workers::count(config.server.workers);
        let address_database = match config.address_database.as_str() {
            "" => None,
            path => Some(AddressDatabase::open(Path::new(path))?),
        };
        let tls = if config.upstream.tls { config.peer_tls.load()? } else { Tls::plain() };
        let authority = Authority::new(&config.issuer);
        authority.trust_regions(ownership.region_keys());
        Ok(Arc::new(Self {
            upstream_config: config.upstream.clone(),
            body_idle_timeout: Duration::from_millis(config.server.body_idle_timeout_ms),
            body_memory: FairShare::with_reserve(config.server.max_buffered_kib * 1024, 0, SMALL_BODY_BYTES),
            event_streams: FairShare::new(
                config.server.max_event_streams(),
                config.server.max_event_streams_per_address,
            ),
            directory: Directory::new(config)?,
            ownership,
            client: Client::new(&config.upstream, tls, metrics.clone()),
            authority,
            api_keys: ApiKeys::default(),
            rate_limiter: RateLimiter::new(config, workers, metrics.clone())?,
            trusted_proxies: trusted_proxies?,
            address_database,
            held_requests: HeldRequests::new(config.upstream.max_waiting, config.upstream.max_waiting_kib),
            shared_streams: SharedStreams::new(metrics.watchers.clone(), metrics.watchers_dropped.clone())
                .into(),
            load_shedder: LoadShedder::new(Duration::from_millis(config.server.max_lag_ms), workers).into(),
            document: PublishedDocument::default(),
            problem_codes,
            metrics,
        }))
    }
}
