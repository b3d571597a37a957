//! Which events cause which notices.
//!
//! Invariant: a command results in at most one notice for each order. An exchange and its later refunds take steps in two
//! journals; only that of the new order tells of them.

use std::collections::{BTreeMap, BTreeSet};

use common::proto::notices::{Details, Shop, Ticket};
use common::{PaymentId, ReservationId};
use domain::exchange::TradeIn;
use domain::{
    Cancellation, CommandRecord, Credit, Event, Handout, LineId, Reservation, Show, ShowStatus, TicketStatus,
    WithId,
};
use jiff::Timestamp;
use uuid::Uuid;

use super::money::{self, Refunds, Way};
use super::then::OrderThen;
use super::{Notice, ORDER_CANCELED, ORDER_REFUNDED, REFUND_OWED, Recipient, SEATS_KEPT, SEATS_RELEASED};
use crate::catalogue::shows::view::local_text;
use crate::runtime::audit::event_id;
use crate::runtime::projection_queue::PositionedRecord;
use crate::sales::reservations::view::ShowBrief;
use crate::sales::tickets::content;

const PURPOSE: &str = "marquee notice of a show's event";

type Order<'a> = WithId<'a, Reservation>;

/// The notices of consecutive records. `show` is the state after the last one, or any later state.
pub fn notices(show: &Show, records: &[&PositionedRecord]) -> Vec<Notice> {
    records.iter().enumerate().flat_map(|(n, record)| of_record(show, record, &records[n + 1..])).collect()
}

fn of_record(show: &Show, record: &PositionedRecord, later: &[&PositionedRecord]) -> Vec<Notice> {
    let events = &record.group.events;
    let is_told_by_successor =
        |event| matches!(event, &Event::Exchanged { .. } | &Event::TransferReturned { .. });
    // The only customers of a day buy gift cards, which have their own mails.
    if !record.causes_notices || show.id().is_day() || events.iter().any(is_told_by_successor) {
        return Vec::new();
    }
    let mut reader = Reader { show, record, later, untold: Refunds::started_by(show, &record.group) };
    let mut notices = Vec::new();
    for (n, event) in events.iter().enumerate() {
        notices.extend(reader.of_show(n, event));
        notices.extend(reader.of_order(n, event));
    }
    for (order, refunds) in std::mem::take(&mut reader.untold) {
        let refunded = show.reservations.get(&order).and_then(|order| {
            let id = reader.id_for(0, order.id);
            reader.refunded(order, id, refunds)
        });
        notices.extend(refunded);
    }
    for notice in &mut notices {
        let (cinema_id, country) = (show.plan.facts.cinema.to_string(), content::country(show).to_owned());
        notice.details.shop = Some(Shop { cinema_id, country, ..Shop::default() });
    }
    notices
}

struct Reader<'a> {
    show: &'a Show,
    record: &'a PositionedRecord,
    later: &'a [&'a PositionedRecord],
    /// The refunds of the group that no notice contains yet.
    untold: BTreeMap<ReservationId, Refunds>,
}

impl<'a> Reader<'a> {
    /// The notices of an event that concerns all ticket holders.
    fn of_show(&self, n: usize, event: &Event) -> Vec<Notice> {
        match event {
            Event::Rescheduled { starts_at, was } => {
                let zone = &self.show.plan.facts.time_zone;
                let was = was.map(|was| local_text(was, zone));
                self.rescheduled(n, &local_text(*starts_at, zone), was.as_deref())
            }
            // The tickets named another local time than the cinema's clock shows at the start.
            Event::FactsCorrected(correction) => {
                let zones = (&correction.now.time_zone, &correction.was.time_zone);
                let (Some(zone), Some(old)) = zones else { return Vec::new() };
                let [starts_at, was] = [zone, old].map(|zone| local_text(correction.starts_at, zone));
                if clock(&starts_at) == clock(&was) {
                    return Vec::new();
                }
                self.rescheduled(n, &starts_at, Some(&was))
            }
            _ => Vec::new(),
        }
    }

