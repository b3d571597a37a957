//! Writes the audit log: who did what, when, and from which address. A line is written in the transaction of the change
//! that it records. The table is append-only. `before` and `after` contain no personal data.

use common::{AuditId, CinemaId, CompanyId, UserId};
use deadpool_postgres::GenericClient;
use serde_json::Value;

use super::client::Client;
use super::db;
use super::fault::Result;

/// A line to write.
pub struct Entry<'a> {
    /// `None`: the system itself, or a person without an account.
    pub actor: Option<UserId>,
    pub action: &'static str,
    pub target: String,
    pub before: Option<Value>,
    pub after: Option<Value>,
    pub address: &'a str,
}

impl Entry<'_> {
    pub fn by_system(action: &'static str, target: impl ToString) -> Self {
        Self { actor: None, action, target: target.to_string(), before: None, after: None, address: "" }
    }

    pub fn before(self, value: impl Into<Option<Value>>) -> Self {
        Self { before: value.into(), ..self }
    }

    pub fn after(self, value: impl Into<Option<Value>>) -> Self {
        Self { after: value.into(), ..self }
    }
}

impl Client {
    pub fn audit_entry(
        &self,
        actor: Option<UserId>,
        action: &'static str,
        target: impl ToString,
    ) -> Entry<'_> {
        Entry { actor, address: &self.address, ..Entry::by_system(action, target) }
    }
}

/// Writes a line that only readers of the whole log see.
pub async fn write(db: &impl GenericClient, entry: Entry<'_>) -> Result<()> {
    insert(db, AuditId::new(), entry).await
}

/// Writes a line that the owners of the company, if any, see too. So it must contain nothing of other companies.
pub async fn write_for(
    db: &impl GenericClient,
    company: impl Into<Option<CompanyId>>,
    entry: Entry<'_>,
) -> Result<()> {
    match company.into() {
        Some(company) => write_at(db, company, None, entry).await,
        None => write(db, entry).await,
    }
}

/// As [`write_for`]. With a cinema, its managers see the line too.
pub async fn write_at(
    db: &impl GenericClient,
    company: CompanyId,
    cinema: Option<CinemaId>,
    entry: Entry<'_>,
) -> Result<()> {
    let id = AuditId::new();
    insert(db, id, entry).await?;
    let sql = "INSERT INTO audit_places (line_id, company_id, cinema_id) VALUES ($1, $2, $3)";
    db::execute(db, sql, &[&id.0, &company.0, &cinema.map(|cinema| cinema.0)]).await
}

async fn insert(db: &impl GenericClient, AuditId(id): AuditId, entry: Entry<'_>) -> Result<()> {
    let sql = "INSERT INTO audit (id, actor, action, target, before, after, address)
               VALUES ($1, $2, $3, $4, $5, $6, $7)";
    let actor = entry.actor.map(|a| a.0);
    let params: &db::Params<'_> =
        &[&id, &actor, &entry.action, &entry.target, &entry.before, &entry.after, &entry.address];
    db::execute(db, sql, params).await
}
