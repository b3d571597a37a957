//! Sign-up, and the claims of an access token. Sign-in is in `token.rs`, sessions are in `sessions.rs`.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::{Authorized, Claims};
use common::http::{Json, reject_invalid_fields};
use common::problem::ProblemDetails;
use common::{Problem, UserId, text};
use http::{StatusCode, header};
use serde::Deserialize;

use super::store::{self, NewAccount};
use super::{User, rules};
use crate::app::App;
use crate::audit;
use crate::client::Client;
use crate::fault::{Fault, Result};
use crate::mail::outbox::{self, Kind};
use crate::message_limits::{self, Channel};
use crate::metrics::METRICS;

/// The role of every new account.
pub const DEFAULT_ROLE: &str = "customer";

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
        (status = 409, description = "`email-taken`, `username-taken`", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 429, description = "`too-many-messages`: too many mails to this address", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn sign_up(State(app): State<App>, client: Client, Json(body): Json<SignUp>) -> Result<Response> {
    let (email, username) = (common::email::canonical(&body.email), text::trim(&body.username));
    let name = text::clean(&body.name);
    let language = body.language.or_else(|| client.language.clone());
    let refused = |problem: Problem| {
        METRICS.signups.with_label_values(&["refused"]).inc();
        problem
    };
    let mut errors = rules::new_account(&email, username, &name, &body.password);
    errors.extend(language.as_deref().and_then(rules::language));
    reject_invalid_fields(errors).map_err(refused)?;
    let password_hash = app.passwords.hash(body.password).await?;
    let id = UserId::new();
    let (email, name, language) = (email.as_str(), name.as_str(), language.as_deref());
    let new = NewAccount { id, email, username, name, language, password_hash: &password_hash };

    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    store::insert(&tx, &new, DEFAULT_ROLE).await.map_err(|fault| match taken(&fault) {
        Some(problem) => refused(problem).into(),
        None => fault,
    })?;
    let (target, address) = (id.to_string(), client.address.as_str());
    let action = "user.signup";
    audit::write(&tx, audit::Entry { actor: Some(id), action, target, before: None, after: None, address })
        .await?;
    // One address has one account, but the account's owner can change the address and sign up with it again.
    message_limits::require_for_recipient(&app, &tx, Channel::VerifyMail, email).await?;
    outbox::enqueue(&tx, Kind::Verify, Some(id), email).await?;
    let account = store::find(&tx, id)
        .await?
        .ok_or_else(|| Problem::internal("cannot read the account that was just created"))?;
    tx.commit().await?;
    app.mail_sender.wake();
    METRICS.signups.with_label_values(&["ok"]).inc();
    Ok((StatusCode::CREATED, [(header::LOCATION, "/v1/me")], Json(account.user)).into_response())
}

/// For an account whose owner has chosen none.
pub fn random_username(prefix: &str) -> String {
    let random: [u8; 10] = rand::random();
    format!("{prefix}{}", data_encoding::BASE32_NOPAD.encode(&random).to_lowercase())
}

/// 409 when another account has the email address or the username.
pub fn taken(fault: &Fault) -> Option<Problem> {
    match fault.unique_index()? {
        "users_email" | "users_email_key" => {
            Some(Problem::conflict("email-taken", "there is an account with this email address"))
        }
        "users_username" | "users_username_key" => {
            Some(Problem::conflict("username-taken", "there is an account with this username"))
        }
        _ => None,
    }
}

/// Return the claims of the caller's access token.
#[utoipa::path(get, path = "/v1/auth/verify", tag = "auth", operation_id = "verify_token",
    responses((status = 200, description = "The claims of the valid token", body = Claims)))]
pub async fn verify(authorized: Authorized) -> Result<Json<Claims>> {
    Ok(Json(Claims::clone(&authorized.actor()?.claims)))
}
