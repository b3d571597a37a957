//! `/v1/me/second-factor`: the caller sets a factor up, renews its recovery codes, and turns it off.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::{Authorized, Claims};
use common::http::Json;
use common::{Problem, UserId};
use data_encoding::BASE32_NOPAD;
use deadpool_postgres::Transaction;
use http::{StatusCode, header};
use serde::{Deserialize, Serialize};

use super::{WRONG_CODE, codes, commit_change, no_factor, revoke_if_required, spend, store};
use crate::accounts::store::Account;
use crate::accounts::{self, User, confirm, sessions};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::feed;

/// Only staff may set a factor up. A reset of the password leaves the factor in force, so anybody else could sign up with
/// a stranger's address and keep its owner out.
fn is_staff(user: &User) -> bool {
    !user.guest && user.is_staff()
}

fn wrong_code() -> Problem {
    Problem::unprocessable("invalid-second-factor", WRONG_CODE).field("otp", "is wrong, or was used before")
}

fn not_stored(body: impl Serialize) -> Response {
    ([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response()
}

async fn lock_account(tx: &Transaction<'_>, id: UserId) -> Result<Account> {
    let account = accounts::store::find_for_update(tx, id).await?.filter(|account| !account.deleted);
    Ok(account.ok_or_else(no_factor)?)
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct SecondFactor {
    /// Whether signing in needs a code.
    pub enabled: bool,
    /// Whether the account may set one up: it has a role other than `customer`.
    pub available: bool,
    /// Whether a company requires one. Without it, the account's roles in that company give nothing.
    pub required: bool,
    #[schema(example = 10)]
    pub recovery_codes_left: u32,
}

/// The state of the caller's second factor.
#[utoipa::path(get, path = "/v1/me/second-factor", tag = "accounts", operation_id = "get_second_factor",
    responses((status = 200, description = "The state", body = SecondFactor)))]
pub async fn get(State(app): State<App>, authorized: Authorized) -> Result<Json<SecondFactor>> {
    let (db, id) = (app.db().await?, authorized.actor()?.user());
    let account = accounts::store::find(&db, id).await?;
    let left = store::recovery_codes_left(&db, id).await?;
    Ok(Json(SecondFactor {
        enabled: left.is_some(),
        available: account.as_ref().is_some_and(|account| is_staff(&account.user)),
        required: account.is_some_and(|account| account.is_second_factor_required),
        recovery_codes_left: left.unwrap_or(0),
    }))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"current_password": "a seat in row F"})))]
