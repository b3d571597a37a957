//! The API for exchanges. The leader of the old show authorizes the request and values the old tickets; the leader of the
//! new show reserves the seats. A saga completes the exchange.

use std::net::IpAddr;

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path, Query, RequiredIdempotencyKey};
use common::version::NEWEST;
use common::{Money, Problem, ReservationId, ShowId, UserId, clock};
use domain::exchange::{ExchangeCommand, TradeIn, appraise, new_total};
use domain::{
    Aggregate, CashFlow, Contact, Decision, Event, Obstacle, Refusal, ReservationStatus, Reserve, Sales,
    SeatSelection, Show, ShowCommand,
};
use engine::leaders::{CommandResult, Handle, LeaderError};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::commands::{
    CallerContext, DryRun, RequestOrigin, mark_replayed, require_show, with_show_headers,
};
use crate::runtime::forward::{self, Call, Refused};
use crate::runtime::origin::is_public;
use crate::runtime::sagas;
use crate::sales::access::{load_authorized, read_with_seats};
use crate::sales::reservations::reference;
use crate::sales::reservations::requests::{MAX_SEATS, WantedSeat, wanted};
use crate::sales::till::{check_cash, is_paid_in_cash};

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"seats": [{"seat": "C3", "category": "adult"}]})))]
pub struct NewExchange {
    /// A show of the same cinema. The default is the reservation's show.
    show_id: Option<ShowId>,
    /// The new seats, which must be free.
    #[schema(min_items = 1, max_items = 100)]
    seats: Vec<WantedSeat>,
    /// The seats to give back. The default is all seats of the reservation.
    #[schema(min_items = 1, max_items = 100, max_length = 32)]
    old_seats: Option<Vec<String>>,
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
pub struct ExchangeView {
    /// The reservation of the new seats. `null` with `dry_run=true`.
    reservation_id: Option<ReservationId>,
    /// The present status of that reservation. `paid`: the exchange is complete. `reserved`: it waits for the amount
    /// `due` or, if that is zero, for another region. `canceled` and `expired`: it did not take place.
    status: Option<ReservationStatus>,
    /// The price of the new seats.
    total: Money,
    /// The value of the old tickets, after `fee`.
    credit: Money,
    /// What the cinema keeps, as in a cancellation.
    fee: Money,
    /// The difference that the customer pays.
    due: Money,
    /// The difference that the customer gets back.
    refund: Money,
}

impl ExchangeView {
    /// `events` start an exchange. In a dry run, they are not part of `sales`.
    fn of(sales: &Sales, events: &[Event]) -> Option<Self> {
        let (id, trade_in) = events.iter().find_map(|event| match event {
            Event::ExchangeStarted { reservation, trade_in } => Some((reservation, trade_in)),
            _ => None,
        })?;
        let reservation = sales.reservations.get(id);
        let total = reservation.map_or_else(|| new_total(sales, events), |new| new.total_minor());
        let difference = total - trade_in.credit.amount;
        Some(Self {
            reservation_id: reservation.map(|new| new.id),
            status: reservation.map(|new| new.status),
            total: sales.money(total),
            credit: trade_in.credit,
            fee: sales.money(trade_in.fee),
            due: sales.money(difference.max(0)),
            refund: sales.money((-difference).max(0)),
        })
    }
}

/// Exchange paid tickets
///
/// Exchanges some or all tickets for other seats, in the same show or in another one of the same cinema. The new seats
/// are a new reservation. The old tickets count with the amount that their cancellation would refund.
///
/// If the new seats cost the same or less, the customer gets the new tickets at once, and the difference is refunded.
/// Otherwise pay the amount `due` of the new reservation before it expires. Until then the old tickets stay valid.
///
/// `dry_run=true` returns the amounts without an exchange, and needs no idempotency key.
#[utoipa::path(
    post, path = "/v1/reservations/{id}/exchange", tag = "reservations", operation_id = "exchange_tickets",
    params(("id" = ReservationId, Path), DryRun,
           ("Idempotency-Key" = Option<String>, Header, description = "Required unless `dry_run=true`. Choose a new key for each exchange, and send the same key when you retry")),
    request_body = NewExchange,
    responses(
        (status = 200, description = "The exchange", body = ExchangeView),
        (status = 403, description = "`forbidden`: your roles do not allow you to reserve seats"),
        (status = 409, description = "`refund-window-closed`, `wrong-state`, `no-open-shift`, `not-on-sale`, `seats-unavailable`, `single-seat-gap` and `companion-alone` with `seats`, `category-not-offered`, `seat-limit`, `category-limit` and `address-limit` with `limit`, `hold-limit` with `until`"),
    )
)]
pub async fn exchange(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<ReservationId>,
    Query(dry): Query<DryRun>,
    key: Result<RequiredIdempotencyKey, Problem>,
    Json(body): Json<NewExchange>,
) -> Result<Response, Problem> {
    app.require_version(domain::versions::ORDERS)?;
    // The new tickets would be another order.
    if authorized.only_order().is_some() {
        return Err(common::authz::one_order_only());
    }
    let seats = wanted(&body.seats)?;
    if body.old_seats.as_ref().is_some_and(|seats| !(1..=MAX_SEATS).contains(&seats.len())) {
        return Err(Problem::invalid("old_seats", format!("must contain 1 to {MAX_SEATS} seats")));
    }
    let key = if dry.dry_run == Some(true) { None } else { Some(key?.0) };
    let (handle, old) = load_authorized(&app, &authorized, id).await?;
    let is_own = authorized.is(old.buyer());
    if is_own && !authorized.may_here("reservation", "create") {
        return Err(Problem::forbidden());
    }
    let (by, by_role) = (authorized.user(), authorized.by_role());
    let trade_in = read_with_seats(&handle, |_, show| {
        let show = show.ok_or(Refusal::WrongState(Obstacle::NotExchangeable))?;
        appraise(show, id, body.old_seats.as_deref(), by, by_role, clock::now(), app.view.version())
    });
    // The difference may be refunded from the drawer.
    if let Ok(TradeIn { by_staff: true, cinema, by, .. }) = trade_in
        && is_paid_in_cash(&app, &handle, id).await
    {
        check_cash(&app, cinema, by, CashFlow::Out).await?;
    }
    let call = StartExchange {
        old: id,
        trade_in: trade_in.clone().ok(),
        old_seats: body.old_seats,
        seats,
        customer: old.customer,
        contact: old.contact.clone(),
        details: old.details.clone(),
        address: origin.address.filter(|address| is_public(*address)),
        caller: CallerContext::new(&authorized, origin, !is_own),
        key,
    };
    // Also after a refusal, because the request may repeat an exchange that is complete.
    match (
        forward::call(&app, body.show_id.unwrap_or(ShowId::unchecked(id.journal())), &call).await?,
        trade_in,
    ) {
        (Ok(Started { view, repeated }), _) => {
            let response = with_show_headers(&handle, Json(view));
            Ok(if repeated { mark_replayed(response) } else { response })
        }
        (Err(_), Err(refusal)) => Err(handle.if_current(refusal).await),
        (Err(refused), Ok(_)) => Err(refused.into_problem(app.state())),
    }
}

