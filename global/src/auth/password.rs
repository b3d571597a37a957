//! Changes the caller's password: `PUT /v1/auth/password`.

use axum::extract::State;
use common::Problem;
use common::authz::Authorized;
use common::http::{Json, reject_invalid_fields};
use http::StatusCode;
use serde::Deserialize;

use crate::accounts::{self, confirm, no_account, sessions};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{account_rules, audit, feed};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"current_password": "a seat in row F", "new_password": "a long and quiet evening"})))]
pub struct ChangePassword {
    pub current_password: String,
    #[schema(min_length = 10, max_length = 256)]
    pub new_password: String,
}

/// Change the caller's own password; the caller's other sessions end.
#[utoipa::path(put, path = "/v1/auth/password", tag = "auth", operation_id = "change_password",
    request_body = ChangePassword,
    responses(
        (status = 204, description = "Changed; the other sessions have ended"),
        (status = 401, description = "`invalid-credentials`: the current password is wrong; \
            or no valid access token"),
        (status = 409, description = "`password-changed`: a concurrent request changed it"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn change(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<ChangePassword>,
) -> Result<StatusCode> {
    let claims = &authorized.actor()?.claims;
    let account = accounts::store::find(&app.db().await?, claims.sub).await?.ok_or_else(no_account)?;
    let own = [account.user.username.as_deref(), account.user.email.as_deref(), Some(&account.user.name)];
    let own: Vec<&str> = own.into_iter().flatten().collect();
    reject_invalid_fields(
        account_rules::password("new_password", &body.new_password, &own).into_iter().collect(),
    )?;

    confirm::check_password(&app, &client, &account, body.current_password).await?;
    let hash = app.passwords.hash(body.new_password).await?;

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let present = accounts::store::find_for_update(&tx, claims.sub).await?.ok_or_else(no_account)?;
    if present.password_hash != account.password_hash {
        return Err(Problem::conflict("password-changed", "the password was changed just now").into());
    }
    accounts::store::set_password(&tx, claims.sub, &hash).await?;
    let position = sessions::revoke_all(&app, &tx, claims.sub, Some(claims.sid)).await?;
    audit::write(&tx, client.audit_entry(Some(claims.sub), "user.password", claims.sub)).await?;
    // An address that is not verified may belong to a stranger.
    if let Some(address) = present.user.email.as_ref().filter(|_| present.user.email_verified) {
        outbox::enqueue(&tx, Kind::PasswordChanged, Some(claims.sub), address).await?;
    }
    tx.commit().await?;
    app.mail_sender.wake();
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
