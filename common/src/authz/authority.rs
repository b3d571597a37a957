//! This process's copy of the signing keys, the policy and the revocations. The feed keeps it current.

use std::collections::HashMap;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, OnceLock, RwLock};

use arc_swap::{ArcSwap, ArcSwapOption};
use jiff::Timestamp;

use super::claims::{Actor, Claims, RoleGrant};
use super::device::{self, DeviceClaims};
use super::jwt::{JwkSet, Keys, TokenError};
use super::policy::{Policy, domain};
use super::region_token::RegionKeys;
use super::scope::{self, Place};
use super::token_verifier::TokenVerifier;
use crate::{RegionName, SessionId, UserId};

pub const AUDIENCE: &str = "marquee";
pub const ACCESS_TOKEN_TYPE: &str = "at+jwt";

/// Tokens that were revoked before they expire. An entry is kept until every token that it concerns has
/// expired.
#[derive(Default)]
struct Revocations {
    /// Ended sessions, with the unix time after which the entry can be dropped.
    sessions: HashMap<SessionId, i64>,
    /// The lowest valid `ver` claim, and the unix time after which the entry can be dropped.
    users: HashMap<UserId, (i64, i64)>,
}

impl Revocations {
    fn outdate(&self, user: UserId, version: i64) -> bool {
        self.users.get(&user).is_some_and(|(min, _)| version < *min)
    }
}

/// Why a bearer token was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TokenFault {
    #[error(transparent)]
    Token(#[from] TokenError),
    #[error("the session has ended or the account has changed; sign in or refresh")]
    Revoked,
}

impl TokenFault {
    /// The `reason` label of the metric.
    pub fn name(self) -> &'static str {
        match self {
            Self::Token(TokenError::Malformed) => "malformed",
            Self::Token(TokenError::UnknownKey) => "unknown_key",
            Self::Token(TokenError::Invalid) => "invalid",
            Self::Token(TokenError::Expired) => "expired",
            Self::Revoked => "revoked",
        }
    }
}

/// `global` sends something every second. Longer without contact, it cannot renew access tokens either.
const CONTACT_SECS: i64 = 5;
/// For how long tokens stay valid while `global` is away.
const AWAY_MAX_SECS: i64 = 24 * 60 * 60;

pub struct Authority {
    issuer: String,
    /// The unix time of the last contact with `global`; 0 where this process does not depend on it.
    last_contact: AtomicI64,
    verifier: ArcSwap<TokenVerifier>,
    region_keys: OnceLock<RegionKeys>,
    policy: ArcSwapOption<Policy>,
    revoked: RwLock<Revocations>,
}

impl Authority {
    pub fn new(issuer: impl Into<String>) -> Arc<Self> {
        Arc::new(Self {
            issuer: issuer.into(),
            last_contact: AtomicI64::new(0),
            verifier: ArcSwap::default(),
            region_keys: OnceLock::new(),
            policy: ArcSwapOption::empty(),
            revoked: RwLock::default(),
        })
    }

    pub fn issuer(&self) -> &str {
        &self.issuer
    }

    pub fn set_keys(&self, jwks: &JwkSet) {
        self.verifier.store(Arc::new(TokenVerifier::new(Keys::from_jwks(jwks))));
    }

    /// Accepts the tokens that regions issue to their guests ([`super::region_token`]). Only the first call counts.
    pub fn trust_regions(&self, keys: RegionKeys) {
        self.region_keys.get_or_init(|| keys);
    }

    /// Records that everything that `global` had revoked by then has been received.
    pub fn record_contact(&self, at: Timestamp) {
        self.last_contact.fetch_max(at.as_second(), Ordering::Relaxed);
    }

    /// The time that decides whether a token has expired. It stands still while `global` is down, because no client can renew
    /// a token then, and sales must go on. A token that had expired before stays expired, so no revocation is missing that
    /// concerns a valid one.
    fn expiry_time(&self) -> i64 {
        let (now, contact) = (crate::clock::now().as_second(), self.last_contact.load(Ordering::Relaxed));
        if contact > 0 && (CONTACT_SECS..AWAY_MAX_SECS).contains(&(now - contact)) { contact } else { now }
    }

    /// Replaces the policy, unless the present one has a higher version.
    pub fn set_policy(&self, policy: Policy) {
        if self.policy.load().as_ref().is_none_or(|present| present.version() <= policy.version()) {
            self.policy.store(Some(Arc::new(policy)));
        }
    }

