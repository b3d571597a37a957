//! When a call to one account may be sent. Stripe allows 25 requests a second for each endpoint and 100 for the account
//! (<https://docs.stripe.com/rate-limits>).
//!
//! Invariant: customers' calls never wait here. Background calls are spaced evenly, and pause when Stripe answers 429.
//! Processes share no counter: each takes its share of the routine reads, and a 429 is what tells it of the others'
//! load.

use std::time::{Duration, Instant};

use common::backoff::Backoff;

use crate::runtime::providers::Priority;

/// For all processes together. It leaves 20 of an endpoint's 25 requests to customers.
const ROUTINE_PER_SEC: u32 = 5;
/// For each process, because such work gathers in the one that leads a popular show. Every second call is a read.
const DUE_PER_SEC: u32 = 20;

const PAUSES: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(8)).jitter(0.25);
/// After this time without a 429, the pauses begin again with the shortest.
const CALM: Duration = Duration::from_secs(10);

pub struct Budget {
    due: Lane,
    routine: Lane,
}

struct Lane {
    next: Instant,
    paused_until: Instant,
    pauses: u32,
}

impl Budget {
    pub fn new(now: Instant) -> Self {
        let lane = || Lane { next: now, paused_until: now, pauses: 0 };
        Self { due: lane(), routine: lane() }
    }

    /// Reserves the time at which a call may be sent.
    pub fn turn(&mut self, priority: Priority, now: Instant) -> Instant {
        let second = Duration::from_secs(1);
        match priority {
            Priority::Customer => now,
            Priority::Due => self.due.turn(now, second / DUE_PER_SEC),
            Priority::Routine { processes } => {
                let processes = u32::try_from(processes).unwrap_or(u32::MAX).max(1);
                self.routine.turn(now, second * processes / ROUTINE_PER_SEC)
            }
        }
    }

    /// Stripe has answered a call with 429. A queue for new payments does not stop the work that is due, which uses
    /// other endpoints and frees seats.
    pub fn limited(&mut self, priority: Priority, is_read: bool, now: Instant) {
        self.routine.pause(now);
        if is_read || priority == Priority::Due {
            self.due.pause(now);
        }
    }
}

impl Lane {
    fn turn(&mut self, now: Instant, interval: Duration) -> Instant {
        let at = self.next.max(now);
        self.next = at + interval;
        at
    }

    fn pause(&mut self, now: Instant) {
        // The calls that were refused together count once.
        if now < self.paused_until {
            return;
        }
        self.pauses = if now < self.paused_until + CALM { self.pauses.saturating_add(1) } else { 1 };
        self.paused_until = now + PAUSES.pause(self.pauses);
        self.next = self.next.max(self.paused_until);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALONE: Priority = Priority::Routine { processes: 1 };

    #[test]
    fn all_processes_together_make_five_routine_reads_a_second() {
        let now = Instant::now();
        for processes in [1, 2, 6] {
            let mut budget = Budget::new(now);
            let turns = (0..1_000).map(|_| budget.turn(Priority::Routine { processes }, now));
            let in_a_minute = turns.filter(|at| *at < now + Duration::from_secs(60)).count();
            assert_eq!(in_a_minute * processes, 5 * 60);
            assert_eq!(
                [Priority::Customer, Priority::Due].map(|priority| budget.turn(priority, now)),
                [now; 2]
            );
        }
    }

    #[test]
    fn background_calls_pause_longer_after_each_429_and_customers_do_not() {
        let mut now = Instant::now();
        let mut budget = Budget::new(now);
        for (quiet_secs, longest_secs) in [(0, 1), (0, 2), (0, 4), (0, 8), (0, 8), (10, 1)] {
            now += Duration::from_secs(quiet_secs);
            (0..20).for_each(|_| budget.limited(Priority::Customer, true, now));
            assert_eq!(budget.turn(Priority::Customer, now), now);
            let longest = Duration::from_secs(longest_secs);
            for priority in [ALONE, Priority::Due] {
                let pause = budget.turn(priority, now) - now;
                assert!((longest * 3 / 4..=longest).contains(&pause), "{pause:?} of {longest:?}");
            }
            now += longest;
        }
    }

    #[test]
    fn seats_are_released_while_customers_queue_for_new_payments() {
        let now = Instant::now();
        let mut budget = Budget::new(now);
        budget.limited(Priority::Customer, false, now);
        assert!(budget.turn(ALONE, now) > now);
        assert_eq!(budget.turn(Priority::Due, now), now);
    }
}
