//! The worker that sends mails from the outbox. It runs right after a write of this process, and every second
//! for writes of other processes and for due retries. Several processes share the work; a claim gives each mail
//! to one of them.
//!
//! Invariant: a mail about tickets is given up only for a reason that concerns its recipient.

use std::sync::Arc;
use std::time::{Duration, Instant};

use common::outbox::{self as worker, Next, Outbox};
use jiff::SignedDuration;
use tokio_util::sync::CancellationToken;

use super::attempt::settle;
use super::frame::Frames;
use super::rich;
use crate::access::invitations;
use crate::accounts::store::NoticeRecipient;
use crate::accounts::{self, address_claims};
use crate::guests;
use crate::legacy::mails;
use crate::notices::returns;
use crate::outbox::letter::{self, Letter};
use crate::outbox::texts::{Text, compose, tickets_link};
use crate::outbox::{self, Channel, Claimed, Kind, Outcome, age, tokens};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::message_limits;
use crate::runtime::metrics::METRICS;
use crate::transport::failure::SendError;
use crate::transport::mail::{Transport, message_about};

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
    let task = worker::task("mail_outbox").woken_by(&app.mail_sender);
    worker::run(task, Sender::new(app, transport, Channel::Mail), &stop).await;
}

/// Sends mail about orders apart from other mail, since a popular show brings thousands at once. A new mail wakes one of
/// four workers; the others join within a second if it falls behind. Runs until `stop` is cancelled.
pub async fn run_orders(app: App, transport: Arc<Transport>, stop: CancellationToken) {
    let task = worker::task("order_mail_outbox").woken_by(&app.order_mail_sender);
    let sender = Sender::new(app, Some(transport), Channel::Order);
    let one = || worker::run(task.clone(), sender.clone(), &stop);
    tokio::join!(one(), one(), one(), one());
}

#[derive(Clone)]
struct Sender {
    app: App,
    /// `None`: the outbox is only measured.
    transport: Option<Arc<Transport>>,
    channel: Channel,
    /// The size of the next claim.
    limit: usize,
}

impl Sender {
    fn new(app: App, transport: Option<Arc<Transport>>, channel: Channel) -> Self {
        Self { app, transport, channel, limit: 1 }
    }

    fn max_batch(&self) -> usize {
        if self.channel == Channel::Order { MAX_BATCH } else { 1 }
    }
}

impl Outbox for Sender {
    type Item = Claimed;

    async fn begin(&mut self) -> anyhow::Result<()> {
        self.limit = self.max_batch();
        Ok(())
    }

    async fn take(&mut self) -> anyhow::Result<Vec<Claimed>> {
        if self.transport.is_none() {
            return Ok(Vec::new());
        }
        Ok(outbox::claim(&self.app.db().await?, self.channel, self.limit).await?)
    }

    /// A temporary failure ends the round, so that a server in trouble is left alone until the next.
    async fn deliver(&mut self, batch: Vec<Claimed>) -> anyhow::Result<Next> {
        let (app, Some(transport)) = (&self.app, &self.transport) else { return Ok(Next::Round) };
        let is_notice = |claimed: &&Claimed| matches!(claimed.kind, Some(Kind::Notice(_)));
        let users: Vec<_> = batch.iter().filter(is_notice).filter_map(|claimed| claimed.user).collect();
        let recipients = accounts::store::notice_recipients(&app.db().await?, &users).await?;
        let (started, mut unsent) = (Instant::now(), batch.iter());
        let (mut finished, mut stopped_by, mut frames) = (Vec::new(), None, Frames::default());
        while stopped_by.is_none()
            && started.elapsed() < BATCH_TIME
            && let Some(claimed) = unsent.next()
        {
            match send(
                app,
                transport,
                &mut frames,
                claimed,
                claimed.user.and_then(|user| recipients.get(&user)),
            )
            .await
            {
                Ok(Some(outcome)) => finished.push((claimed.id, outcome)),
                failed => stopped_by = Some(failed),
            }
        }
        let db = app.db().await?;
        outbox::finish(&db, &finished).await?;
        outbox::release(&db, &unsent.map(|claimed| claimed.id).collect::<Vec<_>>()).await?;
        if let Some(failed) = stopped_by {
            failed?;
            return Ok(Next::Round);
        }
        // The claim took all due mails, and a later one wakes a worker.
        if finished.len() == batch.len() && batch.len() < self.limit {
            return Ok(Next::Round);
        }
        // With a slow server, most of a large batch would only be released again.
        self.limit = (finished.len() * 2).clamp(1, self.max_batch());
        Ok(Next::Batch)
    }

