//! Administration of accounts: `/v1/users`.

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, RoleGrant};
use common::http::{Conditions, Json, JsonList, Page, Paging, Path, Query, reject_invalid_fields, with_etag};
use common::{FieldError, Problem, RegionName, UserId, text};
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use super::grants::{self, commit_rights_change};
use super::ownership::Proof;
use crate::accounts::{self, User, sessions};
use crate::companies::cinemas;
use crate::policy::rights::require_grantable;
use crate::policy::store::{has_admin, load};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::{parse_cursor, plain};
use crate::runtime::{audit, feed};

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct UsersQuery {
    /// Part of the email address, the username or the name; case and accents do not matter.
    #[param(max_length = 200)]
    pub q: Option<String>,
    /// Only holders of this role.
    pub role: Option<String>,
    /// Only holders of a role in this region.
    pub region: Option<RegionName>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

/// Accounts, oldest first.
#[utoipa::path(get, path = "/v1/users", tag = "accounts", operation_id = "list_users", params(UsersQuery),
    responses((status = 200, description = "The accounts", body = Page<User>)))]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Query(query): Query<UsersQuery>,
) -> Result<Json<Page<User>>> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let limit = paging.limit()?;
    let checked = |field: &str, text: Option<String>| match text {
        // An empty parameter does not filter.
        Some(text) if !text.is_empty() => plain(field, text).map(Some),
        _ => Ok(None),
    };
    let filter = accounts::store::Filter {
        pattern: text::search_text(query.q.as_deref())?.as_deref().map(text::containing),
        role: checked("role", query.role)?,
        region: query.region,
        after: parse_cursor(&paging)?,
        limit: limit + 1,
    };
    let db = app.db().await?;
    let users = accounts::store::list(&db, &filter).await?;
    if filter.pattern.is_some() {
        // Without the text, which names a person.
        let caller = authorized.actor()?.user();
        audit::write(&db, client.audit_entry(Some(caller), "user.search", caller)).await?;
    }
    Ok(Json(Page::of(users, limit, |user| user.id.to_string())))
}

/// One account.
#[utoipa::path(get, path = "/v1/users/{id}", tag = "accounts", operation_id = "get_user",
    params(("id" = UserId, Path, description = "The account")),
    responses(
        (status = 200, description = "The account", body = User),
        (status = 304, description = "The caller's copy is current")))]
pub async fn get(State(app): State<App>, conditions: Conditions, Path(id): Path<UserId>) -> Result<Response> {
    let account =
        accounts::store::find(&app.db().await?, id).await?.ok_or_else(|| Problem::not_found("user"))?;
    Ok(conditions.answer(account.user.version, &account.user))
}

/// Disable an account: it can no longer sign in, and its sessions end in all services within seconds.
#[utoipa::path(post, path = "/v1/users/{id}/disable", tag = "accounts", operation_id = "disable_user",
    params(("id" = UserId, Path, description = "The account")),
    responses(
        (status = 200, description = "The account, disabled", body = User),
        (status = 409, description = "`last-admin`: the platform would have no admin left")))]
pub async fn disable(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(id): Path<UserId>,
) -> Result<Response> {
    set_disabled(&app, &authorized, &client, id, true).await
}

/// Enable a disabled account, so that it can sign in again.
#[utoipa::path(post, path = "/v1/users/{id}/enable", tag = "accounts", operation_id = "enable_user",
    params(("id" = UserId, Path, description = "The account")),
    responses((status = 200, description = "The account, enabled", body = User)))]
pub async fn enable(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(id): Path<UserId>,
) -> Result<Response> {
    set_disabled(&app, &authorized, &client, id, false).await
}

