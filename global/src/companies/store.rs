//! Companies in Postgres. Writers hold the feed's lock.

use common::CompanyId;
use common::proto::feed as proto;
use deadpool_postgres::GenericClient;
use tokio_postgres::Row;
use uuid::Uuid;

use super::{Company, Facts, MAX_COMPANIES};
use crate::runtime::db;
use crate::runtime::fault::Result;

const COLUMNS: &str =
    "id, name, legal_name, address, tax_number, contact_email, requires_second_factor, created_at, version";

fn from_row(row: &Row) -> Company {
    Company {
        id: CompanyId(row.get("id")),
        facts: Facts {
            name: row.get("name"),
            legal_name: row.get("legal_name"),
            address: row.get("address"),
            tax_number: row.get("tax_number"),
            contact_email: row.get("contact_email"),
            requires_second_factor: row.get("requires_second_factor"),
        },
        created_at: row.get("created_at"),
        version: row.get("version"),
    }
}

pub async fn find(db: &impl GenericClient, id: CompanyId) -> Result<Option<Company>> {
    let sql = format!("SELECT {COLUMNS} FROM companies WHERE id = $1");
    Ok(db::row(db, &sql, &[&id.0]).await?.as_ref().map(from_row))
}

pub async fn ids(db: &impl GenericClient) -> Result<Vec<CompanyId>> {
    Ok(db::rows(db, "SELECT id FROM companies", &[]).await?.iter().map(|row| CompanyId(row.get(0))).collect())
}

/// In the order of their ids. `only`: `None` for all companies.
pub async fn list(
    db: &impl GenericClient,
    only: Option<&[CompanyId]>,
    after: Option<CompanyId>,
    limit: i64,
) -> Result<Vec<Company>> {
    let sql = format!(
        "SELECT {COLUMNS} FROM companies
         WHERE ($1::uuid[] IS NULL OR id = ANY ($1)) AND ($2::uuid IS NULL OR id > $2) ORDER BY id LIMIT $3"
    );
    let only: Option<Vec<Uuid>> = only.map(|ids| ids.iter().map(|id| id.0).collect());
    Ok(db::rows(db, &sql, &[&only, &after.map(|id| id.0), &limit]).await?.iter().map(from_row).collect())
}

pub async fn has_room(db: &impl GenericClient) -> Result<bool> {
    Ok(db::one(db, "SELECT count(*) < $1 FROM companies", &[&MAX_COMPANIES]).await?.get(0))
}

/// Creates the company, or gives it these facts and its next version.
pub async fn put(db: &impl GenericClient, id: CompanyId, facts: &Facts) -> Result<Company> {
    let sql = format!(
        "INSERT INTO companies AS c (id, name, legal_name, address, tax_number, contact_email, requires_second_factor)
         VALUES ($1, $2, $3, $4, $5, $6, $7)
         ON CONFLICT (id) DO UPDATE SET name = $2, legal_name = $3, address = $4, tax_number = $5, contact_email = $6,
                                        requires_second_factor = $7, version = c.version + 1
         RETURNING {COLUMNS}"
    );
    let Facts { name, legal_name, address, tax_number, contact_email, requires_second_factor } = facts;
    let params: &db::Params<'_> =
        &[&id.0, name, legal_name, address, tax_number, contact_email, requires_second_factor];
    Ok(from_row(&db::one(db, &sql, params).await?))
}

pub fn into_feed(company: Company) -> proto::Company {
    let Facts { name, legal_name, address, tax_number, contact_email, .. } = company.facts;
    proto::Company {
        company_id: company.id.to_string(),
        name,
        legal_name,
        address,
        tax_number,
        contact_email,
    }
}

pub async fn all_for_feed(db: &impl GenericClient, version: i64) -> Result<proto::CompanySet> {
    let companies = list(db, None, None, MAX_COMPANIES).await?;
    Ok(proto::CompanySet { version, companies: companies.into_iter().map(into_feed).collect() })
}
