//! Exchanges paid tickets for other seats, in the same show or in another one of the cinema.
//!
//! The new seats are a reservation of their own. Its last payment has [`Method::Exchange`], and the journal of the old
//! reservation acts as its provider: [`Take`] cancels the old tickets and transfers their value, [`PutBack`] refunds it.
//!
//! Invariants: that payment starts only when nothing else is due, and the new seats have no deadline while it is
//! pending. The old journal decides each payment once and records also a refusal, so a delayed call cannot contradict
//! an earlier result.

use std::collections::{BTreeMap, BTreeSet};

use common::{CinemaId, Money, PaymentId, RefundId, ReservationId, ShowBound, ShowId, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::balance::{refund_ids, spread, with_refunds};
use crate::decide::{acts_as_staff, cancellation, chosen, reserve};
use crate::{
    Cancellation, Event, GivenBack, Method, PaymentStatus, Quote, RefundStatus, Refusal, Reservation,
    ReservationStatus, Reserve, SalesChannel, Show, WithId,
};

/// How often in a row customers can exchange. Each exchange sends a mail, and adds a step to later refunds.
const MAX_EXCHANGES: u8 = 3;

/// The tickets that a customer gives back, and their value at the start of the exchange.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TradeIn {
    pub reservation: ReservationId,
    pub cinema: CinemaId,
    pub seats: Vec<String>,
    /// What a cancellation would refund.
    pub credit: Money,
    /// What the cinema would keep, in minor units.
    pub fee: i64,
    pub by: Option<UserId>,
    pub by_staff: bool,
    /// The number of exchanges since the first purchase, including this one.
    pub count: u8,
}

/// The part of a transfer that comes from one payment of the old reservation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub payment: PaymentId,
    pub amount: i64,
}

#[derive(Clone, Debug)]
pub enum ExchangeCommand {
    /// For the new show. Without `trade_in`, it can only repeat the result of its idempotency key: a completed exchange
    /// has left no tickets to give back.
    Start { reserve: Reserve, trade_in: Option<TradeIn> },
    /// For the old show, with the first id for refunds.
    Take(Take, RefundId),
    /// For the old show, with the first id for refunds.
    PutBack(PutBack, RefundId),
}

/// Cancels the old tickets, transfers `amount` of their value to `payment`, and refunds the rest.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Take {
    pub trade_in: TradeIn,
    pub successor: ReservationId,
    pub payment: PaymentId,
    pub amount: i64,
    /// The payment's start. It selects the refund tier, so that an outage costs the customer nothing.
    pub at: Timestamp,
}

/// Refunds money that was transferred to `payment` to the payments that it came from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PutBack {
    pub payment: PaymentId,
    pub refund: RefundId,
    pub amount: i64,
    /// Who caused the refund. Refunded cash counts in the shift of this person.
    pub by: Option<UserId>,
}

/// Few reservations take part in an exchange, so their data is stored beside them.
#[derive(Clone, Debug, Default)]
pub(super) struct Exchanges {
    trade_ins: BTreeMap<[u8; 10], TradeIn>,
    successors: BTreeMap<[u8; 10], ReservationId>,
    /// What remains transferred to each payment of a successor. `None`: declined.
    transfers: BTreeMap<PaymentId, Option<Vec<Share>>>,
    put_back: BTreeSet<RefundId>,
    /// Who caused each refund of a payment with old tickets.
    refunded_by: BTreeMap<RefundId, Option<UserId>>,
}

impl Show {
    /// The tickets that the reservation replaces.
    pub fn trade_in(&self, reservation: &Reservation) -> Option<&TradeIn> {
        self.exchanges.trade_ins.get(&reservation.own)
    }

    /// The reservation for which tickets of this one were exchanged last.
    pub fn successor(&self, reservation: &Reservation) -> Option<ReservationId> {
        self.exchanges.successors.get(&reservation.own).copied()
    }

    /// Whether the [`Take`] for this payment has succeeded. `None`: it is not decided.
    pub fn has_transferred(&self, payment: PaymentId) -> Option<bool> {
        self.exchanges.transfers.get(&payment).map(Option::is_some)
    }

    /// The command for the old show, if this is the pending payment of an exchange.
    pub fn take_for(&self, id: PaymentId) -> Option<Take> {
        let payment = self.payments.get(&id).filter(|p| p.method == Method::Exchange && p.is_open())?;
        let successor = self.reservation_of(&payment);
        Some(Take {
            trade_in: self.trade_in(&successor)?.clone(),
            successor: successor.id,
            payment: id,
            amount: payment.amount,
            at: payment.started_at.time(),
        })
    }

    /// The old show and the command for it, if this is a refund of the payment of an exchange.
    pub fn put_back_for(&self, id: RefundId) -> Option<(ShowId, PutBack)> {
        let (refund, by) = (self.refunds.get(&id)?, *self.exchanges.refunded_by.get(&id)?);
        let payment = self.payment_of(&refund);
        let old = self.trade_in(&self.reservation_of(&payment))?.reservation;
        Some((old.show(), PutBack { payment: payment.id, refund: id, amount: refund.amount, by }))
    }

