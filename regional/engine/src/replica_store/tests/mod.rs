//! Tests of replicas on real Postgres servers.

mod admission;
mod differential;
mod faults;
mod server;
mod standby;
mod wire;

use std::sync::Mutex;

use bytes::Bytes;
use common::{JournalId, RegionName};
use deadpool_postgres::Pool;
use jiff::Timestamp;
use replication::Ballot;
use replication::replica::Standing;

use super::store::Deps;
use super::*;
use crate::metrics::ReplicaMetrics;
use crate::session::guard::{self, Guard};
use crate::testing::PATIENCE;

pub fn ballot(epoch: u64, attempt: u64, session: u64) -> Ballot {
    Ballot { epoch, session, attempt }
}

pub fn region(name: &str) -> RegionName {
    name.parse().unwrap()
}

pub fn payload(journal: JournalId, text: &str) -> Payload {
    let at = Timestamp::from_microsecond(1_700_000_000_000_000).unwrap();
    Payload { journal, at, format: 1, events: Bytes::copy_from_slice(text.as_bytes()) }
}

/// A registry stub that returns the same standing for every journal.
pub struct Fixed {
    pub standing: Mutex<Standing>,
    pub is_new: bool,
}

impl Fixed {
    pub fn member() -> std::sync::Arc<Self> {
        let standing = Mutex::new(Standing { epoch: 1_000, member: true, incarnation: 0, disowned: 0 });
        std::sync::Arc::new(Self { standing, is_new: true })
    }
}

#[async_trait::async_trait]
impl Standings for Fixed {
    fn standing(&self, _: JournalId) -> Standing {
        *self.standing.lock().unwrap()
    }

    async fn is_new(&self, _: JournalId) -> anyhow::Result<bool> {
        Ok(self.is_new)
    }
}

pub fn store(pool: &Pool, standings: std::sync::Arc<dyn Standings>, guard: Guard) -> ReplicaStore {
    let metrics = ReplicaMetrics::new(&prometheus::Registry::new()).unwrap();
    ReplicaStore::start(Deps {
        pool: pool.clone(),
        guard,
        standings,
        metrics,
        wanted: Default::default(),
        commits: Default::default(),
    })
}

/// Returns an Append of `texts` after `prev`, all under `ballot`, and the mark of its last entry.
pub fn append(
    journal: JournalId,
    ballot: Ballot,
    prev: Mark,
    texts: &[&str],
    committed: u64,
) -> (Append, Mark) {
    let (mut last, mut entries) = (prev.clone(), Vec::new());
    for text in texts {
        let entry = last.next(ballot, payload(journal, text));
        last = entry.mark();
        entries.push(entry);
    }
    (Append { ballot, prev, entries, committed, sent: 7 }, last)
}
