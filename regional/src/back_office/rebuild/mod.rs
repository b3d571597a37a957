//! Rebuilds the read models of shows that an earlier release wrote, and reports the progress of an upgrade.
//!
//! `projected.revision` states for each show which revision of the read models all its rows have. A task hands the shows
//! below [`READ_MODELS`] to the projector, a few at a time and the newest first. The projector replaces a show's rows and
//! raises its revision in one transaction, so lists never lack a show, and a restart continues with the remaining ones.
//!
//! Invariant: a report that calls [`require_complete`] or `reports::catch_up` never responds from rows that lack its figures.

mod http;
#[cfg(test)]
mod tests;

use std::time::Duration;

use common::authz::Permission;
use common::tasks::Task;
use common::version::READ_MODELS;
use common::{CinemaId, JournalId, Problem, ProblemCode};
use engine::leaders::LeaderError;
use replication::Ballot;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::legacy::archived_shows;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::{self, Call};
use crate::runtime::journals::{self, ByKind};
use crate::runtime::outage::db_failed;

pub const FEATURE: Feature = Feature {
    routes: router![[http::upgrade]],
    permissions: &[("GET", "/v1/cluster/upgrade", Permission::Role("cluster", "read"))],
    problems: &[ProblemCode::new(
        "report-rebuilding",
        &[503],
        "The region has not added all sales to its reports yet, usually because it rebuilds them after an upgrade.",
        "Repeat the request after `Retry-After` seconds. `GET /v1/cluster/upgrade` shows the progress.",
    )],
    calls: &[http::ROUTE, forward::route::<Lead>()],
    tasks,
    ..Feature::NONE
};

/// The revision that has receipts and owed money.
pub const RECEIPTS: i16 = 1;
/// The revision that has the table `movements`.
pub const MOVEMENTS: i16 = 2;

/// Processes of the previous release write until they are replaced, so the search never ends.
const PERIOD: Duration = Duration::from_secs(10);

/// The limits of one batch, which delays the projection of sales. A longer journal is a batch of its own.
pub const BATCH_SHOWS: i64 = 100;
const BATCH_ENTRIES: i64 = 5_000;

/// The shows whose rows are below revision $1. Archived shows ($2) have no journal to rebuild them from. A new show has
/// no rows yet.
const OUTDATED: &str = "
  FROM show_head h LEFT JOIN projected p USING (show_id)
 WHERE coalesce(p.revision, 0) < $1::smallint AND h.promised_epoch < $2 AND h.seq > 0
   AND (p.seq IS NOT NULL OR EXISTS (SELECT FROM shows WHERE id = h.show_id))";

/// Releases 1 and 2 state no revision, but release 2 writes all that revision 1 has. Its rows must not block reports.
const LACKS_RECEIPTS: &str = "
   (p.seq IS NULL
    OR EXISTS (SELECT FROM refunds f WHERE f.show_id = h.show_id AND f.status = 'failed')
    OR EXISTS (SELECT FROM reservations r JOIN tickets t ON (t.show_id, t.reservation) = (r.show_id, r.own)
                WHERE r.show_id = h.show_id AND r.receipts IS NULL))";

/// The promised epoch of an archived show.
pub const ARCHIVED: i64 = Ballot::ARCHIVED.epoch.cast_signed();

fn tasks(app: &App) {
    let app = app.clone();
    tokio::spawn(async move { Task::every("rebuild", PERIOD).run(&app.stop, || pass(&app)).await });
}

/// Tries each outdated show once, so that one that fails does not hold up the others.
async fn pass(app: &App) -> anyhow::Result<()> {
    while !app.stop.is_cancelled() && archived_shows::convert_some(app).await? {}
    let mut below = Uuid::max();
    while count_outdated(app).await? > 0 {
        let batch = next_batch(app, below).await?;
        let Some(last) = batch.last() else { break };
        below = last.0;
        let ByKind { shows, records, mut others } = ByKind::of(batch);
        others.extend(shows.into_iter().map(JournalId::from));
        for journal in records {
            if let Err(error) = journals::rewrite(app, journal).await {
                tracing::error!(%journal, error = %format!("{error:#}"), "cannot rebuild read models");
            }
        }
        tokio::select! {
            () = app.stop.cancelled() => break,
            () = app.projection_queue.rewrite(others) => {}
        }
    }
    Ok(())
}

/// Also sets the metric.
async fn count_outdated(app: &App) -> anyhow::Result<u64> {
    let select = format!("SELECT count(*) {OUTDATED}");
    let count: i64 = app.pool.get().await?.query_one(&select, &[&READ_MODELS, &ARCHIVED]).await?.get(0);
    app.metrics.projection_outdated.set(count);
    Ok(count.unsigned_abs())
}

async fn next_batch(app: &App, below: Uuid) -> anyhow::Result<Vec<JournalId>> {
    let select = format!(
        "SELECT h.show_id, h.seq, coalesce(p.seq > h.committed, false) AS lacks_mark
         {OUTDATED} AND h.show_id < $3 ORDER BY h.show_id DESC LIMIT $4"
    );
    let rows = app.pool.get().await?.query(&select, &[&READ_MODELS, &ARCHIVED, &below, &BATCH_SHOWS]).await?;
    let (mut batch, mut entries) = (Vec::new(), 0);
    for row in rows {
        let journal = JournalId(row.get("show_id"));
        entries += row.get::<_, i64>("seq");
        if entries > BATCH_ENTRIES && !batch.is_empty() {
            break;
        }
        if row.get("lacks_mark")
            && let Err(error) = lead(app, journal).await
        {
            tracing::warn!(%journal, %error, "cannot rebuild the read models of a show yet");
        }
        batch.push(journal);
    }
    Ok(batch)
}

/// Makes the owner lead a show. A leader that was killed can leave read models that are ahead of the store's committed
/// mark, beyond which the projector does not read. Only the next leader raises the mark.
#[derive(Serialize, Deserialize)]
struct Lead;

impl Call for Lead {
    const NAME: &'static str = "rebuild.lead";
    type Id = JournalId;
    type Reply = ();

    async fn run(&self, app: &App, journal: JournalId) -> Result<(), LeaderError> {
        app.engine.leaders.position(journal).await.map(drop)
    }
}

/// Makes sure that the show has a leader.
pub async fn lead(app: &App, journal: JournalId) -> Result<(), LeaderError> {
    forward::call(app, journal, &Lead).await
}

/// 503 while a show of these cinemas lacks what `revision` added to the read models.
pub async fn require_complete(app: &App, cinemas: &[CinemaId], revision: i16) -> Result<(), Problem> {
    let cinemas: Vec<Uuid> = cinemas.iter().map(|cinema| cinema.0).collect();
    let lacks = if revision == RECEIPTS { LACKS_RECEIPTS } else { "true" };
    let select = format!(
        "SELECT count(*) {OUTDATED} AND h.show_id IN (SELECT id FROM shows WHERE cinema_id = ANY ($3)) AND {lacks}"
    );
    let row = app.query_one(&select, &[&revision, &ARCHIVED, &cinemas]).await?;
    none_remain(usize::try_from(row.get::<_, i64>(0)).map_err(db_failed)?)
}

/// 503 unless the number of shows whose rows are incomplete is 0.
pub fn none_remain(shows: usize) -> Result<(), Problem> {
    if shows == 0 {
        return Ok(());
    }
    let detail = format!("earlier sales are being added to the reports; shows that remain: {shows}");
    Err(Problem::unavailable("report-rebuilding", detail, 10))
}
