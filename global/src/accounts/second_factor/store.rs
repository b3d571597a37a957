//! Second factors in Postgres. A trigger deletes the factor of an account that is erased.

use std::time::Duration;

use common::seal::SealingKey;
use common::{CompanyId, Problem, SessionId, UserId};
use deadpool_postgres::{GenericClient, Transaction};

use super::codes;
use crate::runtime::db;
use crate::runtime::fault::Result;

/// Followed by the account's UUID, so that a secret cannot be copied to another account.
pub const SEAL_CONTEXT_PREFIX: &str = "second-factor ";

fn seal_context(user: UserId) -> String {
    format!("{SEAL_CONTEXT_PREFIX}{}", user.0)
}

fn digest(key: &SealingKey, user: UserId, recovery_code: &str) -> Vec<u8> {
    let text = format!("{} {}", user.0, codes::recovery_spelling(recovery_code));
    key.derive("recovery code", text.as_bytes()).to_vec()
}

/// A factor whose row is locked.
pub struct Factor {
    pub user: UserId,
    sealed: Vec<u8>,
    pub last_step: i64,
    pub failures: u32,
    pub since_failure: Duration,
}

impl Factor {
    pub fn secret(&self, key: &SealingKey) -> Result<Vec<u8>> {
        Ok(key.open(&seal_context(self.user), &self.sealed).map_err(Problem::internal)?)
    }
}

/// The factor that is in force.
pub async fn lock_enabled(tx: &Transaction<'_>, user: UserId) -> Result<Option<Factor>> {
    lock(tx, user, "enabled", &[&user.0]).await
}

/// The factor whose set-up this session began a short while ago.
pub async fn lock_begun(tx: &Transaction<'_>, user: UserId, session: SessionId) -> Result<Option<Factor>> {
    let condition = "NOT enabled AND session_id = $2 AND created_at > now() - interval '30 minutes'";
    lock(tx, user, condition, &[&user.0, &session.0]).await
}

async fn lock(
    tx: &Transaction<'_>,
    user: UserId,
    condition: &str,
    params: &db::Params<'_>,
) -> Result<Option<Factor>> {
    let sql = format!(
        "SELECT sealed, last_step, failures, greatest(extract(epoch FROM now() - failed_at), 0)::float8
         FROM second_factors WHERE user_id = $1 AND {condition} FOR UPDATE"
    );
    Ok(db::row(tx, &sql, params).await?.map(|row| Factor {
        user,
        sealed: row.get(0),
        last_step: row.get(1),
        failures: row.get::<_, i32>(2).unsigned_abs(),
        since_failure: Duration::from_secs_f64(row.get(3)),
    }))
}

/// `None` if no factor is in force.
pub async fn recovery_codes_left(db: &impl GenericClient, user: UserId) -> Result<Option<u32>> {
    let sql = "SELECT cardinality(recovery_digests) FROM second_factors WHERE user_id = $1 AND enabled";
    Ok(db::row(db, sql, &[&user.0]).await?.map(|row| row.get::<_, i32>(0).unsigned_abs()))
}

/// Replaces an unfinished set-up. Returns false if a factor is in force.
pub async fn begin(
    tx: &Transaction<'_>,
    key: &SealingKey,
    user: UserId,
    session: SessionId,
    secret: &[u8],
) -> Result<bool> {
    let sql = "INSERT INTO second_factors AS f (user_id, sealed, session_id) VALUES ($1, $2, $3)
               ON CONFLICT (user_id) DO UPDATE SET sealed = $2, session_id = $3, created_at = now(), failures = 0
               WHERE NOT f.enabled";
    let sealed = key.seal(&seal_context(user), secret);
    Ok(db::run(tx, sql, &[&user.0, &sealed, &session.0]).await? > 0)
}

pub async fn enable(tx: &Transaction<'_>, user: UserId) -> Result<()> {
    let sql = "UPDATE second_factors
               SET enabled = true, companies = ARRAY(SELECT DISTINCT company_id FROM company_roles WHERE user_id = $1)
               WHERE user_id = $1";
    db::run(tx, sql, &[&user.0]).await?;
    raise_version(tx, user).await
}

/// Whether the account had a role in the company when it turned its factor on.
pub async fn was_enabled_in(tx: &Transaction<'_>, user: UserId, company: CompanyId) -> Result<bool> {
    let sql = "SELECT FROM second_factors WHERE user_id = $1 AND $2 = ANY (companies)";
    Ok(db::row(tx, sql, &[&user.0, &company.0]).await?.is_some())
}

pub async fn delete(tx: &Transaction<'_>, user: UserId) -> Result<()> {
    db::run(tx, "DELETE FROM second_factors WHERE user_id = $1", &[&user.0]).await?;
    raise_version(tx, user).await
}

/// The account shows whether it has a factor, so its `ETag` must change.
async fn raise_version(tx: &Transaction<'_>, user: UserId) -> Result<()> {
    db::execute(tx, "UPDATE users SET version = version + 1 WHERE id = $1", &[&user.0]).await
}

pub async fn set_recovery_codes(
    tx: &Transaction<'_>,
    key: &SealingKey,
    user: UserId,
    recovery_codes: &[String],
) -> Result<()> {
    let digests: Vec<Vec<u8>> = recovery_codes.iter().map(|code| digest(key, user, code)).collect();
    let sql = "UPDATE second_factors SET recovery_digests = $2 WHERE user_id = $1";
    db::execute(tx, sql, &[&user.0, &digests]).await
}

/// Returns false if it is not one of the unused codes.
pub async fn spend_recovery_code(
    tx: &Transaction<'_>,
    key: &SealingKey,
    user: UserId,
    code: &str,
) -> Result<bool> {
    let sql = "UPDATE second_factors SET recovery_digests = array_remove(recovery_digests, $2::bytea)
               WHERE user_id = $1 AND $2::bytea = ANY (recovery_digests)";
    Ok(db::run(tx, sql, &[&user.0, &digest(key, user, code)]).await? > 0)
}

/// Records a right code. The database then lets `session` be created.
pub async fn succeed(tx: &Transaction<'_>, user: UserId, session: SessionId, last_step: i64) -> Result<()> {
    let sql = "UPDATE second_factors SET session_id = $2, last_step = $3, failures = 0 WHERE user_id = $1";
    db::execute(tx, sql, &[&user.0, &session.0, &last_step]).await
}

pub async fn fail(tx: &Transaction<'_>, user: UserId) -> Result<()> {
    let sql = "UPDATE second_factors SET failures = failures + 1, failed_at = now() WHERE user_id = $1";
    db::execute(tx, sql, &[&user.0]).await
}
