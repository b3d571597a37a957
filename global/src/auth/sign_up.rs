//! Sign-up, and the claims of an access token.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::{Authorized, Claims};
use common::http::{Json, reject_invalid_fields};
use common::{Problem, UserId, text};
use http::{StatusCode, header};
use serde::Deserialize;

use crate::accounts::login_keys::taken;
use crate::accounts::store::NewAccount;
use crate::accounts::{self, DEFAULT_ROLE, User};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::metrics::METRICS;
use crate::runtime::{account_rules, audit};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignUp {
    #[schema(example = "ann@example.org", max_length = 254)]
    pub email: String,
    /// Letters, digits, `.`, `_` and `-`; case-insensitive.
    #[schema(example = "ann", min_length = 3, max_length = 32)]
    pub username: String,
    #[schema(example = "Ann Example", min_length = 1, max_length = 100)]
    pub name: String,
    #[schema(example = "a seat in row F", min_length = 10, max_length = 256)]
    pub password: String,
    /// The language tag (BCP 47) for mails and text messages. Absent: the language that `Accept-Language` prefers.
    #[schema(example = "de", max_length = 35)]
    pub language: Option<String>,
}

/// Create an account and send a verification link to its email address.
#[utoipa::path(post, path = "/v1/auth/signup", tag = "auth", operation_id = "sign_up", request_body = SignUp,
    responses(
        (status = 201, description = "The account, with the role `customer`", body = User),
        (status = 409, description = "`email-taken`, `username-taken`"),
        (status = 429, description = "`too-many-messages`: too many mails to this address")))]
pub async fn sign_up(State(app): State<App>, client: Client, Json(body): Json<SignUp>) -> Result<Response> {
    let (email, username) = (common::email::canonical(&body.email), text::trim(&body.username));
    let name = text::clean(&body.name);
    let language = body.language.or_else(|| client.language.clone());
    let refused = |problem: Problem| {
        METRICS.signups.with_label_values(&["refused"]).inc();
        problem
    };
    let mut errors = account_rules::new_account(&email, username, &name, &body.password);
    errors.extend(language.as_deref().and_then(account_rules::language));
    reject_invalid_fields(errors).map_err(refused)?;
    let password_hash = app.passwords.hash(body.password).await?;
    let id = UserId::new();
    let (email, name, language) = (email.as_str(), name.as_str(), language.as_deref());
    let new = NewAccount { id, email, username, name, language, password_hash: &password_hash };

    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    accounts::store::insert(&tx, &new, DEFAULT_ROLE).await.map_err(|fault| match taken(&fault) {
        Some(problem) => refused(problem).into(),
        None => fault,
    })?;
    audit::write(&tx, client.audit_entry(Some(id), "user.signup", id)).await?;
    // One address has one account, but the account's owner can change the address and sign up with it again.
    message_limits::require_for_recipient(&app, &tx, Channel::VerifyMail, email).await?;
    outbox::enqueue(&tx, Kind::Verify, Some(id), email).await?;
    let account = accounts::store::find(&tx, id)
        .await?
        .ok_or_else(|| Problem::internal("cannot read the account that was just created"))?;
    tx.commit().await?;
    app.mail_sender.wake();
    METRICS.signups.with_label_values(&["ok"]).inc();
    Ok((StatusCode::CREATED, [(header::LOCATION, "/v1/me")], Json(account.user)).into_response())
}

/// Return the claims of the caller's access token.
#[utoipa::path(get, path = "/v1/auth/verify", tag = "auth", operation_id = "verify_token",
    responses((status = 200, description = "The claims of the valid token", body = Claims)))]
pub async fn verify(authorized: Authorized) -> Result<Json<Claims>> {
    Ok(Json(Claims::clone(&authorized.actor()?.claims)))
}
