//! Confirms email addresses: `POST /v1/auth/email/verify`, and sending the verification mail again.

use axum::extract::State;
use common::authz::Authorized;
use common::http::Json;
use http::StatusCode;
use serde::Deserialize;

use crate::accounts::{self, attempts, no_account};
use crate::outbox::tokens::{self, Purpose, bad_token};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::audit;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"token": "from-the-mail"})))]
pub struct VerifyEmail {
    /// The token from the mail.
    pub token: String,
}

/// Confirm an email address with the token that was mailed to it.
#[utoipa::path(post, path = "/v1/auth/email/verify", tag = "auth", operation_id = "verify_email",
    request_body = VerifyEmail,
    responses(
        (status = 204, description = "The address is confirmed"),
        (status = 422, description = "`invalid-mail-token`: wrong, used, or older than a day")))]
pub async fn verify(
    State(app): State<App>,
    client: Client,
    Json(body): Json<VerifyEmail>,
) -> Result<StatusCode> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let user = tokens::spend(&tx, &body.token, Purpose::Verify).await?.ok_or_else(bad_token)?;
    accounts::store::set_verified(&tx, user).await?;
    audit::write(&tx, client.audit_entry(Some(user), "user.verify_email", user)).await?;
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Send the verification mail again, unless one was sent within the last minute or the address is verified.
#[utoipa::path(post, path = "/v1/auth/email/resend", tag = "auth", operation_id = "resend_verification",
    responses(
        (status = 202, description = "The mail will be sent if it is needed"),
        (status = 429, description = "`too-many-attempts`, `too-many-messages`")))]
pub async fn resend(State(app): State<App>, authorized: Authorized, client: Client) -> Result<StatusCode> {
    let user = authorized.actor()?.user();
    let db = app.db().await?;
    attempts::count_attempt(&app, &db, &format!("resend {user}"), &client).await?;
    let account = accounts::store::find(&db, user).await?.filter(|a| !a.deleted);
    let account = account.ok_or_else(no_account)?.user;
    if let Some(address) = account.email.filter(|_| !account.email_verified) {
        message_limits::require(&app, &db, Channel::VerifyMail, &address, user, &client).await?;
        outbox::enqueue(&db, Kind::Verify, Some(user), &address).await?;
        app.mail_sender.wake();
    }
    Ok(StatusCode::ACCEPTED)
}
