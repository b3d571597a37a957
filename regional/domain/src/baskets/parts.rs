//! Decides the hold, the sale and the release of a basket's parts, each in its own journal.

use jiff::Timestamp;
use types::{BasketId, Currency, PaymentId, RefundId, ShowBound, UserId};

use super::appraisal::{appraise, seats_of, take_off};
use super::events::BasketEvent;
use super::intent::{Goods, NewCard, Part, Share, Use};
use super::state::PartStatus;
use crate::book::{BookEvent, Debit};
use crate::life_cycle::scheduled;
use crate::payments::{coin_of, new_tickets};
use crate::vouchers::VoucherEvent;
use crate::{Cancellation, Event, Obstacle, Refusal, SeatLine, Show};

const NOT_HELD: Refusal = Refusal::WrongState(Obstacle::NotInBasket);

fn status(show: &Show, basket: BasketId, part: &Part) -> Option<PartStatus> {
    show.baskets.parts.get(&(basket, part.reservation)).copied()
}

pub(super) fn hold(
    show: &Show,
    basket: BasketId,
    part: &Part,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    match status(show, basket, part) {
        // A basket that is continued after an interruption should not sell a show that was canceled meanwhile.
        Some(PartStatus::Held) => return scheduled(show).map(|()| Vec::new()),
        Some(PartStatus::Sold) => return Ok(Vec::new()),
        Some(PartStatus::Released) => return Err(NOT_HELD),
        None => {}
    }
    let (appraisal, mut events) = appraise(show, part.reservation, &part.goods, &part.discounts(), by, now)?;
    if (appraisal.due, appraisal.seats.len()) != (part.due(), part.tickets) {
        return Err(Refusal::WrongState(Obstacle::PriceChanged));
    }
    events.push(BasketEvent::Held { basket, reservation: part.reservation }.into());
    Ok(events)
}

/// Succeeds also in a show that was canceled after the hold, which then refunds the order like any other.
pub(super) fn sell(
    show: &Show,
    basket: BasketId,
    part: &Part,
    coin: Option<u32>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    match status(show, basket, part) {
        Some(PartStatus::Held) => {}
        Some(PartStatus::Sold) => return Ok(Vec::new()),
        Some(PartStatus::Released) | None => return Err(NOT_HELD),
    }
    let (reservation, held) = (part.reservation, &show.reservations[&part.reservation]);
    let mut events: Vec<Event> = vec![BasketEvent::Sold { basket, reservation }.into()];
    let mut seats = seats_of(show, held);
    for &Use { redemption: id, voucher, discount } in &part.vouchers {
        let &SeatLine { seat, discount: amount, .. } = take_off(&mut seats, discount)?;
        events.push(VoucherEvent::Requested { id, reservation, voucher, discount }.into());
        events.push(VoucherEvent::Applied { id, reservation, seat, amount }.into());
    }
    for (count, &Share { payment, method, amount, card }) in (1..).zip(&part.shares) {
        let token = card.map(|card| card.to_string());
        let book = card.map(|card| card.show()).filter(|book| *book != show.plan.facts.cinema.book());
        events.push(Event::PaymentStarted { payment, reservation, method, amount, token, book });
        if method.facts().is_cash && (coin, part.carry) != (coin_of(held), 0) {
            events.push(BasketEvent::CashRounded { payment, coin, carry: part.carry }.into());
        }
        events.push(if count < part.shares.len() {
            Event::PartPaid { payment }
        } else {
            Event::PaymentCompleted { payment, tickets: new_tickets(show, &held.seats, part.chance, now) }
        });
    }
    Ok(events)
}

pub(super) fn release(show: &Show, basket: BasketId, part: &Part) -> Result<Vec<Event>, Refusal> {
    let reservation = part.reservation;
    let released = BasketEvent::Released { basket, reservation }.into();
    match status(show, basket, part) {
        Some(PartStatus::Released) => Ok(Vec::new()),
        Some(PartStatus::Sold) => Err(NOT_HELD),
        Some(PartStatus::Held) if part.goods != Goods::Reservation => {
            let seats = show.reservations[&reservation].seats.iter().map(|line| line.seat).collect();
            let canceled = Cancellation { reservation, seats, refund: None, was: None, keeps_fees: false };
            Ok(vec![released, Event::Canceled(canceled)])
        }
        Some(PartStatus::Held) | None => Ok(vec![released]),
    }
}

/// Unlike a refund, it also returns the money to a card that was blocked since: no order could owe it.
pub(super) fn undo_debit(show: &Show, payment: PaymentId) -> Result<Vec<Event>, Refusal> {
    let event = match show.book.as_ref().ok_or(Refusal::WrongState(Obstacle::NotABook))?.debits.get(&payment)
    {
        None => BookEvent::Voided { payment, declined: false },
        Some(&Debit::Taken { amount, put_back: 0, .. }) => {
            BookEvent::PutBack { refund: RefundId::within(payment.show(), payment.own()), payment, amount }
        }
        Some(_) => return Ok(Vec::new()),
    };
    Ok(vec![Event::Book(Box::new(event))])
}

pub(super) fn issue_card(show: &Show, card: &NewCard, currency: Currency) -> Result<Vec<Event>, Refusal> {
    if show.book.as_ref().ok_or(Refusal::WrongState(Obstacle::NotABook))?.codes.contains_key(&card.id) {
        return Ok(Vec::new());
    }
    let paid = BasketEvent::CardPaid { card: card.id, tender: card.tender };
    Ok(vec![paid.into(), Event::Book(Box::new(BookEvent::Issued(card.issue(currency))))])
}
