//! Refusals of commands with an idempotency key, kept in memory: a repeated command gets the same refusal.
//! They are not journaled, since a refusal leaves nothing to protect; a new leader decides anew.

use std::collections::{HashMap, VecDeque};

use domain::{CommandRequest, Refusal};
use jiff::{SignedDuration, Timestamp};

/// The memory of one journal's refusals. The oldest is evicted first.
const MAX_BYTES: usize = 1024 * 1024;
/// What an entry takes besides its texts, with the unused room of the map.
const ENTRY_BYTES: usize = 256;
const KEPT_FOR: SignedDuration = SignedDuration::from_hours(24);

#[derive(Default)]
pub(super) struct RefusalCache {
    by_key: HashMap<[u8; 16], ([u8; 16], Refusal, Timestamp)>,
    by_age: VecDeque<[u8; 16]>,
    bytes: usize,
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
        self.bytes += bytes(refusal);
        match self.by_key.insert(key.id, (key.body, refusal.clone(), now)) {
            Some((_, replaced, _)) => self.bytes -= bytes(&replaced),
            None => self.by_age.push_back(key.id),
        }
        while self.bytes > MAX_BYTES
            && let Some(oldest) = self.by_age.pop_front()
        {
            self.bytes -= self.by_key.remove(&oldest).map_or(0, |(_, evicted, _)| bytes(&evicted));
        }
    }
}

fn bytes(refusal: &Refusal) -> usize {
    ENTRY_BYTES + refusal.heap_bytes()
}

#[cfg(test)]
mod tests {
    use domain::{Key, SalesCommand};

    use super::*;

    fn request(number: u128) -> CommandRequest {
        let key = Some(Key { id: number.to_be_bytes(), body: [0; 16] });
        CommandRequest { command: SalesCommand::ExpireDue.into(), by: None, key, trace: None, from: None }
    }

    #[test]
    fn the_cache_is_bounded_in_bytes() {
        let now = Timestamp::UNIX_EPOCH;
        for (refusal, sent, kept) in [
            (Refusal::NoSeats, 5_000, 4_096),
            (Refusal::UnknownSeats(vec!["x".repeat(100_000)]), 50, 10),
            (Refusal::UnknownSeats(vec![String::new(); 50_000]), 3, 0),
        ] {
            let mut cache = RefusalCache::default();
            // Each key twice, because a replaced entry must not count.
            (0..sent * 2).for_each(|number| cache.remember(&request(number / 2), &refusal, now));
            let found: Vec<u128> = (0..sent).filter(|n| cache.before(&request(*n), now).is_some()).collect();
            assert_eq!(found, (sent - kept..sent).collect::<Vec<_>>());
        }
    }
}
