//! The scans of tickets.

use jiff::{SignedDuration, Timestamp};
use types::{JournalBound, TicketId, UserId};

use crate::compact::hash;
use crate::journal::snapshot::packed;
use crate::{Moment, ScanPurpose, Show, Slot, Ticket, TicketStatus};

/// How long before its start a show admits at the door of the whole cinema. The door's page has the same rule.
const DOORS_OPEN: SignedDuration = SignedDuration::from_mins(60);

impl Ticket {
    pub fn is_inside(&self) -> bool {
        !self.passages.is_multiple_of(2)
    }

    /// Whether the visitor left and may enter again.
    pub fn is_outside(&self) -> bool {
        self.passages > 0 && !self.is_inside()
    }

    /// Records a scan. `admission` is the record of the scan.
    pub(crate) fn pass(&mut self, purpose: ScanPurpose, admission: Slot) {
        match purpose {
            ScanPurpose::Entry => {
                if !self.is_inside() {
                    self.count_passage();
                }
                if self.status == TicketStatus::Valid {
                    self.status = TicketStatus::Admitted;
                }
                self.admission.get_or_insert(admission);
            }
            ScanPurpose::Exit => self.count_passage(),
            ScanPurpose::Undo => {
                self.passages = self.passages.saturating_sub(1);
                if self.passages == 0 {
                    self.admission = None;
                    if self.status == TicketStatus::Admitted {
                        self.status = TicketStatus::Valid;
                    }
                }
            }
        }
    }

    fn count_passage(&mut self) {
        // Only whether the number is odd matters, so it may go down instead of overflowing.
        self.passages = self.passages.checked_add(1).unwrap_or(u8::MAX - 1);
    }
}

/// A scan of a ticket, with the nonce that the scanner chose for it.
#[derive(Clone, Debug)]
pub struct Admission {
    /// By the scanner's clock, if that time is possible.
    pub at: Moment,
    /// When the show recorded the scan.
    pub recorded_at: Moment,
    pub(crate) purpose: ScanPurpose,
    pub by: Option<UserId>,
    pub(crate) ticket: [u8; 10],
    pub(crate) nonce: Box<str>,
}

impl Show {
    pub fn admission(&self, ticket: &Ticket) -> Option<&Admission> {
        ticket.admission.map(|slot| &self.admissions[slot.at()])
    }

    /// Whether the show starts soon or is running.
    pub fn is_door_open(&self, at: Timestamp) -> bool {
        self.starts_at.duration_since(at) <= DOORS_OPEN && at < self.ends_at()
    }

    fn last_scan(&self, nonce: &str) -> Option<Slot> {
        self.nonces.find(hash(nonce), |slot| *self.admissions[slot.at()].nonce == *nonce)
    }

    /// All tickets that were scanned under this nonce. One command has recorded them, so they follow each other.
    pub fn scanned_with(&self, nonce: &str) -> Vec<TicketId> {
        let scans = &self.admissions[..self.last_scan(nonce).map_or(0, |slot| slot.at() + 1)];
        let first = scans.iter().rposition(|scan| *scan.nonce != *nonce).map_or(0, |other| other + 1);
        scans[first..].iter().map(|scan| TicketId::within(self.id(), scan.ticket)).collect()
    }

    /// The last ticket that was scanned under this nonce, and the purpose of the scan.
    pub(crate) fn scanned_by(&self, nonce: &str) -> Option<(TicketId, ScanPurpose)> {
        let scan = &self.admissions[self.last_scan(nonce)?.at()];
        Some((TicketId::within(self.id(), scan.ticket), scan.purpose))
    }
}

packed!(struct Admission { at, recorded_at, purpose, by, ticket, nonce });
