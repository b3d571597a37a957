//! The API for payments and refunds.

use axum::extract::State;
use axum::response::Response;
use common::authz::{Authorized, Permission};
use common::http::{Json, Page, Path, Query, RequiredIdempotencyKey};
use common::problem::ProblemDetails;
use common::telemetry::{Trace, in_trace};
use common::{Amount, Money, PaymentId, Problem, RefundId, ReservationId};
use engine::leaders::ShowHandle;
use http::{HeaderValue, StatusCode, header};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use show::{
    Command, CommandRecord, CommandRequest, Decision, Event, FirstResult, Method, NewRefund, Owned, Payment,
    StartPayment, WithId, decide,
};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::action;
use super::saga::{self, Progress, SettlementError};
use super::view::{PaymentAction, PaymentView, RefundView};
use super::webhook;
use super::{ProviderName, owed, refund_list, transfer};
use crate::app::{App, db_failed};
use crate::commands::{
    CallerContext, CommandOutcome, DryRun, ErrorResponse, RequestOrigin, mark_replayed, send_command,
    with_show_headers,
};
use crate::reservations::filter::SalesFilter;
use crate::reservations::list::ListPosition;
use crate::reservations::{access, list, load_authorized};

pub const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/reservations/{id}/payments", Permission::OwnerOr("payment", "cash")),
    ("GET", "/v1/reservations/{id}/payments", Permission::OwnerOr("payment", "read")),
    ("GET", "/v1/reservations/{id}/payment-options", Permission::OwnerOr("reservation", "read")),
    ("GET", "/v1/payments", Permission::SignedIn),
    ("GET", "/v1/payments/{id}", Permission::OwnerOr("payment", "read")),
    ("GET", "/v1/payments/{id}/refunds", Permission::OwnerOr("payment", "read")),
    ("POST", "/v1/payments/{id}/refresh", Permission::OwnerOr("payment", "read")),
    ("POST", "/v1/payments/{id}/refunds", Permission::Role("refund", "create")),
    ("POST", "/v1/payments/{id}/manual-refunds", Permission::Role("refund", "create")),
    ("GET", "/v1/owed-money", Permission::SignedIn),
    // The handler authenticates the provider by its signature.
    ("POST", "/v1/webhooks/payments/{provider}", Permission::Public),
];

pub fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(pay, of_reservation))
        .routes(routes!(options))
        .routes(routes!(own))
        .routes(routes!(read))
        .routes(routes!(action::refresh))
        .routes(routes!(refund, refund_list::of_payment))
        .routes(routes!(owed::refund_manually))
        .routes(routes!(owed::list_owed))
        .routes(routes!(webhook::receive))
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewPayment {
    method: Method,
    /// The payment provider's token for the card or account. Absent for cash, and not needed if the total is zero.
    /// With Stripe, it is the id of a PaymentMethod. `hosted_page` lets the customer pay on the provider's page.
    /// For `gift_card`, it is the code. The card pays as much of the amount due as its balance covers.
    #[schema(max_length = 255, example = "tok_ok")]
    token: Option<String>,
    /// Where the customer returns after the payment's `action`: an `http` or `https` URL. Required with Stripe.
    #[schema(max_length = 2000, example = "https://tickets.example/return")]
    #[serde(skip_serializing_if = "Option::is_none")]
    return_url: Option<String>,
}

