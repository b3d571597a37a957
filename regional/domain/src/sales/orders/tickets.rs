//! The tickets of paid orders.

use serde::{Deserialize, Serialize};
use thin_vec::ThinVec;
use types::TicketId;

use crate::compact::hash;
use crate::journal::snapshot::packed;
use crate::{Folded, Line, Named, Reservation, Sales, Slab, Slot, WithId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TicketStatus {
    Valid,
    Admitted,
    Canceled,
    Refunded,
}

#[derive(Clone, Debug)]
pub struct Ticket {
    pub(crate) own: [u8; 10],
    pub status: TicketStatus,
    /// How often the visitor passed the door, in either direction.
    pub(crate) passages: u8,
    pub seat: u32,
    /// The first admission, if there were several.
    pub(crate) admission: Option<Slot>,
}

impl Ticket {
    pub fn is_void(&self) -> bool {
        matches!(self.status, TicketStatus::Canceled | TicketStatus::Refunded)
    }
}

impl Named for Ticket {
    type Id = TicketId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

impl Sales {
    /// The ticket with this id, and its reservation.
    pub fn ticket(&self, id: TicketId) -> Option<(WithId<'_, Reservation>, WithId<'_, Ticket>)> {
        let (slot, at) = self.ticket_place(id)?;
        let reservation = self.reservations.at(slot);
        let ticket = reservation.value().tickets.get(at as usize)?;
        Some((reservation, WithId::within(self.id(), ticket)))
    }

    pub(crate) fn ticket_place(&self, id: TicketId) -> Option<(Slot, u32)> {
        let own = Some(id.own()).filter(|_| id.journal() == self.id());
        self.tickets.find(hash(own), |place| ticket_at(&self.reservations, place) == own)
    }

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

    pub(crate) fn replace_ticket(
        &mut self,
        slot: Slot,
        void: TicketId,
        ticket: TicketId,
        seat: u32,
    ) -> Folded {
        let place = self.ticket_place(void).filter(|(holder, _)| *holder == slot);
        let (_, at) = place.ok_or("a ticket of another reservation is replaced")?;
        let tickets = &mut self.reservations[slot].tickets;
        let old = &mut tickets[at as usize];
        let new = Ticket {
            own: ticket.own(),
            seat,
            status: old.status,
            passages: std::mem::take(&mut old.passages),
            admission: old.admission,
        };
        old.status = TicketStatus::Canceled;
        tickets.push(new);
        let at = u32::try_from(tickets.len() - 1).map_err(|_| "a reservation has too many tickets")?;
        let all = &self.reservations;
        self.tickets.insert(hash(Some(ticket.own())), (slot, at), |place| hash(ticket_at(all, place)));
        Ok(())
    }
}

/// The part of a ticket's id that differs within the show.
fn ticket_at(all: &Slab<Reservation>, (slot, at): (Slot, u32)) -> Option<[u8; 10]> {
    all[slot].tickets.get(at as usize).map(|ticket| ticket.own)
}

packed!(struct Ticket { own, status, passages, seat, admission });
packed!(enum TicketStatus);
