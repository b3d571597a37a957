//! The caller of a request, for rate limits, region selection and logs: always an address, and a user where the access
//! token is valid. The gateway does not reject invalid tokens; the service that receives them does.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, Instant};

use common::authz::{Actor, Authority};
use common::feed::{Follower, apply_to_authority};
use common::ops::Dependency;
use common::proto::feed::Update;
use common::{RegionName, UserId};
use http::{HeaderMap, header};

use crate::address::{ClientAddress, Network, client_address};
use crate::metrics::Metrics;

#[derive(Clone, Debug)]
pub struct Caller {
    pub address: ClientAddress,
    pub user: Option<UserId>,
    /// Whether the token has any role other than `customer`.
    pub is_staff: bool,
    /// The region that the user has selected for the account.
    pub region: Option<RegionName>,
}

impl Caller {
    pub fn of(peer: SocketAddr, headers: &HeaderMap, trusted: &[Network], authority: &Authority) -> Self {
        let actor = bearer(headers).and_then(|token| authority.authenticate(token).ok());
        let is_staff = actor.as_ref().is_some_and(|a| a.claims.roles.iter().any(|r| r.role != "customer"));
        // A device has limits of its own, so one that was stolen cannot use up those of its last cashier.
        let device = bearer(headers)
            .filter(|_| actor.is_none())
            .and_then(|token| authority.device_claims(token)?.ok());
        let device = device.map(|claims| UserId(claims.device.0));
        Self {
            address: client_address(peer, headers, trusted),
            user: actor.as_ref().map(Actor::user).or(device),
            is_staff: is_staff || device.is_some(),
            region: actor.and_then(|a| a.claims.region.clone()),
        }
    }
}

fn bearer(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

/// How long after its start the gateway reports the feed as missing.
const STARTUP_WAIT: Duration = Duration::from_secs(5);

/// Applies the feed of signing keys and revocations to the authority. The position in the feed is kept in memory
/// only.
pub struct AuthorityFollower {
    authority: Arc<Authority>,
    position: AtomicI64,
    dependency: Dependency,
    metrics: Metrics,
    started: Instant,
}

impl AuthorityFollower {
    pub fn new(authority: Arc<Authority>, dependency: Dependency, metrics: Metrics) -> Self {
        Self { authority, position: AtomicI64::new(0), dependency, metrics, started: Instant::now() }
    }
}

#[tonic::async_trait]
impl Follower for AuthorityFollower {
    async fn position(&self) -> anyhow::Result<i64> {
        Ok(self.position.load(Ordering::Relaxed))
    }

    async fn apply(&self, updates: Vec<Update>) -> anyhow::Result<()> {
        for update in &updates {
            apply_to_authority(&self.authority, update).await?;
            self.position.fetch_max(update.position, Ordering::Relaxed);
        }
        self.authority.record_contact(common::clock::now());
        Ok(())
    }

    fn connection(&self, fault: Option<String>) {
        self.metrics.feed_up.set(fault.is_none().into());
        // The dependency is never reported as down again, because the gateway and the regions work without the feed.
        // A gateway that starts while `global` is unavailable waits a moment, then serves without the keys: until the
        // feed delivers them, all limits are counted by address.
        if self.authority.ready() || self.started.elapsed() > STARTUP_WAIT {
            self.dependency.up();
        }
    }
}