/// Pay for a reservation
///
/// Charges the amount `due`. A `completed` payment that leaves nothing due issues the tickets; a `pending` payment completes
/// or fails later. A retry with the same key never charges twice.
///
/// If the payment has an `action`, send the customer to its `url`, and refresh the payment when the customer returns.
///
/// A total below the provider's minimum gets 422 `amount-too-small`. After five declined payments, a reservation
/// accepts only cash, and other payments get 429 `too-many-declines`. A cinema without an account at the provider
/// cannot take cards: 503 `payment-unavailable`.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/payments", tag = "payments", operation_id = "create_payment",
    params(("id" = ReservationId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each payment, and send the same key when you retry")),
    request_body = NewPayment,
    responses(
        (status = 201, description = "The payment", body = PaymentView,
         headers(("Location" = String, description = "The path of the payment"),
                 ("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 402, description = "`payment-declined` with `reason` and `payment_id`; the seats stay held until the deadline",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`forbidden`: only staff can accept cash, and not in their own orders",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 404, description = "`not-found`, `gift-code-unusable`", body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`reservation-expired`, `payment-under-way`, `idempotency-key-in-flight`, `no-open-shift`, `cash-not-accepted`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
async fn pay(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewPayment>,
) -> Result<Response, ErrorResponse> {
    check(&body)?;
    let may_redirect = |token: &str| body.method != Method::GiftCard && app.provider.may_redirect(token);
    if body.return_url.is_none() && body.token.as_deref().is_some_and(may_redirect) {
        return Err(Problem::invalid(
            "return_url",
            "is required, because the provider may redirect the customer",
        )
        .into());
    }
    if body.return_url.as_deref().is_some_and(|url| !app.provider.may_return_to(url)) {
        return Err(Problem::invalid("return_url", "must have an origin that the operator allows").into());
    }
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    if matches!(body.method, Method::Card | Method::Online)
        && handle.read(|show| show.due_minor(&reservation)) > 0
        && app.provider.account_of(handle.read(|show| show.plan.facts.cinema)).is_none()
    {
        let detail = "this region has no account at the payment provider for the cinema";
        return Err(Problem::unavailable("payment-unavailable", detail, 60).into());
    }
    // Cash requires a role; owning the reservation is not enough, because the money goes into the cinema's cash
    // drawer.
    if body.method == Method::Cash && !authorized.by_role() {
        return Err(Problem::forbidden().into());
    }
    // Cash payments are audited.
    let caller = CallerContext::new(&authorized, origin, body.method == Method::Cash);
    let operation = format!("POST /v1/reservations/{id}/payments");
    let (token, limit) = match &body.token {
        // The journal gets the card's id, never its code.
        Some(code) if body.method == Method::GiftCard => {
            let key = caller.key(&key, &operation, &body)?;
            let card = crate::gift_codes::card_for_show(&app, &authorized, &handle, code, key).await?;
            (Some(card.id.to_string()), Some(card.left))
        }
        token => (token.clone(), None),
    };
    let payment = PaymentId::new(id.show(), Timestamp::now(), rand::random());
    let command = Command::StartPayment(StartPayment {
        id: payment,
        reservation: id,
        method: body.method,
        token,
        limit,
        chance: rand::random(),
    });
    let request = caller.request(command, Some(&key), &operation, &body)?;
    // Runs in a task of its own, so that the payment is completed even if the client disconnects.
    let trace = Trace::for_export(request.trace.as_deref());
    let work = async move { carry_out(&app, id, request, body.return_url.as_deref()).await };
    let task = tokio::spawn(in_trace(trace, work));
    task.await.map_err(Problem::internal)?
}

fn check(body: &NewPayment) -> Result<(), Problem> {
    if body.method == Method::Exchange {
        return Err(Problem::invalid(
            "method",
            "must not be `exchange`; exchange the old reservation instead",
        ));
    }
    body.return_url.as_deref().map(action::check_return_url).transpose()?;
    let usable =
        |token: &str| (1..=255).contains(&token.len()) && token.bytes().all(|b| b.is_ascii_graphic());
    match (body.method, &body.token) {
        // Whether a token is needed depends on the total, which the show knows.
        (_, None) => Ok(()),
        (Method::Cash, Some(_)) => Err(Problem::invalid("token", "must be absent if `method` is `cash`")),
        (Method::GiftCard, Some(_)) => Ok(()),
        (_, Some(token)) if usable(token) => Ok(()),
        (_, Some(_)) => Err(Problem::invalid("token", "must be 1 to 255 visible ASCII characters")),
    }
}

async fn carry_out(
    app: &App,
    id: ReservationId,
    request: CommandRequest,
    return_url: Option<&str>,
) -> Result<Response, ErrorResponse> {
    let CommandOutcome { handle, group, repeated } = send_command(app, id.show(), request).await?;
    if let Some(group) = &group {
        transfer::settle_started(app, &handle, &group.events).await;
        saga::execute_refunds(app, &handle, group, repeated).await;
    }
    let payment = group.as_deref().and_then(|group| started(&handle, group));
    let payment = payment.ok_or_else(|| Problem::internal("a payment left no event"))?;
    if payment.first().is_some() {
        // The first response may have been lost, and only the provider stores the action.
        let Progress { handle, action_url } = action::query_provider(app, handle, &payment).await?;
        return Ok(answer(&handle, &payment, action_url, repeated));
    }
    let Some(_under_way) = app.begin_payment(payment.id) else {
        let detail = "a request with this key is being carried out; wait for its answer";
        return Err(with_show_headers(&handle, Problem::conflict("idempotency-key-in-flight", detail)).into());
    };
    let settled = if repeated {
        // The process that started the payment has stopped, so it is unknown whether the provider was called.
        saga::settle(app, &handle, &payment, Timestamp::now()).await
    } else {
        saga::charge(app, &handle, &payment, return_url).await
    };
    match settled {
        Ok(Progress { handle, action_url }) => {
            let payment =
                handle.read(|show| show.payments.get(&payment.id).map(WithId::to_owned)).unwrap_or(payment);
            Ok(answer(&handle, &payment, action_url, repeated))
        }
        Err(SettlementError::Leader(error)) => Err(error.into()),
        Err(error) => {
            tracing::warn!(payment = %payment.id, %error, "cannot settle a payment yet, will retry");
            Ok(answer(&handle, &payment, None, repeated))
        }
    }
}

/// The payment that a group of events started, in its present state.
fn started(handle: &ShowHandle, group: &CommandRecord) -> Option<Owned<Payment>> {
    let id = group.events.iter().find_map(|event| match event {
        Event::PaymentStarted { payment, .. } => Some(*payment),
        _ => None,
    })?;
    handle.read(|show| show.payments.get(&id).map(WithId::to_owned))
}

/// The payment's first result, or its present state if there is no result yet.
fn answer(
    handle: &ShowHandle,
    payment: &Owned<Payment>,
    action_url: Option<String>,
    repeated: bool,
) -> Response {
    let first = payment.first().unwrap_or(FirstResult::Pending);
    let view = handle.read(|show| PaymentView {
        action: PaymentAction::of(show, payment.id, action_url),
        ..PaymentView::first(show, payment.with_id(), &first)
    });
    let response = match first {
        FirstResult::Failed { reason, declined: true } => with_show_headers(
            handle,
            Problem::new(StatusCode::PAYMENT_REQUIRED, "payment-declined", "the payment was declined")
                .with("reason", reason)
                .with("payment_id", payment.id),
        ),
        FirstResult::Failed { reason, .. } if &*reason == "amount_too_small" => with_show_headers(
            handle,
            Problem::unprocessable("amount-too-small", "the total is below the provider's minimum")
                .with("payment_id", payment.id),
        ),
        _ => {
            let location = HeaderValue::from_str(&format!("/v1/payments/{}", payment.id));
            let location = location.expect("ids are visible ASCII");
            with_show_headers(handle, (StatusCode::CREATED, [(header::LOCATION, location)], Json(view)))
        }
    };
    if repeated { mark_replayed(response) } else { response }
}

#[derive(Serialize, ToSchema)]
struct PaymentOptions {
    provider: ProviderName,
}

/// Read how a reservation can be paid
#[utoipa::path(
    get, path = "/v1/reservations/{id}/payment-options", tag = "payments", operation_id = "get_payment_options",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The options", body = PaymentOptions))
)]
async fn options(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, _) = load_authorized(&app, &authorized, id).await?;
    let provider = app.provider.name();
    Ok(with_show_headers(&handle, Json(PaymentOptions { provider })))
}

/// List a reservation's payments
#[utoipa::path(
    get, path = "/v1/reservations/{id}/payments", tag = "payments", operation_id = "list_reservation_payments",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "All payments, the oldest first", body = Page<PaymentView>))
)]
async fn of_reservation(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let items: Vec<PaymentView> = handle.read(|show| {
        let payments = show.payments_of(&reservation);
        payments.map(|payment| PaymentView::of(show, payment)).collect()
    });
    Ok(with_show_headers(&handle, Json(Page { items, next_cursor: None })))
}

