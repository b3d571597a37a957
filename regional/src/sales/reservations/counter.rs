//! The API for reservations that are paid at the counter.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::Path;
use common::problem::ProblemDetails;
use common::{Problem, ProblemCode, ReservationId};
use domain::Command;

use super::http::respond_with_state;
use super::keeping::{self, Person};
use super::view::ReservationView;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, CommandOutcome, ErrorResponse, RequestOrigin, send_command};
use crate::runtime::origin::ClientAddress;
use crate::sales::access::load_authorized;

pub(super) const CODES: &[ProblemCode] = &[ProblemCode::new(
    "email-not-confirmed",
    &[403],
    "Only customers with a confirmed email address can keep seats without paying, or join a waiting list.",
    "Request a mail with `POST /v1/auth/email/resend` and open its link, or pay now.",
)];

/// Keep a reservation for payment at the counter
///
/// Holds the seats until shortly before the show, and sends a mail with the reference. Every means of payment stays possible.
/// Staff can do this for any customer. Customers need `terms.pay_at_counter.online` and a confirmed email address, and can keep
/// ten seats in each of five shows of a cinema. All accounts with that address count together, and so do waiting lists.
/// A cinema that takes no payments online offers it without that term. A repetition changes nothing.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/pay-at-counter", tag = "reservations", operation_id = "keep_for_counter",
    params(("id" = ReservationId, Path)),
    responses(
        (status = 200, description = "The reservation with its new `expires_at`", body = ReservationView),
        (status = 403, description = "`email-not-confirmed`, `forbidden`",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`counter-not-offered`, `counter-quota-reached`, `seat-limit`, `not-on-sale`, \
            `address-limit`, `reservation-expired`, `payment-under-way`, `wrong-state`, `upgrade-not-finished`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
pub(super) async fn keep(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    ClientAddress(from): ClientAddress,
    Path(id): Path<ReservationId>,
) -> Result<Response, ErrorResponse> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = authorized.may_here("reservation", "cancel") && !authorized.is(reservation.buyer());
    let is_only_way =
        !crate::sales::payments::takes_online(&app, handle.read(|show| show.plan.facts.cinema)).await;
    let command = Command::KeepForCounter { reservation: id, by_staff, is_only_way };
    let request = CallerContext::new(&authorized, origin, by_staff).request(command, None, "", &id)?;
    let CommandOutcome { handle, .. } = if by_staff || reservation.pays_at_counter {
        send_command(&app, id.show(), request).await?
    } else {
        if let Err(refusal) =
            handle.read(|show| domain::offers_counter_online(show, &reservation, is_only_way))
        {
            return Err(handle.if_current(Problem::from(refusal)).await.into());
        }
        let customer = authorized.actor()?.user();
        // Without mail and without payments, nobody could book at all.
        let person = if app.config.notices || !is_only_way {
            Person::confirmed(&app, customer).await?
        } else {
            Person::as_stated(&app, customer).await
        };
        keeping::send(&app, id.show(), (customer, person), from, request).await?
    };
    Ok(respond_with_state(&app, &authorized, &handle, id).await?)
}
