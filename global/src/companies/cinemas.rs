//! Whether a cinema exists. This service cannot ask a region, but every region sends it the audit line of each cinema's
//! creation, so it also knows the cinemas of a region that is lost.

use std::time::Duration;

use common::CinemaId;
use deadpool_postgres::GenericClient;
use tokio::time::{Instant, sleep};
use uuid::Uuid;

use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;

pub const UNKNOWN: &str = "there is no such cinema; if it is new, try again in a moment";
/// Regions send their lines at least once a second.
const PATIENCE: Duration = Duration::from_secs(4);
const POLL: Duration = Duration::from_millis(100);

/// Any later line counts too, because a restored database may lack the first. The range and the order keep the
/// planner on the index.
const WITHOUT_LINE: &str = "
SELECT c.id FROM unnest($1::uuid[], $2::text[]) AS c (id, target)
 WHERE (SELECT version FROM platform_version) >= $3
   AND (SELECT id FROM audit WHERE action = 'cinema.create' AND target = c.target LIMIT 1) IS NULL
   AND (SELECT line_id FROM audit_places WHERE cinema_id BETWEEN c.id AND c.id ORDER BY cinema_id, line_id LIMIT 1) IS NULL";

/// Those of the cinemas that no region has reported.
pub async fn unknown(db: &impl GenericClient, cinemas: &[CinemaId]) -> Result<Vec<CinemaId>> {
    if cinemas.is_empty() {
        return Ok(Vec::new());
    }
    let (ids, targets): (Vec<Uuid>, Vec<String>) = cinemas.iter().map(|id| (id.0, id.to_string())).unzip();
    let rows = db::rows(db, WITHOUT_LINE, &[&ids, &targets, &since::CHECKED_CINEMAS]).await?;
    Ok(rows.iter().map(|row| CinemaId(row.get(0))).collect())
}

/// Waits for cinemas that were created a moment ago, and returns those that stay unknown. Hold no connection meanwhile.
pub async fn wait_for(app: &App, mut cinemas: Vec<CinemaId>) -> Result<Vec<CinemaId>> {
    let deadline = Instant::now() + PATIENCE;
    loop {
        cinemas = unknown(&app.db().await?, &cinemas).await?;
        if cinemas.is_empty() || Instant::now() >= deadline {
            return Ok(cinemas);
        }
        sleep(POLL).await;
    }
}
