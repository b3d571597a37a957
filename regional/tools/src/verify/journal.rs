//! Checks one journal in one store: its head, its entries in order, and its read models. Everything is read in
//! one snapshot, so that a leader that continues meanwhile causes no breach.
//!
//! Nothing here trusts the store: numbers are taken as they are, and an entry that cannot be read is reported
//! and skipped as far as that makes sense.

use std::collections::BTreeMap;

use common::{BookId, CinemaId, JournalId, RecordsId};
use domain::Claim;
use domain::exchange::TransferClaim;
use domain::legacy::day_as_show;
use domain::{Aggregate, CommandRecord, Event, JournalState, SNAPSHOT_FORMAT};
use engine::journal::chain;
use engine::journal::snapshots::checksum;
use futures::TryStreamExt;
use jiff::Timestamp;
use ledger::Ledger;
use replication::Ballot;
use tokio_postgres::{IsolationLevel, Row, Transaction};

use super::breach::{Breach, BreachCollector, Rule};
use super::models;
use super::records::Latest;

type Triple = (i64, i64, i64);

/// A head as it is stored.
#[derive(Clone, Debug)]
pub(super) struct RawHead {
    pub promised: Triple,
    pub accepted: Triple,
    pub seq: i64,
    pub committed: i64,
    pub hash: Vec<u8>,
}

impl RawHead {
    pub fn is_archived(&self) -> bool {
        self.promised == triple(Ballot::ARCHIVED)
    }

    fn of(row: &Row) -> Self {
        let ballot = |prefix: &str| {
            let part = |name: &str| row.get::<_, i64>(format!("{prefix}_{name}").as_str());
            (part("epoch"), part("session"), part("attempt"))
        };
        Self {
            promised: ballot("promised"),
            accepted: ballot("accepted"),
            seq: row.get("seq"),
            committed: row.get("committed"),
            hash: row.get("hash"),
        }
    }
}

fn triple(ballot: Ballot) -> Triple {
    let part = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
    (part(ballot.epoch), part(ballot.session), part(ballot.attempt))
}

/// The order of ballots: epoch, attempt, session.
pub(super) fn place(ballot: Triple) -> Triple {
    (ballot.0, ballot.2, ballot.1)
}

/// The result of checking one journal.
pub(super) struct Checked {
    pub id: JournalId,
    pub entries: u64,
    pub archived: bool,
    /// The read models had not caught up, so they were not compared.
    pub behind: bool,
    /// The last entry of read models that are ahead of the head's committed mark, and its hash.
    pub ahead: Option<(i64, Vec<u8>)>,
    pub breaches: Vec<Breach>,
    /// The hash of the committed entry `mark`.
    pub hash_at: Option<Vec<u8>>,
    /// The books that the journal is or uses, and what the journal states about each.
    pub claims: BTreeMap<BookId, Vec<Claim>>,
    pub transfers: Vec<TransferClaim>,
    /// The business days of the baskets that the journal names.
    pub days: Vec<(CinemaId, JournalId)>,
}

/// Reads the head alone. None if the store has no head of the journal.
pub(super) async fn head(
    client: &deadpool_postgres::Client,
    journal: JournalId,
) -> Result<Option<RawHead>, tokio_postgres::Error> {
    let select = "SELECT * FROM show_head WHERE show_id = $1";
    Ok(client.query_opt(select, &[&journal.0]).await?.as_ref().map(RawHead::of))
}

/// Checks one journal. `mark` is the entry whose hash is needed for the comparison with other regions.
pub(super) async fn check(
    client: &mut deadpool_postgres::Client,
    region: &str,
    journal: JournalId,
    mark: Option<i64>,
) -> Result<Option<Checked>, tokio_postgres::Error> {
    let snapshot = client
        .build_transaction()
        .isolation_level(IsolationLevel::RepeatableRead)
        .read_only(true)
        .start()
        .await?;
    // The statement that reads a long journal lasts until its last entry is checked, longer than requests are allowed to.
    snapshot.batch_execute("SET LOCAL statement_timeout = 0").await?;
    let select = "SELECT * FROM show_head WHERE show_id = $1";
    // The journal was removed after it was listed, because its year was dropped.
    let Some(row) = snapshot.query_opt(select, &[&journal.0]).await? else { return Ok(None) };
    let head = RawHead::of(&row);
    let projected = models::projected(&snapshot, journal).await?;
    let mut reading = Reading::new(region, journal, &head, projected, mark);
    // No process uses a snapshot of another format, or of entries that were replaced.
    let select = "SELECT seq, sha256(s.state) FROM snapshots s JOIN show_journal USING (show_id, seq, hash)
                   WHERE show_id = $1 AND s.format = $2";
    let stored =
        snapshot.query_opt(&snapshot.prepare_cached(select).await?, &[&journal.0, &SNAPSHOT_FORMAT]).await?;
    reading.stored_state = stored.map(|row| (row.get(0), row.get(1)));
    let select = "SELECT seq, epoch, session, attempt, at, format, hash, events FROM show_journal
                   WHERE show_id = $1 ORDER BY seq";
    let statement = snapshot.prepare_cached(select).await?;
    let mut rows = std::pin::pin!(snapshot.query_raw(&statement, [&journal.0]).await?);
    while let Some(row) = rows.try_next().await? {
        reading.entry(&row);
    }
    let checked = reading.finish(&snapshot).await?;
    snapshot.rollback().await?;
    Ok(Some(checked))
}

