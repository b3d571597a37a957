//! `users.search_terms`. A trigger clears the column with every change of its sources, and [`fill_terms`] computes it.

use common::UserId;
use common::proto::feed::{Customer, DescribedCustomers, FoundCustomers};
use common::search_terms::{self, Terms};
use deadpool_postgres::{GenericClient, Object};
use tokio_postgres::Row;
use uuid::Uuid;

use crate::runtime::db;
use crate::runtime::fault::Result;

const MAX_FOUND: u16 = 5_000;
/// How many accounts whose terms are not computed yet a search reads.
const MAX_WITHOUT_TERMS: u16 = 2_000;
const BATCH: u16 = 500;

/// One statement, so that an account that gets its terms meanwhile is in one of the parts. Only the last has names.
/// Of too many matches it returns the newest, because a guest's account is as old as the booking.
const FIND: &str = "
WITH matching AS MATERIALIZED (SELECT id FROM users WHERE search_terms @> $1::text[])
(SELECT id, NULL::text AS name, NULL::text AS email, NULL::text AS phone FROM matching ORDER BY id DESC LIMIT $2)
UNION ALL
(SELECT user_id, NULL, NULL, NULL FROM corrected_orders WHERE address_key = ANY($1) LIMIT $2)
UNION ALL
(SELECT id, name, email, phone FROM users WHERE search_terms IS NULL AND deleted_at IS NULL ORDER BY id DESC LIMIT $3)";

/// The planner would read the whole table for two frequent words that are rare together.
const BOUNDS: &str = "SET LOCAL enable_seqscan = off; SET LOCAL statement_timeout = '1s'";

fn terms_of(row: &Row) -> Terms {
    search_terms::of_person(row.get("name"), row.get("email"), row.get("phone"))
}

pub async fn describe(db: &impl GenericClient, users: &[UserId]) -> Result<DescribedCustomers> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let sql =
        "SELECT id, name, coalesce(email, ''), coalesce(phone, ''), email_verified, address_corrected_at,
                      deleted_at IS NOT NULL AS is_erased
               FROM users WHERE id = ANY($1)";
    let customer = |row: &Row| Customer {
        user_id: UserId(row.get(0)).to_string(),
        name: row.get(1),
        email: row.get(2),
        phone: row.get(3),
        email_verified: row.get(4),
        corrected_at_micros: row.get::<_, Option<jiff::Timestamp>>(5).map_or(0, |at| at.as_microsecond()),
    };
    let rows = db::rows(db, sql, &[&ids]).await?;
    let (erased, present): (Vec<&Row>, Vec<&Row>) = rows.iter().partition(|row| row.get("is_erased"));
    Ok(DescribedCustomers {
        customers: present.into_iter().map(customer).collect(),
        erased_ids: erased.iter().map(|row| UserId(row.get(0)).to_string()).collect(),
    })
}

/// The accounts that have all terms, and the guests of whose orders one has this corrected address.
pub async fn find(db: &mut Object, terms: &[String]) -> Result<FoundCustomers> {
    let tx = db.transaction().await?;
    let limits = [MAX_FOUND, MAX_WITHOUT_TERMS].map(|most| i64::from(most) + 1);
    let params: &db::Params<'_> = &[&terms, &limits[0], &limits[1]];
    // The primary may be on another continent, so both statements share a round trip, and nothing waits for the rollback.
    let (bounded, rows) = tokio::join!(biased; tx.batch_execute(BOUNDS), db::rows(&tx, FIND, params));
    let rows = bounded.map(|()| rows)??;
    let (unchecked, found): (Vec<&Row>, Vec<&Row>) =
        rows.iter().partition(|row| row.get::<_, Option<&str>>("name").is_some());
    let is_behind = unchecked.len() > usize::from(MAX_WITHOUT_TERMS);
    let wanted: Terms = terms.iter().cloned().collect();
    let matching = unchecked.into_iter().filter(|row| wanted.is_subset(&terms_of(row))).chain(found);
    let mut user_ids: Vec<String> = matching.map(|row| UserId(row.get("id")).to_string()).collect();
    let truncated = is_behind || user_ids.len() > usize::from(MAX_FOUND);
    user_ids.truncate(MAX_FOUND.into());
    Ok(FoundCustomers { user_ids, truncated })
}

/// Computes the terms of some accounts that have none, the newest first. Returns whether there may be more.
pub async fn fill_terms(db: &mut Object) -> Result<bool> {
    let tx = db.transaction().await?;
    // The lock keeps a change or an erasure from passing between reading and writing.
    let sql = "SELECT id, name, email, phone FROM users WHERE search_terms IS NULL AND deleted_at IS NULL
               ORDER BY id DESC LIMIT $1 FOR NO KEY UPDATE SKIP LOCKED";
    let rows = db::rows(&tx, sql, &[&i64::from(BATCH)]).await?;
    if !rows.is_empty() {
        let ids: Vec<Uuid> = rows.iter().map(|row| row.get("id")).collect();
        let terms: Vec<String> = rows.iter().map(|row| Vec::from_iter(terms_of(row)).join(" ")).collect();
        let sql = "UPDATE users u SET search_terms = string_to_array(b.terms, ' ')
                   FROM unnest($1::uuid[], $2::text[]) AS b (id, terms) WHERE u.id = b.id";
        db::run(&tx, sql, &[&ids, &terms]).await?;
    }
    tx.commit().await?;
    Ok(rows.len() == usize::from(BATCH))
}
