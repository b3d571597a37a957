//! Writes the committed stores of a journal to the tables.
//!
//! Invariant: records, audit lines, revision and position change in one transaction, under the lock of the journal's row in
//! `record_journals`. So each store is written once and in order, whichever tasks and processes project at the same time.

use anyhow::ensure;
use common::version::READ_MODELS;
use common::{AuditId, RecordsId};
use deadpool_postgres::Transaction;
use domain::Event;
use domain::records::AuditNote;
use engine::journal::Decoded;
use futures::TryStreamExt;
use tokio::sync::Semaphore;

use super::tables;
use crate::runtime::app::App;
use crate::runtime::audit::{self, Line};

/// The number of entries that are in memory at once. Each can have megabytes.
const PAGE: u64 = 16;
const PURPOSE: &str = "marquee audit line of a store";

const LOCK: &str = "
INSERT INTO record_journals AS r VALUES ($1, 0) ON CONFLICT (id) DO UPDATE SET revision = r.revision RETURNING revision";

/// $4: all rows were written, so they have this release's revision of the read models.
const ADVANCE: &str = "
WITH revised AS (UPDATE record_journals SET revision = $3 WHERE id = $1)
INSERT INTO projected AS p (show_id, seq, free, held, sold, blocked, stated_at_seq, stated_revision)
VALUES ($1, $2, 0, 0, 0, 0, $2, $5)
    ON CONFLICT (show_id) DO UPDATE
   SET seq = $2, stated_at_seq = $2, stated_revision = CASE WHEN $4 THEN $5 ELSE least(p.revision, $5) END";

/// Each projection needs two connections. Without a limit, many could each hold one and wait for the other.
pub(super) struct Permits(Semaphore);

impl Default for Permits {
    fn default() -> Self {
        Self(Semaphore::new(3))
    }
}

/// Projects the entries up to `seq`, which must be committed and in this region's store.
pub(super) async fn up_to(app: &App, journal: RecordsId, seq: u64) -> anyhow::Result<()> {
    let is_there = {
        let client = app.pool.get().await?;
        let select =
            "SELECT FROM projected JOIN record_journals ON id = show_id WHERE show_id = $1 AND seq >= $2";
        let select = client.prepare_cached(select).await?;
        client.query_opt(&select, &[&journal.0, &seq.cast_signed()]).await?.is_some()
    };
    if is_there || seq == 0 { Ok(()) } else { project(app, journal, seq, false).await }
}

/// Replaces all rows of a journal that was projected before.
pub async fn rewrite(app: &App, journal: RecordsId) -> anyhow::Result<()> {
    project(app, journal, 0, true).await
}

async fn project(app: &App, journal: RecordsId, upto: u64, is_rewrite: bool) -> anyhow::Result<()> {
    let _permit = app.state::<Permits>().0.acquire().await?;
    let mut client = app.pool.get().await?;
    let db = client.transaction().await?;
    // A crash loses the rows together with the position, and they are written again.
    db.batch_execute("SET LOCAL synchronous_commit = off").await?;
    let mut revision = db.query_one(LOCK, &[&journal.0]).await?.get::<_, i64>(0).unsigned_abs();
    let position =
        db.query_opt("SELECT seq FROM projected WHERE show_id = $1 FOR UPDATE", &[&journal.0]).await?;
    let position = position.map_or(0, |row| row.get::<_, i64>(0).unsigned_abs());
    let (after, upto) = (if is_rewrite || revision == 0 { 0 } else { position }, upto.max(position));
    if after == upto {
        return Ok(());
    }
    // Without a position, the rows may be those of entries that the store has dropped.
    if after == 0 && revision > 0 {
        tables::clear(app, &db, journal).await?;
        revision = 0;
    }
    let (before, mut last) = (revision, after);
    while last < upto {
        let page = app.engine.store.entries(journal.into(), last, upto.min(last + PAGE)).await?;
        let page: Vec<Decoded> = page.try_collect().await?;
        ensure!(!page.is_empty(), "the journal ends at {last} here, but {upto} is committed");
        for entry in &page {
            write_entry(app, &db, journal, entry, &mut revision).await?;
            last = entry.seq;
        }
    }
    let (seq, number, is_whole) = (upto.cast_signed(), revision.cast_signed(), after == 0);
    db.execute(ADVANCE, &[&journal.0, &seq, &number, &is_whole, &READ_MODELS]).await?;
    db.commit().await?;
    if revision > before || is_whole {
        tables::written(app, journal);
        app.audit_sender.wake();
    }
    Ok(())
}

async fn write_entry(
    app: &App,
    db: &Transaction<'_>,
    journal: RecordsId,
    entry: &Decoded,
    revision: &mut u64,
) -> anyhow::Result<()> {
    for (index, group) in entry.groups.iter().enumerate() {
        for event in &group.events {
            let Event::Stored(store) = event else { continue };
            ensure!(store.after == *revision, "entry {} does not follow revision {revision}", entry.seq);
            tables::write(app, db, journal, &store.records).await?;
            let line = |(n, note): (usize, &AuditNote)| {
                let AuditNote { actor, action, target, before, after, address, region } = note.clone();
                let id = AuditId(audit::event_id(PURPOSE, entry.journal, entry.seq, index, n, group.at));
                Line { id, at: group.at, actor, action, target, before, after, address, region }
            };
            let lines: Vec<Line<String>> = store.audit.iter().enumerate().map(line).collect();
            audit::put_for(db, journal.cinema(), &lines).await?;
            *revision += 1;
        }
    }
    Ok(())
}
