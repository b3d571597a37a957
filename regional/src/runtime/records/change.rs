//! Changes an owner's records: learn the journal's revision, read the tables, decide, and store after that revision. If
//! another change came between, the decision is made again.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use common::backoff::Backoff;
use common::{CinemaId, Problem, RecordsId};
use domain::records::Record as Stored;
use serde_json::Value;
use tokio::sync::OwnedMutexGuard;

use super::{Owner, Record, are_replicated, home_of};
use crate::legacy::records::{adoption, direct};
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::journals::tables::{self, Rejection};
use crate::runtime::journals::{self, Outcome};
use crate::runtime::record_kinds::encode;

/// Changes in one process take turns, so only other processes cause conflicts.
const ATTEMPTS: u32 = 8;
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(10), Duration::from_millis(400)).jitter(0.5);
/// How long a change waits for its turn.
const PATIENCE: Duration = Duration::from_secs(10);

type Encode = Box<dyn Fn(&Owner) -> serde_json::Result<Stored> + Send + Sync>;

/// The records and audit lines that a decision stores, all or none.
#[derive(Default)]
#[must_use]
pub struct Change {
    records: Vec<Encode>,
    lines: Vec<Line>,
}

impl Change {
    pub fn put<R: Record>(mut self, record: R) -> Self {
        self.records.push(Box::new(move |owner| encode(&record, owner)));
        self
    }

    pub fn delete<R: Record>(mut self, key: String) -> Self {
        let deletion = Stored { kind: R::KIND.into(), key, value: Value::Null };
        self.records.push(Box::new(move |_| Ok(deletion.clone())));
        self
    }

    pub fn audit(mut self, line: Line) -> Self {
        self.lines.push(line);
        self
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.records.is_empty() && self.lines.is_empty()
    }

    pub(crate) fn encoded(self, owner: &Owner) -> Result<(Vec<Stored>, Vec<Line>), Problem> {
        let records: serde_json::Result<_> = self.records.iter().map(|encode| encode(owner)).collect();
        Ok((records.map_err(Problem::internal)?, self.lines))
    }
}

/// The locks of the journals that this process is changing.
#[derive(Default)]
pub(crate) struct Turns(Mutex<HashMap<RecordsId, Weak<tokio::sync::Mutex<()>>>>);

impl Turns {
    pub(crate) async fn take(&self, journal: RecordsId) -> Result<OwnedMutexGuard<()>, Problem> {
        tokio::time::timeout(PATIENCE, self.lock_of(journal).lock_owned()).await.map_err(|_| busy())
    }

    fn lock_of(&self, journal: RecordsId) -> Arc<tokio::sync::Mutex<()>> {
        let mut locks = self.0.lock().expect("no code panics while holding it");
        locks.retain(|_, lock| lock.strong_count() > 0);
        let lock = locks.get(&journal).and_then(Weak::upgrade).unwrap_or_default();
        locks.insert(journal, Arc::downgrade(&lock));
        lock
    }
}

pub(crate) fn busy() -> Problem {
    Problem::unavailable("cinema-unavailable", "other changes are under way; repeat the request", 1)
}

/// Stores what `decide` returns, and waits until the local tables have it. `decide` reads the tables, which are current, and
/// may run several times. The caller must hold no database connection.
pub async fn change<T: Send, F>(
    app: &App,
    owner: impl Into<Owner>,
    decide: impl Fn() -> F + Send + Sync,
) -> Result<T, Problem>
where
    F: Future<Output = Result<(Change, T), Problem>> + Send,
{
    let owner: Owner = owner.into();
    home_of(app, owner.home_tag(), "cinema")?;
    let _turn = app.state::<Turns>().take(owner.journal()).await?;
    for attempt in 1..=ATTEMPTS {
        let result = match are_replicated(app) {
            true => through_journal(app, &owner, &decide).await,
            false => direct::change(app, &owner, &decide).await,
        };
        match result {
            Ok(value) => return Ok(value),
            Err(Rejection::Failed(problem)) => return Err(problem),
            Err(Rejection::Conflict) => tokio::time::sleep(BACKOFF.pause(attempt)).await,
        }
    }
    Err(busy())
}

/// Stores the first records of a new cinema of this region.
pub async fn create(app: &App, cinema: CinemaId, first: Change) -> Result<(), Problem> {
    let owner = Owner::Cinema(cinema);
    let (mut records, lines) = first.encoded(&owner)?;
    let result = if are_replicated(app) {
        records.push(tables::completion());
        store(app, owner.journal(), 0, records, lines).await
    } else {
        direct::create(app, &owner, &records, &lines).await
    };
    result.map_err(|rejection| match rejection {
        Rejection::Failed(problem) => problem,
        Rejection::Conflict => busy(),
    })
}

async fn through_journal<T, F>(app: &App, owner: &Owner, decide: &impl Fn() -> F) -> Result<T, Rejection>
where
    F: Future<Output = Result<(Change, T), Problem>>,
{
    let revision = adoption::completed(app, owner).await?;
    let (change, value) = decide().await?;
    if !change.is_empty() {
        let (records, lines) = change.encoded(owner)?;
        store(app, owner.journal(), revision, records, lines).await?;
    }
    Ok(value)
}

async fn store(
    app: &App,
    journal: RecordsId,
    after: u64,
    records: Vec<Stored>,
    lines: Vec<Line>,
) -> Result<(), Rejection> {
    tables::rehearse(app, journal, &records).await?;
    match journals::store(app, journal, after, records, lines).await? {
        Outcome::Stored => Ok(()),
        Outcome::Conflict => Err(Rejection::Conflict),
    }
}
