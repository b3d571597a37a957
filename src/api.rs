//! A small client of the public API, such as an integrator would write. It retries after rate limits, temporary
//! failures and lost connections, and returns the problem's code when a request finally fails.

use std::time::Duration;

use common::backoff::Backoff;
use common::tls::{Tls, names};
use common::{RegionName, https};
use reqwest::{Method, StatusCode};
use serde::Serialize;
use serde_json::Value;

/// Maximum number of attempts for a request.
const MAX_ATTEMPTS: u32 = 8;
/// Longest pause between two attempts, even if the server's `Retry-After` is longer.
const MAX_PAUSE: Duration = Duration::from_secs(10);
/// The jitter keeps many clients from retrying at the same time.
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_millis(3200)).jitter(0.5);
const TIMEOUT: Duration = Duration::from_secs(30);
const USER_AGENT: &str = concat!("marquee/", env!("CARGO_PKG_VERSION"));

/// Why a request failed.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    /// The server responded with an error status.
    #[error("{method} {path}: {status} {code}: {detail}")]
    Refused { method: Method, path: String, status: u16, code: String, detail: String },
    /// There was no response, or it could not be read.
    #[error("{method} {path}: {reason}")]
    NoResponse { method: Method, path: String, reason: String },
}

impl Failure {
    /// The problem's stable code, or `no-answer` if there was no valid response.
    pub fn code(&self) -> &str {
        match self {
            Self::Refused { code, .. } => code,
            Self::NoResponse { .. } => "no-answer",
        }
    }
}

#[derive(Clone)]
pub struct Api {
    http: reqwest::Client,
    url: String,
    token: Option<String>,
    /// Sent as `X-Region`.
    region: Option<String>,
    retries: bool,
    /// An operator's certificate. With it, `url` is that of a regional process.
    certificate: Option<Tls>,
}

impl Api {
    /// An anonymous client of the gateway at `url`.
    pub fn new(url: &str) -> anyhow::Result<Self> {
        Ok(Self {
            http: build(https::client().connect_timeout(Duration::from_secs(3)))?,
            url: url.trim_end_matches('/').to_owned(),
            token: None,
            region: None,
            retries: true,
            certificate: None,
        })
    }

    /// The same client without retries, for callers that count failures.
    #[must_use]
    pub fn without_retries(mut self) -> Self {
        self.retries = false;
        self
    }

    /// The same client, with the same account, for another gateway.
    pub fn at(&self, url: &str) -> Self {
        Self { url: url.trim_end_matches('/').to_owned(), ..self.clone() }
    }

    /// The same client for this region alone. Without it, a gateway calls another region while its own is not available.
    #[must_use]
    pub fn in_region(&self, region: &RegionName) -> Self {
        Self { region: Some(region.to_string()), ..self.clone() }
    }

    /// Signs in and returns the same client with the access token.
    pub async fn signed_in(&self, username: &str, password: &str) -> Result<Self, Failure> {
        self.signed_in_with_code(username, password, None).await
    }

    /// As [`Self::signed_in`]. `otp` is the code of the account's second factor.
    pub async fn signed_in_with_code(
        &self,
        username: &str,
        password: &str,
        otp: Option<&str>,
    ) -> Result<Self, Failure> {
        let mut body =
            serde_json::json!({"grant_type": "password", "username": username, "password": password});
        if let Some(otp) = otp {
            body["otp"] = otp.into();
        }
        let response = self.call(Method::POST, "/v1/auth/token", Some(&body), None).await?;
        let token = response["access_token"].as_str().map(str::to_owned);
        Ok(Self { token, ..self.clone() })
    }

    /// The same client with an access token of an open session.
    #[must_use]
    pub fn with_token(self, token: String) -> Self {
        Self { token: Some(token), ..self }
    }

    /// The same client with an operator's certificate, for a regional process instead of a gateway.
    #[must_use]
    pub fn with_certificate(self, certificate: Tls) -> Self {
        Self { certificate: Some(certificate), ..self }
    }

    /// The access token, if the client is signed in.
    pub fn token(&self) -> Option<&str> {
        self.token.as_deref()
    }

