//! Journals of records: the data of a cinema, or the posters of a region. The only command stores records if the journal is
//! still at the revision that its sender has read. The sender makes all other decisions, and the records mean nothing here.
//!
//! Invariant: the state has a bounded size. The records themselves are in the entries, and in the read models.

mod store;

use std::collections::VecDeque;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::RecordsId;

use crate::journal::Contents;
use crate::journal::snapshot::packed;
use crate::work::Job;
use crate::{Aggregate, Command, CommandRecord, Context, Event, Folded, Head, Obstacle, Refusal, Verdict};

pub use store::{AuditNote, MAX_BYTES, MAX_RECORDS, Record, Store, StoreId};

/// The number of latest stores whose repetitions are recognised. A sender repeats a store for some seconds.
pub const REMEMBERED: usize = 256;

/// The state of a journal of records.
#[derive(Clone, Debug, PartialEq)]
pub struct Records {
    pub id: RecordsId,
    pub head: Head,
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
    pub(crate) fn dispatch(&self, command: &Command, cx: Context) -> Verdict {
        let Command::Store(store) = command else { return Err(Refusal::WrongState(Obstacle::NotAShow)) };
        self.decide(store, cx)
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

impl Aggregate for Records {
    type Id = RecordsId;
    type Command = Store;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        let Event::RecordsOpened { journal: id } = *first else { return None };
        Some(Self { id, head: Head::new(at), revision: 0, latest: VecDeque::new() })
    }

    fn id(&self) -> RecordsId {
        self.id
    }

    fn head(&self) -> &Head {
        &self.head
    }

    fn head_mut(&mut self) -> &mut Head {
        &mut self.head
    }

    fn decide(&self, command: &Store, _: Context) -> Verdict {
        command.check().map_err(|_| Refusal::WrongState(Obstacle::RecordsTooLarge))?;
        // Neither a repetition nor a conflict has an event; `outcome` tells them apart.
        Ok(Vec::from_iter((command.after == self.revision).then(|| Event::Stored(command.clone().into()))))
    }

    fn apply_events(&mut self, _: u32, record: &CommandRecord) -> Folded {
        for event in &record.events {
            match event {
                Event::Led { .. } => {}
                Event::RecordsOpened { .. } if self.head.is_opening(event, record) => {}
                Event::Stored(store) if store.after == self.revision => {
                    self.revision += 1;
                    self.latest.truncate(REMEMBERED - 1);
                    self.latest.push_front(store.id);
                }
                Event::Stored(store) => {
                    return Err(format!("a store after {} at {}", store.after, self.revision));
                }
                _ => return Err("not an event of an open journal of records".into()),
            }
        }
        Ok(())
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        std::iter::empty()
    }
}

impl Contents for Records {}

packed!(struct Records { id, head, revision, latest });
