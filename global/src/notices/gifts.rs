//! Mails about gift cards that were bought online: to the buyer, and to the recipient whom the buyer has named.
//!
//! Invariants: the ids of the mails follow from the order, so a repeated request sends nothing again. The buyer always gets
//! the code, and learns if the limits on mails have kept it from the recipient.

use common::proto::notices::gifts_server::Gifts;
use common::proto::notices::{Gift, GiftReply, GiftRequest};
use common::seal::SealingKey;
use common::{Problem, ReservationId, UserId};
use deadpool_postgres::GenericClient;
use prost::Message;
use sha2::{Digest, Sha256};
use tonic::{Request, Response, Status};
use uuid::Uuid;

use crate::accounts;
use crate::guests::{adoption, orders};
use crate::outbox::letter::{self, Letter};
use crate::outbox::texts::tickets_link;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::grpc::Server;
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::{db, person_keys};

#[tonic::async_trait]
impl Gifts for Server {
    async fn mail_gift(&self, request: Request<GiftRequest>) -> Result<Response<GiftReply>, Status> {
        let request = self.authenticate(request, |request| &request.region)?;
        let (Ok(buyer), Ok(order)) = (request.user_id.parse(), request.order_id.parse()) else {
            return Err(Status::invalid_argument("an id is invalid"));
        };
        let mailed =
            if self.mail_enabled { mail(&self.app, buyer, order, &request).await } else { Ok(Some(false)) };
        let is_mailed = mailed?.ok_or_else(|| Status::unavailable("the guest has not been adopted yet"))?;
        Ok(Response::new(GiftReply { is_mailed }))
    }
}

/// Returns [`GiftReply::is_mailed`], or `None` if the buyer is a guest who has not arrived from a region yet.
async fn mail(app: &App, buyer: UserId, order: ReservationId, request: &GiftRequest) -> Result<Option<bool>> {
    let mut db = app.db().await?;
    if adoption::awaited(&db, &[buyer]).await?.contains(&buyer) {
        return Ok(None);
    }
    let tx = db.transaction().await?;
    // The lock orders repetitions, and keeps the recipient's mail from being written after the account's deletion.
    let account = accounts::store::find_for_update(&tx, buyer)
        .await?
        .filter(|found| !found.deleted && !found.user.disabled);
    let Some(user) = account.map(|account| account.user) else { return Ok(Some(false)) };
    let writer =
        Writer { app, request, gift: open(app, &tx, buyer, request).await?, language: user.language };
    let (own_id, gift_id) =
        (mail_id(order, if request.is_refunded { "refund" } else { "buyer" }), mail_id(order, "gift"));
    let recipient = &writer.gift.recipient_email;
    let mut is_mailed = request.is_refunded || recipient.is_empty() || is_known(&tx, gift_id).await?;
    if is_known(&tx, own_id).await? {
        return Ok(Some(is_mailed));
    }
    if !is_mailed && message_limits::allows_recipient(app, &tx, Channel::GiftMail, recipient).await? {
        is_mailed =
            letter::enqueue(app, &tx, gift_id, Some(buyer), recipient, &writer.to_recipient()).await?;
    }
    tx.commit().await?;
    drop(db);

    if let Some(address) = &user.email {
        let mut line = format!("\n{}\n", tickets_link(&app.config.mail.link_url, order));
        orders::add_token(app, own_id, (buyer, order), address, &mut line).await?;
        let letter = writer.to_buyer(is_mailed, line.trim());
        letter::enqueue(app, &app.db().await?, own_id, Some(buyer), address, &letter).await?;
    }
    app.order_mail_sender.wake();
    Ok(Some(is_mailed))
}

fn mail_id(order: ReservationId, purpose: &str) -> Uuid {
    let digest = Sha256::digest(format!("{purpose} mail of {order}"));
    Uuid::from_bytes(std::array::from_fn(|at| digest[at]))
}

async fn is_known(db: &impl GenericClient, mail: Uuid) -> Result<bool> {
    Ok(db::row(db, "SELECT FROM mail_outbox WHERE id = $1", &[&mail]).await?.is_some())
}

async fn open(app: &App, db: &impl GenericClient, buyer: UserId, request: &GiftRequest) -> Result<Gift> {
    let keys = person_keys::for_users(db, &app.sealing, &[buyer]).await?.keys;
    let gift = keys.first().and_then(|person| {
        let key = SealingKey::from_bytes(person.key.as_ref().try_into().ok()?);
        Gift::decode(key.open(&request.order_id, &request.sealed).ok()?.as_slice()).ok()
    });
    Ok(gift.ok_or_else(|| Problem::internal("cannot open the order of a gift card"))?)
}

/// Both mails are in the buyer's language.
struct Writer<'a> {
    app: &'a App,
    request: &'a GiftRequest,
    gift: Gift,
    language: Option<String>,
}

impl Writer<'_> {
    fn to_recipient(&self) -> Letter {
        let base = self.app.config.mail.link_url.trim_end_matches('/');
        let message = if self.gift.message.is_empty() { "" } else { "message" };
        let link = format!("{base}/cinemas/{}", self.request.cinema_id);
        self.letter("gift_subject", &["gift", message, "code", "how_to_use"], &link)
    }

    fn to_buyer(&self, is_mailed: bool, link: &str) -> Letter {
        if self.request.is_refunded {
            return self.letter("refund_subject", &["refunded", "order"], link);
        }
        let delivery = if is_mailed { "sent" } else { "not_sent" };
        let delivery = if self.gift.recipient_email.is_empty() { "" } else { delivery };
        self.letter("subject", &["bought", "code", delivery, "how_to_use", "order"], link)
    }

    /// The subject and the paragraphs are attributes of `gift_card` in the catalogue. An empty name is skipped.
    fn letter(&self, subject: &str, paragraphs: &[&str], link: &str) -> Letter {
        let Self { app, request, gift, language } = self;
        let locale = app.locale(language.as_deref());
        let amount = papers::Formats::of(locale, &request.country).money(&request.amount);
        let values = [
            ("cinema", request.cinema.as_str()),
            ("amount", &amount),
            ("reference", &request.reference),
            ("code", &gift.code),
            ("recipient", &gift.recipient_email),
            ("sender", &gift.sender_name),
            ("message", &gift.message),
        ];
        let link = (!app.config.mail.link_url.is_empty()).then(|| link.to_owned());
        let text = |name: &str| locale.format(&format!("gift_card.{name}"), &values);
        let filled = paragraphs.iter().copied().filter(|name| !name.is_empty()).map(text);
        Letter {
            subject: text(subject),
            body: filled.chain(link.clone()).chain(["Marquee\n".into()]).collect::<Vec<_>>().join("\n\n"),
            language: language.clone(),
            company: request.company_id.parse().ok(),
            link,
            highlight: Some(gift.code.clone()),
        }
    }
}
