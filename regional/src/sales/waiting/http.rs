//! The calls about one show's waiting list, which its leader answers.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Problem, ShowId, UserId, clock};
use domain::waiting::{Application, MAX_SEATS, WaitingCommand, Wish};
use domain::{Aggregate, Decision, Show, ShowCommand};
use engine::leaders::Handle;
use serde::Deserialize;
use utoipa::ToSchema;

use super::view::{WaitingDemand, WaitingEntry, entry_of, is_open};
use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, ErrorResponse, RequestOrigin, require_show, send_to_show, with_show_headers,
};
use crate::sales::access::read_with_seats;
use crate::sales::reservations::keeping::{self, Person};
use crate::sales::reservations::reference;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WaitingWish {
    #[schema(minimum = 1, maximum = 10, example = 2)]
    seats: u8,
    /// One of the seats must be a wheelchair place.
    #[serde(default)]
    #[schema(example = false)]
    wheelchair: bool,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WaitingListChange {
    paused: bool,
}

/// The caller's account, and the guests with its verified address. None for a till, or a session for one order.
pub(super) fn accounts(authorized: &Authorized) -> Vec<UserId> {
    if authorized.is_device() || authorized.only_order().is_some() {
        return Vec::new();
    }
    authorized.user().into_iter().chain(authorized.guests().iter().copied()).collect()
}

/// The account under which the caller waits already, or else the caller's own.
fn customer(handle: &Handle<Show>, authorized: &Authorized) -> Result<UserId, Problem> {
    let accounts = accounts(authorized);
    let waits = handle.read(|show| {
        entry_of(show, &accounts).filter(|entry| is_open(show, entry)).map(|entry| entry.application.customer)
    });
    waits.or(accounts.first().copied()).ok_or_else(Problem::forbidden)
}

async fn respond(handle: &Handle<Show>, authorized: &Authorized) -> Result<Response, ErrorResponse> {
    let accounts = accounts(authorized);
    let entry = handle.read(|show| entry_of(show, &accounts).map(|entry| WaitingEntry::of(show, entry)));
    match entry {
        Some(entry) => Ok(with_show_headers(handle, Json(entry))),
        None => Err(handle.if_current(Problem::not_found("entry")).await.into()),
    }
}

/// Read your entry on a waiting list
///
/// The latest one, also after it has ended.
#[utoipa::path(
    get, path = "/v1/shows/{id}/waiting-list/me", tag = "reservations", operation_id = "get_waiting_entry",
    params(("id" = ShowId, Path)),
    responses((status = 200, description = "The entry", body = WaitingEntry))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ShowId>,
) -> Result<Response, ErrorResponse> {
    respond(&app.engine.leaders.get(id).await?, &authorized).await
}

/// Join a waiting list
///
/// Needs a confirmed email address, and a show with too few free seats. Seats that come back are reserved for the first entry
/// that they serve completely, and its customer gets a mail. Asking for fewer seats keeps your place; any other change moves you
/// to the end. A repetition, or a request during an offer, changes nothing.
///
/// An address has one entry, and cannot join while it has unpaid seats of the show.
#[utoipa::path(
    put, path = "/v1/shows/{id}/waiting-list/me", tag = "reservations", operation_id = "join_waiting_list",
    params(("id" = ShowId, Path)), request_body = WaitingWish,
    responses(
        (status = 200, description = "The entry", body = WaitingEntry),
        (status = 403, description = "`email-not-confirmed`, `forbidden`"),
        (status = 409, description = "`wrong-state`, `not-on-sale`, `seat-limit`, `address-limit`, `hold-limit`, \
            `upgrade-not-finished`"),
    )
)]
pub(super) async fn join(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ShowId>,
    Json(WaitingWish { seats, wheelchair }): Json<WaitingWish>,
) -> Result<Response, ErrorResponse> {
    let from = origin.public_address();
    if !(1..=MAX_SEATS).contains(&seats) {
        return Err(Problem::invalid("seats", format!("must be between 1 and {MAX_SEATS}")).into());
    }
    let handle = require_show(&app, id.into()).await?;
    if !app.config.notices {
        return Err(
            Problem::wrong_state("no-mail", "the cinema sends no mails, so it has no waiting list").into()
        );
    }
    let customer = customer(&handle, &authorized)?;
    let command = ShowCommand::Waiting(WaitingCommand::Join(Application {
        customer,
        wish: Wish { seats, wheelchair },
        origin: from.map(|from| app.origins.of(id, from)),
        reference: reference(),
        chance: rand::random(),
    }));
    let request = CallerContext::new(&authorized, origin, false).unkeyed(command);
    // Nobody should confirm an address only to be refused.
    let decision = handle.read(|show| show.decide_request(&request, clock::now(), app.view.version()));
    if let Decision::Refuse(refusal) = decision {
        return Err(handle.if_current(refusal).await.into());
    }
    let person = Person::confirmed(&app, authorized.actor()?.user()).await?;
    respond(&keeping::send(&app, id, (customer, person), from, request).await?.handle, &authorized).await
}

/// Leave a waiting list
///
/// An entry that has got an offer stays as it is: cancel its reservation instead.
#[utoipa::path(
    delete, path = "/v1/shows/{id}/waiting-list/me", tag = "reservations", operation_id = "leave_waiting_list",
    params(("id" = ShowId, Path)),
    responses((status = 200, description = "The entry", body = WaitingEntry))
)]
pub(super) async fn leave(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ShowId>,
) -> Result<Response, ErrorResponse> {
    let handle = require_show(&app, id.into()).await?;
    let command = ShowCommand::Waiting(WaitingCommand::Leave(customer(&handle, &authorized)?));
    let request = CallerContext::new(&authorized, origin, false).unkeyed(command);
    respond(&send_to_show(&app, id, request).await?.handle, &authorized).await
}

/// Read the demand for a show
///
/// How many customers wait, and what became of the offers.
#[utoipa::path(
    get, path = "/v1/shows/{id}/waiting-list", tag = "shows", operation_id = "get_waiting_list",
    params(("id" = ShowId, Path)),
    responses((status = 200, description = "The demand", body = WaitingDemand))
)]
pub(super) async fn demand(
    State(app): State<App>,
    _: Authorized,
    Path(id): Path<ShowId>,
) -> Result<Response, Problem> {
    let handle = app.sales(id.into(), "show").await?;
    let demand = read_with_seats(&handle, |_, show| show.map(WaitingDemand::of));
    Ok(with_show_headers(&handle, Json(demand.unwrap_or_default())))
}

/// Pause or resume a waiting list
///
/// During a pause nobody can join, and seats that come back are on sale to everybody. Entries and open offers stay.
#[utoipa::path(
    patch, path = "/v1/shows/{id}/waiting-list", tag = "shows", operation_id = "change_waiting_list",
    params(("id" = ShowId, Path)), request_body = WaitingListChange,
    responses(
        (status = 200, description = "The demand", body = WaitingDemand),
        (status = 409, description = "`upgrade-not-finished`"),
    )
)]
pub(super) async fn pause(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    Json(change): Json<WaitingListChange>,
) -> Result<Response, ErrorResponse> {
    require_show(&app, id.into()).await?;
    let command = ShowCommand::Waiting(WaitingCommand::Pause(change.paused));
    let request = caller.unkeyed(command);
    let handle = send_to_show(&app, id, request).await?.handle;
    Ok(with_show_headers(&handle, Json(handle.read(WaitingDemand::of))))
}
