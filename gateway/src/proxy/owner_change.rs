//! What the gateway learns and waits for while a journal changes its owner.

use std::pin::Pin;
use std::time::Duration;

use common::{JournalId, RegionName};
use http::Response;
use tokio::time::{Instant, timeout_at};

use crate::app::Gateway;
use crate::upstream::{CallError, ResponseBody, Upstream};

/// After this time without a response the owner may be cut off from the other regions. From then on a new owner in
/// the registry ends the wait.
const SLOW_RESPONSE: Duration = Duration::from_millis(700);

/// Records the owner that a region named in a 421.
pub fn learn_owner(app: &Gateway, journal: JournalId, owner: RegionName, epoch: u64) {
    let home = app.directory.by_tag(journal.home_tag()).map(|region| region.name.clone());
    let home = home.unwrap_or_else(|| owner.clone());
    app.ownership.learn(journal, home, owner, epoch);
}

/// Waits for the response to `call`. If `journal` is given, the request may be repeated: the call is then abandoned once
/// the registry names another owner, which finds the request's outcome by its idempotency key.
pub async fn response_unless_moved(
    app: &Gateway,
    mut call: Pin<&mut impl Future<Output = Result<Response<ResponseBody>, CallError>>>,
    upstream: &Upstream,
    journal: Option<JournalId>,
) -> Result<Response<ResponseBody>, CallError> {
    let Some(journal) = journal else { return call.await };
    if let Ok(response) = timeout_at(Instant::now() + SLOW_RESPONSE, &mut call).await {
        return response;
    }
    tokio::select! {
        response = &mut call => response,
        () = another_owner(app, journal, upstream.region.as_ref()) => {
            Err(CallError::ConnectionBroken("abandoned, because the show has a new owner".into()))
        }
    }
}

/// Returns once the registry names another owner than `region`.
async fn another_owner(app: &Gateway, journal: JournalId, region: Option<&RegionName>) {
    let mut changes = app.ownership.changes();
    while app.ownership.owner(journal).as_ref() == region {
        if changes.changed().await.is_err() {
            std::future::pending::<()>().await;
        }
    }
}

/// Waits until the registry has a newer epoch of the journal than `epoch`, but for `pause` at most. Returns false if the
/// deadline has passed; otherwise the owner is called again, whether the epoch changed or not.
pub async fn wait_for_new_epoch(
    app: &Gateway,
    journal: Option<JournalId>,
    epoch: u64,
    pause: Duration,
    deadline: Instant,
) -> bool {
    let until = (Instant::now() + pause).min(deadline);
    let new_epoch = async {
        let Some(journal) = journal else { return std::future::pending().await };
        let mut changes = app.ownership.changes();
        while app.ownership.epoch(journal).is_none_or(|known| known <= epoch) {
            if changes.changed().await.is_err() {
                return std::future::pending().await;
            }
        }
    };
    let _ = timeout_at(until, new_epoch).await;
    Instant::now() < deadline
}
