//! The handlers of cinemas.

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, Place};
use common::http::{Conditions, Json, Page, Paging, Path, Query, with_etag};
use common::{CinemaId, CompanyId, Problem, text};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde_json::json;

use super::model::{Cinema, CinemaDetails, CinemaPatch, ListedCinema, NewCinema, parse_point};
use super::record::CinemaRecord;
use super::till::set_up_till;
use super::{OnMove, company_of, filter_of, find, store};
use crate::catalogue::{companies, movies};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::journals;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{self, Change, NewId};
use crate::runtime::stand_in::ServedRegion;

/// The query string of `GET /v1/cinemas`.
#[derive(Clone, Debug, Default, serde::Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct CinemaSearch {
    /// `latitude,longitude` in degrees. Sorts the cinemas by distance and adds `distance_m`. Without it, they
    /// are sorted by name.
    #[param(example = "52.517,13.389")]
    pub near: Option<String>,
    /// Words of the name or address. Words with typing errors are found too.
    #[param(max_length = 200)]
    pub q: Option<String>,
    /// Return only this company's cinemas.
    pub company_id: Option<CompanyId>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    pub cursor: Option<String>,
}

/// List cinemas
///
/// Nearest first where `near` is sent, else by name.
#[utoipa::path(
    get, path = "/v1/cinemas", tag = "cinemas", operation_id = "list_cinemas",
    params(CinemaSearch, ("If-None-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy")),
    responses(
        (status = 200, description = "A page of cinemas", body = Page<ListedCinema>,
         headers(("ETag" = String, description = "Identifies this version; send it in `If-None-Match`"))),
        (status = 304, description = "The caller's copy is current"),
    )
)]
pub async fn list(
    State(app): State<App>,
    served: ServedRegion,
    conditions: Conditions,
    Query(query): Query<CinemaSearch>,
) -> Result<Response, Problem> {
    let q = text::search_text(query.q.as_deref())?;
    let near = query.near.as_deref().map(parse_point).transpose()?;
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, paging.after()?);
    let foreign = || Problem::invalid("cursor", "is not a cursor of this list");
    let among = filter_of(&app, query.company_id).await?;
    let wanted = store::Wanted { q: q.as_deref(), among: among.as_deref() };
    let (client, region) = (app.db().await?, &served.0);
    let page = match near {
        Some(point) => {
            let after = after.map(|c| place(&c, 'd', |d| d.parse().ok()).ok_or_else(foreign)).transpose()?;
            let found = store::by_distance(&app, &client, region, point, wanted, after.as_ref(), limit + 1)
                .await
                .map_err(db_failed)?;
            let found = found.into_iter().map(|(cinema, m)| ListedCinema { cinema, distance_m: Some(m) });
            let distance = |c: &ListedCinema| c.distance_m.unwrap_or_default();
            Page::of(found.collect(), limit, |c| format!("d{} {}", distance(c), c.cinema.id.0))
        }
        None => {
            let name = |n: &str| (!text::has_control(n)).then(|| n.to_owned());
            let after = after.map(|c| place(&c, 'n', name).ok_or_else(foreign)).transpose()?;
            let found = store::by_name(&app, &client, region, wanted, after.as_ref(), limit + 1)
                .await
                .map_err(db_failed)?;
            let page = Page::of(found, limit, |(c, name_key)| format!("n{name_key} {}", c.id.0));
            let listed = |(cinema, _)| ListedCinema { cinema, distance_m: None };
            Page { items: page.items.into_iter().map(listed).collect(), next_cursor: page.next_cursor }
        }
    };
    let mut response = conditions.answer(0, &page);
    served.state_age(&app, response.headers_mut());
    Ok(response)
}

/// Parses a cursor: a character for the order, the sort key, a space and the id.
fn place<K>(cursor: &str, mark: char, key: impl Fn(&str) -> Option<K>) -> Option<(K, uuid::Uuid)> {
    let (text, id) = cursor.strip_prefix(mark)?.rsplit_once(' ')?;
    Some((key(text)?, id.parse().ok()?))
}

/// Create a cinema
///
/// The region that handles the request becomes the cinema's home region. The home region never changes.
#[utoipa::path(
    post, path = "/v1/cinemas", tag = "cinemas", operation_id = "create_cinema",
    request_body = NewCinema,
    responses(
        (status = 201, description = "The new cinema", body = CinemaDetails,
         headers(("ETag" = String), ("Location" = String, description = "The path of the new cinema"))),
        (status = 409, description = "`upgrade-not-finished`"),
    )
)]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    headers: HeaderMap,
    new: Result<Json<NewCinema>, Problem>,
) -> Result<Response, Problem> {
    let only_company = only_company(&app, &authorized)?;
    let Json(new) = new?;
    let new_id = NewId::of(caller.by, &headers, &format!("{new:?}"), CinemaId::new(app.region()).0);
    let id = CinemaId(new_id.claim_cinema(&app).await?);
    let of_account = app.config.payments.company_of(id);
    let company = new.company_id.or(only_company).unwrap_or(of_account);
    authorized.require_at(&Place::of_company(Some(app.region()), company))?;
    let cinema = new.into_cinema(id, records::home_of(&app, id.home_tag(), "cinema")?, company, 1)?;
    require_storable(&app, &cinema)?;
    if company != of_account {
        require_company(&app, company).await?;
    }
    let line = caller.line(app.region(), "cinema.create", id);
    let first = Change::default().put(CinemaRecord::of(&app, &cinema)).audit(line.after(audited(&cinema)));
    if company_of(&app, id).await?.is_none() {
        let stored = records::create(&app, id, set_up_till(&app, &cinema.time_zone, first)).await;
        // Another attempt of the same request may have been faster.
        if stored.is_err() && !matches!(company_of(&app, id).await, Ok(Some(_))) {
            stored?;
        }
    }
    let created = CinemaDetails { cinema, halls: Vec::new() };
    Ok(created_at(format!("/v1/cinemas/{id}"), with_etag(StatusCode::CREATED, 1, &created)))
}

