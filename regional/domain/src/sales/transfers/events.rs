//! What the journals store about an exchange.

use serde::{Deserialize, Serialize};
use types::{CinemaId, Money, PaymentId, ReservationId, UserId};

use super::old_order::OldOrder;
use crate::journal::snapshot::packed;
use crate::sales::pricing::Offered;

/// The tickets that a customer gives back, and their value at the start of the exchange.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TradeIn {
    pub reservation: ReservationId,
    pub cinema: CinemaId,
    pub seats: Vec<String>,
    /// How often the show had moved to another hall. `seats` are names in that one.
    #[serde(default, skip_serializing_if = "crate::journal::event::is_default")]
    pub moves: i64,
    /// What a cancellation would refund.
    pub credit: Money,
    /// What the cinema would keep, in minor units.
    pub fee: i64,
    /// By how much the rounded tax in `credit` differs from that of an order of only these tickets. The new reservation
    /// takes it over; the journal has it only if that makes both equal.
    #[serde(default, skip_serializing_if = "crate::journal::event::is_default")]
    pub tax_rounding: i64,
    pub by: Option<UserId>,
    pub by_staff: bool,
    /// The number of exchanges since the first purchase, including this one.
    pub count: u8,
    /// The vouchers of the tickets. Those that lower a new price move along.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vouchers: Vec<Offered>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<OldOrder>,
}

/// The part of a transfer that comes from one payment of the old reservation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub payment: PaymentId,
    pub amount: i64,
}

packed!(struct Share { payment, amount });
