//! The live seat map as server-sent events (the HTML standard's `text/event-stream`), resumed by `Last-Event-ID`.

use axum::body::Body;
use axum::extract::State;
use axum::response::Response;
use common::http::{Path, Query};
use common::{Problem, ShowId};
use engine::seat_map::wire::SeatChange;
use http::{HeaderMap, HeaderValue, header};
use serde::Deserialize;

use crate::runtime::app::App;

#[derive(Clone, Copy, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct WatchQuery {
    /// The format of a `snapshot`: `full`, or `compact` with one letter for each seat.
    #[param(inline)]
    format: Option<Whole>,
}

/// The format of the whole map at the beginning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Whole {
    Full,
    Compact,
}

/// Receive changes of a show's seats
///
/// The stream begins with an event `snapshot`, which contains the whole map, or with the changes after
/// `Last-Event-ID`. Events `change` follow. Each contains the present status of every seat that has changed
/// since the previous event; rapid changes are combined. The `id` of an event is `epoch.seq`. `seq` is a
/// position in the show's journal and increases, with gaps. The server ends the stream of a client that reads
/// too slowly. When the stream ends, connect again with the last `id`. A `snapshot` replaces everything
/// received before.
#[utoipa::path(
    get, path = "/v1/shows/{id}/seats/events", tag = "shows", operation_id = "watch_seats",
    params(("id" = ShowId, Path), WatchQuery,
           ("Last-Event-ID" = Option<String>, Header, description = "The `id` of the last received event", example = "1.42")),
    responses((status = 200, description = "Events with a `SeatMap` (or `CompactSeatMap`) or a `SeatChange` as data",
               body = SeatChange<'static>, content_type = "text/event-stream"))
)]
pub async fn watch(
    State(app): State<App>,
    Path(id): Path<ShowId>,
    Query(query): Query<WatchQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let seen = headers.get("last-event-id").map(last_event).transpose()?;
    let compact = query.format == Some(Whole::Compact);
    let stopping = || {
        Problem::unavailable(
            "show-unavailable",
            "this show is moving to another region; repeat the request",
            1,
        )
    };
    // The process may stop leading the show between finding it and subscribing. The next attempt finds the new
    // leader.
    for _ in 0..3 {
        let seat_map = app.engine.seat_map(id).await?;
        if seen.is_some_and(|seen| seen > seat_map.seq()) {
            // The client has received later events, so another process leads the show or has led it since. Check
            // whether this one still does.
            seat_map.prove().await;
        }
        let Some(watch) = seat_map.watch(seen, compact).filter(|_| !app.stop.is_cancelled()) else {
            continue;
        };
        let mut response = Response::new(Body::new(watch.stream(app.engine.metrics.clone())));
        let headers = response.headers_mut();
        seat_map.version().mark(&seat_map, headers);
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/event-stream"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        return Ok(response);
    }
    Err(stopping())
}

/// Parses `epoch.seq`. The sequence continues across epochs, so only `seq` is compared.
fn last_event(value: &HeaderValue) -> Result<u64, Problem> {
    let text = value.to_str().unwrap_or_default();
    let parts =
        text.split_once('.').and_then(|(epoch, seq)| Some((epoch.parse::<u64>().ok()?, seq.parse().ok()?)));
    parts
        .map(|(_, seq)| seq)
        .ok_or_else(|| Problem::invalid("Last-Event-ID", "is not the id of an event of this stream"))
}
