//! The worker that sends mails from the outbox. It runs right after a write of this process, and every second
//! for writes of other processes and for due retries. Several processes share the work; a claim gives each mail
//! to one of them.

use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::{SignedDuration, Timestamp};
use lettre::message::Mailbox;
use tokio_util::sync::CancellationToken;

use super::outbox::{self, Channel, Claimed, Kind, Outcome};
use super::texts::{Text, compose};
use super::tokens;
use super::transport::{SendError, Transport, message};
use crate::accounts::guests;
use crate::accounts::store::{self, NoticeRecipient};
use crate::app::App;
use crate::fault::Result;
use crate::message_limits;
use crate::metrics::METRICS;
use crate::notices::of_kind;

const POLL: Duration = Duration::from_secs(1);
const LONGEST_PAUSE_SECS: f64 = 600.0;
const GIVE_UP_AFTER: SignedDuration = SignedDuration::from_hours(72);

/// The most mails about orders that a worker claims with one statement and finishes with another.
const MAX_BATCH: usize = 64;
/// A worker begins no further mail of a batch after this time. It bounds the mails that are sent twice after a crash,
/// and keeps a batch within its claim.
const BATCH_TIME: Duration = Duration::from_millis(250);

/// Sends mail about accounts and measures the outbox, until `stop` is cancelled.
pub async fn run(app: App, transport: Option<Arc<Transport>>, stop: CancellationToken) {
    if transport.is_none() {
        tracing::warn!("neither `mail.folder` nor `mail.smtp_url` is set: no mail is sent");
    }
    loop {
        if let Some(transport) = &transport {
            log_failure(drain(&app, transport, Channel::Mail, &stop).await);
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = app.mail_sender.notified() => {}
            () = tokio::time::sleep(POLL) => {}
        }
        if let Ok(db) = app.db().await
            && let Ok((count, oldest_secs)) = outbox::backlog(&db, &[Channel::Mail, Channel::Order]).await
        {
            METRICS.mail_waiting.set(count);
            METRICS.mail_oldest_secs.set(oldest_secs);
        }
    }
}

/// Sends mail about orders apart from other mail, since a popular show brings thousands at once. A new mail wakes one of
/// four workers; the others join within a second if it falls behind. Runs until `stop` is cancelled.
pub async fn run_orders(app: App, transport: Arc<Transport>, stop: CancellationToken) {
    let worker = || async {
        loop {
            log_failure(drain(&app, &transport, Channel::Order, &stop).await);
            tokio::select! {
                () = stop.cancelled() => return,
                () = app.order_mail_sender.notified() => {}
                () = tokio::time::sleep(POLL) => {}
            }
        }
    };
    tokio::join!(worker(), worker(), worker(), worker());
}

fn log_failure(drained: Result<()>) {
    if let Err(fault) = drained {
        tracing::warn!(error = fault.into_problem().detail, "cannot process the mail outbox; retrying");
    }
}

/// Sends all due mails. A temporary failure ends the run, so that a server in trouble is left alone until the next.
async fn drain(app: &App, transport: &Transport, channel: Channel, stop: &CancellationToken) -> Result<()> {
    let max_batch = if matches!(channel, Channel::Order) { MAX_BATCH } else { 1 };
    let mut limit = max_batch;
    while !stop.is_cancelled() {
        let db = app.db().await?;
        let batch = outbox::claim(&db, channel, limit).await?;
        if batch.is_empty() {
            break;
        }
        let is_notice = |claimed: &&Claimed| matches!(claimed.kind, Some(Kind::Notice(_)));
        let users: Vec<_> = batch.iter().filter(is_notice).filter_map(|claimed| claimed.user).collect();
        let recipients = store::notice_recipients(&db, &users).await?;
        drop(db);
        let (started, mut unsent) = (Instant::now(), batch.iter());
        let (mut finished, mut stopped_by) = (Vec::new(), None);
        while stopped_by.is_none()
            && started.elapsed() < BATCH_TIME
            && let Some(claimed) = unsent.next()
        {
            match send(app, transport, claimed, claimed.user.and_then(|user| recipients.get(&user))).await {
                Ok(Some(outcome)) => finished.push((claimed.id, outcome)),
                failed => stopped_by = Some(failed),
            }
        }
        let db = app.db().await?;
        outbox::finish(&db, &finished).await?;
        outbox::release(&db, &unsent.map(|claimed| claimed.id).collect::<Vec<_>>()).await?;
        if let Some(failed) = stopped_by {
            return failed.map(drop);
        }
        // The claim took all due mails, and a later one wakes a worker.
        if finished.len() == batch.len() && batch.len() < limit {
            break;
        }
        // With a slow server, most of a large batch would only be released again.
        limit = (finished.len() * 2).clamp(1, max_batch);
    }
    Ok(())
}