    /// Called after every event.
    pub(super) fn record_refund_of_exchange(&mut self, event: &Event, by: Option<UserId>) {
        if let Some(id) = event.started_refund()
            && self.refunds.get(&id).is_some_and(|refund| self.payment_of(&refund).method == Method::Exchange)
        {
            self.exchanges.refunded_by.insert(id, by);
        }
    }

    pub(super) fn apply_exchange(&mut self, event: &Event) -> Result<(), String> {
        match event {
            Event::ExchangeStarted { reservation, trade_in } => {
                self.exchanges.trade_ins.insert(reservation.own(), (**trade_in).clone());
            }
            Event::ExchangeDeclined { payment } => {
                self.exchanges.transfers.insert(*payment, None);
            }
            Event::Exchanged { reservation, successor, payment, shares } => {
                self.exchanges.successors.insert(reservation.own(), *successor);
                self.exchanges.transfers.insert(*payment, Some(shares.clone()));
                for share in shares {
                    self.add_transferred(share.payment, share.amount)?;
                }
            }
            Event::TransferReturned { payment, refund, shares } => {
                self.exchanges.put_back.insert(*refund);
                for share in shares {
                    let mut transferred =
                        self.exchanges.transfers.get_mut(payment).into_iter().flatten().flatten();
                    let rest = transferred
                        .find(|rest| rest.payment == share.payment)
                        .ok_or_else(|| format!("nothing was transferred to {payment}"))?;
                    rest.amount = rest.amount.saturating_sub(share.amount);
                    self.add_transferred(share.payment, share.amount.saturating_neg())?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn add_transferred(&mut self, id: PaymentId, amount: i64) -> Result<(), String> {
        let payment = self.payments.get_mut(&id).ok_or_else(|| format!("there is no payment {id}"))?;
        payment.write(|details| details.transferred = details.transferred.saturating_add(amount));
        Ok(())
    }
}

/// Checks that these seats of a reservation (`None`: all) can be exchanged now, and returns their value.
pub fn appraise(
    show: &Show,
    id: ReservationId,
    seats: Option<&[String]>,
    by: Option<UserId>,
    by_staff: bool,
    now: Timestamp,
) -> Result<TradeIn, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    let by_staff = acts_as_staff(by_staff, by, reservation.customer);
    let (_, quote) = give_back(show, reservation, seats, by, by_staff, now)?;
    let count = show.trade_in(&reservation).map_or(0, |earlier| earlier.count).saturating_add(1);
    if !by_staff && count > MAX_EXCHANGES {
        return Err(Refusal::WrongState("the seats were changed too often; ask the cinema"));
    }
    let lines = chosen(show, &reservation, seats)?;
    Ok(TradeIn {
        reservation: id,
        cinema: show.plan.facts.cinema,
        seats: lines.iter().map(|line| show.plan.place(line.seat).name.to_owned()).collect(),
        credit: show.plan.money(quote.refund),
        fee: quote.fee,
        by,
        by_staff,
        count,
    })
}

/// The rules of a cancellation apply, so that an exchange followed by a cancellation gains nothing.
fn give_back(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    seats: Option<&[String]>,
    by: Option<UserId>,
    by_staff: bool,
    at: Timestamp,
) -> Result<(Cancellation, Quote), Refusal> {
    if reservation.status != ReservationStatus::Paid {
        return Err(Refusal::WrongState("the reservation is not paid"));
    }
    if show.claimed_payments(&reservation).any(|payment| payment.is_disputed()) {
        return Err(Refusal::WrongState("the payment is disputed"));
    }
    cancellation(show, reservation, seats, by_staff, by, at)
}

pub(super) fn decide(
    show: &Show,
    command: &ExchangeCommand,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    match command {
        ExchangeCommand::Start { reserve, trade_in: Some(trade_in) } => {
            start(show, reserve, trade_in, by, now)
        }
        ExchangeCommand::Start { .. } => Err(Refusal::WrongState("the tickets cannot be exchanged")),
        ExchangeCommand::Take(command, _) if show.has_transferred(command.payment).is_some() => {
            Ok(Vec::new())
        }
        ExchangeCommand::Take(command, refund) => Ok(take(show, command, *refund)
            .unwrap_or_else(|| vec![Event::ExchangeDeclined { payment: command.payment }])),
        ExchangeCommand::PutBack(command, refund) => put_back(show, command, *refund),
    }
}

fn start(
    show: &Show,
    command: &Reserve,
    trade_in: &TradeIn,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let facts = &show.plan.facts;
    if (facts.cinema, facts.currency) != (trade_in.cinema, trade_in.credit.currency) {
        return Err(Refusal::WrongState("the show belongs to another cinema or has another currency"));
    }
    let given_back = if trade_in.reservation.show() == show.id() { trade_in.seats.len() } else { 0 };
    let mut events = reserve(show, command, given_back, by, now)?;
    let total = new_total(show, &events);
    events.push(Event::ExchangeStarted { reservation: command.id, trade_in: Box::new(trade_in.clone()) });
    if total <= trade_in.credit.amount {
        events.push(start_payment(command.id, total));
    }
    Ok(events)
}

/// The total of the reservation that the events of [`ExchangeCommand::Start`] create.
pub fn new_total(show: &Show, events: &[Event]) -> i64 {
    match events.first() {
        Some(Event::Reserved { customer, origin, seats, .. }) => {
            show.total_of(SalesChannel::of(*customer, *origin), seats)
        }
        _ => 0,
    }
}

/// The id of the payment with the old tickets. A reservation has at most one, because its failure ends the reservation.
pub fn payment_id(successor: ReservationId) -> PaymentId {
    PaymentId::within(successor.show(), successor.own())
}

pub(super) fn start_payment(reservation: ReservationId, amount: i64) -> Event {
    Event::PaymentStarted {
        payment: payment_id(reservation),
        reservation,
        method: Method::Exchange,
        amount,
        token: None,
    }
}

/// Frees the new seats and refunds the difference, after the old show has declined.
pub(super) fn roll_back(show: &Show, successor: WithId<'_, Reservation>, refund: RefundId) -> Vec<Event> {
    let refunds = spread(show, &successor, show.paid_minor(&successor), refund_ids(refund));
    let seats = successor.seats.iter().map(|line| line.seat).collect();
    with_refunds(
        Cancellation { reservation: successor.id, seats, refund: None, was: None, keeps_fees: false },
        refunds,
    )
}

/// `None` if the tickets can no longer be given back, or have lost value since the start.
fn take(show: &Show, command: &Take, refund: RefundId) -> Option<Vec<Event>> {
    let Take { trade_in, successor, payment, amount, at } = command;
    let reservation = show.reservations.get(&trade_in.reservation)?;
    let (canceled, quote) =
        give_back(show, reservation, Some(&trade_in.seats), trade_in.by, trade_in.by_staff, *at).ok()?;
    if quote.refund < trade_in.credit.amount {
        return None;
    }
    let mut refunds = spread(show, &reservation, quote.refund, refund_ids(refund));
    // The oldest payments are transferred, so that the newest get the refund as in any cancellation.
    let (mut rest, mut shares) = (*amount, Vec::new());
    for back in refunds.iter_mut().rev() {
        let amount = rest.min(back.amount);
        rest -= amount;
        back.amount -= amount;
        shares.extend((amount > 0).then_some(Share { payment: back.payment, amount }));
    }
    refunds.retain(|back| back.amount > 0);
    let mut events = vec![Event::Exchanged {
        reservation: reservation.id,
        successor: *successor,
        payment: *payment,
        shares,
    }];
    events.extend(with_refunds(canceled, refunds));
    Some(events)
}

fn put_back(show: &Show, command: &PutBack, first: RefundId) -> Result<Vec<Event>, Refusal> {
    let PutBack { payment, refund, amount: mut rest, .. } = *command;
    if show.exchanges.put_back.contains(&refund) {
        return Ok(Vec::new());
    }
    let Some(Some(transferred)) = show.exchanges.transfers.get(&payment) else {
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

/// What the journal of the new show states about a decided exchange. `marquee verify` compares it with the old show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TransferClaim {
    pub old_show: ShowId,
    payment: PaymentId,
    /// The amount without completed refunds. `None`: the payment failed.
    rest: Option<i64>,
}

impl TransferClaim {
    pub fn all_of(show: &Show) -> Vec<Self> {
        let claims = show.exchanges.trade_ins.iter().filter_map(|(own, trade_in)| {
            let payment = show
                .payments
                .get(&payment_id(ReservationId::within(show.id(), *own)))
                .filter(|payment| !payment.is_open())?;
            let refunds = show.refunds.values().filter(|refund| {
                refund.status == RefundStatus::Completed && show.payment_of(refund).id == payment.id
            });
            let rest = refunds.map(|refund| refund.amount).fold(payment.amount, i64::saturating_sub);
            Some(Self {
                old_show: trade_in.reservation.show(),
                payment: payment.id,
                rest: (payment.status != PaymentStatus::Failed).then_some(rest),
            })
        });
        claims.collect()
    }

    /// `old` must have been read after the new show, so it may contain further refunds.
    pub fn holds(self, old: &Show) -> bool {
        match (old.exchanges.transfers.get(&self.payment), self.rest) {
            (Some(None), None) => true,
            (Some(Some(shares)), Some(rest)) => {
                shares.iter().map(|share| share.amount).fold(0, i64::saturating_add) <= rest
            }
            _ => false,
        }
    }
}
