//! Payments and refunds as the state stores them: without data of the whole journal, and with details only
//! if there are any.

use serde::{Deserialize, Serialize};
use types::{BookId, PaymentId, RefundId};

use crate::journal::snapshot::packed;
use crate::{Dispute, DisputeStatus, Handout, Method, Moment, Named, Reservation, Sales, Slot, WithId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStatus {
    Pending,
    Completed,
    Failed,
    Refunded,
    PartiallyRefunded,
}

/// The first result of a payment request. A repetition under the same key returns it again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FirstResult {
    Pending,
    Completed,
    Failed { reason: Box<str>, declined: bool },
}

#[derive(Clone, Debug)]
pub struct Payment {
    pub(crate) own: [u8; 10],
    pub(crate) reservation: Slot,
    /// The next payment of the same reservation.
    pub(crate) next: Option<Slot>,
    pub method: Method,
    pub status: PaymentStatus,
    /// The payment paid for nothing: its seats were gone, or another payment had paid for them.
    pub unclaimed: bool,
    /// The account that sold the seats to a guest also took the money.
    pub(super) is_taken_by_seller: bool,
    pub(crate) first: Option<First>,
    /// The value. [`Self::rounded`] returns the cash.
    pub amount: i64,
    /// What the customer got or will get back: refunds that have not failed, and manual refunds. In minor units.
    pub refunded: i64,
    pub started_at: Moment,
    pub updated_at: Moment,
    pub settled_at: Option<Moment>,
    /// Most settled payments have none.
    pub(crate) details: Option<Box<Details>>,
}

/// [`FirstResult`] without its reason, which is in [`Details::first`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum First {
    Pending,
    Completed,
    Failed { declined: bool },
}

/// What only few payments have.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Details {
    /// Removed when the outcome is known, because no charge follows.
    pub token: Option<Box<str>>,
    /// See [`Payment::other_book`].
    pub book: Option<BookId>,
    /// See [`Payment::reference`].
    pub reference: Option<Box<str>>,
    pub failure: Option<Box<str>>,
    pub is_declined: bool,
    /// The reason of the first failure.
    pub first: Option<Box<str>>,
    /// See [`Payment::owed`].
    pub owed: i64,
    /// The manual refunds, which are part of `refunded`.
    pub refunded_manually: i64,
    /// See [`Payment::transferred`].
    pub transferred: i64,
    pub dispute: Option<Dispute>,
    /// The smallest cash amount, if the payment is rounded.
    pub coin: Option<u32>,
    /// See [`crate::baskets::BasketEvent::CashRounded`].
    pub carry: u32,
    /// The manual refunds and the refunds of cash that are not reversed, oldest first.
    pub handouts: Vec<Handout>,
}

impl Named for Payment {
    type Id = PaymentId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

impl Payment {
    /// Whether the provider may still charge the payment.
    pub fn is_open(&self) -> bool {
        self.status == PaymentStatus::Pending
    }

    /// What the cinema keeps at present: neither refunded, owed nor transferred.
    pub fn remainder(&self) -> i64 {
        self.refundable().saturating_sub(self.owed())
    }

    /// What staff can refund: the remainder and what is owed.
    pub fn refundable(&self) -> i64 {
        self.amount.saturating_sub(self.refunded).saturating_sub(self.transferred())
    }

    /// The part that pays for another reservation since an exchange. It is refunded through that reservation.
    pub fn transferred(&self) -> i64 {
        self.details.as_ref().map_or(0, |details| details.transferred)
    }

    /// Money that belongs to the customer although no refund is under way, because the provider rejected it or
    /// nobody has handed out the cash. Staff refund it again or manually.
    pub fn owed(&self) -> i64 {
        self.details.as_ref().map_or(0, |details| details.owed)
    }

    /// What staff still have to return: the owed money that the customer has not got through a dispute.
    pub fn outstanding(&self) -> i64 {
        self.owed().saturating_sub(self.dispute().map_or(0, |dispute| dispute.charged_back)).max(0)
    }

    pub fn dispute(&self) -> Option<Dispute> {
        self.details.as_ref()?.dispute
    }

    pub fn dispute_status(&self) -> Option<DisputeStatus> {
        self.dispute().map(|dispute| dispute.status)
    }

    /// Whether the bank has returned the money after a dispute, or may still do so.
    pub(crate) fn is_disputed(&self) -> bool {
        matches!(self.dispute_status(), Some(DisputeStatus::Open | DisputeStatus::Lost))
    }

    /// The part of `refunded` that the provider knows.
    pub fn refunded_by_provider(&self) -> i64 {
        self.refunded.saturating_sub(self.details.as_ref().map_or(0, |details| details.refunded_manually))
    }

    /// The provider's token for the customer's card or account, until the outcome is known.
    pub fn token(&self) -> Option<&str> {
        self.details.as_ref()?.token.as_deref()
    }

