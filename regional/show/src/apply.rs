//! Folds events into the state. The rules of selling are not checked again here. Only an impossible journal is an
//! error: one that does not begin with the show's creation, or that refers to ids which it never created.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use common::{PaymentId, RefundId, ReservationId, TicketId};
use jiff::Timestamp;
use thin_vec::ThinVec;

use super::buyers::Buyers;
use super::event::{Cancellation, CommandRecord, Created, Event, Rule, ScanPurpose, SeatLine, SeatMove};
use super::exchange::Exchanges;
use super::index::{Index, hash};
use super::keys::{Keys, UsedKey};
use super::payment::{First, Payment, PaymentStatus, Refund, RefundStatus};
use super::plan::Plan;
use super::receipts::Series;
use super::seat_holds::SeatHolds;
use super::slab::{Slab, Slot, push};
use super::state::{
    Admission, Line, Reservation, ReservationStatus, Seat, Show, ShowStatus, Ticket, TicketStatus, Waiver,
    ticket_at,
};
use super::terms::SalesChannel;

impl Show {
    /// Folds one journal entry. `None` is the state before the show's creation.
    pub fn fold(show: Option<Self>, seq: u64, groups: &[CommandRecord]) -> Result<Option<Self>, String> {
        let mut show = show;
        for (index, group) in groups.iter().enumerate() {
            match &mut show {
                Some(show) => show.apply_group(seq, index, group)?,
                None => show = Self::begin(seq, index, group)?,
            }
        }
        Ok(show)
    }

    /// A journal begins with the entry of its first leader, followed by the show's creation.
    fn begin(seq: u64, index: usize, group: &CommandRecord) -> Result<Option<Self>, String> {
        match group.events.as_slice() {
            [Event::Led { .. }] => Ok(None),
            [Event::Book(opened)] => {
                let facts =
                    super::book::facts(opened, group.at).ok_or("an event before the book's opening")?;
                Ok(Some(Self { seq, book: Some(Box::default()), ..Self::new(facts, group.at) }))
            }
            [Event::Created(created), rest @ ..] => {
                let mut show = Self::new((**created).clone(), group.at);
                let rest = CommandRecord { events: rest.to_vec(), ..group.clone() };
                show.apply_group(seq, index, &rest)?;
                Ok(Some(show))
            }
            _ => Err(format!("entry {seq}: an event before the show's creation")),
        }
    }

    /// Folds one entry into an existing show.
    pub fn apply<G: Borrow<CommandRecord>>(&mut self, seq: u64, groups: &[G]) -> Result<(), String> {
        for (index, group) in groups.iter().enumerate() {
            self.apply_group(seq, index, group.borrow())?;
        }
        Ok(())
    }

    /// Folds the group with this index within entry `seq`.
    pub fn apply_group(&mut self, seq: u64, index: usize, group: &CommandRecord) -> Result<(), String> {
        let mut sold = Vec::new();
        for event in &group.events {
            self.event(event, group).map_err(|why| format!("entry {seq}: {why}"))?;
            self.record_refund_of_exchange(event, group.by);
            let changed = self.record_change(event, group.at.into());
            if let Some(slot) = changed {
                self.update_redemptions(slot, event, group.at);
            }
            sold.extend(changed.filter(|slot| self.reservations[*slot].has_tickets()));
        }
        // After all events, so that one command results in one receipt for each reservation.
        for slot in sold {
            self.issue_receipt(slot, group);
        }
        let index = u32::try_from(index).map_err(|_| "an entry has too many groups")?;
        if let Some(key) = group.key {
            let seq = u32::try_from(seq).map_err(|_| "a journal has too many entries")?;
            self.keys.remember(UsedKey::new(key, seq, index, group.at));
        }
        self.keys.forget(group.at);
        self.last_at = self.last_at.max(group.at);
        self.seq = seq;
        Ok(())
    }

