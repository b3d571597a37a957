//! Seals the stored keys again after the master key has changed.

use common::seal::SealingKey;
use migrations::Schema;

use crate::box_office::cashiers::PIN_KEY;
use crate::catalogue::global_feed::MONTH_KEYS;
use crate::runtime::config::Config;
use crate::sales::tickets::keys;

/// `marquee reseal regional`: seals all stored keys with the first value of the master key, and returns their number.
pub async fn reseal(config: &Config) -> anyhow::Result<u64> {
    let pool = migrations::pool(&config.postgres_url.reveal_setting(), 1)?;
    Schema::Regional.check(&pool).await?;
    let key = SealingKey::master(&config.master_key).map_err(anyhow::Error::msg)?;
    let mut resealed = 0;
    for (table, column, context) in [
        ("ticket_keys", "sealed", keys::CONTEXT),
        ("feed_state", "month_keys", MONTH_KEYS),
        ("cashiers", "pin_key", PIN_KEY),
    ] {
        resealed += migrations::reseal(&pool, &key, table, column, &format!("'{context}'")).await?;
    }
    Ok(resealed)
}

#[cfg(test)]
mod tests {
    use common::config::Secret;
    use migrations::testing::TestPostgres;

    use super::*;

    #[tokio::test]
    async fn after_resealing_the_new_key_opens_the_same_keys() {
        let texts = ["the present master key", "the former master key"];
        let [new, old] = texts.map(|text| SealingKey::from_text(text).unwrap());
        let postgres = TestPostgres::shared();
        let url = postgres.create_migrated("eu", Schema::Regional).await;
        let pool = migrations::pool(&url, 2).unwrap();
        let ticket_key = keys::own_key(&pool, &old).await.unwrap();
        let db = pool.get().await.unwrap();
        db.execute("UPDATE feed_state SET month_keys = $1", &[&old.seal(MONTH_KEYS, b"months")])
            .await
            .unwrap();

        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), texts.join("\n")).unwrap();
        let master_key = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
        let config = Config { postgres_url: Secret::new(url), master_key, ..Config::default() };
        assert_eq!(reseal(&config).await.unwrap(), 2);

        assert_eq!(keys::own_key(&pool, &new).await.unwrap().kid(), ticket_key.kid());
        let row = db.query_one("SELECT month_keys FROM feed_state", &[]).await.unwrap();
        assert_eq!(new.open(MONTH_KEYS, row.get(0)).unwrap(), b"months");
    }
}
