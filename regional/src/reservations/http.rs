//! The API for single reservations.

use axum::body::Bytes;
use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, Permission};
use common::http::{Json, OptionalIdempotencyKey, Path, Query, RequiredIdempotencyKey, from_json};
use common::problem::ProblemDetails;
use common::{Money, Problem, RefundId, ReservationId, ShowId};
use engine::leaders::ShowHandle;
use http::{HeaderValue, StatusCode, header};
use jiff::Timestamp;
use serde::Serialize;
use show::{
    Cancel, ChangeSeats, Command, Contact, ContactDigest, OrderedItem, Owned, Reservation, Reserve, Show,
    WithId, acts_as_staff, quote,
};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::details::Details;
use super::requests::{
    BestSeats, ChangedSeats, NewCancellation, NewReservation, WantedSeat, contact, is_for_guest, selection,
    wanted,
};
use super::view::ReservationView;
use super::{access, corrections, exchange, items, list, receipts};
use crate::app::App;
use crate::commands::{
    CallerContext, CommandOutcome, DryRun, ErrorResponse, RequestOrigin, mark_replayed, send_command,
    with_show_headers,
};
use crate::origin::ClientAddress;
use crate::payments::saga;
use crate::payments::view::RefundView;

pub const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/shows/{id}/reservations", Permission::EitherRole("reservation", ["create", "sell"])),
    ("GET", "/v1/shows/{id}/reservations", Permission::Role("reservation", "read")),
    ("GET", "/v1/reservations", Permission::SignedIn),
    ("GET", "/v1/reservations/{id}", Permission::OwnerOr("reservation", "read")),
    // Not `reservation create`: every customer has that permission and would count as staff.
    ("PATCH", "/v1/reservations/{id}", Permission::OwnerOr("reservation", "cancel")),
    ("PUT", "/v1/reservations/{id}/items", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/handout", Permission::Role("reservation", "correct")),
    ("GET", "/v1/reservations/{id}/receipts", Permission::OwnerOr("reservation", "read")),
    ("POST", "/v1/reservations/{id}/cancel", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/exchange", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/moves", Permission::OwnerOr("reservation", "correct")),
    ("POST", "/v1/reservations/{id}/confirmation", Permission::Role("reservation", "correct")),
];

pub fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(reserve, list::of_show))
        .routes(routes!(list::own))
        .routes(routes!(read, change))
        .routes(routes!(items::change))
        .routes(routes!(items::hand_out))
        .routes(routes!(receipts::list))
        .routes(routes!(cancel))
        .routes(routes!(exchange::exchange))
        .routes(routes!(corrections::move_seats))
        .routes(routes!(corrections::confirm))
}

/// Letters and digits that are not easily confused.
const REFERENCE: &[u8; 31] = b"23456789ABCDEFGHJKLMNPQRSTUVWXY";

/// Generates a reference of eight characters. It has 39 bits, and is looked up together with the show.
pub(super) fn reference() -> String {
    (0..8).map(|_| char::from(REFERENCE[rand::random_range(0..REFERENCE.len())])).collect()
}

/// What an idempotency key is bound to: the request, with a keyed digest instead of the contact.
#[derive(Serialize)]
struct KeyedRequest<'a> {
    seats: &'a Option<Vec<WantedSeat>>,
    best: &'a Option<BestSeats>,
    #[serde(skip_serializing_if = "Option::is_none")]
    items: Option<&'a [OrderedItem]>,
    contact: Option<ContactDigest>,
    #[serde(skip_serializing_if = "Option::is_none")]
    guest: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    details: Option<ContactDigest>,
}

