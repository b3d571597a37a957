//! The comparison of a book of gift cards and vouchers with the journals that use it.

use std::collections::BTreeMap;

use types::{BookId, PaymentId, RedemptionId, RefundId, ReservationId};

use super::{Debit, VoucherUse, Worth};
use crate::gift_orders::Card;
use crate::vouchers::RedemptionStatus;
use crate::{GiftBook, JournalState, Method, PaymentStatus, RefundStatus, ReservationStatus};

/// What a show or a day states about a book.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Claim {
    Payment { id: PaymentId, status: PaymentStatus, amount: i64 },
    Refund { id: RefundId, status: RefundStatus, amount: i64 },
    Redemption { id: RedemptionId, status: RedemptionStatus },
    GiftOrder { id: ReservationId, status: ReservationStatus, card: Card, is_issued: bool },
}

impl Claim {
    pub fn all_of(journal: &JournalState) -> Vec<Self> {
        let Some(sales) = journal.sales() else { return Vec::new() };
        let payments = sales.payments.values().filter(|p| p.method == Method::GiftCard && p.amount > 0);
        let refunds = sales.refunds.values().filter(|r| sales.payment_of(r).method == Method::GiftCard);
        payments
            .map(|p| Self::Payment { id: p.id, status: p.status, amount: p.amount })
            .chain(refunds.map(|r| Self::Refund { id: r.id, status: r.status, amount: r.amount }))
            .chain(journal.claims())
            .collect()
    }

    /// The journal's claims, by the book that each is about.
    pub fn by_book(journal: &JournalState) -> BTreeMap<BookId, Vec<Self>> {
        let mut books = BTreeMap::<_, Vec<_>>::new();
        let Some(sales) = journal.sales() else { return books };
        for claim in Self::all_of(journal) {
            let book = match claim {
                Self::Payment { id, .. } => sales.book_of(&sales.payments[&id]),
                Self::Refund { id, .. } => sales.book_of(&sales.payment_of(&sales.refunds[&id])),
                Self::Redemption { .. } | Self::GiftOrder { .. } => sales.heading.cinema.book(),
            };
            books.entry(book).or_default().push(claim);
        }
        books
    }

    /// Whether the book agrees. It must have been read after the show, and may be ahead of it.
    pub fn holds(self, book: &GiftBook) -> bool {
        match self {
            Self::GiftOrder { id, status, card, is_issued } => match book.find(card.digest) {
                Some(code) => {
                    (code.id, code.order) == (card.id, Some(id))
                        && matches!(code.worth, Worth::GiftCard { amount, .. } if amount == card.amount.amount)
                        && status != ReservationStatus::Expired
                        && (status != ReservationStatus::Refunded || code.is_reversed)
                }
                None => !is_issued && status != ReservationStatus::Refunded,
            },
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
                Some(VoucherUse::Voided) | None => {
                    !matches!(status, RedemptionStatus::Applied { .. } | RedemptionStatus::Passed)
                }
            },
        }
    }
}
