//! Short-lived cache of replayed states, so that a journal is not replayed from its first entry again and again.
//!
//! - The projector follows the journals that other processes lead. A new leader continues from the projector's state, and the
//!   projector from that of a leader that has stopped.
//! - A journal that finds no majority for a while would be replayed in each attempt; if that took longer than callers wait, it
//!   would never be led.
//!
//! Invariant: the cache is only a hint. The journal determines whether it still has the last entry of a
//! cached state.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use common::JournalId;
use domain::JournalState;
use replication::Ballot;
use tokio::time::Instant;

/// Shorter journals are replayed in less time than a request to another region takes.
const LONG: u64 = 2_000;
/// The maximum of seats and entries in all states together. A thousand shows of 300 seats take about 50 MiB.
const MAX_SIZE: u64 = 500_000;
/// This many states of long journals are kept even beyond `MAX_SIZE`. A state takes some hundred bytes for each entry.
const MIN_LONG_STATES: usize = 32;
const KEPT_FOR: Duration = Duration::from_secs(60);

#[derive(Default)]
pub struct ReplayCache(Mutex<States>);

#[derive(Default)]
struct States {
    by_journal: BTreeMap<JournalId, CachedState>,
    /// The sum of the states' sizes.
    size: u64,
    /// The number of states of long journals.
    long: usize,
}

struct CachedState {
    /// The ballot of the last entry.
    ballot: Ballot,
    state: JournalState,
    at: Instant,
}

impl ReplayCache {
    /// Caches the state of a journal whose last entry has this ballot, if there is room.
    pub fn keep(&self, journal: JournalId, ballot: Ballot, state: JournalState) {
        let mut states = self.states();
        states.remove(journal);
        let is_long = state.seq() >= LONG;
        if states.size + state.weight() <= MAX_SIZE || (is_long && states.long < MIN_LONG_STATES) {
            states.size += state.weight();
            states.long += usize::from(is_long);
            states.by_journal.insert(journal, CachedState { ballot, state, at: Instant::now() });
        }
    }

    /// As [`Self::keep`], for a state that must be copied.
    pub(super) fn keep_if_long(&self, journal: JournalId, ballot: Ballot, state: &JournalState) {
        if state.seq() >= LONG {
            self.keep(journal, ballot, state.clone());
        }
    }

    /// Removes and returns a cached state, with the ballot of its last entry.
    pub fn take(&self, journal: JournalId) -> Option<(Ballot, JournalState)> {
        self.states().remove(journal).map(|kept| (kept.ballot, kept.state))
    }

    /// Removes the states that have not been used for a minute. Must be called periodically.
    pub fn expire(&self, now: Instant) {
        let mut states = self.states();
        let old = states.by_journal.iter().filter(|(_, kept)| now.duration_since(kept.at) >= KEPT_FOR);
        for journal in old.map(|(journal, _)| *journal).collect::<Vec<_>>() {
            states.remove(journal);
        }
    }

    fn states(&self) -> MutexGuard<'_, States> {
        self.0.lock().expect("no code panics while holding it")
    }
}

impl States {
    fn remove(&mut self, journal: JournalId) -> Option<CachedState> {
        let kept = self.by_journal.remove(&journal)?;
        self.size -= kept.state.weight();
        self.long -= usize::from(kept.state.seq() >= LONG);
        Some(kept)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BALLOT: Ballot = Ballot { epoch: 7, session: 1, attempt: 1 };

    fn state(seq: u64) -> JournalState {
        let mut stage = domain::testing::Stage::new();
        stage.state.head.seq = seq;
        stage.state.into()
    }

    fn new_id() -> JournalId {
        JournalId::from(common::ShowId::new(&"eu".parse().unwrap()))
    }

    #[test]
    fn only_long_journals_are_copied_and_each_state_is_taken_once() {
        let (cache, journal) = (ReplayCache::default(), new_id());
        cache.keep_if_long(journal, BALLOT, &state(LONG - 1));
        assert!(cache.take(journal).is_none());
        cache.keep_if_long(journal, BALLOT, &state(LONG));
        let (ballot, again) = cache.take(journal).unwrap();
        assert_eq!((ballot, again.seq()), (BALLOT, LONG));
        assert!(cache.take(journal).is_none());
    }

    #[test]
    fn the_cache_is_bounded_by_size_and_age() {
        let cache = ReplayCache::default();
        let is_kept = |seq| {
            let journal = new_id();
            cache.keep(journal, BALLOT, state(seq));
            cache.states().by_journal.contains_key(&journal)
        };
        assert!(is_kept(1) && is_kept(MAX_SIZE));
        assert!(!is_kept(1), "the cache is full");
        assert!((1..MIN_LONG_STATES).all(|_| is_kept(LONG)));
        assert!(!is_kept(LONG));
        cache.expire(Instant::now());
        assert!(!is_kept(1));
        cache.expire(Instant::now() + KEPT_FOR);
        assert!(cache.states().by_journal.is_empty() && is_kept(1) && is_kept(MAX_SIZE));
    }
}
