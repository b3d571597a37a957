//! The worker that sends text messages from the outbox. It works like the one for mail (`mail/sender.rs`) but
//! runs separately, so that neither the SMTP server nor the provider delays the other's messages.

use common::outbox::{self as worker, Next, Outbox};
use jiff::SignedDuration;
use tokio_util::sync::CancellationToken;

use super::codes;
use super::provider::{Message, Provider};
use crate::accounts::store;
use crate::app::App;
use crate::fault::Result;
use crate::mail::failure::SendError;
use crate::mail::outbox::{self, Channel, Claimed, Kind, Outcome};
use crate::mail::sender::{age, pause_secs};
use crate::metrics::METRICS;

/// A text message that arrives later than this would confuse.
const GIVE_UP_AFTER: SignedDuration = SignedDuration::from_hours(24);

/// Runs until `stop` is cancelled.
pub async fn run(app: App, provider: Box<dyn Provider>, stop: CancellationToken) {
    let task = worker::task("sms_outbox").woken_by(&app.sms_sender);
    worker::run(task, Sender { app, provider }, &stop).await;
}

struct Sender {
    app: App,
    provider: Box<dyn Provider>,
}

impl Outbox for Sender {
    type Item = Claimed;

    async fn take(&mut self) -> anyhow::Result<Vec<Claimed>> {
        Ok(outbox::claim(&self.app.db().await?, Channel::Sms, 1).await?)
    }

    /// A temporary failure ends the round, so that a provider in trouble is left alone until the next.
    async fn deliver(&mut self, batch: Vec<Claimed>) -> anyhow::Result<Next> {
        let (app, [claimed]) = (&self.app, batch.as_slice()) else { anyhow::bail!("a claim has one row") };
        let id = claimed.id;
        let attempted = attempt(app, self.provider.as_ref(), claimed).await?;
        if matches!(attempted, Err(SendError::SenderRefused(_))) {
            METRICS.sender_refusals.with_label_values(&["sms"]).inc();
        }
        let outcome = match attempted {
            Ok(outcome) => outcome,
            Err(SendError::Refused(why)) => {
                tracing::error!(%id, why, "a text message was permanently refused");
                Outcome::Refused
            }
            Err(why) if age(claimed) > GIVE_UP_AFTER => {
                tracing::error!(%id, %why, "gave up sending a text message");
                Outcome::GivenUp
            }
            Err(why) => {
                let attempts = claimed.attempts;
                tracing::warn!(%id, attempts, %why, "a text message was not sent; it will be retried");
                METRICS.mails.with_label_values(&["sms", "again"]).inc();
                outbox::retry_in(&app.db().await?, id, pause_secs(claimed.attempts)).await?;
                return Ok(Next::Round);
            }
        };
        outbox::finish(&app.db().await?, &[(id, outcome)]).await?;
        METRICS.mails.with_label_values(&["sms", outcome.as_str()]).inc();
        Ok(Next::Batch)
    }

    async fn measure(&mut self) -> anyhow::Result<()> {
        let (count, _) = outbox::backlog(&self.app.db().await?, &[Channel::Sms]).await?;
        METRICS.sms_waiting.set(count);
        Ok(())
    }
}

/// Sends to the account's present number, if the user still wants notices, or still has to verify the number.
async fn attempt(
    app: &App,
    provider: &dyn Provider,
    claimed: &Claimed,
) -> Result<std::result::Result<Outcome, SendError>> {
    let Some(user) = claimed.user else { return Ok(Ok(Outcome::Dropped)) };
    let db = app.db().await?;
    let (to, text) = match (claimed.kind, &claimed.text) {
        (Some(Kind::PhoneCode), _) => {
            let Some((to, language)) = store::unverified_number(&db, user).await? else {
                return Ok(Ok(Outcome::Dropped));
            };
            // Repeated requests within a minute result in one message.
            let Some(code) = codes::activate(&db, &app.sealing, claimed.id, user, &to).await? else {
                return Ok(Ok(Outcome::Dropped));
            };
            (to, app.locale(language.as_deref()).format("phone_code.message", &[("code", &code)]))
        }
        (_, Some(text)) => match store::sms_number(&db, user).await? {
            Some(to) => (to, text.clone()),
            None => return Ok(Ok(Outcome::Dropped)),
        },
        (_, None) => return Ok(Ok(Outcome::Dropped)),
    };
    drop(db);
    let message = Message { id: claimed.id, to: &to, text: &text };
    Ok(provider.send(message).await.map(|()| Outcome::Sent))
}
