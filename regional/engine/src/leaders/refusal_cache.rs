//! Refusals of commands with an idempotency key, kept in memory: a repeated command gets the same refusal.
//! They are not journaled, since a refusal leaves nothing to protect; a new leader decides anew.

use std::collections::{HashMap, VecDeque};

use jiff::{SignedDuration, Timestamp};
use show::{CommandRequest, Refusal};

/// The maximum number of refusals. The oldest is evicted first.
const KEPT: usize = 4_096;
const KEPT_FOR: SignedDuration = SignedDuration::from_hours(24);

#[derive(Default)]
pub(super) struct RefusalCache {
    by_key: HashMap<[u8; 16], ([u8; 16], Refusal, Timestamp)>,
    by_age: VecDeque<[u8; 16]>,
}

impl RefusalCache {
    /// The earlier refusal under this key. A command that uses the key with another body is refused for that
    /// reason.
    pub fn before(&self, request: &CommandRequest, now: Timestamp) -> Option<Refusal> {
        let key = request.key.as_ref()?;
        let (body, refusal, at) = self.by_key.get(&key.id)?;
        if *at + KEPT_FOR < now {
            return None;
        }
        Some(if *body == key.body { refusal.clone() } else { Refusal::KeyReused })
    }

    pub fn remember(&mut self, request: &CommandRequest, refusal: &Refusal, now: Timestamp) {
        // These refusals are no lasting result: the payment or the upgrade will end, and the key belongs to another command.
        let passing =
            matches!(refusal, Refusal::PaymentUnderWay(_) | Refusal::UpgradeNotFinished | Refusal::KeyReused);
        let Some(key) = request.key.as_ref().filter(|_| !passing) else { return };
        if self.by_key.insert(key.id, (key.body, refusal.clone(), now)).is_none() {
            self.by_age.push_back(key.id);
        }
        if self.by_age.len() > KEPT
            && let Some(oldest) = self.by_age.pop_front()
        {
            self.by_key.remove(&oldest);
        }
    }
}
