//! Which events of a journal give which events for other systems. Pure.
//!
//! Invariant: the result does not depend on how the projector groups entries. It has only the state after the last one, so
//! the records are read backwards, and an event uses only its record, what never changes in the state, and [`Later`].

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use common::events::EventType;
use common::proto::events as proto;
use common::{PaymentId, RefundId, ReservationId, TicketId};
use domain::{
    CommandRecord, DisputeStatus, Event, LineKind, Moment, Reservation, ReservationStatus, SalesChannel,
    Show, ShowStatus, WithId,
};
use jiff::Timestamp;

use super::data::{
    AdmissionData, ConfirmedTicket, Data, EventSource, OrderCause, OrderConfirmedData, OrderData, OrderGoods,
    PaymentData, RefundData, ShowAspect, ShowChangedData, ShowCreatedData, Subject,
};
use crate::runtime::audit::event_id;
use crate::runtime::projection_queue::PositionedRecord;

/// More than an entry can give. With the 32 bits of an entry's number, a sequence stays exact in JavaScript.
const SEQUENCES_PER_ENTRY: u64 = 1_000_000;

type Order<'a> = WithId<'a, Reservation>;
type Derived = Option<(EventType, Option<Subject>)>;

/// The events of the records of whole, consecutive entries, without their company. `show` is the state after the last entry.
pub fn events(show: &Show, records: &[&PositionedRecord]) -> Vec<proto::Event> {
    let (mut later, mut backwards) = (Later::default(), Vec::new());
    for record in records.iter().rev() {
        let mut reader = Reader { show, group: &record.group, later: &mut later };
        for (n, event) in record.group.events.iter().enumerate().rev() {
            backwards.extend(reader.of(n, event).into_iter().rev().flatten().map(|one| (*record, n, one)));
        }
    }
    let (journal, mut sequence) = (show.id(), 0);
    let cinema_id = Bytes::copy_from_slice(show.plan.facts.cinema.0.as_bytes());
    let events = backwards.into_iter().rev().map(|(record, n, (kind, subject))| {
        sequence = u64::max(sequence + 1, record.seq * SEQUENCES_PER_ENTRY);
        let source = EventSource { show_id: journal.is_show().then_some(journal), sequence };
        // The type is part of the id, so a release that adds a type changes no other id.
        let id = event_id(kind.as_str(), journal, record.seq, record.index, n, record.group.at);
        proto::Event {
            id: Bytes::copy_from_slice(id.as_bytes()),
            at_micros: record.group.at.as_microsecond(),
            kind: kind.as_str().to_owned(),
            cinema_id: cinema_id.clone(),
            company_id: Bytes::new(),
            data: serde_json::to_string(&Data { source, subject }).expect("plain data"),
        }
    });
    events.collect()
}

/// What has happened between an event and the state.
#[derive(Default)]
struct Later {
    confirmed: BTreeSet<ReservationId>,
    /// The orders whose end has been passed.
    ended: BTreeSet<ReservationId>,
    /// The seat in the former hall, by order and seat in the new one.
    former_seats: BTreeMap<(ReservationId, u32), u32>,
    is_show_canceled: bool,
}

struct Reader<'a> {
    show: &'a Show,
    group: &'a CommandRecord,
    later: &'a mut Later,
}

impl<'a> Reader<'a> {
    /// Each kind that is named here must also be in `projection_queue::is_published`.
    fn of(&mut self, n: usize, event: &Event) -> [Derived; 2] {
        let started = EventType::RefundStarted;
        match event {
            Event::PaymentCompleted { payment, tickets } => [
                self.payment(EventType::PaymentSucceeded, payment, None),
                self.order_of(payment).and_then(|order| self.confirmed(order, tickets.iter().copied())),
            ],
            Event::PaymentUnclaimed { payment, refund } => {
                [self.payment(EventType::PaymentSucceeded, payment, None), self.refund(started, refund)]
            }
            Event::Canceled(canceled) => [
                if canceled.seats.is_empty() { None } else { self.canceled(&canceled.reservation) },
                canceled.refund.as_ref().and_then(|back| self.refund(started, &back.refund)),
            ],
            Event::RefundStarted { refund, payment, keeps_seats, .. } => {
                [if *keeps_seats { None } else { self.refunded(payment) }, self.refund(started, refund)]
            }
            _ => [self.of_order(event).or_else(|| self.of_money(event)), self.of_show(n, event)],
        }
    }

