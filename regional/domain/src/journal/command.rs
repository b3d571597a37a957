//! A command on its way to a journal, and the decision on it.

use jiff::Timestamp;
use types::UserId;

use crate::baskets::{BasketCommand, PartCommand};
use crate::gift_book::{BookCommand, CardCommand, GiftBookCommand, OrderedCard};
use crate::gift_orders::GiftCommand;
use crate::records::Store;
use crate::{DayCommand, Event, Key, Refusal, SalesCommand, ShowCommand};

/// A command with its context. The caller supplies ids and random numbers; the core generates none.
#[derive(Clone, Debug)]
pub struct CommandRequest<C = Command> {
    pub command: C,
    pub by: Option<UserId>,
    pub key: Option<Key>,
    pub trace: Option<String>,
    /// The IP address of staff, for the audit log; none for customers.
    pub from: Option<String>,
}

impl<C> CommandRequest<C> {
    /// A command of the platform itself.
    pub fn new(command: C) -> Self {
        Self { command, by: None, key: None, trace: None, from: None }
    }

    pub fn map<D>(self, convert: impl FnOnce(C) -> D) -> CommandRequest<D> {
        let Self { command, by, key, trace, from } = self;
        CommandRequest { command: convert(command), by, key, trace, from }
    }
}

/// What a rule knows besides the state and the command.
#[derive(Clone, Copy, Debug)]
pub struct Context {
    pub by: Option<UserId>,
    /// The leader's clock; never earlier than the last entry.
    pub now: Timestamp,
    /// The platform version in force.
    pub version: u32,
}

/// A command for a journal whose kind is known only at run time. A journal of another kind refuses it.
#[derive(Clone, Debug)]
pub enum Command {
    Sales(SalesCommand),
    Show(ShowCommand),
    Day(Box<DayCommand>),
    Part(Box<PartCommand>),
    Book(Box<GiftBookCommand>),
    Store(Box<Store>),
}

/// Implements `From` for the commands that a variant of another command contains.
macro_rules! wraps {
    ($outer:ty: $($inner:ty => $wrap:expr),* $(,)?) => {$(
        impl From<$inner> for $outer {
            fn from(command: $inner) -> Self {
                $wrap(command.into())
            }
        }
    )*};
}

wraps!(Command: SalesCommand => Self::Sales, ShowCommand => Self::Show, Store => Self::Store);
wraps!(Command: DayCommand => Self::Day, GiftCommand => <Self as From<DayCommand>>::from, PartCommand => Self::Part);
wraps!(Command: GiftBookCommand => Self::Book, BookCommand => to_book, CardCommand => to_book, OrderedCard => to_book);
wraps!(DayCommand: GiftCommand => Self::Gift);
wraps!(GiftBookCommand: BookCommand => Self::Code, CardCommand => Self::Card, OrderedCard => Self::Card);
wraps!(CardCommand: OrderedCard => Self::Gift);
wraps!(BasketCommand: DayCommand => Self::Day, PartCommand => Self::Part, CardCommand => Self::Card);

fn to_book(command: GiftBookCommand) -> Command {
    command.into()
}

/// What a rule says to a command. No events: the state is already as requested.
pub type Verdict = Result<Vec<Event>, Refusal>;

/// The decision on a command.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// Append these events.
    Do(Vec<Event>),
    /// The command was executed before under the same key, at (seq, index): return the same result again.
    Repeat {
        seq: u64,
        index: u32,
    },
    /// The state is already as requested; there is nothing to append.
    Already,
    Refuse(Refusal),
}
