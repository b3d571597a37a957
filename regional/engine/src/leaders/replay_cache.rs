//! Short-lived cache of replayed state, so that regaining leadership need not replay a long journal. Without
//! it, a show that finds no majority for a while, or moves back and forth, would be replayed from its first
//! entry in each attempt; if that took longer than callers wait, it would never be led.
//!
//! Invariant: the cache is only a hint. The journal determines whether it still has the last entry of a
//! cached state.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use common::ShowId;
use replication::Ballot;
use show::Show;
use tokio::time::Instant;

/// Shorter journals are replayed in less time than a request to another region takes.
const LONG: u64 = 2_000;
/// The maximum number of cached states. A state takes some hundred bytes for each entry.
const MOST: usize = 32;
const KEPT_FOR: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(super) struct ReplayCache(Mutex<BTreeMap<ShowId, CachedState>>);

struct CachedState {
    /// The ballot of the last entry.
    ballot: Ballot,
    state: Show,
    at: Instant,
}

impl ReplayCache {
    /// Caches the state of a journal whose last entry has this ballot, if the journal is long.
    pub fn keep(&self, show: ShowId, ballot: Ballot, state: &Show) {
        self.keep_at(show, ballot, state, Instant::now());
    }

    fn keep_at(&self, show: ShowId, ballot: Ballot, state: &Show, now: Instant) {
        if state.seq < LONG {
            return;
        }
        let kept = CachedState { ballot, state: state.clone(), at: now };
        let mut all = self.all();
        all.retain(|_, kept| now.duration_since(kept.at) < KEPT_FOR);
        if all.len() < MOST || all.contains_key(&show) {
            all.insert(show, kept);
        }
    }

    /// Removes and returns a cached state, with the ballot of its last entry.
    pub fn take(&self, show: ShowId) -> Option<(Ballot, Show)> {
        self.all().remove(&show).map(|kept| (kept.ballot, kept.state))
    }

    fn all(&self) -> MutexGuard<'_, BTreeMap<ShowId, CachedState>> {
        self.0.lock().expect("no code panics while holding it")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state(seq: u64) -> (ShowId, Show) {
        let mut stage = show::testing::Stage::new();
        stage.show.seq = seq;
        (stage.show.id(), stage.show)
    }

    #[test]
    fn only_long_journals_are_kept_and_each_is_taken_once() {
        let (replay_cache, ballot) = (ReplayCache::default(), Ballot { epoch: 7, session: 1, attempt: 1 });
        let (short, state_of_short) = state(LONG - 1);
        replay_cache.keep(short, ballot, &state_of_short);
        assert!(replay_cache.take(short).is_none());
        let (long, state_of_long) = state(LONG);
        replay_cache.keep(long, ballot, &state_of_long);
        let (of, again) = replay_cache.take(long).unwrap();
        assert_eq!((of, again.seq), (ballot, LONG));
        assert!(replay_cache.take(long).is_none());
    }

    #[test]
    fn the_cache_is_bounded_by_size_and_age() {
        let (replay_cache, ballot) = (ReplayCache::default(), Ballot { epoch: 7, session: 1, attempt: 1 });
        let (_, of_all) = state(LONG);
        let ids: Vec<ShowId> = (0..=MOST).map(|_| ShowId::new(&"eu".parse().unwrap())).collect();
        ids.iter().for_each(|show| replay_cache.keep(*show, ballot, &of_all));
        assert!(replay_cache.take(ids[MOST]).is_none(), "the cache is full");
        replay_cache.keep_at(ids[MOST], ballot, &of_all, Instant::now() + KEPT_FOR);
        assert!(replay_cache.take(ids[0]).is_none() && replay_cache.take(ids[MOST]).is_some());
    }
}
