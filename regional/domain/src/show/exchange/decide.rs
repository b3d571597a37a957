//! Decides the steps of an exchange.

use jiff::Timestamp;
use types::{PaymentId, RefundId, ReservationId, UserId};

use super::{ExchangeCommand, Take};
use crate::sales::payments::{refund_ids, spread};
use crate::sales::transfers::{OldOrder, Share, TradeIn, new_total, put_back, start_transfer};
use crate::show::orders::{Canceling, cancellation, reserve};
use crate::show::vouchers::carry;
use crate::versions::MONEY;
use crate::{
    Context, Event, Method, Obstacle, Refusal, Reservation, ReservationStatus, Reserve, Show, Verdict,
    WithId, acts_as_staff, chosen,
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
    let reservation = show.sales.order(id)?;
    let by_staff = acts_as_staff(by_staff, by, reservation.buyer());
    let Canceling { quote, tax_rounding, cancellation, .. } =
        give_back(show, reservation, seats, by_staff, Context { by, now, version })?;
    let count = show.sales.trade_in(&reservation).map_or(0, |earlier| earlier.count).saturating_add(1);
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
        order: Some(OldOrder::of(
            &show.sales,
            &reservation,
            quote.refund,
            lines.len() == reservation.seats.len(),
        )),
    })
}

/// The rules of a cancellation apply, so that an exchange followed by a cancellation gains nothing.
fn give_back(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    seats: Option<&[String]>,
    by_staff: bool,
    cx: Context,
) -> Result<Canceling, Refusal> {
    if reservation.status != ReservationStatus::Paid {
        return Err(Refusal::WrongState(Obstacle::NotPaid));
    }
    // Their price is unknown, so the customer would lose it.
    if reservation.is_imported() {
        return Err(Refusal::WrongState(Obstacle::Imported));
    }
    if show.sales.has_dispute(&reservation) {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    cancellation(show, reservation, seats, by_staff, cx)
}

pub(crate) fn decide(show: &Show, command: &ExchangeCommand, cx: Context) -> Verdict {
    match command {
        ExchangeCommand::Start { reserve, trade_in: Some(trade_in) } => start(show, reserve, trade_in, cx),
        ExchangeCommand::Start { .. } => Err(Refusal::WrongState(Obstacle::NotExchangeable)),
        ExchangeCommand::Take(command, _) if show.sales.has_transferred(command.payment).is_some() => {
            Ok(Vec::new())
        }
        ExchangeCommand::Take(command, refund) => Ok(take(show, command, *refund, cx.version)
            .unwrap_or_else(|| vec![Event::ExchangeDeclined { payment: command.payment }])),
        ExchangeCommand::PutBack(command, refund) => put_back(&show.sales, command, *refund),
    }
}

fn start(show: &Show, command: &Reserve, trade_in: &TradeIn, cx: Context) -> Verdict {
    let facts = &show.plan.facts;
    if (facts.cinema, facts.currency) != (trade_in.cinema, trade_in.credit.currency) {
        return Err(Refusal::WrongState(Obstacle::OtherCinema));
    }
    let given_back = if trade_in.reservation.journal() == show.sales.id() { trade_in.seats.len() } else { 0 };
    let mut events = reserve(show, command, given_back, cx.by, cx.now)?;
    let mut trade_in = trade_in.clone();
    if cx.version < MONEY {
        (trade_in.vouchers, trade_in.order) = (Vec::new(), None);
    }
    if let Some(Event::Reserved { seats, .. }) = events.first_mut() {
        let carried = carry::carry(command.id, &trade_in.vouchers, seats);
        events.extend(carried);
    }
    // Seats at the price of the old ones take over their rounded tax, so that the exchange costs nothing.
    let is_equal = new_total(&show.sales, &events) + trade_in.tax_rounding == trade_in.credit.amount
        && show.sales.terms().is_some_and(|terms| terms.prices_exclude_tax);
    let tax_rounding = if is_equal { trade_in.tax_rounding } else { 0 };
    let started = Box::new(TradeIn { tax_rounding, ..trade_in.clone() });
    events.push(Event::ExchangeStarted { reservation: command.id, trade_in: started });
    let total = new_total(&show.sales, &events);
    if total <= trade_in.credit.amount {
        events.push(start_transfer(command.id, total));
    }
    Ok(events)
}

fn moves(show: &Show) -> i64 {
    i64::try_from(show.plan.halls() - 1).unwrap_or(i64::MAX)
}

/// `None` if the tickets can no longer be given back, or have lost their seats, value or a voucher since the start.
fn take(show: &Show, command: &Take, refund: RefundId, version: u32) -> Option<Vec<Event>> {
    let Take { trade_in, successor, payment, amount, at, vouchers } = command;
    let reservation =
        show.sales.reservations.get(&trade_in.reservation).filter(|_| trade_in.moves == moves(show))?;
    let cx = Context { by: trade_in.by, now: *at, version };
    let canceling = give_back(show, reservation, Some(&trade_in.seats), trade_in.by_staff, cx).ok()?;
    let quote = canceling.quote;
    if quote.refund < trade_in.credit.amount {
        return None;
    }
    let mut refunds = spread(&show.sales, &reservation, quote.refund, refund_ids(refund));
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

impl Show {
    /// The command for the old show, if this is the pending payment of an exchange.
    pub fn take_for(&self, id: PaymentId) -> Option<Take> {
        let payment = self.sales.payments.get(&id).filter(|p| p.method == Method::Exchange && p.is_open())?;
        let successor = self.sales.reservation_of(&payment);
        Some(Take {
            trade_in: self.sales.trade_in(&successor)?.clone(),
            successor: successor.id,
            payment: id,
            amount: payment.amount,
            at: payment.started_at.time(),
            vouchers: carry::borrowed(self, successor.id),
        })
    }
}
