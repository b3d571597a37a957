//! The kinds of state that a journal can have. Code that leads, folds or checks any journal uses this type; code about
//! selling uses [`Show`].

use std::borrow::Borrow;

use jiff::Timestamp;
use types::ShowId;

use crate::records::Records;
use crate::snapshot::{from_bytes, to_bytes};
use crate::{CommandRecord, CommandRequest, Decision, Event, Show, decide_at, due};

#[derive(Clone, Debug)]
pub enum JournalState {
    /// A show, or a book of gift codes.
    Show(Box<Show>),
    Records(Records),
}

impl From<Show> for JournalState {
    fn from(show: Show) -> Self {
        Self::Show(Box::new(show))
    }
}

impl JournalState {
    /// Folds one journal entry. `None` is the state before the event that decides the journal's kind.
    pub fn fold(state: Option<Self>, seq: u64, groups: &[CommandRecord]) -> Result<Option<Self>, String> {
        if let Some(mut state) = state {
            state.apply(seq, groups)?;
            return Ok(Some(state));
        }
        let mut events = groups.iter().flat_map(|group| &group.events);
        if events.any(|event| matches!(event, Event::RecordsOpened { .. })) {
            Ok(Records::fold(None, seq, groups)?.map(Self::Records))
        } else {
            Ok(Show::fold(None, seq, groups)?.map(Self::from))
        }
    }

    pub fn apply<G: Borrow<CommandRecord>>(&mut self, seq: u64, groups: &[G]) -> Result<(), String> {
        match self {
            Self::Show(show) => show.apply(seq, groups),
            Self::Records(records) => records.apply(seq, groups),
        }
    }

    /// Folds the group with this index within entry `seq`.
    pub fn apply_group(&mut self, seq: u64, index: usize, group: &CommandRecord) -> Result<(), String> {
        match self {
            Self::Show(show) => show.apply_group(seq, index, group),
            Self::Records(records) => records.apply_group(seq, group),
        }
    }

    /// See [`decide_at`].
    pub fn decide(&self, request: &CommandRequest, now: Timestamp, version: u32) -> Decision {
        match self {
            Self::Show(show) => decide_at(show, request, now, version),
            Self::Records(records) => records.decide(&request.command).within_version(version),
        }
    }

    /// The events that need no command, because their time has come.
    pub fn due(&self, now: Timestamp) -> Vec<Event> {
        self.as_show().map_or_else(Vec::new, |show| due(show, now))
    }

    /// The record that must come next, in the same entry as the last one. See [`crate::waiting`].
    pub fn next_offer(&self, now: Timestamp) -> Option<CommandRecord> {
        crate::waiting::next_offer(self.as_show()?, now)
    }

    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.as_show()?.next_deadline()
    }

    pub fn id(&self) -> ShowId {
        match self {
            Self::Show(show) => show.id(),
            Self::Records(records) => records.id,
        }
    }

    /// The number of the last entry folded.
    pub fn seq(&self) -> u64 {
        match self {
            Self::Show(show) => show.seq,
            Self::Records(records) => records.seq,
        }
    }

    pub fn last_at(&self) -> Timestamp {
        match self {
            Self::Show(show) => show.last_at,
            Self::Records(records) => records.last_at,
        }
    }

    pub fn as_show(&self) -> Option<&Show> {
        match self {
            Self::Show(show) => Some(show),
            Self::Records(_) => None,
        }
    }

    pub fn as_records(&self) -> Option<&Records> {
        match self {
            Self::Show(_) => None,
            Self::Records(records) => Some(records),
        }
    }

    pub fn into_show(self) -> Option<Show> {
        match self {
            Self::Show(show) => Some(*show),
            Self::Records(_) => None,
        }
    }

    pub fn to_snapshot(&self) -> Vec<u8> {
        match self {
            Self::Show(show) => show.to_snapshot(),
            Self::Records(records) => to_bytes(records),
        }
    }

    /// See [`Show::from_snapshot`]. The journal's id tells the kind.
    pub fn from_snapshot(journal: ShowId, bytes: &[u8]) -> Option<Self> {
        match journal.holds_records() {
            true => from_bytes(bytes).map(Self::Records),
            false => Show::from_snapshot(bytes).map(Self::from),
        }
    }
}
