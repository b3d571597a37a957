//! Decides the refunds that staff start, and the outcome of every refund.

use types::RefundId;

use super::handouts::payment_for;
use crate::sales::orders::no_payment_under_way;
use crate::sales::pricing::{Named, Refundable, credited};
use crate::versions::MONEY;
use crate::{
    Context, Event, Goods, NamedLines, NewRefund, Obstacle, Payment, PaymentStatus, RefundStatus, Refusal,
    ReservationStatus, Sales, Sells, Verdict, chosen,
};

/// The money for a gift card goes back only after its sale is reversed. Staff can repeat such a refund if it has failed.
pub(crate) fn refund_by_staff(journal: &dyn Sells, command: &NewRefund, cx: Context) -> Verdict {
    let payment = journal.sales().payments.get(&command.payment).filter(|payment| !payment.unclaimed);
    let order = payment.map(|payment| journal.sales().reservation_of(&payment));
    if order.is_some_and(|order| order.goods() == Goods::GiftCard && order.status == ReservationStatus::Paid)
    {
        return Err(Refusal::WrongState(Obstacle::GiftCardNotReversed));
    }
    refund(journal, command, cx)
}

pub(crate) fn refund(journal: &dyn Sells, command: &NewRefund, cx: Context) -> Verdict {
    let sales = journal.sales();
    let payment = payment_for(sales, command.payment, cx.by)?;
    match payment.status {
        PaymentStatus::Completed | PaymentStatus::PartiallyRefunded => {}
        PaymentStatus::Pending => return Err(Refusal::PaymentUnderWay(payment.id)),
        PaymentStatus::Failed => return Err(Refusal::WrongState(Obstacle::PaymentFailed)),
        PaymentStatus::Refunded => return Err(Refusal::RefundTooLarge { remainder: 0 }),
    }
    if payment.is_disputed() {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    let reservation = sales.reservation_of(&payment);
    let lines = Refundable::of(sales, &reservation).filter(|_| !payment.unclaimed);
    let named = named_lines(journal, &payment, lines.as_ref(), &command.lines)?;
    let remainder = payment.refundable().min(named.as_ref().map_or(i64::MAX, Named::limit));
    let amount = command.amount.map_or(remainder, |requested| payment.value_of(requested, remainder));
    if amount <= 0 || amount > remainder {
        return Err(Refusal::RefundTooLarge { remainder: payment.handed_back(remainder) });
    }
    if !payment.unclaimed {
        // The amount of a pending payment depends on this one.
        no_payment_under_way(sales, &reservation)?;
    }
    let is_last = payment.unclaimed
        || (reservation.was_sold()
            && named.is_none()
            && sales.claimed_payments(&reservation).all(|p| p.id == payment.id || p.refundable() == 0));
    // The refund that completes all payments ends the reservation, but owed money never paid for the free tickets
    // that remain. Journals are replayed, so the event must keep that meaning.
    let is_whole = is_last && !payment.unclaimed && amount == remainder;
    let only_repeats = is_whole && reservation.status == ReservationStatus::Paid && payment.remainder() == 0;
    if only_repeats && reservation.total_minor() == 0 {
        return Err(Refusal::WrongState(Obstacle::VoidsFreeTickets));
    }
    // The refunds that failed left the tickets valid, and so does their repetition.
    let keeps_seats = named.is_some() || (only_repeats && cx.version >= MONEY);
    // After the start, a refund does not release the seats: they could not be sold again, and the books keep them.
    let release = is_last && !keeps_seats && amount == remainder && cx.now < sales.heading.starts_at;
    let credits = match (lines, named) {
        (Some(lines), Some(named)) => lines.money_for(&named, amount),
        (Some(lines), None) if cx.version >= MONEY && is_whole && !keeps_seats => lines.all(),
        // Owed money has left its lines already.
        (Some(lines), None) if cx.version >= MONEY => lines.goodwill((amount - payment.owed()).max(0)),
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
    journal: &dyn Sells,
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
    let reservation = journal.sales().reservation_of(payment);
    let seats = if seats.is_empty() { Vec::new() } else { chosen(journal, &reservation, Some(seats))? };
    lines.named(&seats.iter().map(|line| line.seat).collect::<Vec<_>>(), items).map(Some)
}

pub(crate) fn settle_refund(sales: &Sales, id: RefundId, failed: Option<&str>) -> Verdict {
    let refund = sales.refunds.get(&id).ok_or(Refusal::UnknownPayment)?;
    Ok(match (refund.status, failed) {
        (RefundStatus::Pending, None) => vec![Event::RefundCompleted { refund: id }],
        (RefundStatus::Pending | RefundStatus::Completed, Some(reason)) => {
            vec![Event::RefundFailed { refund: id, reason: reason.to_owned() }]
        }
        _ => Vec::new(),
    })
}
