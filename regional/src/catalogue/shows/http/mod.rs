//! The API for shows.

pub(super) mod delay;
pub(super) mod events;
pub(super) mod manage;
pub(super) mod staff;

use axum::body::Body;
use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Edge, FastPath, Json, Page, Path, Query};
use common::{Problem, ShowId};
use domain::{SeatType, Show, Visibility, best_seats};
use engine::seat_map::wire::SeatMapAnswer;
use engine::seat_map::{ContentCoding, Form};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde::Deserialize;

use super::create::{NewShow, create};
use super::search::ShowSearch;
use super::view::{ShowView, Suggestion};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, requires_owner, with_copy_headers, with_show_headers};
use crate::runtime::stand_in::ServedRegion;

pub(super) const SEATS: &str = "/v1/shows/{id}/seats";

/// List shows
///
/// Returns the public shows of the region that handles the request (choose one with `X-Region`), or of the given
/// cinema. Filters find shows by title, genre, day and time of day. The earliest show comes first; with `near`, the nearest cinema.
#[utoipa::path(
    get, path = "/v1/shows", tag = "shows", operation_id = "list_shows",
    params(ShowSearch, ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before")),
    responses(
        (status = 200, description = "A page of shows", body = Page<ShowView>,
         headers(("ETag" = String, description = "changes with the content"))),
        (status = 304, description = "As before"),
    )
)]
pub(super) async fn list(
    State(app): State<App>,
    served: ServedRegion,
    conditions: Conditions,
    Query(query): Query<ShowSearch>,
) -> Result<Response, Problem> {
    app.projection_queue.caught_up().await;
    let selection = query.selection(&app, &served.0).await?;
    let mut response = selection.answer(&app, &conditions).await?;
    served.state_age(&app, response.headers_mut());
    Ok(response)
}

/// Create a show
///
/// The hall must be in the region that handles the request. The show keeps the present layout of the hall.
#[utoipa::path(
    post, path = "/v1/shows", tag = "shows", operation_id = "create_show", request_body = NewShow,
    responses(
        (status = 201, description = "The show", body = ShowView,
         headers(("Location" = String, description = "The path of the show"))),
        (status = 409, description = "`hall-busy`: the show overlaps another one in this hall; `upgrade-not-finished`"),
    )
)]
pub(super) async fn post(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Json(new): Json<NewShow>,
) -> Result<Response, Problem> {
    if !new.hall_id.is_home(app.region()) {
        return Err(match crate::runtime::records::elsewhere(&app, new.hall_id.home_tag(), "hall") {
            unknown if unknown.status == StatusCode::NOT_FOUND => {
                Problem::invalid("hall_id", "there is no such hall")
            }
            elsewhere => elsewhere,
        });
    }
    match crate::catalogue::halls::cinema_of(&app, new.hall_id).await? {
        Some(cinema) => crate::catalogue::rights::require_for(&app, &authorized, cinema).await?,
        None => authorized.require_in(Some(app.region()))?,
    }
    let handle = create(&app, &caller, new).await?;
    let view = handle.read(ShowView::of);
    let location = format!("/v1/shows/{}", view.id);
    let location = HeaderValue::from_str(&location).map_err(Problem::internal)?;
    Ok(with_show_headers(&handle, (StatusCode::CREATED, [(header::LOCATION, location)], Json(view))))
}

/// Read a show
///
/// Everybody who has its id can read a private show. A draft is 404, except with a token that may change the cinema's shows.
#[utoipa::path(
    get, path = "/v1/shows/{id}", tag = "shows", operation_id = "get_show",
    params(
        ("id" = ShowId, Path),
        ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before"),
    ),
    responses(
        (status = 200, description = "The show", body = ShowView,
         headers(("ETag" = String, description = "Changes with the show"),
                 ("X-Show-Epoch" = u64, description = "Increases when the owner changes"),
                 ("X-As-Of" = String, description = "The time of the last change that this region knows"),
                 ("X-May-Be-Stale" = Option<String>, description = "`true` if later changes may exist"))),
        (status = 304, description = "As before"),
    )
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    Path(id): Path<ShowId>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let mut draft_of = None;
    let answer = |show: &Show| {
        let facts = &show.plan.facts;
        draft_of = (facts.details.visibility == Visibility::Draft).then_some(facts.cinema);
        conditions.answer(i64::try_from(show.head.seq).unwrap_or(i64::MAX), &ShowView::of(show))
    };
    let response = answer_from_state(&app, id, requires_owner(&headers), answer).await?;
    let Some(cinema) = draft_of else { return Ok(response) };
    let is_planner = match authorized.signed_in(&headers) {
        Some(caller) => crate::catalogue::rights::may_for(&app, &caller, cinema, "show", "write").await?,
        None => false,
    };
    if is_planner { Ok(staff::not_shared(response)) } else { Err(Problem::not_found("show")) }
}

