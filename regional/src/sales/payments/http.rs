//! The API for payments and refunds.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Page, Path, Query, RequiredIdempotencyKey};
use common::telemetry::{Trace, in_trace};
use common::{Amount, Money, PaymentId, Problem, RefundId, ReservationId, clock};
use domain::work::{Job, Runner, Trigger};
use domain::{
    Aggregate, CommandRecord, CommandRequest, Decision, Event, FirstResult, Method, NamedLines, NewRefund,
    OrderedItem, Owned, Payment, Sales, SalesCommand, StartPayment, WithId,
};
use engine::leaders::Handle;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::declines::{Counted, Declines};
use super::means::{self, Funds, PaymentRequest};
use super::view::{PaymentAction, PaymentView, RefundView};
use super::{action, card, owed, payer, small_rest};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, CommandOutcome, DryRun, ErrorResponse, RequestOrigin, mark_replayed, send_command,
    with_show_headers,
};
use crate::runtime::outage::db_failed;
use crate::runtime::providers::{HOSTED_PAGE, Payer, ProviderName};
use crate::runtime::sagas::{self, SagaError, UnderWay};
use crate::sales::access::{self, load_authorized};
use crate::sales::filter::SalesFilter;
use crate::sales::list::{self, ListPosition};

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewPayment {
    method: Method,
    /// The payment provider's token for the card or account. Absent for cash, and not needed if the total is zero.
    /// With Stripe, it is the id of a PaymentMethod. `hosted_page` lets the customer pay on the provider's page.
    /// For `gift_card`, it is the code. The card pays as much of the amount due as its balance covers, but
    /// except at the counter it leaves no rest below the provider's minimum.
    #[schema(max_length = 255, example = "tok_ok")]
    token: Option<String>,
    /// Where the customer returns after the payment's `action`: an `http` or `https` URL. Required with Stripe.
    #[schema(max_length = 2000, example = "https://tickets.example/return")]
    #[serde(skip_serializing_if = "Option::is_none")]
    return_url: Option<String>,
    /// Fills in the mail address on the provider's page, and is not stored. The default is the reservation's
    /// `contact_email`.
    #[schema(max_length = 254, example = "ada@example.org")]
    #[serde(skip_serializing_if = "Option::is_none")]
    customer_email: Option<String>,
}

