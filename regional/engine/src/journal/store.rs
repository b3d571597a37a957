//! Reads and checks the journals in this region's Postgres, and folds them into their states.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use common::{JournalId, JournalKind};
use deadpool_postgres::{Object, Pool};
use domain::{Aggregate, JournalState};
use futures::stream::TryChunksError;
use futures::{Stream, StreamExt, TryStreamExt};
use replication::Ballot;
use tokio_postgres::Row;

use super::entry::{Decoded, Stored, chain};
use super::snapshots::{MIN_ENTRIES, MIN_ENTRIES_OF_RECORDS};
use super::{Head, statements};
use crate::metrics::Metrics;

/// The number of pages that are decoded at once.
const PAGES: usize = 4;

/// The numbers of entries that depend on how large an entry can be.
pub(super) struct Sizes {
    /// Decoded together.
    page: usize,
    /// So many take long, and are decoded on a blocking thread.
    slow_page: usize,
    pub before_snapshot: u64,
}

impl Sizes {
    pub fn of(journal: JournalId) -> Self {
        match journal.kind() {
            // Their entries can have megabytes.
            JournalKind::Records(_) => {
                Self { page: 4, slow_page: 1, before_snapshot: MIN_ENTRIES_OF_RECORDS }
            }
            _ => Self { page: 256, slow_page: 256, before_snapshot: MIN_ENTRIES },
        }
    }
}

/// The journals in one store.
#[derive(Clone)]
pub struct JournalStore {
    pool: Pool,
    metrics: Option<Arc<Metrics>>,
}

/// Why a journal could not be read.
#[derive(Debug, thiserror::Error)]
pub enum JournalError {
    #[error("the show has no journal here")]
    Unknown,
    #[error("the show is archived")]
    Archived,
    /// An operator must repair the journal; nothing is repaired automatically.
    #[error("the journal of {journal} is corrupt at {seq}: {why}")]
    Corrupt { journal: JournalId, seq: u64, why: String },
    #[error("the store cannot be reached: {0}")]
    Store(String),
}

impl From<tokio_postgres::Error> for JournalError {
    fn from(error: tokio_postgres::Error) -> Self {
        Self::Store(describe(&error))
    }
}

impl From<deadpool_postgres::PoolError> for JournalError {
    fn from(error: deadpool_postgres::PoolError) -> Self {
        Self::Store(error.to_string())
    }
}

/// The error with its cause: tokio-postgres itself prints only "db error".
pub(crate) fn describe(error: &tokio_postgres::Error) -> String {
    error
        .as_db_error()
        .map_or_else(|| error.to_string(), |db| format!("{}: {}", db.code().code(), db.message()))
}

/// Converts to Postgres' signed integers. These numbers count up from zero and stay below 2^63.
pub(super) fn big(number: u64) -> i64 {
    i64::try_from(number).expect("sequence numbers, epochs and sessions stay below 2^63")
}

pub(super) fn number(row: &Row, column: &str) -> u64 {
    u64::try_from(row.get::<_, i64>(column)).expect("the schema keeps these columns positive")
}

pub(super) fn ballot(row: &Row, prefix: &str) -> Ballot {
    Ballot {
        epoch: number(row, &format!("{prefix}epoch")),
        session: number(row, &format!("{prefix}session")),
        attempt: number(row, &format!("{prefix}attempt")),
    }
}

fn head(journal: JournalId, row: &Row) -> Result<Head, JournalError> {
    statements::head(row).ok_or_else(|| corrupt(journal, 0, "its head cannot be read"))
}

impl JournalStore {
    pub fn new(pool: Pool) -> Self {
        Self { pool, metrics: None }
    }

    /// Counts replayed entries and snapshots.
    pub fn with_metrics(self, metrics: Metrics) -> Self {
        Self { metrics: Some(Arc::new(metrics)), ..self }
    }

    pub(super) fn count_snapshot(&self, result: &str) {
        if let Some(metrics) = &self.metrics {
            metrics.snapshots.with_label_values(&[result]).inc();
        }
    }

    pub(crate) async fn client(&self) -> Result<deadpool_postgres::Object, JournalError> {
        Ok(self.pool.get().await?)
    }

