//! The handler of a move.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, OptionalIdempotencyKey, Path, Query};
use common::{HallId, Problem, ReservationId, ShowId};
use domain::{Aggregate, CommandRecord, Show};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::prepare::{HallRequest, validate};
use super::view::HallChangeView;
use crate::catalogue::shows::{Occupancy, ShowPatch, book_hall, keep_booking, rehearse, require_free};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, send_to_show, with_show_headers};

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"hall_id": "hal_06ct9sl7o1ujt2ov06ct9sid08"})))]
pub struct NewHallChange {
    /// A hall of the show's cinema. With its own hall, the show gets that hall's present layout.
    hall_id: HallId,
    /// By default the show has free seating in a hall that has it, and if it was chosen for the show.
    free_seating: Option<bool>,
    /// Another start, together with the move.
    #[schema(value_type = Option<String>, format = DateTime)]
    starts_at: Option<Timestamp>,
    /// The reservations that may be canceled, with a full refund, if they do not fit. This needs the right to cancel.
    #[schema(max_items = 5000)]
    cancel: Option<Vec<ReservationId>>,
    /// The show's `revision` that the caller has seen.
    #[schema(format = Int64, maximum = 4_294_967_295_u32)]
    if_revision: Option<u32>,
}

#[derive(Clone, Copy, Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Proposing {
    /// Return the seats that the move would give, and who would not fit, without moving the show.
    dry_run: Option<bool>,
}

/// Move a show to another hall
///
/// Possible until the show begins. Held and paid reservations get seats at their old prices: groups side by side, at about
/// their old place. If there are too few, paid ones come before held ones, and earlier before later. Ticket holders get a
/// mail with their new seats, and can cancel with a full refund. Tickets keep their ids, so earlier codes still admit.
#[utoipa::path(
    post, path = "/v1/shows/{id}/change-hall", tag = "shows", operation_id = "change_hall",
    params(("id" = ShowId, Path), Proposing,
           ("Idempotency-Key" = Option<String>, Header, description = "honoured where sent")),
    request_body = NewHallChange,
    responses(
        (status = 200, description = "The show and the seats of its reservations", body = HallChangeView),
        (status = 409, description = "`hall-busy`, `bookings-do-not-fit` with `reservations`, `show-changed`, `wrong-state`, `payment-under-way` for a reservation that does not fit, `upgrade-not-finished`"),
    )
)]
pub async fn change_hall(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    Query(query): Query<Proposing>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<NewHallChange>,
) -> Result<Response, ErrorResponse> {
    let cancel = body.cancel.clone().unwrap_or_default();
    if !cancel.is_empty() && !authorized.may_here("reservation", "cancel") {
        return Err(Problem::forbidden().into());
    }
    let handle = app.engine.leaders.get(id).await?;
    let show = handle.read(Show::clone);
    let hall = HallRequest { hall_id: body.hall_id, free_seating: body.free_seating, cancel };
    let patch =
        ShowPatch { starts_at: body.starts_at, if_revision: body.if_revision, ..ShowPatch::default() };
    if query.dry_run == Some(true) {
        return Ok(with_show_headers(&handle, Json(propose(&app, show, hall, &patch).await?)));
    }

    let prepared = validate(&app, &show, &hall, &patch).await?;
    let operation = format!("POST /v1/shows/{id}/change-hall");
    let request = caller.request(prepared.command, key.as_deref(), &operation, &body)?;
    let needs_booking = !prepared.after.is_within(prepared.before);
    if needs_booking {
        book_hall(&app, id, prepared.after).await?;
    }
    let sent = send_to_show(&app, id, request).await;
    if needs_booking && sent.as_ref().is_err_and(|refused| refused.status().is_client_error()) {
        // After an unknown outcome, both bookings stay.
        keep_booking(&app, id, Some(handle.read(Occupancy::of))).await;
    }
    let outcome = sent?;
    keep_booking(&app, id, Some(outcome.handle.read(Occupancy::of))).await;
    app.corrections_due.wake();
    let events = outcome.group.as_ref().map_or(&[][..], |group| group.events.as_slice());
    Ok(outcome
        .respond(Json(outcome.handle.read(|after| HallChangeView::of(after, events, show.blocks.len())))))
}

/// Makes the move in a copy of the show.
async fn propose(
    app: &App,
    mut show: Show,
    hall: HallRequest,
    patch: &ShowPatch,
) -> Result<HallChangeView, Problem> {
    let cancel =
        show.sales.reservations.values().filter(|order| order.is_live()).map(|order| order.id).collect();
    let prepared = validate(app, &show, &HallRequest { cancel, ..hall }, patch).await?;
    if !prepared.after.is_within(prepared.before) {
        require_free(app, show.id(), prepared.after).await?;
    }
    let record = CommandRecord::new(show.head.last_at, rehearse(app, &show, prepared.command)?);
    let (blocks, seq) = (show.blocks.len(), show.head.seq + 1);
    show.apply(seq, std::slice::from_ref(&record)).map_err(Problem::internal)?;
    Ok(HallChangeView::of(&show, &record.events, blocks))
}
