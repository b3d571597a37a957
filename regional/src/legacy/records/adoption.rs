//! Makes the rows that were written without a journal its first records. Only the home region can, because no other has them.
//!
//! The rows are frozen first, and then stored in bounded parts, of which the last marks the journal as complete. Each part
//! follows the revision of the one before. So an attempt that was interrupted or overtaken can begin again: it stores the same
//! values, and nothing after a change.

use std::time::Duration;

use common::backoff::Backoff;
use common::tasks::Task;
use common::{CinemaId, Problem};
use domain::records::{MAX_RECORDS, Record as Stored};
use futures::StreamExt;

use super::direct;
use crate::runtime::app::App;
use crate::runtime::journals::tables::{self, Rejection};
use crate::runtime::journals::{self, Outcome};
use crate::runtime::record_kinds::Kinds;
use crate::runtime::records::{Owner, Turns, are_replicated, elsewhere};

/// A process that has not learned the new version yet can still create a cinema, so the search never ends.
const PERIOD: Duration = Duration::from_secs(2);
const BACKOFF: Backoff = Backoff::new(PERIOD, Duration::from_secs(15));
const AT_ONCE: usize = 4;
/// A larger record is a part of its own.
const PART_BYTES: usize = 512 * 1024;

/// The journals that the tables have whole. One that lost all its entries with given-up regions is not among them.
const COMPLETE: &str = "
SELECT c.journal FROM complete_journals c JOIN record_journals r ON r.id = c.journal WHERE r.revision > 0";

pub async fn run(app: App) {
    let pass = || async {
        if are_replicated(&app) && app.engine.is_first_process() { adopt_all(&app).await } else { Ok(()) }
    };
    Task::every("adoption", PERIOD).backoff(BACKOFF).run(&app.stop, pass).await;
}

/// Tries each owner once, so that one that fails does not hold up the others.
pub async fn adopt_all(app: &App) -> anyhow::Result<()> {
    let adopt = |owner: Owner| async move {
        let adopted = async {
            let _turn = app.state::<Turns>().take(owner.journal()).await?;
            completed(app, &owner).await
        };
        match adopted.await {
            Err(Rejection::Failed(problem)) => Some(format!("cannot adopt {owner:?}: {}", problem.detail)),
            // After a conflict another process continues, or the next pass.
            Ok(_) | Err(Rejection::Conflict) => None,
        }
    };
    let attempts = futures::stream::iter(unadopted(app).await?).map(adopt).buffer_unordered(AT_ONCE);
    let failures: Vec<Option<String>> = attempts.collect().await;
    failures.into_iter().flatten().next().map_or(Ok(()), |failure| Err(anyhow::Error::msg(failure)))
}

/// The number of this region's cinemas that no other region has yet. Its posters count as one.
pub async fn count_unadopted(app: &App) -> anyhow::Result<u64> {
    Ok(unadopted(app).await?.len() as u64)
}

async fn unadopted(app: &App) -> anyhow::Result<Vec<Owner>> {
    let client = app.pool.get().await?;
    // Without their first digit, the ids of a cinema and of its journal are equal.
    let cinemas = format!(
        "SELECT id FROM cinemas WHERE home_tag(id) = $1
            AND substr(id::text, 2) NOT IN (SELECT substr(journal::text, 2) FROM ({COMPLETE}) AS complete)"
    );
    let rows =
        client.query(&client.prepare_cached(&cinemas).await?, &[&app.region().tag().as_slice()]).await?;
    let mut owners: Vec<Owner> = rows.iter().map(|row| Owner::Cinema(CinemaId(row.get("id")))).collect();
    let region = Owner::Region(app.region().clone());
    let posters = format!("SELECT FROM posters WHERE $1 NOT IN ({COMPLETE}) LIMIT 1");
    if client.query_opt(&client.prepare_cached(&posters).await?, &[&region.journal().0]).await?.is_some() {
        owners.push(region);
    }
    Ok(owners)
}

/// Fails unless this is the owner's home region, and it knows the owner.
pub async fn require_rows(app: &App, owner: &Owner) -> Result<(), Problem> {
    let mut is_here = owner.is_home(app.region());
    if is_here && let Owner::Cinema(cinema) = owner {
        let row = app.query_opt("SELECT FROM cinemas WHERE id = $1", &[&cinema.0]).await?;
        is_here = row.is_some();
    }
    if is_here { Ok(()) } else { Err(elsewhere(app, owner.home_tag(), "cinema")) }
}

/// Adopts the owner unless its journal is complete. Returns the journal's revision, which the local tables have.
pub async fn completed(app: &App, owner: &Owner) -> Result<u64, Rejection> {
    let journal = owner.journal();
    let mut revision = journals::catch_up(app, journal).await?;
    if revision > 0 && tables::is_complete(&app.db().await?, journal).await? {
        return Ok(revision);
    }
    require_rows(app, owner).await?;
    direct::close(app, journal).await?;
    let mut records = Vec::new();
    for kind in app.state::<Kinds>().of(owner) {
        records.extend((kind.existing)(app, owner).await?);
    }
    records.push(tables::completion());
    for part in parts(records) {
        match journals::store(app, journal, revision, part, Vec::new()).await? {
            Outcome::Stored => revision += 1,
            Outcome::Conflict => return Err(Rejection::Conflict),
        }
    }
    tracing::info!(?owner, revision, "adopted the rows of an earlier platform version");
    Ok(revision)
}

pub fn parts(records: Vec<Stored>) -> Vec<Vec<Stored>> {
    let (mut parts, mut bytes) = (Vec::<Vec<Stored>>::new(), 0);
    for record in records {
        let size = record.bytes();
        bytes += size;
        match parts.last_mut() {
            Some(part) if part.len() < MAX_RECORDS && bytes <= PART_BYTES => part.push(record),
            _ => {
                parts.push(vec![record]);
                bytes = size;
            }
        }
    }
    parts
}
