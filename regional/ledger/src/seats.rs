//! Which reservation has which seat, and which tickets were admitted.

use domain::{Cancellation, PlanRow, ReservationStatus, ScanPurpose, SeatLine, SeatMove};
use types::{PaymentId, ReservationId, TicketId};

use crate::{Fault, Ledger};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Holder {
    Reservation(ReservationId),
    Block,
}

/// A reservation.
pub struct Booking {
    pub status: ReservationStatus,
    /// Seats with their prices, in the order in which they were chosen.
    pub seats: Vec<(u32, i64)>,
    ended_with: Vec<(u32, i64)>,
    pub(crate) had_tickets: bool,
    /// The captured payments that paid for it or for a part of it.
    pub(crate) payments: Vec<PaymentId>,
    /// The payment that issued the tickets.
    pub(crate) paid_by: Option<PaymentId>,
}

impl Booking {
    fn new() -> Self {
        Self {
            status: ReservationStatus::Reserved,
            seats: Vec::new(),
            ended_with: Vec::new(),
            had_tickets: false,
            payments: Vec::new(),
            paid_by: None,
        }
    }

    pub(crate) fn is_over(&self) -> bool {
        !matches!(self.status, ReservationStatus::Reserved | ReservationStatus::Paid)
    }

    pub(crate) fn place_of(&self, seat: u32) -> Option<usize> {
        self.seats.iter().position(|(own, _)| *own == seat)
    }
}

impl Ledger {
    pub(crate) fn reserved(&mut self, id: ReservationId, lines: &[SeatLine]) {
        if self.canceled {
            self.wrong(Fault::SeatTwice, format!("{id} reserves seats of a canceled show"));
        }
        if self.is_draft && !self.is_day {
            self.wrong(Fault::Fold, format!("{id} reserves seats of a draft"));
        }
        if self.bookings.insert(id, Booking::new()).is_some() {
            self.wrong(Fault::ReservedTwice, format!("{id} is reserved twice"));
        }
        self.take(id, prices(lines));
    }

    pub(crate) fn nothing_sold(&mut self, change: &str) {
        if self.bookings.values().any(|booking| booking.had_tickets || !booking.is_over()) {
            self.wrong(Fault::Fold, format!("a show with sales {change}"));
        }
    }

    /// The booking is paid, but has no money and so no receipt. `had_tickets` stays false for that reason.
    pub(crate) fn imported(&mut self, id: ReservationId, tickets: &[domain::imports::ImportedTicket]) {
        self.live(id, "is imported");
        let (price, booking) = (self.total(id), self.booking(id));
        let is_new = booking.status == ReservationStatus::Reserved && booking.payments.is_empty();
        let seats = booking.seats.len();
        if !is_new || price != 0 {
            return self.wrong(Fault::Payment, format!("{id} is imported, but is an order of this platform"));
        }
        self.booking(id).status = ReservationStatus::Paid;
        if tickets.len() != seats {
            self.wrong(Fault::Ticket, format!("{id}: {} tickets for {seats} seats", tickets.len()));
        }
        for ticket in tickets {
            if self.tickets.insert(ticket.id, false).is_some() {
                self.wrong(Fault::Ticket, format!("{} is sold twice", ticket.id));
            }
        }
    }

    pub(crate) fn seats_changed(&mut self, id: ReservationId, lines: &[SeatLine]) {
        self.live(id, "changed");
        for (seat, _) in std::mem::take(&mut self.booking(id).seats) {
            self.holders.remove(&seat);
        }
        self.take(id, prices(lines));
    }

    pub(crate) fn seats_moved(&mut self, id: ReservationId, moves: &[SeatMove]) {
        self.live(id, "is moved");
        for SeatMove { from, to, void, ticket } in moves {
            let last = self.booking(id).seats.len();
            let (place, price) = self.free(id, *from).unwrap_or((last, 0));
            self.hold(id, *to);
            self.booking(id).seats.insert(place, (*to, price));
            self.replace_ticket(*void, *ticket);
        }
    }

    pub(crate) fn reissued(&mut self, id: ReservationId, tickets: &[(TicketId, TicketId)]) {
        self.live(id, "gets new codes");
        for (void, ticket) in tickets {
            self.replace_ticket(*void, *ticket);
        }
    }

    fn replace_ticket(&mut self, void: TicketId, ticket: TicketId) {
        // A replaced ticket counts as used, so that its admission is an error.
        let Some(used) = self.tickets.insert(void, true) else {
            self.wrong(Fault::Ticket, format!("{void} is replaced, but was never sold"));
            return;
        };
        if self.tickets.insert(ticket, used).is_some() {
            self.wrong(Fault::Ticket, format!("{ticket} is sold twice"));
        }
    }

    /// The seats of a hall are numbered after those of the one before, whose blocks end.
    pub(crate) fn enter_hall(&mut self, rows: &[PlanRow]) {
        let seats: usize = rows.iter().map(|row| row.seats.len()).sum();
        self.hall = self.hall.end..self.hall.end.saturating_add(u32::try_from(seats).unwrap_or(u32::MAX));
        self.holders.retain(|_, holder| *holder != Holder::Block);
    }

    pub(crate) fn reseated(&mut self, id: ReservationId, moves: &[(u32, u32)]) {
        self.live(id, "is reseated");
        for (from, to) in moves {
            let last = self.booking(id).seats.len();
            let (place, price) = self.free(id, *from).unwrap_or((last, 0));
            self.hold(id, *to);
            self.booking(id).seats.insert(place, (*to, price));
        }
    }