    fn of_order(&mut self, event: &Event) -> Derived {
        let show = self.show;
        let (id, kind, cause) = match event {
            Event::TicketsImported { reservation, tickets } => {
                return self
                    .confirmed(show.reservations.get(reservation)?, tickets.iter().map(|ticket| ticket.id));
            }
            &Event::CheckedIn { ticket, at, forced, purpose, .. } => {
                let reservation_id = show.ticket(ticket)?.0.id;
                let data =
                    AdmissionData { ticket_id: ticket, reservation_id, purpose, scanned_at: at, forced };
                return Some((EventType::AdmissionRecorded, Some(Subject::Admission(data))));
            }
            Event::KeptForCounter { reservation, .. } => {
                (reservation, EventType::OrderReserved, OrderCause::PayAtCounter)
            }
            Event::Lapsed { reservation } if show.reservations.get(reservation)?.pays_at_counter => {
                (reservation, EventType::OrderReleased, OrderCause::Expired)
            }
            Event::SeatsMoved { reservation, .. } => {
                (reservation, EventType::OrderChanged, OrderCause::SeatsMoved)
            }
            Event::TicketsReissued { reservation, .. } => {
                (reservation, EventType::OrderChanged, OrderCause::TicketsReissued)
            }
            Event::ItemsCanceled { reservation, .. } => {
                (reservation, EventType::OrderChanged, OrderCause::ItemsCanceled)
            }
            Event::Reseated { reservation, moves, is_unnoticed } => {
                self.later.former_seats.extend(moves.iter().map(|(from, to)| ((*reservation, *to), *from)));
                if *is_unnoticed || !self.was_confirmed(show.reservations.get(reservation)?) {
                    return None;
                }
                (reservation, EventType::OrderChanged, OrderCause::HallChanged)
            }
            _ => return None,
        };
        about(show.reservations.get(id)?, kind, cause, None)
    }

    fn of_money(&self, event: &Event) -> Derived {
        match event {
            Event::PartPaid { payment } => self.payment(EventType::PaymentSucceeded, payment, None),
            Event::PaymentFailed { payment, .. } => self.payment(EventType::PaymentFailed, payment, None),
            Event::PaymentDisputed { payment, dispute } => {
                self.payment(EventType::PaymentDisputed, payment, Some(dispute.status))
            }
            Event::MoneyReturned(back) => self.refund(EventType::RefundStarted, &back.refund),
            Event::RefundCompleted { refund } => self.refund(EventType::RefundSucceeded, refund),
            Event::RefundFailed { refund, .. } | Event::CashOwed { refund } => {
                self.refund(EventType::RefundOwed, refund)
            }
            Event::RefundedManually { payment, amount, .. } => {
                self.money_back(EventType::RefundSucceeded, None, payment, *amount)
            }
            Event::HandoutReversed { payment, handout } => {
                self.money_back(EventType::RefundOwed, handout.refund, payment, handout.amount)
            }
            _ => None,
        }
    }

    /// All changes of a command are one event, at the first of them.
    fn of_show(&mut self, n: usize, event: &Event) -> Derived {
        let events = &self.group.events;
        match event {
            _ if !self.show.id().is_show() => None,
            Event::Created(facts) => {
                let data = ShowCreatedData {
                    movie_id: facts.movie,
                    hall_id: facts.hall,
                    title: facts.title.clone(),
                    starts_at: facts.starts_at,
                    visibility: facts.details.visibility,
                };
                Some((EventType::ShowCreated, Some(Subject::Created(data))))
            }
            Event::ShowCanceled { .. } => {
                self.later.is_show_canceled = true;
                Some((EventType::ShowCanceled, None))
            }
            _ if aspect(event).is_some() && events[..n].iter().all(|earlier| aspect(earlier).is_none()) => {
                let changes: BTreeSet<ShowAspect> = events.iter().filter_map(aspect).collect();
                let starts_at = events.iter().find_map(|event| match event {
                    Event::Rescheduled { starts_at, .. } => Some(*starts_at),
                    _ => None,
                });
                let data = ShowChangedData { changes: changes.into_iter().collect(), starts_at };
                Some((EventType::ShowChanged, Some(Subject::Changed(data))))
            }
            _ => None,
        }
    }

    fn confirmed(&mut self, order: Order<'a>, tickets: impl Iterator<Item = TicketId>) -> Derived {
        let show = self.show;
        self.later.confirmed.insert(order.id);
        let ticket = |id: TicketId| {
            let mut seat = show.ticket(id)?.1.seat;
            // Each hall of a show has higher numbers than the one before.
            while let Some(former) =
                self.later.former_seats.get(&(order.id, seat)).filter(|former| **former < seat)
            {
                seat = *former;
            }
            Some(ConfirmedTicket { id, seat: show.plan.place(seat).name.to_owned() })
        };
        let receipts = show.receipts_of(&order);
        let sold = receipts.iter().take(1).flat_map(|receipt| &receipt.breakdown.lines);
        let channel = if order.customer == order.buyer() {
            SalesChannel::of(order.customer, order.origin())
        } else {
            SalesChannel::Counter
        };
        let data = OrderConfirmedData {
            reservation_id: order.id,
            reference: order.reference.to_string(),
            goods: match show.gift_order(&order) {
                Some(_) => OrderGoods::GiftCard,
                None if order.is_food() => OrderGoods::Food,
                None => OrderGoods::Tickets,
            },
            channel: (!order.is_imported()).then_some(channel),
            total: show.plan.money(sold.map(|line| line.gross).sum()),
            tickets: tickets.filter_map(ticket).collect(),
            replaces: show.trade_in(&order).map(|old| old.reservation),
        };
        Some((EventType::OrderConfirmed, Some(Subject::Confirmed(data))))
    }

