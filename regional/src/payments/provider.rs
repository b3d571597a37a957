//! The interface to the payment provider, and the client of the built-in test provider. [`super::stripe`] is the other
//! implementation of [`Provider`].

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use common::config::Secret;
use common::telemetry::Span;
use common::{CinemaId, Currency, Money, PaymentId, RefundId};
use jiff::Timestamp;
use reqwest::StatusCode;
use reqwest::header::{HeaderMap, RETRY_AFTER};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use show::refund_steps::Refunded;
use show::steps::{Charge, ChargeStatus, ProviderError};
use show::{Dispute, Owned, Payment};

use super::payouts::{BalanceTransaction, Payout, TEST_ACCOUNT};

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
    /// The film's title, for the provider's page.
    pub title: String,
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

/// The provided methods describe the test provider.
#[tonic::async_trait]
pub trait Provider: Send + Sync {
    fn name(&self) -> ProviderName {
        ProviderName::Test
    }
    /// The account that receives the cinema's payments, if this region has its keys.
    fn account_of(&self, _cinema: CinemaId) -> Option<&str> {
        Some(TEST_ACCOUNT)
    }
    /// Whether a payment with this token needs a `return_url`.
    fn may_redirect(&self, token: &str) -> bool {
        token == HOSTED_PAGE
    }
    fn may_return_to(&self, _url: &str) -> bool {
        true
    }
    /// Whether one of the provider's accounts has signed a webhook.
    fn has_signed(&self, _headers: &HeaderMap, _body: &[u8], _now_secs: i64) -> bool {
        false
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
    ) -> Result<Option<String>, ProviderError> {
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

/// The client of the test provider's HTTP API.
pub struct HttpProvider {
    client: reqwest::Client,
    url: String,
    api_key: Secret,
    accounts: BTreeMap<String, Vec<CinemaId>>,
}

/// A reference at the test provider is this and the account's name. Payments of [`TEST_ACCOUNT`] need none.
const REFERENCE_PREFIX: &str = "test:";

#[derive(Serialize)]
struct NewCharge<'a> {
    id: PaymentId,
    amount: i64,
    currency: Currency,
    token: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    account: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    return_url: Option<&'a str>,
}

#[derive(Serialize)]
struct NewRefund {
    id: RefundId,
    charge: PaymentId,
    amount: i64,
}

/// The part of a charge that describes its dispute.
#[derive(Deserialize)]
struct DisputeRecord {
    #[serde(default)]
    dispute: Option<Dispute>,
}

#[derive(Deserialize)]
struct RefundRecord {
    status: RecordedStatus,
    #[serde(default)]
    reason: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum RecordedStatus {
    Succeeded,
    Pending,
    Failed,
}

impl From<RefundRecord> for Refunded {
    fn from(record: RefundRecord) -> Self {
        match record.status {
            RecordedStatus::Succeeded => Self::Done,
            RecordedStatus::Pending => Self::Pending,
            RecordedStatus::Failed => Self::Failed(record.reason.unwrap_or_else(|| "refused".into())),
        }
    }
}

/// The pause before a call is repeated if a busy provider names none.
pub(super) const BUSY_PAUSE: Duration = Duration::from_millis(500);

/// What an error status of a provider says about the call. `None` for a success, and for 404, whose meaning depends on
/// the call.
pub(super) fn error_of(status: StatusCode, headers: &HeaderMap) -> Option<ProviderError> {
    let text = format!("HTTP {status}");
    match status {
        StatusCode::NOT_FOUND => None,
        StatusCode::TOO_MANY_REQUESTS => {
            let secs = headers.get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
            Some(ProviderError::Busy(secs.map_or(BUSY_PAUSE, Duration::from_secs)))
        }
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Some(ProviderError::Denied(text)),
        // An earlier request with the same id may still take effect.
        StatusCode::CONFLICT | StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_EARLY => {
            Some(ProviderError::Unknown(text))
        }
        _ if status.is_success() => None,
        _ if status.is_client_error() => Some(ProviderError::Refused(text)),
        _ => Some(ProviderError::Unknown(text)),
    }
}

impl HttpProvider {
    pub fn new(url: &str, api_key: Secret, timeout: Duration) -> anyhow::Result<Self> {
        // A redirect is an unknown outcome: following it could repeat a charge elsewhere, or turn it into a GET.
        let client = reqwest::Client::builder().redirect(reqwest::redirect::Policy::none());
        let client = client.timeout(timeout).connect_timeout(timeout).build()?;
        Ok(Self { client, url: url.trim_end_matches('/').to_owned(), api_key, accounts: BTreeMap::new() })
    }

    /// Sets the cinemas of each account. All others use [`TEST_ACCOUNT`].
    pub fn with_accounts(self, accounts: BTreeMap<String, Vec<CinemaId>>) -> Self {
        Self { accounts, ..self }
    }