    pub fn revoke_session(&self, session: SessionId, expires_at: i64) {
        let mut revoked = self.revoked.write().expect("no code panics while holding it");
        revoked.sessions.insert(session, expires_at);
        let now = self.expiry_time();
        if revoked.sessions.len().is_multiple_of(1024) {
            revoked.sessions.retain(|_, expires| *expires > now);
        }
    }

    pub fn revoke_user_below(&self, user: UserId, min_version: i64, expires_at: i64) {
        let mut revoked = self.revoked.write().expect("no code panics while holding it");
        let entry = revoked.users.entry(user).or_default();
        entry.0 = entry.0.max(min_version);
        entry.1 = entry.1.max(expires_at);
        let now = self.expiry_time();
        if revoked.users.len().is_multiple_of(1024) {
            revoked.users.retain(|_, (_, expires)| *expires > now);
        }
    }

    /// Whether the keys and the policy have been received, so that requests can be authorized.
    pub fn ready(&self) -> bool {
        !self.verifier.load().keys.is_empty() && self.policy.load().is_some()
    }

    /// Verifies a bearer token, and returns the actor that it identifies.
    pub fn authenticate(&self, token: &str) -> Result<Actor, TokenFault> {
        let claims =
            self.verifier.load().verify(token, &self.issuer, self.expiry_time(), self.region_keys.get())?;
        if self.is_revoked(&claims) { Err(TokenFault::Revoked) } else { Ok(Actor { claims, station: None }) }
    }

    /// Whether the token's session has ended, or its account has changed.
    pub fn is_revoked(&self, claims: &Claims) -> bool {
        let revoked = self.revoked.read().expect("no code panics while holding it");
        revoked.sessions.contains_key(&claims.sid) || revoked.outdate(claims.sub, claims.ver)
    }

    /// Whether the account has changed since it had this `ver` claim.
    pub fn is_outdated(&self, user: UserId, version: i64) -> bool {
        self.revoked.read().expect("no code panics while holding it").outdate(user, version)
    }

    /// What a region has signed for a device, which proves no right. `None` for other tokens.
    pub fn device_claims(&self, token: &str) -> Option<Result<DeviceClaims, TokenError>> {
        device::verify(token, &self.issuer, self.region_keys.get()?)
    }

    /// Whether one of the actor's roles allows `action` on `resource` in all of `region`, so for every company. `None` is
    /// for resources that belong to no region.
    pub fn may(&self, actor: &Actor, region: Option<&RegionName>, resource: &str, action: &str) -> bool {
        let Some(policy) = &*self.policy.load() else { return false };
        actor.station.is_none() && roles_allow(policy, &actor.claims.roles, region, resource, action)
    }

    /// Whether one of the actor's roles allows `action` on `resource` at `place`.
    pub fn may_at(&self, actor: &Actor, place: &Place, resource: &str, action: &str) -> bool {
        actor.can_have(resource, action)
            && actor.station.is_none_or(|station| place.cinema == Some(station.cinema))
            && self.grants_allow(&actor.claims.roles, place, resource, action)
    }

    /// As [`Self::may_at`], for somebody who is not the caller.
    pub fn grants_allow(&self, grants: &[RoleGrant], place: &Place, resource: &str, action: &str) -> bool {
        let Some(policy) = &*self.policy.load() else { return false };
        scope::allow_at(policy, grants, place, resource, action)
    }

    /// The policy in force, once it has been received.
    pub(super) fn policy(&self) -> Option<Arc<Policy>> {
        self.policy.load_full()
    }

    /// Whether the policy allows `action` on `resource` in `region` to the holder of an operator's certificate.
    pub fn operator_may(&self, region: &RegionName, resource: &str, action: &str) -> bool {
        let Some(policy) = &*self.policy.load() else { return false };
        policy.allows("operator", domain(Some(region)), resource, action)
    }

    /// Whether one of the actor's roles allows `action` on `resource` in at least one region, company or cinema.
    pub fn may_somewhere(&self, actor: &Actor, resource: &str, action: &str) -> bool {
        actor.can_have(resource, action)
            && actor.claims.roles.iter().any(|grant| {
                let Some(policy) = &*self.policy.load() else { return false };
                scope::gives_in(policy, grant, grant.region.as_ref(), resource, action)
            })
    }
}