    fn of_order(&mut self, n: usize, event: &Event) -> Option<Notice> {
        let (show, id) = (self.show, self.id(n, PURPOSE));
        let order_of = |payment: &PaymentId| Some(show.reservation_of(show.payments.get(payment)?.value()));
        match event {
            Event::PaymentCompleted { payment, .. } => {
                let order = order_of(payment)?;
                let mut refunds = self.untold.remove(&order.id).unwrap_or_default();
                let mut notice = self.with_tickets(order, "order_confirmed", id)?;
                if let Some(old) = show.trade_in(&order) {
                    self.tell_exchange(&mut notice, old, order, *payment, &mut refunds);
                }
                notice.details.refunds = refunds.told(show);
                Some(notice)
            }
            Event::KeptForCounter { reservation, expires_at } => {
                self.kept(show.reservations.get(reservation)?, *expires_at, id)
            }
            Event::Reserved { reservation, expires_at, .. }
                if show.waiting.offered(*reservation).is_some() =>
            {
                self.offered(show.reservations.get(reservation)?, *expires_at, id)
            }
            Event::Extended { reservation, expires_at } if self.previous_start().is_some() => {
                let order = show.reservations.get(reservation)?;
                if order.pays_at_counter {
                    self.kept(order, *expires_at, id)
                } else {
                    self.offered(order, *expires_at, id)
                }
            }
            Event::ConfirmationRequested { reservation, .. } => {
                let order = show.reservations.get(reservation)?;
                if order.waits_for_counter() {
                    return self.kept(order, order.expires_at.time(), id);
                }
                self.with_tickets(order, "order_confirmed", id)
            }
            Event::SeatsMoved { reservation, moves, .. } => {
                let order = show.reservations.get(reservation)?;
                let notice = self.with_tickets(order, "seats_moved", id)?;
                Some(Notice { was_seats: self.names(moves.iter().map(|moved| moved.from)), ..notice })
            }
            Event::Reseated { reservation, moves, is_unnoticed: false } => {
                self.reseated(show.reservations.get(reservation)?, moves, id)
            }
            Event::Canceled(cancellation) => self.canceled(cancellation, id),
            Event::ItemsCanceled { reservation, .. } => {
                let refunds = self.untold.remove(reservation).unwrap_or_default();
                self.refunded(show.reservations.get(reservation)?, id, refunds)
            }
            Event::RefundedManually { payment, amount, cash, .. } => {
                let way = if cash.is_some() { Way::Cash } else { Way::Manual };
                self.of_money(
                    order_of(payment)?,
                    ORDER_REFUNDED,
                    id,
                    Refunds::of(way, cash.unwrap_or(*amount)),
                )
            }
            Event::HandoutReversed { payment, handout: Handout { amount, cash, .. } } => {
                let way = if cash.is_some() { Way::CashOwed } else { Way::Owed };
                self.of_money(order_of(payment)?, REFUND_OWED, id, Refunds::of(way, cash.unwrap_or(*amount)))
            }
            Event::RefundFailed { refund, .. } => {
                let refund = show.refunds.get(refund)?;
                let order = order_of(&show.payment_of(&refund).id)?;
                self.of_money(order, REFUND_OWED, id, Refunds::of(Way::Owed, refund.amount))
            }
            _ => None,
        }
    }

    /// Turns the confirmation of an order into the notice of its exchange. `payment` is the one with the old tickets.
    fn tell_exchange(
        &self,
        notice: &mut Notice,
        old: &TradeIn,
        order: Order<'_>,
        payment: PaymentId,
        refunds: &mut Refunds,
    ) {
        (notice.kind, notice.was_seats) = ("tickets_exchanged", old.seats.clone());
        let (credit, difference): (Vec<_>, Vec<_>) =
            self.show.claimed_payments(&order).partition(|p| p.id == payment);
        notice.details.paid =
            money::text_if_any(self.show, difference.iter().map(|p| p.rounded().amount).sum());
        notice.details.fee = money::text_if_any(self.show, old.fee);
        let Some(old_order) = &old.order else { return };
        refunds
            .add_sources(old_order.surplus(old.credit.amount - credit.iter().map(|p| p.amount).sum::<i64>()));
        notice.was_starts_at = Some(local_text(old_order.starts_at, &old_order.time_zone));
        notice.details.was_title.clone_from(&old_order.title);
        notice.details.items =
            old_order.items.iter().map(|(label, count)| item_text(label, *count)).collect();
    }

