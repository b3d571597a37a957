//! The API for single reservations.

use axum::body::Bytes;
use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, OptionalIdempotencyKey, Path, Query, RequiredIdempotencyKey, from_json};
use common::{Money, Problem, RefundId, ReservationId, ShowId, clock};
use domain::{
    Cancel, CancelItems, ChangeSeats, Command, CommandRequest, Event, OrderedItem, Quote, Sales,
    SalesCommand, Show, ShowCommand, acts_as_staff, quote, quote_items,
};
use engine::leaders::Handle;
use http::{HeaderValue, StatusCode, header};
use serde::Serialize;
use utoipa::ToSchema;

use super::requests::{ChangedSeats, NewCancellation, NewReservation, wanted};
use super::view::ReservationView;
use super::{barcodes, create, customers};
use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, CommandOutcome, DryRun, ErrorResponse, RequestOrigin, mark_replayed, send_command,
    with_show_headers,
};
use crate::runtime::sagas;
use crate::sales::access::{load_authorized, read_with_seats};
use crate::sales::payments::view::RefundView;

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
        (status = 403, description = "`forbidden`: your roles do not allow you to reserve seats, or to sell them to a `guest`"),
        (status = 409, description = "`seats-unavailable` with `seats` (or, of `best`, how many are `free`), `single-seat-gap` and `companion-alone` with `seats`, `category-not-offered`, `seat-limit`, `category-limit` and `address-limit` with `limit`, `hold-limit` with `until` and, if it applies to single seats, `seats`, `not-on-sale`"),
        (status = 421, description = "`not-owner`: the show has a new owner, which did not respond"),
    )
)]
pub(super) async fn reserve(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(show): Path<ShowId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewReservation>,
) -> Result<Response, ErrorResponse> {
    let from = origin.public_address();
    let command = create::command(&app, &authorized, show, from, &body).await?;
    if let Some(customer) = command.customer {
        super::keeping::link_guests(&app, show, customer, authorized.guests()).await?;
    }
    let may_be_for_guest = command.customer.is_none() || command.or_for_guest.is_some();
    let caller = CallerContext::new(&authorized, origin, may_be_for_guest);
    let request = create::keyed(&app, show, &caller, &key, &body, command).await?;
    let answer = match super::recent_holds::admit(&app, &authorized, from, &request).await {
        Ok(_asked) => send_command(&app, show.into(), request).await,
        Err(problem) => Err(problem.into()),
    };
    app.metrics.reservation(match &answer {
        Ok(_) => "reserved",
        Err(response) if response.status() == StatusCode::CONFLICT => "refused",
        Err(_) => "failed",
    });
    let outcome = answer?;
    let view =
        read_with_seats(&outcome.handle, |_, show| ReservationView::first(show?, outcome.group.as_ref()?));
    let view = view.ok_or_else(|| Problem::internal("a reservation left no event"))?;
    let view = app.contacts.decrypt(&authorized, view).await;
    let location = HeaderValue::from_str(&format!("/v1/reservations/{}", view.id));
    let location = location.map_err(Problem::internal)?;
    Ok(outcome.respond((StatusCode::CREATED, [(header::LOCATION, location)], Json(view))))
}

/// Read a reservation
#[utoipa::path(
    get, path = "/v1/reservations/{id}", tag = "reservations", operation_id = "get_reservation",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The reservation", body = ReservationView))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let mut view =
        read_with_seats(&handle, |sales, show| ReservationView::of(sales, show, reservation.with_id()));
    customers::reveal(&app, &authorized, std::slice::from_mut(&mut view), |_| authorized.by_role()).await;
    barcodes::reveal(&authorized, &mut view);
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
        (status = 409, description = "`seats-unavailable`, `single-seat-gap` and `companion-alone` with `seats`, `category-not-offered`, `seat-limit`, `category-limit` and `address-limit` with `limit`, `hold-limit` with `until` and `seats`, `not-on-sale`, `reservation-expired`, `payment-under-way`, `wrong-state`"),
    )
)]
pub(super) async fn change(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(body): Json<ChangedSeats>,
) -> Result<Response, ErrorResponse> {
    let from = origin.public_address();
    let seats = wanted(&body.seats)?;
    let (_, reservation) = load_authorized(&app, &authorized, id).await?;
    let by_staff = authorized.by_role();
    let command = ShowCommand::ChangeSeats(ChangeSeats { reservation: id, seats, by_staff });
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.stated_buyer()));
    let operation = format!("PATCH /v1/reservations/{id}");
    let request = caller.request(command, key.as_deref(), &operation, &body)?;
    let keyed = request.key.is_some();
    let _asked = super::recent_holds::admit(&app, &authorized, from, &request).await?;
    let CommandOutcome { handle, repeated, .. } = send_command(&app, id.journal(), request).await?;
    let response = respond_with_state(&app, &authorized, &handle, id).await?;
    Ok(if repeated && keyed { mark_replayed(response) } else { response })
}

pub(super) async fn send_and_respond(
    app: &App,
    authorized: &Authorized,
    id: ReservationId,
    request: CommandRequest<ShowCommand>,
) -> Result<Response, ErrorResponse> {
    let CommandOutcome { handle, repeated, .. } = send_command(app, id.journal(), request).await?;
    let response = respond_with_state(app, authorized, &handle, id).await?;
    Ok(if repeated { mark_replayed(response) } else { response })
}

