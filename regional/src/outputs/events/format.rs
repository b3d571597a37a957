//! Formats effects as events for other systems. Pure.

use std::collections::BTreeSet;

use bytes::Bytes;
use common::events::EventType;
use common::proto::events::Event;
use domain::effects::{CancelCause, Effect, Effects, OrderEffect, PaymentEffect, SettingsEffect};
use domain::{Created, Goods, Payment, Reservation, Sales, SalesChannel, WithId};

use super::data::{
    AdmissionData, ConfirmedTicket, Data, EventSource, OrderCause, OrderConfirmedData, OrderData, OrderGoods,
    PaymentData, RefundData, ShowAspect, ShowChangedData, ShowCreatedData, Subject,
};
use crate::runtime::audit::event_id;

/// More than an entry can give. With the 32 bits of an entry's number, a sequence stays exact in JavaScript.
const SEQUENCES_PER_ENTRY: u64 = 1_000_000;

type Order<'a> = WithId<'a, Reservation>;
type Formatted = Option<(EventType, Option<Subject>)>;

/// Appends the events of a record, without their company, to the earlier ones of its entry.
pub fn append(effects: &Effects<'_>, events: &mut Vec<Event>) {
    let Effects { seq, index, record, show, .. } = *effects;
    let mut changes = BTreeSet::from_iter(effects.iter().filter_map(|effect| {
        let Effect::Settings(_, effect) = effect else { return None };
        aspect(effect)
    }));
    for &(n, effect) in &effects.list {
        let (sales, formatted) = match effect {
            Effect::Settings(sales, effect) => {
                (sales, show.and_then(|show| of_show(show, effect, &mut changes)))
            }
            Effect::Order(sales, order, effect) => (sales, of_order(effects, sales, order, effect)),
            Effect::Payment(sales, payment, effect) => (sales, of_payment(sales, payment, effect)),
            Effect::GiftCode(..) => continue,
        };
        let Some((kind, subject)) = formatted else { continue };
        let sequence = seq * SEQUENCES_PER_ENTRY + events.len() as u64;
        let source = EventSource { show_id: show.map(|show| show.id()), sequence };
        // The type is part of the id, so a release that adds a type changes no other id.
        let id = event_id(kind.as_str(), sales.id(), seq, index, n, record.at);
        events.push(Event {
            id: Bytes::copy_from_slice(id.as_bytes()),
            at_micros: record.at.as_microsecond(),
            kind: kind.as_str().to_owned(),
            cinema_id: Bytes::copy_from_slice(sales.heading.cinema.0.as_bytes()),
            company_id: Bytes::new(),
            data: serde_json::to_string(&Data { source, subject }).expect("plain data"),
        });
    }
}

/// All `changes` of a record are one event, so the first of them takes the others along.
fn of_show(show: &domain::Show, effect: SettingsEffect<'_>, changes: &mut BTreeSet<ShowAspect>) -> Formatted {
    if let SettingsEffect::Created(facts) = effect {
        let Created { movie: movie_id, hall: hall_id, starts_at, .. } = *facts;
        let (title, visibility) = (facts.title.clone(), facts.details.visibility);
        let data = ShowCreatedData { movie_id, hall_id, title, starts_at, visibility };
        return Some((EventType::ShowCreated, Some(Subject::Created(data))));
    }
    if let SettingsEffect::Canceled { .. } = effect {
        return Some((EventType::ShowCanceled, None));
    }
    changes.contains(&aspect(effect)?).then(|| {
        let starts_at = changes.contains(&ShowAspect::Start).then_some(show.starts_at);
        let data = ShowChangedData { changes: Vec::from_iter(std::mem::take(changes)), starts_at };
        (EventType::ShowChanged, Some(Subject::Changed(data)))
    })
}

fn aspect(effect: SettingsEffect<'_>) -> Option<ShowAspect> {
    use SettingsEffect::*;
    match effect {
        Start(..) => Some(ShowAspect::Start),
        Delay(..) => Some(ShowAspect::Delay),
        Hall(_) => Some(ShowAspect::Hall),
        Film(_) => Some(ShowAspect::Film),
        Details(_) | FactsCorrected => Some(ShowAspect::Details),
        Prices { .. } | Terms(..) => Some(ShowAspect::Prices),
        OnSale(..) | SeatLimit(..) => Some(ShowAspect::Sale),
        Created(_) | Canceled { .. } => None,
        Blocked { .. } | Unblocked(_) | WaitingListPaused(_) | ItemMarked { .. } => None,
    }
}

