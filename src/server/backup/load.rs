//! The part of a restore that needs Postgres. It starts no service, so it sends no mail and moves no money.

use std::io::Read;

use anyhow::{Context, ensure};
use migrations::Schema;
use regional::sales::payments::since_backup::{self, Comparison};

use super::archive::{self, Member};
use super::key;
use super::restore::staging;
use super::take::with_postgres;
use super::tools::{Tool, server_major};
use crate::server::Installation;

/// A statement for each object that a dump can create. Extensions are left out: a dump accepts those that exist.
const DROPS: &str = "
SELECT format('DROP %s IF EXISTS %s CASCADE', o.type, o.identity)
  FROM pg_depend d, pg_identify_object(d.classid, d.objid, 0) o
 WHERE d.refclassid = 'pg_namespace'::regclass AND d.refobjid = to_regnamespace('public')
   AND o.type IN ('table', 'view', 'sequence', 'function', 'procedure', 'type')
   AND NOT EXISTS (SELECT FROM pg_depend e WHERE (e.classid, e.objid) = (d.classid, d.objid) AND e.deptype = 'e')
 UNION ALL SELECT 'DROP SCHEMA marquee_clock CASCADE' WHERE to_regnamespace('marquee_clock') IS NOT NULL";

/// Fills the databases of a restore that is under way. After a failure they are empty again.
pub async fn load(installation: Installation, backup: impl Read) -> anyhow::Result<()> {
    let staged = Installation { folder: staging(&installation.folder), ..installation };
    let work = async {
        let urls = staged.databases()?;
        for url in [&urls.regional, &urls.global] {
            let db = migrations::pool(url, 1)?.get().await?;
            let name: String = db.query_one("SELECT current_database()::text", &[]).await?.get(0);
            ensure!(
                db.query(DROPS, &[]).await?.is_empty(),
                "the database `{name}` is not empty, and a restore never deletes from your own Postgres; rename or drop it, or \
                 name another with --postgres-url"
            );
        }
        let filled = fill(&staged, backup).await;
        if let Err(error) = &filled
            && !staged.settings.has_private_postgres()
        {
            for url in [&urls.regional, &urls.global] {
                empty(url)
                    .await
                    .with_context(|| format!("{error:#}; drop both databases before the next attempt"))?;
            }
        }
        filled
    };
    with_postgres(&staged, work).await
}

async fn fill(staged: &Installation, backup: impl Read) -> anyhow::Result<()> {
    let (key, urls) = (key::read(&key::path(&staged.folder))?, staged.databases()?);
    let mut regional = Tool::restore(&urls.regional, server_major(&urls.regional).await?)?;
    let mut global = Tool::restore(&urls.global, server_major(&urls.global).await?)?;
    let manifest = archive::read(backup, &key, |member, content| match member {
        Member::Dump(Schema::Regional) => regional.feed(&content),
        Member::Dump(Schema::Global) => global.feed(&content),
        Member::Settings | Member::File(_) => Ok(()),
    })?;
    for (schema, url, mut tool) in
        [(Schema::Regional, &urls.regional, regional), (Schema::Global, &urls.global, global)]
    {
        tool.finish()?;
        schema.migrate(url).await?;
        // A dump has no statistics, without which the first queries would get bad plans.
        migrations::pool(url, 1)?.get().await?.batch_execute("SET statement_timeout = 0; ANALYZE").await?;
    }
    regional::catalogue::restores::note(&migrations::pool(&urls.regional, 1)?, manifest.taken_at).await
}

async fn empty(url: &str) -> anyhow::Result<()> {
    let db = migrations::pool(url, 1)?.get().await?;
    for row in db.query(DROPS, &[]).await? {
        db.batch_execute(row.get(0)).await?;
    }
    Ok(())
}

/// Compares with the provider since the backup that was restored last. `None`: there are no online payments.
pub async fn compare(installation: &Installation) -> anyhow::Result<Option<Comparison>> {
    let payments = installation.configs()?.regional.payments;
    if !payments.stripe.is_enabled() {
        return Ok(None);
    }
    let provider = regional::runtime::providers::configured(&payments)?;
    let work = async {
        let pool = migrations::pool(&installation.databases()?.regional, 2)?;
        let taken_at = regional::catalogue::restores::last_backup(&pool)
            .await?
            .context("no backup was restored here")?;
        since_backup::compare(&pool, &*provider, &installation.settings.region, taken_at).await
    };
    with_postgres(installation, work).await.map(Some)
}