/// Reserve seats
///
/// Reserves all requested seats or none. They are held until `expires_at`; pay before then.
#[utoipa::path(
    post, path = "/v1/shows/{id}/reservations", tag = "reservations", operation_id = "create_reservation",
    params(("id" = ShowId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each reservation, and send the same key when you retry")),
    request_body = NewReservation,
    responses(
        (status = 201, description = "The seats are held", body = ReservationView,
         headers(("Location" = String, description = "The path of the reservation"),
                 ("Idempotent-Replayed" = Option<bool>, description = "`true` when it was answered before"))),
        (status = 403, description = "`forbidden`: your roles do not allow you to reserve seats, or to sell them to a `guest`",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`seats-unavailable` with `seats` (or, of `best`, how many are `free`), `single-seat-gap` and `companion-alone` with `seats`, `seat-limit`, `category-limit` and `address-limit` with `limit`, `hold-limit` with `until` and, if it applies to single seats, `seats`, `not-on-sale`",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 421, description = "`not-owner`: the show has a new owner, which did not respond",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
async fn reserve(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    ClientAddress(from): ClientAddress,
    Path(show): Path<ShowId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewReservation>,
) -> Result<Response, ErrorResponse> {
    let selection = selection(&body)?;
    let items = items::validated(body.items.as_deref().unwrap_or_default())?;
    let address = contact(body.contact_email.as_deref())?;
    let details = Details::of(&body)?;
    let actor = authorized.actor()?;
    let by = actor.user();
    let home = app.home_region(show);
    let may = |action| authorized.may(home.as_ref(), "reservation", action);
    let by_staff = may("cancel");
    let is_guest = is_for_guest(&body, access::may_sell(&app, &authorized, show))?;
    if !is_guest && !may("create") {
        return Err(Problem::forbidden().into());
    }
    let customer = (!is_guest).then_some(by);
    let id = ReservationId::new(show, Timestamp::now(), rand::random());
    let (contact, details) = if address.is_some() || details.is_some() {
        let starts_at = app.engine.leaders.get(show).await?.read(|show| show.plan.facts.starts_at);
        app.contacts
            .encrypt(address.as_deref(), details.as_ref(), id, starts_at, customer.map(|_| actor))
            .await?
    } else {
        (None, None)
    };
    let keyed_request = KeyedRequest {
        seats: &body.seats,
        best: &body.best,
        items: body.items.as_deref(),
        contact: contact.as_ref().map(Contact::digest),
        guest: body.guest,
        details: details.as_ref().map(Contact::digest),
    };
    let origin_of_buyer = match (is_guest, by_staff) {
        (false, _) => from.map(|from| app.origins.of(show, from)),
        // Staff sell at the counter, so neither their address nor their account identifies the customer.
        (true, true) => None,
        (true, false) => Some(app.origins.of_partner(show, by)),
    };
    let command = Command::Reserve(Reserve {
        id,
        reference: reference(),
        customer,
        contact,
        details,
        selection,
        items,
        origin: origin_of_buyer,
        by_staff,
    });
    let caller = CallerContext::new(&authorized, origin, is_guest);
    let operation = format!("POST /v1/shows/{show}/reservations");
    let request = caller.request(command, Some(&key), &operation, &keyed_request)?;
    let answer = send_command(&app, show, request).await;
    app.metrics.reservation(match &answer {
        Ok(_) => "reserved",
        Err(response) if response.status() == StatusCode::CONFLICT => "refused",
        Err(_) => "failed",
    });
    let CommandOutcome { handle, group, repeated } = answer?;
    let view = group.and_then(|group| handle.read(|show| ReservationView::first(show, &group)));
    let view = view.ok_or_else(|| Problem::internal("a reservation left no event"))?;
    let view = app.contacts.decrypt(&authorized, view).await;
    let location = HeaderValue::from_str(&format!("/v1/reservations/{}", view.id));
    let location = location.map_err(Problem::internal)?;
    let response =
        with_show_headers(&handle, (StatusCode::CREATED, [(header::LOCATION, location)], Json(view)));
    Ok(if repeated { mark_replayed(response) } else { response })
}

/// Returns the reservation and its show's handle, if the caller may read it.
pub(crate) async fn load_authorized(
    app: &App,
    authorized: &Authorized,
    id: ReservationId,
) -> Result<(ShowHandle, Owned<Reservation>), Problem> {
    let handle = app.show_handle(id.show(), "reservation").await?;
    let reservation = handle.read(|show| show.reservations.get(&id).map(WithId::to_owned));
    let Some(reservation) = reservation else {
        return Err(handle.if_current(Problem::not_found("reservation")).await);
    };
    access::require(app, authorized, id.show(), &reservation)?;
    Ok((handle, reservation))
}

/// Read a reservation
#[utoipa::path(
    get, path = "/v1/reservations/{id}", tag = "reservations", operation_id = "get_reservation",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The reservation", body = ReservationView))
)]
async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let view = handle.read(|show| ReservationView::of(show, reservation.with_id()));
    let view = app.contacts.decrypt(&authorized, view).await;
    Ok(with_show_headers(&handle, Json(view)))
}

/// Change the seats of a reservation
///
/// Exchanges the seats of an unpaid reservation in one step. The deadline stays the same.
#[utoipa::path(
    patch, path = "/v1/reservations/{id}", tag = "reservations", operation_id = "change_reservation",
    params(("id" = ReservationId, Path)), request_body = ChangedSeats,
    responses(
        (status = 200, description = "The reservation with its new seats", body = ReservationView),
        (status = 409, description = "`seats-unavailable`, `single-seat-gap` and `companion-alone` with `seats`, `seat-limit`, `category-limit` and `address-limit` with `limit`, `hold-limit` with `until` and `seats`, `not-on-sale`, `reservation-expired`, `payment-under-way`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
async fn change(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<ChangedSeats>,
) -> Result<Response, ErrorResponse> {
    let seats = wanted(&body.seats)?;
    let (_, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = authorized.by_role();
    let command = Command::ChangeSeats(ChangeSeats { reservation: id, seats, by_staff });
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.customer));
    let operation = format!("PATCH /v1/reservations/{id}");
    let request = caller.request(command, key.as_deref(), &operation, &body)?;
    let keyed = request.key.is_some();
    let CommandOutcome { handle, repeated, .. } = send_command(&app, id.show(), request).await?;
    let response = respond_with_state(&app, &authorized, &handle, id).await?;
    Ok(if repeated && keyed { mark_replayed(response) } else { response })
}

pub(crate) async fn respond_with_state(
    app: &App,
    authorized: &Authorized,
    handle: &ShowHandle,
    id: ReservationId,
) -> Result<Response, Problem> {
    let view = handle.read(|show| show.reservations.get(&id).map(|r| ReservationView::of(show, r)));
    let view = view.ok_or_else(|| Problem::not_found("reservation"))?;
    let view = app.contacts.decrypt(authorized, view).await;
    Ok(with_show_headers(handle, Json(view)))
}

/// A canceled reservation, or with `dry_run=true` the result that canceling would have.
#[derive(Debug, Serialize, ToSchema)]
struct CanceledView {
    #[serde(flatten)]
    reservation: ReservationView,
    /// The refund. Absent if nothing was paid.
    refund: Option<RefundView>,
    /// One refund for each payment that gets money back. `refund` is the first of them.
    refunds: Vec<RefundView>,
    quote: QuoteView,
    dry_run: bool,
}

#[derive(Debug, Serialize, ToSchema)]
struct QuoteView {
    refund: Money,
    /// The amount that the cinema keeps.
    fee: Money,
}

/// Cancel a reservation
///
/// Cancels the whole reservation or some of its seats. The seats are free at once. The refund follows the
/// policy that was in force when the reservation was made; `dry_run=true` returns it without canceling.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/cancel", tag = "reservations", operation_id = "cancel_reservation",
    params(("id" = ReservationId, Path), DryRun,
           ("Idempotency-Key" = Option<String>, Header, description = "Optional. A retry with the same key returns the same response")),
    request_body = NewCancellation,
    responses(
        (status = 200, description = "The reservation with the refund", body = CanceledView),
        (status = 409, description = "`refund-window-closed`, `no-open-shift`, `reservation-expired`, `payment-under-way`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
async fn cancel(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    Query(dry): Query<DryRun>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    body: Bytes,
) -> Result<Response, ErrorResponse> {
    // A request without a body cancels the whole reservation.
    let body: NewCancellation =
        if body.iter().all(u8::is_ascii_whitespace) { NewCancellation::default() } else { from_json(&body)? };
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = acts_as_staff(authorized.by_role(), authorized.user(), reservation.customer);
    let quoted = handle.read(|show| cancellation_quote(show, &reservation, &body, by_staff));
    if dry.dry_run == Some(true) {
        let quote = match quoted {
            Ok(quote) => quote,
            Err(refusal) => return Err(handle.if_current(refusal).await.into()),
        };
        let reservation = handle.read(|show| ReservationView::of(show, reservation.with_id()));
        let reservation = app.contacts.decrypt(&authorized, reservation).await;
        return Ok(with_show_headers(
            &handle,
            Json(CanceledView { reservation, refund: None, refunds: Vec::new(), quote, dry_run: true }),
        ));
    }
    let refund = RefundId::new(id.show(), Timestamp::now(), rand::random());
    let command = Command::Cancel(Cancel { reservation: id, seats: body.seats.clone(), by_staff, refund });
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.customer));
    let operation = format!("POST /v1/reservations/{id}/cancel");
    let request = caller.request(command, key.as_deref(), &operation, &body)?;
    let CommandOutcome { handle, group, repeated } = send_command(&app, id.show(), request).await?;
    let refunds = match &group {
        Some(group) => saga::execute_refunds(&app, &handle, group, repeated).await,
        None => Vec::new(),
    };
    let kept = quoted.map_or(0, |quoted| quoted.fee.amount);
    let mut view = canceled(&handle, id, &refunds, kept)?;
    view.reservation = app.contacts.decrypt(&authorized, view.reservation).await;
    let response = with_show_headers(&handle, Json(view));
    Ok(if repeated { mark_replayed(response) } else { response })
}

fn canceled(
    handle: &ShowHandle,
    id: ReservationId,
    refunds: &[RefundId],
    kept: i64,
) -> Result<CanceledView, Problem> {
    let view = handle.read(|show| {
        let reservation = ReservationView::of(show, show.reservations.get(&id)?);
        let refunds: Vec<RefundView> =
            refunds.iter().filter_map(|id| show.refunds.get(id)).map(|r| RefundView::of(show, r)).collect();
        let back = show.plan.money(refunds.iter().map(|refund| refund.amount.amount).sum());
        let refund = refunds.first().cloned();
        let quote = QuoteView { refund: back, fee: show.plan.money(if refund.is_some() { kept } else { 0 }) };
        Some(CanceledView { reservation, refund, refunds, quote, dry_run: false })
    });
    view.ok_or_else(|| Problem::not_found("reservation"))
}

fn cancellation_quote(
    show: &Show,
    reservation: &Reservation,
    body: &NewCancellation,
    by_staff: bool,
) -> Result<QuoteView, show::Refusal> {
    let lines = show::chosen(show, reservation, body.seats.as_deref())?;
    let quote = quote(show, reservation, &lines, by_staff, Timestamp::now())?;
    Ok(QuoteView { refund: show.plan.money(quote.refund), fee: show.plan.money(quote.fee) })
}
