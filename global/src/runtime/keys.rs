//! The keys that sign access tokens: sealed in Postgres, replaced when they reach their maximum age, and
//! published before their first use, so that every service has a key before it receives a token signed with it.

use std::time::Duration;

use arc_swap::ArcSwap;
use common::authz::jwt::{Jwk, JwkSet, SigningKey};
use common::seal::SealingKey;
use deadpool_postgres::{GenericClient, Pool};
use jiff::Timestamp;

use super::fault::Result;
use super::feed::{self, FullState};
use super::{audit, db};

/// A new key is published for this long before it signs; by then every follower has received it.
const PUBLISHED_BEFORE_USE: Duration = Duration::from_secs(60);
/// The current key and its predecessor are always published.
const MIN_PUBLISHED: i64 = 2;
const MAX_CLOCK_SKEW_SECS: f64 = 60.0;
pub const SEAL_CONTEXT: &str = "access-token-key";

struct StoredKey {
    key: SigningKey,
    created_at: Timestamp,
}

/// The private keys that this process has loaded, newest first.
pub struct KeyRing {
    sealing: SealingKey,
    keys: ArcSwap<Vec<StoredKey>>,
}

impl KeyRing {
    pub fn new(sealing: SealingKey) -> Self {
        Self { sealing, keys: ArcSwap::default() }
    }

    /// Creates a key if there is none or the newest is older than `max_age_days`, and deletes keys whose tokens
    /// have all expired. Returns the feed position if anything changed.
    pub async fn ensure(&self, pool: &Pool, max_age_days: u32, token_secs: u32) -> Result<Option<i64>> {
        let mut client = pool.get().await?;
        let tx = feed::begin(&mut client).await?;
        let sql = "SELECT 1 FROM signing_keys WHERE created_at > now() - make_interval(days => $1) LIMIT 1";
        let days = i32::try_from(max_age_days).unwrap_or(i32::MAX);
        let created = match db::row(&tx, sql, &[&days]).await? {
            Some(_) => None,
            None => Some(self.create(&tx).await?),
        };
        // A key signs until its successor has been published long enough; after that its tokens expire. The key
        // before the newest stays, so that the published set always contains both.
        let sql = "DELETE FROM signing_keys k
                   WHERE kid NOT IN (SELECT kid FROM signing_keys ORDER BY created_at DESC LIMIT $1)
                     AND EXISTS (SELECT 1 FROM signing_keys n WHERE n.created_at > k.created_at
                                 AND n.created_at < now() - make_interval(secs => $2))";
        let over = f64::from(token_secs) + PUBLISHED_BEFORE_USE.as_secs_f64() + MAX_CLOCK_SKEW_SECS;
        let deleted = db::run(&tx, sql, &[&MIN_PUBLISHED, &over]).await?;
        if created.is_none() && deleted == 0 {
            return Ok(None);
        }
        let (_, position) = feed::bump_version(&tx, FullState::Keys).await?;
        tx.commit().await?;
        if let Some(kid) = created {
            tracing::info!(kid, "created a signing key");
        }
        Ok(Some(position))
    }

    /// Creates a key now and returns its id. It signs as soon as every service has it, and the current key
    /// stays valid until its last token has expired. With `drop_others` the new key signs at once and all
    /// tokens signed with other keys become invalid.
    pub async fn rotate(&self, pool: &Pool, drop_others: bool) -> Result<String> {
        let mut client = pool.get().await?;
        let tx = feed::begin(&mut client).await?;
        let kid = self.create(&tx).await?;
        if drop_others {
            db::run(&tx, "DELETE FROM signing_keys WHERE kid <> $1", &[&kid]).await?;
        }
        feed::bump_version(&tx, FullState::Keys).await?;
        let entry = audit::Entry::by_system("keys.rotate", &kid)
            .after(serde_json::json!({ "others_dropped": drop_others }));
        audit::write(&tx, entry).await?;
        tx.commit().await?;
        Ok(kid)
    }

    async fn create(&self, tx: &impl GenericClient) -> Result<String> {
        let key = SigningKey::generate();
        let sealed = self.sealing.seal(SEAL_CONTEXT, key.pkcs8());
        // Not `now()`, the start of the transaction: two keys created at the same moment would have no order.
        let sql = "INSERT INTO signing_keys (kid, public_key, sealed, created_at)
                   VALUES ($1, $2, $3, clock_timestamp())";
        db::run(tx, sql, &[&key.kid(), &key.public().as_slice(), &sealed]).await?;
        Ok(key.kid().to_owned())
    }

    /// Loads the keys from Postgres; fails when the master key cannot open them.
    pub async fn reload(&self, pool: &Pool) -> anyhow::Result<()> {
        let client = pool.get().await?;
        let sql = "SELECT sealed, created_at FROM signing_keys ORDER BY created_at DESC";
        let rows = db::rows(&client, sql, &[]).await?;
        let open = |row: &tokio_postgres::Row| -> anyhow::Result<StoredKey> {
            let pkcs8 = self.sealing.open(SEAL_CONTEXT, row.get("sealed"))?;
            Ok(StoredKey { key: SigningKey::from_pkcs8(&pkcs8)?, created_at: row.get("created_at") })
        };
        self.keys.store(std::sync::Arc::new(rows.iter().map(open).collect::<anyhow::Result<_>>()?));
        Ok(())
    }

    /// Signs with the newest key that has been published long enough, or else with the oldest key. Returns
    /// `None` when there is no key yet.
    pub fn sign(&self, typ: &str, claims: &impl serde::Serialize) -> Option<String> {
        let keys = self.keys.load();
        let now = common::clock::now();
        let known = |s: &&StoredKey| {
            Duration::try_from(now - s.created_at).is_ok_and(|age| age >= PUBLISHED_BEFORE_USE)
        };
        let stored = keys.iter().find(known).or_else(|| keys.last())?;
        Some(stored.key.sign(typ, claims))
    }
}

/// The public keys, newest first: a new key that does not sign yet, the current key, and those whose tokens may
/// still be valid.
pub async fn published_keys(db: &impl GenericClient) -> Result<JwkSet> {
    let sql = "SELECT public_key FROM signing_keys ORDER BY created_at DESC";
    let rows = db::rows(db, sql, &[]).await?;
    let keys = rows.iter().filter_map(|r| r.get::<_, &[u8]>(0).try_into().ok());
    Ok(JwkSet { keys: keys.map(Jwk::ed25519).collect() })
}