    fn new(mut facts: Created, at: Timestamp) -> Self {
        let show = facts.show;
        let terms = facts.terms.take().map(Arc::from);
        let plan = Arc::new(Plan::new(facts));
        Self {
            seats: vec![Seat::FREE; plan.seats() as usize].into(),
            starts_at: plan.facts.starts_at,
            on_sale_at: plan.facts.on_sale_at,
            plan,
            terms,
            series: Series::default(),
            status: ShowStatus::Scheduled,
            seq: 0,
            last_at: at,
            led_at: at.into(),
            reservations: Slab::of(show),
            payments: Slab::of(show),
            refunds: Slab::of(show),
            strays: BTreeSet::new(),
            redemptions: BTreeMap::new(),
            applied_redemptions: BTreeMap::new(),
            book: None,
            blocks: BTreeMap::new(),
            more_categories: Vec::new(),
            tickets: Index::default(),
            buyers: Buyers::default(),
            exchanges: Exchanges::default(),
            seat_holds: SeatHolds::default(),
            admissions: Vec::new(),
            nonces: Index::default(),
            keys: Keys::default(),
            deadlines: BTreeSet::new(),
        }
    }

    fn event(&mut self, event: &Event, group: &CommandRecord) -> Result<(), String> {
        match event {
            Event::Led { .. } => {
                self.led_at = group.at.into();
                Ok(())
            }
            Event::Created(_) => Err("created twice".into()),
            Event::Book(event) => self.book.as_mut().ok_or("a show is no book")?.apply(event, group),
            Event::Voucher(event) => self.apply_voucher(**event, group.at),
            Event::Reserved { reservation, seats, expires_at, .. } => {
                if self.reservations.contains_key(reservation) {
                    return Err(format!("{reservation} is made twice"));
                }
                let lines = self.lines(seats)?;
                let mut begun = Reservation::begun(event, group, lines).ok_or("no reservation")?;
                begun.order = self.new_order(SalesChannel::of(begun.customer, begun.origin()));
                let slot = self.reservations.insert(begun);
                self.buyers.add(&self.reservations, slot);
                self.deadlines.insert(((*expires_at).into(), slot));
                self.take(slot, group.at)
            }
            Event::SeatsChanged { reservation, seats, waived, .. } => {
                let lines = self.lines(seats)?;
                let slot = self.slot(*reservation)?;
                let old = std::mem::replace(&mut self.reservations[slot].seats, lines);
                self.free(&old, group.at)?;
                self.take(slot, group.at)?;
                self.reservations[slot].waivers.extend(waivers(waived, group));
                Ok(())
            }
            Event::Lapsed { reservation } => {
                let slot = self.slot(*reservation)?;
                self.give_up_all(slot, ReservationStatus::Expired, true, group.at)
            }
            Event::Extended { reservation, expires_at } => {
                let slot = self.slot(*reservation)?;
                let held = &mut self.reservations[slot];
                self.deadlines.remove(&(held.expires_at, slot));
                held.expires_at = (*expires_at).into();
                self.deadlines.insert((held.expires_at, slot));
                Ok(())
            }
            Event::PaymentStarted { payment, reservation, method, amount, token } => {
                if self.payments.contains_key(payment) {
                    return Err(format!("{payment} is made twice"));
                }
                let slot = self.slot(*reservation)?;
                self.deadlines.remove(&(self.reservations[slot].expires_at, slot));
                let mut started = Payment::begun(payment.own(), slot, *method, *amount, group.at);
                started.write(|details| details.token = token.as_deref().map(Into::into));
                let started = self.payments.insert(started);
                self.pays(slot, started);
                Ok(())
            }
            Event::PaymentPrepared { payment, reference } => {
                self.payment(*payment)?.write(|details| details.reference = Some(reference.as_str().into()));
                Ok(())
            }
            Event::PaymentDisputed { payment, dispute } => {
                self.payment(*payment)?.write(|details| details.dispute = Some(*dispute));
                Ok(())
            }
            Event::PaymentPending { payment } => {
                self.payment(*payment)?.first = Some(First::Pending);
                Ok(())
            }
            Event::PaymentCompleted { payment, tickets } => self.paid(*payment, tickets, group.at),
            Event::PartPaid { payment } => {
                let reservation = self.captured(*payment, group.at)?;
                self.counts_down_again(reservation);
                Ok(())
            }
            Event::MoneyReturned(back) => {
                self.start_refund(back.refund, back.payment, back.amount, "canceled", group.at)
            }
            Event::PaymentFailed { payment, reason, declined } => {
                let failed = self.payment(*payment)?;
                failed.status = PaymentStatus::Failed;
                failed.settled_at = Some(group.at.into());
                let is_first = failed.first.is_none();
                failed.first.get_or_insert(First::Failed { declined: *declined });
                failed.write(|details| {
                    details.token = None;
                    details.failure = Some(reason.as_str().into());
                    details.is_declined = *declined;
                    if is_first {
                        details.first = Some(reason.as_str().into());
                    }
                });
                let reservation = failed.reservation;
                self.counts_down_again(reservation);
                Ok(())
            }
            Event::PaymentUnclaimed { payment, refund } => {
                let paid = self.payment(*payment)?;
                paid.settled_at = Some(group.at.into());
                paid.unclaimed = true;
                let (amount, reservation) = (paid.amount, paid.reservation);
                paid.first.get_or_insert(First::Completed);
                paid.write(|details| details.token = None);
                self.counts_down_again(reservation);
                self.start_refund(*refund, *payment, amount, "the seats were no longer held", group.at)
            }
            Event::StrayReturned { payment, .. } => {
                if self.payments.contains_key(payment) || !self.strays.insert(*payment) {
                    return Err(format!("{payment} is no stray"));
                }
                Ok(())
            }
            Event::Canceled(cancellation) => self.canceled(cancellation, group.at),
            Event::RefundStarted { refund, payment, amount, reason, release, .. } => {
                // First, because `start_refund` caps the owed money, which would subtract the amount twice.
                self.payment(*payment)?.settle_owed(*amount);
                self.start_refund(*refund, *payment, *amount, reason, group.at)?;
                let payment = self.payment(*payment)?;
                // Refunding a payment that paid for nothing releases no seats.
                let (slot, unclaimed) = (payment.reservation, payment.unclaimed);
                let whole = !unclaimed
                    && self.claimed_payments(&self.reservations[slot]).all(|p| p.refundable() == 0);
                let reservation = &mut self.reservations[slot];
                if whole && reservation.status == ReservationStatus::Paid {
                    for ticket in &mut reservation.tickets {
                        if ticket.status != TicketStatus::Canceled {
                            ticket.status = TicketStatus::Refunded;
                        }
                    }
                    self.give_up_all(slot, ReservationStatus::Refunded, *release, group.at)?;
                }
                Ok(())
            }
            Event::ExchangeStarted { .. }
            | Event::Exchanged { .. }
            | Event::ExchangeDeclined { .. }
            | Event::TransferReturned { .. } => self.apply_exchange(event),
            Event::Retaken { reservation } => {
                let slot = self.slot(*reservation)?;
                let held = &mut self.reservations[slot];
                held.status = ReservationStatus::Reserved;
                held.seats = std::mem::take(&mut held.given_up);
                self.take(slot, group.at)
            }
            Event::Blocked { seats, reason } => {
                for seat in seats {
                    let state = self.seat(*seat)?;
                    if !state.is_free() {
                        return Err(format!("seat {seat} is blocked while it is taken"));
                    }
                    *state = Seat::BLOCKED;
                    self.blocks.insert(*seat, reason.clone());
                }
                Ok(())
            }
            Event::Unblocked { seats } => {
                for seat in seats {
                    *self.seat(*seat)? = Seat::FREE;
                    self.blocks.remove(seat);
                }
                Ok(())
            }
            Event::Rescheduled { starts_at, .. } => {
                self.starts_at = *starts_at;
                Ok(())
            }
            Event::OnSaleChanged { on_sale_at, .. } => {
                self.on_sale_at = *on_sale_at;
                Ok(())
            }
            Event::FactsCorrected(correction) => {
                correction.now.apply_to(self.facts());
                Ok(())
            }
            Event::PricesChanged { prices, from_card, .. } => {
                self.facts().prices_from_card = *from_card;
                self.facts().prices.clone_from(prices);
                Ok(())
            }
            Event::TermsChanged { terms, .. } => {
                self.terms = terms.clone().map(Arc::from);
                Ok(())
            }
            Event::ItemsChanged { reservation, items } => {
                self.order_mut(*reservation)?.items.clone_from(items);
                Ok(())
            }
            Event::ItemsHandedOut { reservation } => {
                self.order_mut(*reservation)?.handed_out_at = Some(group.at);
                Ok(())
            }
            Event::SeatLimitChanged { limit, .. } => {
                self.facts().max_seats_per_customer = *limit;
                Ok(())
            }
            Event::SeatsMoved { reservation, moves, .. } => {
                let slot = self.slot(*reservation)?;
                let count = &mut self.reservations[slot].moves;
                *count = count.saturating_add(1);
                moves.iter().try_for_each(|moved| self.move_seat(slot, moved))
            }
            Event::ConfirmationRequested { reservation, contact } => {
                let slot = self.slot(*reservation)?;
                if contact.is_some() {
                    self.reservations[slot].contact.clone_from(contact);
                }
                Ok(())
            }
            Event::ShowCanceled { .. } => {
                self.status = ShowStatus::Canceled;
                Ok(())
            }
            Event::RefundCompleted { refund } => {
                self.refund(*refund)?.status = RefundStatus::Completed;
                Ok(())
            }
            Event::RefundFailed { refund, reason } => {
                let failed = self.refund(*refund)?;
                failed.status = RefundStatus::Failed;
                let (payment, amount) = (failed.payment, failed.amount);
                self.add_refunded(payment, amount.saturating_neg());
                self.payments[payment].owe(amount, reason);
                Ok(())
            }
            Event::RefundedManually { payment, amount, .. } => {
                let slot =
                    self.payments.slot(payment).ok_or_else(|| format!("there is no payment {payment}"))?;
                self.add_refunded(slot, *amount);
                let payment = &mut self.payments[slot];
                payment.settle_owed(*amount);
                payment.write(|details| {
                    details.refunded_manually = details.refunded_manually.saturating_add(*amount);
                });
                Ok(())
            }
            Event::CheckedIn { ticket, nonce, at, purpose, .. } => {
                let (slot, place) = self.ticket_place(*ticket).ok_or("an unknown ticket")?;
                let scan = self.record_scan(ticket.own(), nonce, *at, *purpose, group);
                self.reservations[slot].tickets[place as usize].pass(*purpose, scan);
                Ok(())
            }
        }
    }

