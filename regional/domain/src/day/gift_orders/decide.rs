//! Decides the commands about orders of gift cards.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{RefundId, ReservationId, UserId};

use super::{Card, GiftEvent, Milestone};
use crate::sales::payments;
use crate::versions::BASKETS;
use crate::{
    Contact, Context, Day, DisputeStatus, Event, NamedLines, NewRefund, Obstacle, Origin, Refusal,
    ReservationStatus, Seller, Verdict,
};

/// In one cinema and business day. Unpaid orders count too, because each stays in the journal.
const ORDERS_OF_ACCOUNT: usize = 20;
/// Higher, because customers share addresses.
const ORDERS_OF_ADDRESS: usize = 60;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NewOrder {
    pub id: ReservationId,
    pub reference: String,
    pub customer: UserId,
    pub origin: Option<Origin>,
    pub card: Card,
    pub seller: Option<Seller>,
    pub sealed: Contact,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GiftCommand {
    Order(Box<NewOrder>),
    Reach {
        order: ReservationId,
        milestone: Milestone,
    },
    /// Only after the book has reversed the sale.
    Refund {
        order: ReservationId,
        refund: RefundId,
    },
}

pub(crate) fn decide(day: &Day, command: &GiftCommand, now: Timestamp) -> Verdict {
    match *command {
        GiftCommand::Order(ref new) => place(day, new, now),
        GiftCommand::Reach { order, milestone } => {
            let gift = day.gift_orders.get(&order).ok_or(Refusal::UnknownReservation)?;
            let is_news = !gift.reached.contains(&milestone);
            Ok(Vec::from_iter(is_news.then(|| GiftEvent::Reached { order, milestone }.into())))
        }
        GiftCommand::Refund { order, refund } => repay(day, order, refund, now),
    }
}

fn place(day: &Day, new: &NewOrder, now: Timestamp) -> Verdict {
    let NewOrder { id, reference, customer, origin, card, seller, sealed } = new.clone();
    if card.amount.currency != day.sales.heading.currency {
        return Err(Refusal::WrongState(Obstacle::GiftCardsNotSold));
    }
    if day.sales.reservations.contains_key(&id) {
        return Err(Refusal::WrongState(Obstacle::ReservationExists));
    }
    if day.sales.of_customer(Some(customer)).count() >= ORDERS_OF_ACCOUNT
        || day.sales.of_origin(origin).count() >= ORDERS_OF_ADDRESS
    {
        return Err(Refusal::WrongState(Obstacle::TooManyGiftCards));
    }
    let reserved = Event::reserved(id, reference, Some(customer), origin, Vec::new(), now + day.sales.hold());
    Ok(vec![reserved, GiftEvent::Ordered { order: id, card, seller, sealed }.into()])
}

/// An open dispute refuses the refund until it is decided. After a lost one, the buyer has the money already.
fn repay(day: &Day, order: ReservationId, id: RefundId, now: Timestamp) -> Verdict {
    let order = day.sales.order(order)?;
    let kept =
        day.sales.claimed_payments(&order).find(|paid| paid.dispute_status() != Some(DisputeStatus::Lost));
    let Some(payment) = kept.filter(|_| order.status == ReservationStatus::Paid) else {
        return Ok(Vec::new());
    };
    let reason = "the gift card was returned".into();
    let whole = NewRefund { id, payment: payment.id, amount: None, reason, lines: NamedLines::default() };
    payments::refund(day, &whole, Context { by: None, now, version: BASKETS })
}
