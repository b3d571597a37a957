//! The tokens of a session that a region opened, as this service treats them.
//!
//! Invariant: this service trusts no key of a region. It accepts only the one access token whose hash came with the guest.
//! Until the guest has come, the answer is 503, because a client discards its tokens after a 401.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use common::authz::layer::bearer;
use common::authz::{Claims, region_token};
use common::personal::Month;
use common::{Problem, UserId};
use deadpool_postgres::Transaction;
use http::{HeaderValue, StatusCode, header};
use jiff::SignedDuration;
use sha2::{Digest, Sha256};

use super::{adoption, store};
use crate::accounts::sessions::RefreshToken;
use crate::accounts::{self, access_tokens};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::feed;

/// A guest who is older and still unknown is taken to be lost, as after the restore of a backup.
const AWAITED_FOR: SignedDuration = SignedDuration::from_hours(25);
/// The `ver` of an account whose rights never changed.
const FIRST_VERSION: i64 = region_token::TOKEN_VERSION + 1;

/// Replaces a region's access token with one of this service, before the request's permission is checked.
pub async fn exchange_access_token(State(app): State<App>, mut request: Request, next: Next) -> Response {
    let found =
        bearer(request.headers()).and_then(|text| Some((text.to_owned(), region_token::unverified(text)?)));
    let Some((text, claims)) = found else { return next.run(request).await };
    match own_token(&app, &text, &claims).await {
        Ok(value) => {
            request.headers_mut().insert(header::AUTHORIZATION, value);
            next.run(request).await
        }
        Err(fault) => {
            // Public routes ignore the token. Of their own refusals, only those of sign-ins have this status.
            let is_sign_in = request.uri().path() == "/v1/auth/token";
            let response = next.run(request).await;
            if response.status() == StatusCode::UNAUTHORIZED && !is_sign_in {
                fault.into_response()
            } else {
                response
            }
        }
    }
}

async fn own_token(app: &App, text: &str, claims: &Claims) -> Result<HeaderValue> {
    let guest = claims.sub;
    let refused = || Problem::unauthorized("the token has expired or is not valid; refresh it");
    // Only a region can have sealed the key, so strangers cause neither queries nor a 503.
    let is_sealed =
        claims.pk.as_ref().and_then(|pk| app.month_keys.from_claim(guest, claims.iat, pk)).is_some();
    let allowed = region_token::claims(&app.config.issuer, guest);
    if !is_sealed || allowed.is_none_or(|allowed| allowed.exp <= common::clock::now().as_second()) {
        return Err(refused().into());
    }
    require_adopted(app, guest).await?;
    let db = app.db().await?;
    if !store::has_region_session(&db, guest, &Sha256::digest(text)).await? {
        return Err(refused().into());
    }
    let account = accounts::store::find(&db, guest).await?;
    let account = account.filter(|account| account.token_version == FIRST_VERSION).ok_or_else(refused)?;
    let own = access_tokens::access_token(app, &account, region_token::session(guest))?;
    Ok(HeaderValue::try_from(format!("Bearer {own}")).map_err(Problem::internal)?)
}

/// 503 if a region has issued this refresh token, and its guest has not arrived yet.
pub async fn require_known(app: &App, token: &RefreshToken) -> Result<()> {
    match common::guests::guest_of_refresh_token(&app.month_keys, &token.0) {
        Some(guest) => require_adopted(app, guest).await,
        // Only the tokens of regions have dots. Their clients call at the very moment at which this service returns.
        None if token.0.contains('.') && app.month_keys.near(Month(0)).is_none() => {
            Err(Problem::unavailable("starting", "the month keys are not loaded yet; try again", 1).into())
        }
        None => Ok(()),
    }
}

async fn require_adopted(app: &App, guest: UserId) -> Result<()> {
    let is_recent = region_token::opened_at(guest)
        .is_some_and(|at| common::clock::now().duration_since(at) < AWAITED_FOR);
    if is_recent && !adoption::awaited(&app.db().await?, &[guest]).await?.is_empty() {
        let detail = "the region that opened this session has not handed it over yet; try again";
        return Err(Problem::unavailable("guest-not-known-yet", detail, 1).into());
    }
    Ok(())
}

/// Voids the region's access token of a guest who becomes an account. The transaction must hold the feed's lock.
pub async fn revoke(app: &App, tx: &Transaction<'_>, guest: UserId) -> Result<()> {
    if region_token::opened_at(guest).is_some() {
        feed::revoke_user(tx, guest, FIRST_VERSION, app.tokens_expired_at()).await?;
    }
    Ok(())
}
