//! Journals of records, from any region: learn the revision, store after it, and get the records into the local tables. What
//! the records mean is up to the features, which state their `record_kinds`.
//!
//! A request that waits for the tables writes them itself, so it depends on no task and on no pause for sales.

mod calls;
mod follow;
mod project;
pub(crate) mod tables;
#[cfg(test)]
mod tests;

use std::fmt::Display;
use std::time::Duration;

use common::{JournalId, JournalKind, Problem, RecordsId, ShowId};
use deadpool_postgres::GenericClient;
use domain::records::{AuditNote, Record, Store, StoreId, StoreOutcome};
pub use domain::versions::RECORDS as VERSION;
use engine::leaders::{LeaderError, Position};
use futures::future::BoxFuture;

use self::calls::{ReadRevision, StoreRecords};
pub use self::project::rewrite;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::feature::Feature;
use crate::runtime::forward;

pub const FEATURE: Feature = Feature {
    calls: &[forward::route::<ReadRevision>(), forward::route::<StoreRecords>()],
    state: |states| {
        states.add(project::Permits::default());
        #[cfg(any(test, feature = "testing"))]
        states.add(WithoutRegistry::default());
    },
    tasks: follow::start,
    ..Feature::NONE
};

/// How long a request waits for a committed entry to reach this region's store and tables.
const PATIENCE: Duration = Duration::from_secs(6);
const POLL: Duration = Duration::from_millis(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Stored,
    /// The journal was at another revision, and nothing was stored.
    Conflict,
}

/// Returns the journal's latest revision, once the local tables have it or a later one. 0 if there is no such journal. The
/// caller must hold no database connection.
pub fn catch_up(app: &App, journal: RecordsId) -> BoxFuture<'_, Result<u64, Problem>> {
    Box::pin(async move {
        #[cfg(any(test, feature = "testing"))]
        WithoutRegistry::note(app, journal.into());
        let revision = match forward::call(app, journal, &ReadRevision).await {
            Ok(revision) => revision,
            Err(LeaderError::NoJournal) => return Ok(0),
            Err(error) => return Err(unavailable(journal, error)),
        };
        reach(app, journal, revision.at).await.map_err(|error| unavailable(journal, format!("{error:#}")))?;
        Ok(revision.number)
    })
}

/// Stores records and their audit lines if the journal is at revision `after`, and waits for the local tables. The first store
/// creates the journal. The caller must hold no database connection.
pub fn store(
    app: &App,
    journal: RecordsId,
    after: u64,
    records: Vec<Record>,
    lines: Vec<Line>,
) -> BoxFuture<'_, Result<Outcome, Problem>> {
    Box::pin(async move {
        app.require_version(VERSION)?;
        let store = Store {
            id: StoreId(rand::random()),
            after,
            records,
            audit: lines.into_iter().map(note).collect(),
        };
        store.check().map_err(|why| Problem::invalid("request", why))?;
        if after == 0 {
            register(app, journal.into()).await?;
        }
        let (outcome, revision) = match forward::call(app, journal, &StoreRecords(store)).await {
            Ok(reply) => reply,
            Err(LeaderError::NoJournal) => return Ok(Outcome::Conflict),
            Err(error) => return Err(error.into()),
        };
        // The outcome is final, whether or not the tables have it yet.
        if let Err(error) = reach(app, journal, revision.at).await {
            tracing::warn!(%journal, error = %format!("{error:#}"), "the tables lack stored records");
        }
        match outcome {
            StoreOutcome::Stored => Ok(Outcome::Stored),
            StoreOutcome::Conflict => Ok(Outcome::Conflict),
            StoreOutcome::Forgotten => Err(Problem::outcome_unknown()),
        }
    })
}

/// The revision that this region's tables have. 0: none.
pub async fn local_revision(
    client: &impl GenericClient,
    journal: RecordsId,
) -> Result<u64, tokio_postgres::Error> {
    let select = client.prepare_cached("SELECT revision FROM record_journals WHERE id = $1").await?;
    Ok(client.query_opt(&select, &[&journal.0]).await?.map_or(0, |row| row.get::<_, i64>(0).unsigned_abs()))
}

/// For the tasks that go through all journals of a store.
#[derive(Default)]
pub struct ByKind {
    pub shows: Vec<ShowId>,
    pub records: Vec<RecordsId>,
    pub others: Vec<JournalId>,
}

impl ByKind {
    pub fn of(journals: impl IntoIterator<Item = JournalId>) -> Self {
        let mut sorted = Self::default();
        for journal in journals {
            match journal.kind() {
                JournalKind::Show(id) => sorted.shows.push(id),
                JournalKind::Records(id) => sorted.records.push(id),
                JournalKind::Day(_) | JournalKind::Book(_) => sorted.others.push(journal),
            }
        }
        sorted
    }
}

fn note(Line { actor, action, target, before, after, address, region, .. }: Line) -> AuditNote {
    AuditNote { actor, action: action.into(), target, before, after, address, region }
}

/// Makes a journal known to the registry, unless it is.
pub(crate) async fn register(app: &App, journal: JournalId) -> Result<(), Problem> {
    #[cfg(any(test, feature = "testing"))]
    WithoutRegistry::note(app, journal);
    if app.view.journal(journal).is_none() {
        let home = app.home_region(journal).ok_or_else(|| Problem::not_found("cinema"))?;
        let record = app.registry.create_journal(journal, &home).await;
        app.view.note(record.map_err(|error| unavailable(journal, error))?);
    }
    Ok(())
}

/// Waits until this region's store has a committed entry, and projects the journal up to it. The store's own committed mark
/// arrives later, or never if the leader is lost.
async fn reach(app: &App, journal: RecordsId, at: Position) -> anyhow::Result<()> {
    let reached = async {
        while app.engine.store.hash_of(journal.into(), at.seq, at.ballot).await?.is_none() {
            tokio::time::sleep(POLL).await;
        }
        // In a task, so that a long journal is finished even if each request gives up before.
        let app = app.clone();
        tokio::spawn(async move { project::up_to(&app, journal, at.seq).await }).await?
    };
    tokio::time::timeout(PATIENCE, reached).await?
}

fn unavailable(journal: impl Display, error: impl Display) -> Problem {
    tracing::warn!(%journal, %error, "cannot reach a journal of records");
    Problem::unavailable("cinema-unavailable", "this cannot be changed at the moment; repeat the request", 2)
}

/// Makes this region the owner and only replica of every journal of records that it does not know.
#[cfg(any(test, feature = "testing"))]
pub fn without_registry(app: &App) {
    let _ = app.state::<WithoutRegistry>().0.set(());
}

#[cfg(any(test, feature = "testing"))]
#[derive(Default)]
pub(crate) struct WithoutRegistry(std::sync::OnceLock<()>);

#[cfg(any(test, feature = "testing"))]
impl WithoutRegistry {
    pub(crate) fn note(app: &App, journal: JournalId) {
        if app.state::<Self>().0.get().is_some() && app.view.journal(journal).is_none() {
            engine::testing::owned_by(&app.engine, journal, app.region().as_str(), 1);
        }
    }
}
