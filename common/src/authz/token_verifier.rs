//! Verifies access tokens, and caches the claims of those that passed: checking a signature costs more than
//! the rest of a typical request.
//!
//! Invariant: a cache entry only states that the token's bytes were valid under one set of keys. It is stored
//! beside those keys and dropped with them. The token's times are checked on every use, revocations by the
//! caller. Invalid tokens are not cached, so that callers cannot fill the memory with them.

use std::collections::HashMap;
use std::sync::{Arc, RwLock};

use super::authority::{ACCESS_TOKEN_TYPE, AUDIENCE};
use super::claims::Claims;
use super::jwt::{Keys, TokenError};
use super::region_token::{self, RegionKeys};

/// The capacity of each of the two generations. An entry takes about 700 bytes.
const GENERATION_CAPACITY: usize = 20_000;

/// SHA-256 of a token, so that the cache contains no usable token.
type Fingerprint = [u8; 32];

/// A set of keys, and the tokens verified with them.
#[derive(Default)]
pub struct TokenVerifier {
    pub keys: Keys,
    tokens: RwLock<Cache>,
}

/// An approximate LRU cache: when `recent` is full it replaces `older`, whose entries are evicted. An entry
/// that is used again moves back to `recent`.
#[derive(Default)]
struct Cache {
    recent: HashMap<Fingerprint, Arc<Claims>>,
    older: HashMap<Fingerprint, Arc<Claims>>,
}

impl Cache {
    fn put(&mut self, fingerprint: Fingerprint, claims: Arc<Claims>) {
        if self.recent.len() >= GENERATION_CAPACITY {
            self.older = std::mem::take(&mut self.recent);
        }
        self.recent.insert(fingerprint, claims);
    }
}

impl TokenVerifier {
    pub fn new(keys: Keys) -> Self {
        Self { keys, tokens: RwLock::default() }
    }

    /// Returns the claims of an access token that is valid and expires after `expiry_time`.
    pub fn verify(
        &self,
        token: &str,
        issuer: &str,
        expiry_time: i64,
        region_keys: Option<&RegionKeys>,
    ) -> Result<Arc<Claims>, TokenError> {
        let fingerprint = fingerprint(token);
        if let Some(claims) = self.cached(&fingerprint, expiry_time) {
            return Ok(claims);
        }
        let claims = match (region_token::unverified(token), region_keys) {
            (Some(claimed), Some(keys)) => region_token::verify(token, claimed.sub, issuer, keys)?,
            _ => self.keys.verify(token, ACCESS_TOKEN_TYPE, issuer, AUDIENCE)?,
        };
        if claims.exp <= expiry_time {
            return Err(TokenError::Expired);
        }
        if claims.nbf > crate::clock::present().as_second() {
            return Err(TokenError::Invalid);
        }
        let claims = Arc::new(claims);
        self.tokens.write().expect("no code panics while holding it").put(fingerprint, claims.clone());
        Ok(claims)
    }

    /// The cached claims. `None` also for a token outside its validity period: the full verification then
    /// returns the exact error.
    fn cached(&self, fingerprint: &Fingerprint, expiry_time: i64) -> Option<Arc<Claims>> {
        let (claims, was_older) = {
            let tokens = self.tokens.read().expect("no code panics while holding it");
            match tokens.recent.get(fingerprint) {
                Some(claims) => (claims.clone(), false),
                None => (tokens.older.get(fingerprint)?.clone(), true),
            }
        };
        if claims.exp <= expiry_time || claims.nbf > crate::clock::present().as_second() {
            return None;
        }
        if was_older {
            self.tokens.write().expect("no code panics while holding it").put(*fingerprint, claims.clone());
        }
        Some(claims)
    }
}

