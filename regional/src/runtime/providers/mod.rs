//! The interface to payment providers, and its two implementations: the built-in test provider and Stripe.
//!
//! Invariant: everything that differs between providers is a method of [`Provider`]. This module knows no journal;
//! a saga decides which call to make, and what its result means.

mod key_check;
pub mod payouts;
mod priority;
mod status;
pub mod stripe;
mod test_client;

use std::ops::Range;

use common::config::Secret;
use common::webhook_signature::SigningSecret;
use common::{CinemaId, CompanyId, Currency, Money, PaymentId, RefundId};
use domain::work::{Charge, ChargeStatus, Prepared, ProviderError, Refunded};
use domain::{Dispute, Owned, Payment};
use http::HeaderMap;
use jiff::{Timestamp, Zoned};
use serde::{Deserialize, Serialize};

pub use self::key_check::{KeyCheck, KeyOutcome};
use self::payouts::{BalanceTransaction, Payout, TEST_ACCOUNT};
pub use self::priority::Priority;
pub use self::test_client::HttpProvider;

/// Without any settings this is Stripe without accounts, which takes no cards and makes no calls.
pub fn configured(config: &crate::runtime::config::Payments) -> anyhow::Result<Box<dyn Provider>> {
    if !config.uses_test_provider() {
        return Ok(Box::new(stripe::Stripe::new(&config.stripe)?));
    }
    let timeout = std::time::Duration::from_millis(config.timeout_ms);
    let provider = HttpProvider::new(&config.provider_url, config.api_key.clone(), timeout)?;
    Ok(Box::new(provider.with_accounts(config.test_accounts.clone())))
}

/// A charge in the provider's list of changes.
#[derive(Clone, Debug, Deserialize)]
pub struct ListedCharge {
    pub id: String,
    /// See [`Target::reference`].
    pub reference: Option<String>,
    pub status: ChargeStatus,
    /// In minor units, like `refunded`, the part of it that was refunded.
    pub amount: i64,
    pub refunded: i64,
    pub currency: Currency,
    #[serde(default)]
    pub is_disputed: bool,
    pub changed_at: Timestamp,
}

/// A page of charges that changed at the provider. A charge may be listed several times, always in its present state.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Changes {
    pub charges: Vec<ListedCharge>,
    /// The cursor of the next page; `None` on the last page.
    pub next: Option<String>,
    /// Some changes could not be read, so this period must be listed again.
    #[serde(default)]
    pub has_gap: bool,
}

/// The token of a payment for which the customer enters the card on a page of the provider.
pub const HOSTED_PAGE: &str = "hosted_page";

/// The payment that a call is about.
#[derive(Clone, Copy)]
pub struct Target<'a> {
    pub id: PaymentId,
    /// The result of [`Provider::prepare`], once it is committed.
    pub reference: Option<&'a str>,
}

impl From<PaymentId> for Target<'_> {
    fn from(id: PaymentId) -> Self {
        Self { id, reference: None }
    }
}

impl<'a> From<&'a Owned<Payment>> for Target<'a> {
    fn from(payment: &'a Owned<Payment>) -> Self {
        Self { id: payment.id, reference: payment.reference() }
    }
}

/// What a payment is for.
pub struct Sale {
    pub payment: PaymentId,
    pub amount: Money,
    pub cinema: CinemaId,
    pub company: CompanyId,
    /// The film's title, for the provider's page.
    pub title: String,
    /// The reservation's reference.
    pub booking: String,
    pub started_at: Timestamp,
    /// When the payment is canceled, in the cinema's time zone.
    pub deadline: Zoned,
    pub payer: Payer,
}

/// What the provider's page should know about the customer. No journal contains it.
#[derive(Clone, Default)]
pub struct Payer {
    pub email: Option<String>,
    /// The value of an `Accept-Language` header, or empty.
    pub languages: String,
}

/// How the customer pays.
#[derive(Clone, Copy)]
pub struct ChargeOptions<'a> {
    pub token: &'a str,
    /// Where the provider redirects the customer after an action.
    pub return_url: Option<&'a str>,
}

/// The payment provider, which determines the valid tokens.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProviderName {
    Test,
    Stripe,
}

impl ProviderName {
    /// The last segment of the path that receives the provider's webhooks.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Test => "test",
            Self::Stripe => "stripe",
        }
    }
}