    async fn measure(&mut self) -> anyhow::Result<()> {
        // One worker does this for all five.
        if self.channel == Channel::Mail {
            self.transport.iter().for_each(|transport| transport.close_idle());
            let channels = [Channel::Mail, Channel::Order];
            let (count, oldest_secs) = outbox::backlog(&self.app.db().await?, &channels).await?;
            METRICS.mail_waiting.set(count);
            METRICS.mail_oldest_secs.set(oldest_secs);
        }
        Ok(())
    }
}

/// Attempts one mail. `None`: it failed, and its retry is scheduled.
async fn send(
    app: &App,
    transport: &Transport,
    frames: &mut Frames,
    claimed: &Claimed,
    recipient: Option<&NoticeRecipient>,
) -> Result<Option<Outcome>> {
    let attempted = attempt(app, transport, frames, claimed, recipient).await?;
    let is_last = attempted.as_ref().is_err_and(|why| gives_up(claimed.kind, why, age(claimed)));
    settle(app, claimed, ("mail", claimed.kind.map_or("unknown", Kind::as_str)), attempted, is_last).await
}

/// Mails about accounts expire whatever delayed them: a late one would alarm its reader, who can request another.
fn gives_up(kind: Option<Kind>, error: &SendError, age: SignedDuration) -> bool {
    let must_arrive = matches!(
        kind,
        None | Some(Kind::Notice(_) | Kind::DistributorReturn | Kind::GuestLinks | Kind::Letter)
    );
    age > GIVE_UP_AFTER && (!must_arrive || matches!(error, SendError::Deferred(_)))
}

/// Determines the recipient, activates the token and sends the mail, in this order: the link must work before
/// the recipient can read it.
async fn attempt(
    app: &App,
    transport: &Transport,
    frames: &mut Frames,
    claimed: &Claimed,
    recipient: Option<&NoticeRecipient>,
) -> Result<Result<Outcome, SendError>> {
    let Some(kind) = claimed.kind else {
        return Ok(Err(SendError::Temporary("this release does not know the kind".into())));
    };
    let Some(from) = app.config.mail.sender() else {
        return Ok(Err(SendError::SenderRefused("`mail.from` is invalid".into())));
    };
    let built = match kind {
        Kind::DistributorReturn => returns::message(Some(from), claimed),
        Kind::Letter => match letter::open(app, claimed.text.as_deref().unwrap_or_default()) {
            Some(letter) => {
                rich::message(app, frames, claimed, (from, claimed.address.clone()), letter).await?
            }
            None => Err(SendError::Temporary("the master key does not open it".into())),
        },
        _ => match write(app, kind, claimed, recipient).await? {
            None => return Ok(Ok(Outcome::Dropped)),
            Some((to, letter)) if kind == Kind::Invitation => {
                message_about(claimed.id, &from, &to, (&letter.subject, &letter.body), Vec::new())
            }
            Some((to, letter)) => rich::message(app, frames, claimed, (from, to), letter).await?,
        },
    };
    Ok(match built {
        Ok(message) => transport.send(claimed.id, message).await.map(|()| Outcome::Sent),
        Err(unsent) => Err(unsent),
    })
}