pub(crate) async fn respond_with_state(
    app: &App,
    authorized: &Authorized,
    handle: &Handle<Sales>,
    id: ReservationId,
) -> Result<Response, Problem> {
    let view = read_with_seats(handle, |sales, show| {
        sales.reservations.get(&id).map(|r| ReservationView::of(sales, show, r))
    });
    let view = view.ok_or_else(|| Problem::not_found("reservation"))?;
    let mut view = app.contacts.decrypt(authorized, view).await;
    barcodes::reveal(authorized, &mut view);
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
/// policy that was in force when the reservation was made, less what has gone back for these seats before;
/// `dry_run=true` returns it without canceling. With `items`, staff cancel food and drink, and the seats stay.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/cancel", tag = "reservations", operation_id = "cancel_reservation",
    params(("id" = ReservationId, Path), DryRun,
           ("Idempotency-Key" = Option<String>, Header, description = "Optional. A retry with the same key returns the same response")),
    request_body = NewCancellation,
    responses(
        (status = 200, description = "The reservation with the refund", body = CanceledView),
        (status = 409, description = "`refund-window-closed`, `no-open-shift`, `reservation-expired`, `payment-under-way`, `upgrade-not-finished`, `wrong-state`"),
    )
)]
pub(super) async fn cancel(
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
    let by_staff = acts_as_staff(authorized.by_role(), authorized.user(), reservation.buyer());
    let items = crate::sales::items::named(body.items.as_deref())?;
    if !items.is_empty() {
        if body.seats.is_some() {
            return Err(Problem::invalid("items", "send either `seats` or `items`, not both").into());
        }
        if !by_staff {
            return Err(Problem::forbidden().into());
        }
        app.require_version(domain::versions::MONEY)?;
    }
    let version = app.view.version();
    let quoted = read_with_seats(&handle, |sales, show| {
        cancellation_quote((sales, show), id, body.seats.as_deref(), &items, by_staff, version)
    });
    if dry.dry_run == Some(true) {
        let quote = match quoted {
            Ok(quote) => quote,
            Err(refusal) => return Err(handle.if_current(refusal).await.into()),
        };
        let reservation =
            read_with_seats(&handle, |sales, show| ReservationView::of(sales, show, reservation.with_id()));
        let mut reservation = app.contacts.decrypt(&authorized, reservation).await;
        barcodes::reveal(&authorized, &mut reservation);
        return Ok(with_show_headers(
            &handle,
            Json(CanceledView { reservation, refund: None, refunds: Vec::new(), quote, dry_run: true }),
        ));
    }
    let refund = RefundId::new(id.journal(), clock::now(), rand::random());
    let command: Command = if items.is_empty() {
        ShowCommand::Cancel(Cancel { reservation: id, seats: body.seats.clone(), by_staff, refund }).into()
    } else {
        SalesCommand::CancelItems(CancelItems { reservation: id, items, refund }).into()
    };
    let caller = CallerContext::new(&authorized, origin, !authorized.is(reservation.buyer()));
    let operation = format!("POST /v1/reservations/{id}/cancel");
    let request = caller.request(command, key.as_deref(), &operation, &body)?;
    let CommandOutcome { handle, group, repeated } = send_command(&app, id.journal(), request).await?;
    let mut refunds = Vec::new();
    if let Some(group) = &group {
        sagas::follow_up(&app, &handle, group, repeated).await;
        refunds.extend(group.events.iter().filter_map(Event::started_refund));
    }
    let kept = quoted.map_or(0, |quoted| quoted.fee.amount);
    let mut view = canceled(&handle, id, &refunds, kept)?;
    view.reservation = app.contacts.decrypt(&authorized, view.reservation).await;
    barcodes::reveal(&authorized, &mut view.reservation);
    let response = with_show_headers(&handle, Json(view));
    Ok(if repeated { mark_replayed(response) } else { response })
}

fn canceled(
    handle: &Handle<Sales>,
    id: ReservationId,
    refunds: &[RefundId],
    kept: i64,
) -> Result<CanceledView, Problem> {
    let view = read_with_seats(handle, |sales, show| {
        let reservation = ReservationView::of(sales, show, sales.reservations.get(&id)?);
        let refunds: Vec<RefundView> =
            refunds.iter().filter_map(|id| sales.refunds.get(id)).map(|r| RefundView::of(sales, r)).collect();
        let back = sales.money(refunds.iter().map(|refund| refund.amount.amount).sum());
        let refund = refunds.first().cloned();
        let quote = QuoteView { refund: back, fee: sales.money(if refund.is_some() { kept } else { 0 }) };
        Some(CanceledView { reservation, refund, refunds, quote, dry_run: false })
    });
    view.ok_or_else(|| Problem::not_found("reservation"))
}

fn cancellation_quote(
    (sales, show): (&Sales, Option<&Show>),
    id: ReservationId,
    seats: Option<&[String]>,
    items: &[OrderedItem],
    by_staff: bool,
    version: u32,
) -> Result<QuoteView, domain::Refusal> {
    let reservation = sales.reservations.get(&id).ok_or(domain::Refusal::UnknownReservation)?.value();
    let quote = match (show, seats) {
        _ if !items.is_empty() => quote_items(sales, reservation, items)?,
        (Some(show), _) => {
            let lines = domain::chosen(show, reservation, seats)?;
            quote(show, reservation, &lines, by_staff, clock::now(), version)?
        }
        (None, None) => Quote { refund: sales.paid_minor(reservation), fee: 0 },
        (None, Some([])) => return Err(domain::Refusal::NoSeats),
        (None, Some(names)) => return Err(domain::Refusal::UnknownSeats(names.to_vec())),
    };
    let refund = sales.handed_back(reservation, quote.refund);
    Ok(QuoteView { refund: sales.money(refund), fee: sales.money(quote.fee) })
}
