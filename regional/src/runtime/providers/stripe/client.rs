//! HTTP calls to one Stripe account, their retries, and what their errors say about the effect of a call.

use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

use bytes::Bytes;
use common::backoff::Backoff;
use common::config::Secret;
use common::https;
use common::telemetry::Span;
use domain::work::ProviderError;
use http::{HeaderMap, StatusCode, header};
use serde::de::DeserializeOwned;

use super::budget::Budget;
use super::metrics::Metrics;
use super::objects::List;
use crate::runtime::config::stripe::StripeConfig;
use crate::runtime::providers::Priority;
use crate::runtime::providers::status::{BUSY_PAUSE, error_of};

/// The version of the official client against which the tests check all parameters.
const API_VERSION: &str = "2026-12-16.endive";
const MAX_RESPONSE_BYTES: usize = 8 << 20;

/// As many as the official client makes.
const RETRIES: u32 = 2;
/// How often a customer's call is repeated at the rate limit. The pauses stay well within the gateway's deadline.
const BUSY_RETRIES: u32 = 4;
const PAUSES: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(1)).jitter(0.5);

pub struct Client {
    http: reqwest::Client,
    url: String,
    key: Secret,
    timeout: Duration,
    budget: Mutex<Budget>,
    /// Held during a check of the key.
    pub checking: tokio::sync::Mutex<()>,
    pub metrics: Metrics,
}

/// A request that did not succeed.
struct Failure {
    error: ProviderError,
    /// `None` without a response.
    status: Option<StatusCode>,
    should_retry: bool,
}

fn encode(parameters: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(parameters).finish()
}

/// Repeats a call that Stripe's rate limit refuses. Background work has a later pass, so it tries only once more.
pub async fn patiently<T, F>(call: impl Fn() -> F) -> Result<T, ProviderError>
where
    F: Future<Output = Result<T, ProviderError>>,
{
    let retries = if Priority::current() == Priority::Customer { BUSY_RETRIES } else { 1 };
    for failures in 1..=retries {
        match call().await {
            Err(ProviderError::Busy(_)) => {}
            result => return result,
        }
        tokio::time::sleep(PAUSES.pause(failures)).await;
    }
    call().await
}

impl Client {
    pub fn new(config: &StripeConfig, account: &str, key: Secret) -> anyhow::Result<Self> {
        Ok(Self {
            http: https::client().build()?,
            url: format!("{}/v1", config.api_url.trim_end_matches('/')),
            key,
            timeout: Duration::from_millis(config.timeout_ms),
            budget: Mutex::new(Budget::new(Instant::now())),
            checking: tokio::sync::Mutex::default(),
            metrics: Metrics::of(account),
        })
    }

