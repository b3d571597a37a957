//! The platform version in force. This service has no connection to the registry, so regions report it.

use common::Problem;
use deadpool_postgres::GenericClient;

use super::db;
use super::fault::Result;

/// The version never falls, but a region may report it late.
pub async fn record(db: &impl GenericClient, version: u32) -> Result<()> {
    db::execute(db, "UPDATE platform_version SET version = $1 WHERE version < $1", &[&i64::from(version)])
        .await
}

/// Whether a region has reported this version.
pub async fn is_reached(db: &impl GenericClient, version: u32) -> Result<bool> {
    let reported: i64 = db::one(db, "SELECT version FROM platform_version", &[]).await?.get(0);
    Ok(reported >= i64::from(version))
}

/// 409 unless a region has reported this version.
pub async fn require(db: &impl GenericClient, version: u32) -> Result<()> {
    if is_reached(db, version).await? {
        return Ok(());
    }
    let detail = format!("this needs platform version {version}, which no region has reported yet");
    Err(Problem::conflict("upgrade-not-finished", detail).into())
}