    /// The last cancellation of a canceled order is the one that ended it. Nobody was told of an ordinary hold.
    fn canceled(&mut self, id: &ReservationId) -> Derived {
        let order = self.show.reservations.get(id)?;
        let is_end = order.status == ReservationStatus::Canceled && self.later.ended.insert(order.id);
        let kind = match (self.was_confirmed(order), is_end) {
            (true, true) => EventType::OrderCanceled,
            (true, false) => EventType::OrderChanged,
            (false, true) if order.pays_at_counter => EventType::OrderReleased,
            (false, _) => return None,
        };
        let successor = self.group.events.iter().find_map(|event| match event {
            Event::Exchanged { reservation, successor, .. } if reservation == id => Some(*successor),
            _ => None,
        });
        let cause = match successor {
            Some(_) => OrderCause::Exchanged,
            None if self.show.status == ShowStatus::Canceled && !self.later.is_show_canceled => {
                OrderCause::ShowCanceled
            }
            None => OrderCause::SeatsCanceled,
        };
        about(order, kind, cause, successor)
    }

    /// The refund that ended an order need not be its last, since a failed one is repeated. The credit note tells which it was.
    fn refunded(&mut self, payment: &PaymentId) -> Derived {
        let order = self.order_of(payment).filter(|order| order.status == ReservationStatus::Refunded)?;
        if self.goods_returned_at(order)? != Moment::from(self.group.at).time()
            || !self.later.ended.insert(order.id)
        {
            return None;
        }
        about(order, EventType::OrderCanceled, OrderCause::Refunded, None)
    }

    fn goods_returned_at(&self, order: Order<'a>) -> Option<Timestamp> {
        let goods = if order.is_food() { LineKind::Item } else { LineKind::Ticket };
        let mut receipts = self.show.receipts_of(&order).into_iter();
        let last = receipts
            .rfind(|note| note.breakdown.lines.iter().any(|line| line.kind == goods && line.quantity < 0));
        last.map(|note| note.at)
    }

    fn payment(&self, kind: EventType, id: &PaymentId, dispute: Option<DisputeStatus>) -> Derived {
        let payment = self.show.payments.get(id)?;
        let data = PaymentData {
            payment_id: payment.id,
            reservation_id: self.show.reservation_of(&payment).id,
            method: payment.method,
            amount: self.show.plan.money(payment.rounded().amount),
            dispute,
        };
        Some((kind, Some(Subject::Payment(data))))
    }

    fn refund(&self, kind: EventType, id: &RefundId) -> Derived {
        let refund = self.show.refunds.get(id)?;
        self.money_back(kind, Some(*id), &self.show.payment_of(&refund).id, refund.amount)
    }

    fn money_back(
        &self,
        kind: EventType,
        refund_id: Option<RefundId>,
        payment: &PaymentId,
        amount: i64,
    ) -> Derived {
        let payment = self.show.payments.get(payment)?;
        let data = RefundData {
            refund_id,
            payment_id: payment.id,
            reservation_id: self.show.reservation_of(&payment).id,
            method: payment.method,
            amount: self.show.plan.money(amount),
        };
        Some((kind, Some(Subject::Refund(data))))
    }

    fn order_of(&self, payment: &PaymentId) -> Option<Order<'a>> {
        Some(self.show.reservation_of(self.show.payments.get(payment)?.value()))
    }

    fn was_confirmed(&self, order: Order<'a>) -> bool {
        order.was_sold() && !self.later.confirmed.contains(&order.id)
    }
}

fn about(
    order: Order<'_>,
    kind: EventType,
    cause: OrderCause,
    replaced_by: Option<ReservationId>,
) -> Derived {
    let data =
        OrderData { reservation_id: order.id, reference: order.reference.to_string(), cause, replaced_by };
    Some((kind, Some(Subject::Order(data))))
}

fn aspect(event: &Event) -> Option<ShowAspect> {
    Some(match event {
        Event::Rescheduled { .. } => ShowAspect::Start,
        Event::Delayed { .. } => ShowAspect::Delay,
        Event::HallChanged(_) => ShowAspect::Hall,
        Event::FilmChanged(_) => ShowAspect::Film,
        Event::DetailsChanged(_) | Event::FactsCorrected(_) => ShowAspect::Details,
        Event::PricesChanged { .. } | Event::TermsChanged { .. } => ShowAspect::Prices,
        Event::OnSaleChanged { .. } | Event::SeatLimitChanged { .. } => ShowAspect::Sale,
        _ => return None,
    })
}
