//! The state of each seat.

use serde::{Deserialize, Serialize};
use types::ReservationId;

use crate::journal::snapshot::packed;
use crate::{Show, ShowStatus, Slot};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatState {
    Free,
    Held(ReservationId),
    Sold(ReservationId),
    /// Taken off sale by staff. The reason is in [`Show::blocks`].
    Blocked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SeatStatus {
    Free,
    Held,
    Sold,
    Blocked,
}

impl SeatState {
    pub fn status(self) -> SeatStatus {
        match self {
            Self::Free => SeatStatus::Free,
            Self::Held(_) => SeatStatus::Held,
            Self::Sold(_) => SeatStatus::Sold,
            Self::Blocked => SeatStatus::Blocked,
        }
    }
}

/// A seat in compact form: two bits hold its status, the others the slot of its reservation.
/// [`Show::seat_state`] returns the reservation's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat(u32);

impl Seat {
    pub(crate) const FREE: Self = Self(SeatStatus::Free as u32);
    pub(crate) const BLOCKED: Self = Self(SeatStatus::Blocked as u32);

    /// The slot fits into 30 bits: a billion reservations of one show would not fit into memory.
    pub(crate) fn held(by: Slot) -> Self {
        Self(by.number() << 2 | SeatStatus::Held as u32)
    }

    pub(crate) fn sold(to: Slot) -> Self {
        Self(to.number() << 2 | SeatStatus::Sold as u32)
    }

    pub fn status(self) -> SeatStatus {
        [SeatStatus::Free, SeatStatus::Held, SeatStatus::Sold, SeatStatus::Blocked][self.0 as usize & 3]
    }

    pub fn is_free(self) -> bool {
        self == Self::FREE
    }

    fn taken_by(self) -> Option<Slot> {
        Slot::from_number(self.0 >> 2)
    }
}

impl Show {
    /// The present state of one seat, with the reservation that has it.
    pub fn seat_state(&self, seat: u32) -> SeatState {
        let state = self.seats[seat as usize];
        match (state.status(), state.taken_by()) {
            (SeatStatus::Held, Some(by)) => SeatState::Held(self.sales.reservations.at(by).id),
            (SeatStatus::Sold, Some(to)) => SeatState::Sold(self.sales.reservations.at(to).id),
            (SeatStatus::Blocked, _) => SeatState::Blocked,
            (SeatStatus::Free | SeatStatus::Held | SeatStatus::Sold, _) => SeatState::Free,
        }
    }

    /// The statuses of the present hall's seats for readers, in their order. Nothing is free in a canceled show.
    pub fn seat_statuses(&self) -> impl Iterator<Item = SeatStatus> {
        self.seats[self.plan.present().start as usize..].iter().map(|seat| {
            match (self.status, seat.status()) {
                (ShowStatus::Canceled, SeatStatus::Free) => SeatStatus::Blocked,
                (_, status) => status,
            }
        })
    }

    /// The states of all seats, by index: also those of earlier halls.
    pub fn seat_states(&self) -> impl Iterator<Item = SeatState> {
        (0..self.plan.present().end).map(|seat| self.seat_state(seat))
    }

    /// Whether a seat is free and has no free neighbour once the seats in `taken` are taken. `walls`: the end
    /// of a row or an aisle counts as a taken seat.
    pub(super) fn is_single_gap(&self, seat: u32, taken: &impl Fn(u32) -> bool, walls: bool) -> bool {
        let free = |seat: u32| self.seats[seat as usize].is_free() && !taken(seat);
        (seat as usize) < self.seats.len()
            && free(seat)
            && self.plan.beside(seat).iter().all(|beside| beside.map_or(walls, |beside| !free(beside)))
    }

    /// The numbers of free, held, sold and blocked seats for readers.
    pub fn counts(&self) -> [usize; 4] {
        let mut counts = [0; 4];
        for status in self.seat_statuses() {
            counts[status as usize] += 1;
        }
        counts
    }
}

packed!(struct Seat(_));
