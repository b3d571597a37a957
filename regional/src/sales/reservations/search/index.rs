//! Keeps `reservations.search_digests`. The projector writes rows without them, also that of an earlier release, so a
//! purchase does not wait for them, and stored rows need no rebuild.
//!
//! The statements skip locked rows: they never wait for the projector, so the two cannot deadlock.

use std::time::Duration;

use common::personal::Month;
use common::tasks::Task;

use super::candidates::Candidate;
use crate::runtime::app::App;
use crate::runtime::contacts::HasContact;

const PERIOD: Duration = Duration::from_secs(5);
const BATCH: u16 = 500;

/// The condition of the index `reservations_without_digests`.
pub(super) const WITHOUT_DIGESTS: &str =
    "r.customer IS NULL AND r.search_digests IS NULL AND (r.contact IS NOT NULL OR r.details IS NOT NULL)";

/// Digests whose key is destroyed would still tell which reservations have a term in common.
const FORGET: &str = "
UPDATE reservations SET search_digests = NULL, search_month = NULL
 WHERE (show_id, own) IN (SELECT show_id, own FROM reservations WHERE search_month < $1
                           ORDER BY search_month LIMIT $2 FOR UPDATE SKIP LOCKED)";

const STORE: &str = "
UPDATE reservations r SET search_digests = string_to_array(b.digests, ' ')::int[], search_month = b.month
  FROM unnest($1::uuid[], $2::bytea[], $3::text[], $4::int[]) AS b (show_id, own, digests, month)
 WHERE r.show_id = b.show_id AND r.own = b.own";

pub fn start(app: &App) {
    let app = app.clone();
    tokio::spawn(async move { Task::every("search_digests", PERIOD).run(&app.stop, || pass(&app)).await });
}

pub async fn pass(app: &App) -> anyhow::Result<()> {
    // Without any key, every contact would look erased.
    let Some(earliest) = app.contacts.earliest_month() else { return Ok(()) };
    while !app.stop.is_cancelled() && batch(app, earliest).await? {}
    Ok(())
}

/// Returns whether there may be more to do.
async fn batch(app: &App, earliest: Month) -> anyhow::Result<bool> {
    let mut client = app.pool.get().await?;
    let transaction = client.transaction().await?;
    // What a crash loses is computed again.
    transaction.batch_execute("SET LOCAL synchronous_commit = off").await?;
    let limit = i64::from(BATCH);
    let forgotten = transaction.execute(FORGET, &[&i32::from(earliest.0), &limit]).await?;
    let select = format!(
        "SELECT {} FROM reservations r WHERE {WITHOUT_DIGESTS} ORDER BY r.created_at DESC LIMIT $1 FOR UPDATE SKIP LOCKED",
        Candidate::COLUMNS
    );
    let rows = transaction.query(&select, &[&limit]).await?;
    let (mut shows, mut own, mut digests, mut months) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for row in &rows {
        let reservation = Candidate::of(row)?;
        let (of_row, month) = app.contacts.search_digests(&reservation.sealed());
        shows.push(reservation.id.journal().0);
        own.push(reservation.id.own().to_vec());
        digests.push(of_row.iter().map(i32::to_string).collect::<Vec<_>>().join(" "));
        months.push(month.map(|month| i32::from(month.0)));
    }
    if !rows.is_empty() {
        transaction.execute(STORE, &[&shows, &own, &digests, &months]).await?;
    }
    transaction.commit().await?;
    Ok(rows.len() == usize::from(BATCH) || forgotten == u64::from(BATCH))
}
