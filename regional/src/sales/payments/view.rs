//! Payments and refunds as the API represents them.

use anyhow::Context;
use common::{JournalId, Money, PaymentId, RefundId, ReservationId, clock};
use domain::work::payment_deadline;
use domain::{
    DisputeStatus, FirstResult, Method, Moment, Payment, PaymentStatus, Refund, RefundStatus, Sales, WithId,
};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::sales::list::named;

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct PaymentView {
    pub id: PaymentId,
    pub reservation_id: ReservationId,
    pub show_id: JournalId,
    pub method: Method,
    pub status: PaymentStatus,
    pub amount: Money,
    /// What rounding to the smallest coin has added to a payment in cash. It is part of `amount`.
    pub rounding: Money,
    pub refunded: Money,
    /// What the payment provider did not refund, or cash that nobody has handed out. Staff return it.
    pub owed: Money,
    /// Present and `true` if a manual refund or a refund of cash can be reversed. Lists over several reservations omit it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub reversible: bool,
    /// Set if the customer has asked the bank to reverse the payment.
    pub dispute: Option<DisputeStatus>,
    /// Why the payment failed, or why money is owed.
    pub reason: Option<String>,
    pub created_at: Timestamp,
    /// The last change of the payment or of one of its refunds.
    pub updated_at: Timestamp,
    pub settled_at: Option<Timestamp>,
    /// What the customer must do to continue a pending payment. Only the responses to creating and to refreshing a
    /// payment contain it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub action: Option<PaymentAction>,
}

impl PaymentView {
    pub fn of(sales: &Sales, payment: WithId<'_, Payment>) -> Self {
        let rounded = payment.rounded();
        Self {
            id: payment.id,
            reservation_id: sales.reservation_of(&payment).id,
            show_id: sales.id(),
            method: payment.method,
            status: payment.status,
            amount: sales.money(rounded.amount),
            rounding: sales.money(rounded.rounding),
            refunded: sales.money(rounded.refunded),
            owed: sales.money(rounded.owed),
            reversible: payment.last_handout().is_some(),
            dispute: payment.dispute_status(),
            reason: payment.failure().map(str::to_owned),
            created_at: payment.started_at.time(),
            updated_at: payment.updated_at.time(),
            settled_at: payment.settled_at.map(Moment::time),
            action: None,
        }
    }

    /// Builds the view from the payment's row in the read model and the show's currency.
    pub fn stored(row: &Row) -> anyhow::Result<Self> {
        let journal = JournalId(row.get("show_id"));
        let currency = row.get::<_, &str>("currency").parse()?;
        let money = |column: &str| Money::new(row.get(column), currency);
        Ok(Self {
            id: PaymentId::of(journal, row.get("own")).context("an id has the wrong length")?,
            reservation_id: ReservationId::of(journal, row.get("reservation"))
                .context("an id has the wrong length")?,
            show_id: journal,
            method: named(row.get("method"))?,
            status: named(row.get("status"))?,
            amount: money("amount"),
            rounding: money("rounding"),
            refunded: money("refunded"),
            owed: money("owed"),
            reversible: false,
            dispute: row.get::<_, Option<&str>>("dispute").map(named).transpose()?,
            reason: row.get("reason"),
            created_at: row.get("created_at"),
            updated_at: row.get("updated_at"),
            settled_at: row.get("settled_at"),
            action: None,
        })
    }

    /// The payment as it was in the first response, whatever happened later.
    pub fn first(sales: &Sales, payment: WithId<'_, Payment>, first: &FirstResult) -> Self {
        let status = match first {
            FirstResult::Pending => PaymentStatus::Pending,
            FirstResult::Completed => PaymentStatus::Completed,
            FirstResult::Failed { .. } => PaymentStatus::Failed,
        };
        let settled_at =
            if status == PaymentStatus::Pending { None } else { payment.settled_at.map(Moment::time) };
        let nothing = sales.money(0);
        let updated_at = settled_at.unwrap_or(payment.started_at.time());
        Self {
            status,
            updated_at,
            settled_at,
            refunded: nothing,
            owed: nothing,
            reversible: false,
            dispute: None,
            ..Self::of(sales, payment)
        }
    }
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct PaymentAction {
    /// The page to which you send the customer.
    #[schema(example = "https://bank.example/confirm/8f3a")]
    url: String,
    /// After this time the payment is canceled.
    #[schema(example = 540)]
    expires_in_seconds: i64,
}

impl PaymentAction {
    pub(super) fn of(sales: &Sales, id: PaymentId, url: Option<String>) -> Option<Self> {
        let url = url.filter(|url| is_web_url(url))?;
        let payment = sales.payments.get(&id).filter(|payment| payment.is_open())?;
        let left = payment_deadline(sales, &payment).duration_since(clock::now());
        Some(Self { url, expires_in_seconds: left.as_secs().max(0) })
    }
}

/// Browsers are redirected to these URLs, so schemes such as `javascript:` must not pass.
pub(super) fn is_web_url(url: &str) -> bool {
    ["http://", "https://"].iter().any(|scheme| url.starts_with(scheme))
        && url.bytes().all(|byte| byte.is_ascii_graphic())
        && reqwest::Url::parse(url).is_ok()
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct RefundView {
    pub id: RefundId,
    pub payment_id: PaymentId,
    pub reservation_id: Option<ReservationId>,
    /// Cash that waits for the customer is `pending`.
    pub status: RefundStatus,
    pub amount: Money,
    pub reason: String,
    pub created_at: Timestamp,
    /// When the refund got its present status.
    pub updated_at: Timestamp,
}

impl RefundView {
    pub fn of(sales: &Sales, refund: WithId<'_, Refund>) -> Self {
        let payment = sales.payment_of(&refund);
        Self {
            id: refund.id,
            payment_id: payment.id,
            reservation_id: Some(sales.reservation_of(&payment).id),
            status: refund.shown_status(),
            amount: sales.money(refund.cash()),
            reason: refund.reason.to_string(),
            created_at: refund.at.time(),
            updated_at: refund.updated_at.time(),
        }
    }
}
