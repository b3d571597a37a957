//! `/v1/me/teams`: the teams of the caller's own account, and leaving one.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{CompanyId, Problem};
use deadpool_postgres::GenericClient;
use http::StatusCode;
use serde::Serialize;

use super::ownership::{OwnerChange, Proof};
use super::team;
use super::team_roles::{self, TeamRole};
use crate::accounts::{self, User};
use crate::policy::store::load;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::feed;
use crate::runtime::input::OptionalJson;
use crate::{companies, legacy};

/// An account's place in a team.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Membership {
    pub company_id: CompanyId,
    #[schema(example = "Northern Lights")]
    pub company_name: String,
    pub roles: Vec<TeamRole>,
}

impl Membership {
    pub async fn of(db: &impl GenericClient, user: &User, company: CompanyId) -> Result<Self> {
        let found =
            companies::store::find(db, company).await?.ok_or_else(|| Problem::not_found("company"))?;
        Ok(Self {
            company_id: company,
            company_name: found.facts.name,
            roles: team_roles::roles_in(user, company),
        })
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
        for company in team_roles::companies_of(&[&account.user]) {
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`password-required`: the caller is an owner"),
        (status = 409, description = "`last-owner`")))]
pub async fn leave(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(company): Path<CompanyId>,
    body: OptionalJson<OwnerChange>,
) -> Result<StatusCode> {
    let proof = Proof::of(&app, &authorized, &client, legacy::ignore_invalid(body).current_password).await?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let user = team::lock_member(&tx, company, authorized.actor()?.user()).await?;
    let others: Vec<_> =
        user.roles.iter().filter(|grant| grant.company_id != Some(company)).cloned().collect();
    let rules = load(&tx).await?;
    proof.require_for(&rules, &user.roles, &others)?;
    let (_, position) = team::commit(&app, tx, user.id, &client, &rules, &user, &others).await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
