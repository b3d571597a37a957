//! Journals of records: the data of a cinema, or the posters of a region. The only command stores records if the journal is
//! still at the revision that its sender has read. The sender makes all other decisions, and the records mean nothing here.
//!
//! Invariant: the state has a bounded size. The records themselves are in the entries, and in the read models.

mod store;

use std::borrow::Borrow;
use std::collections::VecDeque;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::ShowId;

pub use self::store::{AuditNote, MAX_BYTES, MAX_RECORDS, Record, Store, StoreId};
use crate::snapshot::packed;
use crate::{Command, CommandRecord, Decision, Event, Obstacle, Refusal};

/// The number of latest stores whose repetitions are recognised. A sender repeats a store for some seconds.
pub const REMEMBERED: usize = 256;

/// The state of a journal of records up to entry `seq`.
#[derive(Clone, Debug, PartialEq)]
pub struct Records {
    pub id: ShowId,
    pub seq: u64,
    /// The time of the last entry. Later entries never have an earlier time.
    pub last_at: Timestamp,
    /// The number of stores so far.
    pub revision: u64,
    /// The stores that made the latest revisions, the newest first.
    latest: VecDeque<StoreId>,
}

/// What became of a store that was decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StoreOutcome {
    Stored,
    /// The journal was at another revision.
    Conflict,
    /// More than [`REMEMBERED`] stores have followed, so the state does not tell.
    Forgotten,
}

impl Records {
    /// Folds one journal entry. `None` is the state before the journal's opening.
    pub fn fold(state: Option<Self>, seq: u64, groups: &[CommandRecord]) -> Result<Option<Self>, String> {
        let mut state = state;
        for group in groups {
            match (&mut state, group.events.as_slice()) {
                (Some(state), _) => state.apply_group(seq, group)?,
                (None, [Event::Led { .. }]) => {}
                (None, &[Event::RecordsOpened { journal: id }]) => {
                    state = Some(Self { id, seq, last_at: group.at, revision: 0, latest: VecDeque::new() });
                }
                (None, _) => return Err(format!("entry {seq}: an event before the journal's opening")),
            }
        }
        Ok(state)
    }

    pub fn apply<G: Borrow<CommandRecord>>(&mut self, seq: u64, groups: &[G]) -> Result<(), String> {
        groups.iter().try_for_each(|group| self.apply_group(seq, group.borrow()))
    }

    pub(crate) fn apply_group(&mut self, seq: u64, group: &CommandRecord) -> Result<(), String> {
        for event in &group.events {
            match event {
                Event::Led { .. } => {}
                Event::Stored(store) if store.after == self.revision => {
                    self.revision += 1;
                    self.latest.truncate(REMEMBERED - 1);
                    self.latest.push_front(store.id);
                }
                Event::Stored(store) => {
                    return Err(format!("entry {seq}: a store after {} at {}", store.after, self.revision));
                }
                _ => return Err(format!("entry {seq}: not an event of an open journal of records")),
            }
        }
        (self.seq, self.last_at) = (seq, self.last_at.max(group.at));
        Ok(())
    }

    /// A repetition and a conflict are both [`Decision::Already`]; [`Self::outcome`] tells which.
    pub(crate) fn decide(&self, command: &Command) -> Decision {
        let Command::Store(store) = command else {
            return Decision::Refuse(Refusal::WrongState(Obstacle::NotAShow));
        };
        match store.check() {
            Err(_) => Decision::Refuse(Refusal::WrongState(Obstacle::RecordsTooLarge)),
            Ok(()) if store.after == self.revision => Decision::Do(vec![Event::Stored(store.clone())]),
            Ok(()) => Decision::Already,
        }
    }

    /// The outcome of the store `id` after revision `after`, in a state that includes its decision.
    pub fn outcome(&self, id: StoreId, after: u64) -> StoreOutcome {
        let Some(followed) = self.revision.checked_sub(after).and_then(|since| since.checked_sub(1)) else {
            return StoreOutcome::Conflict;
        };
        match usize::try_from(followed).ok().and_then(|at| self.latest.get(at)) {
            Some(stored) if *stored == id => StoreOutcome::Stored,
            Some(_) => StoreOutcome::Conflict,
            None => StoreOutcome::Forgotten,
        }
    }
}

packed!(struct Records { id, seq, last_at, revision, latest });
