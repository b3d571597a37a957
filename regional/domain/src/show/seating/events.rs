//! What the journal stores about the hall, and about moves to other seats.

use serde::{Deserialize, Serialize};
use types::{HallId, TicketId};

use crate::{SeatNumber, SeatType};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlanRow {
    pub row: String,
    /// Between the row and the number in the names of its seats. Absent in halls that were named without.
    #[serde(default, rename = "sep", skip_serializing_if = "String::is_empty")]
    pub separator: String,
    /// In rows from the screen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub y: Option<f32>,
    pub seats: Vec<PlanSeat>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlanSeat {
    #[serde(rename = "n")]
    pub number: SeatNumber,
    #[serde(rename = "t")]
    pub kind: SeatType,
    /// In seats to the right.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub x: Option<f32>,
    /// In rows from the screen, if it is not the row's: curved rows, and boxes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub y: Option<f32>,
}

impl PlanRow {
    /// A row without positions: the seats stand side by side from the left.
    pub fn new(row: impl Into<String>, seats: Vec<PlanSeat>) -> Self {
        Self { row: row.into(), separator: String::new(), y: None, seats }
    }
}

impl PlanSeat {
    pub fn new(number: u16, kind: SeatType) -> Self {
        Self { number: number.into(), kind, x: None, y: None }
    }
}

/// One seat of a reservation that was replaced by another, with a new ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatMove {
    pub from: u32,
    pub to: u32,
    /// The ticket of the old seat, which is no longer valid.
    pub void: TicketId,
    pub ticket: TicketId,
}

/// Where a show takes place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowHall {
    pub id: HallId,
    pub name: String,
    pub layout_version: i32,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub free_seating: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HallChange {
    pub now: ShowHall,
    pub was: ShowHall,
    /// The indices of these seats follow those of all earlier halls.
    pub rows: Vec<PlanRow>,
    /// The reservations so far can be canceled with a full refund, as after a change of the time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub grants_refund: bool,
}
