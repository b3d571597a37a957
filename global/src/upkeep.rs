//! Periodic maintenance: deletes expired rows, and renews signing keys and month keys.

use std::time::Duration;

use common::tasks::Task;
use tokio_util::sync::CancellationToken;

use crate::accounts::{self, guests, sessions};
use crate::app::App;
use crate::companies::invitations;
use crate::feed;
use crate::mail::{outbox, tickets, tokens};
use crate::sms::codes;
use crate::{message_limits, person_keys, throttle};

const ROUND: Duration = Duration::from_secs(60);

/// Runs until `stop` is cancelled. What fails is retried in the next round.
pub async fn run(app: App, stop: CancellationToken) {
    Task::every("upkeep", ROUND).delayed().run(&stop, || round(&app)).await;
}

async fn round(app: &App) -> anyhow::Result<()> {
    let db = app.db().await?;
    let revocations = feed::store::purge(&db).await?;
    let sessions = sessions::purge(&db).await?;
    let mails = outbox::purge(&db).await? + tokens::purge(&db).await? + codes::purge(&db).await?;
    let attempts = throttle::purge(&db).await? + message_limits::purge(&db).await?;
    let invitations = invitations::store::purge(&db).await?;
    crate::events::purge(&db).await?;
    accounts::store::fill_search_keys(&db).await?;
    accounts::login_keys::fill(&db).await?;
    tickets::seal_waiting(app, &db).await?;
    if revocations + sessions + mails + attempts + invitations > 0 {
        tracing::debug!(revocations, sessions, mails, attempts, invitations, "deleted expired rows");
    }
    drop(db);
    let guests = guests::erase_unused(app).await?;
    if guests > 0 {
        tracing::info!(guests, "erased guests whose sessions and links have expired");
    }
    if let Some(position) =
        app.keys.ensure(&app.pool, app.config.signing_key_days, app.config.access_token_secs).await?
    {
        app.feed.publish(position).await;
    }
    let kept = app.config.contacts_kept_months;
    if let Some(position) = person_keys::ensure_months(&app.pool, &app.sealing, kept).await? {
        app.feed.publish(position).await;
    }
    Ok(())
}
