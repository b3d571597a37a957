//! The feed in Postgres: positions, revocations, and the versions of the states that are sent in full.
//!
//! Invariant: a transaction allocates positions while it holds the lock on the row of `feed_head`, and they
//! become visible when it commits. So positions appear in order, and a reader that has reached N has missed
//! nothing below N.

use common::feed::Wanted;
use common::{SessionId, UserId};
use deadpool_postgres::{GenericClient, Object, Pool, Transaction};
use jiff::Timestamp;

use super::db;
use super::fault::Result;

/// Every transaction that writes to the feed takes this lock first and holds it to its end, so these
/// transactions cannot deadlock.
const FEED_LOCK: i64 = 0x6d61_7271_7565_6502;

/// More changes than a restored database can have forgotten.
const FORGOTTEN_MAX: i64 = 1_000_000;

/// State that the feed always sends in full, never as single changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FullState {
    Policy,
    Keys,
    MonthKeys,
    Companies,
}

impl FullState {
    pub fn name(self) -> &'static str {
        match self {
            Self::Policy => "policy",
            Self::Keys => "keys",
            Self::MonthKeys => "month_keys",
            Self::Companies => "companies",
        }
    }

    /// In sending order: the month keys come first, so that a follower that can verify tokens has them already.
    pub const ALL: [Self; 4] = [Self::MonthKeys, Self::Policy, Self::Keys, Self::Companies];

    pub fn is_wanted(self, wanted: Wanted) -> bool {
        match self {
            Self::Policy | Self::Keys => true,
            Self::MonthKeys => wanted.month_keys,
            Self::Companies => wanted.companies,
        }
    }
}

/// Must be the first statement of every transaction that writes to the feed.
pub async fn lock(db: &impl GenericClient) -> Result<()> {
    db::execute(db, "SELECT pg_advisory_xact_lock($1)", &[&FEED_LOCK]).await
}

/// Begins a transaction that holds the [`lock`].
pub async fn begin(db: &mut Object) -> Result<Transaction<'_>> {
    let tx = db.transaction().await?;
    lock(&tx).await?;
    Ok(tx)
}

/// Allocates `count` positions and returns the last one.
pub async fn allocate_positions(db: &impl GenericClient, count: usize) -> Result<i64> {
    let count = i64::try_from(count).expect("a batch fits in memory");
    let sql = "UPDATE feed_head SET position = position + $1 RETURNING position";
    Ok(db::one(db, sql, &[&count]).await?.get(0))
}

pub async fn head(db: &impl GenericClient) -> Result<i64> {
    Ok(db::one(db, "SELECT position FROM feed_head", &[]).await?.get(0))
}

/// Increments the version of a state that is sent in full; returns (version, position).
pub async fn bump_version(db: &impl GenericClient, state: FullState) -> Result<(i64, i64)> {
    let position = allocate_positions(db, 1).await?;
    let sql = "INSERT INTO feed_wholes (name, version, position) VALUES ($1, 1, $2)
               ON CONFLICT (name) DO UPDATE SET version = feed_wholes.version + 1, position = $2
               RETURNING version";
    let version = db::one(db, sql, &[&state.name(), &position]).await?.get(0);
    Ok((version, position))
}

/// The current version; `None` before the first change.
pub async fn version(db: &impl GenericClient, state: FullState) -> Result<Option<i64>> {
    let row = db::row(db, "SELECT version FROM feed_wholes WHERE name = $1", &[&state.name()]).await?;
    Ok(row.map(|r| r.get(0)))
}

/// Revokes the access tokens of these sessions; returns the last position.
pub async fn revoke_sessions(
    db: &impl GenericClient,
    sessions: &[SessionId],
    expires_at: Timestamp,
) -> Result<i64> {
    if sessions.is_empty() {
        return head(db).await;
    }
    let last = allocate_positions(db, sessions.len()).await?;
    let ids: Vec<_> = sessions.iter().map(|s| s.0).collect();
    let sql = "INSERT INTO revocations (position, session_id, expires_at)
               SELECT $1 + n - cardinality($2::uuid[]), id, $3
               FROM unnest($2::uuid[]) WITH ORDINALITY AS t (id, n)";
    db::run(db, sql, &[&last, &ids, &expires_at]).await?;
    Ok(last)
}

/// Revokes a user's access tokens with a version below `min_version`; returns the position.
pub async fn revoke_user(
    db: &impl GenericClient,
    user: UserId,
    min_version: i64,
    expires_at: Timestamp,
) -> Result<i64> {
    revoke_users(db, &[(user, min_version)], expires_at).await
}

/// As [`revoke_user`], for several users; returns the last position.
pub async fn revoke_users(
    db: &impl GenericClient,
    users: &[(UserId, i64)],
    expires_at: Timestamp,
) -> Result<i64> {
    let last = allocate_positions(db, users.len()).await?;
    let (ids, versions): (Vec<_>, Vec<_>) = users.iter().map(|(user, version)| (user.0, *version)).unzip();
    let sql = "INSERT INTO revocations (position, user_id, min_version, expires_at)
               SELECT $1 + n - cardinality($2::uuid[]), id, version, $4
               FROM unnest($2::uuid[], $3::bigint[]) WITH ORDINALITY AS t (id, version, n)";
    db::run(db, sql, &[&last, &ids, &versions, &expires_at]).await?;
    Ok(last)
}

/// Deletes revocations whose tokens have all expired.
pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    db::run(db, "DELETE FROM revocations WHERE expires_at < now()", &[]).await
}

/// Continues the feed after a position that is known outside and that the database has forgotten, because it was restored
/// from a backup. Everything gets a new position and a higher version, so that every follower receives it again and
/// replaces what it has. Otherwise followers would ignore changes until the positions and versions had caught up.
pub async fn continue_after(pool: &Pool, known: i64) -> Result<()> {
    let Some(position) = known.checked_add(FORGOTTEN_MAX) else { return Ok(()) };
    let mut client = pool.get().await?;
    let tx = begin(&mut client).await?;
    let forgotten = head(&tx).await?;
    if forgotten >= known {
        return Ok(());
    }
    tracing::error!(known, forgotten, "the database has lost changes; the feed sends everything again");
    db::run(&tx, "UPDATE feed_head SET position = $1", &[&position]).await?;
    for table in ["revocations", "movies", "shops"] {
        let rows: i64 = db::one(&tx, &format!("SELECT count(*) FROM {table}"), &[]).await?.get(0);
        let last = allocate_positions(&tx, usize::try_from(rows).unwrap_or(0)).await?;
        let sql = format!(
            "UPDATE {table} SET position = $1 + numbered.n
               FROM (SELECT position, row_number() OVER (ORDER BY position) AS n FROM {table}) AS numbered
              WHERE {table}.position = numbered.position"
        );
        db::run(&tx, &sql, &[&(last - rows)]).await?;
    }
    db::run(&tx, "UPDATE movies SET version = version + $1", &[&FORGOTTEN_MAX]).await?;
    let last = allocate_positions(&tx, 1).await?;
    let sql = "UPDATE feed_wholes SET version = version + $1, position = $2";
    db::run(&tx, sql, &[&FORGOTTEN_MAX, &last]).await?;
    Ok(tx.commit().await?)
}