/// Read a payment
#[utoipa::path(
    get, path = "/v1/payments/{id}", tag = "payments", operation_id = "get_payment",
    params(("id" = PaymentId, Path)),
    responses((status = 200, description = "The payment", body = PaymentView))
)]
async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<PaymentId>,
) -> Result<Response, Problem> {
    let (handle, payment) = load_payment(&app, &authorized, id).await?;
    let view = handle.read(|show| PaymentView::of(show, payment.with_id()));
    Ok(with_show_headers(&handle, Json(view)))
}

/// The payment, if the caller may read it.
pub(super) async fn load_payment(
    app: &App,
    authorized: &Authorized,
    id: PaymentId,
) -> Result<(ShowHandle, Owned<Payment>), Problem> {
    let handle = app.show_handle(id.show(), "payment").await?;
    let found = handle.read(|show| {
        let payment = show.payments.get(&id)?;
        let owner = access::owner(app, authorized, id.show(), &show.reservation_of(&payment));
        Some((payment.to_owned(), owner))
    });
    let Some((payment, owner)) = found else {
        return Err(handle.if_current(Problem::not_found("payment")).await);
    };
    authorized.require_owner(owner, "payment")?;
    Ok((handle, payment))
}

const PAYMENTS: &str = "
SELECT item.*, s.currency FROM payments item JOIN shows s ON s.id = item.show_id
 WHERE (item.customer = $1 OR ($2::text[] IS NOT NULL AND s.home = ANY($2)))
   AND ($3::text IS NULL
        OR (item.show_id, item.reservation) IN (SELECT show_id, own FROM reservations WHERE reference = $3))";

