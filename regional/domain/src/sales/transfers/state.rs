//! What a journal remembers of its exchanges.

use std::collections::{BTreeMap, BTreeSet};

use types::{JournalId, PaymentId, RefundId, ReservationId, UserId};

use super::decide::PutBack;
use super::events::{Share, TradeIn};
use crate::journal::snapshot::packed;
use crate::{Reservation, Sales};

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

impl Sales {
    /// The tickets that the reservation replaces.
    pub fn trade_in(&self, reservation: &Reservation) -> Option<&TradeIn> {
        self.exchanges.trade_ins.get(&reservation.own)
    }

    /// The reservation for which tickets of this one were exchanged last.
    pub fn successor(&self, reservation: &Reservation) -> Option<ReservationId> {
        self.exchanges.successors.get(&reservation.own).copied()
    }

    /// Whether the transfer to this payment has succeeded. `None`: it is not decided.
    pub fn has_transferred(&self, payment: PaymentId) -> Option<bool> {
        self.exchanges.transfers.get(&payment).map(Option::is_some)
    }

    /// The old show and the command for it, if this is a refund of the payment of an exchange.
    pub fn put_back_for(&self, id: RefundId) -> Option<(JournalId, PutBack)> {
        let (refund, by) = (self.refunds.get(&id)?, *self.exchanges.refunded_by.get(&id)?);
        let payment = self.payment_of(&refund);
        let old = self.trade_in(&self.reservation_of(&payment))?.reservation;
        Some((old.journal(), PutBack { payment: payment.id, refund: id, amount: refund.amount, by }))
    }
}

packed!(struct Exchanges { trade_ins, successors, transfers, put_back, refunded_by });
