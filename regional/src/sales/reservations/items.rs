//! The API for the food and drink of a reservation.

use axum::extract::State;
use axum::response::Response;
use common::ReservationId;
use common::authz::Authorized;
use common::http::{Json, OptionalIdempotencyKey, Path};
use domain::{OrderedItem, ShowCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::http::{respond_with_state, send_and_respond};
use super::view::ReservationView;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, CommandOutcome, ErrorResponse, RequestOrigin, send_command};
use crate::sales::access::load_authorized;
use crate::sales::items::validated;

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"items": []})))]
pub struct ChangedItems {
    /// All food and drink of the reservation. An empty list removes them.
    #[schema(max_items = 20)]
    items: Vec<OrderedItem>,
}

/// Change the food and drink of a reservation
///
/// Replaces the items of an unpaid reservation. They have the prices from the time of the reservation.
#[utoipa::path(
    put, path = "/v1/reservations/{id}/items", tag = "reservations", operation_id = "change_items",
    params(("id" = ReservationId, Path)), request_body = ChangedItems,
    responses(
        (status = 200, description = "The reservation with its new total", body = ReservationView),
        (status = 409, description = "`not-on-sale`, `reservation-expired`, `payment-under-way`, `wrong-state`"),
    )
)]
pub(super) async fn change(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    Json(body): Json<ChangedItems>,
) -> Result<Response, ErrorResponse> {
    let command = ShowCommand::ChangeItems { reservation: id, items: validated(&body.items)? };
    let (_, reservation) = load_authorized(&app, &authorized, id).await?;
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.buyer()));
    let request = caller.unkeyed(command);
    let CommandOutcome { handle, .. } = send_command(&app, id.journal(), request).await?;
    Ok(respond_with_state(&app, &authorized, &handle, id).await?)
}

/// Hand out food and drink
///
/// Records that the customer of a paid reservation got all its items. This succeeds once. A later cancellation does not
/// refund them.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/handout", tag = "reservations", operation_id = "hand_out_items",
    params(("id" = ReservationId, Path),
           ("Idempotency-Key" = Option<String>, Header, description = "Optional. A retry with the same key succeeds again")),
    responses(
        (status = 200, description = "The reservation with `items_handed_out_at`", body = ReservationView),
        (status = 409, description = "`wrong-state`: the reservation is not paid, has no items, or they were handed out"),
    )
)]
pub(super) async fn hand_out(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<ReservationId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
) -> Result<Response, ErrorResponse> {
    load_authorized(&app, &authorized, id).await?;
    let operation = format!("POST /v1/reservations/{id}/handout");
    let request =
        caller.request(ShowCommand::HandOutItems { reservation: id }, key.as_deref(), &operation, &id)?;
    send_and_respond(&app, &authorized, id, request).await
}
