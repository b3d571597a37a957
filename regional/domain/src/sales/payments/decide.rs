//! Decides the start and the outcome of a payment.

use jiff::Timestamp;
use types::{BookId, GiftCodeId, PaymentId, RefundId, ReservationId, TicketId};

use super::attempts::may_try;
use super::balance::{refund_ids, spread};
use crate::sales::orders::{is_same, no_payment_under_way, unpaid};
use crate::sales::transfers::{payment_id, roll_back, start_transfer};
use crate::{
    Context, Event, Goods, Line, Method, Obstacle, Outcome, PaymentStatus, Refusal, Reservation,
    ReservationStatus, Sales, Sells, Settler, StartPayment, Verdict, WithId,
};

pub(crate) fn start_payment(sales: &Sales, command: &StartPayment, cx: Context) -> Verdict {
    let method = command.method.facts();
    let is_gift_card =
        || sales.order(command.reservation).is_ok_and(|order| order.goods() == Goods::GiftCard);
    if method.settler != Settler::Provider && is_gift_card() {
        return Err(Refusal::WrongState(Obstacle::GiftCardNeedsCard));
    }
    if sales.payments.contains_key(&command.id) {
        return Err(Refusal::WrongState(Obstacle::PaymentExists));
    }
    let reservation = unpaid(sales, command.reservation, cx.now)?;
    let due = sales.due_minor(&reservation);
    let amount = command.limit.map_or(due, |limit| limit.clamp(0, due));
    if amount == 0 && due > 0 {
        return Err(Refusal::WrongState(Obstacle::NoBalance));
    }
    let is_at_counter = method.settler == Settler::Counter;
    if method.needs_staff && is_same(cx.by, reservation.stated_buyer()) {
        return Err(Refusal::OwnOrder);
    }
    if !is_at_counter && amount > 0 && command.token.is_none() {
        return Err(Refusal::NoToken);
    }
    let started = Event::PaymentStarted {
        payment: command.id,
        reservation: reservation.id,
        method: command.method,
        amount,
        token: command.token.clone(),
        book: other_book(sales, command),
    };
    // Cash is already in the drawer, and an amount of zero needs no charge: neither involves the provider.
    if is_at_counter || amount == 0 {
        let mut events = vec![started];
        events.extend(capture(sales, reservation, command.id, amount, command.chance, cx.now));
        return Ok(events);
    }
    may_try(sales, &reservation, cx.now)?;
    Ok(vec![started])
}

/// The book of a gift card that another cinema has issued. The sender of the command has checked that the show accepts it.
fn other_book(sales: &Sales, command: &StartPayment) -> Option<BookId> {
    let token = command.token.as_deref().filter(|_| command.method.facts().settler == Settler::Book)?;
    let card: GiftCodeId = token.parse().ok()?;
    Some(card.book()).filter(|book| *book != sales.heading.cinema.book())
}

/// An order can become cheaper after a partial payment, and so leave a rest that no provider charges.
pub(crate) fn raise_due(
    sales: &Sales,
    id: ReservationId,
    minimum: i64,
    refund: RefundId,
    now: Timestamp,
) -> Verdict {
    let reservation = unpaid(sales, id, now)?;
    let due = sales.due_minor(&reservation);
    let missing = minimum - due;
    if due == 0 || !(1..=sales.paid_minor(&reservation)).contains(&missing) {
        return Ok(Vec::new());
    }
    Ok(spread(sales, &reservation, missing, refund_ids(refund))
        .into_iter()
        .map(Event::MoneyReturned)
        .collect())
}

/// The events for a captured payment of a held reservation. If nothing remains due, they issue the tickets.
fn capture(
    sales: &Sales,
    reservation: WithId<'_, Reservation>,
    payment: PaymentId,
    amount: i64,
    chance: u32,
    now: Timestamp,
) -> Vec<Event> {
    if amount < sales.due_minor(&reservation) {
        return vec![Event::PartPaid { payment }];
    }
    if sales.trade_in(&reservation).is_some() && payment != payment_id(reservation.id) {
        let rest = (reservation.total_minor() - sales.paid_minor(&reservation) - amount).max(0);
        return vec![Event::PartPaid { payment }, start_transfer(reservation.id, rest)];
    }
    // The order may have become cheaper than its partial payments.
    let excess = (sales.paid_minor(&reservation) - reservation.total_minor()).max(0);
    let refunds = spread(sales, &reservation, excess, refund_ids(RefundId::new(sales.id(), now, chance)));
    let tickets = new_tickets(sales, &reservation.seats, chance, now);
    refunds
        .into_iter()
        .map(Event::MoneyReturned)
        .chain([Event::PaymentCompleted { payment, tickets }])
        .collect()
}

