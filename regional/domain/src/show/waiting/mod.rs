//! The waiting list of a sold-out show. Seats that come back become an *offer*: an ordinary hold with a long deadline.
//!
//! Invariant: the leader appends [`next_offer`] after each record until there is none, in the same entry. So no command
//! and no reader ever finds free seats that would serve somebody who waits, however they became free.

mod decide;
mod events;
mod offers;
mod state;

pub(crate) use decide::decide;
pub use decide::{MAX_WAITING, WaitingCommand, check_open};
pub use events::{Application, MAX_SEATS, WaitingEvent, Wish};
pub(crate) use offers::follow_start;
pub use offers::next_offer;
pub use state::{Entry, Progress, WaitingList};
