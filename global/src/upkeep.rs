//! Periodic maintenance: deletes expired rows, and renews signing keys and month keys.

use std::time::Duration;

use common::tasks::Task;
use tokio_util::sync::CancellationToken;

use crate::access::invitations;
use crate::accounts::{self, phone_codes, sessions};
use crate::outbox::{self, tokens};
use crate::people::expiry;
use crate::runtime::app::App;
use crate::runtime::{feed, message_limits, person_keys, throttle};
use crate::{events, legacy};

const ROUND: Duration = Duration::from_secs(60);

/// Runs until `stop` is cancelled. What fails is retried in the next round.
pub async fn run(app: App, stop: CancellationToken) {
    Task::every("upkeep", ROUND).delayed().run(&stop, || round(&app)).await;
}

async fn round(app: &App) -> anyhow::Result<()> {
    let db = app.db().await?;
    let revocations = feed::purge(&db).await?;
    let sessions = sessions::purge(&db).await?;
    let mails = outbox::purge(&db).await? + tokens::purge(&db).await? + phone_codes::purge(&db).await?;
    let attempts = throttle::purge(&db).await? + message_limits::purge(&db).await?;
    let invitations = invitations::store::purge(&db).await?;
    events::purge(&db).await?;
    accounts::store::fill_search_keys(&db).await?;
    legacy::backfill(app, &db).await?;
    if revocations + sessions + mails + attempts + invitations > 0 {
        tracing::debug!(revocations, sessions, mails, attempts, invitations, "deleted expired rows");
    }
    drop(db);
    let guests = expiry::erase_unused(app).await?;
    if guests > 0 {
        tracing::info!(guests, "erased guests whose sessions and links have expired");
    }
    let position =
        app.keys.ensure(&app.pool, app.config.signing_key_days, app.config.access_token_secs).await?;
    app.feed.publish(position).await;
    let kept = app.config.contacts_kept_months;
    let position = person_keys::ensure_months(&app.pool, &app.sealing, kept).await?;
    app.feed.publish(position).await;
    Ok(())
}
