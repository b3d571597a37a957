//! The keys that encrypt personal data outside of this service (`common::personal`): one for each account, and
//! one for each month.
//!
//! Invariant: an account's key is derived from its salt, which is deleted together with the account's other
//! data. A month's key is created in advance, and its row is deleted some months after that month. Only
//! followers of the feed hold copies, and they delete every key that the feed no longer contains.

use common::UserId;
use common::personal::Month;
use common::proto::feed as proto;
use common::seal::SealingKey;
use deadpool_postgres::{GenericClient, Pool};
use uuid::Uuid;

use super::db;
use super::fault::Result;
use super::feed::{self, FullState};

/// Shows go on sale in advance, and a region may be disconnected for long.
const MONTHS_AHEAD: u16 = 36;
/// Followed by the month, this is the context in which a month's key is sealed.
pub const CONTEXT_PREFIX: &str = "month-key ";

/// What an account stores of its key.
#[derive(Clone, Copy)]
pub struct Salt {
    random: Uuid,
    /// Turns the derived key into one that existed before the account. Otherwise zeros.
    mask: [u8; 32],
}

impl Salt {
    /// Reads the columns `person_salt` and `person_mask`. `None` for a deleted account.
    pub fn of(row: &tokio_postgres::Row) -> Option<Self> {
        let mask = row.get::<_, Option<&[u8]>>("person_mask").and_then(|mask| mask.try_into().ok());
        Some(Self { random: row.get::<_, Option<Uuid>>("person_salt")?, mask: mask.unwrap_or_default() })
    }
}

/// Derives an account's key. Neither the salt nor the master key is sufficient alone.
pub fn derive(sealing: &SealingKey, user: UserId, salt: Salt) -> SealingKey {
    let input = [user.0.as_bytes().as_slice(), salt.random.as_bytes()].concat();
    let derived = sealing.derive("a person's data", &input);
    SealingKey::from_bytes(std::array::from_fn(|at| derived[at] ^ salt.mask[at]))
}

/// Makes `key`, which a region chose for its guest, the key of this new account.
pub async fn adopt(db: &impl GenericClient, sealing: &SealingKey, user: UserId, key: [u8; 32]) -> Result<()> {
    let random = Uuid::from_bytes(rand::random());
    // XOR is its own inverse.
    let mask = derive(sealing, user, Salt { random, mask: key });
    let sql = "UPDATE users SET person_salt = $2, person_mask = $3 WHERE id = $1";
    db::execute(db, sql, &[&user.0, &random, &mask.bytes().as_slice()]).await
}

/// The keys of these users, except deleted ones.
pub async fn for_users(
    db: &impl GenericClient,
    sealing: &SealingKey,
    users: &[UserId],
) -> Result<proto::PersonKeys> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let sql = "SELECT id, person_salt, person_mask FROM users WHERE id = ANY($1) AND deleted_at IS NULL";
    let rows = db::rows(db, sql, &[&ids]).await?;
    let key = |row: &tokio_postgres::Row| {
        let user = UserId(row.get(0));
        let key = derive(sealing, user, Salt::of(row)?);
        Some(proto::PersonKey { user_id: user.to_string(), key: key.bytes().to_vec().into() })
    };
    Ok(proto::PersonKeys { keys: rows.iter().filter_map(key).collect() })
}

/// Creates the missing month keys and destroys those of months that ended more than `kept_months` ago. Returns
/// the feed position if anything changed.
pub async fn ensure_months(pool: &Pool, sealing: &SealingKey, kept_months: u16) -> Result<Option<i64>> {
    let this = Month::of(common::clock::now()).0;
    let (first, last) = (this.saturating_sub(kept_months), this.saturating_add(MONTHS_AHEAD));
    let mut client = pool.get().await?;
    let (low, high) = (i32::from(first), i32::from(last));
    let sql = "SELECT count(*) = $2::int - $1::int + 1 AND bool_and(month BETWEEN $1 AND $2) FROM month_keys";
    if db::one(&client, sql, &[&low, &high]).await?.get::<_, Option<bool>>(0) == Some(true) {
        return Ok(None);
    }
    let tx = feed::begin(&mut client).await?;
    let sql = "DELETE FROM month_keys WHERE month NOT BETWEEN $1 AND $2";
    let mut changed = db::run(&tx, sql, &[&low, &high]).await?;
    for month in first..=last {
        let sealed = sealing.seal(&context(month), SealingKey::generate().bytes());
        let sql = "INSERT INTO month_keys (month, sealed) VALUES ($1, $2) ON CONFLICT DO NOTHING";
        changed += db::run(&tx, sql, &[&i32::from(month), &sealed]).await?;
    }
    if changed == 0 {
        return Ok(None);
    }
    let (_, position) = feed::bump_version(&tx, FullState::MonthKeys).await?;
    tx.commit().await?;
    tracing::info!(changed, "created or destroyed month keys");
    Ok(Some(position))
}

/// All month keys, for the feed.
pub async fn month_keys(db: &impl GenericClient, sealing: &SealingKey) -> Result<proto::MonthKeys> {
    let rows = db::rows(db, "SELECT month, sealed FROM month_keys ORDER BY month", &[]).await?;
    let mut keys = Vec::with_capacity(rows.len());
    for row in rows {
        let month = u16::try_from(row.get::<_, i32>(0)).unwrap_or_default();
        match sealing.open(&context(month), row.get(1)) {
            Ok(key) => keys.push(proto::MonthKey { month: month.into(), key: key.into() }),
            // Followers can do without one month's key, but not without the feed.
            Err(error) => tracing::error!(month, %error, "cannot open the key of a month"),
        }
    }
    Ok(proto::MonthKeys { keys })
}

fn context(month: u16) -> String {
    format!("{CONTEXT_PREFIX}{month}")
}
