//! An admin or an owner removes the second factor of a colleague who has lost the phone and the recovery codes.
//!
//! Invariant: the caller is another person, who has all rights of the colleague. An API key is no such person, because
//! an account could make one to remove its own factor without a code.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{CompanyId, Problem, UserId};
use http::StatusCode;

use super::own::PasswordProof;
use super::{commit_change, no_factor, revoke_if_required, store};
use crate::accounts::{self, DEFAULT_ROLE, confirm, sessions};
use crate::policy::rights::require_grantable;
use crate::policy::store::load;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed};

/// Remove the second factor of another account, and end its sessions.
///
/// The password alone then signs that account in, so make sure who is asking.
#[utoipa::path(post, path = "/v1/users/{id}/second-factor/reset", tag = "accounts",
    operation_id = "reset_second_factor",
    params(("id" = UserId, Path, description = "The account")),
    request_body = PasswordProof,
    responses(
        (status = 204, description = "The factor is removed; the account's sessions have ended"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`forbidden`: also for the caller's own account, and for an API key; \
            `exceeds-own-rights`: the account may do what the caller may not; `password-required`"),
        (status = 409, description = "`no-second-factor`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn reset(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(id): Path<UserId>,
    Json(body): Json<PasswordProof>,
) -> Result<StatusCode> {
    remove(&app, &authorized, &client, id, None, body).await
}

/// `team`: the company for which the caller acts; `None` for an admin.
pub async fn remove(
    app: &App,
    authorized: &Authorized,
    client: &Client,
    id: UserId,
    team: Option<CompanyId>,
    proof: PasswordProof,
) -> Result<StatusCode> {
    let claims = &authorized.actor()?.claims;
    let caller = accounts::store::find(&app.db().await?, claims.sub).await?;
    let Some(caller) = caller.filter(|_| claims.sub != id) else {
        let detail = "only another person can reset a second factor";
        return Err(Problem::new(StatusCode::FORBIDDEN, "forbidden", detail).into());
    };
    confirm::require_owner(app, client, claims, &caller, proof.current_password).await?;

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let account = accounts::store::find_for_update(&tx, id).await?;
    let account = account
        .filter(|account| !account.deleted && team.is_none_or(|team| account.user.is_member_of(team)))
        .ok_or_else(|| Problem::not_found("user"))?;
    let mut roles = account.user.roles.clone();
    if let Some(team) = team {
        roles.retain(|grant| grant.role != DEFAULT_ROLE);
        // Joining a team does not hand its owners a factor that the account had before.
        let is_older = account.user.second_factor && !store::was_enabled_in(&tx, id, team).await?;
        if is_older || roles.iter().any(|grant| grant.company_id != Some(team)) {
            let detail = "this account's second factor is not only for this company; ask an administrator";
            return Err(Problem::new(StatusCode::FORBIDDEN, "exceeds-own-rights", detail).into());
        }
    }
    let rules = load(&tx).await?;
    require_grantable(authorized, &app.config.regions, &rules, &roles)?;
    store::lock_enabled(&tx, id).await?.ok_or_else(no_factor)?;
    store::delete(&tx, id).await?;
    // The lost phone may be signed in.
    sessions::revoke_all(app, &tx, id, None).await?;
    let position = revoke_if_required(app, &tx, &account).await?;
    if let Some(team) = team {
        let entry = client.audit_entry(Some(claims.sub), "team.second_factor_reset", id);
        audit::write_for(&tx, team, entry).await?;
    }
    commit_change(app, tx, client, claims.sub, "user.second_factor_reset", &account.user).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
