//! Confirms that the caller owns the account. An access token may be stolen, and a thief who changes the email address
//! or the phone number takes the account over. These changes therefore also need the password or a recent sign-in.

use common::Problem;
use common::authz::Claims;
use http::StatusCode;

use super::attempts;
use super::store::Account;
use crate::runtime::app::App;
use crate::runtime::client::{Client, network};
use crate::runtime::db;
use crate::runtime::fault::Result;
use crate::runtime::passwords::Check;

/// How long a sign-in counts as recent.
const RECENT_SECS: f64 = 300.0;

/// Checks the account's present password; 401 if it is wrong. Attempts are throttled, so that a stolen access token
/// is no way to guess it.
pub async fn check_password(app: &App, client: &Client, account: &Account, password: String) -> Result<()> {
    let name = account.user.id.to_string();
    let attempt = attempts::count_attempt(app, &app.db().await?, &name, client).await?;
    let check = app.passwords.check(password, account.password_hash.clone()).await;
    let (attempt, check) = attempts::cancel_if_unchecked(app, attempt, check.map_err(Into::into)).await?;
    if check == Check::Wrong {
        let detail = "the current password is wrong";
        return Err(Problem::new(StatusCode::UNAUTHORIZED, "invalid-credentials", detail).into());
    }
    attempt.succeeded(&app.db().await?).await
}

/// Succeeds with the right password, or without one if the caller's session started within the last minutes on the
/// network that the request comes from.
pub async fn require_owner(
    app: &App,
    client: &Client,
    claims: &Claims,
    account: &Account,
    password: Option<String>,
) -> Result<()> {
    if let Some(password) = password {
        return check_password(app, client, account, password).await;
    }
    let sql = "SELECT address FROM sessions WHERE id = $1 AND user_id = $2 AND ended_at IS NULL
               AND created_at > now() - make_interval(secs => $3)";
    let session = db::row(&app.db().await?, sql, &[&claims.sid.0, &claims.sub.0, &RECENT_SECS]).await?;
    if session.is_some_and(|row| network(row.get(0)) == network(&client.address)) {
        return Ok(());
    }
    let detail = "send `current_password`, or sign in again and repeat the request within five minutes";
    Err(Problem::new(StatusCode::FORBIDDEN, "password-required", detail)
        .field("current_password", "is required for this change")
        .into())
}
