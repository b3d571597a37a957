//! When a delivery is tried again, and when an endpoint is left alone.

use std::time::Duration;

use common::backoff::Backoff;
use jiff::Timestamp;

use super::endpoints::DisabledReason;
use super::outcome::Outcome;

const HOUR: Duration = Duration::from_secs(3_600);
const PATIENCE: Duration = Duration::from_secs(3 * 86_400);
const RETRIES: Backoff = Backoff::new(Duration::from_secs(1), HOUR).jitter(0.3);
/// Retries before the pauses begin to grow, since most failures are brief.
const QUICK_RETRIES: u32 = 5;
/// After so many failures an endpoint is down, and gets one call at a time.
const DOWN_AFTER: i32 = 32;
const PROBES: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(60)).jitter(0.3);

/// When a delivery whose `attempts` have failed is due again. `None`: it is given up.
pub fn next_attempt(attempts: i32, first_at: Timestamp, now: Timestamp) -> Option<Timestamp> {
    (now < first_at + PATIENCE)
        .then(|| now + RETRIES.pause(attempts.unsigned_abs().saturating_sub(QUICK_RETRIES)))
}

/// The pause that a `Retry-After` header asks for, in seconds or as a date, up to an hour.
pub fn retry_after(header: &str, now: Timestamp) -> Option<Duration> {
    let until_date = || {
        let date = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(header).ok()?;
        Duration::try_from(date.duration_since(now)).ok()
    };
    let pause = header.parse().ok().map(Duration::from_secs).or_else(until_date)?;
    (!pause.is_zero()).then_some(pause.min(HOUR))
}

/// What the latest attempts say about an endpoint.
#[derive(Debug, Default)]
pub struct Condition {
    /// Since the last success. Retries do not bring an endpoint down: a receiver may reject some events for good.
    pub failures: i32,
    pub failing_since: Option<Timestamp>,
    pub last_success_at: Option<Timestamp>,
    pub paused_until: Option<Timestamp>,
    pub disabled: Option<DisabledReason>,
}

impl Condition {
    pub fn is_down(&self) -> bool {
        self.failures >= DOWN_AFTER
    }

    pub fn takes_calls(&self) -> bool {
        self.paused_until.is_none() && self.disabled.is_none()
    }

    pub fn note(&mut self, outcome: Outcome, is_retry: bool, now: Timestamp) {
        if outcome.failure.is_none() {
            (self.failures, self.failing_since, self.last_success_at) = (0, None, Some(now));
            return;
        }
        let since = *self.failing_since.get_or_insert(now);
        // Calls that were under way when the pause began do not lengthen it.
        if self.takes_calls() && (!is_retry || self.is_down()) {
            self.failures += 1;
        }
        let probe = self.is_down().then(|| PROBES.pause(self.failures.abs_diff(DOWN_AFTER)));
        self.paused_until = self.paused_until.max(probe.max(outcome.retry_after).map(|pause| now + pause));
        if outcome.status == Some(410) {
            self.disabled = Some(DisabledReason::Gone);
        } else if self.is_down() && now >= since + PATIENCE {
            self.disabled = Some(DisabledReason::Failing);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::webhooks::outcome::Failure;

    const START: Timestamp = Timestamp::UNIX_EPOCH;

    #[test]
    fn retries_begin_within_seconds_and_last_three_days() {
        let next =
            |&(attempts, at): &(i32, Timestamp)| Some((attempts + 1, next_attempt(attempts, START, at)?));
        let times: Vec<_> =
            std::iter::successors(Some((1, START)), next).map(|(_, at)| at).take(999).collect();
        assert!(times[10].as_second() <= 36);
        assert!((START + PATIENCE..=START + PATIENCE + HOUR).contains(times.last().unwrap()));
        assert!((88..125).contains(&times.len()), "{}", times.len());
    }

    #[test]
    fn retry_after_is_seconds_or_a_date_and_has_a_limit() {
        let secs = |header| retry_after(header, START).map(|pause| pause.as_secs());
        let valid = ["7", "Thu, 01 Jan 1970 00:02:00 GMT", "18446744073709551615"];
        assert_eq!(valid.map(secs), [7, 120, 3_600].map(Some));
        assert_eq!(["0", "-1", "soon", "Wed, 31 Dec 1969 00:00:00 GMT"].map(secs), [None; 4]);
    }

    #[test]
    fn a_dead_endpoint_gets_few_calls_and_is_disabled_after_three_days() {
        let (mut condition, mut now) = (Condition::default(), START);
        for _ in 0..6_300 {
            if condition.disabled.is_none() {
                now = condition.paused_until.take().unwrap_or(now);
                condition.note(Failure::Timeout.into(), false, now);
            }
        }
        assert_eq!(condition.disabled, Some(DisabledReason::Failing));
        assert!(now >= START + PATIENCE);
    }

    #[test]
    fn an_event_that_is_always_rejected_does_not_hold_up_the_others() {
        let mut condition = Condition::default();
        for hours in 0..100 {
            condition.note(Failure::Status.into(), hours > 0, START + HOUR * hours);
        }
        assert!(condition.takes_calls());
    }
}
