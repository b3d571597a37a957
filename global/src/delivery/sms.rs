//! The worker that sends text messages from the outbox. It works like the one for mail (`mail.rs`) but
//! runs separately, so that neither the SMTP server nor the provider delays the other's messages.
//!
//! Invariant: an event results in one text message, unless the answer of a provider without idempotency keys is lost.
//! It waits in the same outbox as mails. The sender looks the number up; the outbox does not store it.

use common::outbox::{self as worker, Next, Outbox};
use jiff::SignedDuration;
use tokio_util::sync::CancellationToken;

use super::attempt::settle;
use crate::accounts::{self, phone_codes};
use crate::outbox::{self, Channel, Claimed, Kind, Outcome, age};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::metrics::METRICS;
use crate::transport::failure::SendError;
use crate::transport::sms::api::Message;
use crate::transport::sms::provider::Provider;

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
        let attempted = attempt(app, self.provider.as_ref(), claimed).await?;
        let settled = settle(app, claimed, ("sms", "sms"), attempted, age(claimed) > GIVE_UP_AFTER).await?;
        let Some(outcome) = settled else { return Ok(Next::Round) };
        outbox::finish(&app.db().await?, &[(claimed.id, outcome)]).await?;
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
) -> Result<Result<Outcome, SendError>> {
    let Some(user) = claimed.user else { return Ok(Ok(Outcome::Dropped)) };
    let db = app.db().await?;
    let (to, text) = match (claimed.kind, &claimed.text) {
        (Some(Kind::PhoneCode), _) => {
            let Some((to, language)) = accounts::store::unverified_number(&db, user).await? else {
                return Ok(Ok(Outcome::Dropped));
            };
            // Repeated requests within a minute result in one message.
            let Some(code) = phone_codes::activate(&db, &app.sealing, claimed.id, user, &to).await? else {
                return Ok(Ok(Outcome::Dropped));
            };
            (to, app.locale(language.as_deref()).format("phone_code.message", &[("code", &code)]))
        }
        (_, Some(text)) => match accounts::store::sms_number(&db, user).await? {
            Some(to) => (to, text.clone()),
            None => return Ok(Ok(Outcome::Dropped)),
        },
        (_, None) => return Ok(Ok(Outcome::Dropped)),
    };
    drop(db);
    let message = Message { id: claimed.id, to: &to, text: &text };
    Ok(provider.send(message).await.map(|()| Outcome::Sent))
}
