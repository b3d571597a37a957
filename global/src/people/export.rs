//! What this service stores about a person's accounts. The gateway adds what the regions store.

use common::authz::Claims;
use common::{CompanyId, Problem, SessionId, UserId, data_grant};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use uuid::Uuid;

use crate::accounts::{self, User};
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;

const MAX_GUESTS: usize = 2_000;
const MAX_EVENTS: u16 = 20_000;

#[derive(Serialize, utoipa::ToSchema)]
pub struct StoredSession {
    id: SessionId,
    device: String,
    address: String,
    created_at: Timestamp,
    last_seen_at: Timestamp,
    ended_at: Option<Timestamp>,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct AccountEvent {
    at: Timestamp,
    action: String,
    address: String,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct StoredInvitation {
    company_id: CompanyId,
    sent_at: Timestamp,
    expires_at: Timestamp,
}

fn too_much(what: &str) -> Problem {
    Problem::wrong_state("too-much-data", format!("there are too many {what} for one file"))
}

fn ids(accounts: &[UserId]) -> Vec<Uuid> {
    accounts.iter().map(|account| account.0).collect()
}

/// Oldest first.
pub async fn guests(db: &impl GenericClient, guests: &[UserId]) -> Result<Vec<User>> {
    if guests.len() > MAX_GUESTS {
        return Err(too_much("guests").into());
    }
    let mut found: Vec<User> =
        accounts::store::find_all(db, guests).await?.into_iter().map(|guest| guest.user).collect();
    found.sort_by_key(|guest| (guest.created_at, guest.id));
    Ok(found)
}

pub async fn sessions(db: &impl GenericClient, accounts: &[UserId]) -> Result<Vec<StoredSession>> {
    let sql = "SELECT id, device, address, created_at, last_seen_at, ended_at FROM sessions
               WHERE user_id = ANY ($1) ORDER BY id";
    let session = |row: &Row| StoredSession {
        id: SessionId(row.get("id")),
        device: row.get("device"),
        address: row.get("address"),
        created_at: row.get("created_at"),
        last_seen_at: row.get("last_seen_at"),
        ended_at: row.get("ended_at"),
    };
    Ok(db::rows(db, sql, &[&ids(accounts)]).await?.iter().map(session).collect())
}

pub async fn events(db: &impl GenericClient, accounts: &[UserId]) -> Result<Vec<AccountEvent>> {
    let sql = "SELECT at, action, address FROM audit
               WHERE actor = ANY ($1) AND (target = ANY ($2) OR action LIKE 'session.%') ORDER BY id LIMIT $3";
    let targets: Vec<String> = accounts.iter().map(UserId::to_string).collect();
    let rows = db::rows(db, sql, &[&ids(accounts), &targets, &(i64::from(MAX_EVENTS) + 1)]).await?;
    if rows.len() > usize::from(MAX_EVENTS) {
        return Err(too_much("events").into());
    }
    Ok(rows
        .iter()
        .map(|row| AccountEvent { at: row.get(0), action: row.get(1), address: row.get(2) })
        .collect())
}

pub async fn invitations(db: &impl GenericClient, address: &str) -> Result<Vec<StoredInvitation>> {
    let sql = "SELECT company_id, sent_at, expires_at FROM invitations WHERE email_key = $1 ORDER BY id";
    let invitation = |row: &Row| StoredInvitation {
        company_id: CompanyId(row.get(0)),
        sent_at: row.get(1),
        expires_at: row.get(2),
    };
    Ok(db::rows(db, sql, &[&login_key(address)]).await?.iter().map(invitation).collect())
}

/// They let `reader` read what the regions store about these accounts.
pub fn grants(app: &App, reader: &Claims, accounts: &[UserId]) -> Result<Vec<String>> {
    let grants: Option<Vec<String>> = accounts
        .chunks(data_grant::MAX_ACCOUNTS)
        .map(|part| data_grant::seal(&app.month_keys, reader, part))
        .collect();
    Ok(grants
        .ok_or_else(|| Problem::unavailable("starting", "the month keys are not loaded yet; try again", 1))?)
}
