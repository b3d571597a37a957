//! The tokens in mails. A token is valid once, for a limited time, and for the address it was sent to. Only its
//! hash is stored.
//!
//! A token is not random but derived from the mail's id and the master key: a mail that is sent again contains
//! the same token, although no database ever stored it.

use common::seal::SealingKey;
use common::{Problem, UserId};
use data_encoding::BASE64URL_NOPAD;
use deadpool_postgres::GenericClient;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::runtime::account_rules::login_key;
use crate::runtime::db;
use crate::runtime::fault::Result;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Verify,
    Reset,
    /// Opens the tickets of a guest, and may be used repeatedly.
    Tickets,
}

impl Purpose {
    fn as_str(self) -> &'static str {
        match self {
            Self::Verify => "verify",
            Self::Reset => "reset",
            Self::Tickets => "tickets",
        }
    }

    pub fn lifetime_secs(self) -> i32 {
        match self {
            Self::Verify => 24 * 3600,
            Self::Reset => 30 * 60,
            // Shows go on sale many months ahead.
            Self::Tickets => 400 * 86_400,
        }
    }
}

pub fn derive(key: &SealingKey, purpose: Purpose, mail: Uuid) -> String {
    derive_for(key, purpose.as_str(), mail)
}

/// Also for tokens that belong to no account, and whose hashes are stored elsewhere.
pub fn derive_for(key: &SealingKey, purpose: &str, mail: Uuid) -> String {
    let secret = key.derive(&format!("mail-token/{purpose}"), mail.as_bytes());
    format!("mt_{}", BASE64URL_NOPAD.encode(&secret))
}

pub fn hash(token: &str) -> Vec<u8> {
    Sha256::digest(token.as_bytes()).to_vec()
}

/// Makes the token valid from now on; a used token stays used.
pub async fn activate(
    db: &impl GenericClient,
    token: &str,
    purpose: Purpose,
    user: UserId,
    address: &str,
) -> Result<()> {
    let sql = "INSERT INTO mail_tokens (hash, user_id, purpose, address, expires_at)
               VALUES ($1, $2, $3, $4, now() + make_interval(secs => $5))
               ON CONFLICT (hash) DO UPDATE SET expires_at = excluded.expires_at";
    let secs = f64::from(purpose.lifetime_secs());
    db::execute(db, sql, &[&hash(token), &user.0, &purpose.as_str(), &address, &secs]).await
}

/// Adds a token to the user's others for the purpose, of which there must be one. It does not outlive them, so requests
/// for more tokens do not extend how long data are kept.
pub async fn add(
    db: &impl GenericClient,
    token: &str,
    purpose: Purpose,
    user: UserId,
    address: &str,
) -> Result<()> {
    let sql = "INSERT INTO mail_tokens (hash, user_id, purpose, address, expires_at)
               SELECT $1::bytea, $2::uuid, $3::text, $4::text, max(expires_at) FROM mail_tokens WHERE user_id = $2 AND purpose = $3
               ON CONFLICT (hash) DO NOTHING";
    db::execute(db, sql, &[&hash(token), &user.0, &purpose.as_str(), &address]).await
}

/// Whether another unused token was sent to the same address within the last minute.
pub async fn recently_sent(
    db: &impl GenericClient,
    token: &str,
    purpose: Purpose,
    user: UserId,
    address: &str,
) -> Result<bool> {
    let sql = "SELECT 1 FROM mail_tokens WHERE user_id = $1 AND purpose = $2 AND hash <> $3 AND address = $4
               AND used_at IS NULL AND created_at > now() - interval '1 minute' LIMIT 1";
    Ok(db::row(db, sql, &[&user.0, &purpose.as_str(), &hash(token), &address]).await?.is_some())
}

/// The owner of a valid token whose account still has the address.
pub async fn owner(db: &impl GenericClient, token: &str, purpose: Purpose) -> Result<Option<UserId>> {
    let sql = "SELECT t.user_id, u.email, t.address FROM mail_tokens t JOIN users u ON u.id = t.user_id
               WHERE t.hash = $1 AND t.purpose = $2 AND t.used_at IS NULL AND t.expires_at > now()
                 AND u.deleted_at IS NULL";
    let row = db::row(db, sql, &[&hash(token), &purpose.as_str()]).await?;
    Ok(row.filter(|row| login_key(row.get(1)) == login_key(row.get(2))).map(|row| UserId(row.get(0))))
}

/// Uses the token, and invalidates the owner's other tokens for this purpose. Returns `None` for an invalid
/// token; of several concurrent uses one succeeds.
pub async fn spend(db: &impl GenericClient, token: &str, purpose: Purpose) -> Result<Option<UserId>> {
    let Some(user) = owner(db, token, purpose).await? else { return Ok(None) };
    let sql = "UPDATE mail_tokens SET used_at = now() WHERE hash = $1 AND used_at IS NULL";
    if db::run(db, sql, &[&hash(token)]).await? == 0 {
        return Ok(None);
    }
    let sql =
        "UPDATE mail_tokens SET used_at = now() WHERE user_id = $1 AND purpose = $2 AND used_at IS NULL";
    db::run(db, sql, &[&user.0, &purpose.as_str()]).await?;
    Ok(Some(user))
}

/// Deletes tokens five days after they expired: by then their mails are no longer retried.
pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    db::run(db, "DELETE FROM mail_tokens WHERE expires_at < now() - interval '5 days'", &[]).await
}

/// 422 for a token that is unknown, used or expired; the answer does not reveal which.
pub fn bad_token() -> Problem {
    let detail = "the token is invalid, used or expired; request another mail";
    Problem::unprocessable("invalid-mail-token", detail).field("token", "is invalid, used or expired")
}