/// The provided methods describe the test provider.
#[tonic::async_trait]
pub trait Provider: Send + Sync {
    fn name(&self) -> ProviderName {
        ProviderName::Test
    }
    /// Whether the provider only simulates payments.
    fn is_simulated(&self) -> bool {
        true
    }
    /// Whether the company matters to [`Self::account_of`], so that a payment must look it up.
    fn has_accounts(&self) -> bool {
        false
    }
    /// The account that receives the cinema's payments, if this region has its keys.
    fn account_of(&self, _cinema: CinemaId, _company: CompanyId) -> Option<&str> {
        Some(TEST_ACCOUNT)
    }
    /// Whether payments into this account move real money.
    fn is_live(&self, _account: &str) -> bool {
        false
    }
    /// Tries the account's key on a read.
    async fn check_key(&self, _account: &str) -> KeyCheck {
        KeyCheck::from(match self.changed(common::clock::now(), None).await {
            Ok(_) => KeyOutcome::Works,
            Err(ProviderError::Denied(_)) => KeyOutcome::KeyRefused,
            Err(_) => KeyOutcome::Unreachable,
        })
    }
    /// The smallest amount that the provider charges, in minor units.
    fn minimum(&self, _currency: common::Currency) -> i64 {
        0
    }
    /// Whether a payment with this token needs a `return_url`.
    fn may_redirect(&self, token: &str) -> bool {
        token == HOSTED_PAGE
    }
    fn may_return_to(&self, _url: &str) -> bool {
        true
    }
    /// Whether the provider has signed a webhook. `secret` is the setting `payments.webhook_secret`, which a provider with
    /// a secret for each account ignores.
    fn has_signed(&self, secret: &Secret, headers: &HeaderMap, body: &[u8], now_secs: i64) -> bool {
        let texts = secret.reveal_all();
        let mut secrets = texts.iter().filter_map(|text| SigningSecret::parse(text).ok());
        secrets.any(|secret| secret.verify(headers, body, now_secs))
    }
    /// The JSON pointer to the payment's id in a webhook.
    fn payment_in_event(&self) -> &'static str {
        "/charge/id"
    }
    /// Whether a webhook's event reports a dispute that [`Self::find`] does not return.
    fn is_dispute_event(&self, event: &serde_json::Value) -> bool {
        event["type"] == "dispute.updated"
    }
    /// Creates the payment without moving money, and returns the reference that must be committed before the charge.
    /// `None`: the payment's id is sufficient.
    async fn prepare(
        &self,
        _sale: &Sale,
        _options: ChargeOptions<'_>,
    ) -> Result<Option<Prepared>, ProviderError> {
        Ok(None)
    }
    async fn find_dispute(&self, _payment: Target<'_>) -> Result<Option<Dispute>, ProviderError> {
        Ok(None)
    }
    /// The payouts of all accounts that arrived within `span`.
    async fn payouts(&self, _span: Range<Timestamp>) -> Result<Vec<Payout>, ProviderError> {
        Ok(Vec::new())
    }
    async fn payout_transactions(&self, _payout: &Payout) -> Result<Vec<BalanceTransaction>, ProviderError> {
        Ok(Vec::new())
    }
    /// Charges an amount under the payment's id. Repeating the call with the same id returns the outcome of the first
    /// call.
    async fn charge(
        &self,
        payment: Target<'_>,
        amount: Money,
        options: ChargeOptions<'_>,
    ) -> Result<Charge, ProviderError>;
    /// Returns the charge with this id, or `None` if the provider does not know it.
    async fn find(&self, payment: Target<'_>) -> Result<Option<Charge>, ProviderError>;
    /// Cancels the charge with this id, unless it was captured already. An unknown id is created as canceled, so that
    /// a late call cannot charge it. `None`: the provider needs a reference, and the payment has none.
    async fn cancel(&self, payment: Target<'_>, amount: Money) -> Result<Option<Charge>, ProviderError>;
    /// Refunds money under the refund's id. The provider may forget the id after a day, and would then refund twice:
    /// look the refund up before repeating the call.
    async fn refund(
        &self,
        id: RefundId,
        payment: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError>;
    /// Returns the refund with this id, or `None` if the provider does not know it.
    async fn find_refund(&self, id: RefundId, payment: Target<'_>)
    -> Result<Option<Refunded>, ProviderError>;
    /// Lists the charges that changed at `since` or later. `after` is the `next` of the previous page.
    async fn changed(&self, since: Timestamp, after: Option<String>) -> Result<Changes, ProviderError>;
}
