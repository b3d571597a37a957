//! The API of the door.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query};
use common::{CinemaId, Problem, ShowId};
use domain::Refusal;
use engine::leaders::LeaderError;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::lookup::{self, ScannedBooking};
use super::record::{Recorded, ScanInCinema, record, wrong_show};
use super::request::{Scan, check, party_in, show_of};
use super::view::{DoorTicket, Scanned};
use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, mark_replayed, require_show, with_show_headers};
use crate::runtime::forward;
use crate::sales::access::read_with_seats;
use crate::sales::tickets::keys::SHORT_CODES;

/// Scan a ticket
///
/// Each ticket admits once, unless the visitor left in between and the show allows `re_entry`. The code of a group and a
/// shared barcode admit one visitor with each scan, or several with `all`, `count` or `ticket_ids`.
#[utoipa::path(
    post, path = "/v1/shows/{id}/check-ins", tag = "tickets", operation_id = "create_check_in",
    params(("id" = ShowId, Path)), request_body = Scan,
    responses(
        (status = 200, description = "The scan is recorded. After an `entry` the visitor may enter", body = Scanned,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request with this nonce"))),
        (status = 409, description = "`already-admitted` with `admitted_at`, `recorded_at`, `admitted_by` and `admitted_where`; `wrong-show`, `canceled`, `refunded`, `nonce-reused`, `wrong-state`"),
        (status = 403, description = "`forbidden`: staff cannot undo the scan of their own tickets"),
        (status = 422, description = "`not-a-ticket`, or a field is not valid"),
    )
)]
pub(super) async fn check_in(
    State(app): State<App>,
    caller: CallerContext,
    Path(show): Path<ShowId>,
    Json(body): Json<Scan>,
) -> Result<Response, Problem> {
    check(&body)?;
    // First determines whether the show exists and belongs to this region, and only then looks at the ticket.
    let handle = app.engine.leaders.journal(show.into()).await?;
    let outcome = scan_for_show(&app, caller, show, body).await;
    Ok(with_show_headers(&handle, respond(&app, outcome)))
}

async fn scan_for_show(
    app: &App,
    caller: CallerContext,
    show: ShowId,
    body: Scan,
) -> Result<Recorded, Problem> {
    let scan = body.read(app.state())?;
    match show_of(&scan.party) {
        Some(other) if other != show => Err(wrong_show(other, "this ticket is for another show")),
        _ => {
            require_show(app, show.into()).await?;
            record(app, &caller, show, &scan).await?
        }
    }
}

/// Scan a ticket of any show of a cinema
///
/// Like the scan for one show. It admits from 60 minutes before a show's start until its end. At other times the response is
/// `wrong-show`, with the ticket's `show`.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/check-ins", tag = "tickets", operation_id = "create_check_in_at_cinema",
    params(("id" = CinemaId, Path)), request_body = Scan,
    responses(
        (status = 200, description = "The scan is recorded. After an `entry` the visitor may enter", body = Scanned,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request with this nonce"))),
        (status = 409, description = "`already-admitted` with `admitted_at`, `recorded_at`, `admitted_by` and `admitted_where`; `wrong-show`, `canceled`, `refunded`, `nonce-reused`, `wrong-state`, `upgrade-not-finished`"),
        (status = 403, description = "`forbidden`: staff cannot undo the scan of their own tickets"),
        (status = 422, description = "`not-a-ticket`, or a field is not valid"),
    )
)]
pub(super) async fn check_in_cinema(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<Scan>,
) -> Result<Response, Problem> {
    check(&body)?;
    cinemas::find(&app, cinema).await?;
    app.require_version(SHORT_CODES)?;
    let outcome = scan_in_cinema(&app, caller, cinema, body).await;
    Ok(respond(&app, outcome))
}

/// A barcode can have tickets in several shows. The first show that accepts the scan gets it.
async fn scan_in_cinema(
    app: &App,
    caller: CallerContext,
    cinema: CinemaId,
    body: Scan,
) -> Result<Recorded, Problem> {
    let call = ScanInCinema { cinema, caller, scan: body.read(app.state())? };
    let mut shows = match show_of(&call.scan.party) {
        Some(show) => vec![show],
        None => lookup::bookings(app, cinema, &call.scan.party).await?.iter().map(|of| of.show_id).collect(),
    };
    shows.dedup();
    let mut first_refusal = None;
    for show in shows {
        let problem = match forward::call(app, show, &call).await {
            Ok(Ok(recorded)) => return Ok(recorded),
            Ok(Err(refused)) => refused.into_problem(app.state()),
            Err(LeaderError::NoJournal) => continue,
            Err(LeaderError::Archived) => wrong_show(show, "this ticket's show is over"),
            Err(error) => error.into(),
        };
        if problem.status.is_server_error() {
            return Err(problem);
        }
        first_refusal.get_or_insert(problem);
    }
    Err(first_refusal.unwrap_or_else(|| Refusal::UnknownTicket.into()))
}

fn respond(app: &App, outcome: Result<Recorded, Problem>) -> Response {
    app.metrics.check_in(match &outcome {
        Ok(_) => "admitted",
        Err(problem) if problem.status.is_server_error() => "failed",
        Err(_) => "refused",
    });
    match outcome {
        Ok(Recorded { view, repeated: true }) => mark_replayed(Json(view).into_response()),
        Ok(Recorded { view, .. }) => Json(view).into_response(),
        Err(problem) => problem.into_response(),
    }
}

/// List a show's tickets for the door
///
/// With this list and the keys, a scanner decides offline. It has void tickets too, and follows changes without a delay.
#[utoipa::path(
    get, path = "/v1/shows/{id}/door-list", tag = "tickets", operation_id = "list_door_tickets",
    params(("id" = ShowId, Path), Paging),
    responses((status = 200, description = "A page of tickets", body = Page<DoorTicket>))
)]
pub(super) async fn list(
    State(app): State<App>,
    _: Authorized,
    Path(show): Path<ShowId>,
    Query(paging): Query<Paging>,
) -> Result<Response, Problem> {
    let (limit, after) = (paging.limit()?, paging.after()?.map(|id| id.parse()).transpose());
    let after = after.map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))?;
    let count = usize::try_from(limit + 1).map_err(Problem::internal)?;
    let handle = app.sales(show.into(), "show").await?;
    let tickets = read_with_seats(&handle, |_, show| show.map(|show| DoorTicket::list(show, after, count)))
        .unwrap_or_default();
    Ok(with_show_headers(&handle, Json(Page::of(tickets, limit, |ticket| ticket.id().to_string()))))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct TicketLookup {
    /// As in a scan.
    #[schema(max_length = 8192, example = "4006381333931")]
    ticket: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub(super) struct ScannedBookings {
    /// Empty if the text is no ticket of this cinema. Only a barcode can have several, of which 20 are returned.
    items: Vec<ScannedBooking>,
}

/// Find the booking of a scanned code
///
/// It admits nobody. An imported barcode is found until 24 hours after the start of its show; running and coming shows are first.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/ticket-lookup", tag = "tickets", operation_id = "look_up_ticket",
    params(("id" = CinemaId, Path)), request_body = TicketLookup,
    responses((status = 200, description = "What was found", body = ScannedBookings))
)]
pub(super) async fn look_up(
    State(app): State<App>,
    _: Authorized,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<TicketLookup>,
) -> Result<Json<ScannedBookings>, Problem> {
    cinemas::find(&app, cinema).await?;
    let items = match party_in(app.state(), &body.ticket) {
        Some(party) => lookup::bookings(&app, cinema, &party).await?,
        None => Vec::new(),
    };
    Ok(Json(ScannedBookings { items }))
}
