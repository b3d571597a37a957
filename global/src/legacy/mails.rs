//! Mails that an earlier release has queued.

use common::ReservationId;
use deadpool_postgres::GenericClient;
use uuid::Uuid;

use super::since;
use crate::outbox::texts::tickets_link;
use crate::outbox::tickets::seal;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::{db, platform_version};

/// Mails in one round of [`seal_waiting`].
const BATCH: i64 = 5_000;

/// Encrypts the tickets that were queued before an upgrade had finished.
pub async fn seal_waiting(app: &App, db: &impl GenericClient) -> Result<()> {
    if !platform_version::is_reached(db, since::SEALED_TICKETS).await? {
        return Ok(());
    }
    let sql = "SELECT id, tickets FROM mail_outbox WHERE done_at IS NULL AND left(tickets, 1) IN ('{', '[') LIMIT $1";
    let rows = db::rows(db, sql, &[&BATCH]).await?;
    let ids: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
    let sealed: Vec<String> = rows.iter().map(|row| seal(app, row.get(0), row.get(1))).collect();
    let sql = "UPDATE mail_outbox m SET tickets = n.sealed FROM unnest($1::uuid[], $2::text[]) AS n (id, sealed)
               WHERE m.id = n.id AND m.id = ANY (ARRAY(
                   SELECT id FROM mail_outbox WHERE id = ANY ($1) AND outcome IS NULL FOR UPDATE SKIP LOCKED))";
    db::execute(db, sql, &[&ids, &sealed]).await
}

/// The order of a mail that a release queued which did not record it.
pub fn linked_in(app: &App, body: &str) -> Option<ReservationId> {
    let start = tickets_link(&app.config.mail.link_url, "");
    body.lines().rev().find_map(|line| line.strip_prefix(&start)?.parse().ok())
}