/// Pay for a reservation
///
/// Charges the amount `due`. A `completed` payment that leaves nothing due issues the tickets; a `pending` payment completes
/// or fails later. A retry with the same key never charges twice.
///
/// If the payment has an `action`, send the customer to its `url`, and refresh the payment when the customer returns.
/// The provider's page is in the language that `Accept-Language` prefers.
///
/// A `failed` payment with the `reason` `provider_busy` has met the provider's rate limit. The seats stay held: pay
/// again with a new key after a few seconds.
///
/// A total below the provider's minimum gets 422 `amount-too-small`. After five declined payments of a reservation,
/// or ten of an account within an hour, only cash is accepted, and other payments get 429 `too-many-declines`. A cinema without an account at the provider
/// cannot take cards: 503 `payment-unavailable`.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/payments", tag = "payments", operation_id = "create_payment",
    params(("id" = ReservationId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each payment, and send the same key when you retry")),
    request_body = NewPayment,
    responses(
        (status = 201, description = "The payment", body = PaymentView,
         headers(("Location" = String, description = "The path of the payment"),
                 ("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 402, description = "`payment-declined` with `reason` and `payment_id`; the seats stay held until the deadline"),
        (status = 403, description = "`forbidden`: only staff can accept cash, and not in their own orders"),
        (status = 404, description = "`not-found`, `gift-code-unusable`"),
        (status = 409, description = "`reservation-expired`, `payment-under-way`, `idempotency-key-in-flight`, `no-open-shift`, `cash-not-accepted`, `wrong-state`"),
    )
)]
pub(super) async fn pay(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    headers: HeaderMap,
    Json(mut body): Json<NewPayment>,
) -> Result<Response, ErrorResponse> {
    // The journal keeps a digest of the body, from which an address could be guessed.
    let email = body.customer_email.take();
    email.as_deref().map(payer::check_email).transpose()?;
    if body.method == Method::Exchange {
        let detail = "must not be `exchange`; exchange the old reservation instead";
        return Err(Problem::invalid("method", detail).into());
    }
    body.return_url.as_deref().map(action::check_return_url).transpose()?;
    let token = body.token.as_deref();
    token.map(|token| means::check_token(&app, body.method, token, body.return_url.is_some())).transpose()?;
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    if let Some(url) = &body.return_url
        && !crate::catalogue::brands::may_return_to(&app, handle.read(|sales| sales.heading.cinema), url)
            .await?
    {
        return Err(Problem::invalid("return_url", "must have an origin that the operator allows").into());
    }
    // Owning the reservation is not enough for money that staff take at the counter, and such payments are audited.
    let needs_staff = body.method.facts().needs_staff;
    if needs_staff && !authorized.by_role() {
        return Err(Problem::forbidden().into());
    }
    let counted = Counted::of(reservation.buyer().filter(|_| token.is_some()), origin.address);
    let address = origin.address;
    let caller = CallerContext::new(&authorized, origin, needs_staff);
    let operation = format!("POST /v1/reservations/{id}/payments");
    let request = PaymentRequest {
        authorized: &authorized,
        address,
        handle: &handle,
        reservation: &reservation,
        token,
        key: caller.key(&key, &operation, &body)?,
    };
    let is_new = !request.is_repeated();
    if is_new {
        app.state::<Declines>().check(&counted, clock::now()).map_err(Problem::from)?;
    }
    let payer = match token {
        Some(HOSTED_PAGE) => payer::of(&app, &authorized, (id, &reservation), email, &headers).await,
        _ => Payer::default(),
    };
    let Funds { token, limit, minimum } = request.funds(&app, body.method).await?;
    if is_new {
        small_rest::raise(&app, &handle, (id, &reservation), minimum).await?;
    }
    let payment = PaymentId::new(id.journal(), clock::now(), rand::random());
    let command = StartPayment {
        id: payment,
        reservation: id,
        method: body.method,
        token,
        limit,
        chance: rand::random(),
    };
    let request = caller.request(SalesCommand::StartPayment(command), Some(&key), &operation, &body)?;
    // Runs in a task of its own, so that the payment is completed even if the client disconnects.
    let trace = Trace::for_export(request.trace.as_deref());
    let work = async move {
        let response = carry_out(&app, id, request, body.return_url.as_deref(), payer).await?;
        if is_new && response.status() == StatusCode::PAYMENT_REQUIRED {
            app.state::<Declines>().record(&counted, clock::now());
        }
        Ok(response)
    };
    let task = tokio::spawn(in_trace(trace, work));
    task.await.map_err(Problem::internal)?
}

async fn carry_out(
    app: &App,
    id: ReservationId,
    request: CommandRequest<SalesCommand>,
    return_url: Option<&str>,
    payer: Payer,
) -> Result<Response, ErrorResponse> {
    let CommandOutcome { handle, group, repeated } = send_command(app, id.journal(), request).await?;
    if let Some(group) = &group {
        sagas::follow_up(app, &handle, group, repeated).await;
    }
    let payment = group.as_deref().and_then(|group| started(&handle, group));
    let payment = payment.ok_or_else(|| Problem::internal("a payment left no event"))?;
    if payment.first().is_some() {
        // The first response may have been lost, and only the provider stores the action.
        let (handle, action_url) = action::query_provider(app, handle, &payment).await?;
        return Ok(answer(&handle, &payment, action_url, repeated));
    }
    let Some(_under_way) = app.state::<UnderWay>().begin(payment.id) else {
        let detail = "a request with this key is being carried out; wait for its answer";
        return Err(with_show_headers(&handle, Problem::conflict("idempotency-key-in-flight", detail)).into());
    };
    // After a repetition, the process that started the payment has stopped, and may have called the provider.
    let trigger = if repeated { Trigger::Resumed } else { Trigger::Started };
    let mut driver = card::driver(app, &handle, &payment, return_url, payer);
    match driver.run(Runner::new(Job::Payment(payment.id), trigger)).await {
        Ok(_) => {
            let handle = driver.sales()?;
            let settled = handle.read(|sales| sales.payments.get(&payment.id).map(WithId::to_owned));
            Ok(answer(&handle, settled.as_ref().unwrap_or(&payment), driver.action_url, repeated))
        }
        Err(SagaError::Leader(error)) => Err(error.into()),
        Err(error) => {
            tracing::warn!(payment = %payment.id, %error, "cannot settle a payment yet, will retry");
            Ok(answer(&handle, &payment, None, repeated))
        }
    }
}

/// The payment that a group of events started, in its present state.
fn started(handle: &Handle<Sales>, group: &CommandRecord) -> Option<Owned<Payment>> {
    let id = group.events.iter().find_map(|event| match event {
        Event::PaymentStarted { payment, .. } => Some(*payment),
        _ => None,
    })?;
    handle.read(|sales| sales.payments.get(&id).map(WithId::to_owned))
}

/// The payment's first result, or its present state if there is no result yet.
fn answer(
    handle: &Handle<Sales>,
    payment: &Owned<Payment>,
    action_url: Option<String>,
    repeated: bool,
) -> Response {
    let first = payment.first().unwrap_or(FirstResult::Pending);
    let view = handle.read(|sales| PaymentView {
        action: PaymentAction::of(sales, payment.id, action_url),
        ..PaymentView::first(sales, payment.with_id(), &first)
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
    /// The amount `due`, rounded to the smallest coin if the cinema rounds cash.
    due_in_cash: Money,
    /// Present and `true` if the cinema takes no payments online. Customers can then keep their seats for the counter.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    counter_only: bool,
}

/// Read how a reservation can be paid
#[utoipa::path(
    get, path = "/v1/reservations/{id}/payment-options", tag = "payments", operation_id = "get_payment_options",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The options", body = PaymentOptions))
)]
pub(super) async fn options(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let provider = app.provider.name();
    let due_in_cash = handle.read(|sales| sales.money(sales.due_in_cash(&reservation)));
    let counter_only = !super::takes_online(&app, handle.read(|sales| sales.heading.cinema)).await;
    Ok(with_show_headers(&handle, Json(PaymentOptions { provider, due_in_cash, counter_only })))
}

/// List a reservation's payments
#[utoipa::path(
    get, path = "/v1/reservations/{id}/payments", tag = "payments", operation_id = "list_reservation_payments",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "All payments, the oldest first", body = Page<PaymentView>))
)]
pub(super) async fn of_reservation(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let items: Vec<PaymentView> = handle.read(|sales| {
        let payments = sales.payments_of(&reservation);
        payments.map(|payment| PaymentView::of(sales, payment)).collect()
    });
    Ok(with_show_headers(&handle, Json(Page { items, next_cursor: None })))
}

