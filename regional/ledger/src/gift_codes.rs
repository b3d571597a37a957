//! The balances of gift cards and vouchers in a book.

use std::collections::{BTreeMap, BTreeSet};

use domain::gift_book::{BookEvent, CodeDigest, GiftBook, PaidWith, Worth};
use jiff::Timestamp;
use types::{GiftCodeId, PaymentId, RedemptionId, RefundId};

#[derive(Default)]
pub(super) struct BookLedger {
    left: BTreeMap<GiftCodeId, i64>,
    pub issued: BTreeMap<GiftCodeId, Worth>,
    /// The cards of other systems, by their numbers.
    imported: BTreeMap<CodeDigest, GiftCodeId>,
    blocked: BTreeSet<GiftCodeId>,
    /// For a payment that was taken, the card and the amount that was not put back.
    pub payments: BTreeMap<PaymentId, Option<(GiftCodeId, i64)>>,
    /// The debits and uses as they were made.
    pub taken: BTreeMap<PaymentId, (GiftCodeId, i64)>,
    pub redeemed: BTreeMap<RedemptionId, GiftCodeId>,
    refunds: BTreeSet<RefundId>,
    /// The voucher, until the use is released.
    pub uses: BTreeMap<RedemptionId, Option<GiftCodeId>>,
    /// The most uses that a voucher has after its last day, and their end.
    extensions: BTreeMap<GiftCodeId, (i64, Timestamp)>,
    /// The redemptions that took such a use.
    late_uses: BTreeSet<RedemptionId>,
}

impl BookLedger {
    /// Returns whether the event is possible: it happens for the first time, and overdraws nothing.
    pub fn book_event(&mut self, event: &BookEvent, at: Timestamp) -> bool {
        match *event {
            BookEvent::Opened { .. } => self.left.is_empty(),
            BookEvent::Issued(issue) => {
                let left = match issue.worth {
                    Worth::GiftCard { amount, .. } => amount,
                    Worth::Voucher { uses, .. } => uses.into(),
                };
                self.issued.insert(issue.id, issue.worth);
                self.left.insert(issue.id, left).is_none()
            }
            BookEvent::Imported(card) => {
                let worth = |amount| Worth::GiftCard { amount, paid_with: PaidWith::Invoice };
                let issued = self.issued.insert(card.id, worth(card.balance));
                let left = self.left.insert(card.id, card.balance);
                // A second import must not fill a card again.
                let is_unspent = issued == left.map(worth) && !self.blocked.contains(&card.id);
                self.imported.insert(card.number, card.id) == left.map(|_| card.id)
                    && is_unspent
                    && card.balance >= 0
            }
            BookEvent::CodeAdded { id, .. } => self.left.contains_key(&id),
            BookEvent::Blocked { id } => self.blocked.insert(id),
            BookEvent::SaleReversed { id, amount, paid_with } => {
                self.blocked.insert(id);
                self.issued.get(&id) == Some(&Worth::GiftCard { amount: amount.amount, paid_with })
                    && !self.imported.values().any(|card| *card == id)
                    && self.change(id, amount.amount.saturating_neg())
            }
            BookEvent::Taken { payment, card, amount } => {
                self.taken.insert(payment, (card, amount));
                self.payments.insert(payment, Some((card, amount))).is_none()
                    && matches!(self.issued.get(&card), Some(Worth::GiftCard { .. }))
                    && self.spend(card, amount)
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
                self.redeemed.insert(redemption, voucher);
                self.uses.insert(redemption, Some(voucher)).is_none()
                    && self.spend(voucher, 1)
                    && self.is_in_time(redemption, voucher, at)
            }
            BookEvent::Released { redemption } => match self.uses.insert(redemption, None) {
                Some(Some(voucher)) => {
                    let is_late = self.late_uses.contains(&redemption);
                    self.extensions.entry(voucher).and_modify(|(uses, _)| *uses += i64::from(is_late));
                    self.change(voucher, 1)
                }
                Some(None) => false,
                None => true,
            },
            BookEvent::Restored { redemption, until } => {
                let Some(Some(voucher)) = self.uses.insert(redemption, None) else { return false };
                let extension = self.extensions.entry(voucher).or_insert((0, until));
                *extension = (extension.0 + 1, until);
                self.change(voucher, 1)
            }
        }
    }

    /// After its last day, a voucher has only the uses that were restored.
    fn is_in_time(&mut self, redemption: RedemptionId, voucher: GiftCodeId, at: Timestamp) -> bool {
        if !matches!(self.issued.get(&voucher), Some(Worth::Voucher { valid_until: Some(end), .. }) if *end <= at)
        {
            return true;
        }
        self.late_uses.insert(redemption);
        self.extensions.get_mut(&voucher).is_some_and(|(uses, until)| {
            *uses -= 1;
            *uses >= 0 && at < *until
        })
    }

    /// Whether the fold has the same balances.
    pub fn agrees_with(&self, book: &GiftBook) -> bool {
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