    fn record_scan(
        &mut self,
        ticket: [u8; 10],
        nonce: &str,
        at: Timestamp,
        purpose: ScanPurpose,
        group: &CommandRecord,
    ) -> Slot {
        let slot = Slot::new(self.admissions.len());
        let (at, recorded_at, by) = (at.into(), group.at.into(), group.by);
        push(&mut self.admissions, Admission { at, recorded_at, purpose, by, ticket, nonce: nonce.into() });
        let all = &self.admissions;
        let nonce_of = |slot: Slot| &*all[slot.at()].nonce;
        self.nonces.replace(hash(nonce), slot, |s| nonce_of(s) == nonce, |s| hash(nonce_of(s)));
        slot
    }

    /// Appends a payment to the reservation's list.
    fn pays(&mut self, reservation: Slot, payment: Slot) {
        let mut last = &mut self.reservations[reservation].payments;
        while let Some(slot) = *last {
            last = &mut self.payments[slot].next;
        }
        *last = Some(payment);
    }

    /// Called when a payment ended without paying for the reservation. If the reservation is still held and
    /// no other payment is pending, its deadline applies again.
    fn counts_down_again(&mut self, slot: Slot) {
        let held = &self.reservations[slot];
        let open = self.payments_of(held).any(|p| p.is_open() && !p.unclaimed);
        if held.status == ReservationStatus::Reserved && !open {
            self.deadlines.insert((held.expires_at, slot));
        }
    }

