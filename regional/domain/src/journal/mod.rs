//! What all kinds of journal share: the stored events, commands and decisions, idempotency, and snapshots.

mod aggregate;
mod command;
mod contents;
pub(crate) mod event;
mod facts;
mod keys;
mod reading;
pub(crate) mod snapshot;
mod state;

pub use aggregate::{Aggregate, Folded, Head};
pub use command::{Command, CommandRequest, Context, Decision, Verdict};
pub(crate) use contents::Contents;
pub(crate) use event::is_default;
pub use event::{CommandRecord, Event, FORMAT, Key, decode, encode};
pub(crate) use facts::MoneyMoved;
pub use facts::{CashFlow, CommandFacts, EventFacts, Touch};
pub use state::JournalState;
pub(crate) use state::any_kind;
