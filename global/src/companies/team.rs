//! `/v1/companies/{id}/team`: an owner manages who has which role in the company.
//!
//! Invariant: these routes change only roles in this company, and only such as the caller could grant. A member's entry has
//! no role elsewhere. Accounts join by [invitation](super::invitations).

use std::collections::BTreeSet;

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, RoleGrant};
use common::http::{Conditions, Json, Page, Paging, Path, Query, reject_invalid_fields, with_etag};
use common::problem::ProblemDetails;
use common::{CinemaId, CompanyId, Problem, UserId};
use deadpool_postgres::Transaction;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::handlers::PageQuery;
use super::ownership::{OwnerChange, Proof};
use super::{cinemas, invitations, store};
use crate::accounts::grants::{self, OWNER};
use crate::accounts::second_factor::own::PasswordProof;
use crate::accounts::{self, User, second_factor};
use crate::app::App;
use crate::audit::{self, parse_cursor};
use crate::client::Client;
use crate::fault::Result;
use crate::policy::rights::require_grantable;
use crate::policy::store::{Rules, load};
use crate::{db, feed};

/// Requiring a second factor revokes the tokens of all members in one transaction.
const MAX_MEMBERS: i64 = 2_000;

/// A role in the whole company, or in one of its cinemas.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TeamRole {
    #[schema(max_length = 64, example = "employee")]
    pub role: String,
    /// Absent: in all cinemas of the company. The role gives nothing in a cinema of another company.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cinema_id: Option<CinemaId>,
}

impl TeamRole {
    pub(super) fn grant_in(&self, company: CompanyId) -> RoleGrant {
        RoleGrant {
            role: self.role.clone(),
            region: None,
            company_id: Some(company),
            cinema_id: self.cinema_id,
        }
    }
}

pub(super) fn roles_in(user: &User, company: CompanyId) -> Vec<TeamRole> {
    let grants = user.roles.iter().filter(|grant| grant.company_id == Some(company));
    grants.map(|grant| TeamRole { role: grant.role.clone(), cinema_id: grant.cinema_id }).collect()
}

/// The companies in which any of these accounts has a role.
pub(super) fn companies_of(users: &[&User]) -> BTreeSet<CompanyId> {
    users.iter().flat_map(|user| &user.roles).filter_map(|grant| grant.company_id).collect()
}

/// An account, as far as it concerns the company.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct TeamMember {
    pub id: UserId,
    #[schema(example = "ann")]
    pub username: String,
    #[schema(example = "Ann Example")]
    pub name: String,
    #[schema(example = "ann@example.org")]
    pub email: String,
    pub roles: Vec<TeamRole>,
    /// Without one, the roles are suspended while the company requires it.
    pub second_factor: bool,
    /// Whether an admin has disabled the account.
    pub disabled: bool,
    /// Differs whenever `roles` does. In quotes it is the value for `If-Match`.
    pub version: i64,
}

impl TeamMember {
    fn of(user: User, company: CompanyId) -> Self {
        let roles = roles_in(&user, company);
        // Not the account's version, which also changes with what is none of the company's business. Six bytes stay exact
        // in JavaScript.
        let digest = Sha256::digest(json!(roles).to_string());
        let version = digest.iter().take(6).fold(0, |all, byte| all << 8 | i64::from(*byte));
        let User { id, username, name, email, second_factor, disabled, .. } = user;
        let (username, email) = (username.unwrap_or_default(), email.unwrap_or_default());
        Self { id, username, name, email, roles, second_factor, disabled, version }
    }
}

/// List the accounts that have a role in a company, oldest first.
#[utoipa::path(get, path = "/v1/companies/{id}/team", tag = "accounts", operation_id = "list_team",
    params(("id" = CompanyId, Path, description = "The company"), PageQuery),
    responses((status = 200, description = "The members", body = Page<TeamMember>)))]
pub async fn list(
    State(app): State<App>,
    Path(id): Path<CompanyId>,
    Query(query): Query<PageQuery>,
) -> Result<Json<Page<TeamMember>>> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, parse_cursor(&paging)?);
    let db = app.db().await?;
    store::find(&db, id).await?.ok_or_else(|| Problem::not_found("company"))?;
    let users = accounts::store::members(&db, id, after, limit + 1).await?;
    let members = users.into_iter().map(|user| TeamMember::of(user, id)).collect();
    Ok(Json(Page::of(members, limit, |member: &TeamMember| member.id.to_string())))
}

