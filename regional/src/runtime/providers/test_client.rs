//! The client of the built-in test provider's HTTP API.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use common::config::Secret;
use common::telemetry::Span;
use common::{CinemaId, CompanyId, Currency, Money, PaymentId, RefundId};
use domain::Dispute;
use domain::work::{Charge, ProviderError, Refunded};
use http::StatusCode;
use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::payouts::{BalanceTransaction, Payout, TEST_ACCOUNT};
use super::status::error_of;
use super::{Changes, ChargeOptions, Prepared, Provider, Sale, Target};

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

/// The part of a charge that describes its dispute.
#[derive(Deserialize)]
struct DisputeRecord {
    #[serde(default)]
    dispute: Option<Dispute>,
}

#[derive(Deserialize)]
#[serde(tag = "status", rename_all = "lowercase")]
enum RefundRecord {
    Succeeded,
    Pending,
    Failed { reason: Option<String> },
}

impl From<RefundRecord> for Refunded {
    fn from(record: RefundRecord) -> Self {
        match record {
            RefundRecord::Succeeded => Self::Done,
            RefundRecord::Pending => Self::Pending,
            RefundRecord::Failed { reason } => Self::Failed(reason.unwrap_or_else(|| "refused".into())),
        }
    }
}

impl HttpProvider {
    pub fn new(url: &str, api_key: Secret, timeout: Duration) -> anyhow::Result<Self> {
        // The client follows no redirect, which could repeat a charge elsewhere or turn it into a GET.
        let client = common::https::client_with_proxy_variables();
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
    fn has_accounts(&self) -> bool {
        !self.accounts.is_empty()
    }

    fn account_of(&self, cinema: CinemaId, company: CompanyId) -> Option<&str> {
        let listed = self.accounts.iter().find(|(_, cinemas)| cinemas.contains(&cinema));
        let found =
            listed.or_else(|| self.accounts.iter().find(|(name, _)| CompanyId::of_account(name) == company));
        Some(found.map_or(TEST_ACCOUNT, |(name, _)| name.as_str()))
    }

    async fn prepare(&self, sale: &Sale, _: ChargeOptions<'_>) -> Result<Option<Prepared>, ProviderError> {
        let account = self.account_of(sale.cinema, sale.company).filter(|name| *name != TEST_ACCOUNT);
        Ok(account.map(|name| Prepared { reference: format!("{REFERENCE_PREFIX}{name}"), action_url: None }))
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
        let body = serde_json::json!({ "id": id, "charge": own_id(payment)?, "amount": amount.amount });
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
