//! Lets an API key serve as a bearer token. The gateway exchanges it at `global` for an access token, keeps that, and sends
//! it in the key's place. So rights, revocation and rate limits are those of the token, and regions never see a key.
//!
//! Invariants: only the digest of a key is kept. A key has one exchange at a time, and at most one in a second. Keys that
//! `global` has not accepted share a small budget of exchanges, which an accepted key never needs.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use common::Problem;
use common::authz::layer::bearer;
use common::authz::{API_KEY_PREFIX, Authority};
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use sha2::{Digest, Sha256};
use tracing::Instrument;

use crate::address::{ClientAddress, client_address};
use crate::app::App;
use crate::fair_share::{Exhausted, FairShare, Share};
use crate::limits::too_many_requests;
use crate::proxy::key_exchange::{self, invalid_key};
use crate::routes::Lane;

/// 32 bytes in Base64.
const SECRET_CHARS: usize = 43;
/// For this long the result of an exchange stands, whatever it is.
const PAUSE: Duration = Duration::from_secs(1);
/// With less time left, a token could expire on its way to the service.
const MIN_SECS_LEFT: i64 = 30;
/// For this long after its last exchange, a key counts as accepted.
const REMEMBERED: Duration = Duration::from_secs(60 * 60);
/// Exchanges of unknown keys that run at once, and those of one network among them.
const MAX_UNKNOWN: usize = 32;
const MAX_UNKNOWN_PER_NETWORK: usize = 8;

type Fingerprint = [u8; 32];
type Exchange = Shared<BoxFuture<'static, Arc<Outcome>>>;

/// What the last exchange of a key has left.
struct Outcome {
    at: Instant,
    token: Result<String, Problem>,
    /// Why `token` is still that of an earlier exchange.
    failure: Option<Problem>,
}

impl Outcome {
    fn after(earlier: Option<&Self>, token: Result<String, Problem>) -> Self {
        let at = Instant::now();
        match (token, earlier.and_then(|earlier| earlier.token.clone().ok())) {
            (Err(failure), Some(kept)) if failure.status != StatusCode::UNAUTHORIZED => {
                Self { at, token: Ok(kept), failure: Some(failure) }
            }
            (token, _) => Self { at, token, failure: None },
        }
    }

    /// The seconds that a valid token has left, and those of its whole life. While `global` is away, it outlives them.
    fn life(&self, authority: &Authority) -> Option<(i64, i64)> {
        let claims = authority.authenticate(self.token.as_ref().ok()?).ok()?.claims;
        Some((claims.exp - common::clock::now().as_second(), claims.exp - claims.iat))
    }

    /// A new token is passed on unchecked, because this gateway may still lack the signing keys.
    fn header(&self, authority: &Authority) -> Result<HeaderValue, Problem> {
        if let Some(failure) = &self.failure
            && self.life(authority).is_none()
        {
            return Err(failure.clone());
        }
        let token = self.token.as_ref().map_err(Problem::clone)?;
        HeaderValue::try_from(format!("Bearer {token}")).map_err(Problem::internal)
    }
}

#[derive(Default)]
struct Entry {
    last: Option<Arc<Outcome>>,
    running: Option<Exchange>,
}

pub struct ApiKeys {
    entries: Mutex<HashMap<Fingerprint, Entry>>,
    unknown: Arc<FairShare>,
}

impl Default for ApiKeys {
    fn default() -> Self {
        Self { entries: Mutex::default(), unknown: FairShare::new(MAX_UNKNOWN, MAX_UNKNOWN_PER_NETWORK) }
    }
}

impl ApiKeys {
    /// Forgets refused keys, and unused ones whose token is no longer valid.
    pub fn remove_idle(&self, authority: &Authority) {
        let is_needed = |last: &Outcome| {
            last.at.elapsed() < if last.token.is_ok() { REMEMBERED } else { PAUSE }
                || last.life(authority).is_some()
        };
        self.lock()
            .retain(|_, entry| entry.running.is_some() || entry.last.as_deref().is_some_and(is_needed));
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<Fingerprint, Entry>> {
        self.entries.lock().expect("no code panics while holding the lock")
    }
}

/// Takes an API key out of the headers, if they have one.
pub fn take(headers: &mut HeaderMap) -> Option<String> {
    let key = bearer(headers).filter(|token| token.starts_with(API_KEY_PREFIX))?.to_owned();
    headers.remove(header::AUTHORIZATION);
    Some(key)
}

/// Puts the key's access token into the headers.
pub async fn authorize(
    app: &App,
    key: String,
    peer: SocketAddr,
    headers: &mut HeaderMap,
) -> Result<(), Problem> {
    if key.len() != API_KEY_PREFIX.len() + SECRET_CHARS {
        return Err(invalid_key());
    }
    let fingerprint: Fingerprint = Sha256::digest(key.as_bytes()).into();
    let last = app.api_keys.lock().get(&fingerprint).and_then(|entry| entry.last.clone());
    let life = last.as_ref().and_then(|last| last.life(&app.authority));
    let outcome = match (last, life) {
        (Some(last), Some((left, whole))) if left > whole / 2 => last,
        (last, life) => {
            let exchange =
                exchange(app, key, fingerprint, client_address(peer, headers, &app.trusted_proxies))?;
            match (last, life) {
                // Nobody waits for an early renewal, or for a `global` that has failed before.
                (Some(last), Some((left, _))) if left > MIN_SECS_LEFT || last.failure.is_some() => last,
                _ => exchange.await,
            }
        }
    };
    headers.insert(header::AUTHORIZATION, outcome.header(&app.authority)?);
    Ok(())
}

/// Starts an exchange, unless one runs or has just ended. It is a task, so that no caller's deadline ends it for the others.
fn exchange(
    app: &App,
    key: String,
    fingerprint: Fingerprint,
    address: ClientAddress,
) -> Result<Exchange, Problem> {
    let mut entries = app.api_keys.lock();
    let earlier = match entries.get(&fingerprint) {
        Some(Entry { running: Some(running), .. }) => return Ok(running.clone()),
        Some(Entry { last: Some(last), .. }) if last.at.elapsed() < PAUSE => {
            return Ok(std::future::ready(last.clone()).boxed().shared());
        }
        entry => entry.and_then(|entry| entry.last.clone()),
    };
    let (lane, share) = match &earlier {
        Some(earlier) if earlier.token.is_ok() => (Lane::Staff, None),
        _ => (Lane::Reporting, Some(admit_unknown(app, &address)?)),
    };
    let gateway = app.clone();
    let run = async move {
        let token = key_exchange::token(&gateway, &key, &address, lane).await;
        drop(share);
        let outcome = Arc::new(Outcome::after(earlier.as_deref(), token));
        gateway.api_keys.lock().insert(fingerprint, Entry { last: Some(outcome.clone()), running: None });
        outcome
    };
    let running = run.in_current_span().boxed().shared();
    entries.entry(fingerprint).or_default().running = Some(running.clone());
    tokio::spawn(running.clone());
    Ok(running)
}

fn admit_unknown(app: &App, address: &ClientAddress) -> Result<Share, Problem> {
    let decision = app.rate_limiter.check_unknown_key(address.ip);
    if !decision.allowed {
        return Err(too_many_requests(&decision));
    }
    app.api_keys.unknown.take(Some(address.ip), 1).map_err(|exhausted| match exhausted {
        Exhausted::Network => Problem::too_many(
            "rate-limited",
            "your network address sends too many unknown API keys at once",
            1,
        ),
        Exhausted::Total => Problem::unavailable(
            "overloaded",
            "too many unknown API keys are being checked; nothing was done",
            1,
        ),
    })
}
