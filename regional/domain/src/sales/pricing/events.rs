//! What the journal stores about the lines of a refund.

use serde::{Deserialize, Serialize};
use types::ReservationId;

use crate::Event;

/// A line of a sold order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LineId {
    Ticket {
        seat: u32,
    },
    Fee {
        code: String,
        /// Absent for a fee per order, and for the kept fees of canceled tickets.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        seat: Option<u32>,
    },
    Item {
        code: String,
    },
    CancellationFee,
}

/// What goes back of one line, in minor units. Negative for a cancellation fee that is charged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credit {
    pub line: LineId,
    /// What is taken back. 0: the customer keeps it, and gets only money.
    pub quantity: u32,
    /// If the money is for only some portions of an item, which the customer keeps: for how many.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub portions: Option<u32>,
    pub gross: i64,
    /// The tax within `gross`: one amount for each part of the rate, or one for a rate without parts. Zeros at the end are
    /// left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taxes: Vec<i64>,
}

/// `None` if no line changes.
pub(crate) fn credited(reservation: ReservationId, lines: Vec<Credit>) -> Option<Event> {
    (!lines.is_empty()).then_some(Event::Credited { reservation, lines })
}
