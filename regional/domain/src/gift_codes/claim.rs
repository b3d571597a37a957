//! The comparison of a book of gift cards and vouchers with the shows that use it.

use std::collections::BTreeMap;

use types::{PaymentId, RedemptionId, RefundId, ReservationId, ShowId};

use super::book::{Book, Debit, VoucherUse, Worth};
use super::vouchers::RedemptionStatus;
use crate::gift_orders::{Card, Milestone};
use crate::{Method, PaymentStatus, RefundStatus, ReservationStatus, Show};

/// What a show's journal states about a book.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Claim {
    Payment { id: PaymentId, status: PaymentStatus, amount: i64 },
    Refund { id: RefundId, status: RefundStatus, amount: i64 },
    Redemption { id: RedemptionId, status: RedemptionStatus },
    GiftOrder { id: ReservationId, status: ReservationStatus, card: Card, is_issued: bool },
}

impl Claim {
    pub fn all_of(show: &Show) -> Vec<Self> {
        let payments = show.payments.values().filter(|p| p.method == Method::GiftCard && p.amount > 0);
        let refunds = show.refunds.values().filter(|r| show.payment_of(r).method == Method::GiftCard);
        payments
            .map(|p| Self::Payment { id: p.id, status: p.status, amount: p.amount })
            .chain(refunds.map(|r| Self::Refund { id: r.id, status: r.status, amount: r.amount }))
            .chain(show.redemptions.values().map(|r| Self::Redemption { id: r.taken_as, status: r.status }))
            .chain(show.baskets.gifts.orders.iter().map(|(id, gift)| Self::GiftOrder {
                id: *id,
                status: show.reservations[id].status,
                card: gift.card,
                is_issued: gift.reached.contains(&Milestone::Issued),
            }))
            .collect()
    }

    /// The show's claims, by the book that each is about.
    pub fn by_book(show: &Show) -> BTreeMap<ShowId, Vec<Self>> {
        let mut books = BTreeMap::<_, Vec<_>>::new();
        for claim in Self::all_of(show) {
            let book = match claim {
                Self::Payment { id, .. } => show.book_of(&show.payments[&id]),
                Self::Refund { id, .. } => show.book_of(&show.payment_of(&show.refunds[&id])),
                Self::Redemption { .. } | Self::GiftOrder { .. } => show.plan.facts.cinema.book(),
            };
            books.entry(book).or_default().push(claim);
        }
        books
    }

    /// Whether the book agrees. It must have been read after the show, and may be ahead of it.
    pub fn holds(self, book: &Book) -> bool {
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
