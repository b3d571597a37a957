//! Redeems a voucher for a reservation. The rules are in `domain::vouchers`.

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, Permission};
use common::http::{Json, Path, RequiredIdempotencyKey};
use common::{Problem, RedemptionId, ReservationId, ShowId, clock};
use domain::gift_book::Worth;
use domain::vouchers::{RedemptionStatus, VoucherCommand, VoucherEvent};
use domain::work::Runner;
use domain::{CommandRecord, Event, Obstacle, Refusal, ShowCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, CommandOutcome, ErrorResponse, RequestOrigin, mark_replayed, send_command,
};
use crate::runtime::feature::{Feature, router};
use crate::runtime::sagas::{Driver, SagaError};
use crate::sales::access::load_authorized;
use crate::sales::gift_codes::{self, lookup};
use crate::sales::reservations::respond_with_state;
use crate::sales::reservations::view::ReservationView;

pub const FEATURE: Feature = Feature {
    routes: router![[redeem]],
    permissions: &[("POST", "/v1/reservations/{id}/vouchers", Permission::OwnerOr("payment", "cash"))],
    ..Feature::NONE
};

#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EnteredCode {
    /// Case, spaces and hyphens do not matter.
    #[schema(max_length = 255, example = "7GQM-2XKD-9TBA-4WZE")]
    pub code: String,
}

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
        (status = 404, description = "`gift-code-unusable`, `not-found`"),
        (status = 409, description = "`reservation-expired`, `payment-under-way`, `wrong-state`"),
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
    let found = lookup::for_order(&app, (&authorized, address), &handle, &body.code, used_key).await?;
    let Worth::Voucher { discount, .. } = found.worth else { return Err(lookup::unusable().into()) };

    let (journal, voucher) = (reservation.journal(), found.id);
    let id = RedemptionId::new(journal, clock::now(), rand::random());
    let command = ShowCommand::Voucher(VoucherCommand::Request { id, reservation, voucher, discount });
    let request = caller.request(command, Some(&key), &operation, &body)?;
    let CommandOutcome { mut handle, group, repeated } = send_command(&app, journal, request).await?;
    let id = group
        .as_deref()
        .and_then(requested)
        .ok_or_else(|| Problem::internal("a redemption left no event"))?;
    if status(&app, id).await? == Some(RedemptionStatus::Requested) {
        let mut driver = Driver::new(&app, &handle);
        match driver.run(Runner::redeem(id, voucher)).await {
            Ok(reply) if reply.is_granted() => handle = driver.sales()?,
            Ok(_) => return Err(lookup::unusable().into()),
            Err(SagaError::Leader(error)) => return Err(error.into()),
            Err(error) => return Err(gift_codes::unavailable(error).into()),
        }
    }
    if !matches!(status(&app, id).await?, Some(RedemptionStatus::Applied { .. })) {
        return Err(Problem::from(Refusal::WrongState(Obstacle::VoucherNotApplied)).into());
    }
    let response = respond_with_state(&app, &authorized, &handle, reservation).await?;
    Ok(if repeated { mark_replayed(response) } else { response })
}

/// Only shows have redemptions.
async fn status(app: &App, id: RedemptionId) -> Result<Option<RedemptionStatus>, Problem> {
    let handle = app.engine.leaders.get(ShowId::unchecked(id.journal())).await?;
    Ok(handle.read(|show| show.redemptions.get(&id).map(|redemption| redemption.status)))
}

fn requested(group: &CommandRecord) -> Option<RedemptionId> {
    let Event::Voucher(event) = group.events.first()? else { return None };
    let VoucherEvent::Requested { id, .. } = **event else { return None };
    Some(id)
}
