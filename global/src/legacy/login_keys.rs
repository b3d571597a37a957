//! Gives login keys to the accounts of releases that stored none.

use deadpool_postgres::GenericClient;
use uuid::Uuid;

use crate::accounts::login_keys::{Logins, store};
use crate::runtime::db;
use crate::runtime::fault::Result;

/// Accounts in one statement of [`fill`].
const BATCH: i64 = 1_000;

/// Computes the keys of accounts that an earlier release has written. Not for use in a transaction.
pub async fn fill(db: &impl GenericClient) -> Result<()> {
    let sql = "SELECT id, email, username FROM users
               WHERE id > $1 AND (email_key IS NULL OR username_key IS NULL) AND NOT guest AND deleted_at IS NULL
               ORDER BY id LIMIT $2";
    let mut after = Uuid::nil();
    loop {
        let batch: Vec<Logins> =
            db::rows(db, sql, &[&after, &BATCH]).await?.iter().map(Logins::from_row).collect();
        let Some(last) = batch.last() else { return Ok(()) };
        after = last.id;
        // It fails if a key is taken, or in a deadlock with another process that does the same.
        if store(db, &batch).await.is_err() {
            for logins in batch {
                store_beside_others(db, logins).await?;
            }
        }
    }
}

/// In place of a key that is taken, the account gets one that no login has, because it contains capitals.
async fn store_beside_others(db: &impl GenericClient, mut logins: Logins) -> Result<()> {
    let unused = format!("TAKEN {}", logins.id);
    loop {
        let Err(fault) = store(db, std::slice::from_ref(&logins)).await else { return Ok(()) };
        match fault.unique_index() {
            Some("users_email_key") if logins.email_key != unused => logins.email_key.clone_from(&unused),
            Some("users_username_key") if logins.username_key != unused => {
                logins.username_key.clone_from(&unused)
            }
            _ => return Err(fault),
        }
    }
}