    /// The book of the payment's gift card, if another cinema has issued the card.
    pub fn other_book(&self) -> Option<BookId> {
        self.details.as_ref()?.book
    }

    /// The provider's name for the payment, if the provider chooses its own ids. It never changes.
    pub fn reference(&self) -> Option<&str> {
        self.details.as_ref()?.reference.as_deref()
    }

    /// The reason why the payment failed, or why money is owed.
    pub fn failure(&self) -> Option<&str> {
        self.details.as_ref()?.failure.as_deref()
    }

    /// Whether the provider has declined the payment, at once or after the customer's action.
    pub(crate) fn is_declined(&self) -> bool {
        self.details.as_ref().is_some_and(|details| details.is_declined)
    }

    pub fn first(&self) -> Option<FirstResult> {
        Some(match self.first? {
            First::Pending => FirstResult::Pending,
            First::Completed => FirstResult::Completed,
            First::Failed { declined } => {
                let reason = self.details.as_ref().and_then(|details| details.first.clone());
                FirstResult::Failed { reason: reason.unwrap_or_default(), declined }
            }
        })
    }

    /// Changes the details, and frees their memory if none is left.
    pub(crate) fn write(&mut self, write: impl FnOnce(&mut Details)) {
        let mut details = self.details.take().unwrap_or_default();
        write(&mut details);
        self.details = Some(details).filter(|details| **details != Details::default());
    }

    /// Records that a refund of this amount did not take place.
    pub(crate) fn owe(&mut self, amount: i64, reason: &str) {
        self.write(|details| {
            details.owed = details.owed.saturating_add(amount);
            details.failure = Some(reason.into());
        });
    }

    /// A refund by staff first settles what is owed.
    pub(crate) fn settle_owed(&mut self, refund: i64) {
        self.set_owed(self.owed().saturating_sub(refund));
    }

    pub(crate) fn set_owed(&mut self, owed: i64) {
        if owed != self.owed() {
            self.write(|details| {
                details.owed = owed.max(0);
                if details.owed == 0 {
                    details.failure = None;
                }
            });
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RefundStatus {
    Pending,
    Completed,
    Failed,
}

#[derive(Clone, Debug)]
pub struct Refund {
    pub(crate) own: [u8; 10],
    pub(crate) payment: Slot,
    /// The value. [`Self::cash`] returns what the customer gets.
    pub amount: i64,
    /// What the cinema gains by rounding the cash.
    pub rounding: i64,
    pub reason: Box<str>,
    /// `Failed` if the amount became owed, which includes cash that nobody handed out.
    pub status: RefundStatus,
    /// Only for such cash: `Pending` until it is handed out, `Failed` if another refund has replaced this one.
    pub(super) collection: Option<RefundStatus>,
    pub at: Moment,
    pub updated_at: Moment,
}

impl Named for Refund {
    type Id = RefundId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

impl Refund {
    /// Whether the refund was one of cash that nobody handed out.
    pub fn is_owed_cash(&self) -> bool {
        self.collection.is_some()
    }

    /// The status from the customer's view, in which owed cash has not failed.
    pub fn shown_status(&self) -> RefundStatus {
        self.collection.unwrap_or(self.status)
    }

    /// Whether the refund is still pending.
    pub fn is_open(&self) -> bool {
        self.status == RefundStatus::Pending
    }
}

impl Sales {
    /// Oldest first.
    pub fn payments_of(&self, reservation: &Reservation) -> impl Iterator<Item = WithId<'_, Payment>> {
        let slots = std::iter::successors(reservation.payments, |slot| self.payments[*slot].next);
        slots.map(|slot| self.payments.at(slot))
    }

    /// The reservation that a payment is for.
    pub fn reservation_of(&self, payment: &Payment) -> WithId<'_, Reservation> {
        self.reservations.at(payment.reservation)
    }

    /// The book that settles a payment by gift card and its refunds. It never changes.
    pub fn book_of(&self, payment: &Payment) -> BookId {
        payment.other_book().unwrap_or_else(|| self.heading.cinema.book())
    }

    /// The payment that a refund belongs to.
    pub fn payment_of(&self, refund: &Refund) -> WithId<'_, Payment> {
        self.payments.at(refund.payment)
    }
}

packed!(struct Payment {
    own, reservation, next, method, status, unclaimed, is_taken_by_seller, first, amount, refunded,
    started_at, updated_at, settled_at, details,
});
packed!(struct Refund { own, payment, amount, rounding, reason, status, collection, at, updated_at });
packed!(enum PaymentStatus);
packed!(enum First { Pending, Completed, Failed { declined } });
packed!(struct Details {
    token, book, reference, failure, is_declined, first, owed, refunded_manually, transferred, dispute,
    coin, carry, handouts,
});
packed!(enum RefundStatus);