    /// Creates an empty journal that was registered in this `incarnation` of the store or later. Does
    /// nothing if the journal exists.
    pub async fn create(&self, journal: JournalId, incarnation: u64) -> Result<(), JournalError> {
        let insert = "INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt,
                                             incarnation)
                      VALUES ($1, 0, 0, 0, $2) ON CONFLICT DO NOTHING";
        self.pool.get().await?.execute(insert, &[&journal.0, &big(incarnation)]).await?;
        Ok(())
    }

    /// The journal's present head. `None`: this store does not have the journal.
    pub async fn head(&self, journal: JournalId) -> Result<Option<Head>, JournalError> {
        let row = {
            let client = self.pool.get().await?;
            client.query_opt(&client.prepare_cached(statements::HEAD).await?, &[&journal.0]).await?
        };
        row.map(|row| head(journal, &row)).transpose()
    }

    /// The entries after `after` up to `upto`, in order. Each is checked against the entry before it.
    pub async fn entries(
        &self,
        journal: JournalId,
        after: u64,
        upto: u64,
    ) -> Result<impl Stream<Item = Result<Decoded, JournalError>> + use<>, JournalError> {
        let client = self.pool.get().await?;
        let mut before = (after, Vec::new());
        if after > 0 {
            let select = "SELECT hash FROM show_journal WHERE show_id = $1 AND seq = $2";
            let row =
                client.query_opt(&client.prepare_cached(select).await?, &[&journal.0, &big(after)]).await?;
            before.1 = row.ok_or_else(|| corrupt(journal, after, "the entry is missing"))?.get(0);
        }
        let rows = rows(client, journal, after, upto).await?;
        Ok(rows.map(move |row| {
            let entry = row?.read(journal, before.0, &before.1)?;
            before = (entry.seq, entry.hash.clone());
            Ok(entry)
        }))
    }

    /// The committed entries after `after`.
    pub async fn committed_after(
        &self,
        journal: JournalId,
        after: u64,
    ) -> Result<Vec<Decoded>, JournalError> {
        let committed = self.committed(journal).await?.unwrap_or_default();
        if committed <= after {
            return Ok(Vec::new());
        }
        self.entries(journal, after, committed).await?.try_collect().await
    }

    pub async fn entry(&self, journal: JournalId, seq: u64) -> Result<Decoded, JournalError> {
        let entries = self.entries(journal, seq - 1, seq).await?;
        let found: Vec<Decoded> = entries.try_collect().await?;
        found.into_iter().next().ok_or_else(|| corrupt(journal, seq, "the entry is missing"))
    }

    /// Folds all entries up to `upto` into the journal's state. Uses no snapshot.
    pub async fn fold(&self, journal: JournalId, upto: u64) -> Result<Option<JournalState>, JournalError> {
        self.fold_from(journal, None, (0, Vec::new()), upto).await
    }

    /// As [`Self::fold`], for a journal of a known kind.
    pub async fn load<A: Aggregate>(&self, id: A::Id, upto: u64) -> Result<Option<A>, JournalError> {
        self.fold_from(id.into(), None, (0, Vec::new()), upto).await
    }

    /// As [`Self::fold`], but continues from the `known` state or else from the snapshot, if the journal contains that
    /// state's last entry.
    pub async fn state_at(
        &self,
        journal: JournalId,
        known: Option<(Ballot, JournalState)>,
        upto: u64,
    ) -> Result<Option<JournalState>, JournalError> {
        let known = known.filter(|(_, state)| state.seq() <= upto);
        let mut start = self.with_last_hash(journal, known).await?;
        if start.is_none() {
            start = self.with_last_hash(journal, self.snapshot(journal, upto).await?).await?;
        }
        let Some((state, hash)) = start else {
            return self.fold_from(journal, None, (0, Vec::new()), upto).await;
        };
        let from = (state.seq(), hash);
        self.fold_from(journal, Some(state), from, upto).await
    }

    /// The state with the hash of its last entry, if the journal has an entry with its number and the given ballot, which
    /// identify an entry.
    async fn with_last_hash(
        &self,
        journal: JournalId,
        known: Option<(Ballot, JournalState)>,
    ) -> Result<Option<(JournalState, Vec<u8>)>, JournalError> {
        let Some((ballot, state)) = known else { return Ok(None) };
        Ok(self.hash_of(journal, state.seq(), ballot).await?.map(|hash| (state, hash)))
    }

    /// The hash of the entry with this number and ballot, if the journal has it.
    pub async fn hash_of(
        &self,
        journal: JournalId,
        seq: u64,
        ballot: Ballot,
    ) -> Result<Option<Vec<u8>>, JournalError> {
        let select = "SELECT hash FROM show_journal
                       WHERE show_id = $1 AND seq = $2 AND (epoch, session, attempt) = ($3, $4, $5)";
        let parts = [seq, ballot.epoch, ballot.session, ballot.attempt].map(big);
        let client = self.pool.get().await?;
        let select = client.prepare_cached(select).await?;
        let row =
            client.query_opt(&select, &[&journal.0, &parts[0], &parts[1], &parts[2], &parts[3]]).await?;
        Ok(row.map(|row| row.get(0)))
    }

    /// Folds the entries after the one with the number and hash `from`. Decodes pages of a long journal in parallel
    /// while others arrive and are folded.
    async fn fold_from<A: Aggregate>(
        &self,
        journal: JournalId,
        mut state: Option<A>,
        from: (u64, Vec<u8>),
        upto: u64,
    ) -> Result<Option<A>, JournalError> {
        let mut last = from.0;
        let rows = rows(self.pool.get().await?, journal, last, upto).await?;
        let mut before = from;
        let Sizes { page: length, slow_page, .. } = Sizes::of(journal);
        let pages = rows.try_chunks(length).map(move |page| {
            let page = page.map_err(|TryChunksError(_, error)| error);
            let from = before.clone();
            if let Ok(rows) = &page
                && let Some(last) = rows.last()
            {
                before = (before.0 + rows.len() as u64, last.hash.clone());
            }
            async move { read(journal, from, page?, slow_page).await }
        });
        let mut pages = std::pin::pin!(pages.buffered(PAGES));
        while let Some(page) = pages.next().await {
            let page = page?;
            if let Some(metrics) = &self.metrics {
                metrics.replayed_entries.inc_by(page.len() as u64);
            }
            for entry in page {
                last = entry.seq;
                state = A::fold(state, last, &entry.groups).map_err(|why| corrupt(journal, last, why))?;
            }
        }
        if last == upto { Ok(state) } else { Err(corrupt(journal, last + 1, "the entry is missing")) }
    }

    /// The number of the last committed entry. `None`: this store does not have the journal.
    pub async fn committed(&self, journal: JournalId) -> Result<Option<u64>, JournalError> {
        let client = self.pool.get().await?;
        let select = client.prepare_cached("SELECT committed FROM show_head WHERE show_id = $1").await?;
        let row = client.query_opt(&select, &[&journal.0]).await?;
        Ok(row.map(|row| number(&row, "committed")))
    }

    /// The number of the last entry, committed or not. 0: this store does not have the journal.
    pub async fn last(&self, journal: JournalId) -> Result<u64, JournalError> {
        let client = self.pool.get().await?;
        let row = client.query_opt("SELECT seq FROM show_head WHERE show_id = $1", &[&journal.0]).await?;
        Ok(row.map_or(0, |row| number(&row, "seq")))
    }
}

