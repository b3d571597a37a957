//! Loads the master key, and seals the stored keys again after it has changed.
//!
//! Invariant: derived secrets never change, because journals contain data that is encrypted with them. So the first
//! master key of a database is stored as its derivation key, sealed with the present master key.

use common::config::Secret;
use common::seal::{CannotOpen, SealingKey};
use deadpool_postgres::Pool;

use crate::accounts::second_factor;
use crate::runtime::config::Config;
use crate::runtime::{keys, person_keys};
use crate::webhooks;

const CONTEXT: &str = "derivation-key";

/// The master key with the database's derivation key, which is stored if there is none.
pub async fn load(pool: &Pool, setting: &Secret) -> anyhow::Result<SealingKey> {
    let master = SealingKey::master(setting).map_err(anyhow::Error::msg)?;
    let client = pool.get().await?;
    let select = "SELECT sealed FROM derivation_key";
    if client.query_opt(select, &[]).await?.is_none() {
        // An earlier release derived its secrets from the value that opens its signing keys.
        let oldest =
            client.query_opt("SELECT sealed FROM signing_keys ORDER BY created_at LIMIT 1", &[]).await?;
        let mut values = master.master_values();
        if let Some(row) = oldest {
            values.retain(|key| key.open(keys::SEAL_CONTEXT, row.get(0)).is_ok());
        }
        let sealed = master.seal(CONTEXT, values.first().ok_or(CannotOpen)?.bytes());
        client
            .execute("INSERT INTO derivation_key (sealed) VALUES ($1) ON CONFLICT DO NOTHING", &[&sealed])
            .await?;
    }
    let sealed: Vec<u8> = client.query_one(select, &[]).await?.get(0);
    let bytes = <[u8; 32]>::try_from(master.open(CONTEXT, &sealed)?).map_err(|_| CannotOpen)?;
    Ok(SealingKey::from_bytes(bytes).sealing_with(setting))
}

/// `marquee reseal global`: seals all stored keys with the first value of the master key, and returns their number.
pub async fn reseal(config: &Config) -> anyhow::Result<u64> {
    let pool = migrations::pool(&config.postgres_url.reveal_setting(), 1)?;
    migrations::Schema::Global.check(&pool).await?;
    let key = load(&pool, &config.master_key).await?;
    let mut resealed = 0;
    for (table, context) in [
        ("derivation_key", format!("'{CONTEXT}'")),
        ("signing_keys", format!("'{}'", keys::SEAL_CONTEXT)),
        ("month_keys", format!("'{}' || month_keys.month::text", person_keys::CONTEXT_PREFIX)),
        ("second_factors", format!("'{}' || user_id::text", second_factor::SEAL_CONTEXT_PREFIX)),
        ("webhook_endpoints", format!("'{}' || id::text", webhooks::SEAL_CONTEXT_PREFIX)),
    ] {
        resealed += migrations::reseal(&pool, &key, table, "sealed", &context).await?;
    }
    Ok(resealed)
}

#[cfg(test)]
mod tests {
    use migrations::Schema;
    use migrations::testing::TestPostgres;

    use super::*;

    #[tokio::test]
    async fn after_resealing_only_the_new_key_is_needed_and_derived_secrets_stay() {
        let (old, new) = ("the former master key", "the present master key");
        let postgres = TestPostgres::shared();
        let url = postgres.create_migrated("global", Schema::Global).await;
        let pool = migrations::pool(&url, 2).unwrap();
        let db = pool.get().await.unwrap();
        // The database of a release without a derivation key.
        let before = SealingKey::from_text(old).unwrap();
        keys::KeyRing::new(before.clone()).ensure(&pool, 90, 600).await.unwrap();
        person_keys::ensure_months(&pool, &before, 3).await.unwrap();
        let months = person_keys::month_keys(&db, &before).await.unwrap();
        assert!(load(&pool, &Secret::new(new)).await.is_err());

        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), format!("{new}\n{old}\n")).unwrap();
        let master_key = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
        let config = Config { postgres_url: Secret::new(url), master_key, ..Config::default() };
        assert_eq!(reseal(&config).await.unwrap(), 2 + months.keys.len() as u64);

        let after = load(&pool, &Secret::new(new)).await.unwrap();
        assert_eq!(after.derive("a", b"b"), before.derive("a", b"b"));
        assert_eq!(person_keys::month_keys(&db, &after).await.unwrap(), months);
        keys::KeyRing::new(after).reload(&pool).await.unwrap();
        assert!(keys::KeyRing::new(before).reload(&pool).await.is_err());
    }
}