fn of_order(effects: &Effects<'_>, sales: &Sales, order: Order<'_>, effect: OrderEffect<'_>) -> Formatted {
    use EventType::{OrderCanceled, OrderChanged, OrderReleased, OrderReserved};
    use OrderEffect::*;
    let reservation_id = order.id;
    let event = |kind, cause, replaced_by| {
        let data = OrderData { reservation_id, reference: order.reference.to_string(), cause, replaced_by };
        Some((kind, Some(Subject::Order(data))))
    };
    match effect {
        Confirmed(_) | Imported => confirmed(effects, sales, order),
        KeptForCounter(_) => event(OrderReserved, OrderCause::PayAtCounter, None),
        Expired if order.pays_at_counter => event(OrderReleased, OrderCause::Expired, None),
        SeatsMoved { .. } => event(OrderChanged, OrderCause::SeatsMoved, None),
        TicketsReissued => event(OrderChanged, OrderCause::TicketsReissued, None),
        ItemsCanceled(_) => event(OrderChanged, OrderCause::ItemsCanceled, None),
        Reseated { .. } if order.was_sold() => event(OrderChanged, OrderCause::HallChanged, None),
        Refunded => event(OrderCanceled, OrderCause::Refunded, None),
        Canceled(cancellation, _) if cancellation.seats.is_empty() => None,
        Canceled(_, cause) => {
            let kind = match (order.was_sold(), order.is_live()) {
                (true, true) => OrderChanged,
                (true, false) => OrderCanceled,
                (false, false) if order.pays_at_counter => OrderReleased,
                (false, _) => return None,
            };
            match cause {
                CancelCause::Request => event(kind, OrderCause::SeatsCanceled, None),
                CancelCause::ShowCanceled => event(kind, OrderCause::ShowCanceled, None),
                CancelCause::ExchangedFor(successor) => event(kind, OrderCause::Exchanged, Some(successor)),
            }
        }
        Scanned { ticket, at, purpose, forced, .. } => {
            let data = AdmissionData { ticket_id: ticket, reservation_id, purpose, scanned_at: at, forced };
            Some((EventType::AdmissionRecorded, Some(Subject::Admission(data))))
        }
        // Other systems know nothing of an ordinary hold.
        RulesWaived(_) | SeatsChangedByStaff { .. } | Offered | Expired | Reseated { .. } => None,
        // The show's event covers these.
        DeadlineMoved(_) | Rescheduled(_) | TimeZoneCorrected(_) => None,
        ConfirmationRequested { .. } | ItemsHandedOut => None,
    }
}

fn confirmed(effects: &Effects<'_>, sales: &Sales, order: Order<'_>) -> Formatted {
    let tickets =
        order.tickets().map(|one| ConfirmedTicket { id: one.id, seat: effects.seat_name(one.seat).into() });
    let channel = if order.customer == order.buyer() {
        SalesChannel::of(order.customer, order.origin())
    } else {
        SalesChannel::Counter
    };
    let data = OrderConfirmedData {
        reservation_id: order.id,
        reference: order.reference.to_string(),
        goods: match order.goods() {
            Goods::Tickets => OrderGoods::Tickets,
            Goods::Concessions => OrderGoods::Food,
            Goods::GiftCard => OrderGoods::GiftCard,
        },
        channel: (!order.is_imported()).then_some(channel),
        total: sales.money(sales.receipts_of(&order).first().map_or(0, |sale| sale.breakdown.total())),
        tickets: tickets.collect(),
        replaces: sales.trade_in(&order).map(|old| old.reservation),
    };
    Some((EventType::OrderConfirmed, Some(Subject::Confirmed(data))))
}

fn of_payment(sales: &Sales, payment: WithId<'_, Payment>, effect: PaymentEffect<'_>) -> Formatted {
    use PaymentEffect::*;
    let (payment_id, reservation_id, method) =
        (payment.id, sales.reservation_of(&payment).id, payment.method);
    let paid = |kind, dispute| {
        let amount = sales.money(payment.rounded().amount);
        let data = PaymentData { payment_id, reservation_id, method, amount, dispute };
        Some((kind, Some(Subject::Payment(data))))
    };
    let back = |kind, refund_id, amount| {
        let data = RefundData { refund_id, payment_id, reservation_id, method, amount: sales.money(amount) };
        Some((kind, Some(Subject::Refund(data))))
    };
    match effect {
        Captured => paid(EventType::PaymentSucceeded, None),
        Failed => paid(EventType::PaymentFailed, None),
        Disputed => paid(EventType::PaymentDisputed, payment.dispute_status()),
        RefundStarted(refund) => back(EventType::RefundStarted, Some(refund.id), refund.amount),
        RefundCompleted(refund) => back(EventType::RefundSucceeded, Some(refund.id), refund.amount),
        RefundFailed(refund) | CashOwed(refund) => {
            back(EventType::RefundOwed, Some(refund.id), refund.amount)
        }
        RefundedManually { amount, .. } => back(EventType::RefundSucceeded, None, amount),
        HandoutReversed(handout) => back(EventType::RefundOwed, handout.refund, handout.amount),
        TakenByStaff | RefundRequested { .. } => None,
    }
}
