//! Lets a manager see how mail is set up, and send a test mail to their own address. It passes the outbox, so that the
//! response can say what the mail server has answered.

use std::time::Duration;

use axum::extract::State;
use common::Problem;
use common::authz::Authorized;
use common::http::Json;
use serde::Serialize;
use utoipa::ToSchema;

use crate::accounts;
use crate::outbox::texts::Text;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::transport::failure::SendError;
use crate::transport::mail::{Transport, message_about};

/// Within the gateway's deadline for a response.
const PATIENCE: Duration = Duration::from_secs(8);

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailDelivery {
    Smtp,
    /// Mails are written to files, and reach nobody.
    Folder,
    /// Mails wait in the outbox.
    Off,
}

#[derive(Serialize, ToSchema)]
pub struct MailSetUp {
    delivery: MailDelivery,
    #[schema(example = "Marquee <no-reply@marquee.example>")]
    from: String,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TestMailOutcome {
    /// The server or the folder has taken the mail.
    Sent,
    NotSetUp,
    /// The caller's account has no address, as that of an API key.
    NoAddress,
    RecipientRefused,
    SenderRefused,
    Unreachable,
}

#[derive(Serialize, ToSchema)]
pub struct TestMail {
    outcome: TestMailOutcome,
    /// The caller's address.
    to: Option<String>,
    /// Why it failed. It can name the operator's servers, so only callers with the right `policy:write` get it.
    reason: Option<String>,
}

/// No role for a region, company or cinema has a right in `global`, so the route's permission cannot say this.
fn require_manager(authorized: &Authorized) -> Result<()> {
    if authorized.may_somewhere("cinema", "write") { Ok(()) } else { Err(Problem::forbidden().into()) }
}

/// Read how mail is set up. It needs the right `cinema:write` in any cinema.
#[utoipa::path(get, path = "/v1/mail", tag = "cinemas", operation_id = "get_mail_set_up",
    responses(
        (status = 200, description = "The operator's settings", body = MailSetUp),
        (status = 403, description = "`forbidden`")))]
pub async fn read(State(app): State<App>, authorized: Authorized) -> Result<Json<MailSetUp>> {
    require_manager(&authorized)?;
    let mail = &app.config.mail;
    let delivery = match (mail.folder.is_empty(), mail.smtp_url.reveal().is_empty()) {
        (false, _) => MailDelivery::Folder,
        (true, false) => MailDelivery::Smtp,
        (true, true) => MailDelivery::Off,
    };
    Ok(Json(MailSetUp { delivery, from: mail.from.clone() }))
}

/// Send a test mail to the caller's own address. It needs the right `cinema:write` in any cinema.
#[utoipa::path(post, path = "/v1/mail/test", tag = "cinemas", operation_id = "send_test_mail",
    responses(
        (status = 200, description = "The result, also of an attempt that failed", body = TestMail),
        (status = 403, description = "`forbidden`"),
        (status = 429, description = "`too-many-messages`")))]
pub async fn send(State(app): State<App>, authorized: Authorized, client: Client) -> Result<Json<TestMail>> {
    require_manager(&authorized)?;
    let user = authorized.actor()?.user();
    let db = app.db().await?;
    let account = accounts::store::find(&db, user)
        .await?
        .filter(|account| !account.deleted)
        .map(|account| account.user);
    let Some((to, language)) = account.and_then(|account| Some((account.email?, account.language))) else {
        return Ok(Json(TestMail { outcome: TestMailOutcome::NoAddress, to: None, reason: None }));
    };
    message_limits::require(&app, &db, Channel::TestMail, &to, user, &client).await?;
    drop(db);
    let (outcome, reason) = match deliver(&app, &to, language.as_deref()).await {
        Ok(outcome) => (outcome, None),
        Err(SendError::Refused(why) | SendError::Deferred(why)) => {
            (TestMailOutcome::RecipientRefused, Some(why))
        }
        Err(SendError::SenderRefused(why)) => (TestMailOutcome::SenderRefused, Some(why)),
        Err(SendError::Temporary(why)) => (TestMailOutcome::Unreachable, Some(why)),
    };
    if let Some(why) = &reason {
        tracing::warn!(why, "a test mail was not sent");
    }
    let reason = reason.filter(|_| authorized.may(None, "policy", "write"));
    Ok(Json(TestMail { outcome, to: Some(to), reason }))
}

async fn deliver(app: &App, to: &str, language: Option<&str>) -> Result<TestMailOutcome, SendError> {
    let config = &app.config.mail;
    let transport = Transport::new(config).map_err(|error| SendError::Temporary(error.to_string()))?;
    let (Some(transport), Some(from)) = (transport, config.sender()) else {
        return Ok(TestMailOutcome::NotSetUp);
    };
    let (id, text) = (common::clock::uuid_v7(), Text::new(app.locale(language), "test_mail", &[]));
    let mail = message_about(id, &from, to, (&text.subject, &text.body), Vec::new())?;
    let sent = tokio::time::timeout(PATIENCE, transport.send(id, mail)).await;
    sent.map_err(|_| SendError::Temporary("the mail server did not answer in time".into()))??;
    Ok(TestMailOutcome::Sent)
}