/// Whether a late payment can restore an expired reservation: the amount matches, all its seats are free, and
/// the show has not begun.
fn can_retake(journal: &dyn Sells, reservation: &Reservation, amount: i64, now: Timestamp) -> bool {
    let sales = journal.sales();
    reservation.status == ReservationStatus::Expired
        && sales.trade_in(reservation).is_none()
        // The uses of its vouchers were returned.
        && reservation.given_up.iter().all(|line| line.discount == 0)
        && reservation.total_minor() == amount
        && no_payment_under_way(sales, reservation).is_ok()
        && !sales.heading.is_canceled
        && now < sales.heading.starts_at
        && reservation.given_up.iter().all(|line| journal.is_available(line.seat))
}

pub(crate) fn new_tickets(sales: &Sales, seats: &[Line], chance: u32, now: Timestamp) -> Vec<TicketId> {
    (0..).zip(seats).map(|(n, _)| TicketId::new(sales.id(), now, chance.wrapping_add(n))).collect()
}

pub(crate) fn settle_payment(
    journal: &dyn Sells,
    id: PaymentId,
    outcome: &Outcome,
    chance: u32,
    refund: RefundId,
    now: Timestamp,
) -> Verdict {
    let sales = journal.sales();
    let payment = sales.payments.get(&id).ok_or(Refusal::UnknownPayment)?;
    let reservation = sales.reservation_of(&payment);
    // A payment that succeeds after it was reported as failed counts only if it is exactly what is missing.
    let is_due = || {
        sales.due_minor(&reservation) == payment.amount && no_payment_under_way(sales, &reservation).is_ok()
    };
    // The difference of an exchange must not take valid tickets in return for those of a canceled show.
    let is_pointless = sales.heading.is_canceled
        && payment.method != Method::Exchange
        && sales.trade_in(&reservation).is_some();
    let is_payable = reservation.status == ReservationStatus::Reserved && !is_pointless;
    match (outcome, payment.status) {
        (Outcome::Completed, PaymentStatus::Pending | PaymentStatus::Failed)
            if is_payable && (payment.is_open() || is_due()) =>
        {
            Ok(capture(sales, reservation, id, payment.amount, chance, now))
        }
        // The payment arrived late, but all its seats are still free, so the customer gets them.
        (Outcome::Completed, PaymentStatus::Failed)
            if can_retake(journal, &reservation, payment.amount, now) =>
        {
            let tickets = new_tickets(sales, &reservation.given_up, chance, now);
            let retaken = Event::Retaken { reservation: reservation.id };
            Ok(vec![retaken, Event::PaymentCompleted { payment: id, tickets }])
        }
        // Money that no reservation can take is refunded.
        (Outcome::Completed, PaymentStatus::Pending | PaymentStatus::Failed) => {
            Ok(vec![Event::PaymentUnclaimed { payment: id, refund }])
        }
        (Outcome::Prepared { reference }, PaymentStatus::Pending) if payment.reference().is_none() => {
            Ok(vec![Event::PaymentPrepared { payment: id, reference: reference.clone() }])
        }
        (Outcome::NotPrepared { reason }, PaymentStatus::Pending) if payment.reference().is_none() => {
            Ok(vec![Event::PaymentFailed { payment: id, reason: reason.clone(), declined: false }])
        }
        (Outcome::Disputed(_), PaymentStatus::Pending | PaymentStatus::Failed) => Ok(Vec::new()),
        (Outcome::Disputed(dispute), _) if payment.dispute() != Some(*dispute) => {
            Ok(vec![Event::PaymentDisputed { payment: id, dispute: *dispute }])
        }
        (Outcome::Pending, PaymentStatus::Pending) if payment.first.is_none() => {
            Ok(vec![Event::PaymentPending { payment: id }])
        }
        (Outcome::Failed { reason, declined }, PaymentStatus::Pending) => {
            let mut events =
                vec![Event::PaymentFailed { payment: id, reason: reason.clone(), declined: *declined }];
            if payment.method == Method::Exchange {
                events.extend(roll_back(sales, reservation, refund));
            }
            Ok(events)
        }
        _ => Ok(Vec::new()),
    }
}

/// Refunds a stray payment once. Does nothing if the journal contains the payment after all.
pub(crate) fn return_stray(sales: &Sales, payment: PaymentId, refund: RefundId, amount: i64) -> Vec<Event> {
    let is_known = sales.payments.get(&payment).is_some() || sales.strays.contains(&payment);
    if is_known { Vec::new() } else { vec![Event::StrayReturned { payment, refund, amount }] }
}
