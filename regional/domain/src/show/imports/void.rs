//! Finds the imported tickets that the other system has canceled since.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use types::{JournalBound, ReservationId, TicketId};

use super::tickets::seat_named;
use super::{Barcode, OldTicket};
use crate::{Show, TicketStatus};

/// A ticket that a file lists as canceled.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct VoidTicket {
    pub ticket: OldTicket,
    /// Its row has neither seats nor a quantity, so it means all other tickets of its barcode too.
    pub is_whole_group: bool,
}

/// A ticket that still admits here.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StillValid {
    pub id: TicketId,
    pub reservation: ReservationId,
    /// The present one.
    pub seat: String,
}

struct Stored<'a> {
    first_seat: &'a str,
    /// `None` if it is canceled or used.
    valid: Option<StillValid>,
}

/// For each void ticket, those that it means here. The file's `kept` tickets take theirs first, and a ticket that is
/// canceled already counts before a valid one, so the same file never cancels more.
pub fn still_valid(show: &Show, kept: &[OldTicket], void: &[VoidTicket]) -> Vec<Vec<StillValid>> {
    let mut stored = BTreeMap::<&Barcode, Vec<Stored<'_>>>::new();
    for (own, source) in &show.imported {
        let found = show.sales.ticket(TicketId::within(show.id(), *own));
        let valid =
            found.filter(|(_, ticket)| ticket.status == TicketStatus::Valid).map(|(order, ticket)| {
                StillValid {
                    id: ticket.id,
                    reservation: order.id,
                    seat: show.plan.place(ticket.seat).name.into(),
                }
            });
        stored.entry(&source.barcode).or_default().push(Stored { first_seat: &source.seat, valid });
    }
    stored.values_mut().for_each(|group| group.sort_by_key(|ticket| ticket.valid.is_none()));
    let by_seat = |group: &[Stored<'_>], ticket: &OldTicket| {
        let written = ticket.seat.as_deref().filter(|_| !show.plan.facts.rules.free_seating)?;
        let name = seat_named(show, written).map_or(written, |seat| show.plan.place(seat).name);
        group.iter().position(|known| known.first_seat.eq_ignore_ascii_case(name))
    };
    let mut unseated = Vec::new();
    for ticket in kept {
        let Some(group) = stored.get_mut(&ticket.barcode) else { continue };
        match by_seat(group, ticket) {
            Some(at) => drop(group.remove(at)),
            None => unseated.push(&ticket.barcode),
        }
    }
    for barcode in unseated {
        if let Some(group) = stored.get_mut(barcode).filter(|group| !group.is_empty()) {
            group.remove(0);
        }
    }
    let mut meant = |VoidTicket { ticket, is_whole_group }: &VoidTicket| {
        let group = stored.get_mut(&ticket.barcode)?;
        // Of a group, a seat that was never imported means none of the others.
        let means_any = ticket.seat.is_none() || show.plan.facts.rules.free_seating || group.len() == 1;
        Some(match by_seat(group, ticket) {
            Some(at) => vec![group.remove(at)],
            None if *is_whole_group => std::mem::take(group),
            None if means_any => vec![group.pop()?],
            None => Vec::new(),
        })
    };
    void.iter().map(|void| meant(void).into_iter().flatten().filter_map(|it| it.valid).collect()).collect()
}
