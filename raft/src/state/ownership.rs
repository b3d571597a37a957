//! Commands that decide which region may lead a journal: changes of owner, of replicas, and of the epoch that
//! both raise.
//!
//! Invariants: a journal's epoch only increases, by one with each change of owner, of replicas, or of a
//! replica's store; the owner is a replica; while `prior` is set, the replica set does not change again.
//! Every command may be repeated: if its effect is already there, it returns the present record.

use common::{JournalId, RegionName};

use super::{Answer, Change, JournalRecord, Refusal, RegionRecord, RegionState, Registry};

impl Registry {
    /// Marks the region as down, and distributes its journals over the other replicas that are up. A journal
    /// without such a replica keeps its owner.
    pub(super) fn region_down(&mut self, region: &RegionName, changes: &mut Vec<Change>) -> Answer {
        let Some(state) = self.regions.get(region).map(|known| known.state) else {
            return unknown_region(region);
        };
        if state != RegionState::Down {
            if !self.has_another_up(region) {
                let reason = format!("no other region is up to take over the shows of `{region}`");
                return Answer::refused(Refusal::LastRegion, reason);
            }
            // An operator's drain remains in force after the outage.
            let draining = state == RegionState::Draining;
            self.set_region(region, RegionState::Down, draining, changes);
        }
        let mut journals = 0;
        for id in self.journals.owned_by(region) {
            let Some(mut journal) = self.journals.get(id) else { continue };
            let candidates = journal.replicas.iter().filter(|r| *r != region && self.is_up(r));
            let Some(new_owner) = candidates.max_by_key(|r| (preference(id, r), (*r).clone())).cloned()
            else {
                continue;
            };
            journal.owner = new_owner;
            self.pinned.remove(&id);
            journals += u64::from(self.put_with_next_epoch(journal, changes).is_ok());
        }
        self.region_answer(region, journals)
    }

    /// Only for a region that is down: a draining one stays so until an operator undrains it. A region that
    /// was draining before it went down continues to drain.
    pub(super) fn region_up(&mut self, region: &RegionName, changes: &mut Vec<Change>) -> Answer {
        if self.is_removed(region) {
            return super::platform::removed(region);
        }
        match self.regions.get(region).map(|known| known.state) {
            None => unknown_region(region),
            Some(RegionState::Draining) => {
                Answer::refused(Refusal::RegionNotUp, format!("the region `{region}` is draining"))
            }
            Some(RegionState::Up) => self.region_answer(region, 0),
            Some(RegionState::Down) => {
                if let Some(known) = self.regions.get_mut(region) {
                    known.given_up = false;
                }
                let drains = self.regions.get(region).is_some_and(|known| known.drains);
                let state = if drains { RegionState::Draining } else { RegionState::Up };
                self.set_region(region, state, false, changes);
                self.region_answer(region, 0)
            }
        }
    }

    pub(super) fn drain(&mut self, region: &RegionName, changes: &mut Vec<Change>) -> Answer {
        match self.regions.get(region).map(|known| known.state) {
            None => unknown_region(region),
            Some(RegionState::Down) => is_down(region),
            Some(RegionState::Draining) => self.region_answer(region, 0),
            Some(RegionState::Up) if !self.has_another_up(region) => {
                Answer::refused(Refusal::LastRegion, format!("`{region}` is the last region that is up"))
            }
            Some(RegionState::Up) => {
                self.set_region(region, RegionState::Draining, false, changes);
                self.region_answer(region, 0)
            }
        }
    }

    pub(super) fn undrain(&mut self, region: &RegionName, changes: &mut Vec<Change>) -> Answer {
        if self.is_leaving(region) {
            return super::platform::removed(region);
        }
        match self.regions.get(region).map(|known| known.state) {
            None => unknown_region(region),
            Some(RegionState::Down) if self.regions.get(region).is_some_and(|known| known.drains) => {
                self.set_region(region, RegionState::Down, false, changes);
                self.region_answer(region, 0)
            }
            Some(RegionState::Down) => is_down(region),
            Some(RegionState::Up) => self.region_answer(region, 0),
            Some(RegionState::Draining) => {
                self.set_region(region, RegionState::Up, false, changes);
                self.region_answer(region, 0)
            }
        }
    }

    /// An operator's move: the journal stays in the new region.
    pub(super) fn move_journal(
        &mut self,
        id: JournalId,
        to: &RegionName,
        if_epoch: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let answer = self.relocate(id, to, if_epoch, changes);
        if let Answer::Journal(journal) = &answer
            && journal.owner != journal.home
        {
            self.pinned.insert(id);
        }
        answer
    }

    /// Keeps `prior`: the new owner settles a change of replicas that is in progress.
    pub(super) fn relocate(
        &mut self,
        id: JournalId,
        to: &RegionName,
        if_epoch: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let Some(mut journal) = self.journals.get(id) else { return unknown_journal(id) };
        if journal.owner == *to {
            return Answer::Journal(journal);
        }
        if journal.epoch != if_epoch {
            return epoch_mismatch(&journal, if_epoch);
        }
        if !journal.replicas.contains(to) {
            let reason = format!("the region `{to}` holds no replica of the show");
            return Answer::refused(Refusal::NotAReplica, reason);
        }
        if !self.is_up(to) {
            return Answer::refused(Refusal::RegionNotUp, format!("the region `{to}` is not up"));
        }
        journal.owner = to.clone();
        self.pinned.remove(&id);
        self.put_with_next_epoch(journal, changes).map_or_else(|refused| refused, Answer::Journal)
    }

