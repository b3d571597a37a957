//! What follows an attempt to send a mail or a text message.

use std::time::Duration;

use common::backoff::Backoff;

use crate::outbox::{self, Claimed, Outcome};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::metrics::METRICS;
use crate::transport::failure::SendError;

/// The pauses between the attempts of one message.
const RETRIES: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(600));

/// Logs and counts the attempt under these labels. `None`: it failed, and its retry is scheduled.
pub async fn settle(
    app: &App,
    claimed: &Claimed,
    (channel, kind): (&str, &str),
    attempted: Result<Outcome, SendError>,
    gives_up: bool,
) -> Result<Option<Outcome>> {
    let &Claimed { id, attempts, .. } = claimed;
    if matches!(attempted, Err(SendError::SenderRefused(_))) {
        METRICS.sender_refusals.with_label_values(&[channel]).inc();
    }
    let what = if channel == "sms" { "a text message" } else { "a mail" };
    let outcome = match attempted {
        Ok(outcome) => Some(outcome),
        Err(SendError::Refused(why)) => {
            tracing::error!(%id, kind, why, "{what} was permanently refused");
            Some(Outcome::Refused)
        }
        Err(why) if gives_up => {
            tracing::error!(%id, kind, %why, "gave up sending {what}");
            Some(Outcome::GivenUp)
        }
        Err(why) => {
            tracing::warn!(%id, kind, attempts, %why, "{what} was not sent; it will be retried");
            None
        }
    };
    METRICS.mails.with_label_values(&[kind, outcome.map_or("again", Outcome::as_str)]).inc();
    if outcome.is_none() {
        outbox::retry_in(&app.db().await?, id, pause_secs(attempts)).await?;
    }
    Ok(outcome)
}

/// The pause before the next attempt: 1, 2, 4 … seconds, up to ten minutes.
fn pause_secs(attempts: u32) -> f64 {
    RETRIES.pause(attempts).as_secs_f64()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_double_and_are_bounded() {
        let pauses: Vec<f64> = [1, 2, 3, 10, 11, 40].map(pause_secs).to_vec();
        assert_eq!(pauses, [1.0, 2.0, 4.0, 512.0, 600.0, 600.0]);
    }
}
