//! `/v1/companies/{id}/team`: an owner manages who has which role in the company.
//!
//! Invariant: these routes change only roles in this company, and only such as the caller could grant. A member's entry has
//! no role elsewhere. Accounts join by [invitation](super::invitations).

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, RoleGrant};
use common::http::{Conditions, Json, Page, Path, Query, reject_invalid_fields, with_etag};
use common::{CompanyId, Problem, UserId};
use deadpool_postgres::Transaction;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::grants;
use super::ownership::{OwnerChange, Proof};
use super::team_roles::{OWNER, TeamRole, roles_in};
use crate::accounts::second_factor::own::PasswordProof;
use crate::accounts::{self, User, second_factor};
use crate::companies::{self, cinemas};
use crate::legacy;
use crate::policy::rights::require_grantable;
use crate::policy::store::{Rules, load};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::{self, OptionalJson, PageQuery};
use crate::runtime::{db, feed};

/// Requiring a second factor revokes the tokens of all members in one transaction.
const MAX_MEMBERS: i64 = 2_000;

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
    let (limit, after) = input::page(query.limit, query.cursor)?;
    let db = app.db().await?;
    companies::store::find(&db, id).await?.ok_or_else(|| Problem::not_found("company"))?;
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

pub(super) fn require_some(roles: &[TeamRole]) -> Result<(), Problem> {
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`exceeds-own-rights`: an added or removed role allows what the caller may not do; \
            `password-required`: this makes or removes an owner"),
        (status = 409, description = "`last-owner`, `upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`")))]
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`exceeds-own-rights`: a role of the member allows what the caller may not do; \
            `password-required`: this makes or removes an owner"),
        (status = 409, description = "`last-owner`"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn remove(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path((id, user)): Path<(CompanyId, UserId)>,
    body: OptionalJson<OwnerChange>,
) -> Result<StatusCode> {
    let none =
        TeamRoles { roles: Vec::new(), current_password: legacy::ignore_invalid(body).current_password };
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`forbidden`: also for the caller's own account, and for an API key; \
            `exceeds-own-rights`: the factor protects more than the caller's rights in this company; `password-required`"),
        (status = 409, description = "`no-second-factor`"),
        (status = 429, description = "`too-many-attempts`")))]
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
    let unknown = cinemas::wait_for(app, roles.iter().filter_map(|role| role.cinema_id).collect()).await?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let user = lock_member(&tx, company, user).await?;
    let mut new: Vec<RoleGrant> = roles.iter().map(|role| role.grant_in(company)).collect();
    let (old, others): (Vec<RoleGrant>, Vec<RoleGrant>) =
        user.roles.iter().cloned().partition(|grant| grant.company_id == Some(company));
    let rules = load(&tx).await?;
    let errors = grants::complete(app, &tx, &rules, &mut new, &old, &unknown).await?;
    reject_invalid_fields(grants::in_field("roles", errors))?;
    conditions.require_version(TeamMember::of(user.clone(), company).version)?;
    let changed = old.iter().chain(&new).filter(|grant| old.contains(grant) != new.contains(grant));
    require_grantable(caller, &app.config.regions, &rules, changed)?;
    proof.require_for(&rules, &old, &new)?;
    let (actor, all) = (caller.actor()?.user(), [others, new].concat());
    let (after, position) = commit(app, tx, actor, client, &rules, &user, &all).await?;
    app.feed.release_and_publish(db, position).await;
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
