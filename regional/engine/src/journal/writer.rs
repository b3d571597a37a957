//! The pipeline through which leaders append to this region's Postgres. It batches the waiting entries of all journals
//! into one statement, so that a thousand busy journals cost few commits. An unexpected head fails only its own journal.
//!
//! Invariant: the entries of a journal reach Postgres in the order of the calls, on one connection, each in a later
//! statement than the entry before it.

use std::collections::{HashSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use common::JournalId;
use deadpool_postgres::{ClientWrapper, Object, Pool};
use futures::StreamExt;
use futures::stream::FuturesOrdered;
use jiff::Timestamp;
use prometheus::HistogramTimer;
use tokio::sync::{mpsc, oneshot};
use tokio_postgres::Statement;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::ToSql;

use super::store::{big, describe};
use super::{Entry, Mark};
use crate::metrics::Metrics;

/// At most this many journals in one statement.
const MAX_BATCH: usize = 256;

/// The number of statements in flight: Postgres receives the next one while it commits the one before. More would only
/// make the batches smaller.
const OVERLAP: usize = 2;

/// A further statement is sent only for this many bytes of entries. To begin and commit a statement costs Postgres more than
/// to write a small entry, so a few of those wait for the statement in flight. The value is an estimate.
const OVERLAP_BYTES: usize = 8 << 10;

/// The timeout of a statement, after which its outcome is unknown.
const DEADLINE: Duration = Duration::from_secs(5);

/// The outcome of an append.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Appended {
    /// Committed and flushed.
    Done,
    /// The head has changed, so another process leads. Nothing was written.
    Lost,
    /// Nothing was written.
    Failed(String),
    /// The entry may have been written. Repeating the same append settles it.
    Unknown,
}

struct PendingWrite {
    /// The entry before. Its hash covers the numbers, ballots and contents of all entries up to it.
    prev: Mark,
    entry: Entry,
    /// The number of the last committed entry, to be stored with this append.
    committed: u64,
    answer: oneshot::Sender<Appended>,
}

