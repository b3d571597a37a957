//! Folds the events about seats.

use std::sync::Arc;

use jiff::Timestamp;
use types::ReservationId;

use crate::{CommandRecord, Folded, HallChange, Rule, Seat, SeatChange, SeatLine, SeatMove, Show, Slot};

impl Show {
    pub(crate) fn blocked(&mut self, seats: &[u32], reason: &str) -> Folded {
        for seat in seats {
            occupy(&mut self.seats, *seat, Seat::BLOCKED)?;
            self.blocks.insert(*seat, reason.to_owned());
        }
        Ok(())
    }

    pub(crate) fn unblocked(&mut self, seats: &[u32]) -> Folded {
        for seat in seats {
            *self.seat(*seat)? = Seat::FREE;
            self.blocks.remove(seat);
        }
        Ok(())
    }

    pub(crate) fn seats_moved(&mut self, reservation: ReservationId, moves: &[SeatMove]) -> Folded {
        let slot = self.sales.slot(reservation)?;
        let count = &mut self.sales.reservations[slot].moves;
        *count = count.saturating_add(1);
        moves.iter().try_for_each(|moved| self.move_seat(slot, moved))
    }

    /// Gives a paid reservation another seat at the same price, and a new ticket with the old one's admission.
    fn move_seat(&mut self, slot: Slot, moved: &SeatMove) -> Folded {
        let SeatMove { from, to, void, ticket } = *moved;
        self.ticket_replaced(void, ticket);
        let line = self.sales.reservations[slot].seats.iter_mut().find(|line| line.seat == from);
        line.ok_or_else(|| format!("seat {from} is not the reservation's"))?.seat = to;
        self.sales.line_moved(slot, from, to);
        *self.seat(from)? = Seat::FREE;
        occupy(&mut self.seats, to, Seat::sold(slot))?;
        self.seat_holds.sold(to);
        self.sales.replace_ticket(slot, void, ticket, to)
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
    pub(crate) fn reseated(&mut self, reservation: ReservationId, moves: &[(u32, u32)]) -> Folded {
        let slot = self.sales.slot(reservation)?;
        for &(from, to) in moves {
            let order = &mut self.sales.reservations[slot];
            let line = order.seats.iter_mut().find(|line| line.seat == from);
            line.ok_or_else(|| format!("seat {from} is not the reservation's"))?.seat = to;
            for ticket in &mut order.tickets {
                if ticket.seat == from && !ticket.is_void() {
                    ticket.seat = to;
                }
            }
            self.sales.line_moved(slot, from, to);
            let taken = std::mem::replace(self.seat(from)?, Seat::FREE);
            occupy(&mut self.seats, to, taken)?;
            self.seat_holds.moved(from, to);
        }
        Ok(())
    }

    pub(crate) fn mark_seats(&mut self, change: SeatChange, at: Timestamp) -> Folded {
        match change {
            SeatChange::None => {}
            SeatChange::Held(slot) => {
                let reservation = &self.sales.reservations[slot];
                for line in &reservation.seats {
                    occupy(&mut self.seats, line.seat, Seat::held(slot))?;
                    self.seat_holds.begin(line.seat, reservation.origin(), at, self.plan.hold());
                }
            }
            SeatChange::Sold(slot) => {
                for line in &self.sales.reservations[slot].seats {
                    *seat(&mut self.seats, line.seat)? = Seat::sold(slot);
                    self.seat_holds.sold(line.seat);
                }
            }
            SeatChange::Freed(lines) => {
                for line in lines {
                    *self.seat(line.seat)? = Seat::FREE;
                    self.seat_holds.end(line.seat, at);
                }
            }
        }
        Ok(())
    }

    fn seat(&mut self, index: u32) -> Folded<&mut Seat> {
        seat(&mut self.seats, index)
    }

    pub(crate) fn seats_changed(
        &mut self,
        reservation: ReservationId,
        seats: &[SeatLine],
        waived: &[Rule],
        group: &CommandRecord,
    ) -> Folded {
        let lines = self.sales.categories.lines(seats)?;
        let slot = self.sales.slot(reservation)?;
        let old = std::mem::replace(&mut self.sales.reservations[slot].seats, lines);
        self.mark_seats(SeatChange::Freed(old), group.at)?;
        self.mark_seats(SeatChange::Held(slot), group.at)?;
        self.sales.reservations[slot].waive(waived, group);
        self.sales.count_change(reservation);
        Ok(())
    }
}

fn occupy(seats: &mut [Seat], index: u32, taken: Seat) -> Folded {
    let was = std::mem::replace(seat(seats, index)?, taken);
    if was.is_free() { Ok(()) } else { Err(format!("seat {index} is given twice")) }
}

fn seat(seats: &mut [Seat], index: u32) -> Folded<&mut Seat> {
    seats.get_mut(index as usize).ok_or_else(|| format!("there is no seat {index}"))
}
