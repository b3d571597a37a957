//! Writes a change straight to the home region's tables, while processes of release 2 may read and write them too.
//!
//! Invariant: a change holds the owner's row of `direct_writes` from before its decision until its commit. So once
//! [`close`] returns, no direct change of that owner is under way or will follow.

use common::{Problem, RecordsId};
use deadpool_postgres::Transaction;
use domain::records::Record as Stored;
use tokio::sync::Semaphore;
use tokio_postgres::IsolationLevel;

use super::adoption;
use crate::runtime::app::App;
use crate::runtime::audit::{self, Line};
use crate::runtime::journals;
use crate::runtime::journals::tables::{self, Rejection};
use crate::runtime::records::{Change, Owner};

const LOCK: &str = "
INSERT INTO direct_writes AS d (journal, is_closed) VALUES ($1, false)
    ON CONFLICT (journal) DO UPDATE SET is_closed = false WHERE NOT d.is_closed";

const CLOSE: &str = "
INSERT INTO direct_writes (journal, is_closed) VALUES ($1, true) ON CONFLICT (journal) DO UPDATE SET is_closed = true";

/// A change holds one connection while its decision takes another. The smallest pool has four.
pub struct Permits(Semaphore);

impl Default for Permits {
    fn default() -> Self {
        Self(Semaphore::new(2))
    }
}

pub async fn change<T, F>(app: &App, owner: &Owner, decide: &impl Fn() -> F) -> Result<T, Rejection>
where
    F: Future<Output = Result<(Change, T), Problem>>,
{
    adoption::require_rows(app, owner).await?;
    let _permit = app.state::<Permits>().0.acquire().await.map_err(Problem::internal)?;
    let mut client = app.db().await?;
    // Release 2 does not take the lock. At this level Postgres refuses to overwrite what it has written since.
    let transaction =
        client.build_transaction().isolation_level(IsolationLevel::RepeatableRead).start().await?;
    if transaction.execute(LOCK, &[&owner.journal().0]).await? == 0 {
        // Another process has learned the new platform version first.
        return Err(Rejection::Conflict);
    }
    // A process that has just started may not know the version yet, and a journal that began with its cinema closed nothing.
    if journals::local_revision(&transaction, owner.journal()).await? > 0
        || app.view.journal(owner.journal().into()).is_some()
    {
        return Err(Rejection::Conflict);
    }
    let (change, value) = decide().await?;
    if !change.is_empty() {
        let (records, lines) = change.encoded(owner)?;
        commit(app, transaction, owner.journal(), &records, &lines).await?;
    }
    Ok(value)
}

/// Needs no lock, because nothing knows the new owner before the commit.
pub async fn create(app: &App, owner: &Owner, records: &[Stored], lines: &[Line]) -> Result<(), Rejection> {
    let mut client = app.db().await?;
    commit(app, client.transaction().await?, owner.journal(), records, lines).await
}

async fn commit(
    app: &App,
    transaction: Transaction<'_>,
    journal: RecordsId,
    records: &[Stored],
    lines: &[Line],
) -> Result<(), Rejection> {
    tables::write(app, &transaction, journal, records).await?;
    audit::put(&transaction, lines).await?;
    transaction.commit().await?;
    app.audit_sender.wake();
    tables::written(app, journal);
    Ok(())
}

/// Waits for the owner's direct changes, and prevents further ones.
pub async fn close(app: &App, journal: RecordsId) -> Result<(), Rejection> {
    app.db().await?.execute(CLOSE, &[&journal.0]).await?;
    Ok(())
}
