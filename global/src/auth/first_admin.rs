//! The first admin of a platform: from the setting `bootstrap_admin`, or from whoever has the `setup_token`.
//!
//! Invariant: neither has any effect while there is an admin.

use axum::extract::State;
use common::http::{Json, reject_invalid_fields};
use common::{Problem, UserId, text};
use deadpool_postgres::GenericClient;
use http::StatusCode;
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::accounts::store::NewAccount;
use crate::accounts::{self, User, login_keys};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::config::Config;
use crate::runtime::fault::Result;
use crate::runtime::{account_rules, audit, db, feed};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FirstAdmin {
    /// What follows the `#` in the link that `marquee init` prints.
    #[schema(max_length = 256)]
    token: String,
    #[schema(example = "ann@example.org", max_length = 254)]
    email: String,
    #[schema(example = "ann", min_length = 3, max_length = 32)]
    username: String,
    #[schema(example = "Ann Example", min_length = 1, max_length = 100)]
    name: String,
    #[schema(example = "a seat in row F", min_length = 10, max_length = 256)]
    password: String,
}

/// Create the first admin of a new installation.
#[utoipa::path(post, path = "/v1/auth/first-admin", tag = "auth", operation_id = "create_first_admin",
    request_body = FirstAdmin,
    responses(
        (status = 201, description = "The account, with the role `admin`", body = User),
        (status = 409, description = "`email-taken`, `username-taken`"),
        (status = 422, description = "`invalid-setup-token`, `invalid-request`")))]
pub async fn create(
    State(app): State<App>,
    client: Client,
    Json(body): Json<FirstAdmin>,
) -> Result<(StatusCode, Json<User>)> {
    let refused =
        || Problem::unprocessable("invalid-setup-token", "the link is incomplete, or was used already");
    let token = app.config.setup_token.reveal();
    // Digests, so that the time of the comparison says nothing about the token.
    if token.is_empty()
        || Sha256::digest(token) != Sha256::digest(&body.token)
        || exists(&app.db().await?).await?
    {
        return Err(refused().into());
    }
    let (email, username) = (&common::email::canonical(&body.email), text::trim(&body.username));
    let name = &text::clean(&body.name);
    reject_invalid_fields(account_rules::new_account(email, username, name, &body.password))?;
    let password_hash = &app.passwords.hash(body.password).await?;
    let new = NewAccount {
        id: UserId::new(),
        email,
        username,
        name,
        language: client.language.as_deref(),
        password_hash,
    };
    let user = insert(&app, &new, &client).await?.ok_or_else(refused)?;
    Ok((StatusCode::CREATED, Json(user)))
}

pub async fn bootstrap(app: &App) -> Result<()> {
    let admin = &app.config.bootstrap_admin;
    if !admin.is_wanted() || exists(&app.db().await?).await? {
        return Ok(());
    }
    let password_hash = &app.passwords.hash(admin.password.reveal().to_owned()).await?;
    let (email, username) = (&common::email::canonical(&admin.email), text::trim(&admin.username));
    let new = NewAccount {
        id: UserId::new(),
        email,
        username,
        name: "Administrator",
        language: None,
        password_hash,
    };
    insert(app, &new, &Client::default()).await.map(drop)
}

pub async fn has_admin(config: &Config) -> anyhow::Result<bool> {
    Ok(exists(&db::pool(config, 1)?.get().await?).await?)
}

async fn exists(db: &impl GenericClient) -> Result<bool> {
    let sql = "SELECT 1 FROM user_roles r JOIN users u ON u.id = r.user_id
               WHERE r.role = 'admin' AND r.region = '' AND u.deleted_at IS NULL LIMIT 1";
    Ok(db::row(db, sql, &[]).await?.is_some())
}

/// `None`: another process or request came first.
async fn insert(app: &App, new: &NewAccount<'_>, client: &Client) -> Result<Option<User>> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    if exists(&tx).await? {
        return Ok(None);
    }
    accounts::store::insert(&tx, new, "admin")
        .await
        .map_err(|fault| login_keys::taken(&fault).map_or(fault, Into::into))?;
    audit::write(&tx, client.audit_entry(None, "user.bootstrap", new.id)).await?;
    let account = accounts::store::find(&tx, new.id).await?;
    tx.commit().await?;
    tracing::info!(username = new.username, "created the first admin");
    Ok(account.map(|account| account.user))
}
