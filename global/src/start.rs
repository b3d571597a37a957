//! Startup: checks the schema, then creates the policy, the month keys, a signing key and an admin where they
//! are missing.

use std::time::Duration;

use common::ops::Dependency;
use deadpool_postgres::Pool;
use migrations::Schema;
use tokio_util::sync::CancellationToken;

use crate::auth::first_admin;
use crate::runtime::app::App;
use crate::runtime::person_keys;
use crate::{accounts, legacy, policy};

const RETRY: Duration = Duration::from_millis(500);

/// Waits until Postgres is reachable; fails when its schema does not match this program. Returns false when
/// `stop` was cancelled.
pub async fn wait_for_schema(
    pool: &Pool,
    schema: &Dependency,
    stop: &CancellationToken,
) -> anyhow::Result<bool> {
    loop {
        match pool.get().await.map(drop) {
            Ok(()) => {
                Schema::Global.check(pool).await.inspect_err(|e| schema.down(e.to_string()))?;
                schema.up();
                return Ok(true);
            }
            Err(error) => {
                let error = migrations::describe(&error);
                tracing::warn!(error, "Postgres is not reachable yet");
                schema.down(format!("Postgres is not reachable: {error}"));
            }
        }
        tokio::select! {
            () = stop.cancelled() => return Ok(false),
            () = tokio::time::sleep(RETRY) => {}
        }
    }
}

/// Creates what a new database lacks. Several processes may do this at the same time.
pub async fn seed(app: &App) -> anyhow::Result<()> {
    policy::seed::run(&app.pool).await?;
    person_keys::ensure_months(&app.pool, &app.sealing, app.config.contacts_kept_months).await?;
    app.keys.ensure(&app.pool, app.config.signing_key_days, app.config.access_token_secs).await?;
    // Loaded before the feed does so: a wrong master key must fail the start.
    app.keys.reload(&app.pool).await?;
    accounts::store::fill_search_keys(&app.db().await?).await?;
    legacy::backfill(app, &app.db().await?).await?;
    Ok(first_admin::bootstrap(app).await?)
}