    /// Also tells of a new time in the same record. An ordinary hold has its new seats on its page.
    fn reseated(&self, order: Order<'a>, moves: &[(u32, u32)], id: Uuid) -> Option<Notice> {
        if !was_paid(self.show, &order, self.group().at) {
            // With a new time, the event of its new deadline tells of the seats.
            let is_untold = order.pays_at_counter && self.previous_start().is_none();
            return self.kept(order, order.expires_at.time(), id).filter(|_| is_untold);
        }
        let local = |at: Timestamp| local_text(at, &self.show.plan.facts.time_zone);
        let mut notice = self.with_tickets(order, "hall_changed", id)?;
        notice.was_seats = self.names(moves.iter().map(|(from, _)| *from));
        notice.details.full_refund_until_local =
            self.show.full_refund_until(&order).map(local).unwrap_or_default();
        let events = &self.group().events;
        if let Some(Event::HallChanged(change)) = events.first() {
            notice.details.hall.clone_from(&change.now.name);
        }
        notice.was_starts_at = self.previous_start();
        Some(notice)
    }

    /// The local start before the group, if that reschedules the show.
    fn previous_start(&self) -> Option<String> {
        self.group().events.iter().find_map(|event| match event {
            Event::Rescheduled { was, .. } => was.map(|was| local_text(was, &self.show.plan.facts.time_zone)),
            _ => None,
        })
    }

    /// The seats wait for payment at the counter until this time.
    fn kept(&self, order: Order<'a>, until: Timestamp, id: Uuid) -> Option<Notice> {
        let then = self.then(order);
        let mut notice = self.notice(&then, SEATS_KEPT, id, self.names(then.last_seats()))?;
        notice.was_starts_at = self.previous_start();
        notice.details.pay_by_local = local_text(until, &self.show.plan.facts.time_zone);
        notice.details.facts =
            Some(ShowBrief::of(self.show).facts()).filter(|facts| *facts != Default::default());
        Some(notice)
    }

    /// The waiting list holds the seats until this time. Its addresses are confirmed, so these mails need no limit.
    fn offered(&self, order: Order<'a>, until: Timestamp, id: Uuid) -> Option<Notice> {
        Some(Notice { kind: super::SEATS_OFFERED, free_order_by: None, ..self.kept(order, until, id)? })
    }

    /// The cinema has canceled unpaid seats, for which their customer would otherwise come in vain.
    fn released(&mut self, order: Order<'a>, seats: &[u32], id: Uuid) -> Option<Notice> {
        let by_customer = self.group().by.is_some() && self.group().by == order.customer;
        let was_told = order.pays_at_counter || self.show.waiting.offered(order.id).is_some();
        if !was_told || by_customer {
            return None;
        }
        let mut notice =
            self.notice(&self.then(order), SEATS_RELEASED, id, self.names(seats.iter().copied()))?;
        notice.details.refunds = self.untold.remove(&order.id).unwrap_or_default().told(self.show);
        Some(notice)
    }

