//! Decides the commands about food and drink.

use jiff::Timestamp;
use types::{ReservationId, UserId};

use super::commands::CancelItems;
use super::decide::{is_same, no_payment_under_way, unpaid};
use super::limits::within_change_limit;
use super::state::{Reservation, ReservationStatus};
use crate::life_cycle::on_sale;
use crate::payments::{refund_ids, spread};
use crate::pricing::{Refundable, credited};
use crate::{Credit, Event, Obstacle, OrderedItem, Quote, Refusal, SalesChannel, Show, Terms};

/// The event that replaces the items `had` of a reservation, unless they are the `wanted` ones.
pub(crate) fn order_items(
    terms: Option<&Terms>,
    reservation: ReservationId,
    had: &[OrderedItem],
    wanted: &[OrderedItem],
) -> Result<Option<Event>, Refusal> {
    if let Some(unknown) = wanted.iter().find(|item| terms.and_then(|terms| terms.item(&item.code)).is_none())
    {
        return Err(Refusal::UnknownItem(unknown.code.clone()));
    }
    Ok((had != wanted).then(|| Event::ItemsChanged { reservation, items: wanted.to_vec() }))
}

pub(crate) fn change_items(
    show: &Show,
    id: ReservationId,
    items: &[OrderedItem],
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let reservation = unpaid(show, id, now)?;
    let channel = SalesChannel::of(reservation.customer, reservation.origin());
    on_sale(show, if reservation.pays_at_counter { SalesChannel::Counter } else { channel }, now)?;
    let had = reservation.order.as_deref().map(|order| order.items.as_slice()).unwrap_or_default();
    let Some(changed) = order_items(reservation.terms(), id, had, items)? else { return Ok(Vec::new()) };
    within_change_limit(show, &reservation)?;
    Ok(vec![changed])
}

/// A second attempt is refused instead of ignored, so that two counters never serve one order.
pub(crate) fn hand_out(show: &Show, id: ReservationId, by: Option<UserId>) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    if is_same(by, reservation.buyer()) {
        return Err(Refusal::OwnOrder);
    }
    if reservation.status != ReservationStatus::Paid {
        return Err(Refusal::WrongState(Obstacle::NotPaid));
    }
    let order = reservation.order.as_deref().filter(|order| !order.items.is_empty());
    match order.map(|order| order.handed_out_at) {
        None => Err(Refusal::WrongState(Obstacle::NoItems)),
        Some(Some(_)) => Err(Refusal::WrongState(Obstacle::HandedOut)),
        Some(None) => Ok(vec![Event::ItemsHandedOut { reservation: id }]),
    }
}

/// Takes items out of a paid order, for instance because they are sold out. Its tickets stay valid.
pub(crate) fn cancel_items(
    show: &Show,
    command: &CancelItems,
    by: Option<UserId>,
) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&command.reservation).ok_or(Refusal::UnknownReservation)?;
    if is_same(by, reservation.buyer()) {
        return Err(Refusal::OwnOrder);
    }
    let (credits, quote) = take_back(show, &reservation, &command.items)?;
    let Some(credited) = credited(reservation.id, credits) else { return Ok(Vec::new()) };
    let canceled = Event::ItemsCanceled { reservation: reservation.id, items: command.items.clone() };
    let refunds = spread(show, &reservation, quote.refund, refund_ids(command.refund));
    Ok([credited, canceled].into_iter().chain(refunds.into_iter().map(Event::MoneyReturned)).collect())
}

/// The refund if staff cancel these items: what is left of their lines.
pub fn quote_items(show: &Show, reservation: &Reservation, items: &[OrderedItem]) -> Result<Quote, Refusal> {
    take_back(show, reservation, items).map(|(_, quote)| quote)
}

fn take_back(
    show: &Show,
    reservation: &Reservation,
    items: &[OrderedItem],
) -> Result<(Vec<Credit>, Quote), Refusal> {
    let lines = Refundable::of(show, reservation).filter(|_| reservation.status == ReservationStatus::Paid);
    let lines = lines.ok_or(Refusal::WrongState(Obstacle::NotPaid))?;
    no_payment_under_way(show, reservation)?;
    if reservation.order.as_ref().is_some_and(|order| order.handed_out_at.is_some()) {
        return Err(Refusal::WrongState(Obstacle::HandedOutNeedRefund));
    }
    let credits = lines.items(items)?;
    let refund = credits.iter().map(|credit| credit.gross).sum();
    Ok((credits, Quote { refund, fee: 0 }))
}
