//! Load shedding by the gateway's own lag. When the gateway itself is the bottleneck, requests wait in its sockets
//! and run queues, before they reach the admission queue of any process.
//!
//! Each worker measures how late its timers fire. Only the minimum over an interval counts, because a burst is not
//! overload (CoDel, RFC 8289). While the lag stays above the target, a growing share of requests is rejected, lowest
//! priority first; selling is rejected last.

use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::time::Duration;

use common::solo::Activity;
use tokio::time::{Instant, sleep};

use crate::metrics::Metrics;
use crate::routes::Lane;

const MEASURE_EVERY: Duration = Duration::from_millis(10);
/// Without requests there is nothing to reject, and the timers would be most of what an idle gateway costs.
const IDLE_AFTER: Duration = Duration::from_secs(5);
const INTERVAL: Duration = Duration::from_millis(250);
/// Intervals of overload until a lane is rejected completely.
const INTERVALS_TO_REJECT: f64 = 4.0;
/// Intervals without overload until a lane is served completely again.
const INTERVALS_TO_RECOVER: f64 = 10.0;
/// Selling is rejected only when the lag exceeds the target by this factor.
const SELLING_TARGET_FACTOR: u32 = 4;
/// The lanes that are rejected before selling.
const LANES_BEFORE_SELLING: f64 = (Lane::ALL.len() - 1) as f64;

#[derive(Debug)]
pub struct LoadShedder {
    /// The highest lag that is not overload.
    target: Duration,
    /// The minimum lag of each worker in the current interval, in microseconds; `u64::MAX` until it has measured one.
    min_lag_us: Box<[AtomicU64]>,
    /// How many lanes are rejected, in thousandths.
    level: AtomicU32,
    requests: Activity,
}

impl LoadShedder {
    pub fn new(target: Duration, workers: usize) -> Self {
        let min_lag_us = (0..workers).map(|_| AtomicU64::new(u64::MAX)).collect();
        Self { target, min_lag_us, level: AtomicU32::new(0), requests: Activity::new(IDLE_AFTER) }
    }

    /// Whether to reject a request of the lane. Partly rejected lanes decide at random.
    pub fn rejects(&self, lane: Lane) -> bool {
        self.requests.note();
        let level = self.level.load(Ordering::Relaxed);
        level > 0 && rand::random::<f64>() < rejected_share(f64::from(level) / 1000.0, lane)
    }

    /// Measures the lag of the worker `number`, which counts from 1, for as long as the worker runs.
    pub async fn measure(&self, number: usize) {
        let Some(min_lag_us) = self.min_lag_us.get(number.wrapping_sub(1)) else { return };
        loop {
            if !self.requests.is_recent() {
                min_lag_us.store(0, Ordering::Relaxed);
                self.requests.until_recent().await;
            }
            let due = Instant::now() + MEASURE_EVERY;
            sleep(MEASURE_EVERY).await;
            let lag = Instant::now().saturating_duration_since(due);
            min_lag_us.fetch_min(u64::try_from(lag.as_micros()).unwrap_or(u64::MAX), Ordering::Relaxed);
        }
    }

    /// Adjusts the rejected share after each interval, for as long as the process runs.
    pub async fn adjust(&self, metrics: &Metrics) {
        loop {
            if self.level.load(Ordering::Relaxed) == 0 {
                self.requests.until_recent().await;
            }
            sleep(INTERVAL).await;
            let lag = if self.requests.is_recent() { self.take_lag() } else { Duration::ZERO };
            let level = next_level(f64::from(self.level.load(Ordering::Relaxed)) / 1000.0, lag, self.target);
            metrics.lag.set(lag.as_secs_f64());
            metrics.lanes_refused.set(level);
            let thousandths = (level * 1000.0).round() as u32;
            let previous = self.level.swap(thousandths, Ordering::Relaxed);
            if (previous == 0) != (thousandths == 0) {
                let lag_ms = u64::try_from(lag.as_millis()).unwrap_or(u64::MAX);
                tracing::warn!(lag_ms, refusing = thousandths > 0, "load shedding started or stopped");
            }
        }
    }

