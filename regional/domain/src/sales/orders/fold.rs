//! Folds the events about reservations.

use jiff::Timestamp;
use thin_vec::ThinVec;
use types::{ReservationId, TicketId};

use crate::{
    Cancellation, CommandRecord, Event, Folded, Goods, Line, Order, OrderedItem, Purpose, Reservation,
    ReservationStatus, Rule, Sales, SalesChannel, SeatChange, Slot, TicketStatus, Waiver,
};

impl Sales {
    pub(crate) fn reserved(&mut self, mut begun: Reservation, goods: Goods) -> SeatChange {
        begun.order = self.new_order(goods, SalesChannel::of(begun.customer, begun.origin()));
        let slot = self.reservations.insert(begun);
        self.buyers.add(&self.reservations, slot);
        self.deadlines.insert((self.reservations[slot].expires_at, slot));
        SeatChange::Held(slot)
    }

    /// The order that a folded record has placed, without the effects of later ones.
    pub fn as_placed(&self, record: &CommandRecord) -> Option<Reservation> {
        let items = record.events.iter().find_map(|event| match event {
            Event::ItemsChanged { items, .. } => Some(items.as_slice()),
            _ => None,
        });
        record.events.iter().find_map(|event| {
            let Event::Reserved { reservation, seats, .. } = event else { return None };
            let lines = seats.iter().filter_map(|line| self.line(line)).collect();
            let order = self.reservations.get(reservation).and_then(|found| found.value().order.as_deref());
            let order = order.map(|order| Box::new(order.as_sold(items.unwrap_or_default())));
            Some(Reservation { order, ..Reservation::begun(event, record, lines)? })
        })
    }

    pub(crate) fn sold(&mut self, slot: Slot, tickets: &[TicketId]) -> SeatChange {
        self.issue(slot, tickets);
        self.reservations[slot].status = ReservationStatus::Paid;
        self.deadlines.remove(&(self.reservations[slot].expires_at, slot));
        SeatChange::Sold(slot)
    }

    pub(crate) fn extended(&mut self, slot: Slot, expires_at: Timestamp) {
        let held = &mut self.reservations[slot];
        let was = std::mem::replace(&mut held.expires_at, expires_at.into());
        // A reservation with a pending payment has no deadline, and must not get one.
        if self.deadlines.remove(&(was, slot)) {
            self.deadlines.insert((held.expires_at, slot));
        }
    }

    pub(crate) fn retaken(&mut self, slot: Slot) -> SeatChange {
        let held = &mut self.reservations[slot];
        held.status = ReservationStatus::Reserved;
        held.seats = std::mem::take(&mut held.given_up);
        SeatChange::Held(slot)
    }

    pub(crate) fn items_canceled(&mut self, reservation: ReservationId, items: &[OrderedItem]) -> Folded {
        let ordered = &mut self.order_mut(reservation)?.items;
        for item in items {
            let had = ordered.iter_mut().find(|had| had.code == item.code && had.quantity >= item.quantity);
            had.ok_or_else(|| format!("{reservation} does not have {item:?}"))?.quantity -= item.quantity;
        }
        ordered.retain(|item| item.quantity > 0);
        Ok(())
    }

    pub(crate) fn count_change(&mut self, reservation: ReservationId) {
        if let Some(changed) = self.reservations.get_mut(&reservation) {
            changed.changes = changed.changes.saturating_add(1);
        }
    }

    pub(crate) fn canceled(&mut self, cancellation: &Cancellation, at: Timestamp) -> Folded<SeatChange> {
        if let Some(back) = &cancellation.refund {
            self.start_refund(back, "canceled", at)?;
        }
        let slot = self.slot(cancellation.reservation)?;
        let reservation = &mut self.reservations[slot];
        if let Some(order) = &mut reservation.order {
            order.cancel(
                &reservation.seats,
                &cancellation.seats,
                cancellation.keeps_fees,
                self.heading.is_canceled,
            );
        }
        let gone = |line: &Line| cancellation.seats.contains(&line.seat);
        for ticket in &mut reservation.tickets {
            if cancellation.seats.contains(&ticket.seat) && ticket.status != TicketStatus::Refunded {
                ticket.status = TicketStatus::Canceled;
            }
        }
        if reservation.seats.iter().all(gone) {
            return Ok(self.give_up_all(slot, ReservationStatus::Canceled));
        }
        let (given, kept): (Vec<Line>, Vec<Line>) = reservation.seats.iter().copied().partition(gone);
        reservation.seats = kept.as_slice().into();
        // Canceled tickets are still shown, so their seats are kept. Seats canceled before any payment no longer
        // belong to the reservation: they count neither in its price nor when a late payment takes its seats again.
        if reservation.has_tickets() {
            reservation.given_up.extend_from_slice(&given);
        }
        Ok(SeatChange::Freed(given.into()))
    }

    /// Ends a reservation.
    pub(crate) fn give_up_all(&mut self, slot: Slot, status: ReservationStatus) -> SeatChange {
        let reservation = &mut self.reservations[slot];
        reservation.status = status;
        let lines = std::mem::take(&mut reservation.seats);
        self.deadlines.remove(&(reservation.expires_at, slot));
        reservation.given_up.reserve_exact(lines.len());
        reservation.given_up.extend_from_slice(&lines);
        SeatChange::Freed(lines)
    }

    pub(crate) fn slot(&self, id: ReservationId) -> Folded<Slot> {
        self.reservations.slot(&id).ok_or_else(|| format!("there is no reservation {id}"))
    }

    pub(crate) fn order_mut(&mut self, id: ReservationId) -> Folded<&mut Order> {
        let order = self.reservations.get_mut(&id).and_then(|reservation| reservation.order.as_deref_mut());
        order.ok_or_else(|| format!("there is no reservation {id} with terms"))
    }
}

impl Reservation {
    /// The reservation that this event of `group` creates, with its seats in the form of the state. `None`
    /// for other events.
    pub fn begun(event: &Event, group: &CommandRecord, lines: ThinVec<Line>) -> Option<Self> {
        let Event::Reserved {
            reservation,
            reference,
            customer,
            contact,
            details,
            seats: _,
            expires_at,
            held_since,
            origin,
            waived,
            may_be_sale,
        } = event
        else {
            return None;
        };
        let mut begun = Self {
            own: reservation.own(),
            reference: reference.as_str().into(),
            customer: *customer,
            purpose: if *may_be_sale { Purpose::Unstated } else { Purpose::Own },
            seller: group.by.filter(|_| customer.is_none()).map(Box::new),
            contact: contact.clone(),
            details: details.clone(),
            seats: lines,
            given_up: ThinVec::new(),
            order: None,
            receipt: None,
            status: ReservationStatus::Reserved,
            created_at: group.at.into(),
            updated_at: group.at.into(),
            expires_at: (*expires_at).into(),
            pays_at_counter: false,
            held_since: held_since.unwrap_or(group.at).into(),
            origin: origin.map(|origin| origin.0.to_ne_bytes()),
            payments: None,
            tickets: ThinVec::new(),
            moves: 0,
            changes: 0,
            waivers: ThinVec::new(),
        };
        begun.waive(waived, group);
        Some(begun)
    }

    pub(crate) fn waive(&mut self, rules: &[Rule], group: &CommandRecord) {
        for rule in rules {
            self.waivers.push(Waiver { rule: *rule, by: group.by, at: group.at });
            self.served_by(group.by);
        }
    }
}
