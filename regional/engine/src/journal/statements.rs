//! The SQL statements that read and write a region's replicas, on a dedicated connection. Each statement handles many
//! journals.
//!
//! Invariant: heads are locked in the order of their journals' ids, so that transactions cannot deadlock.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use bytes::Bytes;
use common::JournalId;
use deadpool_postgres::{ClientWrapper, Object, Pool};
use jiff::Timestamp;
use replication::Ballot;
use tokio_postgres::types::ToSql;
use tokio_postgres::{Row, Statement};
use uuid::Uuid;

use super::{Entry, Hash, Head, Mark, Payload};
use crate::session::guard::{PositionReader, StoreMark};

const LOCK: &str = "
SELECT show_id, promised_epoch, promised_session, promised_attempt,
       accepted_epoch AS epoch, accepted_session AS session, accepted_attempt AS attempt,
       seq, hash, committed, incarnation
  FROM show_head WHERE show_id = ANY ($1::uuid[]) ORDER BY show_id FOR UPDATE";

const MARKS: &str = "
SELECT j.show_id, j.seq, j.epoch, j.session, j.attempt, j.hash
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[]) AS b (show_id, first, last)
  JOIN show_journal j ON j.show_id = b.show_id AND j.seq BETWEEN b.first AND b.last";

const CREATE: &str = "
INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, incarnation)
SELECT b.show_id, 0, 0, 0, b.incarnation
  FROM unnest($1::uuid[], $2::bigint[]) AS b (show_id, incarnation) ORDER BY b.show_id
    ON CONFLICT DO NOTHING";

/// Also makes the projector fold a journal again if entries that it had projected are dropped; only a disowned store drops
/// such entries. Their snapshots go with them. It is one statement, because `COMMIT` is sent without waiting for a response.
pub(super) const CUT: &str = "
WITH unprojected AS (
    DELETE FROM projected p USING unnest($1::uuid[], $2::bigint[]) AS b (show_id, upto)
     WHERE p.show_id = b.show_id AND p.seq > b.upto
), outdated AS (
    DELETE FROM snapshots s USING unnest($1::uuid[], $2::bigint[]) AS b (show_id, upto)
     WHERE s.show_id = b.show_id AND s.seq > b.upto
)
DELETE FROM show_journal j USING unnest($1::uuid[], $2::bigint[]) AS b (show_id, upto)
 WHERE j.show_id = b.show_id AND j.seq > b.upto";

const ADD: &str = "
INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
SELECT * FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[], $6::timestamptz[],
                     $7::smallint[], $8::bytea[], $9::bytea[])";

const HEADS: &str = "
UPDATE show_head h
   SET promised_epoch = b.pe, promised_session = b.ps, promised_attempt = b.pa,
       accepted_epoch = b.ae, accepted_session = b.asn, accepted_attempt = b.aa,
       seq = b.seq, hash = b.hash, committed = b.committed, incarnation = b.incarnation
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[],
              $8::bigint[], $9::bytea[], $10::bigint[], $11::bigint[])
    AS b (show_id, pe, ps, pa, ae, asn, aa, seq, hash, committed, incarnation)
 WHERE h.show_id = b.show_id";

/// Writes the changes of the journals whose heads are as expected, and returns these journals. Postgres locks the heads in the
/// order of the arrays.
const EXTEND: &str = "
WITH won AS (
    UPDATE show_head h
       SET accepted_epoch = b.ae, accepted_session = b.asn, accepted_attempt = b.aa,
           seq = b.seq, hash = b.hash, committed = greatest(h.committed, b.committed)
      FROM (SELECT unnest($10::uuid[]), unnest($11::bigint[]), unnest($12::bigint[]), unnest($13::bigint[]),
                   unnest($14::bigint[]), unnest($15::bigint[]), unnest($16::bigint[]), unnest($17::bigint[]),
                   unnest($18::bytea[]), unnest($19::bigint[]), unnest($20::bigint[]),
                   unnest($21::bigint[]), unnest($22::bigint[]), unnest($23::bigint[]), unnest($24::bigint[]),
                   unnest($25::bytea[]))
        AS b (show_id, pe, ps, pa, ae, asn, aa, seq, hash, committed, incarnation,
              prev_epoch, prev_session, prev_attempt, prev_seq, prev_hash)
     WHERE h.show_id = b.show_id AND h.incarnation = b.incarnation
       AND (h.promised_epoch, h.promised_session, h.promised_attempt) = (b.pe, b.ps, b.pa)
       AND (h.accepted_epoch, h.accepted_session, h.accepted_attempt, h.seq, h.hash)
         = (b.prev_epoch, b.prev_session, b.prev_attempt, b.prev_seq, b.prev_hash)
    RETURNING h.show_id
), added AS (
    INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
    SELECT * FROM (SELECT unnest($1::uuid[]) AS show_id, unnest($2::bigint[]), unnest($3::bigint[]), unnest($4::bigint[]),
                          unnest($5::bigint[]), unnest($6::timestamptz[]), unnest($7::smallint[]), unnest($8::bytea[]),
                          unnest($9::bytea[])) e
     WHERE e.show_id = ANY (ARRAY(SELECT show_id FROM won))
)
SELECT show_id FROM won";

