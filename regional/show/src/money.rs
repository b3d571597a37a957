//! Calculates refunds for canceled seats.

use jiff::Timestamp;

use super::command::Refusal;
use super::payment::PaymentStatus;
use super::state::{Line, Reservation, Show};

/// The refund at present, and the fee that the cinema keeps; both in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quote {
    pub refund: i64,
    pub fee: i64,
}

/// The refund for canceling `lines` of a reservation, by the refund tiers of the show. If staff cancel,
/// everything is refunded. Rounding favours the customer.
pub fn quote(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
) -> Result<Quote, Refusal> {
    let price: i64 = lines.iter().map(|line| line.amount).sum();
    let paid = show.paid_minor(reservation);
    if !reservation.has_tickets() {
        // Partial payments remain as long as there are seats to pay for.
        return Ok(Quote { refund: if lines.len() == reservation.seats.len() { paid } else { 0 }, fee: 0 });
    }
    if show.claimed_payments(reservation).all(|payment| payment.status == PaymentStatus::Refunded) {
        return Ok(Quote { refund: 0, fee: 0 });
    }
    let price = price.min(paid);
    if by_staff {
        return Ok(Quote { refund: price, fee: 0 });
    }
    let facts = &show.plan.facts;
    let left = show.starts_at.duration_since(now);
    let tier = facts.refund_tiers.iter().find(|tier| tier.fits(left)).ok_or(Refusal::RefundWindowClosed)?;
    let fee = price * i64::from(100 - tier.percent.min(100)) / 100;
    Ok(Quote { refund: price - fee, fee })
}
