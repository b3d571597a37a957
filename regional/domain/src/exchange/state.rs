//! What a show remembers of its exchanges.

use std::collections::{BTreeMap, BTreeSet};

use types::{PaymentId, RefundId, ReservationId, ShowId, UserId};

use super::commands::{PutBack, Take};
use super::events::{Share, TradeIn};
use crate::gift_codes::carry;
use crate::snapshot::packed;
use crate::{Method, Reservation, Show};

/// Few reservations take part in an exchange, so their data is stored beside them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Exchanges {
    pub(super) trade_ins: BTreeMap<[u8; 10], TradeIn>,
    pub(super) successors: BTreeMap<[u8; 10], ReservationId>,
    /// What remains transferred to each payment of a successor. `None`: declined.
    pub(super) transfers: BTreeMap<PaymentId, Option<Vec<Share>>>,
    pub(super) put_back: BTreeSet<RefundId>,
    /// Who caused each refund of a payment with old tickets.
    pub(super) refunded_by: BTreeMap<RefundId, Option<UserId>>,
}

impl Show {
    /// The tickets that the reservation replaces.
    pub fn trade_in(&self, reservation: &Reservation) -> Option<&TradeIn> {
        self.exchanges.trade_ins.get(&reservation.own)
    }

    /// The reservation for which tickets of this one were exchanged last.
    pub fn successor(&self, reservation: &Reservation) -> Option<ReservationId> {
        self.exchanges.successors.get(&reservation.own).copied()
    }

    /// Whether the [`Take`] for this payment has succeeded. `None`: it is not decided.
    pub fn has_transferred(&self, payment: PaymentId) -> Option<bool> {
        self.exchanges.transfers.get(&payment).map(Option::is_some)
    }

    /// The command for the old show, if this is the pending payment of an exchange.
    pub fn take_for(&self, id: PaymentId) -> Option<Take> {
        let payment = self.payments.get(&id).filter(|p| p.method == Method::Exchange && p.is_open())?;
        let successor = self.reservation_of(&payment);
        Some(Take {
            trade_in: self.trade_in(&successor)?.clone(),
            successor: successor.id,
            payment: id,
            amount: payment.amount,
            at: payment.started_at.time(),
            vouchers: carry::borrowed(self, successor.id),
        })
    }

    /// The old show and the command for it, if this is a refund of the payment of an exchange.
    pub fn put_back_for(&self, id: RefundId) -> Option<(ShowId, PutBack)> {
        let (refund, by) = (self.refunds.get(&id)?, *self.exchanges.refunded_by.get(&id)?);
        let payment = self.payment_of(&refund);
        let old = self.trade_in(&self.reservation_of(&payment))?.reservation;
        Some((old.show(), PutBack { payment: payment.id, refund: id, amount: refund.amount, by }))
    }
}

packed!(struct Exchanges { trade_ins, successors, transfers, put_back, refunded_by });
