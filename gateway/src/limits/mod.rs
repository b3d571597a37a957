//! Rate limits for each caller: by user where the token is valid, and by address. Each class of calls is counted
//! separately, so that reports and scrapers use up none of the allowance for selling.
//!
//! Invariant: no request fails because counting fails. While Redis is unavailable, each process counts for itself.

mod bucket;
mod local;
mod shared;

use std::net::IpAddr;
use std::time::Duration;

use common::Problem;
use common::address::counted_network_key;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};

use crate::config::{Config, Limits, Rate};
use crate::identity::Caller;
use crate::metrics::Metrics;
use crate::routes::Class;
pub use bucket::Decision;
use bucket::buckets;
use local::LocalCounters;
use shared::SharedCounters;
pub use shared::redis_client;

// draft-ietf-httpapi-ratelimit-headers
const RATELIMIT_POLICY: HeaderName = HeaderName::from_static("ratelimit-policy");
const RATELIMIT: HeaderName = HeaderName::from_static("ratelimit");

pub struct RateLimiter {
    limits: Limits,
    shared: Option<SharedCounters>,
    local: LocalCounters,
    metrics: Metrics,
}

impl RateLimiter {
    pub fn new(config: &Config, workers: usize, metrics: Metrics) -> anyhow::Result<Self> {
        let shared =
            config.has_redis().then(|| SharedCounters::new(config, workers, metrics.clone())).transpose()?;
        Ok(Self { limits: config.limits.clone(), shared, local: LocalCounters::default(), metrics })
    }

    /// Counts a request that costs this many tokens, and decides whether it is allowed.
    pub async fn check(&self, class: Class, cost: u32, caller: &Caller) -> Decision {
        let buckets = buckets(&self.limits, class, caller);
        let decision = match &self.shared {
            None => self.local.check_all(&buckets, cost),
            Some(shared) => match shared.check(buckets, cost).await {
                Ok(decision) => Some(decision),
                Err(buckets) => {
                    self.metrics.limit_fallback.inc();
                    self.local.check_all(&buckets, cost)
                }
            },
        };
        // `None` means that the request had no buckets, and then nothing limits it.
        let decision = decision.unwrap_or(Decision {
            allowed: true,
            rate: self.limits.read_per_address,
            remaining: 0,
            retry_after: Duration::ZERO,
            full_after: Duration::ZERO,
        });
        if !decision.allowed {
            self.metrics.limited.with_label_values(&[class.as_str()]).inc();
        }
        decision
    }

    /// Counts the check of an API key that this process does not know. It has the rate of sign-ins but a bucket of its own,
    /// so that a program with wrong keys keeps nobody at its address from signing in.
    pub fn check_unknown_key(&self, address: IpAddr) -> Decision {
        let bucket = format!("unknown-key:{}", counted_network_key(address));
        let decision = self.local.check(&bucket, self.limits.auth_per_address, 1);
        if !decision.allowed {
            self.metrics.limited.with_label_values(&[Class::Auth.as_str()]).inc();
        }
        decision
    }

    /// Removes the counters in this process that have no effect any more.
    pub fn remove_idle(&self) {
        self.local.remove_idle();
    }
}

/// 429 with `Retry-After`.
pub fn too_many_requests(decision: &Decision) -> Problem {
    let mut problem =
        Problem::new(StatusCode::TOO_MANY_REQUESTS, "rate-limited", "too many requests; slow down");
    problem.retry_after_secs = Some(secs_rounded_up(decision.retry_after).max(1));
    problem
}

/// Adds `RateLimit` and `RateLimit-Policy` to a response.
pub fn add_headers(headers: &mut HeaderMap, class: Class, decision: &Decision) {
    let Rate { per_sec, burst } = decision.rate;
    let (name, window_secs) = (class.as_str(), burst.div_ceil(per_sec.max(1)).max(1));
    let policy = format!("\"{name}\";q={burst};w={window_secs}");
    let state = format!("\"{name}\";r={};t={}", decision.remaining, secs_rounded_up(decision.full_after));
    for (name, text) in [(RATELIMIT_POLICY, policy), (RATELIMIT, state)] {
        // The headers of a service that has a limit of its own are kept.
        if let Ok(value) = HeaderValue::from_str(&text) {
            headers.entry(name).or_insert(value);
        }
    }
}

fn secs_rounded_up(duration: Duration) -> u32 {
    let secs = duration.as_secs() + u64::from(duration.subsec_nanos() > 0);
    u32::try_from(secs).unwrap_or(u32::MAX)
}
