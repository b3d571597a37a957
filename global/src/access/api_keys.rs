//! API keys: the credentials of machines, so that no server has to store a person's password. A key is exchanged for
//! access tokens at the token endpoint (RFC 6749, section 4.4), by its holder or by a gateway, so it works in every region
//! without a copy there.
//!
//! Invariant: only the hash of a key is stored. [`key_rights`] keeps a key within the rights of its creator.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::{API_KEY_PREFIX, Authorized, RoleGrant};
use common::http::{Json, Page, Path, Query, reject_invalid_fields};
use common::{FieldError, Problem, SessionId, UserId, text};
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio_postgres::Row;

use super::grants;
use super::key_reach::{self, IS_REACHED, KeyReach};
use crate::accounts::{self, confirm, creators, key_rights};
use crate::companies::cinemas;
use crate::outbox::tokens::hash;
use crate::policy::rights::require_grantable;
use crate::policy::store::load;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed, input};

/// An API key without its secret.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct ApiKey {
    /// The actor in the audit log, and the customer of reservations that are made with the key.
    pub id: UserId,
    #[schema(example = "Nightly export")]
    pub name: String,
    pub roles: Vec<RoleGrant>,
    pub created_by: UserId,
    pub created_at: Timestamp,
    /// `null`: valid until it is revoked.
    pub expires_at: Option<Timestamp>,
    /// When it was last exchanged for an access token. For a bearer key in use, that is every five minutes.
    pub last_used_at: Option<Timestamp>,
    pub last_used_address: Option<String>,
}

const COLUMNS: &str = "id, name, roles || company_roles AS roles, created_by, created_at, expires_at, \
                       last_used_at, last_used_address";

