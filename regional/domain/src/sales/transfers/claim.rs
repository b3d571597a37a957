//! Compares the two journals of an exchange.

use types::{JournalBound, JournalId, PaymentId, ReservationId};

use super::decide::payment_id;
use crate::{PaymentStatus, RefundStatus, Sales};

/// What the journal of the new show states about a decided exchange. `marquee verify` compares it with the old show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TransferClaim {
    pub old_show: JournalId,
    payment: PaymentId,
    /// The amount without completed refunds. `None`: the payment failed.
    rest: Option<i64>,
}

impl TransferClaim {
    pub fn all_of(sales: &Sales) -> Vec<Self> {
        let claims = sales.exchanges.trade_ins.iter().filter_map(|(own, trade_in)| {
            let payment = sales
                .payments
                .get(&payment_id(ReservationId::within(sales.id(), *own)))
                .filter(|payment| !payment.is_open())?;
            let refunds = sales.refunds.values().filter(|refund| {
                refund.status == RefundStatus::Completed && sales.payment_of(refund).id == payment.id
            });
            let rest = refunds.map(|refund| refund.amount).fold(payment.amount, i64::saturating_sub);
            Some(Self {
                old_show: trade_in.reservation.journal(),
                payment: payment.id,
                rest: (payment.status != PaymentStatus::Failed).then_some(rest),
            })
        });
        claims.collect()
    }

    /// `old` must have been read after the new show, so it may contain further refunds.
    pub fn holds(self, old: &Sales) -> bool {
        match (old.exchanges.transfers.get(&self.payment), self.rest) {
            (Some(None), None) => true,
            (Some(Some(shares)), Some(rest)) => {
                shares.iter().map(|share| share.amount).fold(0, i64::saturating_add) <= rest
            }
            _ => false,
        }
    }
}