/// The address and the text. `None` if there is no recipient any more.
async fn write(
    app: &App,
    kind: Kind,
    claimed: &Claimed,
    recipient: Option<&NoticeRecipient>,
) -> Result<Option<(String, Letter)>> {
    let mut token = String::new();
    let mut address = claimed.address.clone();
    let mut language = claimed.language.clone();
    if let Some(purpose) = kind.purpose() {
        let mut db = app.db().await?;
        let tx = db.transaction().await?;
        let account = match claimed.user {
            Some(user) => accounts::store::find_for_update(&tx, user).await?,
            None => match accounts::store::find_by_login(&tx, &address).await? {
                Some(account) => accounts::store::find_for_update(&tx, account.user.id).await?,
                None => None,
            },
        };
        let Some(user) = account.filter(|a| !a.deleted).map(|a| a.user) else { return Ok(None) };
        if user.disabled && !(kind == Kind::Reset && address_claims::yields_to_reset(&tx, &user).await?) {
            return Ok(None);
        }
        let same = user.email.as_ref().is_some_and(|own| own.to_lowercase() == address.to_lowercase());
        if !same || (kind == Kind::Verify && user.email_verified) {
            return Ok(None);
        }
        language = user.language;
        // The address as the account spells it, not as the request did.
        address = user.email.unwrap_or(address);
        token = tokens::derive(&app.sealing, purpose, claimed.id);
        // Repeated requests within a minute result in one mail.
        if tokens::recently_sent(&tx, &token, purpose, user.id, &address).await? {
            return Ok(None);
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
            let guest = claimed.user.filter(|_| recipient.is_some_and(|recipient| recipient.is_guest));
            let of_guest = guest.zip(claimed.reservation.or_else(|| mails::linked_in(app, &body)));
            if let Some((_, order)) = of_guest {
                address =
                    guests::orders::corrected_address(&app.db().await?, order).await?.unwrap_or(address);
            }
            if let Some(orderer) = claimed.free_order_by {
                if !message_limits::allows_free_order(app, &address, claimed.user, orderer).await? {
                    return Ok(None);
                }
                outbox::mark_counted(&app.db().await?, claimed.id).await?;
            }
            if let Some(of_guest) = of_guest {
                guests::orders::add_token(app, claimed.id, of_guest, &address, &mut body).await?;
            }
            let subject = app.locale(language.as_deref()).text(&format!("{}.subject", notice.as_str()));
            Some(Text { subject, body })
        }
        (Kind::Invitation, _) => invitations::mail::compose(app, claimed.id).await?,
        (Kind::GuestLinks, _) => guests::links::compose(app, claimed.id, &address, &mut language).await?,
        _ => {
            if let (None, Some(user)) = (kind.purpose(), claimed.user) {
                language = accounts::store::language(&app.db().await?, user).await?;
            }
            compose(app.locale(language.as_deref()), kind, &token, &app.config.mail.link_url)
        }
    };
    // Deleted and disabled accounts have no address here and get no mail.
    let has_address = !address.is_empty() && !address.ends_with(address_claims::NO_MAILBOX);
    let Some(Text { subject, body }) = text.filter(|_| has_address) else { return Ok(None) };
    // The platform's link follows all names, which could imitate it.
    let start = claimed.reservation.map(|order| tickets_link(&app.config.mail.link_url, order));
    let link = start.and_then(|start| body.lines().rfind(|line| line.starts_with(&start)).map(str::to_owned));
    Ok(Some((address, Letter { subject, body, language, link, ..Letter::default() })))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn age_ends_a_mail_about_tickets_only_if_its_recipient_delays_it() {
        let (tickets, old) =
            (Some(Kind::Notice(crate::outbox::notice::Kind::OrderConfirmed)), GIVE_UP_AFTER * 100);
        for error in [SendError::SenderRefused(String::new()), SendError::Temporary(String::new())] {
            for kind in [tickets, Some(Kind::GuestLinks), None] {
                assert!(!gives_up(kind, &error, old), "{kind:?} {error:?}");
            }
            assert!(gives_up(Some(Kind::Reset), &error, old));
        }
        let full = SendError::Deferred(String::new());
        assert!(gives_up(tickets, &full, old) && !gives_up(tickets, &full, GIVE_UP_AFTER));
    }
}
