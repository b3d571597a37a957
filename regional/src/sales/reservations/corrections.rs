//! Corrections: a paid customer gets other seats, and staff correct a mistyped mail address.

use std::time::Duration;

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, OptionalIdempotencyKey, Path};
use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{ConfirmationReply, ConfirmationRequest, Refusal};
use common::{Problem, ReservationId};
use domain::{
    AddressCorrection, Contact, ContactDigest, MoveSeats, Reissue, Reservation, ShowCommand, WithId,
    acts_as_staff, check_confirmation,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::http::send_and_respond;
use super::requests::contact;
use super::view::ReservationView;
use crate::catalogue::shows::reason;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, RequestOrigin, require_show};
use crate::runtime::global;
use crate::sales::access::load_authorized;

const MAX_SEATS: usize = 100;
/// Timeout of the request to `global` before a confirmation.
const PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSeatMoves {
    #[schema(min_items = 1, max_items = 100)]
    moves: Vec<SeatReplacement>,
    /// Only for staff, who must state it. Recorded in the audit log. It must not name a person.
    #[schema(min_length = 1, max_length = 200, example = "broken seat")]
    reason: Option<String>,
    /// Only for staff: whether the old seats are taken off sale, for the same reason. `true` if absent.
    block_old: Option<bool>,
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SeatReplacement {
    /// A seat of the reservation.
    #[schema(max_length = 32, example = "A1")]
    from: String,
    /// A free seat.
    #[schema(max_length = 32, example = "B4")]
    to: String,
}

/// Move a paid customer to other seats
///
/// The customer gets new tickets and a mail; the old tickets are no longer valid. The price group and the price remain.
///
/// Customers, and partners for their own sales, can choose seats of the same price: three times, until an hour before the
/// start, and not after a ticket was used or while the payment is disputed. The old seats go back on sale.
///
/// Staff can choose seats of any type. If the old ticket was scanned, the new one has the status `admitted`.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/moves", tag = "reservations", operation_id = "move_seats",
    params(("id" = ReservationId, Path),
           ("Idempotency-Key" = Option<String>, Header, description = "Optional. A retry with the same key returns the same response")),
    request_body = NewSeatMoves,
    responses(
        (status = 200, description = "The reservation with its new seats", body = ReservationView),
        (status = 403, description = "`forbidden`: only staff can send `reason` or block seats, and not in their own orders"),
        (status = 409, description = "`seats-unavailable`, `companion-alone` and `single-seat-gap` with `seats`, `not-on-sale`, `wrong-state`, `reservation-expired`"),
    )
)]
pub async fn move_seats(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<NewSeatMoves>,
) -> Result<Response, ErrorResponse> {
    if !(1..=MAX_SEATS).contains(&body.moves.len()) {
        return Err(Problem::invalid("moves", format!("must contain 1 to {MAX_SEATS} seats")).into());
    }
    let (_, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = acts_as_staff(authorized.by_role(), authorized.user(), reservation.buyer());
    if !by_staff && (body.reason.is_some() || body.block_old == Some(true)) {
        let detail = "only staff can state a reason or block seats, and not in their own orders".to_owned();
        return Err(Problem { detail, ..Problem::forbidden() }.into());
    }
    let command = ShowCommand::MoveSeats(MoveSeats {
        reservation: id,
        moves: body.moves.iter().map(|moved| (moved.from.clone(), moved.to.clone())).collect(),
        reason: if by_staff { reason(body.reason.as_deref().unwrap_or_default())? } else { String::new() },
        blocks_old: body.block_old.unwrap_or(by_staff),
        by_staff,
        chance: rand::random(),
    });
    let operation = format!("POST /v1/reservations/{id}/moves");
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.buyer()));
    let request = caller.request(command, key.as_deref(), &operation, &body)?;
    send_and_respond(&app, &authorized, id, request).await
}

// Not serialisable, like `NewReservation`: a digest for idempotency keys would allow guessing the address.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewConfirmation {
    /// The corrected address. If absent, the confirmation goes to the present one.
    #[schema(max_length = 254, example = "ada@example.org")]
    contact_email: Option<String>,
}

/// What an idempotency key is bound to.
#[derive(Serialize)]
struct KeyedConfirmation {
    contact: Option<ContactDigest>,
}