    /// `None` for an ordinary hold, of which the customer learns only if money goes back.
    fn canceled(&mut self, cancellation: &Cancellation, id: Uuid) -> Option<Notice> {
        let show = self.show;
        let order = show.reservations.get(&cancellation.reservation)?;
        // The hold may have got tickets since, also for a seat that it gave up here.
        if !was_paid(show, &order, self.group().at) {
            return self.released(order, &cancellation.seats, id);
        }
        let lost =
            self.names(order.tickets().map(|ticket| ticket.seat).filter(|s| cancellation.seats.contains(s)));
        // Without an actor the system canceled the reservation, which it does only after the whole show was canceled.
        let with_show = self.group().by.is_none() && show.status == ShowStatus::Canceled;
        let then = self.then(order);
        let mut notice =
            self.notice(&then, if with_show { "show_canceled" } else { ORDER_CANCELED }, id, lost)?;
        let fees = self.credits(order).filter(|credit| credit.line == LineId::CancellationFee);
        let fee = money::text_if_any(
            show,
            then.kept_fees(cancellation) - fees.map(|credit| credit.gross).sum::<i64>(),
        );
        let mut lines = order.given_up.iter().filter(|line| cancellation.seats.contains(&line.seat));
        notice.details = Details {
            refunds: self.untold.remove(&order.id).unwrap_or_default().told(show),
            fee,
            items: self.items(order),
            valid_seats: self.names(then.valid_seats()),
            returns_voucher: with_show && lines.any(|line| line.discount > 0),
            ..Details::default()
        };
        Some(notice)
    }

    /// Money goes back without a cancellation of seats. A refund of everything voids the tickets.
    fn refunded(&self, order: Order<'a>, id: Uuid, refunds: Refunds) -> Option<Notice> {
        let mut notice = self.of_money(order, ORDER_REFUNDED, id, refunds)?;
        let meant = self.names(self.credits(order).filter_map(|credit| match credit.line {
            LineId::Ticket { seat } => Some(seat),
            _ => None,
        }));
        if !meant.is_empty() {
            notice.seats = meant;
        }
        notice.details.items = self.items(order);
        let then = self.then(order);
        let void =
            order.tickets().filter(|ticket| then.has_ended() && ticket.status == TicketStatus::Refunded);
        notice.details.valid_seats = self.names(then.valid_seats());
        notice.details.void_seats = self.names(void.map(|ticket| ticket.seat));
        Some(notice)
    }

    /// A notice about money of an order, which may have ended or never had tickets.
    fn of_money(&self, order: Order<'a>, kind: &'static str, id: Uuid, refunds: Refunds) -> Option<Notice> {
        let then = self.then(order);
        let notice = self.notice(&then, kind, id, self.names(then.last_seats()))?;
        Some(Notice { details: Details { refunds: refunds.told(self.show), ..Details::default() }, ..notice })
    }

    /// Notices of another time, to everybody who had tickets then. Customers who paid later knew the new time.
    fn rescheduled(&self, n: usize, starts_at: &str, was_starts_at: Option<&str>) -> Vec<Notice> {
        let show = self.show;
        let told = self.group().events.iter().filter_map(|event| match event {
            Event::Reseated { reservation, is_unnoticed: false, .. } => Some(*reservation),
            Event::Canceled(cancellation) => Some(cancellation.reservation),
            _ => None,
        });
        let told: BTreeSet<ReservationId> = told.collect();
        let had_tickets =
            |order: &Order<'_>| !told.contains(&order.id) && was_paid(show, order, self.group().at);
        let derived = show.reservations.values().filter(had_tickets).filter_map(|order| {
            let mut notice = self.with_tickets(order, "show_rescheduled", self.id_for(n, order.id))?;
            let until =
                show.full_refund_until(&order).map(|until| local_text(until, &show.plan.facts.time_zone));
            notice.details.full_refund_until_local = until.unwrap_or_default();
            let (starts_at, was_starts_at) = (starts_at.to_owned(), was_starts_at.map(str::to_owned));
            Some(Notice { starts_at, was_starts_at, ..notice })
        });
        derived.collect()
    }

    /// A notice with the content of the ticket, which `global` draws.
    fn with_tickets(&self, order: Order<'a>, kind: &'static str, id: Uuid) -> Option<Notice> {
        let then = self.then(order);
        let mut notice = self.notice(&then, kind, id, self.names(then.valid_seats()))?;
        notice.details.facts =
            Some(ShowBrief::of(self.show).facts()).filter(|facts| *facts != Default::default());
        let facts = &self.show.plan.facts;
        let seats = then.seats.iter().map(|line| (line.seat, Some(line.category)));
        let mut content = content::order(self.show, order, seats, &then.receipts);
        (content.sequence, content.changed_at) = (self.record.seq, self.group().at);
        notice.details.hall.clone_from(&facts.hall_name);
        notice.details.ticket = Some(Ticket {
            order: serde_json::to_string(&content).expect("plain data"),
            movie_id: facts.movie.to_string(),
            home: facts.home.to_string(),
            // The present one, like the recipient.
            edition: self.show.edition(order.id).into(),
            ..Ticket::default()
        });
        Some(notice)
    }

