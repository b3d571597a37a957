//! The API for reservations that are paid at the counter.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::Path;
use common::{Problem, ProblemCode, ReservationId, ShowId};
use domain::{Sales, ShowCommand};

use super::http::respond_with_state;
use super::keeping::{self, Person};
use super::view::ReservationView;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, RequestOrigin, send_command};
use crate::sales::access::{load_authorized, read_with_seats};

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
        (status = 403, description = "`email-not-confirmed`, `forbidden`"),
        (status = 409, description = "`counter-not-offered`, `counter-quota-reached`, `seat-limit`, `not-on-sale`, \
            `address-limit`, `reservation-expired`, `payment-under-way`, `wrong-state`, `upgrade-not-finished`"),
    )
)]
pub(super) async fn keep(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
) -> Result<Response, ErrorResponse> {
    let from = origin.public_address();
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = authorized.may_here("reservation", "cancel") && !authorized.is(reservation.buyer());
    let is_only_way =
        !crate::sales::payments::takes_online(&app, handle.read(|sales| sales.heading.cinema)).await;
    let command = ShowCommand::KeepForCounter { reservation: id, by_staff, is_only_way };
    let request = CallerContext::new(&authorized, origin, by_staff).unkeyed(command);
    let handle = if by_staff || reservation.pays_at_counter {
        send_command(&app, id.journal(), request).await?.handle
    } else {
        let offered = read_with_seats(&handle, |sales, show| {
            let terms = sales.terms().and_then(|terms| terms.pay_at_counter).unwrap_or_default();
            match show {
                Some(show) => domain::offers_counter_online(show, &reservation, is_only_way),
                // The journal refuses the command itself.
                None if is_only_way || terms.online => Ok(()),
                None => Err(domain::Refusal::CounterNotOffered("only seats can be kept for the counter")),
            }
        });
        if let Err(refusal) = offered {
            return Err(handle.if_current(Problem::from(refusal)).await.into());
        }
        let customer = authorized.actor()?.user();
        // Without mail and without payments, nobody could book at all.
        let person = if app.config.notices || !is_only_way {
            Person::confirmed(&app, customer).await?
        } else {
            Person::as_stated(&app, customer).await
        };
        keeping::send(&app, ShowId::unchecked(id.journal()), (customer, person), from, request)
            .await?
            .handle
            .narrow::<Sales>()?
    };
    Ok(respond_with_state(&app, &authorized, &handle, id).await?)
}
