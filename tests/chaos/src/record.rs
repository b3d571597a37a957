//! Records all attempts of the customers and their outcomes, with start and end times of the same clock.

use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

use common::JournalId;
use serde::Serialize;
use sha2::{Digest, Sha256};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    Reserve,
    Pay,
    Cancel,
    #[serde(rename = "look")]
    ReadSeats,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// `id` is that of the reservation or payment in the response, `status` that of the payment. `replayed`: the
    /// response is marked as a repetition of an earlier one.
    Ok {
        epoch: u64,
        id: String,
        status: String,
        replayed: bool,
    },
    Refused {
        code: String,
    },
    /// `why`: the code in the response, or the reason why there was none.
    Unknown {
        why: String,
    },
}

/// One attempt. Repetitions under the same key are attempts of their own.
#[derive(Clone, Debug, Serialize)]
pub struct Attempt {
    pub client: u32,
    pub show: JournalId,
    /// The key's digest as in the journal, in hex. `None` for reads.
    pub key: Option<String>,
    pub kind: Kind,
    /// The region of the gateway that received the request.
    pub gateway: usize,
    pub start: Duration,
    pub end: Duration,
    pub outcome: Outcome,
}

/// A stranger's way from a gateway's address to a purchase.
#[derive(Clone, Debug, Serialize)]
pub struct Visit {
    /// The cinema's home region.
    pub place: usize,
    pub gateway: usize,
    pub start: Duration,
    pub end: Duration,
    /// The step that got no definite response, and why.
    pub failure: Option<String>,
}

pub struct Record {
    began: Instant,
    attempts: Mutex<Vec<Attempt>>,
    visits: Mutex<Vec<Visit>>,
}

impl Record {
    pub fn new() -> Self {
        Self { began: Instant::now(), attempts: Mutex::default(), visits: Mutex::default() }
    }

    /// The present time on the clock of all attempts.
    pub fn now(&self) -> Duration {
        self.began.elapsed()
    }

    pub fn add(&self, attempt: Attempt) {
        self.lock().push(attempt);
    }

    pub fn all(&self) -> Vec<Attempt> {
        self.lock().clone()
    }

    pub fn add_visit(&self, visit: Visit) {
        lock(&self.visits).push(visit);
    }

    pub fn visits(&self) -> Vec<Visit> {
        lock(&self.visits).clone()
    }

    /// The attempts that ended since `start`, the latest first.
    pub fn since(&self, start: Duration) -> Vec<Attempt> {
        self.lock().iter().rev().take_while(|attempt| attempt.end >= start).cloned().collect()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Attempt>> {
        lock(&self.attempts)
    }
}

pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no code panics while holding it")
}

/// A key's digest as in journals: of the user's id and the key's text, each preceded by its length. It is implemented
/// again here on purpose: if the product changes the format, the checker reports keys that no client sent.
pub fn digest(user: &str, key: &str) -> String {
    let mut hash = Sha256::new();
    for part in [user, key] {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    history::hex(&hash.finalize()[..16])
}