/// The raw rows of the entries after `after` up to `upto`, in order.
async fn rows(
    client: Object,
    journal: JournalId,
    after: u64,
    upto: u64,
) -> Result<impl Stream<Item = Result<Stored, JournalError>> + use<>, JournalError> {
    let select = "SELECT seq, epoch, session, attempt, at, format, hash, events FROM show_journal
                   WHERE show_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq";
    let (show_id, from, to) = (journal.0, big(after), big(upto));
    let statement = client.prepare_cached(select).await?;
    let params: [&(dyn tokio_postgres::types::ToSql + Sync); 3] = [&show_id, &from, &to];
    let rows = client.query_raw(&statement, params).await?;
    // Returns the connection to the pool only after the last row.
    Ok(rows.map(move |row| {
        let _held = &client;
        Ok(stored(&row?))
    }))
}

/// Decodes a page of entries that follow the one with the number and hash `from`.
async fn read(
    journal: JournalId,
    from: (u64, Vec<u8>),
    page: Vec<Stored>,
    slow_page: usize,
) -> Result<Vec<Decoded>, JournalError> {
    let is_slow = page.len() >= slow_page;
    let read = move || {
        let (mut last, mut before) = from;
        let mut entries = Vec::with_capacity(page.len());
        for row in page {
            let entry = row.read(journal, last, &before)?;
            last = entry.seq;
            before.clone_from(&entry.hash);
            entries.push(entry);
        }
        Ok(entries)
    };
    if is_slow { tokio::task::spawn_blocking(read).await.expect("decoding does not panic") } else { read() }
}

fn corrupt(journal: JournalId, seq: u64, why: impl Into<String>) -> JournalError {
    JournalError::Corrupt { journal, seq, why: why.into() }
}

/// The columns of an entry, unchecked.
fn stored(row: &Row) -> Stored {
    Stored {
        seq: row.get("seq"),
        ballot: [row.get("epoch"), row.get("session"), row.get("attempt")],
        at: row.get("at"),
        format: row.get("format"),
        hash: row.get("hash"),
        events: row.get("events"),
    }
}

impl Stored {
    /// Decodes the entry, if it is intact and follows the entry with number `last` and hash `before`. The error names
    /// the expected number.
    pub fn read(self, journal: JournalId, last: u64, before: &[u8]) -> Result<Decoded, JournalError> {
        let seq = last + 1;
        if u64::try_from(self.seq) != Ok(seq) {
            return Err(corrupt(journal, seq, "the entry is missing"));
        }
        let [Ok(epoch), Ok(session), Ok(attempt)] = self.ballot.map(u64::try_from) else {
            return Err(corrupt(journal, seq, "its ballot is invalid"));
        };
        let ballot = Ballot { epoch, session, attempt };
        if chain(before, journal, seq, ballot, self.format, &self.events) != self.hash {
            return Err(corrupt(journal, seq, "its hash does not match"));
        }
        let groups = domain::decode(self.format, &self.events).map_err(|why| corrupt(journal, seq, why))?;
        Ok(Decoded { journal, seq, ballot, at: self.at, hash: self.hash, groups })
    }
}

/// Counts this process's attempts to lead any journal. The counter is the `attempt` part of ballots.
#[derive(Default)]
pub struct Attempts(AtomicU64);

impl Attempts {
    pub fn next(&self) -> u64 {
        self.0.fetch_add(1, Ordering::Relaxed) + 1
    }

    /// Raises the counter to at least `attempt`, which another process has used, so that the next one is higher.
    pub fn raise_to(&self, attempt: u64) {
        self.0.fetch_max(attempt, Ordering::Relaxed);
    }
}