/// 409 if the team can take no further member.
pub(super) async fn require_room(tx: &Transaction<'_>, company: CompanyId) -> Result<()> {
    let sql = "SELECT count(DISTINCT user_id) >= $2 FROM company_roles WHERE company_id = $1";
    if db::one(tx, sql, &[&company.0, &MAX_MEMBERS]).await?.get(0) {
        return Err(Problem::conflict("team-full", "the team has room for no more members").into());
    }
    Ok(())
}

pub(super) fn require_some(roles: &[TeamRole]) -> std::result::Result<(), Problem> {
    if roles.is_empty() { Err(Problem::invalid("roles", "must name at least one role")) } else { Ok(()) }
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"roles": [{"role": "manager"}]})))]
pub struct TeamRoles {
    #[schema(min_items = 1, max_items = 10)]
    pub roles: Vec<TeamRole>,
    /// The caller's own. Required of a person to make or remove an owner, unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// Replace a member's roles in a company. Its access tokens become invalid at once; refreshed ones carry the new roles.
#[utoipa::path(put, path = "/v1/companies/{id}/team/{user}", tag = "accounts", operation_id = "set_team_roles",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("user" = UserId, Path, description = "The member's account"),
        ("If-Match" = Option<String>, Header, description = "Only if the member still has this `version`")),
    request_body = TeamRoles,
    responses(
        (status = 200, description = "The member", body = TeamMember,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`exceeds-own-rights`: an added or removed role allows what the caller may not do; \
            `password-required`: this makes or removes an owner",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`last-owner`, `upgrade-not-finished`", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 412, description = "`precondition-failed`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn set_roles(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path((id, user)): Path<(CompanyId, UserId)>,
    Json(body): Json<TeamRoles>,
) -> Result<Response> {
    require_some(&body.roles)?;
    let member = replace(&app, &authorized, &conditions, &client, id, user, body).await?;
    Ok(with_etag(StatusCode::OK, member.version, &member))
}

/// Take all roles in a company from a member. The account and its other roles stay.
///
/// The devices, webhook endpoints and schedules that the member added keep working. Their lists have `created_by`.
#[utoipa::path(delete, path = "/v1/companies/{id}/team/{user}", tag = "accounts",
    operation_id = "remove_team_member",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("user" = UserId, Path, description = "The member's account"),
        ("If-Match" = Option<String>, Header, description = "Only if the member still has this `version`")),
    request_body = Option<OwnerChange>,
    responses(
        (status = 204, description = "The account has left the team"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`exceeds-own-rights`: a role of the member allows what the caller may not do; \
            `password-required`: this makes or removes an owner",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`last-owner`", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 412, description = "`precondition-failed`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn remove(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path((id, user)): Path<(CompanyId, UserId)>,
    body: OwnerChange,
) -> Result<StatusCode> {
    let none = TeamRoles { roles: Vec::new(), current_password: body.current_password };
    replace(&app, &authorized, &conditions, &client, id, user, none).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Remove the second factor of a member, and end its sessions.
///
/// Only for an account that has no role outside this company, and that turned the factor on as a member. The password alone
/// then signs it in, so make sure who is asking.
#[utoipa::path(post, path = "/v1/companies/{id}/team/{user}/second-factor/reset", tag = "accounts",
    operation_id = "reset_team_second_factor",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("user" = UserId, Path, description = "The member's account")),
    request_body = PasswordProof,
    responses(
        (status = 204, description = "The factor is removed; the account's sessions have ended"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`forbidden`: also for the caller's own account, and for an API key; \
            `exceeds-own-rights`: the factor protects more than the caller's rights in this company; `password-required`",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`no-second-factor`", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 429, description = "`too-many-attempts`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn reset_second_factor(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path((id, user)): Path<(CompanyId, UserId)>,
    Json(body): Json<PasswordProof>,
) -> Result<StatusCode> {
    second_factor::reset::remove(&app, &authorized, &client, user, Some(id), body).await
}

async fn replace(
    app: &App,
    caller: &Authorized,
    conditions: &Conditions,
    client: &Client,
    company: CompanyId,
    user: UserId,
    TeamRoles { roles, current_password }: TeamRoles,
) -> Result<TeamMember> {
    let proof = Proof::of(app, caller, client, current_password).await?;
    cinemas::wait_for(app, roles.iter().filter_map(|role| role.cinema_id).collect()).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    feed::store::lock(&tx).await?;
    let user = lock_member(&tx, company, user).await?;
    let mut new: Vec<RoleGrant> = roles.iter().map(|role| role.grant_in(company)).collect();
    let (old, others): (Vec<RoleGrant>, Vec<RoleGrant>) =
        user.roles.iter().cloned().partition(|grant| grant.company_id == Some(company));
    let rules = load(&tx).await?;
    let errors = grants::complete(app, &tx, &rules, &mut new, &old).await?;
    reject_invalid_fields(grants::in_field("roles", errors))?;
    conditions.require_version(TeamMember::of(user.clone(), company).version)?;
    for changed in old.iter().chain(&new).filter(|grant| old.contains(grant) != new.contains(grant)) {
        require_grantable(caller, &app.config.regions, &rules, changed)?;
    }
    proof.require_for(&rules, &old, &new)?;
    let (actor, all) = (caller.actor()?.user(), [others, new].concat());
    let (after, position) = commit(app, tx, actor, client, &rules, &user, &all).await?;
    drop(db);
    app.feed.publish(position).await;
    Ok(TeamMember::of(after, company))
}

pub(super) async fn lock_member(tx: &Transaction<'_>, company: CompanyId, user: UserId) -> Result<User> {
    let user = accounts::store::find_for_update(tx, user).await?.map(|account| account.user);
    Ok(user.filter(|user| user.is_member_of(company)).ok_or_else(|| Problem::not_found("member"))?)
}

/// As [`grants::commit`], unless a company would lose its last owner. `roles` are all roles of the account.
pub(super) async fn commit(
    app: &App,
    tx: Transaction<'_>,
    actor: UserId,
    client: &Client,
    rules: &Rules,
    user: &User,
    roles: &[RoleGrant],
) -> Result<(User, i64)> {
    let given_up = user.roles.iter().filter(|grant| grant.role == OWNER && !roles.contains(grant));
    let companies: Vec<CompanyId> = given_up.filter_map(|grant| grant.company_id).collect();
    for company in companies {
        let sql = "SELECT FROM company_roles r JOIN users u ON u.id = r.user_id
                   WHERE r.company_id = $1 AND r.role = $2 AND u.id <> $3 AND NOT u.disabled LIMIT 1";
        if db::row(&tx, sql, &[&company.0, &OWNER, &user.id.0]).await?.is_none() {
            return Err(Problem::conflict("last-owner", "the company would have no owner left").into());
        }
    }
    reject_invalid_fields(grants::in_field("roles", grants::too_long(roles).into_iter().collect()))?;
    grants::commit(app, tx, actor, client, rules, user, roles).await
}

/// Gives each company in which the account's roles have changed a line of its own, without the roles elsewhere. An
/// invitation from before the change ends, so that it cannot bring a removed member back.
pub async fn record_changes(
    tx: &Transaction<'_>,
    actor: UserId,
    client: &Client,
    before: &User,
    after: &User,
) -> Result<()> {
    for company in companies_of(&[before, after]) {
        let (old, new) = (roles_in(before, company), roles_in(after, company));
        let action = match (old.is_empty(), new.is_empty()) {
            _ if old == new => continue,
            (true, _) => "team.join",
            (_, true) => "team.leave",
            _ => "team.roles",
        };
        let entry = audit::Entry {
            actor: Some(actor),
            action,
            target: after.id.to_string(),
            before: Some(json!({ "roles": old })),
            after: Some(json!({ "roles": new })),
            address: &client.address,
        };
        audit::write_for(tx, company, entry).await?;
        if let Some(email) = &after.email {
            invitations::store::delete(tx, company, email).await?;
        }
    }
    Ok(())
}
