//! Limits the payments that fail. Each one stays in the journal, and may be the test of a stolen card number.

use jiff::{SignedDuration, Timestamp};

use super::state::First;
use crate::{Payment, PaymentStatus, Refusal, Reservation, Sales, WithId};

const DECLINES_OF_RESERVATION: usize = 5;
/// Payments that waited for the customer and failed: a bank's request for 3-D Secure already tells that a card exists.
const ABANDONED_OF_RESERVATION: usize = 20;
/// For any reason. Pages repeat a payment every few seconds while the provider is busy.
const FAILURES_OF_RESERVATION: usize = 200;

/// For how long a declined payment counts for its account and its address.
pub const DECLINES_COUNT_FOR: SignedDuration = SignedDuration::from_hours(1);
pub const DECLINES_OF_ACCOUNT: usize = 10;
/// Higher, because customers share addresses.
pub const DECLINES_OF_ADDRESS: usize = 30;

/// Whether the reservation may start another payment that a provider decides.
pub(super) fn may_try(sales: &Sales, reservation: &Reservation, now: Timestamp) -> Result<(), Refusal> {
    let retry_after_secs = sales.heading.hold_secs;
    let own =
        |counts: fn(&WithId<'_, Payment>) -> bool| sales.payments_of(reservation).filter(counts).count();
    if own(|payment| payment.is_declined()) >= DECLINES_OF_RESERVATION {
        return Err(Refusal::TooManyDeclines { retry_after_secs });
    }
    let abandoned =
        own(|payment| payment.status == PaymentStatus::Failed && payment.first == Some(First::Pending));
    let failed = own(|payment| payment.status == PaymentStatus::Failed);
    if abandoned >= ABANDONED_OF_RESERVATION || failed >= FAILURES_OF_RESERVATION {
        return Err(Refusal::TooManyChanges { retry_after_secs });
    }
    let declines = |other: WithId<'_, Reservation>| {
        let declined = sales.payments_of(&other).filter(|payment| payment.is_declined());
        declined.filter(|payment| now.duration_since(payment.started_at.time()) < DECLINES_COUNT_FOR).count()
    };
    let customer = reservation.buyer();
    // All guests of a partner have one origin, and one of them must not stop its sales.
    let origin = customer.and(reservation.origin());
    if sales.of_customer(customer).map(declines).sum::<usize>() >= DECLINES_OF_ACCOUNT
        || sales.of_origin(origin).map(declines).sum::<usize>() >= DECLINES_OF_ADDRESS
    {
        return Err(too_many_recent_declines());
    }
    Ok(())
}

/// The refusal of an account or an address that has used up its declines.
pub fn too_many_recent_declines() -> Refusal {
    Refusal::TooManyDeclines { retry_after_secs: DECLINES_COUNT_FOR.as_secs() as u32 }
}