    pub(super) fn change_replicas(
        &mut self,
        id: JournalId,
        replicas: &[RegionName],
        if_epoch: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let Some(mut journal) = self.journals.get(id) else { return unknown_journal(id) };
        let mut set = replicas.to_vec();
        set.sort();
        set.dedup();
        let mut present = journal.replicas.clone();
        present.sort();
        if set == present {
            return Answer::Journal(journal);
        }
        if journal.epoch != if_epoch {
            return epoch_mismatch(&journal, if_epoch);
        }
        if !journal.prior.is_empty() {
            let reason = "another change of the show's replicas is not settled yet";
            return Answer::refused(Refusal::ChangeUnderWay, reason);
        }
        if !set.contains(&journal.owner) {
            let reason = format!("the owner `{}` is not among the replicas", journal.owner);
            return Answer::refused(Refusal::Unfit, reason);
        }
        if let Some(unknown_name) = set.iter().find(|region| !self.knows_region(region)) {
            return unknown_region(unknown_name);
        }
        journal.prior = std::mem::replace(&mut journal.replicas, set);
        self.put_with_next_epoch(journal, changes).map_or_else(|refused| refused, Answer::Journal)
    }

    /// Accepted only for the present epoch: an older leader does not know the newer replica set.
    pub(super) fn settled(&mut self, id: JournalId, epoch: u64, changes: &mut Vec<Change>) -> Answer {
        let Some(mut journal) = self.journals.get(id) else { return unknown_journal(id) };
        if journal.epoch != epoch {
            return epoch_mismatch(&journal, epoch);
        }
        if !journal.prior.is_empty() {
            journal.prior.clear();
            if let Err(error) = self.journals.put(&journal) {
                return Answer::refused(Refusal::Unfit, error.to_string());
            }
            changes.push(Change::Journal(journal.clone()));
        }
        Answer::Journal(journal)
    }

    /// Starts a new incarnation of the region's store, and raises the epoch of every journal that the store ever
    /// replicated, since it may have lost a promise for any of them.
    pub(super) fn store_lost(
        &mut self,
        region: &RegionName,
        incarnation: u64,
        changes: &mut Vec<Change>,
    ) -> Answer {
        let Some(known) = self.regions.get(region) else { return unknown_region(region) };
        if known.incarnation != incarnation {
            return self.region_answer(region, 0);
        }
        self.begin_incarnation(region, changes);
        let mut journals = 0;
        for id in self.journals.ever_replicated_by(region) {
            let Some(journal) = self.journals.get(id) else { continue };
            journals += u64::from(self.put_with_next_epoch(journal, changes).is_ok());
        }
        self.region_answer(region, journals)
    }

    /// Starts a new incarnation of the region's store and closes the region's sessions. Must run before the
    /// affected journals change, so that watchers know the incarnation first.
    pub(super) fn begin_incarnation(
        &mut self,
        region: &RegionName,
        changes: &mut Vec<Change>,
    ) -> Option<RegionRecord> {
        let known = self.regions.get_mut(region)?;
        known.incarnation += 1;
        let record = known.clone();
        changes.push(Change::Region(record.clone()));
        let of_region = self.sessions.values().filter(|session| session.record.region == *region);
        let ended: Vec<u64> = of_region.map(|session| session.record.no).collect();
        for no in ended {
            self.sessions.remove(&no);
            changes.push(Change::SessionClosed(no));
        }
        Some(record)
    }

    pub(super) fn put_with_next_epoch(
        &mut self,
        mut journal: JournalRecord,
        changes: &mut Vec<Change>,
    ) -> Result<JournalRecord, Answer> {
        journal.epoch += 1;
        self.journals.put(&journal).map_err(|error| Answer::refused(Refusal::Unfit, error.to_string()))?;
        changes.push(Change::Journal(journal.clone()));
        Ok(journal)
    }

    pub(super) fn is_up(&self, region: &RegionName) -> bool {
        self.regions.get(region).is_some_and(|known| known.state == RegionState::Up)
    }

    fn has_another_up(&self, than: &RegionName) -> bool {
        self.regions.values().any(|known| known.name != *than && known.state == RegionState::Up)
    }

    fn set_region(
        &mut self,
        region: &RegionName,
        state: RegionState,
        drains: bool,
        changes: &mut Vec<Change>,
    ) {
        if let Some(known) = self.regions.get_mut(region) {
            (known.state, known.drains) = (state, drains);
            changes.push(Change::Region(known.clone()));
        }
    }

    fn region_answer(&self, region: &RegionName, journals: u64) -> Answer {
        match self.regions.get(region) {
            Some(known) => Answer::Region { region: known.clone(), journals },
            None => unknown_region(region),
        }
    }
}

fn is_down(region: &RegionName) -> Answer {
    Answer::refused(Refusal::RegionNotUp, format!("the region `{region}` is down"))
}

pub(super) fn unknown_region(region: &RegionName) -> Answer {
    Answer::refused(Refusal::UnknownRegion, format!("the region `{region}` is unknown"))
}

pub(super) fn unknown_journal(id: JournalId) -> Answer {
    Answer::refused(Refusal::UnknownJournal, format!("there is no show {id}"))
}

pub(super) fn epoch_mismatch(journal: &JournalRecord, expected: u64) -> Answer {
    Answer::refused(Refusal::EpochPassed, format!("the show is at epoch {}, not {expected}", journal.epoch))
}

/// Rendezvous hashing: each journal has its own order of preference of the regions, the same on every voter and
/// in every build. FNV-1a over id and name, finalized so that all bits affect the order (splitmix64).
pub(crate) fn preference(id: JournalId, region: &RegionName) -> u64 {
    let bytes = id.0.as_bytes().iter().chain(region.as_str().as_bytes());
    let hash = bytes.fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    });
    let hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    hash ^ (hash >> 31)
}
