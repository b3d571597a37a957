//! The list of a cinema's shows for its staff.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Page, Paging, Path, Query};
use common::{CinemaId, Problem};
use domain::Visibility;
use http::{HeaderValue, header};
use jiff::Timestamp;
use serde::Deserialize;

use crate::catalogue::cinemas;
use crate::catalogue::shows::list::{Begun, Selection, position};
use crate::catalogue::shows::view::ShowView;
use crate::runtime::app::App;
use crate::runtime::stand_in::ServedRegion;

#[derive(Clone, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ShowPeriod {
    /// Return shows that start at this time or later. The default is now, together with earlier shows that are still sold online.
    #[param(value_type = Option<String>, format = DateTime)]
    from: Option<Timestamp>,
    /// With `true`, also return the shows that have begun at `from` and not ended.
    running: Option<bool>,
    /// Return shows that start before this time.
    #[param(value_type = Option<String>, format = DateTime)]
    to: Option<Timestamp>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the page before.
    cursor: Option<String>,
}

/// List a cinema's shows, with private ones and drafts
///
/// Callers who may change the cinema's shows get all of them. Those who may read its reservations or admit its visitors get
/// public and private shows, and everybody else the public ones. The earliest show comes first.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/shows", tag = "shows", operation_id = "list_shows_of_cinema",
    params(
        ("id" = CinemaId, Path),
        ShowPeriod,
        ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before"),
    ),
    responses(
        (status = 200, description = "A page of shows", body = Page<ShowView>,
         headers(("ETag" = String, description = "changes with the content"))),
        (status = 304, description = "As before"),
    )
)]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    Path(id): Path<CinemaId>,
    Query(query): Query<ShowPeriod>,
) -> Result<Response, Problem> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, position(&paging)?);
    let home = cinemas::find(&app, id).await?.region;
    let down_to = if authorized.may_here("show", "write") {
        Visibility::Draft
    } else if authorized.may_here("reservation", "read") || authorized.may_here("check_in", "create") {
        Visibility::Private
    } else {
        Visibility::Public
    };
    let (from, to) = (query.from.unwrap_or_else(common::clock::now), query.to);
    let begun = Begun::of(query.from, query.running);
    let selection = Selection {
        home,
        movie: None,
        cinema: Some(id),
        from,
        begun,
        to,
        near: None,
        after,
        limit,
        down_to,
        filters: None,
    };
    app.projection_queue.caught_up().await;
    let mut response = selection.answer(&app, &conditions).await?;
    ServedRegion(selection.home).state_age(&app, response.headers_mut());
    Ok(not_shared(response))
}

/// Keeps a response that depends on the caller out of shared caches.
pub(super) fn not_shared(mut response: Response) -> Response {
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    response
}