    /// Sends a request, and reads the response. `None` for 404.
    async fn call<T: DeserializeOwned>(
        &self,
        request: reqwest::RequestBuilder,
    ) -> Result<Option<T>, ProviderError> {
        let unknown = |error: reqwest::Error| ProviderError::Unknown(error.without_url().to_string());
        let span = Span::of_call("provider");
        let response = request.bearer_auth(self.api_key.reveal_current()).send().await;
        Span::end(span, response.as_ref().ok().map(reqwest::Response::status));
        let response = response.map_err(unknown)?;
        match error_of(response.status(), response.headers()) {
            Some(error) => Err(error),
            None if response.status() == StatusCode::NOT_FOUND => Ok(None),
            None => response.json().await.map(Some).map_err(unknown),
        }
    }
}

/// The id of a payment at the test provider. A region that lacks the settings of Stripe must not settle its payments.
fn own_id(payment: Target<'_>) -> Result<PaymentId, ProviderError> {
    match payment.reference.filter(|reference| !reference.starts_with(REFERENCE_PREFIX)) {
        None => Ok(payment.id),
        Some(_) => Err(ProviderError::Denied("the payment belongs to another provider".into())),
    }
}

fn missing(what: &str) -> ProviderError {
    ProviderError::Refused(format!("the provider has no {what}"))
}

#[tonic::async_trait]
impl Provider for HttpProvider {
    fn account_of(&self, cinema: CinemaId) -> Option<&str> {
        let listed = self.accounts.iter().find(|(_, cinemas)| cinemas.contains(&cinema));
        Some(listed.map_or(TEST_ACCOUNT, |(name, _)| name.as_str()))
    }

    async fn prepare(&self, sale: &Sale, _: ChargeOptions<'_>) -> Result<Option<String>, ProviderError> {
        let account = self.account_of(sale.cinema).filter(|name| *name != TEST_ACCOUNT);
        Ok(account.map(|name| format!("{REFERENCE_PREFIX}{name}")))
    }

    async fn charge(
        &self,
        payment: Target<'_>,
        amount: Money,
        options: ChargeOptions<'_>,
    ) -> Result<Charge, ProviderError> {
        let ChargeOptions { token, return_url } = options;
        let body = NewCharge {
            id: own_id(payment)?,
            amount: amount.amount,
            currency: amount.currency,
            token,
            account: payment.reference.and_then(|reference| reference.strip_prefix(REFERENCE_PREFIX)),
            return_url,
        };
        let request = self.client.post(format!("{}/v1/charges", self.url)).json(&body);
        self.call(request).await?.ok_or_else(|| missing("charges"))
    }

    async fn find(&self, payment: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        let id = own_id(payment)?;
        self.call(self.client.get(format!("{}/v1/charges/{id}", self.url))).await
    }

    async fn find_dispute(&self, payment: Target<'_>) -> Result<Option<Dispute>, ProviderError> {
        let id = own_id(payment)?;
        let record: Option<DisputeRecord> =
            self.call(self.client.get(format!("{}/v1/charges/{id}", self.url))).await?;
        Ok(record.and_then(|record| record.dispute))
    }

    async fn cancel(&self, payment: Target<'_>, amount: Money) -> Result<Option<Charge>, ProviderError> {
        let id = own_id(payment)?;
        let body = serde_json::json!({ "amount": amount.amount, "currency": amount.currency });
        let request = self.client.post(format!("{}/v1/charges/{id}/cancel", self.url)).json(&body);
        self.call(request).await?.ok_or_else(|| missing("charges")).map(Some)
    }

    async fn refund(
        &self,
        id: RefundId,
        payment: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError> {
        let body = NewRefund { id, charge: own_id(payment)?, amount: amount.amount };
        let request = self.client.post(format!("{}/v1/refunds", self.url)).json(&body);
        let record: Option<RefundRecord> = self.call(request).await?;
        record.map(Refunded::from).ok_or_else(|| missing("such charge"))
    }

    async fn find_refund(&self, id: RefundId, _: Target<'_>) -> Result<Option<Refunded>, ProviderError> {
        let record: Option<RefundRecord> =
            self.call(self.client.get(format!("{}/v1/refunds/{id}", self.url))).await?;
        Ok(record.map(Refunded::from))
    }

    async fn changed(&self, since: Timestamp, after: Option<String>) -> Result<Changes, ProviderError> {
        let mut request = self.client.get(format!("{}/v1/changes", self.url));
        request = request.query(&[("since_ms", since.as_millisecond().to_string())]);
        if let Some(after) = after {
            request = request.query(&[("after", after)]);
        }
        self.call(request).await?.ok_or_else(|| missing("list of changes"))
    }

    async fn payouts(&self, span: Range<Timestamp>) -> Result<Vec<Payout>, ProviderError> {
        let all: Option<Vec<Payout>> = self.call(self.client.get(format!("{}/v1/payouts", self.url))).await?;
        let all = all.ok_or_else(|| missing("payouts"))?;
        Ok(all.into_iter().filter(|payout| span.contains(&payout.arrived_at)).collect())
    }

    async fn payout_transactions(&self, payout: &Payout) -> Result<Vec<BalanceTransaction>, ProviderError> {
        let request = self.client.get(format!("{}/v1/payouts/{}/transactions", self.url, payout.id));
        self.call(request).await?.ok_or_else(|| missing("such payout"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_definite_rejection_is_a_failure() {
        let error = |code: u16| error_of(StatusCode::from_u16(code).unwrap(), &HeaderMap::new());
        for code in [200, 201, 404] {
            assert!(error(code).is_none(), "{code}");
        }
        for code in [302, 408, 409, 425, 500, 502, 503, 504] {
            assert!(matches!(error(code), Some(ProviderError::Unknown(_))), "{code}");
        }
        for code in [400, 402, 422] {
            assert!(matches!(error(code), Some(ProviderError::Refused(_))), "{code}");
        }
        for code in [401, 403] {
            assert!(matches!(error(code), Some(ProviderError::Denied(_))), "{code}");
        }
        assert!(matches!(error(429), Some(ProviderError::Busy(BUSY_PAUSE))));
        let after = HeaderMap::from_iter([(RETRY_AFTER, "7".parse().unwrap())]);
        let busy = error_of(StatusCode::TOO_MANY_REQUESTS, &after);
        assert!(matches!(busy, Some(ProviderError::Busy(pause)) if pause.as_secs() == 7));
    }
}