/// Answers from the leader's state or from a copy.
async fn answer_from_state(
    app: &App,
    id: ShowId,
    freshest: bool,
    answer: impl FnOnce(&Show) -> Response,
) -> Result<Response, Problem> {
    if let Some(copy) = app.engine.copy(id, freshest).await {
        return Ok(with_copy_headers(&copy, copy.read(answer)));
    }
    match app.engine.leaders.get(id).await {
        Ok(handle) => {
            if freshest && let Err(why) = handle.prove_current().await {
                tracing::debug!(show = %id, %why, "cannot confirm the leadership, using the local state");
            }
            Ok(with_show_headers(&handle, handle.read(answer)))
        }
        Err(why) => match app.engine.copy_instead(id, freshest, &why).await {
            Some(copy) => Ok(with_copy_headers(&copy, copy.read(answer))),
            None => Err(why.into()),
        },
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct MapQuery {
    /// `full`, `compact` with one letter for each seat in the order of `layout`, or `layout` with everything
    /// that does not change.
    #[serde(default)]
    #[param(inline)]
    format: Option<Form>,
}

/// Read a show's seat map
///
/// Returns the last committed state. If another region leads the show, the response comes from a copy, whose
/// headers state its age; `Cache-Control: no-cache` requests the state from the leader instead. Clients that
/// follow a map read `layout` once, and then `compact` or the events.
#[utoipa::path(
    get, path = "/v1/shows/{id}/seats", tag = "shows", operation_id = "get_seats",
    params(
        ("id" = ShowId, Path),
        MapQuery,
        ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before"),
    ),
    responses(
        (status = 200, description = "Every seat with its status and prices, or what `format` asks for",
         body = SeatMapAnswer<'static>,
         headers(("ETag" = String, description = "Changes with the status of any seat"),
                 ("X-Show-Epoch" = u64, description = "Increases when the owner changes"),
                 ("X-As-Of" = String, description = "The time of the last change that this region knows"),
                 ("X-May-Be-Stale" = Option<String>, description = "`true` if later changes may exist"))),
        (status = 304, description = "As before"),
    )
)]
pub(super) async fn seats(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<ShowId>,
    Query(query): Query<MapQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let freshest = requires_owner(&headers);
    let seat_map = match app.engine.copy(id, freshest).await {
        Some(copy) => copy.seat_map.clone(),
        None => match app.engine.seat_map(id).await {
            Ok(seat_map) => seat_map,
            Err(why) => {
                let copy = app.engine.copy_instead(id, freshest, &why).await;
                copy.ok_or(why)?.seat_map.clone()
            }
        },
    };
    if freshest {
        seat_map.prove().await;
    }
    let form = query.format.unwrap_or_default();
    let answer =
        seat_map.version().answer(&seat_map, form, ContentCoding::accepted(&headers), &conditions).await;
    Ok(answer.map(Body::from))
}

/// Serves seat maps that this process leads and has already rendered, with the same responses as [`seats`] but
/// without the layers of the HTTP stack.
pub fn rendered_maps(app: &App, edge: &Edge) -> FastPath {
    let app = app.clone();
    FastPath::new(edge, SEATS, move |uri, headers| {
        let show = uri.path().strip_prefix("/v1/shows/")?.strip_suffix("/seats")?;
        let form = Form::of(uri.query())?;
        if headers.contains_key(header::CACHE_CONTROL) {
            return None;
        }
        let seat_map = app.engine.leaders.seat_map(show.parse().ok()?)?;
        seat_map.cached_response(form, ContentCoding::accepted(headers), &Conditions::of(headers))
    })
}

#[derive(Clone, Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct BestSearch {
    #[param(minimum = 1, maximum = 100)]
    count: usize,
    /// The default is `standard`, or any type for general use if the hall has no standard seats.
    #[serde(rename = "type")]
    kind: Option<SeatType>,
    /// `adult` where absent.
    #[param(max_length = 32)]
    category: Option<String>,
}

/// Suggest seats
///
/// Returns the best free seats without reserving them. To reserve the best seats, send `best` in the
/// reservation: other customers cannot take them in between.
#[utoipa::path(
    get, path = "/v1/shows/{id}/best-seats", tag = "shows", operation_id = "suggest_seats",
    params(("id" = ShowId, Path), BestSearch),
    responses(
        (status = 200, description = "Free seats, side by side if possible", body = Suggestion),
        (status = 409, description = "`seats-unavailable`: fewer than `count` seats are free"),
    )
)]
pub(super) async fn best(
    State(app): State<App>,
    Path(id): Path<ShowId>,
    Query(query): Query<BestSearch>,
) -> Result<Response, Problem> {
    if !(1..=100).contains(&query.count) {
        return Err(Problem::invalid("count", "must be between 1 and 100"));
    }
    let handle = app.engine.leaders.get(id).await?;
    let category = query.category.as_deref().unwrap_or("adult");
    let found = handle.read(|show| {
        let seats = best_seats(show, query.count, query.kind, category)?;
        Suggestion::of(show, &seats, category)
    });
    let Some(found) = found else {
        let too_few =
            Problem::conflict("seats-unavailable", "not enough seats of this type and category are free");
        return Err(handle.if_current(too_few).await);
    };
    Ok(with_show_headers(&handle, Json(found)))
}