/// Makes Postgres find each row by its key, whatever the planner estimates for the arrays: a statement has few journals
/// compared with the table.
const SETTINGS: &str = "SET plan_cache_mode = force_generic_plan; SET enable_hashjoin = off;
    SET enable_mergejoin = off; SET enable_seqscan = off; SET jit = off; SET lock_timeout = '3s'";

pub const HEAD: &str = "
SELECT promised_epoch, promised_session, promised_attempt,
       accepted_epoch AS epoch, accepted_session AS session, accepted_attempt AS attempt,
       seq, hash, committed, incarnation
  FROM show_head WHERE show_id = $1";

/// A row with values that this program never writes.
#[derive(Debug, thiserror::Error)]
#[error("the store's row of {0} cannot be read")]
pub struct BadRow(pub JournalId);

/// A connection that only one lane of the replica store uses.
#[derive(Clone)]
pub struct Connection {
    client: Arc<ClientWrapper>,
    lock: Statement,
    marks: Statement,
    create: Statement,
    cut: Statement,
    add: Statement,
    heads: Statement,
    extend: Statement,
    position: PositionReader,
}

/// The changes of one journal in a transaction.
pub struct Change<'a> {
    pub journal: JournalId,
    pub cut_after: Option<u64>,
    pub add: Vec<&'a Entry>,
    pub head: &'a Head,
}

/// A change that adds entries, or only raises the committed mark. It is valid if the journal ends with `prev`, and the
/// stored head has the promise and the incarnation of the new one.
pub struct Extension<'a> {
    pub prev: &'a Mark,
    pub change: Change<'a>,
}

/// The existing heads, and the requested marks. A journal with unreadable rows has an error in place of its head.
#[derive(Default)]
pub struct Found {
    pub heads: HashMap<JournalId, Result<Head, BadRow>>,
    pub marks: HashMap<JournalId, BTreeMap<u64, Mark>>,
}

/// A journal, and the first and last entry whose marks to read; none if `last` is before `first`.
pub type Range = (JournalId, u64, u64);

impl Connection {
    pub async fn open(pool: &Pool) -> anyhow::Result<Self> {
        // The connection has its own settings, so it never returns to the pool.
        let client = Object::take(pool.get().await?);
        client.batch_execute(SETTINGS).await?;
        let (lock, marks) = (client.prepare(LOCK).await?, client.prepare(MARKS).await?);
        let (create, cut) = (client.prepare(CREATE).await?, client.prepare(CUT).await?);
        let (add, heads) = (client.prepare(ADD).await?, client.prepare(HEADS).await?);
        let (extend, position) = (client.prepare(EXTEND).await?, PositionReader::prepare(&client).await?);
        Ok(Self { client: Arc::new(client), lock, marks, create, cut, add, heads, extend, position })
    }

    pub fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    /// Begins a transaction, locks the existing heads and reads marks.
    pub async fn begin(&self, ranges: &[Range]) -> Result<Found, tokio_postgres::Error> {
        let (begun, found) = tokio::join!(self.client.batch_execute("BEGIN"), self.find(ranges));
        begun?;
        found
    }

    /// Inserts heads of empty journals for `missing`, then locks and reads as [`Self::begin`] does.
    pub async fn create(
        &self,
        missing: &[(JournalId, u64)],
        ranges: &[Range],
    ) -> Result<Found, tokio_postgres::Error> {
        let (journals, incarnations): (Vec<Uuid>, Vec<i64>) =
            missing.iter().map(|(journal, incarnation)| (journal.0, incarnation.cast_signed())).unzip();
        let params: [&(dyn ToSql + Sync); 2] = [&journals, &incarnations];
        let (created, found) = tokio::join!(self.client.execute(&self.create, &params), self.find(ranges));
        created?;
        found
    }

