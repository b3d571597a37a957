//! Waits until the table `movements` has what a request needs. The table follows journals with a delay, of seconds if
//! another process leads them, and lacks the journals that an earlier release has projected. The projector takes the
//! journals that a request waits for first.

use std::collections::HashMap;
use std::ops::Range;
use std::time::Duration;

use common::{CinemaId, JournalId, Problem, clock};
use domain::JournalState;
use futures::future::join_all;
use jiff::{SignedDuration, Timestamp};
use tokio::time::{Instant, timeout_at};
use uuid::Uuid;

use super::query;
use super::scope::ReportedCinema;
use crate::back_office::rebuild::{self, ARCHIVED, MOVEMENTS};
use crate::runtime::app::App;
use crate::runtime::sql::Params;

const PATIENCE: Duration = Duration::from_secs(3);
const POLL: Duration = Duration::from_millis(20);
/// More outdated journals than this are left to the rebuild.
const MOST_REWRITTEN: usize = 100;
/// A report does not look for new entries of shows that began before this time, so that its cost does not grow with the
/// cinema's age. They arrive within seconds.
const RECENT: SignedDuration = SignedDuration::from_hours(24);

/// The journals of the cinemas $1 that count for the time from $4 to $5: their books ($2), their shows from $3 on, and
/// their outdated shows. The margins allow for leaders whose clocks differ.
const JOURNALS: &str = "
SELECT s.id
  FROM (SELECT unnest($2::uuid[]) AS id, NULL::timestamptz AS starts_at
        UNION SELECT id, starts_at FROM shows WHERE cinema_id = ANY ($1) AND starts_at >= $3
        UNION SELECT s.id, s.starts_at
                FROM projected p, LATERAL (SELECT id, cinema_id, starts_at FROM shows WHERE id = p.show_id LIMIT 1) s
               WHERE p.revision < $6 AND s.cinema_id = ANY ($1)) s,
       LATERAL (SELECT seq, promised_epoch FROM show_head WHERE show_id = s.id LIMIT 1) h
 WHERE h.promised_epoch = $7
    OR (greatest(s.starts_at, (SELECT at FROM show_journal WHERE show_id = s.id AND seq = h.seq))
            >= $4::timestamptz - interval '1 hour'
        AND (SELECT at FROM show_journal WHERE show_id = s.id AND seq = 1) < $5::timestamptz + interval '1 hour')";

/// The shows of the region with the tag $1, from the id $2 on, that have no rows yet. Their cinema is unknown. Journals
/// that are no shows have ids from `d` on.
const UNPROJECTED: &str = "
SELECT show_id FROM show_head h
 WHERE show_id >= $2 AND show_id < 'd0000000000000000000000000000000' AND home_tag(show_id) = $1
   AND committed > 0 AND promised_epoch < $3 AND NOT EXISTS (SELECT FROM projected WHERE show_id = h.show_id)";

/// `complete` is the entry up to which the table has all movements.
const POSITIONS: &str = "
SELECT h.show_id, h.seq, h.committed, h.promised_epoch = $3 AS is_archived, p.revision,
       CASE WHEN p.stated_revision >= $2 THEN p.stated_at_seq ELSE 0 END AS complete
  FROM unnest($1::uuid[]) AS j (id)
       CROSS JOIN LATERAL (SELECT * FROM show_head WHERE show_id = j.id LIMIT 1) h
       LEFT JOIN LATERAL (SELECT * FROM projected WHERE show_id = j.id LIMIT 1) p ON true";

/// A journal in the local store.
struct Position {
    journal: JournalId,
    /// The last entry, which may never be committed.
    last: u64,
    committed: u64,
    complete: u64,
    /// `None` if it has no rows.
    revision: Option<i16>,
    is_archived: bool,
    is_led: bool,
}

impl Position {
    fn is_outdated(&self) -> bool {
        self.revision.is_some_and(|revision| revision < MOVEMENTS)
    }
}

/// A report may lack the last seconds, but fails with a 503 while it would lack a whole show.
pub async fn for_report(
    app: &App,
    cinemas: &[ReportedCinema],
    span: &Range<Timestamp>,
) -> Result<(), Problem> {
    let (ids, recent) = (super::scope::ids(cinemas), clock::now() - RECENT);
    // The home region writes a show's first row itself, but a replica only after some seconds.
    let mut journals = match ids.iter().find(|id| !id.is_home(app.region())) {
        Some(&cinema) => unprojected(app, cinema, recent).await?,
        None => Vec::new(),
    };
    journals.extend(known_journals(app, &ids, recent, span).await?);
    for_shows(app, &journals).await
}

/// Like [`for_report`], for these journals.
pub async fn for_shows(app: &App, shows: &[Uuid]) -> Result<(), Problem> {
    app.projection_queue.caught_up().await;
    let behind = wait(app, shows).await?;
    rebuild::none_remain(behind.iter().filter(|p| p.is_outdated() || p.revision.is_none()).count())
}

