//! One scan for several tickets: those of a booking, of a shared barcode, or of the usher's choice.
//!
//! Invariant: the tickets are chosen in the decision, so scanners that work at once never take the same one. Each gets the
//! event of a scan of its own, and all of these have the same nonce.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{ReservationId, TicketId};

use super::decide::{check_in, exit, undo_scan};
use crate::imports::Barcode;
use crate::{
    CheckIn, Context, Exit, Refusal, ScanPurpose, Show, ShowCommand, Ticket, UndoScan, Verdict, WithId,
};

/// The tickets that a scan can mean.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Party {
    Booking(ReservationId),
    /// A booking whose code has a later [edition](Show::edition) than the first.
    Reissued(ReservationId, u8),
    Barcode(Barcode),
    Tickets(BTreeSet<TicketId>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GroupScan {
    pub party: Party,
    /// How many pass at most. The scan is refused only if nobody can.
    pub count: usize,
    /// These are taken first; then the order of the seats counts.
    pub preferred: BTreeSet<TicketId>,
    pub nonce: String,
    /// As in [`CheckIn::at`].
    pub at: Option<Timestamp>,
    /// If too few tickets admit, others are recorded too.
    pub force: bool,
    pub purpose: ScanPurpose,
    /// Of an undo.
    pub reason: String,
}

impl GroupScan {
    /// The simplest command that has this effect.
    pub fn into_command(self) -> ShowCommand {
        let only = match &self.party {
            Party::Tickets(tickets) if tickets.len() == 1 => tickets.first().copied(),
            _ => None,
        };
        let Some(ticket) = only else { return ShowCommand::ScanGroup(Box::new(self)) };
        let Self { nonce, at, force, reason, .. } = self;
        match self.purpose {
            ScanPurpose::Entry => ShowCommand::CheckIn(CheckIn { ticket, nonce, at, force }),
            ScanPurpose::Exit => ShowCommand::Exit(Exit { ticket, nonce, at }),
            ScanPurpose::Undo => ShowCommand::UndoScan(UndoScan { ticket, nonce, reason }),
        }
    }
}

impl Show {
    /// Void ones too.
    pub fn tickets_of(&self, party: &Party) -> Vec<WithId<'_, Ticket>> {
        let ticket = |id| Some(self.sales.ticket(id)?.1);
        match party {
            Party::Booking(id) | Party::Reissued(id, _) => {
                self.sales.reservations.get(id).into_iter().flat_map(WithId::tickets).collect()
            }
            Party::Barcode(barcode) => self.tickets_of_barcode(barcode).filter_map(ticket).collect(),
            Party::Tickets(ids) => ids.iter().copied().filter_map(ticket).collect(),
        }
    }
}

pub(crate) fn scan_group(show: &Show, scan: &GroupScan, cx: Context) -> Verdict {
    let mut tickets = show.tickets_of(&scan.party);
    if tickets.is_empty() || scan.preferred.iter().any(|id| show.sales.ticket(*id).is_none()) {
        return Err(Refusal::UnknownTicket);
    }
    if let Some((earlier, purpose)) = show.scanned_by(&scan.nonce) {
        let is_same = purpose == scan.purpose && tickets.iter().any(|ticket| ticket.id == earlier);
        return if is_same { Ok(Vec::new()) } else { Err(Refusal::NonceReused) };
    }
    let is_replaced = match scan.party {
        Party::Booking(id) => show.edition(id) > 0,
        Party::Reissued(id, edition) => show.edition(id) > edition,
        Party::Barcode(_) | Party::Tickets(_) => false,
    };
    if is_replaced && !scan.force {
        return Err(Refusal::TicketCanceled);
    }
    // Somebody has passed a door that was offline. The buyer's new tickets must still admit.
    if is_replaced && tickets.iter().any(|ticket| ticket.is_void()) {
        tickets.retain(|ticket| ticket.is_void());
    }
    let pass = |ticket, force| {
        let (nonce, at) = (scan.nonce.clone(), scan.at);
        match scan.purpose {
            ScanPurpose::Entry => check_in(show, &CheckIn { ticket, nonce, at, force }, cx.now),
            ScanPurpose::Exit => exit(show, &Exit { ticket, nonce, at }, cx.now),
            ScanPurpose::Undo => {
                undo_scan(show, &UndoScan { ticket, nonce, reason: scan.reason.clone() }, cx)
            }
        }
    };
    tickets.sort_by_cached_key(|ticket| {
        (pass(ticket.id, false).is_err(), !scan.preferred.contains(&ticket.id), ticket.is_void(), ticket.seat)
    });
    let mut events = Vec::new();
    for ticket in tickets.iter().take(scan.count) {
        match pass(ticket.id, scan.force) {
            Ok(more) => events.extend(more),
            Err(refusal) if events.is_empty() => return Err(refusal),
            Err(_) => break,
        }
    }
    Ok(events)
}