async fn set_disabled(
    app: &App,
    authorized: &Authorized,
    client: &Client,
    id: UserId,
    disabled: bool,
) -> Result<Response> {
    let not_found = || Problem::not_found("user");
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before =
        accounts::store::find_for_update(&tx, id).await?.filter(|a| !a.deleted).ok_or_else(not_found)?.user;
    if before.disabled == disabled {
        return Ok(with_etag(StatusCode::OK, before.version, &before));
    }
    let policy = load(&tx).await?.compile(0).await?;
    let had_admin = has_admin(&tx, &policy).await?;
    let token_version = accounts::store::set_disabled(&tx, id, disabled).await?;
    if disabled {
        // Revoking the access tokens leaves the refresh tokens valid; ending the sessions invalidates them too.
        sessions::end_all(&tx, id, None).await?;
    }
    let after = accounts::store::find(&tx, id).await?.ok_or_else(not_found)?.user;
    let entry = client
        .audit_entry(
            Some(authorized.actor()?.user()),
            if disabled { "user.disable" } else { "user.enable" },
            id,
        )
        .before(json!({ "disabled": before.disabled }))
        .after(json!({ "disabled": disabled }));
    let position = commit_rights_change(app, tx, &policy, had_admin, id, token_version, entry).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(with_etag(StatusCode::OK, after.version, &after))
}

#[derive(utoipa::ToSchema)]
#[schema(max_items = 100)]
#[expect(dead_code, reason = "it only states the limit of the list in the API document")]
struct Roles(Vec<RoleGrant>);

/// Replace an account's roles. Its access tokens become invalid at once; refreshed ones carry the new roles.
#[utoipa::path(put, path = "/v1/users/{id}/roles", tag = "accounts", operation_id = "set_user_roles",
    params(
        ("id" = UserId, Path, description = "The account"),
        ("If-Match" = Option<String>, Header, description = "Only if the account is still at this `ETag`")),
    request_body(content = inline(Roles), example = json!([{"role": "employee", "region": "eu"}])),
    responses(
        (status = 200, description = "The account with its new roles", body = User),
        (status = 403, description = "`exceeds-own-rights`: a new role allows what the caller may not do; \
            `password-required`: to make or remove an owner, a person must have signed in within the last five minutes"),
        (status = 409, description = "`last-admin`: the platform would have no admin left; `upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn set_roles(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<UserId>,
    JsonList(mut roles): JsonList<RoleGrant>,
) -> Result<Response> {
    let proof = Proof::of_session(&app, &authorized, &client).await?;
    let unknown = cinemas::wait_for(&app, roles.iter().filter_map(|grant| grant.cinema_id).collect()).await?;
    let not_found = || Problem::not_found("user");
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before =
        accounts::store::find_for_update(&tx, id).await?.filter(|a| !a.deleted).ok_or_else(not_found)?.user;
    let rules = load(&tx).await?;
    reject_invalid_fields(grants::complete(&app, &tx, &rules, &mut roles, &before.roles, &unknown).await?)?;
    reject_invalid_fields(grants::lost_scopes(&roles, &before.roles))?;
    if before.guest {
        reject_invalid_fields(errors_for_a_guest(&roles, &before.roles))?;
    }
    conditions.require_version(before.version)?;
    let changed = roles.iter().filter(|grant| !before.roles.contains(grant));
    require_grantable(&authorized, &app.config.regions, &rules, changed)?;
    let actor = authorized.actor()?.user();
    proof.require_for(&rules, &before.roles, &roles)?;
    let (after, position) = grants::commit(&app, tx, actor, &client, &rules, &before, &roles).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(with_etag(StatusCode::OK, after.version, &after))
}

/// Anyone can open a guest with a colleague's name and address, and its session needs neither password nor second factor.
fn errors_for_a_guest(roles: &[RoleGrant], present: &[RoleGrant]) -> Vec<FieldError> {
    let refused =
        roles.iter().enumerate().filter(|(_, grant)| grant.role != "customer" && !present.contains(grant));
    let message = "this account is a guest without a password, which can only be a customer";
    refused.map(|(i, _)| FieldError { field: format!("[{i}].role"), message: message.into() }).collect()
}
