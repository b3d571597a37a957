//! Folds the events about payments and refunds.

use jiff::Timestamp;
use types::{BookId, PaymentId, RefundId, ReservationId};

use super::rounding::coin_of;
use super::state::First;
use crate::sales::orders::is_same;
use crate::{
    CommandRecord, Folded, GivenBack, Handout, Method, Payment, PaymentStatus, Refund, RefundStatus,
    ReservationStatus, Sales, SeatChange, Slot, TicketStatus,
};

impl Sales {
    pub(crate) fn payment_started(
        &mut self,
        payment: PaymentId,
        reservation: ReservationId,
        method: Method,
        amount: i64,
        (token, book): (Option<&str>, Option<BookId>),
        group: &CommandRecord,
    ) -> Folded {
        if self.payments.contains_key(&payment) {
            return Err(format!("{payment} is made twice"));
        }
        let slot = self.slot(reservation)?;
        self.deadlines.remove(&(self.reservations[slot].expires_at, slot));
        if method.facts().needs_staff {
            self.reservations[slot].served_by(group.by);
        }
        let held = &self.reservations[slot];
        let mut started = Payment {
            own: payment.own(),
            reservation: slot,
            next: None,
            method,
            status: PaymentStatus::Pending,
            unclaimed: false,
            is_taken_by_seller: is_same(group.by, held.seller()),
            first: None,
            amount,
            refunded: 0,
            started_at: group.at.into(),
            updated_at: group.at.into(),
            settled_at: None,
            details: None,
        };
        let coin = coin_of(held).filter(|_| method.facts().is_cash);
        started.write(|details| {
            (details.token, details.book, details.coin) = (token.map(Into::into), book, coin);
        });
        let started = self.payments.insert(started);
        self.pays(slot, started);
        Ok(())
    }

    pub(crate) fn payment_failed(
        &mut self,
        payment: PaymentId,
        reason: &str,
        declined: bool,
        at: Timestamp,
    ) -> Folded {
        let failed = self.payment(payment)?;
        failed.status = PaymentStatus::Failed;
        failed.settled_at = Some(at.into());
        let is_first = failed.first.is_none();
        failed.first.get_or_insert(First::Failed { declined });
        failed.write(|details| {
            details.token = None;
            details.failure = Some(reason.into());
            details.is_declined = declined;
            if is_first {
                details.first = Some(reason.into());
            }
        });
        let reservation = failed.reservation;
        self.counts_down_again(reservation);
        Ok(())
    }

    pub(crate) fn payment_unclaimed(
        &mut self,
        payment: PaymentId,
        refund: RefundId,
        at: Timestamp,
    ) -> Folded {
        let paid = self.payment(payment)?;
        paid.settled_at = Some(at.into());
        paid.unclaimed = true;
        let (amount, reservation) = (paid.amount, paid.reservation);
        paid.first.get_or_insert(First::Completed);
        paid.write(|details| details.token = None);
        self.counts_down_again(reservation);
        self.start_refund(&GivenBack { refund, payment, amount }, "the seats were no longer held", at)
    }

    pub(crate) fn stray_returned(&mut self, payment: PaymentId) -> Folded {
        if self.payments.contains_key(&payment) || !self.strays.insert(payment) {
            return Err(format!("{payment} is no stray"));
        }
        Ok(())
    }

    /// Ends the reservation of a payment if all its payments are refunded.
    pub(crate) fn end_if_refunded(&mut self, payment: PaymentId, release: bool) -> Folded<SeatChange> {
        let payment = self.payment(payment)?;
        // Refunding a payment that paid for nothing releases no seats.
        let (slot, unclaimed) = (payment.reservation, payment.unclaimed);
        let whole =
            !unclaimed && self.claimed_payments(&self.reservations[slot]).all(|p| p.refundable() == 0);
        let reservation = &mut self.reservations[slot];
        if whole && reservation.status == ReservationStatus::Paid {
            for ticket in &mut reservation.tickets {
                if ticket.status != TicketStatus::Canceled {
                    ticket.status = TicketStatus::Refunded;
                }
            }
            let freed = self.give_up_all(slot, ReservationStatus::Refunded);
            return Ok(if release { freed } else { SeatChange::None });
        }
        Ok(SeatChange::None)
    }