    /// Sends both statements at once. Postgres runs the second only when the first holds the locks.
    async fn find(&self, ranges: &[Range]) -> Result<Found, tokio_postgres::Error> {
        let journals: Vec<Uuid> = ranges.iter().map(|(journal, ..)| journal.0).collect();
        let wanted: Vec<&Range> = ranges.iter().filter(|(_, first, last)| first <= last).collect();
        let of: Vec<Uuid> = wanted.iter().map(|(journal, ..)| journal.0).collect();
        let firsts: Vec<i64> = wanted.iter().map(|(_, first, _)| first.cast_signed()).collect();
        let lasts: Vec<i64> = wanted.iter().map(|(.., last)| last.cast_signed()).collect();
        let lock: [&(dyn ToSql + Sync); 1] = [&journals];
        let marks: [&(dyn ToSql + Sync); 3] = [&of, &firsts, &lasts];
        let (heads, marks) = tokio::join!(self.client.query(&self.lock, &lock), async {
            if of.is_empty() { Ok(Vec::new()) } else { self.client.query(&self.marks, &marks).await }
        });
        let mut found = Found::default();
        for row in heads? {
            let journal = JournalId(row.get("show_id"));
            found.heads.insert(journal, head(&row).ok_or(BadRow(journal)));
        }
        for row in marks? {
            let journal = JournalId(row.get("show_id"));
            match mark(&row) {
                Some(mark) => {
                    found.marks.entry(journal).or_default().insert(mark.seq, mark);
                }
                None => {
                    found.heads.insert(journal, Err(BadRow(journal)));
                }
            }
        }
        Ok(found)
    }