    /// The lag of the slowest worker, and starts a new interval. A worker that did not measure at all was blocked for
    /// the whole interval.
    fn take_lag(&self) -> Duration {
        let lags = self.min_lag_us.iter().map(|min_lag_us| min_lag_us.swap(u64::MAX, Ordering::Relaxed));
        let lag_us = lags.max().unwrap_or(0);
        if lag_us == u64::MAX { INTERVAL } else { Duration::from_micros(lag_us) }
    }
}

/// The rejected share of a lane, from 0 to 1. A lane is rejected completely before the next higher one is touched.
fn rejected_share(level: f64, lane: Lane) -> f64 {
    let lower_lanes = Lane::ALL.len() - 1 - lane as usize;
    (level - lower_lanes as f64).clamp(0.0, 1.0)
}

fn next_level(level: f64, lag: Duration, target: Duration) -> f64 {
    if lag <= target {
        return (level - 1.0 / INTERVALS_TO_RECOVER).max(0.0);
    }
    // Part of selling is always served, because only served requests show whether the lag has gone.
    let max =
        if lag > target * SELLING_TARGET_FACTOR { LANES_BEFORE_SELLING + 0.9 } else { LANES_BEFORE_SELLING };
    if level > max {
        (level - 1.0 / INTERVALS_TO_RECOVER).max(max)
    } else {
        (level + 1.0 / INTERVALS_TO_REJECT).min(max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TARGET: Duration = Duration::from_millis(100);

    fn level_after(mut level: f64, lag: Duration, intervals: usize) -> f64 {
        for _ in 0..intervals {
            level = next_level(level, lag, TARGET);
        }
        level
    }

    #[test]
    fn lower_lanes_are_rejected_first_and_selling_last() {
        assert_eq!(level_after(0.0, TARGET, 100), 0.0);
        let partial = level_after(0.0, TARGET * 2, 6);
        assert_eq!(rejected_share(partial, Lane::Reporting), 1.0);
        assert!((0.4..0.6).contains(&rejected_share(partial, Lane::Reading)), "{partial}");
        assert_eq!(rejected_share(partial, Lane::Writing), 0.0);
        let all_but_selling = level_after(partial, TARGET * 2, 100);
        assert_eq!(
            (rejected_share(all_but_selling, Lane::Staff), rejected_share(all_but_selling, Lane::Selling)),
            (1.0, 0.0)
        );
        let highest = level_after(partial, TARGET * 5, 100);
        assert!((0.5..1.0).contains(&rejected_share(highest, Lane::Selling)));
        // Selling is served again before the other lanes.
        assert_eq!(rejected_share(level_after(highest, TARGET * 2, 100), Lane::Selling), 0.0);
        assert_eq!(level_after(highest, TARGET, 100), 0.0);
    }

    #[tokio::test]
    async fn a_blocked_worker_has_lag_and_a_single_burst_does_not_count() {
        let shedder = std::sync::Arc::new(LoadShedder::new(TARGET, 1));
        assert_eq!(shedder.take_lag(), INTERVAL, "the worker has not measured anything");
        let measured = shedder.clone();
        let measuring = tokio::spawn(async move { measured.measure(1).await });
        // One long block: the measurements before and after it are on time.
        tokio::time::sleep(MEASURE_EVERY * 5).await;
        std::thread::sleep(TARGET * 2);
        tokio::time::sleep(MEASURE_EVERY * 5).await;
        assert!(shedder.take_lag() < TARGET);
        // Blocked before every measurement.
        for _ in 0..5 {
            std::thread::sleep(MEASURE_EVERY * 6);
            tokio::task::yield_now().await;
        }
        let lag = shedder.take_lag();
        assert!((MEASURE_EVERY * 3..MEASURE_EVERY * 60).contains(&lag), "{lag:?}");
        measuring.abort();
    }
}