struct Reading<'a> {
    region: &'a str,
    head: &'a RawHead,
    journal: JournalId,
    /// The last entry that the read models include.
    projected: i64,
    mark: Option<i64>,
    /// The last entry of the journal's snapshot, and the checksum of its state.
    stored_state: Option<(i64, Vec<u8>)>,
    findings: BreachCollector,
    entries: u64,
    last: Option<Last>,
    /// None once an entry could not be folded.
    fold: Option<Fold>,
    hash_at: Option<Vec<u8>>,
    ahead: Option<(i64, Vec<u8>)>,
}

/// What the read models of a journal are compared with.
enum Models {
    Tables(models::Tables),
    Records(RecordsId),
}

struct Last {
    seq: i64,
    ballot: Triple,
    at: Timestamp,
    hash: Vec<u8>,
}

#[derive(Default)]
struct Fold {
    state: Option<JournalState>,
    ledger: Ledger,
    /// The state that the read models should have, if the journal has later entries.
    projected: Option<JournalState>,
    /// The records that the read models should have.
    latest: Latest,
}

impl<'a> Reading<'a> {
    fn new(
        region: &'a str,
        journal: JournalId,
        head: &'a RawHead,
        projected: i64,
        mark: Option<i64>,
    ) -> Self {
        Self {
            region,
            head,
            journal,
            projected,
            mark,
            stored_state: None,
            findings: BreachCollector::new(region, journal),
            entries: 0,
            last: None,
            fold: Some(Fold::default()),
            hash_at: None,
            ahead: None,
        }
    }

    fn entry(&mut self, row: &Row) {
        let seq: i64 = row.get("seq");
        let ballot: Triple = (row.get("epoch"), row.get("session"), row.get("attempt"));
        let (at, hash, events) =
            (row.get("at"), row.get::<_, Vec<u8>>("hash"), row.get::<_, &[u8]>("events"));
        let format: i16 = row.get("format");
        self.entries += 1;
        let expected = self.last.as_ref().map_or(1, |last| last.seq + 1);
        let whole = seq == expected;
        if !whole {
            self.findings.add(expected, Rule::Gap, format!("the next entry has number {seq}"));
            self.fold = None;
        }
        let parts = [seq, ballot.0, ballot.1, ballot.2].map(u64::try_from);
        match parts {
            [Ok(seq_no), Ok(epoch), Ok(session), Ok(attempt)] if whole => {
                let before = self.last.as_ref().map_or(&[][..], |last| &last.hash);
                let ballot = Ballot { epoch, session, attempt };
                if chain(before, self.journal, seq_no, ballot, format, events) != hash {
                    self.findings.add(seq, Rule::Chain, "the hash does not match");
                }
            }
            [Ok(_), Ok(_), Ok(_), Ok(_)] => {}
            _ => self.findings.add(seq, Rule::Ballot, "a number is negative"),
        }
        if self.last.as_ref().is_some_and(|last| at < last.at) {
            self.findings.add(seq, Rule::Time, "the entry is older than the one before it");
        }
        match domain::decode(format, events) {
            Ok(groups) => {
                self.ballot(seq, ballot, &groups);
                self.fold(seq, &groups);
            }
            Err(why) => {
                self.findings.add(seq, Rule::Undecodable, why);
                self.fold = None;
            }
        }
        if Some(seq) == self.mark && seq <= self.head.committed {
            self.hash_at = Some(hash.clone());
        }
        if seq == self.projected && seq > self.head.committed {
            self.ahead = Some((seq, hash.clone()));
        }
        self.last = Some(Last { seq, ballot, at, hash });
    }

    /// Checks that ballots only increase, and that each begins with its `Led` event.
    fn ballot(&mut self, seq: i64, ballot: Triple, groups: &[CommandRecord]) {
        let before = self.last.as_ref().map_or((0, 0, 0), |last| last.ballot);
        if place(ballot) < place(before) {
            self.findings.add(seq, Rule::Ballot, format!("ballot {ballot:?} after {before:?}"));
        }
        if place(ballot) > place(before) {
            let first = groups.first().and_then(|group| group.events.first());
            let led = match first {
                Some(Event::Led { epoch, session, attempt }) => {
                    let own = Ballot { epoch: *epoch, session: *session, attempt: *attempt };
                    triple(own) == ballot
                }
                _ => false,
            };
            if !led {
                self.findings.add(seq, Rule::Ballot, format!("ballot {ballot:?} begins without `led`"));
            }
        }
    }

