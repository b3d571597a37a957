//! Calculates refunds for canceled seats.

use jiff::Timestamp;

use super::command::Refusal;
use super::order::total;
use super::payment::PaymentStatus;
use super::state::{Line, Reservation, Show};
use super::tax;

/// The refund at present, and the fee that the cinema keeps; both in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quote {
    pub refund: i64,
    pub fee: i64,
}

/// The refund for canceling `lines` of a reservation, by the refund tiers of the show. If staff cancel,
/// everything is refunded except items that were handed out. Rounding favours the customer.
pub fn quote(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
) -> Result<Quote, Refusal> {
    let paid = show.paid_minor(reservation);
    if !reservation.has_tickets() {
        // Partial payments remain as long as there are seats to pay for.
        return Ok(Quote { refund: if lines.len() == reservation.seats.len() { paid } else { 0 }, fee: 0 });
    }
    // A seat with a voucher still has a value, because its cancellation returns the use.
    if lines.iter().all(|line| line.discount == 0)
        && show.claimed_payments(reservation).all(|payment| payment.status == PaymentStatus::Refunded)
    {
        return Ok(Quote { refund: 0, fee: 0 });
    }
    let price = value(show, reservation, lines, false).min(paid);
    if by_staff {
        return Ok(Quote { refund: price, fee: 0 });
    }
    let facts = &show.plan.facts;
    let left = show.starts_at.duration_since(now);
    let tier = facts.refund_tiers.iter().find(|tier| tier.fits(left)).ok_or(Refusal::RefundWindowClosed)?;
    let refundable = value(show, reservation, lines, true).min(paid);
    // The tiers apply to tickets only.
    let tickets = ticket_total(reservation, lines).min(refundable);
    let refund = refundable - tickets * i64::from(100 - tier.percent.min(100)) / 100;
    Ok(Quote { refund, fee: price - refund })
}

/// By how much the total falls if `lines` are canceled. As a difference of totals, it leaves no rounded tax behind.
fn value(show: &Show, reservation: &Reservation, lines: &[&Line], keeps_fees: bool) -> i64 {
    let canceled: Vec<u32> = lines.iter().map(|line| line.seat).collect();
    let rest: Vec<Line> =
        reservation.seats.iter().filter(|line| !canceled.contains(&line.seat)).copied().collect();
    let mut order = reservation.order.clone();
    if let Some(order) = &mut order {
        order.cancel(&reservation.seats, &canceled, keeps_fees, show.status);
    }
    reservation.total_with(&reservation.seats) - total(order.as_deref(), &rest)
}

/// The price of tickets with tax, without fees.
fn ticket_total(reservation: &Reservation, lines: &[&Line]) -> i64 {
    let price = tax::sum(lines.iter().map(|line| line.amount));
    let terms = reservation.terms().filter(|terms| terms.prices_exclude_tax);
    price + terms.map_or(0, |terms| tax::added(price, terms.ticket_tax_ppm))
}

/// The refund if the show is canceled: all that the cinema keeps, except the price of items that were handed out.
pub(super) fn refund_of_canceled_show(show: &Show, reservation: &Reservation) -> i64 {
    let lines: Vec<&Line> = reservation.seats.iter().collect();
    let (paid, returned) = (show.paid_minor(reservation), value(show, reservation, &lines, false));
    let cancellation_fees = (paid - reservation.total_minor()).max(0);
    (returned + cancellation_fees).min(paid)
}
