//! The rights of a customer to cancel that go beyond the refund tiers.
//!
//! Invariant: they follow from events that every release writes, so the orders of old journals have them too.

use jiff::Timestamp;
use types::{ReservationId, ShowBound};

use super::state::{Line, Reservation};
use crate::snapshot::packed;
use crate::{Show, ShowStatus};

/// The conditions under which a customer gives tickets back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Right {
    /// The cinema has changed what it sold, so it refunds as if staff canceled: without a deadline, and with all fees.
    InFull,
    /// The tickets cost nothing, and the show has not begun. A deadline would only keep the seats empty.
    FreeTickets,
    ByTiers,
}

/// A change of the show's start, of its local time, or of its hall.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimeChange {
    /// How many reservations were made before it. Times cannot tell, because a batch of commands has one.
    reservations: usize,
    was: Timestamp,
}

pub fn right_to_cancel(show: &Show, reservation: &Reservation, lines: &[&Line], now: Timestamp) -> Right {
    if show.status == ShowStatus::Canceled || show.full_refund_until(reservation).is_some_and(|end| now < end)
    {
        Right::InFull
    } else if now < show.starts_at && lines.iter().all(|line| line.amount == 0) {
        Right::FreeTickets
    } else {
        Right::ByTiers
    }
}

impl Show {
    /// The end of [`Right::InFull`], if time or hall have changed since the reservation was made. A customer may learn of an
    /// earlier start only at the door, so the right lasts until the latest start that they were told.
    pub fn full_refund_until(&self, reservation: &Reservation) -> Option<Timestamp> {
        // An exchange within the show is only a change of seats.
        let replaced =
            |new: &&Reservation| Some(self.reservations.get(&self.trade_in(new)?.reservation)?.value());
        let first = std::iter::successors(Some(reservation), replaced).last()?;
        let position = self.reservations.slot(&ReservationId::within(self.id(), first.own))?.at();
        let later = self.time_changes.iter().filter(|change| position < change.reservations);
        later.map(|change| change.was.max(self.starts_at)).max()
    }

    /// Called before the start, the time zone or the hall changes.
    pub(crate) fn record_time_change(&mut self) {
        self.time_changes.push(TimeChange { reservations: self.reservations.len(), was: self.starts_at });
    }
}

packed!(struct TimeChange { reservations, was });