    pub(crate) fn nobody_stays_behind(&mut self) {
        let is_behind = |booking: &Booking| booking.seats.iter().any(|(seat, _)| !self.hall.contains(seat));
        let behind = self.bookings.iter().find(|(_, booking)| is_behind(booking)).map(|(id, _)| *id);
        if let Some(id) = behind {
            self.wrong(Fault::SeatTwice, format!("{id} keeps a seat in the hall that the show has left"));
        }
    }

    pub(crate) fn lapsed(&mut self, id: ReservationId) {
        self.live(id, "lapses");
        if self.has_open_payment(id) {
            self.wrong(Fault::Payment, format!("{id} lapses while a payment is under way"));
        }
        self.end(id, ReservationStatus::Expired, true);
    }

    pub(crate) fn retaken(&mut self, id: ReservationId) {
        let booking = self.booking(id);
        let (was_over, was) = (booking.is_over(), booking.status);
        booking.status = ReservationStatus::Reserved;
        let seats = std::mem::take(&mut booking.ended_with);
        if !was_over {
            self.wrong(Fault::SeatTwice, format!("{id} is retaken while it is held"));
        } else if was != ReservationStatus::Expired {
            self.wrong(Fault::SeatTwice, format!("{id} is retaken, but had not lapsed"));
        }
        self.take(id, seats);
    }

    pub(crate) fn seats_canceled(&mut self, cancellation: &Cancellation) {
        let id = cancellation.reservation;
        self.live(id, "is canceled");
        if let Some(back) = &cancellation.refund {
            self.give_back(back.refund, back.payment, back.amount);
        }
        for seat in &cancellation.seats {
            self.free(id, *seat);
        }
        if self.booking(id).seats.is_empty() {
            self.end(id, ReservationStatus::Canceled, true);
        }
    }

    pub(crate) fn blocked(&mut self, seats: &[u32]) {
        for seat in seats {
            if let Some(holder) = self.holders.insert(*seat, Holder::Block) {
                self.wrong(Fault::SeatTwice, format!("seat {seat} is blocked while {holder:?} holds it"));
            }
        }
    }

    pub(crate) fn unblocked(&mut self, seats: &[u32]) {
        for seat in seats {
            if self.holders.remove(seat) != Some(Holder::Block) {
                self.wrong(Fault::SeatTwice, format!("seat {seat} is unblocked, but was not blocked"));
            }
        }
    }

    pub(crate) fn scanned(&mut self, ticket: TicketId, purpose: ScanPurpose, forced: bool) {
        let Some(is_inside) = self.tickets.get_mut(&ticket) else {
            return self.wrong(Fault::Ticket, format!("{ticket} is admitted, but was never sold"));
        };
        let was_inside = *is_inside;
        *is_inside = match purpose {
            ScanPurpose::Entry => true,
            ScanPurpose::Exit => false,
            ScanPurpose::Undo => !was_inside,
        };
        if purpose == ScanPurpose::Entry && was_inside && !forced {
            self.wrong(Fault::Ticket, format!("{ticket} is admitted a second time"));
        }
    }

    pub(crate) fn booking(&mut self, id: ReservationId) -> &mut Booking {
        self.bookings.entry(id).or_insert_with(Booking::new)
    }

    pub(crate) fn live(&mut self, id: ReservationId, what: &str) {
        if self.bookings.get(&id).is_none_or(Booking::is_over) {
            self.wrong(Fault::Fold, format!("{id} {what}, but has ended or was never reserved"));
        }
    }

    fn take(&mut self, id: ReservationId, seats: Vec<(u32, i64)>) {
        for (seat, _) in &seats {
            self.hold(id, *seat);
        }
        self.booking(id).seats.extend(seats);
    }

    fn hold(&mut self, id: ReservationId, seat: u32) {
        if !self.hall.contains(&seat) {
            self.wrong(Fault::Fold, format!("{id}: there is no seat {seat}"));
        }
        if let Some(holder) = self.holders.insert(seat, Holder::Reservation(id)) {
            self.wrong(Fault::SeatTwice, format!("seat {seat} is given to {id} while {holder:?} has it"));
        }
    }

    /// Frees a seat of a reservation. Returns its place among the reservation's seats, and its price.
    fn free(&mut self, id: ReservationId, seat: u32) -> Option<(usize, i64)> {
        let Some(place) = self.booking(id).place_of(seat) else {
            self.wrong(Fault::SeatTwice, format!("{id} gives up seat {seat}, which it does not hold"));
            return None;
        };
        self.holders.remove(&seat);
        Some((place, self.booking(id).seats.remove(place).1))
    }

    /// Ends a reservation. `release`: its seats can be sold again.
    pub(crate) fn end(&mut self, id: ReservationId, status: ReservationStatus, release: bool) {
        let booking = self.booking(id);
        booking.status = status;
        booking.paid_by = None;
        let seats = std::mem::take(&mut booking.seats);
        if release {
            for (seat, _) in &seats {
                self.holders.remove(seat);
            }
        }
        self.booking(id).ended_with = seats;
    }
}

fn prices(lines: &[SeatLine]) -> Vec<(u32, i64)> {
    lines.iter().map(|line| (line.seat, line.amount)).collect()
}
