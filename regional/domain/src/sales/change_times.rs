//! The time of the last change of reservations, payments and refunds, by which exports find what they lack.
//!
//! Invariant: a change of a refund is also a change of its payment, and a change of a payment or a ticket is also a
//! change of its reservation.

use types::{PaymentId, RefundId};

use crate::{EventFacts, Moment, Sales, Slot};

impl Sales {
    /// Sets `updated_at` of everything that an event has just changed. Returns the changed reservation.
    pub(crate) fn record_change(&mut self, event: &EventFacts, at: Moment) -> Option<Slot> {
        // A new reservation or refund has the time already.
        let of_payment = event.payment.and_then(|payment| self.record_payment_change(payment.id, at));
        let refund = event.refund.filter(|refund| !refund.is_new);
        let of_refund = refund.and_then(|refund| self.record_refund_change(refund.id, at));
        let named = event.reservation.filter(|reservation| !reservation.is_new);
        let reservation = named
            .and_then(|named| self.reservations.slot(&named.id))
            .or(of_payment)
            .or(of_refund)
            .or_else(|| Some(self.ticket_place(event.ticket?)?.0));
        if let Some(slot) = reservation {
            self.reservations[slot].updated_at = at;
        }
        reservation
    }

    /// Returns the payment's reservation.
    fn record_payment_change(&mut self, id: PaymentId, at: Moment) -> Option<Slot> {
        let payment = self.payments.get_mut(&id)?;
        payment.updated_at = at;
        Some(payment.reservation)
    }

    /// Returns the refund's reservation.
    fn record_refund_change(&mut self, id: RefundId, at: Moment) -> Option<Slot> {
        let refund = self.refunds.get_mut(&id)?;
        refund.updated_at = at;
        let payment = self.payments.at(refund.payment).id;
        self.record_payment_change(payment, at)
    }
}