    /// Returns the payment's reservation.
    fn captured(&mut self, payment: PaymentId, at: Timestamp) -> Result<Slot, String> {
        let paid = self.payment(payment)?;
        paid.status = PaymentStatus::Completed;
        paid.settled_at = Some(at.into());
        paid.first.get_or_insert(First::Completed);
        paid.write(|details| (details.token, details.failure) = (None, None));
        Ok(paid.reservation)
    }

    fn paid(&mut self, payment: PaymentId, tickets: &[TicketId], at: Timestamp) -> Result<(), String> {
        let slot = self.captured(payment, at)?;
        self.issue(slot, tickets);
        let reservation = &mut self.reservations[slot];
        reservation.status = ReservationStatus::Paid;
        self.deadlines.remove(&(reservation.expires_at, slot));
        for line in &reservation.seats {
            *seat(&mut self.seats, line.seat)? = Seat::sold(slot);
            self.seat_holds.sold(line.seat);
        }
        Ok(())
    }

    /// Replaces a reservation's tickets by new ones, in the order of its seats.
    fn issue(&mut self, slot: Slot, tickets: &[TicketId]) {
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
        let all = &self.reservations;
        for (at, ticket) in (0..).zip(&all[slot].tickets) {
            self.tickets.insert(hash(Some(ticket.own)), (slot, at), |place| hash(ticket_at(all, place)));
        }
    }

