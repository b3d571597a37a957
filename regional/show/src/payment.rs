//! Payments and refunds as the state stores them: without data of the whole show, and with details only
//! if there are any.

use common::{PaymentId, RefundId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::moment::Moment;
use super::slab::{Named, Slot};

/// How a reservation is paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Method {
    Card,
    Online,
    Cash,
    GiftCard,
    /// The value of tickets that were given back in an exchange. Clients cannot choose it. No money enters or leaves
    /// the cinema with such a payment or its refunds; the payments of the old tickets count instead.
    Exchange,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStatus {
    Pending,
    Completed,
    Failed,
    Refunded,
    PartiallyRefunded,
}

/// The state of a customer's request to the bank to reverse a payment. `won` and `lost` are from the cinema's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DisputeStatus {
    Open,
    Won,
    Lost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    pub status: DisputeStatus,
    /// What the bank has returned to the customer for good, in minor units.
    pub charged_back: i64,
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
    pub(super) own: [u8; 10],
    pub(super) reservation: Slot,
    /// The next payment of the same reservation.
    pub(super) next: Option<Slot>,
    pub method: Method,
    pub status: PaymentStatus,
    /// The payment paid for nothing: its seats were gone, or another payment had paid for them.
    pub unclaimed: bool,
    pub(super) first: Option<First>,
    pub amount: i64,
    /// What the customer got or will get back: refunds that have not failed, and manual refunds. In minor units.
    pub refunded: i64,
    pub started_at: Moment,
    pub updated_at: Moment,
    pub settled_at: Option<Moment>,
    /// Most settled payments have none.
    pub(super) details: Option<Box<Details>>,
}

/// [`FirstResult`] without its reason, which is in [`Details::first`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum First {
    Pending,
    Completed,
    Failed { declined: bool },
}

/// What only few payments have.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Details {
    /// Removed when the outcome is known, because no charge follows.
    pub token: Option<Box<str>>,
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
}

impl Named for Payment {
    type Id = PaymentId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

impl Payment {
    /// The initial state, before any reply of the provider.
    pub(super) fn begun(
        own: [u8; 10],
        reservation: Slot,
        method: Method,
        amount: i64,
        at: Timestamp,
    ) -> Self {
        Self {
            own,
            reservation,
            next: None,
            method,
            status: PaymentStatus::Pending,
            unclaimed: false,
            first: None,
            amount,
            refunded: 0,
            started_at: at.into(),
            updated_at: at.into(),
            settled_at: None,
            details: None,
        }
    }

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

    /// Money that belongs to the customer although no refund is under way, because the provider rejected it. Staff
    /// refund it again or manually.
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
    pub(super) fn is_disputed(&self) -> bool {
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

    /// The provider's name for the payment, if the provider chooses its own ids. It never changes.
    pub fn reference(&self) -> Option<&str> {
        self.details.as_ref()?.reference.as_deref()
    }

    /// The reason why the payment failed, or why money is owed.
    pub fn failure(&self) -> Option<&str> {
        self.details.as_ref()?.failure.as_deref()
    }

    /// Whether the provider has declined the payment, at once or after the customer's action.
    pub(super) fn is_declined(&self) -> bool {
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
    pub(super) fn write(&mut self, write: impl FnOnce(&mut Details)) {
        let mut details = self.details.take().unwrap_or_default();
        write(&mut details);
        self.details = Some(details).filter(|details| **details != Details::default());
    }

    /// Records that the provider rejected a refund of this amount.
    pub(super) fn owe(&mut self, amount: i64, reason: &str) {
        self.write(|details| {
            details.owed = details.owed.saturating_add(amount);
            details.failure = Some(reason.into());
        });
    }

    /// A refund by staff first settles what is owed.
    pub(super) fn settle_owed(&mut self, refund: i64) {
        self.set_owed(self.owed().saturating_sub(refund));
    }

    /// Not more can be owed than what was not refunded. Matters only for journals from before money was owed.
    pub(super) fn cap_owed(&mut self) {
        self.set_owed(self.owed().min(self.refundable()));
    }

    fn set_owed(&mut self, owed: i64) {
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RefundStatus {
    Pending,
    Completed,
    Failed,
}

#[derive(Clone, Debug)]
pub struct Refund {
    pub(super) own: [u8; 10],
    pub(super) payment: Slot,
    pub amount: i64,
    pub reason: Box<str>,
    pub status: RefundStatus,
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
    /// Whether the refund is still pending.
    pub fn is_open(&self) -> bool {
        self.status == RefundStatus::Pending
    }
}
