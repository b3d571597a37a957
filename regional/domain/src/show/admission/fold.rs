//! Folds the scans of tickets.

use jiff::Timestamp;
use types::TicketId;

use crate::compact::{hash, push};
use crate::{Admission, CommandRecord, Folded, ScanPurpose, Show, Slot};

impl Show {
    pub(crate) fn checked_in(
        &mut self,
        ticket: TicketId,
        nonce: &str,
        scanned_at: Timestamp,
        purpose: ScanPurpose,
        group: &CommandRecord,
    ) -> Folded {
        let (slot, place) = self.sales.ticket_place(ticket).ok_or("an unknown ticket")?;
        let scan = Slot::new(self.admissions.len());
        let (at, recorded_at, by, ticket) = (scanned_at.into(), group.at.into(), group.by, ticket.own());
        push(&mut self.admissions, Admission { at, recorded_at, purpose, by, ticket, nonce: nonce.into() });
        self.index_scan(scan);
        self.sales.reservations[slot].tickets[place as usize].pass(purpose, scan);
        Ok(())
    }

    pub(crate) fn index_scan(&mut self, slot: Slot) {
        let all = &self.admissions;
        let nonce_of = |slot: Slot| &*all[slot.at()].nonce;
        let nonce = nonce_of(slot);
        self.nonces.replace(hash(nonce), slot, |s| nonce_of(s) == nonce, |s| hash(nonce_of(s)));
    }
}
