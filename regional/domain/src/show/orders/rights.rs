//! The rights of a customer to cancel, by the refund tiers and beyond them.
//!
//! Invariant: they follow from events that every release writes, so the orders of old journals have them too.

use jiff::Timestamp;
use types::{JournalBound, ReservationId};

use crate::journal::snapshot::packed;
use crate::sales::pricing::{Returned, Settlement};
use crate::versions::MONEY;
use crate::{Line, PaymentStatus, Quote, Refusal, Reservation, Show, ShowStatus};

/// The conditions under which a customer gives tickets back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Right {
    /// The cinema has changed what it sold, so it refunds as if staff canceled: without a deadline, and with all fees.
    InFull,
    /// The tickets cost nothing, and the show has not begun. A deadline would only keep the seats empty.
    FreeTickets,
    ByTiers,
}

/// A change of the show's start, of its local time, or of its hall.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimeChange {
    /// How many reservations were made before it. Times cannot tell, because a batch of commands has one.
    reservations: usize,
    was: Timestamp,
}

pub fn right_to_cancel(show: &Show, reservation: &Reservation, lines: &[&Line], now: Timestamp) -> Right {
    if show.status == ShowStatus::Canceled || show.full_refund_until(reservation).is_some_and(|end| now < end)
    {
        Right::InFull
    } else if now < show.starts_at && lines.iter().all(|line| line.amount == 0) {
        Right::FreeTickets
    } else {
        Right::ByTiers
    }
}

impl Show {
    /// The end of [`Right::InFull`], if time or hall have changed since the reservation was made. A customer may learn of an
    /// earlier start only at the door, so the right lasts until the latest start that they were told.
    pub fn full_refund_until(&self, reservation: &Reservation) -> Option<Timestamp> {
        // An exchange within the show is only a change of seats.
        let replaced = |new: &&Reservation| {
            Some(self.sales.reservations.get(&self.sales.trade_in(new)?.reservation)?.value())
        };
        let first = std::iter::successors(Some(reservation), replaced).last()?;
        let position = self.sales.reservations.slot(&ReservationId::within(self.id(), first.own))?.at();
        let later = self.time_changes.iter().filter(|change| position < change.reservations);
        later.map(|change| change.was.max(self.starts_at)).max()
    }

    /// Called before the start, the time zone or the hall changes.
    pub(crate) fn record_time_change(&mut self) {
        self.time_changes
            .push(TimeChange { reservations: self.sales.reservations.len(), was: self.starts_at });
    }
}

/// The refund for returned `lines` of a reservation at a platform version. Customers get it by the refund tiers of their
/// order. If staff cancel, all that is left of the lines is refunded, except items that were handed out.
pub fn quote(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
    version: u32,
) -> Result<Quote, Refusal> {
    settle(show, reservation, lines, by_staff, now, version).map(|settlement| settlement.quote)
}

pub(crate) fn settle(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
    version: u32,
) -> Result<Settlement, Refusal> {
    if !reservation.has_tickets() {
        // Partial payments remain as long as there are seats to pay for.
        let refund =
            if lines.len() == reservation.seats.len() { show.sales.paid_minor(reservation) } else { 0 };
        return Ok(Settlement { quote: Quote { refund, fee: 0 }, ..Settlement::default() });
    }
    let right = if by_staff { Right::InFull } else { right_to_cancel(show, reservation, lines, now) };
    // A seat with a voucher still has a value, because its cancellation returns the use.
    let has_value = lines.iter().any(|line| line.discount != 0)
        || show.sales.claimed_payments(reservation).any(|payment| payment.status != PaymentStatus::Refunded);
    let tier = if matches!(right, Right::ByTiers) && has_value {
        let left = show.starts_at.duration_since(now);
        let tier = show.refund_tiers(reservation).iter().find(|tier| tier.fits(left));
        Some(tier.ok_or(Refusal::RefundWindowClosed)?)
    } else {
        None
    };
    let keeps_fees = !matches!(right, Right::InFull) && reservation.order.is_some();
    let returned = Returned { sales: &show.sales, reservation, lines, keeps_fees, tier };
    let without_lines = |quote| Settlement { quote, keeps_fees, ..Settlement::default() };
    if version < MONEY {
        return Ok(without_lines(returned.by_totals()));
    }
    // Imported tickets have neither lines nor money.
    Ok(returned.by_lines().unwrap_or_else(|| without_lines(Quote::default())))
}

packed!(struct TimeChange { reservations, was });