    /// The show's facts, copied first if other states share them.
    fn facts(&mut self) -> &mut Created {
        &mut Arc::make_mut(&mut self.plan).facts
    }

    /// Gives a paid reservation another seat at the same price, and a new ticket with the old one's admission.
    fn move_seat(&mut self, slot: Slot, moved: &SeatMove) -> Result<(), String> {
        let SeatMove { from, to, void, ticket } = *moved;
        let line = self.reservations[slot].seats.iter_mut().find(|line| line.seat == from);
        line.ok_or_else(|| format!("seat {from} is not the reservation's"))?.seat = to;
        *self.seat(from)? = Seat::FREE;
        let seat = self.seat(to)?;
        if !seat.is_free() {
            return Err(format!("seat {to} is given twice"));
        }
        *seat = Seat::sold(slot);
        self.seat_holds.sold(to);
        let place = self.ticket_place(void).filter(|(holder, _)| *holder == slot);
        let (_, at) = place.ok_or("a ticket of another reservation is replaced")?;
        let tickets = &mut self.reservations[slot].tickets;
        let old = &mut tickets[at as usize];
        let new = Ticket {
            own: ticket.own(),
            seat: to,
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

    fn canceled(&mut self, cancellation: &Cancellation, at: Timestamp) -> Result<(), String> {
        if let Some(back) = &cancellation.refund {
            self.start_refund(back.refund, back.payment, back.amount, "canceled", at)?;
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
    fn give_up_all(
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

    fn start_refund(
        &mut self,
        id: RefundId,
        payment: PaymentId,
        amount: i64,
        reason: &str,
        at: Timestamp,
    ) -> Result<(), String> {
        let payment = self.payments.slot(&payment).ok_or_else(|| format!("there is no payment {payment}"))?;
        let (reason, status, at) = (reason.into(), RefundStatus::Pending, at.into());
        self.refunds.insert(Refund { own: id.own(), payment, amount, reason, status, at, updated_at: at });
        self.add_refunded(payment, amount);
        self.payments[payment].cap_owed();
        Ok(())
    }

    fn add_refunded(&mut self, payment: Slot, amount: i64) {
        let payment = &mut self.payments[payment];
        payment.refunded = payment.refunded.saturating_add(amount);
        payment.status = match payment.refunded {
            0 => PaymentStatus::Completed,
            all if all == payment.amount => PaymentStatus::Refunded,
            _ => PaymentStatus::PartiallyRefunded,
        };
    }

    /// Marks the reservation's seats as held by it.
    fn take(&mut self, slot: Slot, at: Timestamp) -> Result<(), String> {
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

    fn free(&mut self, lines: &[Line], at: Timestamp) -> Result<(), String> {
        for line in lines {
            *self.seat(line.seat)? = Seat::FREE;
            self.seat_holds.end(line.seat, at);
        }
        Ok(())
    }

    fn seat(&mut self, index: u32) -> Result<&mut Seat, String> {
        seat(&mut self.seats, index)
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

    fn slot(&self, id: ReservationId) -> Result<Slot, String> {
        self.reservations.slot(&id).ok_or_else(|| format!("there is no reservation {id}"))
    }

    fn payment(&mut self, id: PaymentId) -> Result<&mut Payment, String> {
        self.payments.get_mut(&id).ok_or_else(|| format!("there is no payment {id}"))
    }

    fn refund(&mut self, id: RefundId) -> Result<&mut Refund, String> {
        self.refunds.get_mut(&id).ok_or_else(|| format!("there is no refund {id}"))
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
        } = event
        else {
            return None;
        };
        Some(Self {
            own: reservation.own(),
            reference: reference.as_str().into(),
            customer: *customer,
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
            held_since: held_since.unwrap_or(group.at).into(),
            origin: origin.map(|origin| origin.0.to_ne_bytes()),
            payments: None,
            tickets: ThinVec::new(),
            moves: 0,
            waivers: waivers(waived, group),
        })
    }
}

fn seat(seats: &mut [Seat], index: u32) -> Result<&mut Seat, String> {
    seats.get_mut(index as usize).ok_or_else(|| format!("there is no seat {index}"))
}

fn waivers(rules: &[Rule], group: &CommandRecord) -> ThinVec<Waiver> {
    rules.iter().map(|rule| Waiver { rule: *rule, by: group.by, at: group.at }).collect()
}
