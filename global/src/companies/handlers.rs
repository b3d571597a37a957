//! `/v1/companies`: creates, lists, reads and changes companies.

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, Place};
use common::http::{Conditions, Json, Page, Path, Query, reject_invalid_fields, with_etag};
use common::{CompanyId, Problem};
use http::{HeaderValue, StatusCode, header};
use serde::Deserialize;

use super::{Company, Facts, store};
use crate::accounts::{self, key_rights};
use crate::runtime::app::App;
use crate::runtime::audit;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::feed::{self, FullState};
use crate::runtime::input::{self, PageQuery, present};

/// The companies that the caller may read; `None`: all. The staff of a region work for all companies, and those of a cinema
/// for its company.
fn readable(app: &App, caller: &Authorized) -> Option<Vec<CompanyId>> {
    let mut regions = app.config.regions.iter().map(Some).chain([None]);
    if regions.any(|region| caller.may(region, "company", "read")) {
        return None;
    }
    let places = caller.grants().iter().map(|grant| Place {
        region: None,
        company: grant.company_id,
        cinema: grant.cinema_id,
    });
    Some(
        places
            .filter(|place| caller.may_at(place, "company", "read"))
            .filter_map(|place| place.company)
            .collect(),
    )
}

/// List companies. The staff of a company or a cinema get only their own.
#[utoipa::path(get, path = "/v1/companies", tag = "accounts", operation_id = "list_companies", params(PageQuery),
    responses((status = 200, description = "The companies, in the order of their ids", body = Page<Company>)))]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<PageQuery>,
) -> Result<Json<Page<Company>>> {
    let (limit, after) = input::page(query.limit, query.cursor)?;
    let only = readable(&app, &authorized);
    let companies = store::list(&app.db().await?, only.as_deref(), after, limit + 1).await?;
    Ok(Json(Page::of(companies, limit, |company| company.id.to_string())))
}

/// One company.
#[utoipa::path(get, path = "/v1/companies/{id}", tag = "accounts", operation_id = "get_company",
    params(("id" = CompanyId, Path, description = "The company")),
    responses(
        (status = 200, description = "The company", body = Company,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 304, description = "The caller's copy is current")))]
