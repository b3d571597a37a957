//! Bookings of halls: a hall shows one film at a time. Only the hall's home region has them.

use std::time::Duration;

use anyhow::Context;
use common::tasks::Task;
use common::{HallId, JournalId, Problem, ShowId};
use deadpool_postgres::GenericClient;
use domain::{Created, Show};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio_postgres::error::SqlState;
use tokio_postgres::types::ToSql;

use super::booking_recovery::require_complete;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::sql::Params;

/// The time for which a show needs its hall: advertising, film, interval and cleaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Occupancy {
    pub hall: HallId,
    pub from: Timestamp,
    pub until: Timestamp,
}

impl Occupancy {
    pub fn of(show: &Show) -> Self {
        let facts = &show.plan.facts;
        Self { hall: facts.hall, from: show.starts_at, until: facts.hall_free_at(show.starts_at) }
    }

    pub fn of_new(facts: &Created) -> Self {
        Self { hall: facts.hall, from: facts.starts_at, until: facts.hall_free_at(facts.starts_at) }
    }

    /// Whether the booking for `other` serves for this one too.
    pub fn is_within(self, other: Self) -> bool {
        (self.hall, self.from) == (other.hall, other.from) && self.until <= other.until
    }
}

/// An exclusion constraint in the database rejects overlapping bookings. Bookings of one hall are also serialised by
/// a lock: two transactions that insert overlapping times at once would wait for each other, and Postgres would abort
/// one with a deadlock error. A booking that the show already has is kept.
///
/// The table's key has no hall, so a booking for the same time in another hall ends a microsecond earlier.
const BOOK: &str = "
INSERT INTO hall_bookings (show_id, hall_id, during)
SELECT $1::uuid, $2::uuid,
       tstzrange($3::timestamptz, least($4::timestamptz,
           (SELECT min(upper(during)) - interval '1 microsecond' FROM hall_bookings
             WHERE show_id = $1::uuid AND hall_id <> $2::uuid AND lower(during) = $3::timestamptz
               AND upper(during) BETWEEN $4::timestamptz - interval '1 second' AND $4::timestamptz)))
  FROM (SELECT pg_advisory_xact_lock(hashtextextended($5, 0))) AS one_at_a_time
    ON CONFLICT (show_id, during) DO UPDATE SET created_at = now()";

/// Leaves the show's longest booking with this hall and start.
const DELETE_OTHERS: &str = "
DELETE FROM hall_bookings b
 WHERE show_id = $1 AND (hall_id <> $2 OR lower(during) <> $3 OR EXISTS (
       SELECT FROM hall_bookings o
        WHERE o.show_id = $1 AND o.hall_id = $2 AND lower(o.during) = $3 AND upper(o.during) > upper(b.during)))";

const SHORTEN: &str = "
UPDATE hall_bookings SET during = tstzrange($3, $4)
 WHERE show_id = $1 AND hall_id = $2 AND lower(during) = $3 AND upper(during) > $4";

/// Other shows in the hall `$2` between `$3` and `$4`. A region other than the home, `$5`, has only their read models.
const IN_THE_WAY: &str = "
SELECT FROM hall_bookings WHERE hall_id = $2 AND show_id <> $1 AND during && tstzrange($3, $4)
 UNION ALL
SELECT FROM shows WHERE NOT $5 AND hall_id = $2 AND id <> $1 AND status = 'scheduled'
   AND starts_at > $3 - interval '2 days' AND starts_at < $4 AND show_hall_free_at(ends_at, view) > $3
 LIMIT 1";

/// Halls booked for shows without a read model. Most of these shows were never created.
const DOUBTFUL_BOOKINGS: &str = "
SELECT show_id FROM hall_bookings b WHERE created_at < now() - interval '10 minutes'
   AND NOT EXISTS (SELECT 1 FROM shows s WHERE s.id = b.show_id)";

/// Books halls for the coming shows of the region `$1` that have no booking, which only a loss of data causes. A film that
/// became longer gets the time until the next show.
const MISSING_BOOKINGS: &str = "
INSERT INTO hall_bookings (show_id, hall_id, during)
SELECT id, hall_id, tstzrange(starts_at, until)
  FROM (SELECT id, hall_id, starts_at,
               least(show_hall_free_at(ends_at, view), lead(starts_at) OVER (PARTITION BY hall_id ORDER BY starts_at)) AS until
          FROM shows WHERE home = $1 AND status <> 'canceled' AND starts_at > now() - interval '1 day') s
 WHERE until > starts_at AND NOT EXISTS (SELECT FROM hall_bookings b WHERE b.show_id = s.id)
    ON CONFLICT DO NOTHING";

/// Bookings of shows that were changed or canceled. Younger ones may belong to a change that is under way. A later part
/// of a show's time stays: after an interrupted publication it can be all that the show has.
const OUTDATED_BOOKINGS: &str = "
DELETE FROM hall_bookings b USING shows s
 WHERE s.id = b.show_id AND (s.status = 'canceled' OR b.created_at < now() - interval '10 minutes'
   AND (b.hall_id <> s.hall_id
        OR lower(b.during) <> s.starts_at AND NOT b.during <@ tstzrange(s.starts_at, show_hall_free_at(s.ends_at, s.view))
        OR EXISTS (
        SELECT FROM hall_bookings o
         WHERE o.show_id = s.id AND o.hall_id = s.hall_id AND lower(o.during) = s.starts_at
           AND upper(o.during) > upper(b.during) AND o.created_at < now() - interval '10 minutes')))";

