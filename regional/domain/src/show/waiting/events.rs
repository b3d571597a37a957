//! What the journal stores about the waiting list. It has no address: `global` knows that of the customer's account.

use serde::{Deserialize, Serialize};
use types::{ReservationId, UserId};

use crate::Origin;
use crate::journal::snapshot::packed;

/// The most seats of a [`Wish`].
pub const MAX_SEATS: u8 = 10;

/// What a customer waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Wish {
    pub seats: u8,
    /// One of the seats is a wheelchair place.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub wheelchair: bool,
}

/// A wish with all that its offer will need, because no command causes an offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Application {
    pub customer: UserId,
    pub wish: Wish,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<Origin>,
    pub reference: String,
    /// The random part of the reservation's id.
    pub chance: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum WaitingEvent {
    Joined(Application),
    /// The customer wants fewer seats, and keeps the place.
    Reduced {
        customer: UserId,
        seats: u8,
    },
    Left {
        customer: UserId,
    },
    /// The reservation that the same record has made serves the customer's entry.
    Offered {
        customer: UserId,
        reservation: ReservationId,
    },
    Paused {
        paused: bool,
    },
}

packed!(struct Wish { seats, wheelchair });
packed!(struct Application { customer, wish, origin, reference, chance });
