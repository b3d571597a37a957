//! Snapshots: the states of long journals, cached in this region's Postgres, so that a fold starts near the end.
//!
//! One background task writes them, from the journal and never from a leader's state: it delays no command, and owners and
//! replicas need the same code.
//!
//! Invariant: a snapshot is only a hint. It covers committed entries, and is used only if this program's format and its
//! checksum match, and the journal has its last entry with the same hash. Otherwise the whole journal is folded.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use anyhow::Context;
use common::JournalId;
use common::tasks::Task;
use domain::{Aggregate, JournalState, SNAPSHOT_FORMAT};
use futures::FutureExt;
use replication::Ballot;
use ring::digest::{self, SHA256};
use tokio::task::spawn_blocking;
use tokio_postgres::types::ToSql;

use super::store::{Sizes, ballot, big, number};
use super::{JournalError, JournalStore};
use crate::Engine;

/// The least number of entries before the first snapshot, and between two. Fewer are folded in a few milliseconds.
pub const MIN_ENTRIES: u64 = 1_000;
/// The same for journals of records, whose state is small and whose entries are large.
pub const MIN_ENTRIES_OF_RECORDS: u64 = 32;
/// A snapshot is replaced only after one entry for each this many of its bytes. So the cost of all snapshots of a journal
/// grows with its length, and not with the square.
const BYTES_FOR_AN_ENTRY: i64 = 1_024;
/// Writing a larger state would delay the commits of purchases.
const MAX_BYTES: usize = 256 << 20;

const PERIOD: Duration = Duration::from_secs(10);
/// The most journals in one pass.
const AT_ONCE: i64 = 100;
/// The pause after a snapshot is this many times its duration, because selling has priority.
const PAUSE_FACTOR: u32 = 2;
/// How long a journal is skipped that is corrupt or too large. Each attempt folds it.
const SKIPPED_FOR: Duration = Duration::from_secs(3_600);

/// The snapshot of a journal, if the journal has its last entry. `$2` is the format, `$3` the latest usable entry.
const READ: &str = "
SELECT s.seq, s.checksum, s.state, j.epoch, j.session, j.attempt
  FROM snapshots s JOIN show_journal j ON j.show_id = $1 AND j.seq = s.seq AND j.hash = s.hash
 WHERE s.show_id = $1 AND s.format = $2 AND s.seq <= $3";

/// The journals that need a new snapshot, the one with the longest replay first.
const DUE: &str = "
SELECT h.show_id FROM show_head h
 CROSS JOIN LATERAL (SELECT CASE WHEN h.show_id >= 'd0000000000000000000000000000000'
                                  AND h.show_id < 'f0000000000000000000000000000000'
                                 THEN $6::bigint ELSE $2::bigint END) AS m (entries)
  LEFT JOIN snapshots s ON s.show_id = h.show_id AND s.format = $1
       AND s.hash = (SELECT hash FROM show_journal j WHERE j.show_id = s.show_id AND j.seq = s.seq)
 WHERE h.committed >= m.entries AND h.show_id <> ALL ($4)
   AND h.committed - coalesce(s.seq, 0) >= greatest(m.entries, octet_length(s.state) / $3::bigint)
 ORDER BY h.committed - coalesce(s.seq, 0) DESC LIMIT $5";

/// The lock makes the archiving of the journal either come first, or find this row and delete it.
const WRITE: &str = "
INSERT INTO snapshots (show_id, seq, hash, format, checksum, state)
SELECT show_id, seq, hash, $4, $5, $6 FROM show_journal WHERE show_id = $1 AND seq = $2 AND hash = $3 FOR KEY SHARE
    ON CONFLICT (show_id) DO UPDATE
   SET seq = excluded.seq, hash = excluded.hash, format = excluded.format, checksum = excluded.checksum,
       state = excluded.state";

/// The checksum of a serialized state.
pub fn checksum(state: &[u8]) -> Vec<u8> {
    digest::digest(&SHA256, state).as_ref().to_vec()
}

