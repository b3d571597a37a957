//! Confirms phone numbers: `POST /v1/me/phone/verify`, and sending a code again.

use axum::extract::State;
use common::Problem;
use common::authz::Authorized;
use common::http::Json;
use http::StatusCode;
use serde::Deserialize;

use crate::accounts::{self, attempts, phone_codes};
use crate::outbox;
use crate::runtime::app::App;
use crate::runtime::audit;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VerifyPhone {
    /// The code from the text message.
    #[schema(example = "123456", pattern = "^[0-9]{6}$")]
    pub code: String,
}

/// 422 for a code that is unknown, used, expired or was tried too often; the answer does not reveal which.
fn bad_code() -> Problem {
    let detail = "the code is invalid, used or expired; request another message";
    Problem::unprocessable("invalid-phone-code", detail).field("code", "is invalid, used or expired")
}

/// Confirm the caller's phone number with the code that was sent to it.
///
/// A code is valid for ten minutes and five tries.
#[utoipa::path(post, path = "/v1/me/phone/verify", tag = "accounts", operation_id = "verify_phone",
    request_body = VerifyPhone,
    responses(
        (status = 204, description = "The number is confirmed; it receives notices if the user wants them"),
        (status = 422, description = "`invalid-phone-code`: wrong, used, tried too often or too old"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn verify(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<VerifyPhone>,
) -> Result<StatusCode> {
    let user = authorized.actor()?.user();
    let mut db = app.db().await?;
    let attempt = attempts::count_attempt(&app, &db, &phone_codes::throttle_name(user), &client).await?;
    let phone = phone_codes::check(&db, &app.sealing, user, body.code.trim()).await?.ok_or_else(bad_code)?;
    let tx = db.transaction().await?;
    if !phone_codes::spend(&tx, user, &phone).await?
        || !accounts::store::set_phone_verified(&tx, user, &phone).await?
    {
        return Err(bad_code().into());
    }
    audit::write(&tx, client.audit_entry(Some(user), "user.verify_phone", user)).await?;
    attempt.succeeded(&tx).await?;
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Send a code to the caller's number again, unless one was sent within the last minute or the number is
/// verified.
#[utoipa::path(post, path = "/v1/me/phone/resend", tag = "accounts", operation_id = "resend_phone_code",
    responses(
        (status = 202, description = "A code will be sent if there is an unverified number"),
        (status = 409, description = "`no-messages`: this platform sends no text messages"),
        (status = 429, description = "`too-many-attempts`, `too-many-messages`")))]
pub async fn resend(State(app): State<App>, authorized: Authorized, client: Client) -> Result<StatusCode> {
    let user = authorized.actor()?.user();
    if !app.config.sms.is_on() {
        return Err(Problem::conflict("no-messages", "this platform sends no text messages").into());
    }
    let db = app.db().await?;
    attempts::count_attempt(&app, &db, &phone_codes::throttle_name(user), &client).await?;
    if let Some((number, _)) = accounts::store::unverified_number(&db, user).await? {
        message_limits::require(&app, &db, Channel::Sms, &number, user, &client).await?;
        outbox::enqueue_phone_code(&db, user).await?;
        app.sms_sender.wake();
    }
    Ok(StatusCode::ACCEPTED)
}
