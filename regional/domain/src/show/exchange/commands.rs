//! The commands of an exchange, for the new show and for the old one.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{PaymentId, RedemptionId, RefundId, ReservationId};

use crate::Reserve;
use crate::sales::transfers::{PutBack, TradeIn};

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