impl JournalStore {
    /// The state of the journal's snapshot and the ballot of its last entry, if there is a usable one at or before `upto`.
    pub async fn snapshot(
        &self,
        journal: JournalId,
        upto: u64,
    ) -> Result<Option<(Ballot, JournalState)>, JournalError> {
        if upto < Sizes::of(journal).before_snapshot {
            return Ok(None);
        }
        let row = {
            let client = self.client().await?;
            client
                .query_opt(&client.prepare_cached(READ).await?, &[&journal.0, &SNAPSHOT_FORMAT, &big(upto)])
                .await?
        };
        let Some(row) = row else { return Ok(None) };
        let (seq, last) = (number(&row, "seq"), ballot(&row, ""));
        let restored = spawn_blocking(move || {
            let state: &[u8] = row.get("state");
            (checksum(state) == row.get::<_, &[u8]>("checksum"))
                .then(|| JournalState::from_snapshot(state))?
        });
        let state = restored.await.ok().flatten().filter(|state| state.id() == journal && state.seq() == seq);
        self.count_snapshot(if state.is_some() { "used" } else { "damaged" });
        if state.is_none() {
            tracing::warn!(show = %journal, seq, "deleting a damaged snapshot");
            let delete = "DELETE FROM snapshots WHERE show_id = $1 AND seq = $2";
            self.client().await?.execute(delete, &[&journal.0, &big(seq)]).await?;
        }
        Ok(state.map(|state| (last, state)))
    }

    /// The journals that need a new snapshot, except the `skipped` ones.
    pub async fn due_snapshots(&self, skipped: &[JournalId]) -> Result<Vec<JournalId>, JournalError> {
        let skipped: Vec<uuid::Uuid> = skipped.iter().map(|journal| journal.0).collect();
        let params: [&(dyn ToSql + Sync); 6] = [
            &SNAPSHOT_FORMAT,
            &big(MIN_ENTRIES),
            &BYTES_FOR_AN_ENTRY,
            &skipped,
            &AT_ONCE,
            &big(MIN_ENTRIES_OF_RECORDS),
        ];
        let rows = self.client().await?.query(DUE, &params).await?;
        Ok(rows.iter().map(|row| JournalId(row.get(0))).collect())
    }

    /// Stores the state after the last committed entry, in place of the journal's present snapshot.
    pub async fn take_snapshot(&self, journal: JournalId) -> anyhow::Result<()> {
        let seq = self.committed(journal).await?.unwrap_or(0);
        if seq < Sizes::of(journal).before_snapshot {
            return Ok(());
        }
        // Read before the fold: if the entries are replaced meanwhile, nothing is written.
        let hash = self.entry(journal, seq).await?.hash;
        let state = self.state_at(journal, None, seq).await?.context("the show was never created")?;
        let serialized = spawn_blocking(move || {
            let bytes = state.to_snapshot();
            (checksum(&bytes), bytes)
        });
        let (sum, bytes) = serialized.await?;
        anyhow::ensure!(bytes.len() <= MAX_BYTES, "its state has {} bytes", bytes.len());
        let params: [&(dyn ToSql + Sync); 6] = [&journal.0, &big(seq), &hash, &SNAPSHOT_FORMAT, &sum, &bytes];
        if self.client().await?.execute(WRITE, &params).await? > 0 {
            self.count_snapshot("written");
        }
        Ok(())
    }
}

/// Keeps the region's snapshots up to date, while this is its first process.
pub(crate) async fn run(engine: Engine) {
    let stop = engine.stop.clone();
    let mut writer = SnapshotWriter { engine, skipped: HashMap::new() };
    Task::every("snapshots", PERIOD).run_on(&stop, &mut writer, |writer| writer.pass().boxed()).await;
}

struct SnapshotWriter {
    engine: Engine,
    /// The journals whose snapshots failed, and when.
    skipped: HashMap<JournalId, Instant>,
}

impl SnapshotWriter {
    async fn pass(&mut self) -> anyhow::Result<()> {
        if !self.engine.is_first_process() {
            return Ok(());
        }
        self.skipped.retain(|_, since| since.elapsed() < SKIPPED_FOR);
        let skipped: Vec<JournalId> = self.skipped.keys().copied().collect();
        for journal in self.engine.store.due_snapshots(&skipped).await? {
            let started = Instant::now();
            if let Err(error) = self.engine.store.take_snapshot(journal).await {
                // An outage is no reason to skip a journal.
                if self.engine.store.committed(journal).await.is_ok() {
                    self.skipped.insert(journal, started);
                }
                return Err(error.context(format!("cannot take a snapshot of {journal}")));
            }
            let pause = tokio::time::sleep(started.elapsed() * PAUSE_FACTOR);
            if self.engine.stop.run_until_cancelled(pause).await.is_none() {
                break;
            }
        }
        Ok(())
    }
}