    pub async fn get(&self, path: &str) -> Result<Value, Failure> {
        self.call(Method::GET, path, None::<&()>, None).await
    }

    pub async fn put(&self, path: &str, body: &impl Serialize) -> Result<Value, Failure> {
        self.call(Method::PUT, path, Some(body), None).await
    }

    pub async fn patch(&self, path: &str, body: &impl Serialize) -> Result<Value, Failure> {
        self.call(Method::PATCH, path, Some(body), None).await
    }

    pub async fn delete(&self, path: &str) -> Result<Value, Failure> {
        self.call(Method::DELETE, path, None::<&()>, None).await
    }

    /// Sends a POST request under a new idempotency key, so that retries take effect once.
    pub async fn post(&self, path: &str, body: &impl Serialize) -> Result<Value, Failure> {
        let key = format!("{:032x}", rand::random::<u128>());
        self.call(Method::POST, path, Some(body), Some(&key)).await
    }

    /// Reads all pages of a list.
    pub async fn list(&self, path: &str) -> Result<Vec<Value>, Failure> {
        let mut items = Vec::new();
        let mut next = String::new();
        loop {
            let separator = if path.contains('?') { '&' } else { '?' };
            let page = self.get(&format!("{path}{separator}limit=200{next}")).await?;
            items.extend(page["items"].as_array().cloned().unwrap_or_default());
            match page["next_cursor"].as_str() {
                Some(cursor) => next = format!("&cursor={}", encode(cursor)),
                None => return Ok(items),
            }
        }
    }

    async fn call(
        &self,
        method: Method,
        path: &str,
        body: Option<&impl Serialize>,
        key: Option<&str>,
    ) -> Result<Value, Failure> {
        self.send_with_retries(&method, path, || {
            let mut request = self.http.request(method.clone(), format!("{}{path}", self.url));
            if let Some(key) = key {
                request = request.header("idempotency-key", key);
            }
            if let Some(body) = body { request.json(body) } else { request }
        })
        .await
    }

    /// Sends a POST request with a body that is not JSON. It has no idempotency key. The gateway allows uploads five minutes.
    pub async fn upload(&self, path: &str, content_type: &str, body: Vec<u8>) -> Result<Value, Failure> {
        self.send_with_retries(&Method::POST, path, || {
            self.http
                .post(format!("{}{path}", self.url))
                .header("content-type", content_type)
                .timeout(Duration::from_mins(5))
                .body(body.clone())
        })
        .await
    }

    /// One attempt. The error says why there was no response.
    async fn send(&self, request: reqwest::RequestBuilder) -> Result<reqwest::Response, String> {
        if let Some(certificate) = &self.certificate {
            return Box::pin(send_with_certificate(certificate, request))
                .await
                .map_err(|error| format!("{error:#}"));
        }
        if self.url.starts_with("https://") {
            return Box::pin(send_with_tls(request)).await.map_err(|error| format!("{error:#}"));
        }
        match request.send().await {
            Ok(response) => Ok(response),
            Err(error) if error.is_timeout() => Err("the request timed out".to_owned()),
            Err(_) => Err("the gateway cannot be reached".to_owned()),
        }
    }

    async fn send_with_retries(
        &self,
        method: &Method,
        path: &str,
        request: impl Fn() -> reqwest::RequestBuilder,
    ) -> Result<Value, Failure> {
        let mut attempt = 1;
        loop {
            let mut request = request();
            if let Some(token) = &self.token {
                request = request.bearer_auth(token);
            }
            if let Some(region) = &self.region {
                request = request.header("x-region", region);
            }
            let (failure, pause) = match self.send(request).await {
                Ok(response) => match read(method, path, response).await {
                    Ok(value) => return Ok(value),
                    // Overload outlasts a few short pauses, and retries at a constant rate prolong it.
                    Err((failure @ Failure::Refused { status: 500.., .. }, pause)) => {
                        (failure, pause.map(|pause| (pause * attempt).min(MAX_PAUSE)))
                    }
                    Err(outcome) => outcome,
                },
                Err(reason) => (no_response(method, path, &reason), Some(BACKOFF.pause(attempt))),
            };
            match pause {
                Some(pause) if self.retries && attempt < MAX_ATTEMPTS => tokio::time::sleep(pause).await,
                _ => return Err(failure),
            }
            attempt += 1;
        }
    }
}

