//! Receives notices about orders from regions over gRPC (`common/proto/notices.proto`) and writes mails and
//! text messages for them to the outbox.

use common::UserId;
use common::proto::notices::notices_server::Notices;
use common::proto::notices::{
    ConfirmationReply, ConfirmationRequest, Notice, Refusal, ReturnReply, ReturnRequest, TellReply,
    TellRequest,
};
use http::StatusCode;
use tonic::{Request, Response, Status};

use super::{Recipient, ValidNotice, confirmation, returns, texts};
use crate::accounts;
use crate::guests::adoption;
use crate::legacy::since;
use crate::outbox::notice::Kind;
use crate::outbox::{self, Channel, NoticeRow, renderer, tickets};
use crate::runtime::fault::Result;
use crate::runtime::grpc::Server;
use crate::runtime::metrics::METRICS;
use crate::runtime::platform_version;

const MAX_NOTICES: usize = 1_000;

#[tonic::async_trait]
impl Notices for Server {
    async fn tell(&self, request: Request<TellRequest>) -> Result<Response<TellReply>, Status> {
        let TellRequest { notices, .. } = self.authenticate(request, |request| &request.teller)?;
        if notices.len() > MAX_NOTICES {
            return Err(Status::invalid_argument("too many notices in one request"));
        }
        if !self.mail_enabled && !self.sms_enabled {
            return Ok(Response::new(TellReply::default()));
        }
        let deferred = self.enqueue(&notices).await?;
        Ok(Response::new(TellReply { deferred }))
    }

    async fn prepare_confirmation(
        &self,
        request: Request<ConfirmationRequest>,
    ) -> Result<Response<ConfirmationReply>, Status> {
        let request = self.authenticate(request, |request| &request.region)?;
        if !self.mail_enabled {
            let refusal = Refusal::NoMail.into();
            return Ok(Response::new(ConfirmationReply { refusal, retry_after_secs: 0 }));
        }
        let (refusal, retry_after_secs) = refusal_of(confirmation::prepare(&self.app, &request).await)?;
        Ok(Response::new(ConfirmationReply { refusal: refusal.into(), retry_after_secs }))
    }

    async fn send_return(&self, request: Request<ReturnRequest>) -> Result<Response<ReturnReply>, Status> {
        let request = self.authenticate(request, |request| &request.region)?;
        let (refusal, retry_after_secs) = match self.mail_enabled {
            true => refusal_of(returns::enqueue(&self.app, request).await)?,
            false => (Refusal::NoMail, 0),
        };
        Ok(Response::new(ReturnReply { refusal: refusal.into(), retry_after_secs }))
    }
}

/// The refusal, and after how many seconds the limits on mails allow another one.
fn refusal_of(result: Result<Refusal>) -> Result<(Refusal, u32), Status> {
    match result.map_err(|fault| fault.into_problem()) {
        Ok(refusal) => Ok((refusal, 0)),
        Err(problem) if problem.status == StatusCode::TOO_MANY_REQUESTS => {
            Ok((Refusal::TooManyMessages, problem.retry_after_secs.unwrap_or(1)))
        }
        Err(problem) => Err(Status::unavailable(problem.detail)),
    }
}

impl Server {
    /// Returns the ids of the notices whose guests have not arrived from their regions yet.
    async fn enqueue(&self, notices: &[Notice]) -> Result<Vec<String>> {
        let mut recent = Vec::with_capacity(notices.len());
        for notice in notices {
            match ValidNotice::parse(notice) {
                Some(valid) if valid.is_recent() => recent.push(valid),
                Some(_) => {}
                None => {
                    METRICS.mails.with_label_values(&["notice", "refused"]).inc();
                    tracing::error!(
                        id = notice.id,
                        kind = notice.kind,
                        "refused an invalid notice from a region"
                    );
                }
            }
        }
        let users: Vec<UserId> = recent.iter().filter_map(ValidNotice::user).collect();
        let db = self.app.db().await?;
        // Before the recipients are read, so that a guest who arrives in between is not taken for an erased one.
        let awaited = adoption::awaited(&db, &users).await?;
        let (deferred, recent): (Vec<_>, Vec<_>) =
            recent.into_iter().partition(|notice| notice.user().is_some_and(|user| awaited.contains(&user)));
        let recipients = accounts::store::notice_recipients(&db, &users).await?;
        let seals = platform_version::is_reached(&db, since::SEALED_TICKETS).await?;
        let mut rows = Vec::new();
        for notice in &recent {
            let (address, wants_messages, language) = match &notice.recipient {
                Recipient::Guest(address) => (address.as_str(), false, None),
                // The sender looks the address up.
                Recipient::Account(user) => match recipients.get(user) {
                    Some(recipient) => ("", recipient.wants_messages, recipient.language.as_deref()),
                    None => continue,
                },
            };
            let locale = self.app.locale(language);
            let (kind, user, reservation) = (notice.kind, notice.user(), notice.reservation);
            let row = |id, channel, text| NoticeRow {
                id,
                channel,
                kind,
                user,
                address,
                language,
                text,
                reservation,
                free_order_by: None,
                tickets: None,
            };
            if self.mail_enabled {
                let text = texts::mail(locale, notice, &self.app.config.mail.link_url);
                let stored = |json: String| {
                    if seals { tickets::seal(&self.app, notice.mail_id(), &json) } else { json }
                };
                // An offer has a deadline, so it must not wait for the tickets of an on-sale.
                let channel = if kind == Kind::SeatsOffered { Channel::Mail } else { Channel::Order };
                rows.push(NoticeRow {
                    free_order_by: notice.notice.free_order_by.parse().ok(),
                    tickets: notice.enclosure(locale).map(stored),
                    ..row(notice.mail_id(), channel, text)
                });
            }
            if self.sms_enabled && wants_messages {
                let text = texts::message(locale, notice);
                // Only verified numbers get text messages, which need no further limit.
                rows.push(row(notice.id, Channel::Sms, text));
            }
        }
        tickets::keep_posters(&db, notices).await?;
        if outbox::enqueue_notices(&db, &rows).await? > 0 {
            renderer::announce(recent.iter().filter(|valid| valid.order.is_some()).count());
            self.app.order_mail_sender.wake();
            self.app.sms_sender.wake();
            if rows.iter().any(|row| row.channel == Channel::Mail) {
                self.app.mail_sender.wake();
            }
        }
        Ok(deferred.iter().map(|valid| valid.notice.id.clone()).collect())
    }
}
