//! Measures how far endpoints are behind, and deletes the log of expired events and deleted endpoints.

use std::time::Duration;

use common::tasks::Task;
use tokio_util::sync::CancellationToken;

use super::queue::NEXT_EVENT;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::metrics::METRICS;

const MAX_PURGES: usize = 50;

/// The recursion finds the log's endpoints with one step in the index each.
const PURGE: &str = "
WITH RECURSIVE logged (id) AS (
    (SELECT endpoint_id FROM webhook_deliveries ORDER BY 1 LIMIT 1)
    UNION ALL
    SELECT (SELECT endpoint_id FROM webhook_deliveries WHERE endpoint_id > id ORDER BY 1 LIMIT 1) FROM logged WHERE id IS NOT NULL)
DELETE FROM webhook_deliveries WHERE ctid = ANY (ARRAY(
    SELECT d.ctid FROM logged LEFT JOIN webhook_endpoints w USING (id), LATERAL (
           SELECT ctid FROM webhook_deliveries
            WHERE endpoint_id = logged.id AND (test_body IS NULL OR w.id IS NULL)
              AND position < coalesce((SELECT min(position) FROM events WHERE w.id IS NOT NULL), 9223372036854775807)
            ORDER BY position LIMIT 10000) d
     LIMIT 10000))";

pub async fn run(app: App, stop: CancellationToken) {
    Task::every("webhook_upkeep", Duration::from_secs(60)).run(&stop, || round(&app)).await;
}

async fn round(app: &App) -> anyhow::Result<()> {
    let db = app.db().await?;
    let sql = format!(
        "SELECT count(failing_since), coalesce(extract(epoch FROM now() - min(least(
                    (SELECT stored_at FROM events WHERE position = {NEXT_EVENT}),
                    (SELECT min(first_attempt_at) FROM webhook_deliveries
                      WHERE endpoint_id = w.id AND next_attempt_at IS NOT NULL)))), 0)::float8
           FROM webhook_endpoints w WHERE disabled_reason IS NULL"
    );
    let measured = db::one(&db, &sql, &[]).await?;
    METRICS.webhook_endpoints_failing.set(measured.get(0));
    METRICS.webhook_oldest_secs.set(measured.get(1));
    for _ in 0..MAX_PURGES {
        if db::run(&db, PURGE, &[]).await? == 0 {
            break;
        }
    }
    Ok(())
}
