//! What a part of a basket would get and cost. A quote and the hold use the same calculation.

use serde::{Deserialize, Serialize};

use crate::{Breakdown, Line, Reservation, Sales, SeatLine};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Appraisal {
    pub seats: Vec<AppraisedSeat>,
    pub breakdown: Breakdown,
    /// The total, less earlier payments of the reservation.
    pub due: i64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AppraisedSeat {
    pub name: String,
    pub category: String,
    /// After the discount.
    pub price: i64,
    pub discount: i64,
}

pub(crate) fn seats_of(sales: &Sales, reservation: &Reservation) -> Vec<SeatLine> {
    let line = |&Line { seat, category, amount, discount }: &Line| SeatLine {
        seat,
        category: sales.category(category).to_owned(),
        amount,
        discount,
    };
    reservation.seats.iter().map(line).collect()
}
