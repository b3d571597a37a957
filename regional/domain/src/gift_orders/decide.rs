//! Decides the commands about orders of gift cards, in a day and in a book.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{GiftCodeId, RefundId, ReservationId, UserId};

use super::events::{Card, GiftEvent, Milestone};
use crate::baskets::{BasketCommand, NewCard, Tender};
use crate::book::BookEvent;
use crate::{
    Command, Contact, DisputeStatus, Event, NamedLines, NewRefund, Obstacle, Origin, Refusal,
    ReservationStatus, Seller, Settler, Show,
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
    /// For the book, and only after the day has the payment.
    Issue {
        order: ReservationId,
        card: Card,
    },
    /// For the book.
    Repaid(GiftCodeId),
}

impl From<GiftCommand> for Command {
    fn from(command: GiftCommand) -> Self {
        Self::Basket(Box::new(BasketCommand::Gift(command)))
    }
}

pub(crate) fn decide(journal: &Show, command: &GiftCommand, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let gifts = &journal.baskets.gifts;
    let event_if = |is_news: bool, event: GiftEvent| Vec::from_iter(is_news.then(|| Event::from(event)));
    match *command {
        GiftCommand::Order(ref new) => place(journal, new, now),
        GiftCommand::Reach { order, milestone } => {
            let gift = gifts.orders.get(&order).ok_or(Refusal::UnknownReservation)?;
            Ok(event_if(!gift.reached.contains(&milestone), GiftEvent::Reached { order, milestone }))
        }
        GiftCommand::Refund { order, refund } => repay(journal, order, refund, now),
        GiftCommand::Issue { order, card } => issue(journal, order, card),
        GiftCommand::Repaid(card) => {
            Ok(event_if(gifts.to_repay.contains_key(&card), GiftEvent::Repaid { card }))
        }
    }
}

fn place(day: &Show, new: &NewOrder, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let NewOrder { id, reference, customer, origin, card, seller, sealed } = new.clone();
    if !day.id().is_day() || card.amount.currency != day.plan.facts.currency {
        return Err(Refusal::WrongState(Obstacle::GiftCardsNotSold));
    }
    if day.reservations.contains_key(&id) {
        return Err(Refusal::WrongState(Obstacle::ReservationExists));
    }
    if day.of_customer(Some(customer)).count() >= ORDERS_OF_ACCOUNT
        || day.of_origin(origin).count() >= ORDERS_OF_ADDRESS
    {
        return Err(Refusal::WrongState(Obstacle::TooManyGiftCards));
    }
    let reserved = Event::Reserved {
        reservation: id,
        reference,
        customer: Some(customer),
        contact: None,
        details: None,
        seats: Vec::new(),
        expires_at: now + day.plan.hold(),
        held_since: None,
        origin,
        waived: Vec::new(),
        may_be_sale: false,
    };
    Ok(vec![reserved, GiftEvent::Ordered { order: id, card, seller, sealed }.into()])
}

fn issue(
    book: &Show,
    order: ReservationId,
    Card { id, digest, amount }: Card,
) -> Result<Vec<Event>, Refusal> {
    if book.book.as_ref().ok_or(Refusal::WrongState(Obstacle::GiftCardsNotSold))?.codes.contains_key(&id) {
        return Ok(Vec::new());
    }
    let by_card = NewCard { id, digest, tender: Tender { cash: 0, rounding: 0, terminal: amount.amount } };
    let issued = Event::Book(Box::new(BookEvent::Issued(by_card.issue(amount.currency))));
    Ok(vec![issued, GiftEvent::Sold { card: id, order }.into()])
}

/// An open dispute refuses the refund until it is decided. After a lost one, the buyer has the money already.
fn repay(day: &Show, order: ReservationId, id: RefundId, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let order = day.reservations.get(&order).ok_or(Refusal::UnknownReservation)?;
    let kept = day.claimed_payments(&order).find(|paid| paid.dispute_status() != Some(DisputeStatus::Lost));
    let Some(payment) = kept.filter(|_| order.status == ReservationStatus::Paid) else {
        return Ok(Vec::new());
    };
    let reason = "the gift card was returned".into();
    let whole = NewRefund { id, payment: payment.id, amount: None, reason, lines: NamedLines::default() };
    crate::payments::refund(day, &whole, None, now, crate::versions::BASKETS)
}

/// Why an ordinary command must not touch the order of a gift card.
pub(crate) fn obstacle(day: &Show, command: &Command) -> Option<Obstacle> {
    let is_gift = |id| day.baskets.gifts.orders.contains_key(&id);
    match command {
        Command::StartPayment(start) if is_gift(start.reservation) => {
            (start.method.facts().settler != Settler::Provider).then_some(Obstacle::GiftCardNeedsCard)
        }
        Command::CancelItems(cancel) => is_gift(cancel.reservation).then_some(Obstacle::GiftCardNotReversed),
        // Staff can repeat a refund that has failed.
        Command::Refund(refund) => {
            let payment = day.payments.get(&refund.payment).filter(|payment| !payment.unclaimed)?;
            let order = day.reservation_of(&payment);
            (is_gift(order.id) && order.status == ReservationStatus::Paid)
                .then_some(Obstacle::GiftCardNotReversed)
        }
        _ => None,
    }
}