/// Halls are booked for future times only, so past bookings cannot conflict with new ones.
const PAST_BOOKINGS: &str = "
DELETE FROM hall_bookings WHERE upper(during) < now() - interval '1 day'";

const RECONCILE_PERIOD: Duration = Duration::from_secs(30);

/// Adds a booking to those that the show has.
pub(super) async fn book(app: &App, show: ShowId, wanted: Occupancy) -> Result<(), Problem> {
    require_complete(app).await?;
    let Occupancy { hall, from, until } = wanted;
    let params: [&(dyn ToSql + Sync); 5] = [&show.0, &hall.0, &from, &until, &hall.to_string()];
    match app.db().await?.execute(BOOK, &params).await {
        Ok(_) => Ok(()),
        Err(error) if error.code() == Some(&SqlState::EXCLUSION_VIOLATION) => Err(busy()),
        Err(error) => Err(db_failed(error)),
    }
}

pub(super) fn busy() -> Problem {
    Problem::conflict(
        "hall-busy",
        "another show occupies the hall at that time (with its advertising, interval and cleaning)",
    )
}

pub(super) async fn add_missing(app: &App, client: &impl GenericClient) -> anyhow::Result<()> {
    client.execute(MISSING_BOOKINGS, &[&app.region().as_str()]).await?;
    Ok(())
}

/// Frees the hall of a show that could not be created. If this fails, the reconciler does it later.
pub(super) async fn free(app: &App, show: ShowId) {
    if matches!(app.engine.store.last(show.into()).await, Ok(0)) {
        delete_bookings(app, show, "DELETE FROM hall_bookings WHERE show_id = $1", &[&show.0]).await;
    }
}

/// Deletes the show's bookings at other times than `starts_at`. If this fails, the reconciler does it later.
pub(super) async fn delete_other_bookings(app: &App, show: ShowId, starts_at: Timestamp) {
    let delete = "DELETE FROM hall_bookings WHERE show_id = $1 AND lower(during) <> $2";
    delete_bookings(app, show, delete, &[&show.0, &starts_at]).await;
}

/// Deletes all bookings of the show but that for `kept`. If this fails, the reconciler does it later.
pub(super) async fn keep_only(app: &App, show: ShowId, kept: Occupancy) {
    delete_bookings(app, show, DELETE_OTHERS, &[&show.0, &kept.hall.0, &kept.from]).await;
    delete_bookings(app, show, SHORTEN, &[&show.0, &kept.hall.0, &kept.from, &kept.until]).await;
    // The end of a concurrent change may have deleted it. It is also refused if the film has outgrown its slot.
    if let Err(problem) = book_if_missing(app, show, kept).await {
        tracing::debug!(%show, detail = %problem.detail, "cannot book a hall again, the reconciler will retry");
    }
}

async fn book_if_missing(app: &App, show: ShowId, wanted: Occupancy) -> Result<(), Problem> {
    let select = "SELECT FROM hall_bookings WHERE show_id = $1 LIMIT 1";
    let booked = app.query_opt(select, &[&show.0]).await?;
    if booked.is_some() { Ok(()) } else { book(app, show, wanted).await }
}

/// 409 if another show is in the way. Books nothing.
pub async fn require_free(app: &App, show: ShowId, wanted: Occupancy) -> Result<(), Problem> {
    let is_home = show.is_home(app.region());
    let params: [&(dyn ToSql + Sync); 5] = [&show.0, &wanted.hall.0, &wanted.from, &wanted.until, &is_home];
    let other = app.query_opt(IN_THE_WAY, &params).await?;
    if other.is_some() { Err(busy()) } else { Ok(()) }
}

async fn delete_bookings(app: &App, show: ShowId, delete: &str, params: Params<'_>) {
    let freed = async { anyhow::Ok(app.pool.get().await?.execute(delete, params).await?) };
    if let Err(error) = freed.await {
        tracing::warn!(%error, %show, "cannot free a hall now, the reconciler will retry");
    }
}

/// The reconciler of hall bookings. Runs until the service stops.
pub(super) async fn reconcile_bookings(app: App) {
    let pass = || async { reconcile(&app).await.context("cannot reconcile the bookings of halls") };
    Task::every("hall_bookings", RECONCILE_PERIOD).run(&app.stop, pass).await;
}

/// Deletes hall bookings that are no longer needed, and adds those that a restored backup lacks.
async fn reconcile(app: &App) -> anyhow::Result<()> {
    let client = app.pool.get().await?;
    let rows = client.query(DOUBTFUL_BOOKINGS, &[]).await?;
    let mut shows: Vec<JournalId> = rows.iter().map(|row| JournalId(row.get(0))).collect();
    if !shows.is_empty() {
        let begun = app.engine.store.epochs(&shows).await?;
        shows.retain(|show| begun.get(show).is_none_or(|epoch| *epoch == 0));
        let orphans: Vec<uuid::Uuid> = shows.iter().map(|show| show.0).collect();
        client.execute("DELETE FROM hall_bookings WHERE show_id = ANY ($1)", &[&orphans]).await?;
    }
    for delete in [OUTDATED_BOOKINGS, PAST_BOOKINGS] {
        client.execute(delete, &[]).await?;
    }
    add_missing(app, &client).await
}
