//! The money of a reservation that has several payments: what is paid, what is due, and which payments a refund goes to.
//!
//! Invariants: at most one payment of a reservation is pending, and the amount due does not change while it is. No
//! payment gets back more than it paid.

use types::{JournalBound, RefundId};

use crate::{
    Cancellation, Event, GivenBack, Payment, PaymentStatus, Reservation, ReservationStatus, Sales, WithId,
};

impl Sales {
    /// The captured payments that paid for the reservation or for a part of it. Oldest first.
    pub fn claimed_payments(&self, reservation: &Reservation) -> impl Iterator<Item = WithId<'_, Payment>> {
        self.payments_of(reservation).filter(|payment| {
            !payment.unclaimed && !matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Failed)
        })
    }

    /// What the cinema keeps of the reservation's payments at present, in minor units.
    pub fn paid_minor(&self, reservation: &Reservation) -> i64 {
        self.claimed_payments(reservation)
            .fold(0, |sum: i64, payment| sum.saturating_add(payment.remainder()))
    }

    /// What the customer must still pay to get tickets, in minor units. A pending payment is not subtracted.
    pub fn due_minor(&self, reservation: &Reservation) -> i64 {
        if reservation.status != ReservationStatus::Reserved {
            return 0;
        }
        let credit = self.trade_in(reservation).map_or(0, |trade_in| trade_in.credit.amount);
        reservation.total_minor().saturating_sub(self.paid_minor(reservation)).saturating_sub(credit).max(0)
    }

    /// Whether a bank has taken the money of the order back, or may still do so.
    pub fn has_dispute(&self, order: &Reservation) -> bool {
        self.claimed_payments(order).any(|payment| payment.is_disputed())
    }
}

/// `first` and the ids that follow it, for a command that starts several refunds.
pub(crate) fn refund_ids(first: RefundId) -> impl Iterator<Item = RefundId> {
    (0..u32::MAX).map(move |n| RefundId::within(first.journal(), nth_after(first.own(), n)))
}

/// The own part of an id with the same time, and a random number that is greater by `n`.
pub(crate) fn nth_after(mut own: [u8; 10], n: u32) -> [u8; 10] {
    let chance = u32::from_be_bytes([own[6], own[7], own[8], own[9]]).wrapping_add(n);
    own[6..].copy_from_slice(&chance.to_be_bytes());
    own
}

/// Spreads a refund over the reservation's payments, the newest first. So a card gets its money back before the gift
/// card that it complemented.
pub(crate) fn spread(
    sales: &Sales,
    reservation: &Reservation,
    mut rest: i64,
    ids: impl Iterator<Item = RefundId>,
) -> Vec<GivenBack> {
    let payments: Vec<_> = sales.claimed_payments(reservation).collect();
    let shares = payments.into_iter().rev().filter_map(|payment| {
        let amount = rest.min(payment.remainder());
        rest -= amount;
        (amount > 0).then_some((payment.id, amount))
    });
    shares.zip(ids).map(|((payment, amount), refund)| GivenBack { refund, payment, amount }).collect()
}

/// The events of a cancellation with these refunds. The cancellation itself contains the first one.
pub(crate) fn with_refunds(cancellation: Cancellation, refunds: Vec<GivenBack>) -> Vec<Event> {
    let mut refunds = refunds.into_iter();
    let canceled = Event::Canceled(Cancellation { refund: refunds.next(), ..cancellation });
    std::iter::once(canceled).chain(refunds.map(Event::MoneyReturned)).collect()
}

/// Ends an unpaid reservation, and refunds its partial payments.
pub(crate) fn lapse(sales: &Sales, reservation: WithId<'_, Reservation>) -> Vec<Event> {
    let partial = sales.claimed_payments(&reservation).filter(|payment| payment.remainder() > 0);
    let refunds = partial.map(|payment| {
        // No command supplies an id. That of the payment is unique, because nothing remains for a second refund.
        let refund = RefundId::within(sales.id(), payment.id.own());
        Event::MoneyReturned(GivenBack { refund, payment: payment.id, amount: payment.remainder() })
    });
    std::iter::once(Event::Lapsed { reservation: reservation.id }).chain(refunds).collect()
}