fn from_row(row: &Row) -> ApiKey {
    ApiKey {
        id: UserId(row.get("id")),
        name: row.get("name"),
        roles: row.get::<_, tokio_postgres::types::Json<_>>("roles").0,
        created_by: UserId(row.get("created_by")),
        created_at: row.get("created_at"),
        expires_at: row.get("expires_at"),
        last_used_at: row.get("last_used_at"),
        last_used_address: row.get("last_used_address"),
    }
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Nightly export", "roles": [{"role": "employee", "region": "eu"}]})))]
pub struct NewApiKey {
    /// What the key is for.
    #[schema(example = "Nightly export", min_length = 1, max_length = 100)]
    pub name: String,
    /// What the key may do, and where; no more than its creator.
    #[schema(min_items = 1, max_items = 100)]
    pub roles: Vec<RoleGrant>,
    /// Absent: valid until it is revoked. A key that a key creates ends with that key at the latest.
    pub expires_at: Option<Timestamp>,
    /// Required of a person, unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// The only answer that contains the secret.
#[derive(Serialize, utoipa::ToSchema)]
pub struct CreatedApiKey {
    #[serde(flatten)]
    pub api_key: ApiKey,
    /// Store it now: it is not shown again.
    #[schema(example = "mk_live_…")]
    pub key: String,
}

/// Create an API key. Send it as `Authorization: Bearer …`, or exchange it for access tokens at `POST /v1/auth/token`.
///
/// With the right for a company only, all roles of the key must be in that company.
/// The key has a role only while its creator has that role's rights, and is invalid while its creator is disabled.
#[utoipa::path(post, path = "/v1/auth/api-keys", tag = "auth", operation_id = "create_api_key",
    request_body = NewApiKey,
    responses(
        (status = 201, description = "The key with its secret", body = CreatedApiKey),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`exceeds-own-rights`: a role allows what the caller may not do; \
            `password-required`: send `current_password`, or sign in again"),
        (status = 409, description = "`too-many-keys`, `upgrade-not-finished`")))]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    reach: KeyReach,
    client: Client,
    Json(mut new): Json<NewApiKey>,
) -> Result<Response> {
    let claims = &authorized.actor()?.claims;
    let creator = claims.sub;
    let name = text::clean(&new.name);
    let unknown =
        cinemas::wait_for(&app, new.roles.iter().filter_map(|grant| grant.cinema_id).collect()).await?;
    let rules = load(&app.db().await?).await?;
    let errors = grants::complete(&app, &app.db().await?, &rules, &mut new.roles, &[], &unknown).await?;
    let mut errors = grants::in_field("roles", errors);
    let mut check = |field: &str, ok: bool, message: &str| {
        if !ok {
            errors.push(FieldError { field: field.into(), message: message.into() });
        }
    };
    let is_line = text::is_within(&name, 100) && !text::has_control(&name);
    check("name", is_line, "must be 1 to 100 characters");
    check("roles", !new.roles.is_empty(), "must name at least one role");
    check("expires_at", new.expires_at.is_none_or(|at| at > common::clock::now()), "must be in the future");
    reject_invalid_fields(errors)?;
    if !reach.includes(&new.roles) {
        let detail = "each role must have the `company_id` of a company whose keys you manage";
        return Err(Problem::new(StatusCode::FORBIDDEN, "exceeds-own-rights", detail).into());
    }
    require_grantable(&authorized, &app.config.regions, &rules, &new.roles)?;
    let account = accounts::store::find(&app.db().await?, creator).await?;
    let latest_end = match account {
        // A key outlives the access token that creates it, which may be stolen.
        Some(account) => {
            confirm::require_owner(&app, &client, claims, &account, new.current_password).await?;
            None
        }
        None => {
            let source = key_rights::of(&app, &app.db().await?, creator).await?;
            source.ok_or_else(|| Problem::unauthorized("the API key of this token has ended"))?.expires_at
        }
    };
    let expires_at = new.expires_at.into_iter().chain(latest_end).min();
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    key_reach::require_room(&tx, &new.roles).await?;
    let secret: [u8; 32] = rand::random();
    let key = format!("{API_KEY_PREFIX}{}", data_encoding::BASE64URL_NOPAD.encode(&secret));
    let id = UserId::new();
    let sql = format!(
        "INSERT INTO api_keys (id, name, hash, roles, company_roles, created_by, expires_at)
         VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING {COLUMNS}"
    );
    let (scoped, others): (Vec<_>, Vec<_>) = new.roles.iter().partition(|grant| grant.is_scoped());
    let (roles, company_roles) = (json!(others), json!(scoped));
    let params: &db::Params<'_> =
        &[&id.0, &name, &hash(&key), &roles, &company_roles, &creator.0, &expires_at];
    let api_key = from_row(&db::one(&tx, &sql, params).await?);
    let entry = client
        .audit_entry(Some(creator), "api_key.create", id)
        .after(json!({ "name": name, "roles": new.roles }));
    key_reach::record(&tx, &new.roles, entry).await?;
    tx.commit().await?;
    Ok((StatusCode::CREATED, Json(CreatedApiKey { api_key, key })).into_response())
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ApiKeysQuery {
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    pub cursor: Option<String>,
}

/// Only an `active` key gets access tokens. `suspended`: its creator is disabled or deleted, or has the rights of none of its
/// roles any more. It works again if they return.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ApiKeyStatus {
    Active,
    Expired,
    Suspended,
}

/// An API key, and whether it still works.
#[derive(Serialize, utoipa::ToSchema)]
pub struct ListedApiKey {
    #[serde(flatten)]
    pub api_key: ApiKey,
    /// Of the account or the key `created_by`; `null` once that account is deleted.
    pub created_by_name: Option<String>,
    pub status: ApiKeyStatus,
    /// Those of `roles` that its tokens get now.
    pub roles_in_force: Vec<RoleGrant>,
}