/// The sum of a closed shift is final, so this fails with a 503 while a committed entry is missing.
pub async fn for_closing(app: &App, cinema: CinemaId, span: &Range<Timestamp>) -> Result<(), Problem> {
    app.projection_queue.caught_up().await;
    // In this order, a show that gets its rows meanwhile is in one of the lists.
    let mut journals = unprojected(app, cinema, Timestamp::UNIX_EPOCH).await?;
    journals.extend(known_journals(app, &[cinema], Timestamp::UNIX_EPOCH, span).await?);
    let mut behind = wait(app, &journals).await?;
    // A leader that is lost may have acknowledged a sale without telling the stores of its commit. The next one does.
    let unmarked = behind.iter().filter(|p| p.committed < p.last && !p.is_archived && !p.is_led);
    let calls: Vec<_> = unmarked.take(MOST_REWRITTEN).map(|p| rebuild::lead(app, p.journal)).collect();
    if join_all(calls).await.iter().any(Result::is_ok) {
        let ids: Vec<Uuid> = behind.iter().map(|p| p.journal.0).collect();
        behind = wait(app, &ids).await?;
    }
    rebuild::none_remain(behind.iter().filter(|p| p.complete < p.committed).count())
}

/// The shows without rows that were created since this time and may be the cinema's. A 503 if there are too many to wait
/// for, as in a region that recovers its Postgres.
async fn unprojected(app: &App, cinema: CinemaId, since: Timestamp) -> Result<Vec<Uuid>, Problem> {
    // An id begins with 48 bits of milliseconds.
    let first = Uuid::from_u128(u128::from(since.as_millisecond().unsigned_abs()) << 80);
    let rows = query(app, UNPROJECTED, &[&cinema.home_tag().as_slice(), &first, &ARCHIVED]).await?;
    if rows.len() > MOST_REWRITTEN {
        rebuild::none_remain(rows.len())?;
    }
    Ok(rows.iter().map(|row| row.get(0)).collect())
}

async fn known_journals(
    app: &App,
    cinemas: &[CinemaId],
    shows_from: Timestamp,
    span: &Range<Timestamp>,
) -> Result<Vec<Uuid>, Problem> {
    let (ids, books): (Vec<Uuid>, Vec<Uuid>) = cinemas.iter().map(|id| (id.0, id.book().0)).unzip();
    let params: Params<'_> = &[&ids, &books, &shows_from, &span.start, &span.end, &MOVEMENTS, &ARCHIVED];
    let rows = query(app, JOURNALS, params).await?;
    Ok(rows.iter().map(|row| row.get(0)).collect())
}

/// Waits for the entries that the journals have at present. Returns the journals whose entries did not arrive.
async fn wait(app: &App, journals: &[Uuid]) -> Result<Vec<Position>, Problem> {
    let deadline = Instant::now() + PATIENCE;
    let mut behind = positions(app, journals).await?;
    loop {
        behind.retain(|p| p.complete < p.last);
        let outdated = behind.iter().filter(|p| p.is_outdated());
        if behind.is_empty() || outdated.clone().count() > MOST_REWRITTEN || Instant::now() >= deadline {
            return Ok(behind);
        }
        let outdated: Vec<JournalId> = outdated.filter(|p| !p.is_archived).map(|p| p.journal).collect();
        // The commits of this process's leaders are in the queue already.
        for position in behind.iter().filter(|p| !p.is_archived && (!p.is_led || p.revision.is_none())) {
            app.projection_queue.add(position.journal);
        }
        if !outdated.is_empty() {
            // The positions tell whether it has finished.
            let _ = timeout_at(deadline, app.projection_queue.rewrite(outdated)).await;
        }
        app.projection_queue.caught_up().await;
        tokio::time::sleep(POLL).await;
        let ids: Vec<Uuid> = behind.iter().map(|p| p.journal.0).collect();
        let wanted: HashMap<JournalId, u64> = behind.iter().map(|p| (p.journal, p.last)).collect();
        behind = positions(app, &ids).await?;
        // A show that goes on selling must not prolong the wait.
        for position in &mut behind {
            position.last = position.last.min(wanted[&position.journal]);
        }
    }
}

async fn positions(app: &App, journals: &[Uuid]) -> Result<Vec<Position>, Problem> {
    let rows = app.query(POSITIONS, &[&journals, &MOVEMENTS, &ARCHIVED]).await?;
    let position = |row: &tokio_postgres::Row| {
        let journal = JournalId(row.get("show_id"));
        let [stored, committed, complete] =
            ["seq", "committed", "complete"].map(|column| row.get::<_, i64>(column).unsigned_abs());
        // A store records a commit shortly after the response to the cashier.
        let led = app.engine.leaders.journal_if_led(journal).map(|handle| handle.read(JournalState::seq));
        Position {
            journal,
            last: led.map_or(stored, |led| led.max(committed)),
            committed: committed.max(led.unwrap_or(0)),
            complete,
            revision: row.get("revision"),
            is_archived: row.get("is_archived"),
            is_led: led.is_some(),
        }
    };
    Ok(rows.iter().map(position).collect())
}
