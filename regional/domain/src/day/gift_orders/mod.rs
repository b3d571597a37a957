//! Gift cards that customers buy online. The order is a reservation without seats in the journal of the cinema's business
//! day, so it is paid and refunded like any other. The card is in the cinema's book.
//!
//! Invariants: the book issues a card only after the day has its payment, and the day refunds only after the book has
//! ended the card. The journal that is ahead states the work that is left until it is done, and every step of that
//! work can be repeated.

mod amounts;
mod decide;
mod events;
mod state;

pub use amounts::Amounts;
pub(crate) use decide::decide;
pub use decide::{GiftCommand, NewOrder};
pub use events::{Card, GiftEvent, Milestone};
pub use state::{GiftOrder, Work};

pub use crate::sales::orders::TITLE;