    pub(crate) fn refund_failed(&mut self, refund: RefundId, reason: &str) -> Folded {
        let failed = self.refund(refund)?;
        failed.status = RefundStatus::Failed;
        let (payment, amount) = (failed.payment, failed.amount);
        self.add_refunded(payment, amount.saturating_neg());
        self.payments[payment].owe(amount, reason);
        self.payments[payment].write(|details| details.handouts.retain(|given| given.refund != Some(refund)));
        Ok(())
    }

    pub(crate) fn refunded_manually(
        &mut self,
        id: PaymentId,
        amount: i64,
        cash: Option<i64>,
        at: Timestamp,
    ) -> Folded {
        let slot = self.payments.slot(&id).ok_or_else(|| format!("there is no payment {id}"))?;
        self.add_refunded(slot, amount);
        let payment = &mut self.payments[slot];
        payment.settle_owed(amount);
        payment.write(|details| {
            details.refunded_manually = details.refunded_manually.saturating_add(amount);
            details.handouts.push(Handout { amount, cash, refund: None });
        });
        self.end_collection(id, RefundStatus::Completed, at);
        Ok(())
    }

    /// Appends a payment to the reservation's list.
    fn pays(&mut self, reservation: Slot, payment: Slot) {
        let mut last = &mut self.reservations[reservation].payments;
        while let Some(slot) = *last {
            last = &mut self.payments[slot].next;
        }
        *last = Some(payment);
    }

    /// Called when a payment ended without paying for the reservation. If the reservation is still held and
    /// no other payment is pending, its deadline applies again.
    pub(crate) fn counts_down_again(&mut self, slot: Slot) {
        let held = &self.reservations[slot];
        let open = self.payments_of(held).any(|p| p.is_open() && !p.unclaimed);
        if held.status == ReservationStatus::Reserved && !open {
            self.deadlines.insert((held.expires_at, slot));
        }
    }

    /// Returns the payment's reservation.
    pub(crate) fn captured(&mut self, payment: PaymentId, at: Timestamp) -> Folded<Slot> {
        let paid = self.payment(payment)?;
        paid.status = PaymentStatus::Completed;
        paid.settled_at = Some(at.into());
        paid.first.get_or_insert(First::Completed);
        paid.write(|details| (details.token, details.failure) = (None, None));
        Ok(paid.reservation)
    }

    pub(crate) fn start_refund(&mut self, back: &GivenBack, reason: &str, at: Timestamp) -> Folded {
        let GivenBack { refund: id, payment, amount } = *back;
        let payment = self.payments.slot(&payment).ok_or_else(|| format!("there is no payment {payment}"))?;
        let (reason, status, at) = (reason.into(), RefundStatus::Pending, at.into());
        let paid = &mut self.payments[payment];
        let cash = paid.handed_back(amount);
        if paid.method.is_at_counter() {
            let cash = paid.method.facts().is_cash.then_some(cash);
            paid.write(|details| details.handouts.push(Handout { amount, cash, refund: Some(id) }));
        }
        let (own, rounding) = (id.own(), amount.saturating_sub(cash));
        self.refunds.insert(Refund {
            own,
            payment,
            amount,
            rounding,
            reason,
            status,
            collection: None,
            at,
            updated_at: at,
        });
        self.add_refunded(payment, amount);
        self.payments[payment].cap_owed();
        Ok(())
    }

    pub(super) fn add_refunded(&mut self, payment: Slot, amount: i64) {
        let payment = &mut self.payments[payment];
        payment.refunded = payment.refunded.saturating_add(amount);
        payment.status = match payment.refunded {
            0 => PaymentStatus::Completed,
            all if all == payment.amount => PaymentStatus::Refunded,
            _ => PaymentStatus::PartiallyRefunded,
        };
    }

    pub(crate) fn payment(&mut self, id: PaymentId) -> Folded<&mut Payment> {
        self.payments.get_mut(&id).ok_or_else(|| format!("there is no payment {id}"))
    }

    pub(crate) fn refund(&mut self, id: RefundId) -> Folded<&mut Refund> {
        self.refunds.get_mut(&id).ok_or_else(|| format!("there is no refund {id}"))
    }
}
