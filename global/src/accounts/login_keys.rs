//! The keys by which addresses and usernames are compared without their case. Postgres's `lower()` cannot do that: it
//! leaves `Ö` as it is in the locale C, and turns `I` into `ı` in Turkish.
//!
//! Invariant: no two accounts get the same key. Of those that such a locale has let in side by side, the first gets it, and
//! the others are found by their own spelling.

use common::{Problem, UserId};
use deadpool_postgres::GenericClient;
use tokio_postgres::Row;
use uuid::Uuid;

use crate::runtime::account_rules::login_key;
use crate::runtime::db;
use crate::runtime::fault::{Fault, Result};

/// An account's texts, and the keys that it is to get.
pub struct Logins {
    pub id: Uuid,
    email: String,
    username: String,
    pub email_key: String,
    pub username_key: String,
}

impl Logins {
    pub fn from_row(row: &Row) -> Self {
        let (email, username): (String, String) = (row.get("email"), row.get("username"));
        Self {
            id: row.get("id"),
            email_key: login_key(&email),
            username_key: login_key(&username),
            email,
            username,
        }
    }
}

/// Call it in the transaction that has written an address or a username. Violates the unique index `users_email_key` or
/// `users_username_key` when another account has the key.
pub async fn claim(db: &impl GenericClient, id: UserId) -> Result<()> {
    let sql = "SELECT id, email, username FROM users
               WHERE id = $1 AND (email_key IS NULL OR username_key IS NULL) AND NOT guest AND deleted_at IS NULL";
    match db::row(db, sql, &[&id.0]).await? {
        Some(row) => store(db, &[Logins::from_row(&row)]).await,
        None => Ok(()),
    }
}

/// Skips accounts that have changed in the meantime.
pub async fn store(db: &impl GenericClient, all: &[Logins]) -> Result<()> {
    let sql = "UPDATE users u SET email_key = coalesce(u.email_key, n.email_key),
                                  username_key = coalesce(u.username_key, n.username_key)
               FROM unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::text[])
                    AS n (id, email, username, email_key, username_key)
               WHERE u.id = ANY ($1) AND u.id = n.id AND u.email = n.email AND u.username = n.username";
    let ids: Vec<Uuid> = all.iter().map(|logins| logins.id).collect();
    let column = |field: fn(&Logins) -> &String| all.iter().map(field).collect::<Vec<_>>();
    let (emails, usernames) = (column(|logins| &logins.email), column(|logins| &logins.username));
    let keys = (column(|logins| &logins.email_key), column(|logins| &logins.username_key));
    db::execute(db, sql, &[&ids, &emails, &usernames, &keys.0, &keys.1]).await
}

/// 409 when another account has the email address or the username.
pub fn taken(fault: &Fault) -> Option<Problem> {
    match fault.unique_index()? {
        "users_email" | "users_email_key" => {
            Some(Problem::conflict("email-taken", "there is an account with this email address"))
        }
        "users_username" | "users_username_key" => {
            Some(Problem::conflict("username-taken", "there is an account with this username"))
        }
        _ => None,
    }
}
