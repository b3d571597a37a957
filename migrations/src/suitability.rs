//! Finds servers and poolers on which the services would lose their guarantees, or never become ready.

use deadpool_postgres::{Object, Pool};
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Error};

use crate::session::last_value;
use crate::{Schema, describe};

/// Waiting does not help: an operator must change the server or the URL.
#[derive(Debug, thiserror::Error)]
pub enum Unsuitable {
    #[error(
        "this database belongs to `{0}`, but `global` and each region need one of their own; check `postgres_url`, \
         and MARQUEE_POSTGRES_URL in the environment, which replaces it"
    )]
    OtherService(&'static str),
    #[error(
        "the Postgres URL leads to a pooler in transaction or statement mode, which loses the settings, locks and \
         prepared statements of a session; connect directly, or use `pool_mode = session`"
    )]
    SharedSessions,
    #[error(
        "this Postgres does not report the position of its write-ahead log, without which a region cannot detect lost \
         commits; Aurora and other servers with their own storage are not supported ({0})"
    )]
    NoLogPosition(String),
    #[error(
        "the extension pg_trgm is in the schema {0}, and this role has no right to use it; grant USAGE on it"
    )]
    HiddenExtension(String),
}

/// A pooler that serves other clients meanwhile may pass one round by chance.
const ROUNDS: usize = 4;

/// The functions with which a region watches its store. A standby has no position of its own.
const LOG_POSITION: &str = "
SELECT system_identifier, pg_walfile_name(pg_current_wal_insert_lsn()), pg_current_wal_flush_lsn()
  FROM pg_control_system() WHERE NOT pg_is_in_recovery()";

const HIDDEN_EXTENSION: &str = "
SELECT extnamespace::regnamespace FROM pg_extension
 WHERE extname = 'pg_trgm' AND NOT has_schema_privilege(extnamespace, 'USAGE')";

/// Fails with [`Unsuitable`], or with the reason why the server could not be asked.
pub async fn check(pool: &Pool, schema: Schema) -> anyhow::Result<()> {
    // Taken out, because the pool may have room for only one.
    let client = Object::take(pool.get().await?);
    anyhow::ensure!(!share_sessions(&client, &**pool.get().await?).await?, Unsuitable::SharedSessions);
    if let Some(hidden) = last_value(&client, HIDDEN_EXTENSION).await? {
        return Err(Unsuitable::HiddenExtension(hidden).into());
    }
    // Not an error, because earlier releases start on such a database.
    if let Some(encoding) = last_value(&client, "SHOW server_encoding").await?.filter(|name| name != "UTF8") {
        tracing::warn!(
            encoding,
            "the database is not UTF8: texts may be refused, and searches may miss them"
        );
    }
    if schema == Schema::Regional {
        match client.batch_execute(LOG_POSITION).await {
            Err(error) if is_lasting(&error) => {
                return Err(Unsuitable::NoLogPosition(describe(&error)).into());
            }
            other => other?,
        }
    }
    Ok(())
}

/// A pooler hands out either the session that was released last, and then two connections get the same one, or the one
/// that has waited longest, and then one connection gets several.
async fn share_sessions(one: &Client, other: &Client) -> Result<bool, Error> {
    let session = "SELECT pg_backend_pid()";
    let own = last_value(one, session).await?;
    for _ in 0..ROUNDS {
        if last_value(one, session).await? != own || last_value(other, session).await? == own {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_lasting(error: &Error) -> bool {
    let codes = [
        SqlState::FEATURE_NOT_SUPPORTED,
        SqlState::UNDEFINED_FUNCTION,
        SqlState::INSUFFICIENT_PRIVILEGE,
        SqlState::OBJECT_NOT_IN_PREREQUISITE_STATE,
    ];
    error.code().is_some_and(|code| codes.contains(code))
}
