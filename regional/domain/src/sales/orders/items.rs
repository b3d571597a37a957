//! Decides the commands about food and drink.

use jiff::Timestamp;
use types::{RefundId, ReservationId, UserId};

use super::checks::{no_payment_under_way, not_own_order};
use crate::sales::payments::{refund_ids, spread};
use crate::sales::pricing::{Refundable, credited};
use crate::{
    Credit, Event, Goods, Obstacle, OrderedItem, Quote, Refusal, Reservation, ReservationStatus, Sales,
    Terms, Verdict,
};

/// Staff take food or drink out of a paid reservation.
#[derive(Clone, Debug)]
pub struct CancelItems {
    pub reservation: ReservationId,
    pub items: Vec<OrderedItem>,
    /// The id of the refund, if the cancellation causes one.
    pub refund: RefundId,
}

impl Sales {
    /// The events that place an order of these items, without seats and without a customer.
    pub fn order_items(
        &self,
        id: ReservationId,
        reference: &str,
        items: &[OrderedItem],
        now: Timestamp,
    ) -> Verdict {
        if self.reservations.contains_key(&id) {
            return Err(Refusal::WrongState(Obstacle::ReservationExists));
        }
        let ordered = replace_items(self.terms(), id, &[], items)?.ok_or(Refusal::NoSeats)?;
        Ok(vec![Event::reserved(id, reference.into(), None, None, Vec::new(), now + self.hold()), ordered])
    }
}

/// The event that replaces the items `had` of a reservation, unless they are the `wanted` ones.
pub(crate) fn replace_items(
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

/// A second attempt is refused instead of ignored, so that two counters never serve one order.
pub(crate) fn hand_out(sales: &Sales, id: ReservationId, by: Option<UserId>) -> Verdict {
    let reservation = sales.order(id)?;
    not_own_order(by, reservation.buyer())?;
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
pub(crate) fn cancel_items(sales: &Sales, command: &CancelItems, by: Option<UserId>) -> Verdict {
    let reservation = sales.order(command.reservation)?;
    if reservation.goods() == Goods::GiftCard {
        return Err(Refusal::WrongState(Obstacle::GiftCardNotReversed));
    }
    not_own_order(by, reservation.buyer())?;
    let (credits, quote) = take_back(sales, &reservation, &command.items)?;
    let Some(credited) = credited(reservation.id, credits) else { return Ok(Vec::new()) };
    let canceled = Event::ItemsCanceled { reservation: reservation.id, items: command.items.clone() };
    let refunds = spread(sales, &reservation, quote.refund, refund_ids(command.refund));
    Ok([credited, canceled].into_iter().chain(refunds.into_iter().map(Event::MoneyReturned)).collect())
}

/// The refund if staff cancel these items: what is left of their lines.
pub fn quote_items(
    sales: &Sales,
    reservation: &Reservation,
    items: &[OrderedItem],
) -> Result<Quote, Refusal> {
    take_back(sales, reservation, items).map(|(_, quote)| quote)
}

fn take_back(
    sales: &Sales,
    reservation: &Reservation,
    items: &[OrderedItem],
) -> Result<(Vec<Credit>, Quote), Refusal> {
    let lines = Refundable::of(sales, reservation).filter(|_| reservation.status == ReservationStatus::Paid);
    let lines = lines.ok_or(Refusal::WrongState(Obstacle::NotPaid))?;
    no_payment_under_way(sales, reservation)?;
    if reservation.order.as_ref().is_some_and(|order| order.handed_out_at.is_some()) {
        return Err(Refusal::WrongState(Obstacle::HandedOutNeedRefund));
    }
    let credits = lines.items(items)?;
    let refund = credits.iter().map(|credit| credit.gross).sum();
    Ok((credits, Quote { refund, fee: 0 }))
}
