//! When the drawing of tickets yields to sales, and for how long.
//!
//! A thread's priority is not enough: Linux still gives it most of a core on a small machine, and ignores it between containers.

use std::time::{Duration, Instant};

/// A rush begins when this many tickets arrive within [`WINDOW`], and lasts as long again.
const TICKETS: usize = 150;
const WINDOW: Duration = Duration::from_secs(3);
/// During a rush, drawing gets one of this many parts of all cores.
const PARTS: u32 = 20;
/// Keeps one slow drawing from delaying all others.
const MAX_PAUSE: Duration = Duration::from_millis(50);
/// Older mails no longer yield, so that a rush without an end cannot hold them back for ever.
const PATIENCE: Duration = Duration::from_secs(300);

#[derive(Debug)]
pub struct Rush {
    counted_since: Instant,
    tickets: usize,
    until: Instant,
}

impl Rush {
    pub fn new(now: Instant) -> Self {
        Self { counted_since: now, tickets: 0, until: now }
    }

    pub fn count(&mut self, tickets: usize, now: Instant) {
        if now > self.counted_since + WINDOW {
            (self.counted_since, self.tickets) = (now, 0);
        }
        self.tickets += tickets;
        if self.tickets >= TICKETS {
            *self = Self { until: now + WINDOW, ..Self::new(now) };
        }
    }

    /// The pause after a drawing that took `work`, for a mail that had `waited`.
    pub fn pause(&self, work: Duration, waited: Duration, cores: u32, now: Instant) -> Duration {
        if now >= self.until || waited > PATIENCE {
            return Duration::ZERO;
        }
        (work * PARTS / cores).saturating_sub(work).min(MAX_PAUSE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn ms(millis: u64) -> Duration {
        Duration::from_millis(millis)
    }

    /// The pause after a drawing of 2 ms on two cores, when tickets have arrived at this rate for ten seconds.
    fn pause_after(per_second: u64, quiet: Duration) -> Duration {
        let start = Instant::now();
        let mut rush = Rush::new(start);
        for ticket in 1..=per_second * 10 {
            rush.count(1, start + ms(ticket * 1_000 / per_second));
        }
        rush.pause(ms(2), Duration::ZERO, 2, start + ms(10_000) + quiet)
    }

    #[test]
    fn drawing_yields_only_while_many_tickets_arrive() {
        assert_eq!(pause_after(40, ms(0)), ms(0));
        assert_eq!(pause_after(60, ms(0)), ms(18));
        assert_eq!(pause_after(600, ms(2_000)), ms(18));
        assert_eq!(pause_after(600, ms(3_000)), ms(0));
    }

    #[test]
    fn the_pause_shrinks_with_more_cores_and_ends_for_old_mails() {
        let now = Instant::now();
        let mut rush = Rush::new(now);
        rush.count(1_000, now);
        let pauses = [1, 4, 20, 64].map(|cores| rush.pause(ms(2), ms(0), cores, now));
        assert_eq!(pauses, [ms(38), ms(8), ms(0), ms(0)]);
        assert_eq!(rush.pause(ms(500), ms(0), 2, now), ms(50));
        assert_eq!(rush.pause(ms(2), ms(301_000), 2, now), ms(0));
    }
}
