//! Counts attempts at passwords and codes, and refuses them after too many failures.

use common::Problem;
use deadpool_postgres::GenericClient;

use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::metrics::METRICS;
use crate::runtime::throttle::{Attempt, RetryAfter};

pub fn count(result: &str) {
    METRICS.signins.with_label_values(&[result]).inc();
}

/// Counts an attempt; 429 after too many failures for this account from this address.
pub async fn count_attempt(
    app: &App,
    db: &impl GenericClient,
    account: &str,
    client: &Client,
) -> Result<Attempt> {
    let counted = app.throttle.attempt(db, account, &client.address).await?;
    counted.map_err(|RetryAfter(pause)| {
        count("slow_down");
        let detail = "too many failed attempts; wait before you try again";
        let secs = u32::try_from(pause.as_millis().div_ceil(1000)).unwrap_or(u32::MAX);
        Problem::too_many("too-many-attempts", detail, secs).into()
    })
}

/// Takes the attempt back if its check failed with an error that is not the caller's fault.
pub async fn cancel_if_unchecked<T>(app: &App, attempt: Attempt, checked: Result<T>) -> Result<(Attempt, T)> {
    match checked {
        Ok(result) => Ok((attempt, result)),
        Err(fault) => {
            let cancelled = async { attempt.cancel(&app.db().await?).await };
            if let Err(fault) = cancelled.await {
                tracing::warn!(
                    error = fault.into_problem().detail,
                    "cannot take back an attempt whose password was not checked"
                );
            }
            Err(fault)
        }
    }
}