/// List the API keys that are not revoked, newest first, also those that have stopped working.
///
/// With the right for a company only, the list has the keys whose roles are all in that company.
#[utoipa::path(get, path = "/v1/auth/api-keys", tag = "auth", operation_id = "list_api_keys", params(ApiKeysQuery),
    responses((status = 200, description = "The keys, without their secrets", body = Page<ListedApiKey>)))]
pub async fn list(
    State(app): State<App>,
    reach: KeyReach,
    Query(query): Query<ApiKeysQuery>,
) -> Result<Json<Page<ListedApiKey>>> {
    let (limit, before) = input::page::<UserId>(query.limit, query.cursor)?;
    let before = before.map(|id| id.0);
    let sql = format!(
        "SELECT {COLUMNS}, coalesce(expires_at <= now(), false) AS has_expired FROM api_keys
         WHERE revoked_at IS NULL AND {IS_REACHED} AND ($2::uuid IS NULL OR id < $2) ORDER BY id DESC LIMIT $3"
    );
    let db = app.db().await?;
    let rows = db::rows(&db, &sql, &[&reach.parameter(), &before, &(limit + 1)]).await?;
    let rules = load(&db).await?;
    let (policy, mut keys) = (rules.compile(0).await?, Vec::new());
    let known = rows.iter().map(from_row).map(|key| (key.id.to_string(), Some(key.created_by))).collect();
    let creators = creators::of(&db, known).await?;
    for (row, (_, created_by_name)) in rows.iter().zip(creators) {
        let api_key = from_row(row);
        let (status, roles_in_force) = match key_rights::under(&app, &db, &rules, &policy, api_key.id).await?
        {
            Some(rights) => (ApiKeyStatus::Active, rights.roles),
            None if row.get("has_expired") => (ApiKeyStatus::Expired, Vec::new()),
            None => (ApiKeyStatus::Suspended, Vec::new()),
        };
        keys.push(ListedApiKey { api_key, created_by_name, status, roles_in_force });
    }
    Ok(Json(Page::of(keys, limit, |key: &ListedApiKey| key.api_key.id.to_string())))
}

/// Revoke an API key, and the keys that were created with it. Their access tokens become invalid everywhere within seconds.
#[utoipa::path(delete, path = "/v1/auth/api-keys/{id}", tag = "auth", operation_id = "revoke_api_key",
    params(("id" = UserId, Path, description = "The key's id")),
    responses(
        (status = 204, description = "The key was revoked"),
        (status = 403, description = "`exceeds-own-rights`: a colleague's key allows what the caller may not do")))]
pub async fn revoke(
    State(app): State<App>,
    authorized: Authorized,
    reach: KeyReach,
    client: Client,
    Path(id): Path<UserId>,
) -> Result<StatusCode> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let sql = format!("SELECT {COLUMNS} FROM api_keys WHERE {IS_REACHED} AND id = $2 AND revoked_at IS NULL");
    let row = db::row(&tx, &sql, &[&reach.parameter(), &id.0]).await?;
    let found = from_row(&row.ok_or_else(|| Problem::not_found("api key"))?);
    // As in a team, nobody takes away what they could not give back.
    if !matches!(reach, KeyReach::All) && !authorized.is(Some(found.created_by)) {
        let rules = load(&tx).await?;
        require_grantable(&authorized, &app.config.regions, &rules, &found.roles)?;
    }
    let sql = "UPDATE api_keys SET revoked_at = now() WHERE id = $1 AND revoked_at IS NULL";
    let made = key_rights::made_by(&tx, Some(id)).await?;
    let mut revoked = Vec::new();
    for (key, roles) in made.into_iter().chain([(id, found.roles)]) {
        db::run(&tx, sql, &[&key.0]).await?;
        let entry = client.audit_entry(Some(authorized.actor()?.user()), "api_key.revoke", key);
        key_reach::record(&tx, &roles, entry).await?;
        revoked.push(SessionId(key.0));
    }
    let position = feed::revoke_sessions(&tx, &revoked, app.tokens_expired_at()).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