impl PendingWrite {
    fn journal(&self) -> JournalId {
        self.entry.payload.journal
    }
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Writer(mpsc::UnboundedSender<PendingWrite>);

/// One statement is one transaction. It compares the hash and the promised ballot, which suffices: the hash covers
/// everything before. Postgres finds the heads by their keys in the order of the arrays, which are sorted by journal, so
/// two writers lock them in the same order and cannot deadlock. (If a plan ever used another order, Postgres would end
/// the deadlock by aborting a statement, which is then certainly not done.)
const APPEND: &str = "
WITH won AS (
    UPDATE show_head h
       SET seq = h.seq + 1, committed = greatest(h.committed, b.committed), hash = b.new_hash,
           accepted_epoch = b.epoch, accepted_session = b.session, accepted_attempt = b.attempt
      FROM unnest($1::uuid[], $2::bytea[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[],
                  $7::timestamptz[], $8::bytea[], $9::bytea[], $10::smallint[])
        AS b (show_id, hash, committed, epoch, session, attempt, at, new_hash, events, format)
     WHERE h.show_id = b.show_id AND h.hash = b.hash
       AND (h.promised_epoch, h.promised_session, h.promised_attempt) = (b.epoch, b.session, b.attempt)
    RETURNING b.show_id, h.seq, b.epoch, b.session, b.attempt, b.at, b.format, b.new_hash, b.events
)
INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
SELECT show_id, seq, epoch, session, attempt, at, format, new_hash, events FROM won
RETURNING show_id";

/// Forces one generic plan, because planning costs as much as the statement and the values never improve the plan; and
/// makes it find each head by its key, because a statement has few journals compared with the table.
const SETTINGS: &str = "SET plan_cache_mode = force_generic_plan; SET enable_hashjoin = off;
    SET enable_mergejoin = off; SET enable_seqscan = off; SET jit = off";

impl Writer {
    /// Starts the pipeline, which ends when the last handle is dropped.
    pub fn start(pool: Pool, metrics: Metrics) -> Self {
        // The queue is bounded by the number of journals, because each has few entries in flight.
        let (sender, receiver) = mpsc::unbounded_channel();
        let lane = Lane { pool, metrics, connection: None, queue: VecDeque::new() };
        tokio::spawn(lane.run(receiver));
        Self(sender)
    }

    /// Appends one entry directly after `prev`, under the entry's own ballot, and stores `committed` as the last
    /// committed entry. The entry is queued when this function returns, so the next one may be appended before the
    /// future is ready.
    pub fn append(
        &self,
        prev: Mark,
        entry: Entry,
        committed: u64,
    ) -> impl Future<Output = Appended> + Send + 'static {
        let (answer, result) = oneshot::channel();
        let sent = self.0.send(PendingWrite { prev, entry, committed, answer }).is_ok();
        async move {
            if !sent {
                return Appended::Failed("the journal's writer has stopped".into());
            }
            result.await.unwrap_or(Appended::Unknown)
        }
    }
}

/// The writer's task, with a dedicated connection.
struct Lane {
    pool: Pool,
    metrics: Metrics,
    connection: Option<Connection>,
    /// Entries for the next statements.
    queue: VecDeque<PendingWrite>,
}

#[derive(Clone)]
struct Connection {
    client: Arc<ClientWrapper>,
    append: Statement,
}

/// The outcome of one statement.
struct Written {
    batch: Vec<PendingWrite>,
    outcome: Result<HashSet<JournalId>, Failure>,
}

impl Lane {
    async fn run(mut self, mut receiver: mpsc::UnboundedReceiver<PendingWrite>) {
        let mut under_way = FuturesOrdered::new();
        let mut arrived = Vec::with_capacity(MAX_BATCH);
        loop {
            tokio::select! {
                // Polls the statements in flight first, so that each is sent before the next one is built.
                biased;
                Some(written) = under_way.next(), if !under_way.is_empty() => self.answer(written),
                count = receiver.recv_many(&mut arrived, MAX_BATCH), if self.queue.len() < MAX_BATCH => {
                    if count == 0 {
                        break;
                    }
                    self.queue.extend(arrived.drain(..));
                }
                () = std::future::ready(()), if self.is_ready(under_way.len()) => {
                    // Lets the leaders that can run add their entries.
                    tokio::task::yield_now().await;
                    while self.queue.len() < MAX_BATCH && let Ok(waiting) = receiver.try_recv() {
                        self.queue.push_back(waiting);
                    }
                    let batch = self.next_batch();
                    self.metrics.journal_batch_size.observe(batch.len() as f64);
                    match self.connect().await {
                        Ok(connection) => {
                            let timer = self.metrics.journal_append_seconds.start_timer();
                            under_way.push_back(write(connection, batch, timer));
                        }
                        Err(why) => self.answer(Written { batch, outcome: Err(Failure::NotDone(why)) }),
                    }
                }
            }
        }
        while let Some(written) = under_way.next().await {
            self.answer(written);
        }
    }

    /// Whether to send a statement, while `in_flight` others have no outcome.
    fn is_ready(&self, in_flight: usize) -> bool {
        let bytes = || self.queue.iter().map(|waiting| waiting.entry.payload.events.len()).sum::<usize>();
        !self.queue.is_empty() && (in_flight == 0 || in_flight < OVERLAP && bytes() >= OVERLAP_BYTES)
    }

    /// Takes at most one entry per journal: the entry after it must go into a later statement.
    fn next_batch(&mut self) -> Vec<PendingWrite> {
        let mut journals = HashSet::with_capacity(self.queue.len());
        let (mut batch, mut later) = (Vec::with_capacity(self.queue.len()), VecDeque::new());
        for waiting in self.queue.drain(..) {
            if batch.len() < MAX_BATCH && journals.insert(waiting.journal()) {
                batch.push(waiting);
            } else {
                later.push_back(waiting);
            }
        }
        self.queue = later;
        batch.sort_unstable_by_key(PendingWrite::journal);
        batch
    }

