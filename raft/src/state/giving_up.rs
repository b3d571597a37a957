//! Gives up a region that is down, on an operator's command: removes it from every journal's replica set, so
//! that the remaining replicas can form a majority. When the region returns, it rejoins those sets as a new
//! replica ([`Registry::rejoin`]).
//!
//! Invariant: acknowledged changes survive, except in journals that are counted as *at risk*. These are the
//! journals for which the regions given up may include a majority of the last settled replica set.

use common::{JournalId, RegionName};

use super::ownership::{epoch_mismatch, preference, unknown_region};
use super::{Answer, Change, JournalRecord, JournalTable, Refusal, RegionState, Registry};

/// A journal after the removal of regions.
#[derive(Clone, Debug, PartialEq)]
struct Remainder {
    /// The new record, still with the old epoch. `None`: the journal has no other replica, and waits for the
    /// region's return.
    journal: Option<JournalRecord>,
    /// Acknowledged changes may be missing on all remaining replicas.
    at_risk: bool,
}

/// Removes all regions that are gone: the one to be given up, and those given up before.
fn remove_regions(
    journal: &JournalRecord,
    is_gone: impl Fn(&RegionName) -> bool,
    is_up: impl Fn(&RegionName) -> bool,
) -> Remainder {
    let remaining =
        |set: &[RegionName]| set.iter().filter(|name| !is_gone(name)).cloned().collect::<Vec<_>>();
    let replicas = remaining(&journal.replicas);
    // Acknowledged changes are on a majority of the set that was settled last.
    let settled = if journal.prior.is_empty() { &journal.replicas } else { &journal.prior };
    let prior = remaining(settled);
    let at_risk = !majorities_intersect(settled.len(), prior.len()) || replicas.is_empty();
    if replicas.is_empty() {
        return Remainder { journal: None, at_risk };
    }
    let mut left = journal.clone();
    // The next leader must also get promises from a majority of the last settled set, as long as one remains,
    // until it holds all of that set's changes.
    left.prior = if prior.len() > settled.len() / 2 { settled.clone() } else { prior };
    if !replicas.contains(&left.owner) {
        let candidates = replicas.iter().max_by_key(|r| (is_up(r), preference(journal.id, r), (*r).clone()));
        left.owner = candidates.cloned().unwrap_or(left.owner);
    }
    left.replicas = replicas;
    Remainder { journal: Some(left), at_risk }
}

/// Whether every majority of a set of `total` replicas intersects every majority of its `remaining` ones.
fn majorities_intersect(total: usize, remaining: usize) -> bool {
    let majority = |count: usize| count / 2 + 1;
    let smallest_overlap = majority(total).saturating_sub(total - remaining);
    // With no remaining replica, quorums cannot intersect.
    smallest_overlap > 0 && smallest_overlap + majority(remaining) > remaining
}

impl Registry {
    /// Refused if more than `accepted` journals may lose acknowledged changes.
    pub(super) fn give_up(
        &mut self,
        region: &RegionName,
        accepted: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let Some(known) = self.regions.get(region) else { return unknown_region(region) };
        if known.state != RegionState::Down {
            let reason = format!("the region `{region}` is not down");
            return Answer::refused(Refusal::RegionNotDown, reason);
        }
        if known.given_up {
            return Answer::GivenUp { region: known.clone(), journals: 0, at_risk: 0 };
        }
        let (_, at_risk) = at_risk(&self.journals, region, |name| self.is_given_up(name), 0);
        if at_risk > accepted {
            let reason =
                format!("{at_risk} shows may lose acknowledged changes; confirm the number in `at_risk`");
            return Answer::refused(Refusal::JournalsAtRisk, reason);
        }
        if let Some(known) = self.regions.get_mut(region) {
            known.given_up = true;
            known.disowned = known.incarnation + 1;
        }
        let record = self.begin_incarnation(region, changes);
        let mut journals = 0;
        for journal in replicated_by(&self.journals, region) {
            let left = remove_regions(&journal, |name| self.is_given_up(name), |name| self.is_up(name));
            if let Some(left) = left.journal {
                self.pinned.remove(&journal.id);
                journals += u64::from(self.put_with_next_epoch(left, changes).is_ok());
            }
        }
        match record {
            Some(region) => Answer::GivenUp { region, journals, at_risk },
            None => unknown_region(region),
        }
    }

    /// Adds a region that was given up, and is up again, back to the journal's replicas.
    pub(super) fn rejoin(
        &mut self,
        id: JournalId,
        region: &RegionName,
        if_epoch: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let Some(journal) = self.journals.get(id) else { return super::ownership::unknown_journal(id) };
        if journal.replicas.contains(region) {
            return Answer::Journal(journal);
        }
        if journal.epoch != if_epoch {
            return epoch_mismatch(&journal, if_epoch);
        }
        if !self.is_up(region) {
            return Answer::refused(Refusal::RegionNotUp, format!("the region `{region}` is not up"));
        }
        let mut set = journal.replicas;
        set.push(region.clone());
        self.change_replicas(id, &set, if_epoch, changes)
    }

    pub(super) fn is_given_up(&self, region: &RegionName) -> bool {
        self.regions.get(region).is_some_and(|known| known.given_up)
    }
}

/// The journals that would be at risk if the region were given up in addition to those that already are: the
/// first `limit`, and the total number.
pub fn at_risk(
    journals: &JournalTable,
    region: &RegionName,
    given_up: impl Fn(&RegionName) -> bool,
    limit: usize,
) -> (Vec<JournalId>, u64) {
    let is_gone = |name: &RegionName| name == region || given_up(name);
    let (mut first, mut count) = (Vec::new(), 0);
    for journal in replicated_by(journals, region) {
        if remove_regions(&journal, is_gone, |_| true).at_risk {
            count += 1;
            if first.len() < limit {
                first.push(journal.id);
            }
        }
    }
    (first, count)
}

/// The journals that the region replicates, or replicated before a change that is not settled.
fn replicated_by(journals: &JournalTable, region: &RegionName) -> Vec<JournalRecord> {
    let ever_replicated = journals.ever_replicated_by(region).into_iter().filter_map(|id| journals.get(id));
    ever_replicated
        .filter(|journal| journal.replicas.contains(region) || journal.prior.contains(region))
        .collect()
}
