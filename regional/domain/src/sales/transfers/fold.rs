//! Folds the events of exchanges.

use types::{PaymentId, RefundId, ReservationId, UserId};

use super::events::{Share, TradeIn};
use crate::{EventFacts, Folded, Method, Sales};

impl Sales {
    pub(crate) fn exchange_started(&mut self, reservation: ReservationId, trade_in: &TradeIn) {
        if let Some(order) = self.reservations.get_mut(&reservation).and_then(|new| new.order.as_mut()) {
            order.take_over_rounding(trade_in.tax_rounding);
        }
        self.exchanges.trade_ins.insert(reservation.own(), trade_in.clone());
    }

    pub(crate) fn exchange_declined(&mut self, payment: PaymentId) {
        self.exchanges.transfers.insert(payment, None);
    }

    pub(crate) fn exchanged(
        &mut self,
        reservation: ReservationId,
        successor: ReservationId,
        payment: PaymentId,
        shares: &[Share],
    ) -> Folded {
        self.exchanges.successors.insert(reservation.own(), successor);
        self.exchanges.transfers.insert(payment, Some(shares.to_vec()));
        for share in shares {
            self.add_transferred(share.payment, share.amount)?;
        }
        Ok(())
    }

    pub(crate) fn transfer_returned(
        &mut self,
        payment: PaymentId,
        refund: RefundId,
        shares: &[Share],
    ) -> Folded {
        self.exchanges.put_back.insert(refund);
        for share in shares {
            let mut transferred = self.exchanges.transfers.get_mut(&payment).into_iter().flatten().flatten();
            let rest = transferred
                .find(|rest| rest.payment == share.payment)
                .ok_or_else(|| format!("nothing was transferred to {payment}"))?;
            rest.amount = rest.amount.saturating_sub(share.amount);
            self.add_transferred(share.payment, share.amount.saturating_neg())?;
        }
        Ok(())
    }

    /// Called after every event.
    pub(crate) fn record_refund_of_exchange(&mut self, event: &EventFacts, by: Option<UserId>) {
        if let Some(id) = event.started_refund()
            && self.refunds.get(&id).is_some_and(|refund| self.payment_of(&refund).method == Method::Exchange)
        {
            self.exchanges.refunded_by.insert(id, by);
        }
    }

    fn add_transferred(&mut self, id: PaymentId, amount: i64) -> Folded {
        self.payment(id)?.write(|details| details.transferred = details.transferred.saturating_add(amount));
        Ok(())
    }
}
