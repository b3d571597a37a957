//! Takes the use of a voucher from the book for a reservation, and returns it. The rules are in `domain::vouchers`.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path, RequiredIdempotencyKey};
use common::problem::ProblemDetails;
use common::{Problem, RedemptionId, ReservationId, ShowId, clock};
use domain::book::{BookCommand, Worth};
use domain::vouchers::{RedemptionStatus, VoucherCommand, VoucherEvent};
use domain::{Command, CommandRecord, Event, Obstacle, Refusal};
use engine::leaders::{LeaderError, ShowHandle};
use jiff::Timestamp;

use super::calls;
use super::http::EnteredCode;
use super::lookup;
use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, CommandOutcome, ErrorResponse, RequestOrigin, mark_replayed, send_command,
};
use crate::sales::access::load_authorized;
use crate::sales::payments::saga;
use crate::sales::reservations::respond_with_state;
use crate::sales::reservations::view::ReservationView;

/// Redeem a voucher
///
/// Takes one use of the voucher, and lowers the price of the dearest seat that has no discount. The reservation must be
/// unpaid. The voucher moves along to other seats, also in an exchange. Its use returns when it no longer lowers a price.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/vouchers", tag = "reservations", operation_id = "redeem_voucher",
    params(("id" = ReservationId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each use, and send the same key when you retry")),
    request_body = EnteredCode,
    responses(
        (status = 200, description = "The reservation with its new total", body = ReservationView),
        (status = 404, description = "`gift-code-unusable`, `not-found`", body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`reservation-expired`, `payment-under-way`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
pub async fn redeem(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(reservation): Path<ReservationId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<EnteredCode>,
) -> Result<Response, ErrorResponse> {
    let (handle, _) = load_authorized(&app, &authorized, reservation).await?;
    let address = origin.address;
    let caller = CallerContext::new(&authorized, origin, false);
    let operation = format!("POST /v1/reservations/{reservation}/vouchers");
    let used_key = caller.key(&key, &operation, &body)?;
    let found = lookup::for_show(&app, (&authorized, address), &handle, &body.code, used_key).await?;
    let Worth::Voucher { discount, .. } = found.worth else { return Err(lookup::unusable().into()) };

    let (show, voucher) = (reservation.show(), found.id);
    let id = RedemptionId::new(show, clock::now(), rand::random());
    let command = Command::Voucher(VoucherCommand::Request { id, reservation, voucher, discount });
    let request = caller.request(command, Some(&key), &operation, &body)?;
    let CommandOutcome { mut handle, group, repeated } = send_command(&app, show, request).await?;
    let id = group
        .as_deref()
        .and_then(requested)
        .ok_or_else(|| Problem::internal("a redemption left no event"))?;
    if status(&handle, id) == Some(RedemptionStatus::Requested) {
        let redeem = BookCommand::Redeem { redemption: id, voucher };
        if calls::execute(&app, own_book(&handle), redeem).await.map_err(calls::unavailable)?.is_granted {
            handle = journal(&app, show, VoucherCommand::Apply(id)).await?;
        } else {
            journal(&app, show, VoucherCommand::Drop(id)).await?;
            return Err(lookup::unusable().into());
        }
    }
    if !matches!(status(&handle, id), Some(RedemptionStatus::Applied { .. })) {
        return Err(Problem::from(Refusal::WrongState(Obstacle::VoucherNotApplied)).into());
    }
    let response = respond_with_state(&app, &authorized, &handle, reservation).await?;
    Ok(if repeated { mark_replayed(response) } else { response })
}

/// The reconciler's step for a show that it has looked at.
pub async fn return_vouchers(app: &App, show: ShowId) -> Result<(), LeaderError> {
    settle(app, show, clock::now()).await
}

/// Returns the uses that the show does not need: of seats that were given up, and of requests that did not finish.
pub async fn settle(app: &App, show: ShowId, now: Timestamp) -> Result<(), LeaderError> {
    let Some(handle) = app.engine.leaders.get_if_led(show) else { return Ok(()) };
    let due: Vec<RedemptionId> = handle.read(|show| {
        let due = show.redemptions.iter().filter(|(_, r)| r.due_at().is_some_and(|at| at <= now));
        due.map(|(id, _)| *id).collect()
    });
    for id in due {
        // The request may apply the voucher until the drop is committed.
        let handle = journal(app, show, VoucherCommand::Drop(id)).await?;
        let redemption = handle.read(|show| show.redemptions.get(&id).copied());
        if let Some(returning) = redemption.filter(|found| found.status == RedemptionStatus::Returning) {
            calls::execute(app, own_book(&handle), returning.release(app.view.version())).await?;
            journal(app, show, VoucherCommand::Return(id)).await?;
        }
    }
    Ok(())
}

fn own_book(show: &ShowHandle) -> ShowId {
    show.read(|show| show.plan.facts.cinema.book())
}

async fn journal(app: &App, show: ShowId, command: VoucherCommand) -> Result<ShowHandle, LeaderError> {
    Ok(saga::execute(app, show, Command::Voucher(command)).await?.0)
}

fn status(handle: &ShowHandle, id: RedemptionId) -> Option<RedemptionStatus> {
    handle.read(|show| show.redemptions.get(&id).map(|redemption| redemption.status))
}

fn requested(group: &CommandRecord) -> Option<RedemptionId> {
    let Event::Voucher(event) = group.events.first()? else { return None };
    let VoucherEvent::Requested { id, .. } = **event else { return None };
    Some(id)
}
