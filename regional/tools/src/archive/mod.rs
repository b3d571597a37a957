//! Moves the journals of ended shows and business days from Postgres to files. A journal is written, read back, and only then removed, in a small
//! transaction of its own.
//!
//! Invariants: a journal is removed only while its head is exactly what a complete, verified file contains. The
//! same transaction makes the head promise [`Ballot::ARCHIVED`], so that no process in any region can lead or
//! extend the journal, however late. The head remains as the journal's tombstone until its year is dropped. A run
//! that is killed at any point leaves each journal complete in Postgres or complete in a file, and the next run
//! continues.

mod archivable;
mod file;
mod remove;
#[cfg(test)]
mod tests;
mod year;

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::Context;
use common::JournalId;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::Serialize;

pub use file::{Archived, Contents, read_file};
pub use remove::restore;
pub use year::{Dropped, drop_year};

use crate::verify::Store;
use file::Writer;
use remove::Removed;

/// What to archive.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Archive journals that ended before this time.
    pub before: Timestamp,
    /// The folder for the files.
    pub folder: PathBuf,
    /// Only report what would be archived.
    pub dry_run: bool,
    /// Also remove the rows behind the lists of reservations, payments and shows.
    pub forget_lists: bool,
}

/// The next step of a run. An error from the caller stops the run before this step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Write(JournalId),
    Finish,
    Verify,
    Remove(JournalId),
    Removed(JournalId),
}

/// A journal that was not archived, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Skipped {
    #[serde(rename = "show")]
    pub journal: JournalId,
    pub why: String,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Outcome {
    /// Ended journals that were examined.
    pub ended: u64,
    /// Archived journals, or with `dry_run` those that would be.
    pub archived: u64,
    pub entries: u64,
    pub files: Vec<PathBuf>,
    pub left: Vec<Skipped>,
}

/// The key of the lock. Any number will do, as long as all versions use the same.
const LOCK: i64 = 0x6d61_7271_7565_6503;

/// Archives one region's ended journals, month by month.
pub async fn archive(
    store: &Store,
    plan: &Plan,
    step: &mut dyn FnMut(Step) -> anyhow::Result<()>,
) -> anyhow::Result<Outcome> {
    // The lock is held by a connection of its own, so it ends with the run in every case.
    let alone = store.pool.get().await.context("the database cannot be reached")?;
    let alone = deadpool_postgres::Object::take(alone);
    let locked: bool = alone.query_one("SELECT pg_try_advisory_lock($1)", &[&LOCK]).await?.get(0);
    anyhow::ensure!(locked, "another run archives {} now", store.region);
    let outcome = months(store, plan, step).await;
    // Unlocked explicitly too, because a connection closes a moment after it is dropped.
    alone.execute("SELECT pg_advisory_unlock($1)", &[&LOCK]).await?;
    outcome
}

async fn months(
    store: &Store,
    plan: &Plan,
    step: &mut dyn FnMut(Step) -> anyhow::Result<()>,
) -> anyhow::Result<Outcome> {
    let mut outcome = Outcome::default();
    if !plan.dry_run {
        file::prepare_folder(&plan.folder, &store.region)?;
    }
    for (month, journals) in ended(store, plan.before).await? {
        outcome.ended += journals.len() as u64;
        month_of(store, plan, &month, &journals, &mut outcome, step)
            .await
            .with_context(|| format!("{}, shows of {month}", store.region))?;
    }
    Ok(outcome)
}

/// Journals that ended before `before` according to the read models, by the month in which they started. Only a
/// hint: the journal decides ([`archivable`]).
async fn ended(store: &Store, before: Timestamp) -> anyhow::Result<BTreeMap<String, Vec<JournalId>>> {
    let select = "SELECT h.show_id, s.starts_at FROM show_head h JOIN shows s ON s.id = h.show_id
                   WHERE s.ends_at < $1 AND h.promised_epoch < $2 ORDER BY h.show_id";
    let archived = i64::MAX;
    let rows = store.pool.get().await?.query(select, &[&before, &archived]).await?;
    let mut months: BTreeMap<String, Vec<JournalId>> = BTreeMap::new();
    for row in rows {
        let starts_at: Timestamp = row.get(1);
        let month = starts_at.to_zoned(TimeZone::UTC).strftime("%Y-%m").to_string();
        months.entry(month).or_default().push(JournalId(row.get(0)));
    }
    Ok(months)
}

async fn month_of(
    store: &Store,
    plan: &Plan,
    month: &str,
    journals: &[JournalId],
    outcome: &mut Outcome,
    step: &mut dyn FnMut(Step) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    // Journals that an earlier run wrote, but did not remove.
    let mut written: BTreeMap<JournalId, Archived> = BTreeMap::new();
    if !plan.dry_run {
        for path in file::of_month(&plan.folder, &store.region, month)? {
            let contents = read_file(&path, |_, _| Ok(()))?;
            written.extend(contents.journals.into_iter().map(|head| (head.journal, head)));
        }
    }
    let (mut writer, mut ready) = (None, Vec::new());
    for journal in journals {
        let (archived, lines) = match archivable::read_if_archivable(store, *journal, plan.before).await? {
            Ok(examined) => examined,
            Err(why) => {
                outcome.left.push(Skipped { journal: *journal, why });
                continue;
            }
        };
        outcome.entries += archived.seq;
        if plan.dry_run {
            outcome.archived += 1;
            continue;
        }
        if written.get(journal) != Some(&archived) {
            step(Step::Write(*journal))?;
            if writer.is_none() {
                writer = Some(Writer::begin(&plan.folder, &store.region, month)?);
            }
            if let Some(writer) = &mut writer {
                writer.journal(&archived, &lines)?;
            }
        }
        ready.push(archived);
    }
    if let Some(writer) = writer {
        step(Step::Finish)?;
        let path = writer.finish()?;
        step(Step::Verify)?;
        let contents = read_file(&path, |_, _| Ok(()))?;
        file::write_manifest(&path, &contents)?;
        written.extend(contents.journals.into_iter().map(|head| (head.journal, head)));
        outcome.files.push(path);
    }
    for archived in ready {
        anyhow::ensure!(
            written.get(&archived.journal) == Some(&archived),
            "{} is not in a file as it was written",
            archived.journal
        );
        step(Step::Remove(archived.journal))?;
        match remove::remove(store, &archived, plan.forget_lists).await? {
            Removed::Done => outcome.archived += 1,
            Removed::HeadChanged => {
                let why = "it changed meanwhile; the next run tries again".to_owned();
                outcome.left.push(Skipped { journal: archived.journal, why });
            }
        }
        step(Step::Removed(archived.journal))?;
    }
    Ok(())
}
