//! Resets a forgotten password: `POST /v1/auth/password/forgot` and `…/reset`.
//!
//! Invariant: "forgot" does the same work for every address: it writes one row to the outbox. The mail sender
//! looks the account up after the request has been answered, so neither the answer nor its duration reveals
//! whether there is one.

use axum::extract::State;
use common::http::{Json, reject_invalid_fields};
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use crate::accounts::{self, address_claims, attempts, second_factor, sessions};
use crate::outbox::tokens::{self, Purpose, bad_token};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::{account_rules, audit, feed};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ForgotPassword {
    #[schema(example = "ann@example.org", max_length = 254)]
    pub email: String,
}

/// Send a token for a password reset if there is an account with this email address.
#[utoipa::path(post, path = "/v1/auth/password/forgot", tag = "auth", operation_id = "forgot_password",
    request_body = ForgotPassword,
    responses(
        (status = 202, description = "Accepted, whether or not there is such an account"),
        (status = 429, description = "`too-many-messages`; `too-many-attempts`: too many requests for this email address from this client")))]
pub async fn forgot(
    State(app): State<App>,
    client: Client,
    Json(body): Json<ForgotPassword>,
) -> Result<StatusCode> {
    let email = &common::email::canonical(&body.email);
    reject_invalid_fields(account_rules::email(email).into_iter().collect())?;
    let db = app.db().await?;
    attempts::count_attempt(&app, &db, &format!("forgot {email}"), &client).await?;
    message_limits::require_for_network(&app, &db, Channel::ResetMail, &client).await?;
    // When the address has just received several mails, the last of them still works. A refusal would allow a
    // stranger to lock the owner out.
    if message_limits::allows_recipient(&app, &db, Channel::ResetMail, email).await? {
        outbox::enqueue(&db, Kind::Reset, None, email).await?;
        app.mail_sender.wake();
    }
    Ok(StatusCode::ACCEPTED)
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"token": "from-the-mail", "password": "a seat in row F"})))]
pub struct ResetPassword {
    /// The token from the mail.
    pub token: String,
    #[schema(min_length = 10, max_length = 256)]
    pub password: String,
}

/// Set a new password with the token from the mail; all sessions of the account end.
///
/// The token is valid once and for 30 minutes. A rejected password does not use it up. A phone number that was added
/// before the email address was verified is removed.
///
/// If an account with a second factor has changed to this address without verifying it, that account loses the address,
/// and the password is that of a new account.
#[utoipa::path(post, path = "/v1/auth/password/reset", tag = "auth", operation_id = "reset_password",
    request_body = ResetPassword,
    responses(
        (status = 204, description = "The password was changed; all sessions have ended"),
        (status = 422, description = "`invalid-mail-token`: wrong, used or too old; or a weak password")))]
pub async fn reset(
    State(app): State<App>,
    client: Client,
    Json(body): Json<ResetPassword>,
) -> Result<StatusCode> {
    let db = app.db().await?;
    let user = tokens::owner(&db, &body.token, Purpose::Reset).await?.ok_or_else(bad_token)?;
    let account = accounts::store::find(&db, user).await?.ok_or_else(bad_token)?.user;
    drop(db);
    let names = [account.username.as_deref(), account.email.as_deref(), Some(&account.name)];
    let own: Vec<&str> = names.into_iter().flatten().collect();
    reject_invalid_fields(account_rules::password("password", &body.password, &own).into_iter().collect())?;
    let hash = app.passwords.hash(body.password).await?;

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let present =
        accounts::store::find_for_update(&tx, user).await?.filter(|a| !a.deleted).ok_or_else(bad_token)?;
    tokens::spend(&tx, &body.token, Purpose::Reset).await?.ok_or_else(bad_token)?;
    if let Some(address) = &present.user.email
        && address_claims::yields_to_reset(&tx, &present.user).await?
    {
        address_claims::hand_over(&tx, &client, address, &hash).await?;
        app.throttle.reset(&tx, address, &client.address).await?;
        tx.commit().await?;
        return Ok(StatusCode::NO_CONTENT);
    }
    // The factor guards no role any more, and whoever set it up never proved the address.
    if present.user.second_factor && !present.user.email_verified && !present.user.is_staff() {
        second_factor::delete(&tx, user).await?;
        audit::write(&tx, client.audit_entry(Some(user), "user.second_factor_disable", user)).await?;
    }
    accounts::store::set_password(&tx, user, &hash).await?;
    // The token was mailed to this address, so the reset also proves the address.
    accounts::store::set_verified(&tx, user).await?;
    // Before the address was verified, a stranger could have signed up with it and added a phone number.
    let keeps_phone = present.user.email_verified && present.phone_verified_by_owner;
    let removes_phone = present.user.phone.is_some() && !keeps_phone;
    if removes_phone {
        accounts::store::remove_phone(&tx, user).await?;
    }
    let position = sessions::revoke_all(&app, &tx, user, None).await?;
    let entry = client
        .audit_entry(Some(user), "user.reset_password", user)
        .after(removes_phone.then(|| json!({ "removed": ["phone"] })));
    audit::write(&tx, entry).await?;
    if let Some(address) = &account.email {
        outbox::enqueue(&tx, Kind::PasswordChanged, Some(user), address).await?;
    }
    for name in names.into_iter().flatten() {
        app.throttle.reset(&tx, name, &client.address).await?;
    }
    tx.commit().await?;
    app.mail_sender.wake();
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
