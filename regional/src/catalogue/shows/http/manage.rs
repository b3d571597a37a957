//! The staff's API for a show: blocking seats, changing it, and canceling.

use axum::extract::State;
use axum::response::Response;
use common::http::{Conditions, Json, OptionalIdempotencyKey, Path};
use common::{Problem, ShowId};
use domain::{Show, ShowCommand, ShowStatus};
use engine::leaders::Handle;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::catalogue::shows::booking::Occupancy;
use crate::catalogue::shows::change::{PreparedChange, ShowPatch, validate};
use crate::catalogue::shows::rebooking::{book_hall, keep_booking};
use crate::catalogue::shows::view::ShowView;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, send_to_show, with_show_headers};
use crate::runtime::sagas;

const MAX_SEATS: usize = 5_000;

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewBlock {
    /// The names of free seats.
    #[schema(min_items = 1, max_items = 5000, max_length = 32)]
    seats: Vec<String>,
    #[schema(min_length = 1, max_length = 200, example = "broken armrest")]
    reason: String,
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LiftedBlock {
    #[schema(min_items = 1, max_items = 5000, max_length = 32)]
    seats: Vec<String>,
}

/// The seats that are off sale.
#[derive(Debug, Serialize, ToSchema)]
pub struct Blocks {
    blocks: Vec<Block>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Block {
    #[schema(example = "A1")]
    seat: String,
    reason: String,
}

fn blocks(handle: &Handle<Show>) -> Response {
    let blocks = handle.read(|show| {
        let block = |(seat, reason): (&u32, &String)| Block {
            seat: show.plan.place(*seat).name.to_owned(),
            reason: reason.clone(),
        };
        show.blocks.iter().map(block).collect()
    });
    with_show_headers(handle, Json(Blocks { blocks }))
}

fn checked(seats: Vec<String>) -> Result<Vec<String>, Problem> {
    if seats.is_empty() || seats.len() > MAX_SEATS {
        return Err(Problem::invalid("seats", format!("must contain 1 to {MAX_SEATS} seats")));
    }
    Ok(seats)
}

/// The reason that staff give for a change, or 422.
pub(crate) fn reason(text: &str) -> Result<String, Problem> {
    if !common::text::is_within(text, 200) {
        return Err(Problem::invalid("reason", "must be 1 to 200 characters"));
    }
    Ok(common::text::clean(text))
}

/// Take seats off sale
///
/// Blocks all given seats or none. Seats that are held or sold cannot be blocked.
#[utoipa::path(
    post, path = "/v1/shows/{id}/blocks", tag = "shows", operation_id = "block_seats",
    params(("id" = ShowId, Path), ("Idempotency-Key" = Option<String>, Header, description = "honoured where sent")),
    request_body = NewBlock,
    responses(
        (status = 200, description = "All seats that are off sale", body = Blocks),
        (status = 409, description = "`seats-unavailable` with `seats`, `wrong-state`"),
    )
)]
pub async fn block(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<NewBlock>,
) -> Result<Response, ErrorResponse> {
    let reason = reason(&body.reason)?;
    let seats = checked(body.seats.clone())?;
    let operation = format!("POST /v1/shows/{id}/blocks");
    let command = ShowCommand::Block { seats, reason };
    let request = caller.request(command, key.as_deref(), &operation, &body);
    Ok(blocks(&send_to_show(&app, id, request?).await?.handle))
}

/// Put seats on sale again
#[utoipa::path(
    delete, path = "/v1/shows/{id}/blocks", tag = "shows", operation_id = "unblock_seats",
    params(("id" = ShowId, Path)), request_body = LiftedBlock,
    responses((status = 200, description = "The seats that remain off sale", body = Blocks))
)]
pub async fn unblock(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    Json(body): Json<LiftedBlock>,
) -> Result<Response, ErrorResponse> {
    let seats = checked(body.seats.clone())?;
    let request = caller.unkeyed(ShowCommand::Unblock { seats });
    Ok(blocks(&send_to_show(&app, id, request).await?.handle))
}

/// A change without `if_revision` is prepared again if another one overtakes it.
const CHANGE_ATTEMPTS: u8 = 5;

