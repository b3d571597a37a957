//! What the journal stores about reservations.

use serde::{Deserialize, Serialize};
use types::ReservationId;

use super::state::ReservationStatus;
use crate::GivenBack;
use crate::snapshot::packed;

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
    #[serde(rename = "d", default, skip_serializing_if = "is_no_discount")]
    pub discount: i64,
}

fn is_no_discount(discount: &i64) -> bool {
    *discount == 0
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

packed!(
    enum Rule {
        SeatLimit,
        AddressLimit,
        HoldLimit,
        SingleSeatGap,
    }
);
packed!(struct Origin(_));
