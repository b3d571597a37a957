//! The registry's state machine: regions, sessions, journals.
//!
//! Invariant: [`Registry::apply`] is a pure function of the state, the log index and the command. It uses no
//! clock, no random numbers and no configuration, so all voters that apply the same log have the same state.
//! Storage, raft and gRPC are in other modules.

mod command;
mod giving_up;
mod journals;
mod ownership;
mod platform;
mod rebuild;
mod record;
mod snapshot;

pub use command::{Answer, Command, Format, OpenSession, Proposal, Refusal};
pub use giving_up::at_risk;
pub use journals::{JournalCounts, ReplicaCounts};
pub use journals::{JournalTable, TooManyRegions};
pub(crate) use ownership::preference;
pub(crate) use platform::REPLICAS_MAX;
pub use rebuild::Rebuild;
pub use record::{
    Change, JournalRecord, PlatformRecord, RegionAddress, RegionRecord, RegionState, SessionRecord, TicketKey,
};
pub use snapshot::BadSnapshot;

use std::collections::{BTreeMap, BTreeSet};

use common::{JournalId, RegionName};

/// An open session, and the attempt that opened it.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
struct Session {
    #[serde(flatten)]
    record: SessionRecord,
    /// Chosen by the caller; a retry with the same attempt returns the same session number.
    attempt: String,
}

/// The registry's whole state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Registry {
    platform: PlatformRecord,
    regions: BTreeMap<RegionName, RegionRecord>,
    sessions: BTreeMap<u64, Session>,
    /// The highest session number ever allocated. Numbers of closed sessions are not reused.
    last_session: u64,
    journals: JournalTable,
    /// Journals that an operator has moved away from their home region. They stay there until an operator moves
    /// them again, or their region drains or is lost.
    pinned: BTreeSet<JournalId>,
}

impl Registry {
    /// Applies the command of log entry `index`, and appends all changes to `changes`, in order. A refused
    /// command changes nothing.
    pub fn apply(&mut self, index: u64, command: &Command, changes: &mut Vec<Change>) -> Answer {
        match command {
            Command::OpenSession(open) => self.open_session(index, open, changes),
            Command::CreateJournal { id, home, replicas } => {
                self.create_journal(*id, home, replicas, changes)
            }
            Command::RegionDown { region } => self.region_down(region, changes),
            Command::RegionUp { region } => self.region_up(region, changes),
            Command::Drain { region } => self.drain(region, changes),
            Command::Undrain { region } => self.undrain(region, changes),
            Command::Move { journal, to, if_epoch } => self.move_journal(*journal, to, *if_epoch, changes),
            Command::ChangeReplicas { journal, replicas, if_epoch } => {
                self.change_replicas(*journal, replicas, *if_epoch, changes)
            }
            Command::Settled { journal, epoch } => self.settled(*journal, *epoch, changes),
            Command::StoreLost { region, incarnation } => self.store_lost(region, *incarnation, changes),
            Command::CloseSession { no } => self.close_session(*no, changes),
            Command::Relocate { journal, to, if_epoch } => self.relocate(*journal, to, *if_epoch, changes),
            Command::GiveUp { region, at_risk } => self.give_up(region, *at_risk, changes),
            Command::Rejoin { journal, region, if_epoch } => {
                self.rejoin(*journal, region, *if_epoch, changes)
            }
            Command::RaiseVersion { version } => self.raise_version(*version, changes),
            Command::AddRegion(address) => self.add_region(address, changes),
            Command::RemoveRegion { region } => self.remove_region(region, changes),
            Command::Rebuild(step) => self.rebuild(step, changes),
            Command::Batch(commands) => {
                Answer::Batch(commands.iter().map(|c| self.apply(index, c, changes)).collect())
            }
        }
    }

    /// For a registry that may have lost its last changes.
    pub fn raise_epochs(&mut self, by: u64) {
        self.journals.raise_epochs(by);
    }

    fn open_session(&mut self, index: u64, open: &OpenSession, changes: &mut Vec<Change>) -> Answer {
        if self.is_removed(&open.region) {
            return platform::removed(&open.region);
        }
        let same_url = |s: &&Session| s.record.http_url == open.http_url;
        if let Some(existing) = self.sessions.values().find(|s| same_url(s) && s.attempt == open.attempt) {
            return Answer::Session { no: existing.record.no };
        }
        let known = self.regions.get(&open.region);
        let mut region = known.cloned().unwrap_or_else(|| RegionRecord::up(open.region.clone()));
        for key in &open.ticket_keys {
            match region.ticket_keys.iter().find(|k| k.kid == key.kid) {
                None => region.ticket_keys.push(key.clone()),
                Some(existing) if existing == key => {}
                Some(_) => {
                    let reason = format!("the ticket key id `{}` is already used by another key", key.kid);
                    return Answer::refused(Refusal::Unfit, reason);
                }
            }
        }
        if known != Some(&region) {
            changes.push(Change::Region(region.clone()));
            self.regions.insert(open.region.clone(), region);
        }

        let older: Vec<u64> = self.sessions.values().filter(same_url).map(|s| s.record.no).collect();
        for no in older {
            self.sessions.remove(&no);
            changes.push(Change::SessionClosed(no));
        }

        // Based on the log index, so that it grows with the log. Several sessions in one batch share an
        // index.
        let no = index.max(self.last_session + 1);
        self.last_session = no;
        let record = SessionRecord {
            no,
            region: open.region.clone(),
            http_url: open.http_url.clone(),
            grpc_url: open.grpc_url.clone(),
        };
        changes.push(Change::Session(record.clone()));
        self.sessions.insert(no, Session { record, attempt: open.attempt.clone() });
        Answer::Session { no }
    }