    fn fold(&mut self, seq: i64, groups: &[CommandRecord]) {
        let Some(fold) = &mut self.fold else { return };
        for (fault, detail) in fold.ledger.entry(groups) {
            self.findings.add(seq, fault.into(), detail);
        }
        let number = u64::try_from(seq).unwrap_or(0);
        if seq <= self.projected {
            fold.latest.add(seq, groups, &mut self.findings);
        }
        match JournalState::fold(fold.state.take(), number, groups) {
            Ok(state) => {
                if seq == self.projected && seq < self.head.seq {
                    fold.projected.clone_from(&state);
                }
                if let Some((_, stored)) = self.stored_state.take_if(|(at, _)| *at == seq)
                    && state.as_ref().is_none_or(|state| checksum(&state.to_snapshot()) != stored)
                {
                    self.findings.add(
                        seq,
                        Rule::Snapshot,
                        "its state differs; delete its row from `snapshots`",
                    );
                }
                fold.state = state;
            }
            Err(why) => {
                self.findings.add(seq, Rule::Fold, why);
                self.fold = None;
            }
        }
    }

    async fn finish(mut self, snapshot: &Transaction<'_>) -> Result<Checked, tokio_postgres::Error> {
        self.head_fits();
        let archived = self.head.is_archived();
        let mut behind = false;
        let (mut claims, mut transfers, mut days) = (BTreeMap::new(), Vec::new(), Vec::new());
        if let Some(Fold { state: Some(state), ledger, projected, latest }) =
            self.fold.take().filter(|_| !archived)
        {
            if state.id() != self.journal {
                self.findings.add(1, Rule::Fold, format!("the entries are those of {}", state.id()));
            }
            for (fault, detail) in ledger.finish(&state) {
                self.findings.add(self.head.seq, fault.into(), detail);
            }
            transfers.extend(state.sales().into_iter().flat_map(TransferClaim::all_of));
            claims = Claim::by_book(&state);
            if let Some(cinema) = state.cinema() {
                days.extend(ledger.days().into_iter().map(|day| (cinema, day)));
            }
            let compared = if self.projected == self.head.seq { Some(&state) } else { projected.as_ref() };
            behind = self.projected < self.head.committed
                || (compared.is_some() && models::is_outdated(snapshot, self.journal).await?);
            let state = compared.unwrap_or(&state);
            let models = match state {
                JournalState::Show(show) => Models::Tables(models::expected(state, Some(show), Some(show))),
                JournalState::Day(day) => {
                    Models::Tables(models::expected(state, None, Some(&day_as_show(day))))
                }
                JournalState::Book(book) => {
                    claims.entry(book.id()).or_default();
                    Models::Tables(models::expected(state, None, None))
                }
                JournalState::Records(records) => Models::Records(records.id),
            };
            let (seq, findings) = (self.projected, &mut self.findings);
            match models {
                _ if behind || seq <= 0 => {}
                _ if compared.is_none() => {
                    let why = format!("the read models stand at {seq}, the journal ends before");
                    findings.add(seq, Rule::ReadModel, why);
                }
                Models::Records(id) => latest.compare(snapshot, (self.region, id), seq, findings).await?,
                Models::Tables(tables) => {
                    models::compare(snapshot, self.journal, seq, tables, findings).await?
                }
            }
        }
        let Self { journal, findings, entries, ahead, hash_at, .. } = self;
        Ok(Checked {
            id: journal,
            entries,
            archived,
            behind,
            ahead,
            breaches: findings.breaches,
            hash_at,
            claims,
            transfers,
            days,
        })
    }

    fn head_fits(&mut self) {
        let head = self.head;
        let findings = &mut self.findings;
        if head.is_archived() {
            if self.entries > 0 {
                findings.add(None, Rule::Archived, format!("{} entries remain", self.entries));
            }
            if head.committed != 0 {
                findings.add(None, Rule::Archived, "its head still marks entries as committed");
            }
            return;
        }
        if head.committed < 0 || head.committed > head.seq {
            let why = format!("{} of {} entries are marked as committed", head.committed, head.seq);
            findings.add(head.seq, Rule::Committed, why);
        }
        let (seq, ballot, hash) = self
            .last
            .as_ref()
            .map_or((0, (0, 0, 0), &[][..]), |last| (last.seq, last.ballot, last.hash.as_slice()));
        if seq != head.seq {
            findings.add(
                head.seq,
                Rule::Head,
                format!("the head is at {}, the entries end at {seq}", head.seq),
            );
        } else if hash != head.hash {
            findings.add(seq, Rule::Head, "the head's hash differs from the last entry's");
        }
        if seq == head.seq && ballot != head.accepted {
            let why = format!("accepted {:?}, the last entry's ballot is {ballot:?}", head.accepted);
            findings.add(seq, Rule::Head, why);
        }
        if place(head.promised) < place(head.accepted) {
            let why = format!("promised {:?} and accepted {:?}", head.promised, head.accepted);
            findings.add(seq, Rule::Head, why);
        }
    }
}
