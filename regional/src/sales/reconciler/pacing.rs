//! How often the reconciler looks at something that is still open. A customer needs minutes at the bank, and a refund
//! can take days, so the pause grows with the time that it has been open.

use std::collections::HashMap;
use std::hash::Hash;
use std::time::{Duration, Instant};

pub struct Pacing<K> {
    longest: Duration,
    last: HashMap<K, Instant>,
}

impl<K: Eq + Hash> Pacing<K> {
    /// `longest`: the longest pause.
    pub fn new(longest: Duration) -> Self {
        Self { longest, last: HashMap::new() }
    }

    /// Whether to look at it now. `open_for`: how long it has been open.
    pub fn is_due(&self, key: &K, open_for: Duration, now: Instant) -> bool {
        let pause = (open_for / 4).min(self.longest);
        self.last.get(key).is_none_or(|last| now.duration_since(*last) >= pause)
    }

    pub fn last_look(&self, key: &K) -> Option<Instant> {
        self.last.get(key).copied()
    }

    pub fn looked(&mut self, key: K, now: Instant) {
        self.last.insert(key, now);
    }

    /// Forgets what was not looked at for longer than any pause, because it is no longer open.
    pub fn forget_closed(&mut self, now: Instant) {
        let keep = self.longest * 2;
        self.last.retain(|_, last| now.duration_since(*last) < keep);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pause_grows_with_the_age_up_to_a_limit() {
        let secs = Duration::from_secs;
        let (mut pacing, now) = (Pacing::new(secs(30)), Instant::now());
        assert!(pacing.is_due(&1, secs(1_000_000), now), "it was never looked at");
        pacing.looked(1, now);
        for (open_for, pause) in [(0, 0), (8, 2), (40, 10), (1_000_000, 30)] {
            let is_due = |after| pacing.is_due(&1, secs(open_for), now + secs(after));
            assert!(is_due(pause) && (pause == 0 || !is_due(pause - 1)), "{open_for}");
        }
        pacing.forget_closed(now + secs(59));
        assert!(!pacing.is_due(&1, secs(1_000), now));
        pacing.forget_closed(now + secs(60));
        assert!(pacing.is_due(&1, secs(1_000), now));
    }
}
