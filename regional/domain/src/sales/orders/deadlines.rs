//! When unpaid orders end. One that a basket holds has no deadline.

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;
use types::{BasketId, JournalBound, ReservationId};

use crate::journal::snapshot::packed;
use crate::sales::payments::lapse;
use crate::{Event, Moment, Reservation, Sales, Slot};

/// The extra time for a reservation that expired while no process led the journal, counted from the start of the
/// new leader: its customer could not pay in the meantime. (R11)
const GRACE: SignedDuration = SignedDuration::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum PartStatus {
    Held,
    Sold,
    Released,
}

impl Sales {
    /// When the leader must next check for expired reservations.
    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.deadlines.first().map(|(at, _)| at.time())
    }

    /// The events for reservations whose deadline has passed. A reservation with a pending payment has no deadline.
    pub fn due(&self, now: Timestamp) -> Vec<Event> {
        let longer = self.led_at.time() + GRACE;
        let ends = |(deadline, slot): &(Moment, Slot)| {
            let reservation = self.reservations.at(*slot);
            // A leader ends expired reservations immediately. Those that expired before it began to lead get extra time.
            if *deadline <= self.led_at && now < longer {
                vec![Event::Extended { reservation: reservation.id, expires_at: longer }]
            } else {
                lapse(self, reservation)
            }
        };
        self.deadlines.iter().take_while(|(deadline, _)| deadline.time() <= now).flat_map(ends).collect()
    }

    /// Whether the reservation waits for the decision on a basket.
    pub fn is_in_basket(&self, reservation: &Reservation) -> bool {
        self.in_baskets.contains(&ReservationId::within(self.id(), reservation.own))
    }

    /// After any event about a reservation, because several of them set its deadline.
    pub(crate) fn suspend_deadline(&mut self, slot: Slot) {
        if self.is_in_basket(&self.reservations[slot]) {
            self.deadlines.remove(&(self.reservations[slot].expires_at, slot));
        }
    }

    /// The basket that sold a reservation of this journal.
    pub fn seller_of(&self, reservation: ReservationId) -> Option<BasketId> {
        let mut sold = self.parts.iter().filter(|(_, status)| **status == PartStatus::Sold);
        sold.find_map(|((basket, part), _)| (*part == reservation).then_some(*basket))
    }
}

packed!(enum PartStatus);