/// Attempts one mail. `None`: it failed, and its retry is scheduled.
async fn send(
    app: &App,
    transport: &Transport,
    claimed: &Claimed,
    recipient: Option<&NoticeRecipient>,
) -> Result<Option<Outcome>> {
    let (id, label) = (claimed.id, claimed.kind.map_or("unknown", Kind::as_str));
    let outcome = match attempt(app, transport, claimed, recipient).await? {
        Ok(outcome) => outcome,
        Err(SendError::Refused(why)) => {
            tracing::error!(%id, kind = label, why, "a mail was permanently refused");
            Outcome::Refused
        }
        Err(SendError::Temporary(why)) if age(claimed) > GIVE_UP_AFTER => {
            tracing::error!(%id, kind = label, why, "gave up sending a mail");
            Outcome::GivenUp
        }
        Err(SendError::Temporary(why)) => {
            let attempts = claimed.attempts;
            tracing::warn!(%id, kind = label, attempts, why, "a mail was not sent; it will be retried");
            METRICS.mails.with_label_values(&[label, "again"]).inc();
            outbox::retry_in(&app.db().await?, id, pause_secs(attempts)).await?;
            return Ok(None);
        }
    };
    METRICS.mails.with_label_values(&[label, outcome.as_str()]).inc();
    Ok(Some(outcome))
}

pub fn age(claimed: &Claimed) -> SignedDuration {
    Timestamp::now().duration_since(claimed.created_at)
}

/// The pause before the next attempt: 1, 2, 4 … seconds, up to ten minutes.
pub fn pause_secs(attempts: u32) -> f64 {
    f64::from(2u32.saturating_pow(attempts.saturating_sub(1).min(16))).min(LONGEST_PAUSE_SECS)
}

/// Determines the recipient, activates the token and sends the mail, in this order: the link must work before
/// the recipient can read it.
async fn attempt(
    app: &App,
    transport: &Transport,
    claimed: &Claimed,
    recipient: Option<&NoticeRecipient>,
) -> Result<std::result::Result<Outcome, SendError>> {
    let Some(kind) = claimed.kind else {
        return Ok(Err(SendError::Temporary("this release does not know the kind".into())));
    };
    let mut token = String::new();
    let mut address = claimed.address.clone();
    let mut language = claimed.language.clone();
    if let Some(purpose) = kind.purpose() {
        let mut db = app.db().await?;
        let tx = db.transaction().await?;
        let account = match claimed.user {
            Some(user) => store::find_for_update(&tx, user).await?,
            None => match store::find_by_login(&tx, &address).await? {
                Some(account) => store::find_for_update(&tx, account.user.id).await?,
                None => None,
            },
        };
        let account = account.filter(|a| !a.deleted && !a.user.disabled);
        let Some(user) = account.map(|a| a.user) else { return Ok(Ok(Outcome::Dropped)) };
        let same = user.email.as_ref().is_some_and(|own| own.to_lowercase() == address.to_lowercase());
        if !same || (kind == Kind::Verify && user.email_verified) {
            return Ok(Ok(Outcome::Dropped));
        }
        language = user.language;
        // The address as the account spells it, not as the request did.
        address = user.email.unwrap_or(address);
        token = tokens::derive(&app.sealing, purpose, claimed.id);
        // Repeated requests within a minute result in one mail.
        if tokens::recently_sent(&tx, &token, purpose, user.id, &address).await? {
            return Ok(Ok(Outcome::Dropped));
        }
        tokens::activate(&tx, &token, purpose, user.id, &address).await?;
        tx.commit().await?;
    }
    let text = match (kind, &claimed.text) {
        (Kind::Notice(notice), Some(body)) => {
            let mut body = body.clone();
            if claimed.user.is_some() {
                address = recipient.and_then(|recipient| recipient.email.clone()).unwrap_or_default();
            }
            if let Some(orderer) = claimed.free_order_by {
                if !message_limits::allows_free_order(app, &address, claimed.user, orderer).await? {
                    return Ok(Ok(Outcome::Dropped));
                }
                outbox::mark_counted(&app.db().await?, claimed.id).await?;
            }
            if let Some(user) = claimed.user.filter(|_| recipient.is_some_and(|recipient| recipient.is_guest))
            {
                guests::add_token(app, claimed.id, user, &address, &mut body).await?;
            }
            let texts = app.texts(language.as_deref());
            Some(Text { subject: &of_kind(texts, notice).subject, body })
        }
        (Kind::GuestLinks, _) => guests::links::compose(app, claimed.id, &address).await?,
        _ => {
            if let (None, Some(user)) = (kind.purpose(), claimed.user) {
                language = store::language(&app.db().await?, user).await?;
            }
            compose(app.texts(language.as_deref()), kind, &token, &app.config.mail.link_url)
        }
    };
    // Deleted and disabled accounts have no address here and get no mail.
    let Some(text) = text.filter(|_| !address.is_empty()) else { return Ok(Ok(Outcome::Dropped)) };
    let from: Mailbox = match app.config.mail.from.parse() {
        Ok(from) => from,
        Err(error) => return Ok(Err(SendError::Temporary(format!("`mail.from`: {error}")))),
    };
    let message = match message(claimed.id, &from, &address, text) {
        Ok(message) => message,
        Err(unsent) => return Ok(Err(unsent)),
    };
    Ok(transport.send(claimed.id, message).await.map(|()| Outcome::Sent))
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
