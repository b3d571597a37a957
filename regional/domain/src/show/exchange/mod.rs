//! Exchanges paid tickets for other seats, in the same show or in another one of the cinema.
//!
//! The new seats are a reservation of their own. Its last payment has `Method::Exchange`, and the journal of the old
//! reservation acts as its provider: [`Take`] cancels the old tickets and transfers their value, [`PutBack`] refunds it.
//!
//! Invariants: that payment starts only when nothing else is due, and the new seats have no deadline while it is
//! pending. The old journal decides each payment once and records also a refusal, so a delayed call cannot contradict
//! an earlier result.

mod commands;
mod decide;

pub use commands::{ExchangeCommand, Take};
pub use decide::appraise;
pub(crate) use decide::decide;

pub use crate::sales::transfers::{
    OldOrder, PutBack, Share, Source, TradeIn, TransferClaim, new_total, payment_id,
};
