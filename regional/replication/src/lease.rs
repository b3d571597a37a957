//! The read lease: how long a leader may answer reads from memory without marking them as possibly out of date.

use std::collections::{BTreeMap, BTreeSet};

use super::quorum::{is_majority, majority_reached};

/// When each replica last replied to this leader, measured from the *sending* of the request, on the leader's
/// own clock, which keeps running while the machine sleeps (R12). The lease only decides how reads are
/// answered; no write depends on it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lease<R: Ord>(BTreeMap<R, u64>);

impl<R: Ord + Clone> Lease<R> {
    pub fn new() -> Self {
        Self(BTreeMap::new())
    }

    pub fn answered(&mut self, region: &R, sent: u64) {
        let last = self.0.entry(region.clone()).or_insert(sent);
        *last = (*last).max(sent);
    }

    /// The latest time for which a majority of `replicas` has replied to a message sent at that time or later.
    pub fn since(&self, replicas: &BTreeSet<R>) -> Option<u64> {
        majority_reached(replicas, |r| self.0.get(r).map_or(0, |sent| sent.saturating_add(1))).checked_sub(1)
    }

    /// Whether a majority of `replicas` replied to a message sent at `now - lease` or later.
    pub fn is_held(&self, replicas: &BTreeSet<R>, now: u64, lease: u64) -> bool {
        is_majority(replicas, |r| self.0.get(r).is_some_and(|sent| now.saturating_sub(*sent) <= lease))
    }
}
