//! `/v1/me/consents`: which companies may send news to an account or a guest.
//!
//! Each guest session is an account of its own, and anyone can type any address. So whoever has verified an address also
//! sees and withdraws the consents of the whole person.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{CompanyId, Problem, UserId};
use deadpool_postgres::GenericClient;
use http::StatusCode;
use jiff::Timestamp;
use serde::Serialize;
use uuid::Uuid;

use super::Person;
use crate::accounts::{self, no_account};
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::{db, platform_version};

#[derive(Serialize, utoipa::ToSchema)]
pub struct Consent {
    company_id: CompanyId,
    #[schema(example = "Northern Lights")]
    company_name: String,
    given_at: Timestamp,
    /// Null while the consent holds.
    withdrawn_at: Option<Timestamp>,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct Consents {
    /// One for each company.
    items: Vec<Consent>,
}

/// The accounts whose consents are those of `user`.
pub async fn givers(app: &App, db: &impl GenericClient, user: UserId) -> Result<Vec<UserId>> {
    let mut givers = vec![user];
    let verified = accounts::store::find(db, user).await?.filter(|account| account.user.email_verified);
    if let Some(address) = verified.and_then(|account| account.user.email) {
        givers.extend(Person::find(app, db, address).await?.subscribers());
    }
    Ok(givers)
}

pub async fn of(db: &impl GenericClient, givers: &[UserId]) -> Result<Vec<Consent>> {
    let ids: Vec<Uuid> = givers.iter().map(|giver| giver.0).collect();
    let sql = "SELECT DISTINCT ON (c.id) c.id, coalesce(s.name, c.name), given_at, withdrawn_at
               FROM consents JOIN companies c ON c.id = consents.company_id LEFT JOIN shops s ON s.company_id = c.id
               WHERE user_id = ANY ($1) ORDER BY c.id, withdrawn_at DESC NULLS FIRST, given_at";
    let consent = |row: &tokio_postgres::Row| Consent {
        company_id: CompanyId(row.get(0)),
        company_name: row.get(1),
        given_at: row.get(2),
        withdrawn_at: row.get(3),
    };
    Ok(db::rows(db, sql, &[&ids]).await?.iter().map(consent).collect())
}

/// List the caller's consents to news, also withdrawn ones.
#[utoipa::path(get, path = "/v1/me/consents", tag = "accounts", operation_id = "list_consents",
    responses((status = 200, description = "The consents", body = Consents)))]
pub async fn list(State(app): State<App>, authorized: Authorized) -> Result<Json<Consents>> {
    let db = app.db().await?;
    let givers = givers(&app, &db, authorized.actor()?.user()).await?;
    Ok(Json(Consents { items: of(&db, &givers).await? }))
}

/// Consent to news from a company. A repetition keeps the time of the consent.
#[utoipa::path(put, path = "/v1/me/consents/{id}", tag = "accounts", operation_id = "give_consent",
    params(("id" = CompanyId, Path, description = "The company")),
    responses(
        (status = 204, description = "The consent holds"),
        (status = 409, description = "`upgrade-not-finished`")))]
pub async fn give(
    State(app): State<App>,
    authorized: Authorized,
    Path(company): Path<CompanyId>,
) -> Result<StatusCode> {
    let (user, mut db) = (authorized.actor()?.user(), app.db().await?);
    let tx = db.transaction().await?;
    platform_version::require(&tx, since::CONSENTS).await?;
    // The lock keeps a consent from being written after the account's deletion.
    if accounts::store::find_for_update(&tx, user).await?.is_none_or(|account| account.deleted) {
        return Err(no_account().into());
    }
    let sql = "INSERT INTO consents AS c (user_id, company_id) SELECT $1, id FROM companies WHERE id = $2
               ON CONFLICT (user_id, company_id) DO UPDATE
                  SET given_at = CASE WHEN c.withdrawn_at IS NULL THEN c.given_at ELSE now() END, withdrawn_at = NULL";
    if db::run(&tx, sql, &[&user.0, &company.0]).await? == 0 {
        return Err(Problem::not_found("company").into());
    }
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Withdraw the consent to news from a company.
#[utoipa::path(delete, path = "/v1/me/consents/{id}", tag = "accounts", operation_id = "withdraw_consent",
    params(("id" = CompanyId, Path, description = "The company")),
    responses((status = 204, description = "No consent holds, also if there was none")))]
pub async fn withdraw(
    State(app): State<App>,
    authorized: Authorized,
    Path(company): Path<CompanyId>,
) -> Result<StatusCode> {
    let db = app.db().await?;
    let ids: Vec<Uuid> =
        givers(&app, &db, authorized.actor()?.user()).await?.iter().map(|giver| giver.0).collect();
    let sql = "UPDATE consents SET withdrawn_at = now()
               WHERE user_id = ANY ($1) AND company_id = $2 AND withdrawn_at IS NULL";
    db::run(&db, sql, &[&ids, &company.0]).await?;
    Ok(StatusCode::NO_CONTENT)
}