/// List payments
///
/// One's own; with a role in a region, all of that region's cinemas. Newest first.
#[utoipa::path(
    get, path = "/v1/payments", tag = "payments", operation_id = "list_payments",
    params(SalesFilter),
    responses((status = 200, description = "A page of payments", body = Page<PaymentView>))
)]
async fn own(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<SalesFilter>,
) -> Result<Json<Page<PaymentView>>, Problem> {
    let (limit, after) = query.page(&app)?;
    let after = list::position::<PaymentId>(after)?.map(|(at, id)| ListPosition::of(at, id.own(), id.show()));
    let rows = query.rows(&app, &authorized, "payment", PAYMENTS, (limit, after), |_| true).await?;
    let items: Vec<PaymentView> =
        rows.iter().map(PaymentView::stored).collect::<Result<_, _>>().map_err(db_failed)?;
    Ok(Json(Page::of(items, limit, |view| format!("{} {}", view.created_at, view.id))))
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct RefundRequest {
    /// The default is the remaining amount.
    amount: Option<Amount>,
    /// The reason, for the accounts and the customer.
    #[schema(min_length = 1, max_length = 500, example = "the projector failed")]
    reason: String,
}

/// The result that a refund would have.
#[derive(Debug, Serialize, ToSchema)]
struct RefundQuote {
    payment_id: PaymentId,
    refund: Money,
    /// The remaining amount of the payment after the refund.
    left: Money,
    #[schema(example = true)]
    dry_run: bool,
}

/// Refund a payment
///
/// Refunds the whole payment or a part. `dry_run=true` returns the result without a refund, and needs no
/// idempotency key. A whole refund before the show frees the seats at once.
#[utoipa::path(
    post, path = "/v1/payments/{id}/refunds", tag = "payments", operation_id = "create_refund",
    params(("id" = PaymentId, Path), DryRun,
           ("Idempotency-Key" = Option<String>, Header, description = "Required unless `dry_run=true`. Choose a new key for each refund, and send the same key when you retry")),
    request_body = RefundRequest,
    responses(
        (status = 200, description = "With `dry_run=true`: the refund that would be made", body = RefundQuote),
        (status = 201, description = "The refund", body = RefundView,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 409, description = "`refund-exceeds-payment` with `remainder`, `no-open-shift`, `payment-under-way`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
async fn refund(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(payment): Path<PaymentId>,
    Query(dry): Query<DryRun>,
    key: Result<RequiredIdempotencyKey, Problem>,
    Json(body): Json<RefundRequest>,
) -> Result<Response, ErrorResponse> {
    let show = payment.show();
    let handle = app.show_handle(show, "payment").await?;
    let amount = amount(&handle, &body)?;
    let id = RefundId::new(show, Timestamp::now(), rand::random());
    let reason = common::text::clean(&body.reason);
    let command = Command::Refund(NewRefund { id, payment, amount, reason });
    if dry.dry_run == Some(true) {
        return match refund_quote(&handle, payment, command) {
            Ok(quoted) => Ok(quoted),
            Err(problem) => Err(with_show_headers(&handle, handle.if_current(problem).await).into()),
        };
    }
    let RequiredIdempotencyKey(key) = key?;
    let caller = CallerContext::new(&authorized, origin, true);
    let operation = format!("POST /v1/payments/{payment}/refunds");
    let request = caller.request(command, Some(&key), &operation, &body)?;
    let CommandOutcome { handle, group, repeated } = send_command(&app, show, request).await?;
    let id = group.as_deref().and_then(|group| {
        group.events.iter().find_map(|event| match event {
            Event::RefundStarted { refund, .. } => Some(*refund),
            _ => None,
        })
    });
    let id = id.ok_or_else(|| Problem::internal("a refund left no event"))?;
    if let Some(group) = &group {
        saga::execute_refunds(&app, &handle, group, repeated).await;
    }
    let view = handle.read(|show| show.refunds.get(&id).map(|refund| RefundView::of(show, refund)));
    let view = view.ok_or_else(|| Problem::internal("a refund is not in its show"))?;
    let response = with_show_headers(&handle, (StatusCode::CREATED, Json(view)));
    Ok(if repeated { mark_replayed(response) } else { response })
}

/// Computes what the refund would do, with the same decision as the refund itself, but appends nothing to the
/// journal.
fn refund_quote(handle: &ShowHandle, payment: PaymentId, command: Command) -> Result<Response, Problem> {
    let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
    let quote = handle.read(|show| match decide(show, &request, Timestamp::now()) {
        Decision::Do(events) => {
            let amount = events.iter().find_map(|event| match event {
                Event::RefundStarted { amount, .. } => Some(*amount),
                _ => None,
            });
            let amount = amount.ok_or_else(|| Problem::internal("a refund without an amount"))?;
            let left = show.payments.get(&payment).map_or(0, |payment| payment.refundable() - amount);
            let (refund, left) = (show.plan.money(amount), show.plan.money(left));
            Ok(RefundQuote { payment_id: payment, refund, left, dry_run: true })
        }
        Decision::Refuse(refusal) => Err(refusal.into()),
        Decision::Already | Decision::Repeat { .. } => Err(Problem::internal("a refund that is none")),
    })?;
    Ok(with_show_headers(handle, Json(quote)))
}

/// The requested amount in minor units of the show's currency.
fn amount(handle: &ShowHandle, body: &RefundRequest) -> Result<Option<i64>, Problem> {
    if !common::text::is_within(&body.reason, 500) {
        return Err(Problem::invalid("reason", "must be 1 to 500 characters"));
    }
    owed::minor(body.amount, handle.read(|show| show.plan.facts.currency))
}
