//! HTTP calls to one Stripe account, and what their errors say about the effect of a call.

use std::time::Duration;

use bytes::Bytes;
use common::config::Secret;
use common::telemetry::Span;
use http::{HeaderMap, Request, StatusCode, header};
use http_body_util::{BodyExt, Full, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use serde::de::DeserializeOwned;
use show::steps::ProviderError;
use tokio_rustls::rustls::crypto;

use super::StripeConfig;
use crate::payments::provider::{BUSY_PAUSE, error_of};

/// The version of the official client against which the tests check all parameters.
const API_VERSION: &str = "2026-12-16.endive";
const MAX_RESPONSE_BYTES: usize = 8 << 20;

pub struct Client {
    http: hyper_util::client::legacy::Client<HttpsConnector<HttpConnector>, Full<Bytes>>,
    url: String,
    key: Secret,
    timeout: Duration,
}

fn encode(parameters: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(parameters).finish()
}

impl Client {
    pub fn new(config: &StripeConfig, key: Secret) -> anyhow::Result<Self> {
        let tls =
            HttpsConnectorBuilder::new().with_provider_and_webpki_roots(crypto::ring::default_provider())?;
        let connector = tls.https_or_http().enable_http1().build();
        Ok(Self {
            http: hyper_util::client::legacy::Client::builder(TokioExecutor::new()).build(connector),
            url: format!("{}/v1", config.api_url.trim_end_matches('/')),
            key,
            timeout: Duration::from_millis(config.timeout_ms),
        })
    }

    /// A read that fails says nothing about the payment, so its error is always `Unknown`.
    pub async fn get<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &[(&str, &str)],
    ) -> Result<T, ProviderError> {
        let request = Request::get(format!("{}/{path}?{}", self.url, encode(query)));
        self.send(request, String::new()).await.map_err(|error| match error {
            ProviderError::Unknown(_) => error,
            _ => ProviderError::Unknown(error.to_string()),
        })
    }

    pub async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        idempotency_key: Option<&str>,
        form: &[(&str, &str)],
    ) -> Result<T, ProviderError> {
        let mut request = Request::post(format!("{}/{path}", self.url))
            .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
        if let Some(key) = idempotency_key {
            request = request.header("idempotency-key", key);
        }
        let body = encode(form);
        self.send(request.header(header::CONTENT_LENGTH, body.len()), body).await
    }

    async fn send<T: DeserializeOwned>(
        &self,
        request: http::request::Builder,
        body: String,
    ) -> Result<T, ProviderError> {
        let exchange = async {
            let request = request
                .header(header::AUTHORIZATION, format!("Bearer {}", self.key.reveal_current()))
                .header("stripe-version", API_VERSION)
                .body(Full::from(body))?;
            let (head, body) = self.http.request(request).await?.into_parts();
            let body =
                Limited::new(body, MAX_RESPONSE_BYTES).collect().await.map_err(anyhow::Error::from_boxed)?;
            anyhow::Ok((head, body.to_bytes()))
        };
        let span = Span::of_call("provider");
        let response = tokio::time::timeout(self.timeout, exchange).await;
        Span::end(span, if let Ok(Ok((head, _))) = &response { Some(head.status) } else { None });
        let (head, body) = response
            .map_err(|_| ProviderError::Unknown("timeout".into()))?
            .map_err(|error| ProviderError::Unknown(format!("{error:#}")))?;
        if !head.status.is_success() {
            return Err(classify(head.status, &head.headers, &body));
        }
        serde_json::from_slice(&body).map_err(|error| ProviderError::Unknown(error.to_string()))
    }
}

/// Uses only the codes of an error, because its message can quote parameters.
fn classify(status: StatusCode, headers: &HeaderMap, body: &[u8]) -> ProviderError {
    let body: serde_json::Value = serde_json::from_slice(body).unwrap_or_default();
    let code = ["code", "type"].iter().find_map(|field| body["error"][field].as_str());
    match (error_of(status, headers), code) {
        (Some(ProviderError::Refused(_)), Some("rate_limit")) => ProviderError::Busy(BUSY_PAUSE),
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
    }
}
