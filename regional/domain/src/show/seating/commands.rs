//! The commands about seats.

use types::ReservationId;

use crate::{ChangeShow, PlanRow, SeatType, ShowHall};

/// The requested seats.
#[derive(Clone, Debug)]
pub enum SeatSelection {
    /// Name and category of each seat. Without a category, the adult price applies. With free seating, the
    /// name can be [`crate::ANY_PLACE`] or [`crate::ANY_WHEELCHAIR_PLACE`].
    Seats(Vec<(String, Option<String>)>),
    /// The best seats that are free when the command is decided.
    Best { count: usize, kind: Option<SeatType>, category: Option<String> },
    /// As [`Self::Best`], with a category for each seat.
    Party { categories: Vec<String>, kind: Option<SeatType> },
}

/// Moves a paid customer to other free seats.
#[derive(Clone, Debug)]
pub struct MoveSeats {
    pub reservation: ReservationId,
    /// The names of each present seat and of the seat that replaces it.
    pub moves: Vec<(String, String)>,
    pub reason: String,
    /// Whether the old seats are taken off sale, for the same reason.
    pub blocks_old: bool,
    /// A correction by staff. Otherwise the rules for customers apply, and `reason` and `blocks_old` have no effect.
    pub by_staff: bool,
    /// Generates the ids of the new tickets.
    pub chance: u32,
}

/// Gives the show other seats, and each reservation its own among them.
#[derive(Clone, Debug)]
pub struct ChangeHall {
    pub hall: ShowHall,
    pub rows: Vec<PlanRow>,
    /// The reservations that may be canceled if they do not fit.
    pub cancel: Vec<ReservationId>,
    /// Further changes, which take effect together with the move or not at all.
    pub also: ChangeShow,
    /// Generates the ids of refunds.
    pub chance: u32,
}
