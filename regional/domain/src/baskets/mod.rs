//! Baskets: tickets of several shows, food and new gift cards, sold together or not at all.
//!
//! It is a two-phase commit. The journal of the cinema's business day records the [`Intent`]. Each part is then held in
//! its own journal, and the books debit gift cards and vouchers. The day decides once, and the parts follow it. A sold
//! part is an ordinary order with ordinary payments; the food is one without seats in the day's journal.
//!
//! Invariants: a held part has no deadline and nobody can change it, so its sale cannot fail. No ticket, receipt or
//! movement exists before the decision. Every command is idempotent by the ids in it, and a release is recorded even if
//! nothing was held, so steps may be repeated and delayed.

mod appraisal;
mod commands;
mod events;
mod intent;
mod parts;
mod plan;
mod state;

pub(crate) use appraisal::seats_of;
pub use appraisal::{Appraisal, AppraisedSeat};
pub use commands::{BasketCommand, PartCommand};
pub use events::{BasketEvent, Failure};
pub use intent::{Intent, NewCard, Part, PartGoods, SeatWish, Share, Tender, Use};
pub(crate) use parts::apply_part;
pub use plan::{Draft, DraftPart, Offer, assign_vouchers, plan};
pub use state::{Basket, Baskets, Status};

pub use crate::sales::orders::PartStatus;