    /// Commits the valid extensions with one statement, and then reads the store's position. Returns their journals. The
    /// extensions must be in the order of their journals.
    pub async fn extend(
        &self,
        extensions: &[Extension<'_>],
    ) -> Result<(HashSet<JournalId>, StoreMark), tokio_postgres::Error> {
        let changes = || extensions.iter().map(|extension| &extension.change);
        let (entries, heads) = (EntryColumns::of(changes()), HeadColumns::of(changes()));
        let prev = MarkColumns::of(extensions.iter().map(|extension| extension.prev));
        let params = [&entries.params()[..], &heads.params(), &prev.params()].concat();
        let (won, mark) =
            tokio::join!(biased; self.client.query(&self.extend, &params), self.position.read(&self.client));
        Ok((won?.iter().map(|row| JournalId(row.get(0))).collect(), mark?))
    }

    /// Writes the changes, commits, and then reads the store's position.
    pub async fn finish(&self, changes: &[Change<'_>]) -> Result<StoreMark, tokio_postgres::Error> {
        let commit = async { self.client.batch_execute("COMMIT").await };
        let (cut, added, heads, committed, mark) = tokio::join!(
            self.write_cuts(changes),
            self.write_entries(changes),
            self.write_heads(changes),
            commit,
            self.position.read(&self.client)
        );
        // After a failed statement COMMIT rolls back, and still reports success. So the statements' errors come first.
        cut?;
        added?;
        heads?;
        committed?;
        mark
    }

    async fn write_cuts(&self, changes: &[Change<'_>]) -> Result<(), tokio_postgres::Error> {
        let cuts =
            changes.iter().filter_map(|change| Some((change.journal.0, change.cut_after?.cast_signed())));
        let (journals, uptos): (Vec<Uuid>, Vec<i64>) = cuts.unzip();
        if !journals.is_empty() {
            let params: [&(dyn ToSql + Sync); 2] = [&journals, &uptos];
            self.client.execute(&self.cut, &params).await?;
        }
        Ok(())
    }

    async fn write_entries(&self, changes: &[Change<'_>]) -> Result<(), tokio_postgres::Error> {
        let entries = EntryColumns::of(changes.iter());
        if !entries.journals.is_empty() {
            self.client.execute(&self.add, &entries.params()).await?;
        }
        Ok(())
    }

    async fn write_heads(&self, changes: &[Change<'_>]) -> Result<(), tokio_postgres::Error> {
        if !changes.is_empty() {
            self.client.execute(&self.heads, &HeadColumns::of(changes.iter()).params()).await?;
        }
        Ok(())
    }
}

type Param<'a> = &'a (dyn ToSql + Sync);

/// The entries of some changes, as one array for each column.
#[derive(Default)]
struct EntryColumns<'a> {
    journals: Vec<Uuid>,
    marks: MarkColumns<'a>,
    ats: Vec<Timestamp>,
    formats: Vec<i16>,
    events: Vec<&'a [u8]>,
}

impl<'a> EntryColumns<'a> {
    fn of(changes: impl Iterator<Item = &'a Change<'a>>) -> Self {
        let mut columns = Self::default();
        for entry in changes.flat_map(|change| &change.add) {
            columns.journals.push(entry.payload.journal.0);
            columns.marks.push(entry.ballot, entry.seq, &entry.digest);
            columns.ats.push(entry.payload.at);
            columns.formats.push(entry.payload.format);
            columns.events.push(&entry.payload.events);
        }
        columns
    }

    fn params(&self) -> [Param<'_>; 9] {
        let [epochs, sessions, attempts, seqs, hashes] = self.marks.params();
        [&self.journals, seqs, epochs, sessions, attempts, &self.ats, &self.formats, hashes, &self.events]
    }
}

/// The heads of some changes, as one array for each column.
#[derive(Default)]
struct HeadColumns<'a> {
    journals: Vec<Uuid>,
    promised: [Vec<i64>; 3],
    last: MarkColumns<'a>,
    committed: Vec<i64>,
    incarnations: Vec<i64>,
}

impl<'a> HeadColumns<'a> {
    fn of(changes: impl Iterator<Item = &'a Change<'a>>) -> Self {
        let mut columns = Self::default();
        for Change { journal, head, .. } in changes {
            columns.journals.push(journal.0);
            push_ballot(&mut columns.promised, head.promised);
            columns.last.push(head.last.ballot, head.last.seq, &head.last.digest);
            columns.committed.push(head.committed.cast_signed());
            columns.incarnations.push(head.incarnation.cast_signed());
        }
        columns
    }

    fn params(&self) -> [Param<'_>; 11] {
        let [pe, ps, pa] = &self.promised;
        let [ae, asn, aa, seqs, hashes] = self.last.params();
        [&self.journals, pe, ps, pa, ae, asn, aa, seqs, hashes, &self.committed, &self.incarnations]
    }
}

#[derive(Default)]
struct MarkColumns<'a> {
    ballots: [Vec<i64>; 3],
    seqs: Vec<i64>,
    hashes: Vec<&'a [u8]>,
}

impl<'a> MarkColumns<'a> {
    fn of(marks: impl Iterator<Item = &'a Mark>) -> Self {
        let mut columns = Self::default();
        marks.for_each(|mark| columns.push(mark.ballot, mark.seq, &mark.digest));
        columns
    }

    fn push(&mut self, ballot: Ballot, seq: u64, hash: &'a Hash) {
        push_ballot(&mut self.ballots, ballot);
        self.seqs.push(seq.cast_signed());
        self.hashes.push(hash.as_slice());
    }

    fn params(&self) -> [Param<'_>; 5] {
        let [epochs, sessions, attempts] = &self.ballots;
        [epochs, sessions, attempts, &self.seqs, &self.hashes]
    }
}

fn push_ballot([epochs, sessions, attempts]: &mut [Vec<i64>; 3], ballot: Ballot) {
    epochs.push(ballot.epoch.cast_signed());
    sessions.push(ballot.session.cast_signed());
    attempts.push(ballot.attempt.cast_signed());
}

fn number(row: &Row, column: &str) -> Option<u64> {
    u64::try_from(row.get::<_, i64>(column)).ok()
}

fn ballot(row: &Row, prefix: &str) -> Option<Ballot> {
    let part = |name: &str| number(row, &format!("{prefix}{name}"));
    Some(Ballot { epoch: part("epoch")?, session: part("session")?, attempt: part("attempt")? })
}

/// Reads `seq`, the ballot and `hash`. `None`: a value is invalid.
pub fn mark(row: &Row) -> Option<Mark> {
    let digest = Hash::from_slice(row.get("hash"))?;
    Some(Mark { seq: number(row, "seq")?, ballot: ballot(row, "")?, digest })
}

pub fn head(row: &Row) -> Option<Head> {
    Some(Head {
        incarnation: number(row, "incarnation")?,
        promised: ballot(row, "promised_")?,
        last: mark(row)?,
        committed: number(row, "committed")?,
    })
}

/// Reads a complete row of the journal. `None`: a value is invalid.
pub fn entry(journal: JournalId, row: &Row) -> Option<Entry> {
    let Mark { seq, ballot, digest } = mark(row)?;
    let (at, format) = (row.get("at"), row.get("format"));
    let events = Bytes::from(row.get::<_, Vec<u8>>("events"));
    Some(Entry { seq, ballot, digest, payload: Payload { journal, at, format, events } })
}