    /// The writer's connection. Opens another one if it was lost.
    async fn connect(&mut self) -> Result<Connection, String> {
        if let Some(connection) = self.connection.as_ref().filter(|c| !c.client.is_closed()) {
            return Ok(connection.clone());
        }
        let client = self.pool.get().await.map_err(|error| error.to_string())?;
        // The connection has its own settings, so it never returns to the pool.
        let client = Object::take(client);
        client.batch_execute(SETTINGS).await.map_err(|error| describe(&error))?;
        let append = client.prepare(APPEND).await.map_err(|error| describe(&error))?;
        let connection = Connection { client: Arc::new(client), append };
        self.connection = Some(connection.clone());
        Ok(connection)
    }

    fn answer(&mut self, Written { batch, outcome }: Written) {
        let label = match &outcome {
            Ok(_) => "done",
            Err(Failure::NotDone(_)) => "failed",
            Err(Failure::Unknown(_)) => "unknown",
        };
        self.metrics.journal_statements.with_label_values(&[label]).inc();
        for waiting in batch {
            let appended = match &outcome {
                Ok(won) if won.contains(&waiting.journal()) => Appended::Done,
                Ok(_) => Appended::Lost,
                Err(Failure::NotDone(why)) => Appended::Failed(why.clone()),
                Err(Failure::Unknown(_)) => Appended::Unknown,
            };
            // If the leader has stopped, the next one reads the outcome from the journal.
            let _ = waiting.answer.send(appended);
        }
        if let Err(failure) = outcome {
            tracing::error!(%failure, "cannot append to journals");
            if matches!(failure, Failure::Unknown(_)) {
                // The statement may still be running, so the connection is not used again.
                self.connection = None;
            }
        }
    }
}

#[derive(Debug, thiserror::Error)]
enum Failure {
    #[error("not done: {0}")]
    NotDone(String),
    #[error("outcome unknown: {0}")]
    Unknown(String),
}

async fn write(connection: Connection, batch: Vec<PendingWrite>, timer: HistogramTimer) -> Written {
    let outcome = execute(&connection, &batch).await;
    timer.observe_duration();
    Written { batch, outcome }
}

async fn execute(connection: &Connection, batch: &[PendingWrite]) -> Result<HashSet<JournalId>, Failure> {
    let of = |f: fn(&PendingWrite) -> u64| batch.iter().map(|w| big(f(w))).collect::<Vec<i64>>();
    let journals: Vec<uuid::Uuid> = batch.iter().map(|w| w.journal().0).collect();
    let hashes: Vec<&[u8]> = batch.iter().map(|w| w.prev.digest.as_slice()).collect();
    let committed = of(|w| w.committed);
    let formats: Vec<i16> = batch.iter().map(|w| w.entry.payload.format).collect();
    let ballots =
        [of(|w| w.entry.ballot.epoch), of(|w| w.entry.ballot.session), of(|w| w.entry.ballot.attempt)];
    let ats: Vec<Timestamp> = batch.iter().map(|w| w.entry.payload.at).collect();
    let new_hashes: Vec<&[u8]> = batch.iter().map(|w| w.entry.digest.as_slice()).collect();
    let events: Vec<&[u8]> = batch.iter().map(|w| w.entry.payload.events.as_ref()).collect();
    let params: [&(dyn ToSql + Sync); 10] = [
        &journals,
        &hashes,
        &committed,
        &ballots[0],
        &ballots[1],
        &ballots[2],
        &ats,
        &new_hashes,
        &events,
        &formats,
    ];
    let query = connection.client.query(&connection.append, &params);
    match tokio::time::timeout(DEADLINE, query).await {
        Ok(Ok(rows)) => Ok(rows.iter().map(|row| JournalId(row.get(0))).collect()),
        Ok(Err(error)) if surely_rolled_back(&error) => Err(Failure::NotDone(describe(&error))),
        Ok(Err(error)) => Err(Failure::Unknown(describe(&error))),
        Err(_) => Err(Failure::Unknown("no answer in time".into())),
    }
}

/// Whether the server reported that the statement failed. After a shutdown, a lost connection or a cancellation that
/// may have come during the commit, the outcome is unknown.
pub(crate) fn surely_rolled_back(error: &tokio_postgres::Error) -> bool {
    error.as_db_error().is_some_and(|db| {
        let code = db.code();
        let class = &code.code()[..2];
        *code != SqlState::QUERY_CANCELED && !matches!(class, "08" | "57" | "58" | "XX")
    })
}
