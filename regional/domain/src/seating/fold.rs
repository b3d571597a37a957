//! Folds the events about seats.

use std::sync::Arc;

use jiff::Timestamp;
use types::{ReservationId, TicketId};

use super::events::{HallChange, SeatMove};
use super::state::Seat;
use crate::admission::ticket_at;
use crate::compact::hash;
use crate::{Line, Show, Slot, Ticket, TicketStatus};

impl Show {
    pub(crate) fn blocked(&mut self, seats: &[u32], reason: &str) -> Result<(), String> {
        for seat in seats {
            let state = self.seat(*seat)?;
            if !state.is_free() {
                return Err(format!("seat {seat} is blocked while it is taken"));
            }
            *state = Seat::BLOCKED;
            self.blocks.insert(*seat, reason.to_owned());
        }
        Ok(())
    }

    pub(crate) fn unblocked(&mut self, seats: &[u32]) -> Result<(), String> {
        for seat in seats {
            *self.seat(*seat)? = Seat::FREE;
            self.blocks.remove(seat);
        }
        Ok(())
    }

    pub(crate) fn seats_moved(
        &mut self,
        reservation: ReservationId,
        moves: &[SeatMove],
    ) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        let count = &mut self.reservations[slot].moves;
        *count = count.saturating_add(1);
        moves.iter().try_for_each(|moved| self.move_seat(slot, moved))
    }

    /// Gives a paid reservation another seat at the same price, and a new ticket with the old one's admission.
    fn move_seat(&mut self, slot: Slot, moved: &SeatMove) -> Result<(), String> {
        let SeatMove { from, to, void, ticket } = *moved;
        self.ticket_replaced(void, ticket);
        let line = self.reservations[slot].seats.iter_mut().find(|line| line.seat == from);
        line.ok_or_else(|| format!("seat {from} is not the reservation's"))?.seat = to;
        self.line_moved(slot, from, to);
        *self.seat(from)? = Seat::FREE;
        let seat = self.seat(to)?;
        if !seat.is_free() {
            return Err(format!("seat {to} is given twice"));
        }
        *seat = Seat::sold(slot);
        self.seat_holds.sold(to);
        self.replace_ticket(slot, void, ticket, to)
    }

    pub(crate) fn replace_ticket(
        &mut self,
        slot: Slot,
        void: TicketId,
        ticket: TicketId,
        seat: u32,
    ) -> Result<(), String> {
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

    pub(crate) fn hall_changed(&mut self, change: &HallChange) {
        if change.grants_refund {
            self.record_time_change();
        }
        Arc::make_mut(&mut self.plan).move_to(&change.now, change.rows.clone());
        let mut seats = std::mem::take(&mut self.seats).into_vec();
        for blocked in std::mem::take(&mut self.blocks).into_keys() {
            seats[blocked as usize] = Seat::FREE;
        }
        seats.resize(self.plan.present().end as usize, Seat::FREE);
        self.seats = seats.into();
    }

    /// Puts a reservation on other seats with everything that it has: prices, credits and tickets.
    pub(crate) fn reseated(
        &mut self,
        reservation: ReservationId,
        moves: &[(u32, u32)],
    ) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        for &(from, to) in moves {
            let order = &mut self.reservations[slot];
            let line = order.seats.iter_mut().find(|line| line.seat == from);
            line.ok_or_else(|| format!("seat {from} is not the reservation's"))?.seat = to;
            for ticket in &mut order.tickets {
                if ticket.seat == from
                    && matches!(ticket.status, TicketStatus::Valid | TicketStatus::Admitted)
                {
                    ticket.seat = to;
                }
            }
            self.line_moved(slot, from, to);
            let taken = std::mem::replace(self.seat(from)?, Seat::FREE);
            if !std::mem::replace(self.seat(to)?, taken).is_free() {
                return Err(format!("seat {to} is given twice"));
            }
            self.seat_holds.moved(from, to);
        }
        Ok(())
    }

    /// Marks the reservation's seats as held by it.
    pub(crate) fn take(&mut self, slot: Slot, at: Timestamp) -> Result<(), String> {
        let hold = self.plan.hold();
        let reservation = &self.reservations[slot];
        for line in &reservation.seats {
            let seat = seat(&mut self.seats, line.seat)?;
            if !seat.is_free() {
                return Err(format!("seat {} is given twice", line.seat));
            }
            *seat = Seat::held(slot);
            self.seat_holds.begin(line.seat, reservation.origin(), at, hold);
        }
        Ok(())
    }

    pub(crate) fn free(&mut self, lines: &[Line], at: Timestamp) -> Result<(), String> {
        for line in lines {
            *self.seat(line.seat)? = Seat::FREE;
            self.seat_holds.end(line.seat, at);
        }
        Ok(())
    }

    fn seat(&mut self, index: u32) -> Result<&mut Seat, String> {
        seat(&mut self.seats, index)
    }
}

pub(crate) fn seat(seats: &mut [Seat], index: u32) -> Result<&mut Seat, String> {
    seats.get_mut(index as usize).ok_or_else(|| format!("there is no seat {index}"))
}