fn build(client: reqwest::ClientBuilder) -> reqwest::Result<reqwest::Client> {
    client.timeout(TIMEOUT).user_agent(USER_AGENT).build()
}

/// Trusts the authorities in `SSL_CERT_FILE`, or else the public ones. The file is read here, so that a client of plain
/// URLs does not depend on it.
async fn send_with_tls(request: reqwest::RequestBuilder) -> anyhow::Result<reqwest::Response> {
    let client = match std::env::var_os("SSL_CERT_FILE").filter(|file| !file.is_empty()) {
        Some(file) => https::client_trusting_bundle(file.as_ref())?,
        None => https::client(),
    };
    Ok(build(client)?.execute(request.build()?).await.map_err(reqwest::Error::without_url)?)
}

async fn send_with_certificate(
    certificate: &Tls,
    request: reqwest::RequestBuilder,
) -> anyhow::Result<reqwest::Response> {
    let request = axum::http::Request::<reqwest::Body>::try_from(request.build()?)?;
    let request = request.map(|body| body.as_bytes().unwrap_or_default().to_vec());
    let response = tokio::time::timeout(TIMEOUT, certificate.send(names::REGIONAL, request)).await??;
    Ok(response.into())
}

/// Returns the response's body, or the failure and, if the request may be retried, the pause before the next attempt.
async fn read(
    method: &Method,
    path: &str,
    response: reqwest::Response,
) -> Result<Value, (Failure, Option<Duration>)> {
    let status = response.status();
    let retry_after =
        response.headers().get("retry-after").and_then(|v| v.to_str().ok()?.parse::<u64>().ok());
    let text = response.bytes().await.map_err(|_| {
        (no_response(method, path, "the connection was lost during the response"), Some(BACKOFF.pause(1)))
    })?;
    if status.is_success() {
        if text.is_empty() {
            return Ok(Value::Null);
        }
        return serde_json::from_slice(&text)
            .map_err(|_| (no_response(method, path, "the response is not JSON"), None));
    }
    let problem: Value = serde_json::from_slice(&text).unwrap_or_default();
    let detail = problem["detail"].as_str().unwrap_or_default().to_owned();
    let fields: Vec<String> = problem["errors"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|e| {
            format!("{} {}", e["field"].as_str().unwrap_or("?"), e["message"].as_str().unwrap_or_default())
        })
        .collect();
    let failure = Failure::Refused {
        method: method.clone(),
        path: path.to_owned(),
        status: status.as_u16(),
        code: problem["code"].as_str().unwrap_or("unknown").to_owned(),
        detail: if fields.is_empty() { detail } else { format!("{detail} ({})", fields.join("; ")) },
    };
    let retryable = matches!(
        status,
        StatusCode::TOO_MANY_REQUESTS
            | StatusCode::BAD_GATEWAY
            | StatusCode::SERVICE_UNAVAILABLE
            | StatusCode::GATEWAY_TIMEOUT
    );
    let pause = retry_after.map_or_else(|| BACKOFF.pause(2), Duration::from_secs).min(MAX_PAUSE);
    Err((failure, retryable.then_some(pause)))
}

fn no_response(method: &Method, path: &str, reason: &str) -> Failure {
    Failure::NoResponse { method: method.clone(), path: path.to_owned(), reason: reason.to_owned() }
}

/// Percent-encodes a value for a query string.
pub fn encode(text: &str) -> String {
    text.bytes().fold(String::new(), |mut out, byte| {
        use std::fmt::Write;
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            out.push(char::from(byte));
        } else {
            let _ = write!(out, "%{byte:02X}");
        }
        out
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queries_are_encoded() {
        assert_eq!(encode("Amélie & Co"), "Am%C3%A9lie%20%26%20Co");
    }

    #[test]
    fn pauses_grow_and_stay_bounded() {
        assert!(BACKOFF.pause(1) <= Duration::from_millis(100));
        assert!(BACKOFF.pause(40) <= Duration::from_millis(3200));
    }
}