    /// `None` without seats, if another system sold them, or if the reservation has neither an account nor a contact.
    fn notice(
        &self,
        then: &OrderThen<'a>,
        kind: &'static str,
        id: Uuid,
        seats: Vec<String>,
    ) -> Option<Notice> {
        let (show, facts, order) = (self.show, &self.show.plan.facts, then.order);
        if seats.is_empty() || order.is_imported() {
            return None;
        }
        let recipient = match (order.customer, &order.contact) {
            (Some(customer), _) => Recipient::Customer(customer),
            (None, Some(contact)) => Recipient::Guest(contact.clone()),
            (None, None) => return None,
        };
        let is_free = show.payments_of(&order).all(|payment| payment.amount == 0);
        Some(Notice {
            id,
            at: self.group().at,
            recipient,
            free_order_by: order.customer.or(order.seller()).filter(|_| is_free),
            kind,
            reservation: order.id,
            reference: order.reference.to_string(),
            title: facts.title.clone(),
            starts_at: local_text(show.starts_at, &facts.time_zone),
            was_starts_at: None,
            cinema: facts.cinema_name.clone(),
            seats,
            was_seats: Vec::new(),
            trace: self.group().trace.clone(),
            total: money::text(show, then.total()),
            details: Details::default(),
        })
    }

    /// The lines of the order that the group takes back.
    fn credits(&self, order: Order<'a>) -> impl Iterator<Item = &'a Credit> {
        self.group().events.iter().flat_map(move |event| match event {
            Event::Credited { reservation, lines, .. } if *reservation == order.id => lines.as_slice(),
            _ => &[],
        })
    }

    /// The food and drink that the group takes back, or that its refund names. Goodwill names nothing.
    fn items(&self, order: Order<'a>) -> Vec<String> {
        let names_lines = |event: &Event| matches!(event, Event::RefundStarted { keeps_seats: true, .. });
        let is_named = self.group().events.iter().any(names_lines);
        let items = self.credits(order).filter_map(|credit| {
            let LineId::Item { code } = &credit.line else { return None };
            let label = &order.terms()?.item(code)?.label;
            match (credit.quantity, credit.portions) {
                (0, None) => is_named.then(|| label.clone()),
                (0, Some(count)) | (count, _) => Some(item_text(label, count)),
            }
        });
        items.collect()
    }

    fn then(&self, order: Order<'a>) -> OrderThen<'a> {
        OrderThen::of(self.show, order, self.record, self.later)
    }

    /// Each name once: a customer who moved back to an earlier seat has two tickets for it.
    fn names(&self, seats: impl Iterator<Item = u32>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        seats
            .filter(|seat| seen.insert(*seat))
            .map(|seat| self.show.plan.place(seat).name.to_owned())
            .collect()
    }

    fn group(&self) -> &'a CommandRecord {
        &self.record.group
    }

    fn id(&self, n: usize, purpose: &str) -> Uuid {
        event_id(purpose, self.show.id(), self.record.seq, self.record.index, n, self.group().at)
    }

    fn id_for(&self, n: usize, order: ReservationId) -> Uuid {
        self.id(n, &format!("{PURPOSE}, for {order}"))
    }
}

fn item_text(label: &str, quantity: u32) -> String {
    format!("{quantity} x {label}")
}

/// The date and the time of a local time, without its offset.
fn clock(local: &str) -> &str {
    local.get(..16).unwrap_or(local)
}

/// Whether the reservation had got its tickets at `then`.
fn was_paid(show: &Show, order: &Reservation, then: Timestamp) -> bool {
    let paid = show.claimed_payments(order).filter_map(|payment| payment.settled_at).max();
    order.has_tickets() && paid.is_some_and(|at| at.time() <= then)
}