/// Read a payment
#[utoipa::path(
    get, path = "/v1/payments/{id}", tag = "payments", operation_id = "get_payment",
    params(("id" = PaymentId, Path)),
    responses((status = 200, description = "The payment", body = PaymentView))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<PaymentId>,
) -> Result<Response, Problem> {
    let (handle, payment) = load_payment(&app, &authorized, id).await?;
    let view = handle.read(|sales| PaymentView::of(sales, payment.with_id()));
    Ok(with_show_headers(&handle, Json(view)))
}

/// The payment, if the caller may read it.
pub(super) async fn load_payment(
    app: &App,
    authorized: &Authorized,
    id: PaymentId,
) -> Result<(Handle<Sales>, Owned<Payment>), Problem> {
    let handle = app.sales(id.journal(), "payment").await?;
    let found = handle.read(|sales| {
        let payment = sales.payments.get(&id)?;
        let owner = access::owner(authorized, id.journal(), &sales.reservation_of(&payment));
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
 WHERE (item.customer = $1 OR ($10::uuid[] IS NOT NULL AND item.customer = ANY($10))
        OR ($2::text[] IS NOT NULL AND (s.home = ANY($2) OR s.cinema_id = ANY($9))))
   AND ($3::text IS NULL
        OR (item.show_id, item.reservation) IN (SELECT show_id, own FROM reservations WHERE reference = $3))";

/// List payments
///
/// One's own; staff get all of their cinemas. Newest first.
#[utoipa::path(
    get, path = "/v1/payments", tag = "payments", operation_id = "list_payments",
    params(SalesFilter),
    responses((status = 200, description = "A page of payments", body = Page<PaymentView>))
)]
pub(super) async fn own(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<SalesFilter>,
) -> Result<Json<Page<PaymentView>>, Problem> {
    let (limit, after) = query.page(&app)?;
    let after =
        list::position::<PaymentId>(after)?.map(|(at, id)| ListPosition::of(at, id.own(), id.journal()));
    let reach = Reach::of(&app, &authorized, "payment", &["read"]).await?;
    let rows = query.rows(&app, &authorized, &reach, PAYMENTS, (limit, after), |_| true).await?;
    let items: Vec<PaymentView> =
        rows.iter().map(PaymentView::stored).collect::<Result<_, _>>().map_err(db_failed)?;
    Ok(Json(Page::of(items, limit, |view| format!("{} {}", view.created_at, view.id))))
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"amount": 1, "reason": "the projector failed"})))]
pub(super) struct RefundRequest {
    /// The default is the remaining amount, or what is left of `seats` and `items` if that is less.
    amount: Option<Amount>,
    /// The tickets that the refund is for, with their fees. They stay valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100, max_length = 32)]
    seats: Option<Vec<String>>,
    /// The food and drink that the refund is for. They stay in the order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 20)]
    items: Option<Vec<OrderedItem>>,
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
/// idempotency key.
///
/// A refund that names `seats` or `items` is for these alone, and changes no seat. One that names none is goodwill, which
/// is spread over all lines of the order; if it is whole, it voids the tickets, and before the show frees the seats at
/// once. A later cancellation returns only what is left of its lines.
#[utoipa::path(
    post, path = "/v1/payments/{id}/refunds", tag = "payments", operation_id = "create_refund",
    params(("id" = PaymentId, Path), DryRun,
           ("Idempotency-Key" = Option<String>, Header, description = "Required unless `dry_run=true`. Choose a new key for each refund, and send the same key when you retry")),
    request_body = RefundRequest,
    responses(
        (status = 200, description = "With `dry_run=true`: the refund that would be made", body = RefundQuote),
        (status = 201, description = "The refund", body = RefundView,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 409, description = "`refund-exceeds-payment` with `remainder`, `no-open-shift`, `payment-under-way`, `upgrade-not-finished`, `wrong-state`"),
    )
)]
pub(super) async fn refund(
    State(app): State<App>,
    caller: CallerContext,
    Path(payment): Path<PaymentId>,
    Query(dry): Query<DryRun>,
    key: Result<RequiredIdempotencyKey, Problem>,
    Json(body): Json<RefundRequest>,
) -> Result<Response, ErrorResponse> {
    let journal = payment.journal();
    let handle = app.sales(journal, "payment").await?;
    let reason = owed::reason(&body.reason)?;
    let amount = owed::minor(body.amount, handle.read(|sales| sales.heading.currency))?;
    let id = RefundId::new(journal, clock::now(), rand::random());
    let command = SalesCommand::Refund(NewRefund { id, payment, amount, reason, lines: named_lines(&body)? });
    if dry.dry_run == Some(true) {
        return match refund_quote(&handle, payment, command, app.view.version()) {
            Ok(quoted) => Ok(quoted),
            Err(problem) => Err(with_show_headers(&handle, handle.if_current(problem).await).into()),
        };
    }
    let RequiredIdempotencyKey(key) = key?;
    let operation = format!("POST /v1/payments/{payment}/refunds");
    let request = caller.request(command, Some(&key), &operation, &body)?;
    let done = send_command(&app, journal, request).await?;
    let id = done.group.iter().flat_map(|group| &group.events).find_map(Event::started_refund);
    let id = id.ok_or_else(|| Problem::internal("a refund left no event"))?;
    if let Some(group) = &done.group {
        sagas::follow_up(&app, &done.handle, group, done.repeated).await;
    }
    let view = done.handle.read(|sales| sales.refunds.get(&id).map(|refund| RefundView::of(sales, refund)));
    let view = view.ok_or_else(|| Problem::internal("a refund is not in its show"))?;
    Ok(done.respond((StatusCode::CREATED, Json(view))))
}

