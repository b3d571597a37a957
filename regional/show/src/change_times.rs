//! The time of the last change of reservations, payments and refunds, by which exports find what they lack.
//!
//! Invariant: a change of a refund is also a change of its payment, and a change of a payment or a ticket is also a
//! change of its reservation.

use common::{PaymentId, RefundId};

use super::event::Event;
use super::moment::Moment;
use super::slab::Slot;
use super::state::Show;

impl Show {
    /// Sets `updated_at` of everything that an event has just changed. Returns the changed reservation.
    pub(super) fn record_change(&mut self, event: &Event, at: Moment) -> Option<Slot> {
        let reservation = match event {
            Event::Led { .. }
            | Event::Created(_)
            | Event::Book(_)
            | Event::StrayReturned { .. }
            | Event::ExchangeDeclined { .. }
            | Event::TransferReturned { .. }
            | Event::Blocked { .. }
            | Event::Unblocked { .. }
            | Event::Rescheduled { .. }
            | Event::OnSaleChanged { .. }
            | Event::FactsCorrected(_)
            | Event::PricesChanged { .. }
            | Event::TermsChanged { .. }
            | Event::SeatLimitChanged { .. }
            | Event::ShowCanceled { .. }
            // A new reservation has the time already.
            | Event::Reserved { .. } => None,
            Event::SeatsChanged { reservation, .. }
            | Event::ItemsChanged { reservation, .. }
            | Event::ItemsHandedOut { reservation }
            | Event::Lapsed { reservation }
            | Event::Extended { reservation, .. }
            | Event::SeatsMoved { reservation, .. }
            | Event::ExchangeStarted { reservation, .. }
            | Event::Exchanged { reservation, .. }
            | Event::ConfirmationRequested { reservation, .. }
            | Event::Retaken { reservation } => self.reservations.slot(reservation),
            Event::Canceled(cancellation) => {
                if let Some(refund) = &cancellation.refund {
                    self.record_payment_change(refund.payment, at);
                }
                self.reservations.slot(&cancellation.reservation)
            }
            Event::MoneyReturned(back) => self.record_payment_change(back.payment, at),
            Event::PaymentStarted { payment, .. }
            | Event::PartPaid { payment }
            | Event::PaymentPending { payment, .. }
            | Event::PaymentPrepared { payment, .. }
            | Event::PaymentDisputed { payment, .. }
            | Event::PaymentCompleted { payment, .. }
            | Event::PaymentFailed { payment, .. }
            | Event::PaymentUnclaimed { payment, .. }
            | Event::RefundStarted { payment, .. }
            | Event::RefundedManually { payment, .. } => self.record_payment_change(*payment, at),
            Event::RefundCompleted { refund } | Event::RefundFailed { refund, .. } => {
                self.record_refund_change(*refund, at)
            }
            Event::Voucher(event) => event.discounted().and_then(|id| self.reservations.slot(&id)),
            Event::CheckedIn { ticket, .. } => self.ticket_place(*ticket).map(|(slot, _)| slot),
        };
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
