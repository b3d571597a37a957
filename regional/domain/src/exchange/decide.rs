//! Decides the steps of an exchange.

use jiff::Timestamp;
use types::{PaymentId, RefundId, ReservationId, ShowBound, UserId};

use super::commands::{ExchangeCommand, PutBack, Take};
use super::events::{Share, TradeIn};
use super::old_order::OldOrder;
use crate::gift_codes::carry;
use crate::orders::{Canceling, cancellation, reserve};
use crate::payments::{refund_ids, spread, with_refunds};
use crate::versions::MONEY;
use crate::{
    Cancellation, Event, GivenBack, Method, Obstacle, Refusal, Reservation, ReservationStatus, Reserve,
    SalesChannel, Show, WithId, acts_as_staff, chosen,
};

/// How often in a row customers can exchange. Each exchange sends a mail, and adds a step to later refunds.
const MAX_EXCHANGES: u8 = 3;

/// Checks that these seats of a reservation (`None`: all) can be exchanged now, and returns their value.
pub fn appraise(
    show: &Show,
    id: ReservationId,
    seats: Option<&[String]>,
    by: Option<UserId>,
    by_staff: bool,
    now: Timestamp,
    version: u32,
) -> Result<TradeIn, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    let by_staff = acts_as_staff(by_staff, by, reservation.buyer());
    let Canceling { quote, tax_rounding, cancellation, .. } =
        give_back(show, reservation, seats, by, by_staff, now, version)?;
    let count = show.trade_in(&reservation).map_or(0, |earlier| earlier.count).saturating_add(1);
    if !by_staff && count > MAX_EXCHANGES {
        return Err(Refusal::WrongState(Obstacle::ChangedTooOften));
    }
    let lines = chosen(show, &reservation, seats)?;
    Ok(TradeIn {
        reservation: id,
        cinema: show.plan.facts.cinema,
        seats: lines.iter().map(|line| show.plan.place(line.seat).name.to_owned()).collect(),
        moves: moves(show),
        credit: show.plan.money(quote.refund),
        fee: quote.fee,
        tax_rounding,
        by,
        by_staff,
        count,
        vouchers: carry::offered(show, id, &cancellation.seats),
        order: Some(OldOrder::of(show, &reservation, quote.refund, lines.len() == reservation.seats.len())),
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
    version: u32,
) -> Result<Canceling, Refusal> {
    // A business day has the orders without tickets: gift cards, and food and drink alone.
    if show.id().is_day() {
        return Err(Refusal::WrongState(Obstacle::NotExchangeable));
    }
    if reservation.status != ReservationStatus::Paid {
        return Err(Refusal::WrongState(Obstacle::NotPaid));
    }
    // Their price is unknown, so the customer would lose it.
    if reservation.is_imported() {
        return Err(Refusal::WrongState(Obstacle::Imported));
    }
    if show.claimed_payments(&reservation).any(|payment| payment.is_disputed()) {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    cancellation(show, reservation, seats, by_staff, by, at, version)
}

pub(crate) fn decide(
    show: &Show,
    command: &ExchangeCommand,
    by: Option<UserId>,
    now: Timestamp,
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    match command {
        ExchangeCommand::Start { reserve, trade_in: Some(trade_in) } => {
            start(show, reserve, trade_in, by, now, version)
        }
        ExchangeCommand::Start { .. } => Err(Refusal::WrongState(Obstacle::NotExchangeable)),
        ExchangeCommand::Take(command, _) if show.has_transferred(command.payment).is_some() => {
            Ok(Vec::new())
        }
        ExchangeCommand::Take(command, refund) => Ok(take(show, command, *refund, version)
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
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    let facts = &show.plan.facts;
    if (facts.cinema, facts.currency) != (trade_in.cinema, trade_in.credit.currency) {
        return Err(Refusal::WrongState(Obstacle::OtherCinema));
    }
    let given_back = if trade_in.reservation.show() == show.id() { trade_in.seats.len() } else { 0 };
    let mut events = reserve(show, command, given_back, by, now)?;
    let mut trade_in = trade_in.clone();
    if version < MONEY {
        (trade_in.vouchers, trade_in.order) = (Vec::new(), None);
    }
    if let Some(Event::Reserved { seats, .. }) = events.first_mut() {
        let carried = carry::carry(command.id, &trade_in.vouchers, seats);
        events.extend(carried);
    }
    // Seats at the price of the old ones take over their rounded tax, so that the exchange costs nothing.
    let is_equal = new_total(show, &events) + trade_in.tax_rounding == trade_in.credit.amount
        && show.terms().is_some_and(|terms| terms.prices_exclude_tax);
    let tax_rounding = if is_equal { trade_in.tax_rounding } else { 0 };
    let started = Box::new(TradeIn { tax_rounding, ..trade_in.clone() });
    events.push(Event::ExchangeStarted { reservation: command.id, trade_in: started });
    let total = new_total(show, &events);
    if total <= trade_in.credit.amount {
        events.push(start_payment(command.id, total));
    }
    Ok(events)
}

/// The total of the reservation that the events of [`ExchangeCommand::Start`] create.
pub fn new_total(show: &Show, events: &[Event]) -> i64 {
    let share = |event: &Event| match event {
        Event::Reserved { customer, origin, seats, .. } => {
            show.total_of(SalesChannel::of(*customer, *origin), seats)
        }
        Event::ExchangeStarted { trade_in, .. } => trade_in.tax_rounding,
        _ => 0,
    };
    events.iter().map(share).sum()
}

/// The id of the payment with the old tickets. A reservation has at most one, because its failure ends the reservation.
pub fn payment_id(successor: ReservationId) -> PaymentId {
    PaymentId::within(successor.show(), successor.own())
}

pub(crate) fn start_payment(reservation: ReservationId, amount: i64) -> Event {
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
pub(crate) fn roll_back(show: &Show, successor: WithId<'_, Reservation>, refund: RefundId) -> Vec<Event> {
    let refunds = spread(show, &successor, show.paid_minor(&successor), refund_ids(refund));
    let seats = successor.seats.iter().map(|line| line.seat).collect();
    with_refunds(
        Cancellation { reservation: successor.id, seats, refund: None, was: None, keeps_fees: false },
        refunds,
    )
}

fn moves(show: &Show) -> i64 {
    i64::try_from(show.plan.halls() - 1).unwrap_or(i64::MAX)
}

/// `None` if the tickets can no longer be given back, or have lost their seats, value or a voucher since the start.
fn take(show: &Show, command: &Take, refund: RefundId, version: u32) -> Option<Vec<Event>> {
    let Take { trade_in, successor, payment, amount, at, vouchers } = command;
    let reservation =
        show.reservations.get(&trade_in.reservation).filter(|_| trade_in.moves == moves(show))?;
    let canceling =
        give_back(show, reservation, Some(&trade_in.seats), trade_in.by, trade_in.by_staff, *at, version)
            .ok()?;
    let quote = canceling.quote;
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
    let mut events = carry::pass(show, reservation.id, &canceling.cancellation.seats, vouchers)?;
    events.push(Event::Exchanged {
        reservation: reservation.id,
        successor: *successor,
        payment: *payment,
        shares,
    });
    events.extend(canceling.events(refunds));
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
