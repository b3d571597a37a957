//! Imitates an old store: a journal with many entries of other shows, and a show with a long journal.

use std::mem::take;
use std::time::{Duration, Instant};

use common::{RegionName, ReservationId, ShowId, UserId, clock};
use domain::{Cancellation, CommandRecord, Event, SeatLine, encode};
use engine::journal::{JournalStore, chain};
use jiff::SignedDuration;
use replication::Ballot;

use super::marquee::{Marquee, facts};

/// Entries of other shows. They have the usual length, and their content is meaningless because nothing reads them.
const FILL: &str = "
INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
SELECT s, n, 1, 1, 1, now(), 1, decode(repeat('5a', 32), 'hex'), convert_to(repeat('x', 280), 'UTF8')
  FROM unnest($1::uuid[]) s, generate_series(1, $2::bigint) n";
/// The number of entries for each of those shows.
const EACH: u64 = 500;

const ENTRIES: &str = "
INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
SELECT $1, b.seq, 1, 0, 1, now(), 1, b.hash, b.events
  FROM unnest($2::bigint[], $3::bytea[], $4::bytea[]) AS b (seq, hash, events)";

const HEAD: &str = "
INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, accepted_epoch,
                       accepted_session, accepted_attempt, seq, committed, hash)
VALUES ($1, 1, 0, 1, 1, 0, 1, $2, $2, $3)";

/// The read models count as up to date, so that the projector does not compete with the measurement.
const PROJECTED: &str =
    "INSERT INTO projected (show_id, seq, free, held, sold, blocked) VALUES ($1, $2, 0, 0, 0, 0)";

/// The number of entries in one statement.
const AT_ONCE: u64 = 10_000;

/// What the entries of a long journal do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum History {
    /// Seats are blocked and released. The state keeps its size.
    Blocks,
    /// Seats are reserved and canceled. The state keeps every reservation.
    Reservations,
}

/// Adds `entries` entries of other shows to the journal.
pub async fn fill_journal(url: &str, entries: u64) -> anyhow::Result<()> {
    let region: RegionName = "bench".parse()?;
    let client = migrations::pool(url, 1)?.get().await?;
    let each = EACH.min(entries);
    for _ in 0..(entries / each).div_ceil(100) {
        let shows = (entries / each).min(100);
        let shows: Vec<_> = (0..shows).map(|_| ShowId::new(&region).0).collect();
        client.execute(FILL, &[&shows, &i64::try_from(each)?]).await?;
    }
    client.batch_execute("VACUUM ANALYZE show_journal").await?;
    Ok(())
}

/// Creates a show whose journal has `entries` entries. The first one creates it.
pub async fn long_show(url: &str, entries: u64, history: History) -> anyhow::Result<ShowId> {
    let region: RegionName = "bench".parse()?;
    let facts = facts(&region, 200);
    let (show, customer) = (facts.show, UserId::new());
    // Lower than any ballot of the process that will lead the show.
    let ballot = Ballot { epoch: 1, session: 0, attempt: 1 };
    let created = Event::Created(Box::new(facts));
    let (mut seqs, mut hashes, mut written) = (Vec::new(), Vec::new(), Vec::new());
    let (mut before, mut last) = (Vec::new(), None);
    let mut client = migrations::pool(url, 1)?.get().await?;
    let transaction = client.transaction().await?;
    for seq in 1..=entries {
        let now = clock::now();
        let events = match last.take() {
            _ if seq == 1 => vec![created.clone()],
            _ if history == History::Blocks && seq % 2 == 0 => {
                vec![Event::Blocked { seats: vec![0, 1], reason: "broken".into() }]
            }
            _ if history == History::Blocks => vec![Event::Unblocked { seats: vec![0, 1] }],
            Some(reservation) => {
                vec![Event::Canceled(Cancellation {
                    reservation,
                    seats: vec![0, 1],
                    refund: None,
                    was: None,
                    keeps_fees: false,
                })]
            }
            None => {
                let reservation = ReservationId::new(show, now, rand::random());
                last = Some(reservation);
                let seat = |seat| SeatLine { seat, category: "adult".into(), amount: 1_000, discount: 0 };
                vec![Event::Reserved {
                    reservation,
                    reference: "BENCH".into(),
                    customer: Some(customer),
                    contact: None,
                    details: None,
                    seats: vec![seat(0), seat(1)],
                    expires_at: now + SignedDuration::from_hours(1),
                    held_since: None,
                    origin: None,
                    waived: Vec::new(),
                    may_be_sale: false,
                }]
            }
        };
        let events = encode(&[CommandRecord {
            at: now,
            by: Some(customer),
            key: None,
            trace: None,
            from: None,
            events,
        }]);
        before = chain(&before, show.into(), seq, ballot, 1, &events);
        seqs.push(i64::try_from(seq)?);
        hashes.push(before.clone());
        written.push(events);
        if seq % AT_ONCE == 0 || seq == entries {
            transaction
                .execute(ENTRIES, &[&show.0, &take(&mut seqs), &take(&mut hashes), &take(&mut written)])
                .await?;
        }
    }
    transaction.execute(PROJECTED, &[&show.0, &i64::try_from(entries)?]).await?;
    transaction.execute(HEAD, &[&show.0, &i64::try_from(entries)?, &before]).await?;
    transaction.commit().await?;
    Ok(show)
}

/// Does what the background task of a regional process does for a long journal.
pub async fn take_snapshot(url: &str, show: ShowId) -> anyhow::Result<()> {
    JournalStore::new(migrations::pool(url, 1)?).take_snapshot(show.into()).await
}

/// How long a process takes until it leads a show that it has not led before, as measured by the first request.
pub async fn lead_time(url: &str, show: ShowId) -> anyhow::Result<Duration> {
    let marquee = Marquee::start(url, 0, 2).await?;
    marquee.owns(show);
    let sent_at = Instant::now();
    marquee.leaders().get(show).await?;
    Ok(sent_at.elapsed())
}
