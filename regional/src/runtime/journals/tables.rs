//! Writes records to the tables of their kinds, for the projector and for the direct path.

use anyhow::Context;
use common::{Problem, RecordsId};
use deadpool_postgres::{GenericClient, Transaction};
use domain::records::Record as Stored;
use serde_json::Value;
use tokio_postgres::error::SqlState;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::record_kinds::{Kinds, Owner, Tables};

const COMPLETE: &str = "complete";

/// The record after which a journal has all data of its owner.
pub fn completion() -> Stored {
    Stored { kind: COMPLETE.into(), key: "journal".into(), value: Value::Bool(true) }
}

pub async fn is_complete(
    client: &impl GenericClient,
    journal: RecordsId,
) -> Result<bool, tokio_postgres::Error> {
    let select = client.prepare_cached("SELECT FROM complete_journals WHERE journal = $1").await?;
    Ok(client.query_opt(&select, &[&journal.0]).await?.is_some())
}

fn owner_of(app: &App, journal: RecordsId) -> anyhow::Result<Owner> {
    if let Some(cinema) = journal.cinema() {
        return Ok(Owner::Cinema(cinema));
    }
    app.home_region(journal)
        .map(Owner::Region)
        .with_context(|| format!("the region of {journal} is not known yet"))
}

/// Writes the records of one store, in their order.
pub async fn write(
    app: &App,
    db: &Transaction<'_>,
    journal: RecordsId,
    records: &[Stored],
) -> anyhow::Result<()> {
    let owner = owner_of(app, journal)?;
    let tables = Tables { db, owner: &owner, is_home: owner.is_home(app.region()) };
    let kinds = app.state::<Kinds>().of(&owner);
    for record in records {
        if record.kind == COMPLETE {
            let insert = "INSERT INTO complete_journals (journal) VALUES ($1) ON CONFLICT DO NOTHING";
            db.execute(insert, &[&journal.0]).await?;
            continue;
        }
        let kind = kinds.iter().find(|kind| kind.name == record.kind);
        let kind = kind.with_context(|| format!("{journal} has the unknown record `{}`", record.kind))?;
        (kind.apply)(&tables, record).await?;
    }
    Ok(())
}

/// Deletes the rows that the journal's records have written, before they are written again.
pub async fn clear(app: &App, db: &Transaction<'_>, journal: RecordsId) -> anyhow::Result<()> {
    let owner = owner_of(app, journal)?;
    let tables = Tables { db, owner: &owner, is_home: owner.is_home(app.region()) };
    let was_complete =
        db.execute("DELETE FROM complete_journals WHERE journal = $1", &[&journal.0]).await? > 0;
    // Until its adoption ends, the home region has the only copy of some rows.
    if was_complete || !tables.is_home {
        for kind in app.state::<Kinds>().of(&owner).into_iter().rev() {
            (kind.clear)(&tables).await?;
        }
    }
    Ok(())
}

/// Called after records were committed to the tables.
pub fn written(app: &App, journal: RecordsId) {
    if journal.cinema().is_some() {
        app.corrections_due.wake();
    }
}

/// Why the tables did not take a change.
pub enum Rejection {
    /// Another change came between. Decide again.
    Conflict,
    Failed(Problem),
}

impl From<Problem> for Rejection {
    fn from(problem: Problem) -> Self {
        Self::Failed(problem)
    }
}

impl From<tokio_postgres::Error> for Rejection {
    fn from(error: tokio_postgres::Error) -> Self {
        let conflicts = [
            SqlState::T_R_SERIALIZATION_FAILURE,
            SqlState::T_R_DEADLOCK_DETECTED,
            SqlState::UNIQUE_VIOLATION,
        ];
        match error.code() {
            Some(code) if conflicts.contains(code) => Self::Conflict,
            _ => Self::Failed(db_failed(error)),
        }
    }
}

impl From<anyhow::Error> for Rejection {
    fn from(error: anyhow::Error) -> Self {
        error.downcast::<tokio_postgres::Error>().map_or_else(|other| db_failed(other).into(), Self::from)
    }
}

/// Writes the records and takes them back. One that the tables reject must not enter the journal, where it would stop the
/// owner's read models in every region.
pub async fn rehearse(app: &App, journal: RecordsId, records: &[Stored]) -> Result<(), Rejection> {
    let mut client = app.db().await?;
    let transaction = client.transaction().await?;
    write(app, &transaction, journal, records).await?;
    Ok(transaction.rollback().await?)
}