/// Send a confirmation again, also to a corrected address
///
/// The mail of a customer with an account, or of a guest, has a link to the tickets. Links in earlier mails to a guest's
/// wrong address stop working. The mail of a customer for whom staff reserved has the reference of the booking. An unpaid
/// reservation gets its confirmation when it is paid.
///
/// Another address voids the group's code, and a guest also gets new tickets.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/confirmation", tag = "reservations", operation_id = "send_confirmation",
    params(("id" = ReservationId, Path),
           ("Idempotency-Key" = Option<String>, Header, description = "Optional. A retry with the same key returns the same response")),
    request_body = NewConfirmation,
    responses(
        (status = 200, description = "The reservation with its present address", body = ReservationView),
        (status = 409, description = "`not-a-guest`: the customer has an account with a password and changes the address there; `wrong-state`, `reservation-expired`"),
        (status = 429, description = "`too-many-messages`: too many mails to this address, or by this member of staff"),
    )
)]
pub async fn confirm(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<NewConfirmation>,
) -> Result<Response, ErrorResponse> {
    let address = contact(body.contact_email.as_deref())?;
    app.sales(id.journal(), "reservation").await?;
    // The day would refuse only after `global` has taken the address, whose owner could then open a gift card's code.
    let handle = require_show(&app, id.journal()).await?;
    let found = handle.read(|show| {
        let reservation = show.sales.reservations.get(&id)?;
        let checked = check_confirmation(&reservation, address.is_some());
        Some(checked.map(|()| (WithId::to_owned(reservation), show.plan.facts.starts_at)))
    });
    let (reservation, starts_at) = match found {
        Some(Ok(found)) => found,
        Some(Err(refusal)) => return Err(handle.if_current(refusal).await.into()),
        None => return Err(handle.if_current(Problem::not_found("reservation")).await.into()),
    };
    let new_contact = match &address {
        Some(address) => Some(app.contacts.encrypt_for(address, id, starts_at, reservation.customer).await?),
        None => None,
    };
    let may_reissue = match &address {
        Some(address) => may_be_misdirected(&app, &reservation, address).await?,
        None => false,
    };
    let recipient = match (address, reservation.customer, &reservation.contact) {
        (Some(address), ..) => address,
        // `global` knows the address of the account.
        (None, Some(_), _) => String::new(),
        (None, None, contact) => {
            let sealed = contact.as_ref().map(Contact::to_string).unwrap_or_default();
            let known = app.contacts.decrypt_guest_address(&sealed, &id.to_string());
            known.ok_or_else(|| {
                Problem::wrong_state("no-address", "the address can no longer be read; enter it again")
            })?
        }
    };
    prepare(
        &app,
        ConfirmationRequest {
            region: app.region().to_string(),
            user_id: reservation.customer.map(|customer| customer.to_string()).unwrap_or_default(),
            address: recipient,
            staff_id: authorized.actor()?.user().to_string(),
            staff_address: origin.address_text(),
            reservation_id: id.to_string(),
        },
    )
    .await?;
    let keyed = KeyedConfirmation { contact: new_contact.as_ref().map(Contact::digest) };
    let command = match new_contact {
        Some(contact) if may_reissue => {
            let correction = AddressCorrection::OfOrder(contact);
            ShowCommand::Reissue(Reissue { reservation: id, correction, chance: rand::random() })
        }
        contact => ShowCommand::RequestConfirmation { reservation: id, contact },
    };
    let operation = format!("POST /v1/reservations/{id}/confirmation");
    let caller = CallerContext::new(&authorized, origin, true);
    let request = caller.request(command, key.as_deref(), &operation, &keyed)?;
    send_and_respond(&app, &authorized, id, request).await
}

/// Whether earlier mails can have gone to another address. The show itself compares an order's own contact.
async fn may_be_misdirected(app: &App, order: &Reservation, address: &str) -> Result<bool, Problem> {
    if app.view.version() < domain::versions::REISSUES {
        return Ok(false);
    }
    let (None, Some(customer)) = (&order.contact, order.customer) else { return Ok(order.contact.is_some()) };
    let found = super::customers::accounts(app, &[customer])
        .await
        .ok_or_else(|| global::unavailable("the present address cannot be read at the moment"))?;
    let compared = |address: &str| common::email::canonical(address).to_lowercase();
    Ok(found.customers.iter().any(|account| compared(&account.email) != compared(address)))
}

/// Has `global` count the mail for its recipient's limits, and correct the address of a guest. After that the
/// confirmation follows from the show's journal like any other notice.
async fn prepare(app: &App, request: ConfirmationRequest) -> Result<(), Problem> {
    let unavailable = |status: tonic::Status| {
        tracing::warn!(fault = status.message(), "cannot prepare a confirmation at global");
        let detail = "mails cannot be requested at the moment; nothing was changed";
        global::unavailable(detail)
    };
    if !app.config.notices {
        return Err(no_mail());
    }
    let mut client = NoticesClient::new(app.global_channel());
    let reply = global::within(PATIENCE, client.prepare_confirmation(request)).await.map_err(unavailable)?;
    refused(&reply).map_or(Ok(()), Err)
}

fn no_mail() -> Problem {
    Problem::wrong_state("no-mail", "this platform sends no mails")
}

fn refused(reply: &ConfirmationReply) -> Option<Problem> {
    Some(match reply.refusal() {
        Refusal::Unspecified => return None,
        Refusal::NotAGuest => {
            let detail = "the customer has an account with a password, and changes the address there";
            Problem::conflict("not-a-guest", detail)
        }
        Refusal::InvalidAddress => Problem::invalid("contact_email", "is not an email address"),
        Refusal::TooManyMessages => {
            let detail = "too many mails were requested for this address; wait before you request another";
            Problem::too_many("too-many-messages", detail, reply.retry_after_secs)
        }
        Refusal::NoMail => no_mail(),
        Refusal::NoAccount => {
            Problem::wrong_state("no-account", "the customer's account was deleted or disabled")
        }
    })
}