pub struct PasswordProof {
    /// The caller's own. Required unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// The secret for the authenticator app, in three forms. It is not shown again.
#[derive(Serialize, utoipa::ToSchema)]
pub struct SecondFactorSecret {
    /// In base32, to be typed in.
    #[schema(example = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")]
    pub secret: String,
    #[schema(example = "otpauth://totp/Marquee:ann?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Marquee")]
    pub uri: String,
    /// The QR code of `uri`.
    #[schema(example = "<svg …></svg>")]
    pub qr_svg: String,
}

/// Begin to set up a second factor.
///
/// The codes are those of RFC 6238 with SHA-1, six digits and steps of 30 seconds. Nothing changes until the same session
/// confirms a first code, within 30 minutes. A repeated call replaces the secret.
#[utoipa::path(post, path = "/v1/me/second-factor", tag = "accounts", operation_id = "begin_second_factor",
    request_body = PasswordProof,
    responses(
        (status = 200, description = "The secret", body = SecondFactorSecret),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`forbidden`: the caller is a customer or an API key; `password-required`"),
        (status = 409, description = "`second-factor-exists`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn begin(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<PasswordProof>,
) -> Result<Response> {
    let claims = &authorized.actor()?.claims;
    let account = accounts::store::find(&app.db().await?, claims.sub).await?;
    let account = account.filter(|account| is_staff(&account.user)).ok_or_else(Problem::forbidden)?;
    confirm::require_owner(&app, &client, claims, &account, body.current_password).await?;

    let secret = codes::new_secret();
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let user = lock_account(&tx, claims.sub).await?.user;
    if !store::begin(&tx, &app.sealing, user.id, claims.sid, &secret).await? {
        let detail = "the account has a second factor; turn it off first";
        return Err(Problem::conflict("second-factor-exists", detail).into());
    }
    tx.commit().await?;
    let uri = codes::uri(&secret, user.username.as_deref().unwrap_or_default());
    let qr_svg = common::qr::svg(&uri).map_err(Problem::internal)?;
    Ok(not_stored(SecondFactorSecret { secret: BASE32_NOPAD.encode(&secret), uri, qr_svg }))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FirstCode {
    /// The code that the app shows.
    #[schema(example = "287082", max_length = 32)]
    pub otp: String,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct RecoveryCodes {
    /// Each works once in place of a code from the app. They are not shown again.
    #[schema(example = json!(["MFRG-GZDF-MZTW-Q2LK"]))]
    pub recovery_codes: Vec<String>,
}

async fn new_recovery_codes(app: &App, tx: &Transaction<'_>, user: UserId) -> Result<RecoveryCodes> {
    let recovery_codes = codes::new_recovery_codes();
    store::set_recovery_codes(tx, &app.sealing, user, &recovery_codes).await?;
    Ok(RecoveryCodes { recovery_codes })
}

/// Turn the second factor on with a first code; the caller's other sessions end.
///
/// If a company requires the factor, the access token becomes invalid; a refreshed one carries the roles in that company.
#[utoipa::path(post, path = "/v1/me/second-factor/confirm", tag = "accounts",
    operation_id = "confirm_second_factor", request_body = FirstCode,
    responses(
        (status = 200, description = "Ten recovery codes; signing in now needs a code", body = RecoveryCodes),
        (status = 409, description = "`second-factor-not-begun`"),
        (status = 422, description = "`invalid-second-factor`, `invalid-request`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn enable(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<FirstCode>,
) -> Result<Response> {
    let claims = &authorized.actor()?.claims;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let account = accounts::store::find_for_update(&tx, claims.sub).await?;
    let Some((account, factor)) = account.zip(store::lock_begun(&tx, claims.sub, claims.sid).await?) else {
        let detail = "this session has not begun a set-up within the last 30 minutes";
        return Err(Problem::conflict("second-factor-not-begun", detail).into());
    };
    let tx = spend(&app, tx, &client, &factor, claims.sid, &body.otp, wrong_code()).await?;
    store::enable(&tx, claims.sub).await?;
    let recovery_codes = new_recovery_codes(&app, &tx, claims.sub).await?;
    sessions::revoke_all(&app, &tx, claims.sub, Some(claims.sid)).await?;
    let position = revoke_if_required(&app, &tx, &account).await?;
    commit_change(&app, tx, &client, claims.sub, "user.second_factor_enable", &account.user).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(not_stored(recovery_codes))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"otp": "287082", "current_password": "a seat in row F"})))]
pub struct BothFactors {
    /// A code from the app, or a recovery code.
    #[schema(max_length = 32)]
    pub otp: String,
    /// Required unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// Comes before the code, so that a stolen access token is no way to guess codes or to cause a pause.
async fn require_password(app: &App, client: &Client, claims: &Claims, body: &BothFactors) -> Result<()> {
    let account = accounts::store::find(&app.db().await?, claims.sub).await?;
    let account = account.filter(|account| account.user.second_factor).ok_or_else(no_factor)?;
    confirm::require_owner(app, client, claims, &account, body.current_password.clone()).await
}

async fn require_code<'a>(
    app: &App,
    tx: Transaction<'a>,
    client: &Client,
    claims: &Claims,
    body: &BothFactors,
) -> Result<(Transaction<'a>, Account)> {
    let account = lock_account(&tx, claims.sub).await?;
    let factor = store::lock_enabled(&tx, claims.sub).await?.ok_or_else(no_factor)?;
    Ok((spend(app, tx, client, &factor, claims.sid, &body.otp, wrong_code()).await?, account))
}

/// Replace the caller's recovery codes by ten new ones.
#[utoipa::path(post, path = "/v1/me/second-factor/recovery-codes", tag = "accounts",
    operation_id = "renew_recovery_codes", request_body = BothFactors,
    responses(
        (status = 200, description = "The new codes; the old ones are invalid", body = RecoveryCodes),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`password-required`"),
        (status = 409, description = "`no-second-factor`"),
        (status = 422, description = "`invalid-second-factor`, `invalid-request`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn renew(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<BothFactors>,
) -> Result<Response> {
    let claims = &authorized.actor()?.claims;
    require_password(&app, &client, claims, &body).await?;
    let mut db = app.db().await?;
    let (tx, Account { user, .. }) =
        require_code(&app, db.transaction().await?, &client, claims, &body).await?;
    let recovery_codes = new_recovery_codes(&app, &tx, user.id).await?;
    commit_change(&app, tx, &client, user.id, "user.second_factor_renew", &user).await?;
    Ok(not_stored(recovery_codes))
}

/// Turn the caller's second factor off.
///
/// Its roles in a company that requires one are suspended until it sets up another.
#[utoipa::path(post, path = "/v1/me/second-factor/disable", tag = "accounts",
    operation_id = "disable_second_factor", request_body = BothFactors,
    responses(
        (status = 204, description = "The secret and the recovery codes are deleted"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`password-required`"),
        (status = 409, description = "`no-second-factor`"),
        (status = 422, description = "`invalid-second-factor`, `invalid-request`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn disable(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<BothFactors>,
) -> Result<StatusCode> {
    let claims = &authorized.actor()?.claims;
    require_password(&app, &client, claims, &body).await?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let (tx, account) = require_code(&app, tx, &client, claims, &body).await?;
    store::delete(&tx, claims.sub).await?;
    let position = revoke_if_required(&app, &tx, &account).await?;
    commit_change(&app, tx, &client, claims.sub, "user.second_factor_disable", &account.user).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