/// The company of a caller who can create cinemas for no other. 403 for one who can create none in this region.
fn only_company(app: &App, authorized: &Authorized) -> Result<Option<CompanyId>, Problem> {
    if authorized.may(Some(app.region()), "cinema", "write") {
        return Ok(None);
    }
    let mut companies = authorized.companies();
    companies.retain(|company| {
        authorized.may_at(&Place::of_company(Some(app.region()), *company), "cinema", "write")
    });
    match companies[..] {
        [] => Err(Problem::forbidden()),
        [only] => Ok(Some(only)),
        _ => Ok(None),
    }
}

/// Release 2 knows only the payment accounts, so no other company can be chosen while it may run.
async fn require_company(app: &App, company: CompanyId) -> Result<(), Problem> {
    app.require_version(journals::VERSION)?;
    companies::require(app, company).await
}

/// Release 2 would change the cinema without its profile.
fn require_storable(app: &App, cinema: &Cinema) -> Result<(), Problem> {
    if cinema.profile.stored().is_some() {
        app.require_version(journals::VERSION)?;
    }
    Ok(())
}

/// Adds the `Location` header with the path of the created resource.
pub fn created_at(path: String, mut response: Response) -> Response {
    let location = HeaderValue::try_from(path).expect("ids are visible ASCII");
    response.headers_mut().insert(header::LOCATION, location);
    response
}

/// Read a cinema and its halls
#[utoipa::path(
    get, path = "/v1/cinemas/{id}", tag = "cinemas", operation_id = "get_cinema",
    params(
        ("id" = CinemaId, Path),
        ("If-None-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy"),
    ),
    responses(
        (status = 200, description = "The cinema", body = CinemaDetails, headers(("ETag" = String))),
        (status = 304, description = "The caller's copy is current"),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub async fn read(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<CinemaId>,
) -> Result<Response, Problem> {
    let found = with_halls(&app, find(&app, id).await?).await?;
    Ok(conditions.answer(found.cinema.version, &found))
}

/// Change a cinema
///
/// Coming shows take over another name, time zone and country within seconds. Their start remains the same moment; ticket
/// holders get a mail if its local time has changed. Another currency applies to shows that are created later.
///
/// Another `company_id` gives that company copies of the former one's films that the cinema shows, and pauses the schedules
/// of the distributor's return.
///
/// Absent fields stay unchanged. Send `If-Match` with the `ETag` of your copy to reject the change if
/// somebody else has changed the cinema since.
#[utoipa::path(
    patch, path = "/v1/cinemas/{id}", tag = "cinemas", operation_id = "update_cinema",
    params(
        ("id" = CinemaId, Path),
        ("If-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy"),
    ),
    request_body = CinemaPatch,
    responses(
        (status = 200, description = "The changed cinema", body = CinemaDetails, headers(("ETag" = String))),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`: the cinema has changed since the copy with this `ETag`"),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub async fn change(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    conditions: Conditions,
    Path(id): Path<CinemaId>,
    Json(patch): Json<CinemaPatch>,
) -> Result<Response, Problem> {
    let decide = || async {
        let before = find(&app, id).await?;
        let fields = patch.clone().apply_to(&before);
        let mut after = fields.into_cinema(id, before.region.clone(), before.company_id, before.version)?;
        require_storable(&app, &after)?;
        if after.company_id != before.company_id {
            for company in [before.company_id, after.company_id] {
                authorized.require_at(&Place::of_company(Some(&before.region), company))?;
                // The company decides which account gets the money, and a manager must not redirect that.
                if !authorized.may_at(&Place::of_company(None, company), "company", "write") {
                    return Err(Problem::forbidden());
                }
            }
            require_company(&app, after.company_id).await?;
        }
        conditions.require_version(before.version)?;
        let mut change = Change::default();
        if after.company_id != before.company_id {
            change = app.state::<OnMove>()(&app, &after, change).await?;
            change = Box::pin(movies::copy_for(&app, id, after.company_id, change)).await?;
        }
        if after != before {
            after.version += 1;
            let line = caller.line(&before.region, "cinema.update", id);
            let line = line.before(audited(&before)).after(audited(&after));
            change = change.put(CinemaRecord::of(&app, &after)).audit(line);
        }
        Ok((change, with_halls(&app, after).await?))
    };
    let now = records::change(&app, id, decide).await?;
    Ok(with_etag(StatusCode::OK, now.cinema.version, &now))
}

/// The fields of a cinema that the audit log records.
fn audited(cinema: &Cinema) -> serde_json::Value {
    let mut fields = json!({
        "name": cinema.name, "address": cinema.address, "latitude": cinema.latitude, "longitude": cinema.longitude,
        "time_zone": cinema.time_zone, "currency": cinema.currency, "company_id": cinema.company_id,
        "version": cinema.version,
    });
    if let (Some(fields), serde_json::Value::Object(profile)) =
        (fields.as_object_mut(), json!(cinema.profile))
    {
        fields.extend(profile);
    }
    fields
}

async fn with_halls(app: &App, cinema: Cinema) -> Result<CinemaDetails, Problem> {
    let halls = store::halls(&app.db().await?, cinema.id).await.map_err(db_failed)?;
    Ok(CinemaDetails { cinema, halls })
}
