//! New codes for an order whose mail went to a wrong address.
//!
//! Invariant: a group's code names an *edition*, and only that of the order's present edition admits.

use jiff::Timestamp;
use types::{ReservationId, TicketId};

use crate::show::orders::request_confirmation;
use crate::{
    Contact, Event, Folded, Obstacle, Refusal, Reservation, ReservationStatus, Show, Verdict, WithId,
};

/// Void tickets stay in the state.
const MAX_EDITION: u8 = 20;

/// Voids the codes of a paid order, and sends its confirmation with new ones.
#[derive(Clone, Debug)]
pub struct Reissue {
    pub reservation: ReservationId,
    pub correction: AddressCorrection,
    /// The ids of new tickets are derived from it.
    pub chance: u32,
}

#[derive(Clone, Debug)]
pub enum AddressCorrection {
    /// Staff give the order this contact.
    OfOrder(Contact),
    /// The guest changed the account's address at this time. Later codes went to the right one, and stay.
    OfAccount(Timestamp),
}

impl Show {
    /// How often the order's codes were replaced.
    pub fn edition(&self, reservation: ReservationId) -> u8 {
        self.editions.get(&reservation).map_or(0, |(edition, _)| *edition)
    }

    fn issued_at(&self, order: WithId<'_, Reservation>) -> Option<Timestamp> {
        let paid_at = self.sales.payments_of(&order).filter_map(|payment| payment.settled_at).max();
        self.editions.get(&order.id).map(|(_, at)| *at).or(paid_at.map(|at| at.time()))
    }

    pub(crate) fn reissued(
        &mut self,
        reservation: ReservationId,
        tickets: &[(TicketId, TicketId)],
        at: Timestamp,
    ) -> Folded {
        let slot = self.sales.slot(reservation)?;
        self.editions.insert(reservation, (self.edition(reservation).saturating_add(1), at));
        tickets.iter().try_for_each(|&(void, ticket)| {
            let seat = self.sales.ticket(void).ok_or("an unknown ticket")?.1.seat;
            self.sales.replace_ticket(slot, void, ticket, seat)
        })
    }
}

pub(crate) fn reissue(show: &Show, command: &Reissue, now: Timestamp) -> Verdict {
    let order = show.sales.order(command.reservation)?;
    let (contact, is_misdirected) = match &command.correction {
        AddressCorrection::OfOrder(new) => {
            (Some(new), order.contact.as_ref().map(Contact::digest) != Some(new.digest()))
        }
        // The time is from another clock. Before this one reaches it, every repetition would void the codes again.
        AddressCorrection::OfAccount(at) => {
            let is_older = show.issued_at(order).is_some_and(|issued_at| issued_at < *at);
            if !is_older || now < *at || order.contact.is_some() {
                return Ok(Vec::new());
            }
            (None, true)
        }
    };
    let mut events = request_confirmation(show, order.id, contact)?;
    if is_misdirected && order.status == ReservationStatus::Paid {
        if show.edition(order.id) >= MAX_EDITION {
            return Err(Refusal::WrongState(Obstacle::CorrectedTooOften));
        }
        // Only the mail to an account links to the single tickets. Those that a till or a partner handed out stay valid.
        let exposed = order.tickets().filter(|ticket| !ticket.is_void() && order.buyer().is_some());
        let new = (0..).map(|n| TicketId::new(show.id(), now, command.chance.wrapping_add(n)));
        let tickets = exposed.map(|ticket| ticket.id).zip(new).collect();
        events.insert(0, Event::TicketsReissued { reservation: order.id, tickets });
    }
    Ok(events)
}