/// Change a show
///
/// Possible until the show begins. The hall must be free for the new time and length. Existing reservations keep their seats and
/// their total. Another start or a longer show needs the cinema's home region: while that is away, the response is 503 `home-region-away`.
#[utoipa::path(
    patch, path = "/v1/shows/{id}", tag = "shows", operation_id = "change_show",
    params(("id" = ShowId, Path), ("If-Match" = Option<String>, Header, description = "an `ETag` seen before")),
    request_body = ShowPatch,
    responses(
        (status = 200, description = "The show", body = ShowView),
        (status = 409, description = "`hall-busy`, `show-changed`, `wrong-state`, `upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`: the show has changed since the copy with this `ETag`"),
    )
)]
pub async fn change(
    State(app): State<App>,
    caller: CallerContext,
    conditions: Conditions,
    Path(id): Path<ShowId>,
    Json(body): Json<ShowPatch>,
) -> Result<Response, ErrorResponse> {
    let handle = app.engine.leaders.get(id).await?;
    let mut attempts = 1..CHANGE_ATTEMPTS;
    let outcome = loop {
        let show = handle.read(Show::clone);
        let PreparedChange { command, before, after } = validate(&app, &show, &body).await?;
        conditions.require_version(i64::try_from(show.head.seq).unwrap_or(i64::MAX))?;
        let request = caller.unkeyed(ShowCommand::ChangeShow(command));
        if !after.is_within(before) {
            book_hall(&app, id, after).await?;
        }
        let outcome = send_to_show(&app, id, request).await;
        // After an unknown outcome both bookings stay, until the reconciler deletes the wrong one.
        let present = match &outcome {
            Ok(outcome) => Some(&outcome.handle),
            Err(error) => (error.status() == StatusCode::CONFLICT).then_some(&handle),
        };
        if let Some(present) = present.filter(|_| after != before) {
            let kept =
                present.read(|show| (show.status == ShowStatus::Scheduled).then(|| Occupancy::of(show)));
            keep_booking(&app, id, kept).await;
        }
        let is_refused = outcome.as_ref().is_err_and(|error| error.status() == StatusCode::CONFLICT);
        let is_overtaken = is_refused && handle.read(|now| now.revision) != show.revision;
        if !is_overtaken || body.if_revision.is_some() || attempts.next().is_none() {
            break outcome;
        }
    };
    let handle = outcome?.handle;
    // The hall may have room now for another show whose film became longer, and another price rule may apply.
    app.corrections_due.wake();
    let view = handle.read(ShowView::of);
    Ok(with_show_headers(&handle, Json(view)))
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowCancellation {
    #[schema(min_length = 1, max_length = 200, example = "the projector failed")]
    reason: String,
}

/// Cancel a show
///
/// Ends the sale and refunds all payments in full. Refunds continue in the background after the response,
/// also after a crash.
#[utoipa::path(
    post, path = "/v1/shows/{id}/cancel", tag = "shows", operation_id = "cancel_show",
    params(("id" = ShowId, Path), ("Idempotency-Key" = Option<String>, Header, description = "honoured where sent")),
    request_body = ShowCancellation,
    responses((status = 200, description = "The show, canceled", body = ShowView,
        headers(("Idempotent-Replayed" = Option<bool>, description = "`true` if the show had been canceled before"))))
)]
pub async fn cancel(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<ShowCancellation>,
) -> Result<Response, ErrorResponse> {
    let reason = reason(&body.reason)?;
    let operation = format!("POST /v1/shows/{id}/cancel");
    let request = caller.request(ShowCommand::CancelShow { reason }, key.as_deref(), &operation, &body);
    let outcome = send_to_show(&app, id, request?).await?;
    // Before the refunds begin, so that the response counts the seats that were sold.
    let response = outcome.respond(Json(outcome.handle.read(ShowView::of)));
    sagas::cancel_show(&app, id);
    if id.is_home(app.region()) {
        // In another region's place the response must not wait for it. Its reconciler frees the hall then.
        keep_booking(&app, id, None).await;
    }
    Ok(response)
}
