//! The commands of an exchange, for the new show and for the old one.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{PaymentId, RedemptionId, RefundId, ReservationId, UserId};

use super::events::TradeIn;
use crate::Reserve;

#[derive(Clone, Debug)]
pub enum ExchangeCommand {
    /// For the new show. Without `trade_in`, it can only repeat the result of its idempotency key: a completed exchange
    /// has left no tickets to give back.
    Start { reserve: Reserve, trade_in: Option<TradeIn> },
    /// For the old show, with the first id for refunds.
    Take(Take, RefundId),
    /// For the old show, with the first id for refunds.
    PutBack(PutBack, RefundId),
}

/// Cancels the old tickets, transfers `amount` of their value to `payment`, and refunds the rest.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Take {
    pub trade_in: TradeIn,
    pub successor: ReservationId,
    pub payment: PaymentId,
    pub amount: i64,
    /// The payment's start. It selects the refund tier, so that an outage costs the customer nothing.
    pub at: Timestamp,
    /// The redemptions of the old tickets whose uses the successor keeps.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vouchers: Vec<RedemptionId>,
}

/// Refunds money that was transferred to `payment` to the payments that it came from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PutBack {
    pub payment: PaymentId,
    pub refund: RefundId,
    pub amount: i64,
    /// Who caused the refund. Refunded cash counts in the shift of this person.
    pub by: Option<UserId>,
}
