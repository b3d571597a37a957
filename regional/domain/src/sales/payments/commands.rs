//! The commands about payments and refunds.

use types::{PaymentId, RefundId, ReservationId};

use crate::{Dispute, Method, OrderedItem};

#[derive(Clone, Debug)]
pub struct StartPayment {
    pub id: PaymentId,
    pub reservation: ReservationId,
    pub method: Method,
    /// Not needed for cash or if there is nothing to pay.
    pub token: Option<String>,
    /// The most that the means of payment can pay, such as the balance of a gift card. It never comes from a client.
    pub limit: Option<i64>,
    /// Generates the tickets' ids if the payment completes immediately, without a provider: cash, or an
    /// amount of zero.
    pub chance: u32,
}

/// The outcome of a payment, as far as it is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The provider has created its record of the payment under this reference, and has moved no money.
    Prepared {
        reference: String,
    },
    /// The provider cannot charge without a reference, and the sender saw none. The payment fails, unless a reference
    /// was committed in the meantime.
    NotPrepared {
        reason: String,
    },
    Completed,
    Pending,
    /// The customer has disputed the captured payment, or the dispute has changed.
    Disputed(Dispute),
    /// No money was charged, and none will be.
    Failed {
        reason: String,
        declined: bool,
    },
}

#[derive(Clone, Debug)]
pub struct NewRefund {
    pub id: RefundId,
    pub payment: PaymentId,
    /// In minor units. `None`: the whole remainder, or what is left of the named lines if that is less.
    pub amount: Option<i64>,
    pub reason: String,
    pub lines: NamedLines,
}

/// What a refund is for. The customer keeps it. A refund that names nothing is goodwill for the whole order.
#[derive(Clone, Debug, Default)]
pub struct NamedLines {
    /// Tickets, with their fees.
    pub seats: Vec<String>,
    pub items: Vec<OrderedItem>,
}

/// Staff have returned owed money.
#[derive(Clone, Debug)]
pub struct ManualRefund {
    pub payment: PaymentId,
    /// In minor units. `None`: all that is owed.
    pub amount: Option<i64>,
    /// How the customer got the money.
    pub reason: String,
    /// The money leaves the caller's drawer. It always does if the payment was in cash.
    pub in_cash: bool,
}

/// The last handout of a payment did not take place, so its money is owed.
#[derive(Clone, Debug)]
pub struct ReverseHandout {
    pub payment: PaymentId,
    pub by_manager: bool,
}
