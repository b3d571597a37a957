//! Decides the payment with old tickets, and the return of its money.

use serde::{Deserialize, Serialize};
use types::{JournalBound, PaymentId, RefundId, ReservationId, UserId};

use super::events::Share;
use crate::sales::payments::{refund_ids, spread, with_refunds};
use crate::{
    Cancellation, Event, GivenBack, Method, Refusal, Reservation, Sales, SalesChannel, Verdict, WithId,
};

/// Refunds money that was transferred to `payment` to the payments that it came from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PutBack {
    pub payment: PaymentId,
    pub refund: RefundId,
    pub amount: i64,
    /// Who caused the refund. Refunded cash counts in the shift of this person.
    pub by: Option<UserId>,
}

/// The total of the reservation that the first events of an exchange create.
pub fn new_total(sales: &Sales, events: &[Event]) -> i64 {
    let share = |event: &Event| match event {
        Event::Reserved { customer, origin, seats, .. } => {
            sales.total_of(SalesChannel::of(*customer, *origin), seats)
        }
        Event::ExchangeStarted { trade_in, .. } => trade_in.tax_rounding,
        _ => 0,
    };
    events.iter().map(share).sum()
}

/// The id of the payment with the old tickets. A reservation has at most one, because its failure ends the reservation.
pub fn payment_id(successor: ReservationId) -> PaymentId {
    PaymentId::within(successor.journal(), successor.own())
}

pub(crate) fn start_transfer(reservation: ReservationId, amount: i64) -> Event {
    Event::PaymentStarted {
        payment: payment_id(reservation),
        reservation,
        method: Method::Exchange,
        amount,
        token: None,
        book: None,
    }
}

/// Frees the new seats and refunds the difference, after the old show has declined.
pub(crate) fn roll_back(sales: &Sales, successor: WithId<'_, Reservation>, refund: RefundId) -> Vec<Event> {
    let refunds = spread(sales, &successor, sales.paid_minor(&successor), refund_ids(refund));
    with_refunds(Cancellation::whole(successor), refunds)
}

pub(crate) fn put_back(sales: &Sales, command: &PutBack, first: RefundId) -> Verdict {
    let PutBack { payment, refund, amount: mut rest, .. } = *command;
    if sales.exchanges.put_back.contains(&refund) {
        return Ok(Vec::new());
    }
    let Some(Some(transferred)) = sales.exchanges.transfers.get(&payment) else {
        return Err(Refusal::UnknownPayment);
    };
    let mut shares = Vec::new();
    for share in transferred.iter().rev() {
        let amount = rest.min(share.amount);
        rest -= amount;
        shares.extend((amount > 0).then_some(Share { amount, ..*share }));
    }
    if rest > 0 {
        return Err(Refusal::RefundTooLarge { remainder: command.amount - rest });
    }
    let mut events = vec![Event::TransferReturned { payment, refund, shares: shares.clone() }];
    for (Share { payment, amount }, refund) in shares.into_iter().zip(refund_ids(first)) {
        events.push(Event::MoneyReturned(GivenBack { refund, payment, amount }));
    }
    Ok(events)
}
