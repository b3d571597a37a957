//! The secrets with which an endpoint's deliveries are signed. They are stored as one value, sealed with the master key.

use common::seal::SealingKey;
use common::webhook_signature::SigningSecret;
use common::{Problem, WebhookId};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

pub const SEAL_CONTEXT_PREFIX: &str = "webhook:";
/// More than one, so that a repeated request does not end the secret that the receiver still uses.
const MAX_OLD: usize = 4;

#[derive(Serialize, Deserialize)]
pub struct Secrets {
    pub current: String,
    /// Each with its end, newest first.
    old: Vec<(String, Timestamp)>,
}

fn context(endpoint: WebhookId) -> String {
    format!("{SEAL_CONTEXT_PREFIX}{}", endpoint.0)
}

impl Secrets {
    pub fn generate() -> Self {
        Self { current: SigningSecret::text(SealingKey::generate().bytes()), old: Vec::new() }
    }

    /// A new secret. None of the present ones signs for longer than `keep`.
    pub fn rotated(self, now: Timestamp, keep: SignedDuration) -> Self {
        let all = [(self.current, Timestamp::MAX)].into_iter().chain(self.old);
        let kept = all.map(|(secret, end)| (secret, end.min(now + keep))).filter(|(_, end)| *end > now);
        Self { old: kept.take(MAX_OLD).collect(), ..Self::generate() }
    }

    pub fn old_expire_at(&self) -> Option<Timestamp> {
        self.old.first().map(|(_, end)| *end)
    }

    pub fn signing_at(&self, now: Timestamp) -> Vec<SigningSecret> {
        let old = self.old.iter().filter(|(_, end)| *end > now).map(|(secret, _)| secret);
        [&self.current].into_iter().chain(old).filter_map(|text| SigningSecret::parse(text).ok()).collect()
    }

    pub fn seal(&self, key: &SealingKey, endpoint: WebhookId) -> Vec<u8> {
        key.seal(&context(endpoint), &serde_json::to_vec(self).expect("texts and times are valid JSON"))
    }

    pub fn open(key: &SealingKey, endpoint: WebhookId, sealed: &[u8]) -> Result<Self, Problem> {
        let plain = key.open(&context(endpoint), sealed).map_err(Problem::internal)?;
        serde_json::from_slice(&plain).map_err(|_| Problem::internal("an endpoint's secrets are malformed"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_secrets_sign_until_their_end_which_no_rotation_postpones() {
        let (now, hours) = (Timestamp::UNIX_EPOCH, SignedDuration::from_hours);
        let secrets = Secrets::generate().rotated(now, hours(1)).rotated(now, hours(2));
        assert_eq!([0, 1, 2].map(|later| secrets.signing_at(now + hours(later)).len()), [3, 2, 1]);
        let many = (0..9).fold(secrets, |secrets, _| secrets.rotated(now, hours(1)));
        assert_eq!(many.signing_at(now).len(), 5);
        assert_eq!(many.rotated(now, hours(0)).signing_at(now).len(), 1);
    }
}
