//! What the journal stores about reservations.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{ReservationId, UserId};

use super::checks::numbers;
use crate::journal::snapshot::packed;
use crate::{Event, GivenBack, Reservation, ReservationStatus, WithId};

/// A digest of the client address from which a reservation was made, or of the partner that sold it to a guest, for
/// counting. It is keyed for one show, and neither can be recovered from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Origin(pub u64);

/// A rule that staff can override.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    SeatLimit,
    AddressLimit,
    HoldLimit,
    SingleSeatGap,
}

/// One seat of a reservation, with its price at the time of the reservation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatLine {
    #[serde(rename = "s")]
    pub seat: u32,
    #[serde(rename = "c")]
    pub category: String,
    /// The price after the discount.
    #[serde(rename = "a")]
    pub amount: i64,
    /// What a voucher took off the price list's amount.
    #[serde(rename = "d", default, skip_serializing_if = "crate::journal::event::is_default")]
    pub discount: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    pub reservation: ReservationId,
    /// The canceled seats of the reservation.
    pub seats: Vec<u32>,
    /// The refund, if the seats were paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund: Option<GivenBack>,
    /// The state before, if not the customer but staff or a partner canceled the seats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub was: Option<Before>,
    /// The cinema keeps the fees of these seats that are not refundable.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_fees: bool,
}

/// A reservation before its cancellation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Before {
    pub status: ReservationStatus,
    pub seats: Vec<u32>,
}

impl Cancellation {
    /// Of all seats, on nobody's request.
    pub(crate) fn whole(order: WithId<'_, Reservation>) -> Self {
        Self {
            reservation: order.id,
            seats: numbers(&order.seats),
            refund: None,
            was: None,
            keeps_fees: false,
        }
    }
}

impl Event {
    /// Places an order that has no contact, and for which no rule was waived.
    pub fn reserved(
        reservation: ReservationId,
        reference: String,
        customer: Option<UserId>,
        origin: Option<Origin>,
        seats: Vec<SeatLine>,
        expires_at: Timestamp,
    ) -> Self {
        Self::Reserved {
            reservation,
            reference,
            customer,
            contact: None,
            details: None,
            seats,
            expires_at,
            held_since: None,
            origin,
            waived: Vec::new(),
            may_be_sale: false,
        }
    }
}

packed!(enum Rule);
packed!(struct Origin(_));