pub async fn get(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    Path(id): Path<CompanyId>,
) -> Result<Response> {
    let is_readable = readable(&app, &authorized).is_none_or(|ids| ids.contains(&id));
    let company = store::find(&app.db().await?, id).await?.filter(|_| is_readable);
    let company = company.ok_or_else(|| Problem::not_found("company"))?;
    Ok(conditions.answer(company.version, &company))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Northern Lights", "legal_name": "Northern Lights Cinemas Ltd"})))]
pub struct NewCompany {
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    #[schema(max_length = 200)]
    pub legal_name: Option<String>,
    /// The postal address, in one line.
    #[schema(max_length = 300)]
    pub address: Option<String>,
    #[schema(max_length = 40)]
    pub tax_number: Option<String>,
    #[schema(max_length = 254)]
    pub contact_email: Option<String>,
    /// Whether the roles in this company apply only to accounts with a second factor.
    #[serde(default)]
    pub requires_second_factor: bool,
}

/// Create a company.
#[utoipa::path(post, path = "/v1/companies", tag = "accounts", operation_id = "create_company",
    request_body = NewCompany,
    responses(
        (status = 201, description = "The company", body = Company,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 409, description = "`too-many-companies`")))]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(new): Json<NewCompany>,
) -> Result<Response> {
    let NewCompany { name, legal_name, address, tax_number, contact_email, requires_second_factor } = new;
    let facts =
        Facts { name, legal_name, address, tax_number, contact_email, requires_second_factor }.normalized();
    reject_invalid_fields(facts.errors())?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    if !store::has_room(&tx).await? {
        return Err(Problem::conflict("too-many-companies", "the platform has room for no more").into());
    }
    let company = store::put(&tx, CompanyId::new(), &facts).await?;
    let (_, position) = feed::bump_version(&tx, FullState::Companies).await?;
    let entry = client
        .audit_entry(authorized.user(), "company.create", company.id)
        .after(facts.for_audit(&Facts::default()));
    audit::write_for(&tx, company.id, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    let mut response = with_etag(StatusCode::CREATED, company.version, &company);
    let location =
        HeaderValue::try_from(format!("/v1/companies/{}", company.id)).map_err(Problem::internal)?;
    response.headers_mut().insert(header::LOCATION, location);
    Ok(response)
}

/// Absent fields stay unchanged; `null` removes a value.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"address": "1 Harbour Street, Aberdeen", "contact_email": "office@example.org"})))]
pub struct ChangeCompany {
    #[schema(min_length = 1, max_length = 100, nullable = false)]
    #[serde(default, deserialize_with = "present")]
    pub name: Option<String>,
    #[schema(max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub legal_name: Option<Option<String>>,
    #[schema(max_length = 300)]
    #[serde(default, deserialize_with = "present")]
    pub address: Option<Option<String>>,
    #[schema(max_length = 40)]
    #[serde(default, deserialize_with = "present")]
    pub tax_number: Option<Option<String>>,
    #[schema(max_length = 254)]
    #[serde(default, deserialize_with = "present")]
    pub contact_email: Option<Option<String>>,
    /// Turning it on suspends the roles of members without a second factor within seconds.
    #[schema(nullable = false)]
    #[serde(default, deserialize_with = "present")]
    pub requires_second_factor: Option<bool>,
}

impl ChangeCompany {
    fn applied_to(self, old: Facts) -> Facts {
        Facts {
            name: self.name.unwrap_or(old.name),
            legal_name: self.legal_name.unwrap_or(old.legal_name),
            address: self.address.unwrap_or(old.address),
            tax_number: self.tax_number.unwrap_or(old.tax_number),
            contact_email: self.contact_email.unwrap_or(old.contact_email),
            requires_second_factor: self.requires_second_factor.unwrap_or(old.requires_second_factor),
        }
        .normalized()
    }
}

/// Change a company.
#[utoipa::path(patch, path = "/v1/companies/{id}", tag = "accounts", operation_id = "update_company",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("If-Match" = Option<String>, Header, description = "Only if the company is still at this `ETag`")),
    request_body = ChangeCompany,
    responses(
        (status = 200, description = "The company as it is now", body = Company,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 409, description = "`no-second-factor`: requiring one would suspend the caller's own roles"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn update(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<CompanyId>,
    Json(change): Json<ChangeCompany>,
) -> Result<Response> {
    let caller = authorized.actor()?.user();
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before = store::find(&tx, id).await?.ok_or_else(|| Problem::not_found("company"))?;
    let facts = change.applied_to(before.facts.clone());
    reject_invalid_fields(facts.errors())?;
    conditions.require_version(before.version)?;
    if facts == before.facts {
        return Ok(with_etag(StatusCode::OK, before.version, &before));
    }
    let after = store::put(&tx, id, &facts).await?;
    if facts.requires_second_factor != before.facts.requires_second_factor {
        let affected = accounts::store::members_without_second_factor(&tx, id).await?;
        if affected.contains(&caller) && !authorized.may(None, "company", "write") {
            let detail =
                "set up a second factor yourself first, or you would lose your rights in this company";
            return Err(Problem::conflict("no-second-factor", detail).into());
        }
        key_rights::revoke_tokens(&app, &tx, &affected).await?;
    }
    let (_, position) = feed::bump_version(&tx, FullState::Companies).await?;
    let entry = client
        .audit_entry(Some(caller), "company.update", id)
        .before(before.facts.for_audit(&facts))
        .after(facts.for_audit(&before.facts));
    audit::write_for(&tx, id, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(with_etag(StatusCode::OK, after.version, &after))
}