fn fingerprint(token: &str) -> Fingerprint {
    let mut fingerprint = Fingerprint::default();
    fingerprint.copy_from_slice(ring::digest::digest(&ring::digest::SHA256, token.as_bytes()).as_ref());
    fingerprint
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::authz::jwt::{Jwk, JwkSet, SigningKey};
    use crate::{SessionId, UserId};

    const ISSUER: &str = "https://tickets.example";

    fn now() -> i64 {
        crate::clock::now().as_second()
    }

    fn claims(lifetime_secs: i64) -> Claims {
        let now = now();
        Claims {
            iss: ISSUER.into(),
            aud: AUDIENCE.into(),
            sub: UserId::new(),
            sid: SessionId::new(),
            jti: "1".into(),
            iat: now,
            nbf: now,
            exp: now + lifetime_secs,
            username: "anna".into(),
            roles: Vec::new(),
            ver: 1,
            region: None,
            pk: None,
            guest: false,
            reservation_id: None,
            guests: Vec::new(),
            needs_second_factor: false,
        }
    }

    fn verifier(key: &SigningKey) -> TokenVerifier {
        TokenVerifier::new(Keys::from_jwks(&JwkSet { keys: vec![Jwk::ed25519(key.public())] }))
    }

    fn count(verifier: &TokenVerifier) -> usize {
        let tokens = verifier.tokens.read().unwrap();
        tokens.recent.len() + tokens.older.len()
    }

    #[test]
    fn only_valid_tokens_are_cached() {
        let key = SigningKey::generate();
        let verifier = verifier(&key);
        let good = key.sign(ACCESS_TOKEN_TYPE, &claims(60));
        let first = verifier.verify(&good, ISSUER, now(), None).unwrap();
        assert!(Arc::ptr_eq(&first, &verifier.verify(&good, ISSUER, now(), None).unwrap()));
        let forged = SigningKey::generate().sign(ACCESS_TOKEN_TYPE, &claims(60));
        let (head, signature) = good.rsplit_once('.').unwrap();
        let resigned = format!("{head}.{}", signature.chars().rev().collect::<String>());
        for bad in [forged.as_str(), &resigned, &key.sign(ACCESS_TOKEN_TYPE, &claims(-1)), "", "a.b.c"] {
            assert!(verifier.verify(bad, ISSUER, now(), None).is_err(), "{bad}");
        }
        assert_eq!(count(&verifier), 1);
    }

    #[test]
    fn both_times_are_required_and_checked() {
        let key = SigningKey::generate();
        let verifier = verifier(&key);
        let error = |member: &str, value: Option<Value>| {
            let mut all = serde_json::to_value(claims(60)).unwrap();
            match value {
                Some(value) => all[member] = value,
                None => drop(all.as_object_mut().unwrap().remove(member)),
            }
            verifier.verify(&key.sign(ACCESS_TOKEN_TYPE, &all), ISSUER, now(), None).err()
        };
        assert_eq!(error("exp", Some(json!(now() + 60))), None);
        assert_eq!(error("exp", Some(json!(1))), Some(TokenError::Expired));
        for (what, member, value) in [
            ("not yet valid", "nbf", Some(json!(now() + 60))),
            ("an expiry that is text", "exp", Some(json!("9999999999"))),
            ("a negative expiry", "exp", Some(json!(-1))),
            ("no expiry", "exp", None),
            ("no `nbf`", "nbf", None),
        ] {
            assert!(error(member, value).is_some(), "{what}");
        }
    }

    #[test]
    fn a_cached_token_is_not_accepted_outside_its_validity_period() {
        let key = SigningKey::generate();
        let verifier = verifier(&key);
        let (token, late) = (key.sign(ACCESS_TOKEN_TYPE, &claims(60)), claims(0));
        let early = Claims { nbf: late.nbf + 60, exp: late.exp + 120, ..late.clone() };
        for outside in [late, early] {
            // As if the token had been verified during its validity period.
            verifier.tokens.write().unwrap().put(fingerprint(&token), Arc::new(outside));
            assert_eq!(verifier.cached(&fingerprint(&token), now()), None);
        }
    }

    #[test]
    fn the_cache_is_bounded_and_keeps_tokens_that_are_used_again() {
        let verifier = verifier(&SigningKey::generate());
        let (kept, other) = (Arc::new(claims(60)), Arc::new(claims(60)));
        let of = |n: usize| fingerprint(&n.to_string());
        verifier.tokens.write().unwrap().put(of(usize::MAX), kept);
        for n in 0..3 * GENERATION_CAPACITY {
            verifier.tokens.write().unwrap().put(of(n), other.clone());
            if n % (GENERATION_CAPACITY / 2) == 0 {
                assert!(verifier.cached(&of(usize::MAX), now()).is_some(), "after {n}");
            }
        }
        assert!(count(&verifier) <= 2 * GENERATION_CAPACITY);
        assert!(verifier.cached(&of(0), now()).is_none(), "it was not used for two generations");
    }
}