    fn close_session(&mut self, no: u64, changes: &mut Vec<Change>) -> Answer {
        if self.sessions.remove(&no).is_some() {
            changes.push(Change::SessionClosed(no));
        }
        Answer::Session { no }
    }

    fn create_journal(
        &mut self,
        id: JournalId,
        home: &RegionName,
        replicas: &[RegionName],
        changes: &mut Vec<Change>,
    ) -> Answer {
        if let Some(existing) = self.journals.get(id) {
            return Answer::Journal(existing);
        }
        if !replicas.contains(home) {
            let reason = format!("the home region `{home}` is not among the show's replicas");
            return Answer::refused(Refusal::NotAReplica, reason);
        }
        if self.is_leaving(home) {
            return platform::removed(home);
        }
        if self.is_given_up(home) {
            return Answer::refused(Refusal::RegionNotUp, format!("the region `{home}` was given up"));
        }
        let mut record = JournalRecord {
            id,
            home: home.clone(),
            owner: home.clone(),
            epoch: 1,
            replicas: replicas.to_vec(),
            prior: Vec::new(),
        };
        // Regions that were given up are stored first and then removed, which records them as past replicas:
        // so they rejoin the journal when they return.
        let mut stored = self.journals.put(&record);
        record.replicas.retain(|region| !self.is_given_up(region) && !self.is_leaving(region));
        if record.replicas.len() < replicas.len() {
            stored = stored.and_then(|()| self.journals.put(&record));
        }
        if let Err(error) = stored {
            return Answer::refused(Refusal::Unfit, error.to_string());
        }
        changes.push(Change::Journal(record.clone()));
        Answer::Journal(record)
    }

    pub fn journal(&self, id: JournalId) -> Option<JournalRecord> {
        self.journals.get(id)
    }

    /// Up to `limit` journals with ids after `after`, in the order of their ids.
    pub fn journals_after(&self, after: Option<JournalId>, limit: usize) -> Vec<JournalRecord> {
        self.journals.page_after(after, limit)
    }

    pub fn journal_count(&self) -> usize {
        self.journals.len()
    }

    pub fn regions(&self) -> impl Iterator<Item = &RegionRecord> {
        self.regions.values()
    }

    pub fn region(&self, name: &RegionName) -> Option<&RegionRecord> {
        self.regions.get(name)
    }

    pub fn knows_region(&self, name: &RegionName) -> bool {
        self.regions.contains_key(name)
    }

    pub fn session(&self, no: u64) -> Option<&SessionRecord> {
        self.sessions.get(&no).map(|s| &s.record)
    }

    /// Whether an operator has moved the journal to its present region.
    pub fn is_pinned(&self, journal: JournalId) -> bool {
        self.pinned.contains(&journal)
    }

    /// Searches up to `limit` journals after `after`. Returns those whose (owner, home) is `wanted` or that have
    /// a past replica in `rejoins`, and the position to continue from, `None` at the end.
    pub fn search(
        &self,
        after: Option<JournalId>,
        limit: usize,
        wanted: impl Fn(&RegionName, &RegionName) -> bool,
        rejoins: impl Fn(&RegionName) -> bool,
    ) -> (Vec<JournalRecord>, Option<JournalId>) {
        self.journals.search(after, limit, wanted, rejoins)
    }

    /// Searches up to `limit` journals after `after` for those whose replica set is settled and `wanted`.
    pub fn search_replicas(
        &self,
        after: Option<JournalId>,
        limit: usize,
        wanted: impl Fn(&[RegionName]) -> bool,
    ) -> Vec<JournalRecord> {
        self.journals.search_replicas(after, limit, wanted)
    }

    /// How many journals have an unsettled change of their replicas. Looks at every journal.
    pub fn unsettled_journals(&self) -> usize {
        self.journals.unsettled()
    }

    /// Regions that were replicas of the journal and no longer are.
    pub fn past_replicas(&self, journal: JournalId) -> Vec<RegionName> {
        self.journals.past(journal)
    }

    /// The highest session number ever allocated.
    pub fn last_session(&self) -> u64 {
        self.last_session
    }

    pub fn sessions(&self) -> impl Iterator<Item = &SessionRecord> {
        self.sessions.values().map(|s| &s.record)
    }
}

#[cfg(test)]
mod property_tests;
#[cfg(test)]
mod tests;
