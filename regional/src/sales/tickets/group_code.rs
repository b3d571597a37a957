//! The one code for all tickets of a reservation. It is signed when it is read, so a purchase does no work for it.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path, Query};
use common::{Problem, ReservationId};
use domain::{Obstacle, Refusal};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::http::{png, svg};
use super::keys::{SHORT_CODES, TicketKeys};
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access;
use crate::sales::access::read_with_seats;

#[derive(Clone, Copy, Debug, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum CodeFormat {
    Json,
    Svg,
    Png,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct GroupCodeQuery {
    /// `svg` and `png` return the QR code.
    #[param(inline)]
    format: Option<CodeFormat>,
}

#[derive(Debug, Serialize, ToSchema)]
struct GroupCode {
    /// The text for the QR code.
    code: String,
    /// How many tickets it stands for, with those that are used.
    tickets: usize,
}

/// Read the code for all tickets of a reservation
///
/// It admits whichever tickets the reservation has at the time of the scan, so it outlasts a change of seats.
/// A corrected email address replaces it.
#[utoipa::path(
    get, path = "/v1/reservations/{id}/group-code", tag = "tickets", operation_id = "get_group_code",
    params(("id" = ReservationId, Path), GroupCodeQuery),
    responses(
        (status = 200, description = "The code", content(
            (GroupCode = "application/json"), (String = "image/svg+xml"), (Vec<u8> = "image/png"))),
        (status = 409, description = "`wrong-state`: it is not paid, or all its tickets are void; `upgrade-not-finished`"),
    )
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
    Query(query): Query<GroupCodeQuery>,
) -> Result<Response, Problem> {
    let handle = app.sales(id.journal(), "reservation").await?;
    let found = read_with_seats(&handle, |sales, show| {
        let reservation = sales.reservations.get(&id)?;
        let tickets = reservation.tickets().filter(|ticket| !ticket.is_void()).count();
        Some((
            access::owner(&authorized, id.journal(), &reservation),
            tickets,
            show.map_or(0, |show| show.edition(id)),
        ))
    });
    let Some((owner, tickets, edition)) = found else {
        return Err(handle.if_current(Problem::not_found("reservation")).await);
    };
    authorized.require_owner(owner, "reservation")?;
    app.require_version(SHORT_CODES)?;
    if tickets == 0 {
        return Err(handle.if_current(Refusal::WrongState(Obstacle::NothingAdmits)).await);
    }
    let code = app.state::<TicketKeys>().group_code(id, tickets, edition);
    Ok(match query.format {
        None | Some(CodeFormat::Json) => with_show_headers(&handle, Json(GroupCode { code, tickets })),
        Some(CodeFormat::Svg) => with_show_headers(&handle, svg(&code)?),
        Some(CodeFormat::Png) => with_show_headers(&handle, png(&code)?),
    })
}
