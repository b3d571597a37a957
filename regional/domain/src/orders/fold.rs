//! Folds the events about reservations.

use jiff::Timestamp;
use thin_vec::ThinVec;
use types::ReservationId;

use super::contact::Contact;
use super::events::{Cancellation, Rule, SeatLine};
use super::state::{Line, Purpose, Reservation, ReservationStatus, Waiver};
use crate::{CommandRecord, Event, Order, OrderedItem, SalesChannel, Show, Slot, TicketStatus};

impl Show {
    pub(crate) fn reserved(
        &mut self,
        event: &Event,
        reservation: ReservationId,
        seats: &[SeatLine],
        expires_at: Timestamp,
        group: &CommandRecord,
    ) -> Result<(), String> {
        if self.reservations.contains_key(&reservation) {
            return Err(format!("{reservation} is made twice"));
        }
        let lines = self.lines(seats)?;
        let mut begun = Reservation::begun(event, group, lines).ok_or("no reservation")?;
        begun.order = self.new_order(SalesChannel::of(begun.customer, begun.origin()));
        let slot = self.reservations.insert(begun);
        self.buyers.add(&self.reservations, slot);
        self.deadlines.insert((expires_at.into(), slot));
        self.take(slot, group.at)
    }

    pub(crate) fn seats_changed(
        &mut self,
        reservation: ReservationId,
        seats: &[SeatLine],
        waived: &[Rule],
        group: &CommandRecord,
    ) -> Result<(), String> {
        let lines = self.lines(seats)?;
        let slot = self.slot(reservation)?;
        let old = std::mem::replace(&mut self.reservations[slot].seats, lines);
        self.free(&old, group.at)?;
        self.take(slot, group.at)?;
        self.reservations[slot].waive(waived, group);
        self.count_change(reservation);
        Ok(())
    }

    pub(crate) fn lapsed(&mut self, reservation: ReservationId, at: Timestamp) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        self.give_up_all(slot, ReservationStatus::Expired, true, at)
    }

    pub(crate) fn extended(
        &mut self,
        reservation: ReservationId,
        expires_at: Timestamp,
    ) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        let held = &mut self.reservations[slot];
        let was = std::mem::replace(&mut held.expires_at, expires_at.into());
        // A reservation with a pending payment has no deadline, and must not get one.
        if self.deadlines.remove(&(was, slot)) {
            self.deadlines.insert((held.expires_at, slot));
        }
        Ok(())
    }

    pub(crate) fn retaken(&mut self, reservation: ReservationId, at: Timestamp) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        let held = &mut self.reservations[slot];
        held.status = ReservationStatus::Reserved;
        held.seats = std::mem::take(&mut held.given_up);
        self.take(slot, at)
    }

    pub(crate) fn items_changed(
        &mut self,
        reservation: ReservationId,
        items: &[OrderedItem],
    ) -> Result<(), String> {
        self.order_mut(reservation)?.items = items.to_vec();
        self.count_change(reservation);
        Ok(())
    }

    pub(crate) fn items_canceled(
        &mut self,
        reservation: ReservationId,
        items: &[OrderedItem],
    ) -> Result<(), String> {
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

    pub(crate) fn items_handed_out(
        &mut self,
        reservation: ReservationId,
        at: Timestamp,
    ) -> Result<(), String> {
        self.order_mut(reservation)?.handed_out_at = Some(at);
        Ok(())
    }

    pub(crate) fn confirmation_requested(
        &mut self,
        reservation: ReservationId,
        contact: Option<&Contact>,
    ) -> Result<(), String> {
        let slot = self.slot(reservation)?;
        if contact.is_some() {
            self.reservations[slot].contact = contact.cloned();
        }
        Ok(())
    }

    pub(crate) fn canceled(&mut self, cancellation: &Cancellation, at: Timestamp) -> Result<(), String> {
        if let Some(back) = &cancellation.refund {
            self.money_returned(back, at)?;
        }
        let slot = self.slot(cancellation.reservation)?;
        let reservation = &mut self.reservations[slot];
        if let Some(order) = &mut reservation.order {
            order.cancel(&reservation.seats, &cancellation.seats, cancellation.keeps_fees, self.status);
        }
        let gone = |line: &Line| cancellation.seats.contains(&line.seat);
        for ticket in &mut reservation.tickets {
            if cancellation.seats.contains(&ticket.seat) && ticket.status != TicketStatus::Refunded {
                ticket.status = TicketStatus::Canceled;
            }
        }
        if reservation.seats.iter().all(gone) {
            return self.give_up_all(slot, ReservationStatus::Canceled, true, at);
        }
        let (given, kept): (Vec<Line>, Vec<Line>) = reservation.seats.iter().copied().partition(gone);
        reservation.seats = kept.as_slice().into();
        // Canceled tickets are still shown, so their seats are kept. Seats canceled before any payment no longer
        // belong to the reservation: they count neither in its price nor when a late payment takes its seats again.
        if reservation.has_tickets() {
            reservation.given_up.extend_from_slice(&given);
        }
        self.free(&given, at)
    }

    /// Ends a reservation. `release`: its seats can be sold again.
    pub(crate) fn give_up_all(
        &mut self,
        slot: Slot,
        status: ReservationStatus,
        release: bool,
        at: Timestamp,
    ) -> Result<(), String> {
        let reservation = &mut self.reservations[slot];
        reservation.status = status;
        let lines = std::mem::take(&mut reservation.seats);
        self.deadlines.remove(&(reservation.expires_at, slot));
        if release {
            self.free(&lines, at)?;
        }
        let given_up = &mut self.reservations[slot].given_up;
        if given_up.is_empty() {
            *given_up = lines;
        } else {
            given_up.extend_from_slice(&lines);
        }
        Ok(())
    }

    /// Converts an event's lines to the form in the state, and adds unknown categories to the show.
    fn lines(&mut self, lines: &[SeatLine]) -> Result<ThinVec<Line>, String> {
        let mut kept = ThinVec::with_capacity(lines.len());
        for line in lines {
            if self.line(line).is_none() {
                self.more_categories.push(line.category.as_str().into());
            }
            kept.push(self.line(line).ok_or("too many categories")?);
        }
        Ok(kept)
    }

    pub(crate) fn slot(&self, id: ReservationId) -> Result<Slot, String> {
        self.reservations.slot(&id).ok_or_else(|| format!("there is no reservation {id}"))
    }

    fn order_mut(&mut self, id: ReservationId) -> Result<&mut Order, String> {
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

    fn waive(&mut self, rules: &[Rule], group: &CommandRecord) {
        for rule in rules {
            self.waivers.push(Waiver { rule: *rule, by: group.by, at: group.at });
            self.served_by(group.by);
        }
    }
}
