//! Delays a leader's repetitions while they achieve nothing. Streams between regions lose no requests while they are
//! open, so a missing answer mostly means a busy store. Hundreds of journals that repeat at a constant rate keep it busy.

const FIRST_PAUSE_MS: u64 = 500;
/// The longest pause while an entry is not committed, so that a request may be waiting.
const UNCOMMITTED_PAUSE_MS: u64 = 2_000;
/// The longest pause while only a minority of the replicas lacks entries.
const COMMITTED_PAUSE_MS: u64 = 8_000;

/// How far a leader has replicated its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Replicated {
    pub last: u64,
    pub committed: u64,
    /// The entries that replicas lack, summed over all of them.
    pub lacking: u64,
}

/// Pure. Times are in milliseconds.
#[derive(Debug, Default)]
pub(super) struct Backoff {
    at_last_tick: Replicated,
    last_tick: u64,
    pause: u64,
}

impl Backoff {
    pub fn record_tick(&mut self, replicated: Replicated, now: u64) {
        let longest =
            if replicated.committed < replicated.last { UNCOMMITTED_PAUSE_MS } else { COMMITTED_PAUSE_MS };
        let pause = if replicated == self.at_last_tick { (self.pause * 2).min(longest) } else { 0 };
        *self = Self { at_last_tick: replicated, last_tick: now, pause: pause.max(FIRST_PAUSE_MS) };
    }

    /// The time of a tick that the protocol wants at `due`.
    pub fn delay(&self, replicated: Replicated, due: u64) -> u64 {
        if replicated == self.at_last_tick { due.max(self.last_tick + self.pause) } else { due }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pauses(backoff: &mut Backoff, replicated: Replicated) -> [u64; 6] {
        std::array::from_fn(|_| {
            backoff.record_tick(replicated, 0);
            backoff.delay(replicated, 100)
        })
    }

    #[test]
    fn pauses_double_until_replication_advances() {
        let mut backoff = Backoff::default();
        let uncommitted = Replicated { last: 7, committed: 6, lacking: 2 };
        assert_eq!(pauses(&mut backoff, uncommitted), [500, 1_000, 2_000, 2_000, 2_000, 2_000]);
        let committed = Replicated { last: 7, committed: 7, lacking: 1 };
        assert_eq!(backoff.delay(committed, 100), 100, "a new committed mark is not delayed");
        assert_eq!(pauses(&mut backoff, committed), [500, 1_000, 2_000, 4_000, 8_000, 8_000]);
    }
}