/// Whether one of these roles allows `action` on `resource` in all of `region`, so for every company.
pub fn roles_allow(
    policy: &Policy,
    roles: &[RoleGrant],
    region: Option<&RegionName>,
    resource: &str,
    action: &str,
) -> bool {
    roles.iter().any(|grant| scope::gives_throughout(policy, grant, region, resource, action))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::authz::jwt::{Jwk, SigningKey};

    const ISSUER: &str = "https://tickets.example";

    fn claims(sub: UserId, sid: SessionId) -> Claims {
        let now = crate::clock::now().as_second();
        Claims {
            iss: ISSUER.into(),
            aud: AUDIENCE.into(),
            sub,
            sid,
            jti: "1".into(),
            iat: now,
            nbf: now,
            exp: now + 60,
            username: "anna".into(),
            roles: Vec::new(),
            ver: 7,
            region: None,
            pk: None,
            guest: false,
            reservation_id: None,
            guests: Vec::new(),
            needs_second_factor: false,
        }
    }

    #[test]
    fn tokens_do_not_expire_while_global_is_down_for_at_most_a_day() {
        let key = SigningKey::generate();
        let authority = Authority::new(ISSUER);
        authority.set_keys(&JwkSet { keys: vec![Jwk::ed25519(key.public())] });
        let now = crate::clock::now().as_second();
        let expired = |ago: i64| {
            let claims = claims(UserId::new(), SessionId::new());
            key.sign(ACCESS_TOKEN_TYPE, &Claims { nbf: now - 90_000, exp: now - ago, ..claims })
        };
        let contact = |ago: i64| authority.last_contact.store(now - ago, Ordering::Relaxed);
        let expired_by_now = TokenFault::Token(TokenError::Expired);
        let (recent, old) = (expired(60), expired(7200));
        assert_eq!(authority.authenticate(&recent).unwrap_err(), expired_by_now);
        contact(3600);
        assert!(authority.authenticate(&recent).is_ok() && authority.authenticate(&recent).is_ok());
        assert_eq!(authority.authenticate(&old).unwrap_err(), expired_by_now, "it had expired before");
        let fresh = key.sign(ACCESS_TOKEN_TYPE, &claims(UserId::new(), SessionId::new()));
        assert!(authority.authenticate(&fresh).is_ok(), "issued after this process lost contact");
        contact(AWAY_MAX_SECS + 10);
        assert_eq!(authority.authenticate(&recent).unwrap_err(), expired_by_now);
        authority.record_contact(crate::clock::now());
        assert_eq!(authority.authenticate(&recent).unwrap_err(), expired_by_now);
    }

    #[test]
    fn a_cached_token_is_refused_as_soon_as_it_is_revoked() {
        let (first, second) = (SigningKey::generate(), SigningKey::generate());
        let set =
            |keys: &[&SigningKey]| JwkSet { keys: keys.iter().map(|k| Jwk::ed25519(k.public())).collect() };
        let authority = Authority::new(ISSUER);
        authority.set_keys(&set(&[&first]));
        let (user, ended, open) = (UserId::new(), SessionId::new(), SessionId::new());
        let of = |session| first.sign(ACCESS_TOKEN_TYPE, &claims(user, session));
        let (of_ended, of_open) = (of(ended), of(open));
        for token in [&of_ended, &of_open] {
            // The second call uses the cache.
            assert!(authority.authenticate(token).is_ok() && authority.authenticate(token).is_ok());
        }
        authority.revoke_session(ended, i64::MAX);
        assert_eq!(authority.authenticate(&of_ended).unwrap_err(), TokenFault::Revoked);
        assert!(authority.authenticate(&of_open).is_ok());

        authority.set_keys(&set(&[&first, &second]));
        assert!(authority.authenticate(&of_open).is_ok());
        authority.set_keys(&set(&[&second]));
        assert_eq!(
            authority.authenticate(&of_open).unwrap_err(),
            TokenFault::Token(TokenError::UnknownKey),
            "tokens of a removed key are refused"
        );

        authority.set_keys(&set(&[&first]));
        assert!(authority.authenticate(&of_open).is_ok());
        authority.revoke_user_below(user, 8, i64::MAX);
        assert_eq!(authority.authenticate(&of_open).unwrap_err(), TokenFault::Revoked);
    }
}
