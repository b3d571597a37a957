//! Checks of gift cards and vouchers: a second reading of their events, which shares no code with their folds, and the
//! comparison of a book with the shows that use it.

use std::collections::{BTreeMap, BTreeSet};

use common::{GiftCodeId, PaymentId, RedemptionId, RefundId};

use crate::book::{Book, BookEvent, Debit, VoucherUse, Worth};
use crate::vouchers::{RedemptionStatus, VoucherEvent};
use crate::{Method, PaymentStatus, RefundStatus, Show};

#[derive(Default)]
pub(super) struct BookLedger {
    left: BTreeMap<GiftCodeId, i64>,
    blocked: BTreeSet<GiftCodeId>,
    /// For a payment that was taken, the card and the amount that was not put back.
    payments: BTreeMap<PaymentId, Option<(GiftCodeId, i64)>>,
    refunds: BTreeSet<RefundId>,
    /// The voucher, until the use is released.
    uses: BTreeMap<RedemptionId, Option<GiftCodeId>>,
    /// In a show's journal: the number of each redemption's last step.
    steps: BTreeMap<RedemptionId, u8>,
}

impl BookLedger {
    /// Returns whether the event is possible: it happens for the first time, and overdraws nothing.
    pub fn book_event(&mut self, event: &BookEvent) -> bool {
        match *event {
            BookEvent::Opened { .. } => self.left.is_empty(),
            BookEvent::Issued(issue) => match issue.worth {
                Worth::GiftCard { amount, .. } => self.left.insert(issue.id, amount).is_none(),
                Worth::Voucher { uses, .. } => self.left.insert(issue.id, uses.into()).is_none(),
            },
            BookEvent::CodeAdded { id, .. } => self.left.contains_key(&id),
            BookEvent::Blocked { id } => self.blocked.insert(id),
            BookEvent::Taken { payment, card, amount } => {
                self.payments.insert(payment, Some((card, amount))).is_none() && self.spend(card, amount)
            }
            BookEvent::Voided { payment, .. } => self.payments.insert(payment, None).is_none(),
            BookEvent::PutBack { refund, payment, amount } => match self.payments.get(&payment).copied() {
                Some(Some((card, rest))) if (1..=rest).contains(&amount) => {
                    self.payments.insert(payment, Some((card, rest - amount)));
                    self.refunds.insert(refund) && self.change(card, amount)
                }
                _ => false,
            },
            BookEvent::Redeemed { redemption, voucher } => {
                self.uses.insert(redemption, Some(voucher)).is_none() && self.spend(voucher, 1)
            }
            BookEvent::Released { redemption } => match self.uses.insert(redemption, None) {
                Some(voucher) => voucher.is_some_and(|voucher| self.change(voucher, 1)),
                None => true,
            },
        }
    }

    /// Returns whether the event is the next step of its redemption.
    pub fn voucher_event(&mut self, event: &VoucherEvent) -> bool {
        let (id, step) = match *event {
            VoucherEvent::Requested { id, .. } => (id, 1),
            VoucherEvent::Applied { id, .. } | VoucherEvent::Dropped { id } => (id, 2),
            VoucherEvent::Returned { id } => (id, 3),
        };
        self.steps.insert(id, step).unwrap_or(0) + 1 == step
    }

    /// Whether the fold has the same balances.
    pub fn agrees_with(&self, book: &Book) -> bool {
        book.codes.iter().map(|(id, code)| (id, &code.left)).eq(&self.left)
    }

    fn spend(&mut self, id: GiftCodeId, amount: i64) -> bool {
        amount > 0 && !self.blocked.contains(&id) && self.change(id, -amount)
    }

    fn change(&mut self, id: GiftCodeId, amount: i64) -> bool {
        let Some(left) = self.left.get_mut(&id) else { return false };
        *left = left.saturating_add(amount);
        *left >= 0
    }
}

/// What a show's journal states about its cinema's book.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Claim {
    Payment { id: PaymentId, status: PaymentStatus, amount: i64 },
    Refund { id: RefundId, status: RefundStatus, amount: i64 },
    Redemption { id: RedemptionId, status: RedemptionStatus },
}

impl Claim {
    pub fn all_of(show: &Show) -> Vec<Self> {
        let payments = show.payments.values().filter(|p| p.method == Method::GiftCard && p.amount > 0);
        let refunds = show.refunds.values().filter(|r| show.payment_of(r).method == Method::GiftCard);
        payments
            .map(|p| Self::Payment { id: p.id, status: p.status, amount: p.amount })
            .chain(refunds.map(|r| Self::Refund { id: r.id, status: r.status, amount: r.amount }))
            .chain(show.redemptions.iter().map(|(id, r)| Self::Redemption { id: *id, status: r.status }))
            .collect()
    }

    /// Whether the book agrees. It must have been read after the show, and may be ahead of it.
    pub fn holds(self, book: &Book) -> bool {
        match self {
            Self::Payment { id, status, amount } => match book.debits.get(&id) {
                Some(Debit::Taken { amount: taken, .. }) => {
                    *taken == amount && status != PaymentStatus::Failed
                }
                _ => matches!(status, PaymentStatus::Pending | PaymentStatus::Failed),
            },
            Self::Refund { id, status, amount } => match book.refunds.get(&id) {
                Some(put_back) => *put_back == amount && status != RefundStatus::Failed,
                None => status != RefundStatus::Completed,
            },
            Self::Redemption { id, status } => match book.uses.get(&id) {
                Some(VoucherUse::Taken(_)) => status != RedemptionStatus::Returned,
                Some(VoucherUse::Returned) => true,
                Some(VoucherUse::Voided) | None => !matches!(status, RedemptionStatus::Applied { .. }),
            },
        }
    }
}
