//! Issues tickets, and folds their scans.

use jiff::Timestamp;
use thin_vec::ThinVec;
use types::TicketId;

use super::events::ScanPurpose;
use super::state::{Admission, Ticket, TicketStatus, ticket_at};
use crate::compact::{hash, push};
use crate::{CommandRecord, Line, Show, Slot};

impl Show {
    /// Replaces a reservation's tickets by new ones, in the order of its seats.
    pub(crate) fn issue(&mut self, slot: Slot, tickets: &[TicketId]) {
        for old in &self.reservations[slot].tickets {
            self.tickets
                .remove(hash(Some(old.own)), |place| ticket_at(&self.reservations, place) == Some(old.own));
        }
        let reservation = &mut self.reservations[slot];
        let ticket = |(line, id): (&Line, &TicketId)| Ticket {
            own: id.own(),
            seat: line.seat,
            status: TicketStatus::Valid,
            passages: 0,
            admission: None,
        };
        reservation.tickets = ThinVec::with_capacity(tickets.len().min(reservation.seats.len()));
        reservation.tickets.extend(reservation.seats.iter().zip(tickets).map(ticket));
        self.index_tickets(slot);
    }

    pub(crate) fn index_tickets(&mut self, slot: Slot) {
        let all = &self.reservations;
        for (at, ticket) in (0..).zip(&all[slot].tickets) {
            self.tickets.insert(hash(Some(ticket.own)), (slot, at), |place| hash(ticket_at(all, place)));
        }
    }

    pub(crate) fn checked_in(
        &mut self,
        ticket: TicketId,
        nonce: &str,
        scanned_at: Timestamp,
        purpose: ScanPurpose,
        group: &CommandRecord,
    ) -> Result<(), String> {
        let (slot, place) = self.ticket_place(ticket).ok_or("an unknown ticket")?;
        let scan = self.record_scan(ticket.own(), nonce, scanned_at, purpose, group);
        self.reservations[slot].tickets[place as usize].pass(purpose, scan);
        Ok(())
    }

    fn record_scan(
        &mut self,
        ticket: [u8; 10],
        nonce: &str,
        at: Timestamp,
        purpose: ScanPurpose,
        group: &CommandRecord,
    ) -> Slot {
        let slot = Slot::new(self.admissions.len());
        let (at, recorded_at, by) = (at.into(), group.at.into(), group.by);
        push(&mut self.admissions, Admission { at, recorded_at, purpose, by, ticket, nonce: nonce.into() });
        self.index_scan(slot);
        slot
    }

    pub(crate) fn index_scan(&mut self, slot: Slot) {
        let all = &self.admissions;
        let nonce_of = |slot: Slot| &*all[slot.at()].nonce;
        let nonce = nonce_of(slot);
        self.nonces.replace(hash(nonce), slot, |s| nonce_of(s) == nonce, |s| hash(nonce_of(s)));
    }
}