/// The call to the leader of the new show.
#[derive(Serialize, Deserialize)]
pub struct StartExchange {
    old: ReservationId,
    trade_in: Option<TradeIn>,
    /// As requested, for the idempotency key.
    old_seats: Option<Vec<String>>,
    seats: Vec<(String, Option<String>)>,
    customer: Option<UserId>,
    contact: Option<Contact>,
    details: Option<Contact>,
    address: Option<IpAddr>,
    caller: CallerContext,
    /// `None` in a dry run.
    key: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Started {
    view: ExchangeView,
    repeated: bool,
}

impl StartExchange {
    async fn command(&self, app: &App, handle: &Handle<Show>) -> ShowCommand {
        let (show, starts_at) = handle.read(|show| (show.id(), show.plan.facts.starts_at));
        let id = ReservationId::new(show, clock::now(), rand::random());
        let sealed = (self.contact.as_ref(), self.details.as_ref());
        let by_staff = self.trade_in.as_ref().is_some_and(|trade_in| trade_in.by_staff);
        // Staff act as staff under their own account only in a counter sale, whose new tickets are for a guest.
        let customer = self.customer.filter(|_| !(by_staff && self.customer == self.caller.by));
        let (contact, details) = if self.key.is_some() {
            app.contacts.copy(sealed, (self.old, self.customer), (id, customer), starts_at).await
        } else {
            (None, None)
        };
        let origin = match customer {
            _ if by_staff => None,
            Some(_) => self.address.map(|address| app.origins.of(show, address)),
            None => self.caller.by.map(|partner| app.origins.of_partner(show, partner)),
        };
        let reserve = Reserve {
            id,
            reference: reference(),
            customer,
            contact,
            details,
            selection: SeatSelection::Seats(self.seats.clone()),
            items: Vec::new(),
            origin,
            by_staff,
            or_for_guest: None,
        };
        ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in: self.trade_in.clone() }))
    }
}

impl Call for StartExchange {
    const NAME: &'static str = "exchange.start";
    type Id = ShowId;
    type Reply = Result<Started, Refused>;

    async fn run(&self, app: &App, show: ShowId) -> Result<Self::Reply, LeaderError> {
        let no_event = || LeaderError::Broken("an exchange left no event".into());
        // Its errors redirect the caller, and are no reply.
        app.engine.leaders.journal(show.into()).await?;
        let handle = match require_show(app, show.into()).await {
            Ok(handle) => handle,
            Err(problem) => return Ok(Err(problem.into())),
        };
        let command = self.command(app, &handle).await;
        let operation = format!("POST /v1/reservations/{}/exchange", self.old);
        let request = self
            .caller
            .request(command, self.key.as_deref(), &operation, &(&self.seats, &self.old_seats))
            .map_err(|problem| LeaderError::Broken(problem.detail))?;
        let (view, repeated) = if self.key.is_none() {
            match handle.read(|show| show.decide_request(&request, clock::now(), NEWEST)) {
                Decision::Do(events) => (handle.read(|show| ExchangeView::of(&show.sales, &events)), false),
                Decision::Refuse(refusal) => return Ok(Err(handle.if_current(refusal).await.into())),
                Decision::Already | Decision::Repeat { .. } => return Err(no_event()),
            }
        } else {
            match app.engine.leaders.execute(show, request).await? {
                (handle, CommandResult::Done { group, repeated }) => {
                    sagas::follow_up(app, &handle, &group, repeated).await;
                    (handle.read(|show| ExchangeView::of(&show.sales, &group.events)), repeated)
                }
                (_, CommandResult::Refused { refusal, .. }) => return Ok(Err(Problem::from(refusal).into())),
                (_, CommandResult::Already) => return Err(no_event()),
            }
        };
        Ok(Ok(Started { view: view.ok_or_else(no_event)?, repeated }))
    }
}
