//! The state of the waiting list, and its fold.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::{ReservationId, UserId};

use super::{Application, WaitingEvent};
use crate::Folded;
use crate::journal::snapshot::packed;

#[derive(Clone, Debug, Default)]
pub struct WaitingList {
    /// In the order of joining. Ended entries stay, for the limits and for their customers.
    pub entries: Vec<Entry>,
    /// Nobody can join, and free seats are on sale to everybody.
    pub is_paused: bool,
    /// How many seats each offer had.
    pub(super) offers: BTreeMap<ReservationId, u8>,
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub application: Application,
    pub joined_at: Timestamp,
    pub progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Waiting,
    Left,
    /// The reservation tells what became of the offer.
    Offered(ReservationId),
}

impl WaitingList {
    /// Those who wait, first to last.
    pub fn queue(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.progress == Progress::Waiting)
    }

    /// The customer's latest entry. Earlier ones have ended.
    pub fn of(&self, customer: UserId) -> Option<&Entry> {
        self.entries.iter().rfind(|entry| entry.application.customer == customer)
    }

    /// The number of seats that were offered, if the reservation is an offer.
    pub fn offered(&self, reservation: ReservationId) -> Option<u8> {
        self.offers.get(&reservation).copied()
    }

    pub(crate) fn apply(&mut self, event: &WaitingEvent, at: Timestamp) -> Folded {
        match *event {
            WaitingEvent::Joined(ref application) => {
                let application = application.clone();
                self.entries.push(Entry { application, joined_at: at, progress: Progress::Waiting });
            }
            WaitingEvent::Reduced { customer, seats } => {
                self.waiting(customer)?.application.wish.seats = seats
            }
            WaitingEvent::Left { customer } => self.waiting(customer)?.progress = Progress::Left,
            WaitingEvent::Offered { customer, reservation } => {
                let entry = self.waiting(customer)?;
                entry.progress = Progress::Offered(reservation);
                let seats = entry.application.wish.seats;
                self.offers.insert(reservation, seats);
            }
            WaitingEvent::Paused { paused } => self.is_paused = paused,
        }
        Ok(())
    }

    fn waiting(&mut self, customer: UserId) -> Folded<&mut Entry> {
        let latest = self.entries.iter_mut().rfind(|entry| entry.application.customer == customer);
        latest
            .filter(|entry| entry.progress == Progress::Waiting)
            .ok_or_else(|| format!("{customer} does not wait"))
    }
}

packed!(struct WaitingList { entries, is_paused, offers });
packed!(struct Entry { application, joined_at, progress });
packed!(
    enum Progress {
        Waiting,
        Left,
        Offered(reservation),
    }
);
