//! The state of a journal of any kind, for code that leads, folds or checks journals.

use std::any::Any;

use jiff::Timestamp;
use types::{CinemaId, JournalId};

use crate::journal::Contents;
use crate::journal::snapshot::{from_bytes, packed, to_bytes};
use crate::movements::Movement;
use crate::records::Records;
use crate::work::Job;
use crate::{
    Aggregate, Claim, Command, CommandRecord, Context, Day, Event, Folded, GiftBook, Head, Sales, Show,
    Verdict,
};

#[derive(Clone, Debug)]
pub enum JournalState {
    Show(Box<Show>),
    Day(Box<Day>),
    Book(Box<GiftBook>),
    Records(Box<Records>),
}

macro_rules! any_kind {
    ($journal:expr, $state:ident => $body:expr) => {
        match $journal {
            JournalState::Show($state) => $body,
            JournalState::Day($state) => $body,
            JournalState::Book($state) => $body,
            JournalState::Records($state) => $body,
        }
    };
}
pub(crate) use any_kind;

impl From<Show> for JournalState {
    fn from(show: Show) -> Self {
        Self::Show(Box::new(show))
    }
}

impl From<Day> for JournalState {
    fn from(day: Day) -> Self {
        Self::Day(Box::new(day))
    }
}

impl Aggregate for JournalState {
    type Id = JournalId;
    type Command = Command;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        Show::open(first, at)
            .map(Self::from)
            .or_else(|| Day::open(first, at).map(Self::from))
            .or_else(|| GiftBook::open(first, at).map(|book| Self::Book(book.into())))
            .or_else(|| Records::open(first, at).map(|records| Self::Records(records.into())))
    }

    fn id(&self) -> JournalId {
        any_kind!(self, state => state.id().into())
    }

    fn head(&self) -> &Head {
        any_kind!(self, state => &state.head)
    }

    fn head_mut(&mut self) -> &mut Head {
        any_kind!(self, state => &mut state.head)
    }

    fn decide(&self, command: &Command, cx: Context) -> Verdict {
        any_kind!(self, state => state.dispatch(command, cx))
    }

    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Folded {
        any_kind!(self, state => state.apply_events(seq, record))
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        any_kind!(self, state => Vec::from_iter(state.pending())).into_iter()
    }
}

impl JournalState {
    pub fn seq(&self) -> u64 {
        self.head().seq
    }

    pub fn last_at(&self) -> Timestamp {
        self.head().last_at
    }

    /// The events that need no command, because their time has come. The leader appends them before it decides.
    pub fn due(&self, now: Timestamp) -> Vec<Event> {
        self.sales().map_or_else(Vec::new, |sales| sales.due(now))
    }

    /// The record that must come next, in the same entry as the last one. See [`crate::waiting`].
    pub fn next_offer(&self, now: Timestamp) -> Option<CommandRecord> {
        any_kind!(self, state => state.next_offer(now))
    }

    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.sales()?.next_deadline()
    }

    /// `None` if the journal sells nothing.
    pub fn sales(&self) -> Option<&Sales> {
        any_kind!(self, state => state.own_sales())
    }

    /// `None` for records.
    pub fn cinema(&self) -> Option<CinemaId> {
        any_kind!(self, state => state.cinema())
    }

    /// The movements of money in the entries after `after`, oldest first.
    pub fn movements(&self, after: u64) -> Vec<Movement> {
        any_kind!(self, state => state.money_moved(after))
    }

    /// A measure of its memory: one for each seat and each entry.
    pub fn weight(&self) -> u64 {
        any_kind!(self, state => state.empty_weight()) + self.seq()
    }

    pub(crate) fn claims(&self) -> Vec<Claim> {
        any_kind!(self, state => state.claims())
    }

    /// The state, if it is an `A`.
    pub fn downcast<A: Any>(&self) -> Option<&A> {
        any_kind!(self, state => &**state as &dyn Any).downcast_ref()
    }

    pub fn as_show(&self) -> Option<&Show> {
        if let Self::Show(show) = self { Some(show) } else { None }
    }

    pub fn as_day(&self) -> Option<&Day> {
        if let Self::Day(day) = self { Some(day) } else { None }
    }

    pub fn as_book(&self) -> Option<&GiftBook> {
        if let Self::Book(book) = self { Some(book) } else { None }
    }

    pub fn as_records(&self) -> Option<&Records> {
        if let Self::Records(records) = self { Some(records) } else { None }
    }

    pub fn into_show(self) -> Option<Show> {
        if let Self::Show(show) = self { Some(*show) } else { None }
    }

    pub fn to_snapshot(&self) -> Vec<u8> {
        to_bytes(self)
    }

    /// `None` if the bytes are incomplete or malformed. Other damage is not detected: the caller needs a checksum.
    pub fn from_snapshot(bytes: &[u8]) -> Option<Self> {
        from_bytes(bytes)
    }
}

packed!(
    enum JournalState {
        Show(state),
        Day(state),
        Book(state),
        Records(state),
    }
);
