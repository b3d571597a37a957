//! One attempt: a signed request to an endpoint.
//!
//! Invariant: a connection goes only to an address that was judged. The HTTP client gets those and looks nothing up.

use std::error::Error;
use std::net::{IpAddr, SocketAddr};
use std::time::{Duration, Instant};

use common::webhook_signature::SigningSecret;
use common::{clock, https};
use http::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

use super::outcome::{Failure, Outcome};
use super::schedule;
use crate::transport::webhook_addresses::WebhooksConfig;

const TIMEOUT: Duration = Duration::from_secs(15);
/// Of the look-up, and of connecting.
const STEP_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the addresses of a name, and the connections to them, are used.
const LIFETIME: Duration = Duration::from_secs(60);
const MAX_RESPONSE_BYTES: usize = 16 * 1024;

struct Judged(Vec<IpAddr>);

impl Resolve for Judged {
    fn resolve(&self, _: Name) -> Resolving {
        // The client replaces port 0 by that of the URL.
        let addresses: Addrs = Box::new(self.0.clone().into_iter().map(|ip| SocketAddr::new(ip, 0)));
        Box::pin(std::future::ready(Ok(addresses)))
    }
}

/// The connections to one URL.
#[derive(Clone)]
pub struct Receiver {
    url: Url,
    client: reqwest::Client,
    found_at: Instant,
}

impl Receiver {
    pub async fn find(config: &WebhooksConfig, url: &str) -> Result<Self, Failure> {
        let url = Url::parse(url).map_err(|_| Failure::AddressNotAllowed)?;
        let mut addresses = match config.without_look_up(&url) {
            Some(addresses) => addresses,
            None => look_up(&url).await.ok_or(Failure::NameNotFound)?,
        };
        addresses.retain(|address| config.allows(&url, *address));
        if addresses.is_empty() {
            return Err(Failure::AddressNotAllowed);
        }
        let client = https::client()
            .dns_resolver(Judged(addresses))
            .user_agent(concat!("Marquee/", env!("CARGO_PKG_VERSION")))
            .connect_timeout(STEP_TIMEOUT)
            .timeout(TIMEOUT);
        Ok(Self { url, client: client.build().map_err(|_| Failure::Connection)?, found_at: Instant::now() })
    }

    pub fn is_fresh(&self) -> bool {
        self.found_at.elapsed() < LIFETIME
    }

    pub async fn post(&self, secrets: &[SigningSecret], id: &str, body: String) -> Outcome {
        // The receiver compares it with its own clock.
        let now = clock::system_now();
        let signatures: Vec<String> =
            secrets.iter().map(|secret| secret.sign(id, now.as_second(), body.as_bytes())).collect();
        let request = (self.client.post(self.url.clone()))
            .header(CONTENT_TYPE, "application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", now.as_second())
            .header("webhook-signature", signatures.join(" "));
        let response = match request.body(body).send().await {
            Ok(response) => response,
            Err(error) => return failure_of(&error).into(),
        };
        let status = response.status();
        let failure = (!status.is_success()).then_some(Failure::Status);
        let header = failure.and(response.headers().get(RETRY_AFTER));
        let retry_after = header.and_then(|value| schedule::retry_after(value.to_str().ok()?, now));
        // Only so that the connection can be used again.
        let _ = https::read_body(response, MAX_RESPONSE_BYTES).await;
        Outcome { failure, status: Some(status.as_u16()), retry_after }
    }
}

async fn look_up(url: &Url) -> Option<Vec<IpAddr>> {
    let found = tokio::time::timeout(STEP_TIMEOUT, tokio::net::lookup_host((url.host_str()?, 0))).await;
    Some(found.ok()?.ok()?.map(|socket| socket.ip()).collect())
}

fn failure_of(error: &reqwest::Error) -> Failure {
    if error.is_timeout() {
        Failure::Timeout
    } else if error.is_connect() && is_invalid_data(error) {
        Failure::Tls
    } else {
        Failure::Connection
    }
}

/// That is how rustls reports a failed handshake. The `source` of an I/O error skips the error that it wraps.
fn is_invalid_data(error: &(dyn Error + 'static)) -> bool {
    match error.downcast_ref::<std::io::Error>() {
        Some(io) if io.kind() == std::io::ErrorKind::InvalidData => true,
        Some(io) => io.get_ref().is_some_and(|inner| is_invalid_data(inner)),
        None => error.source().is_some_and(is_invalid_data),
    }
}
