//! One service or process that the gateway calls, with the state that all calls to it share.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::Context;
use common::RegionName;
use http::uri::{Authority, Scheme};
use http::{HeaderValue, Uri};
use prometheus::IntCounter;
use tower::retry::budget::TpsBudget;

use super::admission_queue::AdmissionQueue;
use super::circuit_breaker::CircuitBreaker;
use super::connection_pool::ConnectionPool;

/// At most a fifth of the requests may be retries, so that retries do not add much load to a failing process. A few
/// retries per second are always allowed.
const RETRY_SHARE: f32 = 0.2;
const MIN_RETRIES_PER_SEC: u32 = 10;
const RETRY_WINDOW: Duration = Duration::from_secs(10);

/// How many requests one process may receive at once, and from how many worker threads.
#[derive(Clone, Copy, Debug)]
pub struct Capacity {
    pub requests: usize,
    pub workers: usize,
}

/// `global`, the address of a region, or one process of a region.
#[derive(Debug)]
pub struct Upstream {
    /// `None` for `global`.
    pub region: Option<RegionName>,
    pub uri: Uri,
    pub authority: Authority,
    pub host: HeaderValue,
    pub connections: Arc<ConnectionPool>,
    /// The counter of successful responses, looked up on the first one.
    pub ok_responses: OnceLock<IntCounter>,
    pub breaker: CircuitBreaker,
    pub queue: AdmissionQueue,
    pub retries: TpsBudget,
}

impl Upstream {
    /// # Errors
    /// Where `url` is not an `http://` URL with a host.
    pub fn new(region: Option<RegionName>, url: &str, capacity: Capacity) -> anyhow::Result<Self> {
        let uri: Uri = url.parse().with_context(|| format!("not a URL: {url}"))?;
        let scheme = uri.scheme().with_context(|| format!("the URL has no scheme: {url}"))?;
        anyhow::ensure!(
            *scheme == Scheme::HTTP,
            "the URL must start with http://, also with `upstream.tls`: {url}"
        );
        let authority = uri.authority().with_context(|| format!("the URL has no host: {url}"))?.clone();
        Ok(Self {
            region,
            host: HeaderValue::from_str(authority.as_str())?,
            uri,
            authority,
            connections: ConnectionPool::new(capacity.workers).into(),
            ok_responses: OnceLock::new(),
            breaker: CircuitBreaker::default(),
            queue: AdmissionQueue::new(capacity.requests),
            retries: TpsBudget::new(RETRY_WINDOW, MIN_RETRIES_PER_SEC, RETRY_SHARE),
        })
    }

    /// The region's name or `global`, for metrics and logs.
    pub fn label(&self) -> &str {
        self.region.as_ref().map_or("global", RegionName::as_str)
    }
}
