//! The money of exchanges: the value of old tickets pays for a new order, and its refunds go back the same way.

mod claim;
mod decide;
mod events;
mod fold;
mod old_order;
mod state;

pub use claim::TransferClaim;
pub use decide::{PutBack, new_total, payment_id};
pub(crate) use decide::{put_back, roll_back, start_transfer};
pub use events::{Share, TradeIn};
pub use old_order::{OldOrder, Source};
pub(crate) use state::Exchanges;
