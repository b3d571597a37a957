//! Rate-limit counters in this process, used while Redis is unavailable.

use std::collections::HashMap;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use governor::clock::{Clock, DefaultClock};
use governor::middleware::StateInformationMiddleware;
use governor::state::keyed::DashMapStateStore;
use governor::{Quota, RateLimiter};

use super::bucket::{Bucket, Decision};
use crate::config::Rate;

type Counters = RateLimiter<String, DashMapStateStore<String>, DefaultClock, StateInformationMiddleware>;

#[derive(Default)]
pub struct LocalCounters {
    clock: DefaultClock,
    /// One limiter for each rate in the configuration, by `per_sec` and `burst`.
    by_rate: Mutex<HashMap<(u32, u32), Arc<Counters>>>,
}

impl LocalCounters {
    /// Unlike in Redis, a rejected request has already been counted in the buckets before the one that rejected it.
    /// So the limit is never looser than in Redis.
    pub fn check_all(&self, buckets: &[Bucket], cost: u32) -> Option<Decision> {
        let mut tightest: Option<Decision> = None;
        for Bucket { key, rate } in buckets {
            let decision = self.check(key, *rate, cost);
            if !decision.allowed {
                return Some(decision);
            }
            if tightest.is_none_or(|t| decision.remaining < t.remaining) {
                tightest = Some(decision);
            }
        }
        tightest
    }

    /// A request that costs more than the bucket holds is allowed when the bucket is full.
    pub fn check(&self, key: &str, rate: Rate, cost: u32) -> Decision {
        let counters = self.counters(rate);
        let cost = NonZeroU32::new(cost.min(rate.burst)).unwrap_or(NonZeroU32::MIN);
        let interval = Duration::from_secs(1) / rate.per_sec.max(1);
        let result = counters.check_key_n(&key.to_owned(), cost);
        match result.expect("the cost is at most the burst") {
            Ok(state) => {
                let remaining = state.remaining_burst_capacity();
                Decision {
                    allowed: true,
                    rate,
                    remaining,
                    retry_after: Duration::ZERO,
                    full_after: interval * rate.burst.saturating_sub(remaining),
                }
            }
            Err(rejected) => Decision {
                allowed: false,
                rate,
                remaining: 0,
                retry_after: rejected.wait_time_from(self.clock.now()),
                full_after: interval * rate.burst,
            },
        }
    }

    /// Removes the buckets that are full again.
    pub fn remove_idle(&self) {
        for counters in self.lock().values() {
            counters.retain_recent();
        }
    }

    fn counters(&self, rate: Rate) -> Arc<Counters> {
        let at_least_one = |n| NonZeroU32::new(n).unwrap_or(NonZeroU32::MIN);
        let new = || {
            let quota = Quota::per_second(at_least_one(rate.per_sec)).allow_burst(at_least_one(rate.burst));
            RateLimiter::dashmap(quota).with_middleware().into()
        };
        self.lock().entry((rate.per_sec, rate.burst)).or_insert_with(new).clone()
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<(u32, u32), Arc<Counters>>> {
        self.by_rate.lock().expect("no code panics while holding the lock")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_burst_is_allowed_and_the_next_request_is_rejected() {
        let counters = LocalCounters::default();
        let rate = Rate { per_sec: 1, burst: 3 };
        let remaining: Vec<u32> = (0..3).map(|_| counters.check("a", rate, 1).remaining).collect();
        assert_eq!(remaining, [2, 1, 0]);
        let rejected = counters.check("a", rate, 1);
        assert!(!rejected.allowed && rejected.retry_after > Duration::from_millis(500));
        assert!(counters.check("b", rate, 1).allowed);
        assert!(!counters.check("b", rate, 4).allowed);
        assert_eq!(counters.check("c", rate, 4).remaining, 0, "a full bucket allows any request");
    }
}