    /// A read that fails says nothing about the payment, so its error is always `Unknown`.
    pub async fn get<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &[(&str, &str)],
    ) -> Result<T, ProviderError> {
        let url = format!("{}/{path}?{}", self.url, encode(query));
        let request = || self.http.get(&url);
        patiently(|| self.send(true, &request)).await.map_err(|error| match error {
            ProviderError::Unknown(_) => error,
            _ => ProviderError::Unknown(error.to_string()),
        })
    }

    /// Reads one item of a list, once. `None` without a response. Metrics ignore it, so that a check causes no alert.
    pub async fn status_of_list(&self, path: &str) -> Option<StatusCode> {
        let turn = self.budget().turn(Priority::current(), Instant::now());
        tokio::time::sleep_until(turn.into()).await;
        match self.exchange(self.http.get(format!("{}/{path}?limit=1", self.url)), self.timeout).await {
            Ok(_) => Some(StatusCode::OK),
            Err(failure) => failure.status,
        }
    }

    /// All pages of a list.
    pub async fn list<T: DeserializeOwned>(
        &self,
        path: &str,
        filter: &[(&str, &str)],
        id: fn(&T) -> &str,
    ) -> Result<Vec<T>, ProviderError> {
        let mut items: Vec<T> = Vec::new();
        loop {
            let mut query = filter.to_vec();
            query.push(("limit", "100"));
            query.extend(items.last().map(|last| ("starting_after", id(last))));
            let page: List<T> = self.get(path, &query).await?;
            items.extend(page.data);
            if !page.has_more {
                return Ok(items);
            }
        }
    }

    /// Without an `idempotency_key`, the call gets one that only its own retries have.
    pub async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        idempotency_key: Option<&str>,
        form: &[(&str, &str)],
    ) -> Result<T, ProviderError> {
        let key = idempotency_key.map_or_else(|| format!("{:032x}", rand::random::<u128>()), str::to_owned);
        let body = encode(form);
        let request = || {
            self.http
                .post(format!("{}/{path}", self.url))
                .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
                .header(header::CONTENT_LENGTH, body.len())
                .header("idempotency-key", &key)
                .body(body.clone())
        };
        self.send(false, &request).await
    }

    /// Sends a request and its retries, which share the time limit.
    async fn send<T: DeserializeOwned>(
        &self,
        is_read: bool,
        request: &(dyn Fn() -> reqwest::RequestBuilder + Sync),
    ) -> Result<T, ProviderError> {
        let (mut time_left, mut failures) = (self.timeout, 0);
        // If a request may have taken effect, no later refusal proves that the call had none.
        let mut doubt = None;
        loop {
            let turn = self.budget().turn(Priority::current(), Instant::now());
            tokio::time::sleep_until(turn.into()).await;
            let started = Instant::now();
            let failure = match self.exchange(request(), time_left).await {
                Ok(body) => {
                    self.metrics.ok.inc();
                    return serde_json::from_slice(&body)
                        .map_err(|error| ProviderError::Unknown(error.to_string()));
                }
                Err(failure) => failure,
            };
            self.record(&failure, is_read);
            failures += 1;
            let pause = PAUSES.pause(failures);
            time_left = time_left.saturating_sub(started.elapsed() + pause);
            if !failure.should_retry || failures > RETRIES || time_left.is_zero() {
                return Err(doubt.unwrap_or(failure.error));
            }
            if matches!(failure.error, ProviderError::Unknown(_)) {
                doubt = Some(failure.error);
            }
            tokio::time::sleep(pause).await;
        }
    }

    async fn exchange(&self, request: reqwest::RequestBuilder, limit: Duration) -> Result<Bytes, Failure> {
        let exchange = async {
            let request =
                request.bearer_auth(self.key.reveal_current()).header("stripe-version", API_VERSION);
            let response = request.send().await.map_err(reqwest::Error::without_url)?;
            let (status, headers) = (response.status(), response.headers().clone());
            anyhow::Ok((status, headers, https::read_body(response, MAX_RESPONSE_BYTES).await?))
        };
        let span = Span::of_call("provider");
        let response = tokio::time::timeout(limit, exchange).await;
        Span::end(span, if let Ok(Ok((status, ..))) = &response { Some(*status) } else { None });
        let lost = |why| Failure { error: ProviderError::Unknown(why), status: None, should_retry: true };
        let (status, headers, body) =
            response.map_err(|_| lost("timeout".to_owned()))?.map_err(|error| lost(format!("{error:#}")))?;
        if status.is_success() {
            return Ok(body);
        }
        let error = classify(status, &headers, &body);
        Err(Failure { error, status: Some(status), should_retry: should_retry(status, &headers) })
    }

    fn record(&self, failure: &Failure, is_read: bool) {
        let metrics = &self.metrics;
        match failure.error {
            ProviderError::Busy(_) => {
                metrics.rate_limited.inc();
                self.budget().limited(Priority::current(), is_read, Instant::now());
            }
            ProviderError::Denied(_) if is_read && failure.status == Some(StatusCode::FORBIDDEN) => {
                metrics.read_forbidden.inc();
            }
            ProviderError::Denied(_) => metrics.key_refused.inc(),
            ProviderError::Refused(_) => metrics.rejected.inc(),
            ProviderError::Unknown(_) => metrics.unknown.inc(),
        }
    }

    fn budget(&self) -> MutexGuard<'_, Budget> {
        self.budget.lock().expect("no code panics while holding it")
    }
}

/// The rule of the official client.
fn should_retry(status: StatusCode, headers: &HeaderMap) -> bool {
    let advice = headers.get("stripe-should-retry").and_then(|value| value.to_str().ok()?.parse().ok());
    advice.unwrap_or(status == StatusCode::CONFLICT || status.is_server_error())
}

/// Uses only the codes of an error, because its message can quote parameters.
fn classify(status: StatusCode, headers: &HeaderMap, body: &[u8]) -> ProviderError {
    let body: serde_json::Value = serde_json::from_slice(body).unwrap_or_default();
    let code = ["code", "type"].iter().find_map(|field| body["error"][field].as_str());
    match (error_of(status, headers), code) {
        (Some(ProviderError::Refused(_)), Some("rate_limit")) => ProviderError::Busy(BUSY_PAUSE),
        // The account is not activated for live payments.
        (Some(ProviderError::Refused(_)), Some(code @ "testmode_charges_only")) => {
            ProviderError::Denied(code.into())
        }
        (Some(ProviderError::Refused(_)), Some(code))
            if matches!(status.as_u16(), 400 | 402) && !code.starts_with("idempotency") =>
        {
            ProviderError::Refused(code.into())
        }
        // Includes 404: Stripe deletes no payments, so the key belongs to another account.
        (Some(ProviderError::Refused(_)) | None, _) => ProviderError::Unknown(format!("HTTP {status}")),
        (Some(error), _) => error,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_rejection_by_stripe_itself_is_definite() {
        let error = |status, body: &str| {
            classify(StatusCode::from_u16(status).unwrap(), &HeaderMap::new(), body.as_bytes())
        };
        let small = r#"{"error": {"type": "invalid_request_error", "code": "amount_too_small"}}"#;
        assert!(matches!(error(400, small), ProviderError::Refused(code) if code == "amount_too_small"));
        let reused = r#"{"error": {"type": "idempotency_error"}}"#;
        for (status, body) in [(400, reused), (400, "<html>"), (404, small), (409, small), (424, small)] {
            assert!(matches!(error(status, body), ProviderError::Unknown(_)), "{status} {body}");
        }
        assert!(matches!(error(400, r#"{"error": {"code": "rate_limit"}}"#), ProviderError::Busy(_)));
        let inactive = r#"{"error": {"code": "testmode_charges_only"}}"#;
        assert!(matches!(error(400, inactive), ProviderError::Denied(_)));
    }
}
