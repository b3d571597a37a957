//! `/v1/me/teams`: the teams of the caller's own account, and leaving one.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::problem::ProblemDetails;
use common::{CompanyId, Problem};
use deadpool_postgres::GenericClient;
use http::StatusCode;
use serde::Serialize;

use super::ownership::{OwnerChange, Proof};
use super::store;
use super::team::{self, TeamRole};
use crate::accounts::{self, User};
use crate::app::App;
use crate::client::Client;
use crate::fault::Result;
use crate::feed;
use crate::policy::store::load;

/// An account's place in a team.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Membership {
    pub company_id: CompanyId,
    #[schema(example = "Northern Lights")]
    pub company_name: String,
    pub roles: Vec<TeamRole>,
}

impl Membership {
    pub(super) async fn of(db: &impl GenericClient, user: &User, company: CompanyId) -> Result<Self> {
        let found = store::find(db, company).await?.ok_or_else(|| Problem::not_found("company"))?;
        Ok(Self { company_id: company, company_name: found.facts.name, roles: team::roles_in(user, company) })
    }
}

/// All of them: an access token has room for the roles of few companies.
#[derive(Serialize, utoipa::ToSchema)]
pub struct Memberships {
    pub items: Vec<Membership>,
}

/// List the companies in which the caller's account has a role, also a suspended one.
#[utoipa::path(get, path = "/v1/me/teams", tag = "accounts", operation_id = "list_own_teams",
    responses((status = 200, description = "The teams, in the order of their companies' ids", body = Memberships)))]
pub async fn list(State(app): State<App>, authorized: Authorized) -> Result<Json<Memberships>> {
    let (db, mut items) = (app.db().await?, Vec::new());
    if let Some(account) = accounts::store::find(&db, authorized.actor()?.user()).await? {
        for company in team::companies_of(&[&account.user]) {
            items.push(Membership::of(&db, &account.user, company).await?);
        }
    }
    Ok(Json(Memberships { items }))
}

/// Leave a company's team. The account and its other roles stay; its access tokens become invalid.
#[utoipa::path(delete, path = "/v1/me/teams/{id}", tag = "accounts", operation_id = "leave_team",
    params(("id" = CompanyId, Path, description = "The company")),
    request_body = Option<OwnerChange>,
    responses(
        (status = 204, description = "The account has left the team"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`password-required`: the caller is an owner", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 409, description = "`last-owner`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn leave(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(company): Path<CompanyId>,
    body: OwnerChange,
) -> Result<StatusCode> {
    let proof = Proof::of(&app, &authorized, &client, body.current_password).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    feed::store::lock(&tx).await?;
    let user = team::lock_member(&tx, company, authorized.actor()?.user()).await?;
    let others: Vec<_> =
        user.roles.iter().filter(|grant| grant.company_id != Some(company)).cloned().collect();
    let rules = load(&tx).await?;
    proof.require_for(&rules, &user.roles, &others)?;
    let (_, position) = team::commit(&app, tx, user.id, &client, &rules, &user, &others).await?;
    drop(db);
    app.feed.publish(position).await;
    Ok(StatusCode::NO_CONTENT)
}