/// Computes what the refund would do, with the same decision as the refund itself, but appends nothing to the
/// journal.
fn refund_quote(
    handle: &Handle<Sales>,
    payment: PaymentId,
    command: SalesCommand,
    version: u32,
) -> Result<Response, Problem> {
    let request = CommandRequest::new(command.into());
    let decision = handle.read_journal(|state| state.decide_request(&request, clock::now(), version));
    let quote = handle.read(|sales| match decision {
        Decision::Do(events) => {
            let amount = events.iter().find_map(|event| match event {
                Event::RefundStarted { amount, .. } => Some(*amount),
                _ => None,
            });
            let amount = amount.ok_or_else(|| Problem::internal("a refund without an amount"))?;
            let paid = sales.payments.get(&payment).ok_or_else(|| Problem::not_found("payment"))?;
            let amount = paid.handed_back(amount);
            let left = paid.handed_back(paid.refundable()) - amount;
            let (refund, left) = (sales.money(amount), sales.money(left));
            Ok(RefundQuote { payment_id: payment, refund, left, dry_run: true })
        }
        Decision::Refuse(refusal) => Err(refusal.into()),
        Decision::Already | Decision::Repeat { .. } => Err(Problem::internal("a refund that is none")),
    })?;
    Ok(with_show_headers(handle, Json(quote)))
}

fn named_lines(body: &RefundRequest) -> Result<NamedLines, Problem> {
    if body.seats.as_ref().is_some_and(Vec::is_empty) {
        return Err(domain::Refusal::NoSeats.into());
    }
    let items = crate::sales::items::named(body.items.as_deref())?;
    Ok(NamedLines { seats: body.seats.clone().unwrap_or_default(), items })
}
