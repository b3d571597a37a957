//! Decides the refunds that staff start, and the outcome of every refund.

use jiff::Timestamp;
use types::{RefundId, UserId};

use super::commands::{NamedLines, NewRefund};
use super::state::{Payment, PaymentStatus, RefundStatus};
use crate::orders::{is_same, no_payment_under_way};
use crate::pricing::{Named, Refundable, credited};
use crate::versions::MONEY;
use crate::{Event, Obstacle, Refusal, ReservationStatus, Show, chosen};

pub(crate) fn refund(
    show: &Show,
    command: &NewRefund,
    by: Option<UserId>,
    now: Timestamp,
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    let payment = show.payments.get(&command.payment).ok_or(Refusal::UnknownPayment)?;
    if is_same(by, show.reservation_of(&payment).buyer()) {
        return Err(Refusal::OwnOrder);
    }
    match payment.status {
        PaymentStatus::Completed | PaymentStatus::PartiallyRefunded => {}
        PaymentStatus::Pending => return Err(Refusal::PaymentUnderWay(payment.id)),
        PaymentStatus::Failed => return Err(Refusal::WrongState(Obstacle::PaymentFailed)),
        PaymentStatus::Refunded => return Err(Refusal::RefundTooLarge { remainder: 0 }),
    }
    if payment.is_disputed() {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    let reservation = show.reservation_of(&payment);
    let lines = Refundable::of(show, &reservation).filter(|_| !payment.unclaimed);
    let named = named_lines(show, &payment, lines.as_ref(), &command.lines)?;
    let remainder = payment.refundable().min(named.as_ref().map_or(i64::MAX, Named::limit));
    let amount = command.amount.map_or(remainder, |requested| payment.value_of(requested, remainder));
    if amount <= 0 || amount > remainder {
        return Err(Refusal::RefundTooLarge { remainder: payment.handed_back(remainder) });
    }
    if !payment.unclaimed {
        // The amount of a pending payment depends on this one.
        no_payment_under_way(show, &reservation)?;
    }
    let is_last = payment.unclaimed
        || (reservation.was_sold()
            && named.is_none()
            && show.claimed_payments(&reservation).all(|p| p.id == payment.id || p.refundable() == 0));
    // The refund that completes all payments ends the reservation, but owed money never paid for the free tickets
    // that remain. Journals are replayed, so the event must keep that meaning.
    let is_whole = is_last && !payment.unclaimed && amount == remainder;
    let only_repeats = is_whole && reservation.status == ReservationStatus::Paid && payment.remainder() == 0;
    if only_repeats && reservation.total_minor() == 0 {
        return Err(Refusal::WrongState(Obstacle::VoidsFreeTickets));
    }
    // The refunds that failed left the tickets valid, and so does their repetition.
    let keeps_seats = named.is_some() || (only_repeats && version >= MONEY);
    // After the start, a refund does not release the seats: they could not be sold again, and the books keep them.
    let release = is_last && !keeps_seats && amount == remainder && now < show.starts_at;
    let credits = match (lines, named) {
        (Some(lines), Some(named)) => lines.money_for(&named, amount),
        (Some(lines), None) if version >= MONEY && is_whole && !keeps_seats => lines.all(),
        // Owed money has left its lines already.
        (Some(lines), None) if version >= MONEY => lines.goodwill((amount - payment.owed()).max(0)),
        _ => Vec::new(),
    };
    let started = Event::RefundStarted {
        refund: command.id,
        payment: payment.id,
        amount,
        reason: command.reason.clone(),
        release,
        was: Some(payment.refunded),
        keeps_seats,
    };
    Ok(credited(reservation.id, credits).into_iter().chain([started]).collect())
}

/// `None` if the refund names no line.
fn named_lines(
    show: &Show,
    payment: &Payment,
    lines: Option<&Refundable<'_>>,
    NamedLines { seats, items }: &NamedLines,
) -> Result<Option<Named>, Refusal> {
    if seats.is_empty() && items.is_empty() {
        return Ok(None);
    }
    let lines = lines.ok_or(Refusal::WrongState(Obstacle::BoughtNothing))?;
    if payment.owed() > 0 {
        // The refund would count against the debt, and not against the lines.
        return Err(Refusal::WrongState(Obstacle::MoneyOwed));
    }
    let reservation = show.reservation_of(payment);
    let seats = if seats.is_empty() { Vec::new() } else { chosen(show, &reservation, Some(seats))? };
    lines.named(&seats.iter().map(|line| line.seat).collect::<Vec<_>>(), items).map(Some)
}

pub(crate) fn settle_refund(show: &Show, id: RefundId, failed: Option<&str>) -> Result<Vec<Event>, Refusal> {
    let refund = show.refunds.get(&id).ok_or(Refusal::UnknownPayment)?;
    Ok(match (refund.status, failed) {
        (RefundStatus::Pending, None) => vec![Event::RefundCompleted { refund: id }],
        (RefundStatus::Pending | RefundStatus::Completed, Some(reason)) => {
            vec![Event::RefundFailed { refund: id, reason: reason.to_owned() }]
        }
        _ => Vec::new(),
    })
}
