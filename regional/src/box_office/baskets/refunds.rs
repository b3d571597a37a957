//! Takes lines of a sold basket back, with the ordinary commands of their journals.
//!
//! Invariant: the response names exactly the money that went back under its idempotency key. All parts are checked
//! first, but each is then taken back by itself.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path, Query, RequiredIdempotencyKey};
use common::version::NEWEST;
use common::{
    BasketId, CinemaId, GiftCodeId, JournalId, Money, Problem, RefundId, ReservationId, UserId, clock,
};
use domain::baskets::{Failure, Intent, Status};
use domain::gift_book::BookCommand;
use domain::{
    Aggregate, Cancel, CancelItems, CashFlow, Command, CommandRecord, CommandRequest, Decision, Event,
    JournalState, Key, Method, Obstacle, OrderedItem, Refusal, SalesCommand, ShowCommand,
};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::quote::Cashier;
use super::view::MethodAmount;
use crate::runtime::app::App;
use crate::runtime::commands::{DryRun, RequestOrigin};
use crate::runtime::forward::{self, Call, problem};
use crate::runtime::sagas;
use crate::sales::business_day::BusinessDay;
use crate::sales::items;
use crate::sales::till::check_cash;

const GONE: Refusal = Refusal::WrongState(Obstacle::TakenBack);

#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"items": [{"code": "popcorn", "quantity": 1}]})))]
pub(super) struct ReturnedLines {
    #[serde(default)]
    #[schema(max_items = 10)]
    tickets: Vec<ReturnedTickets>,
    #[serde(default)]
    #[schema(max_items = 20)]
    items: Vec<OrderedItem>,
    /// New gift cards that have their whole balance.
    #[serde(default)]
    #[schema(max_items = 10)]
    gift_cards: Vec<GiftCodeId>,
}

#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ReturnedTickets {
    reservation_id: ReservationId,
    #[schema(min_items = 1, max_items = 100, max_length = 32)]
    seats: Vec<String>,
}

#[derive(Serialize, ToSchema)]
pub(super) struct BasketRefund {
    total: Money,
    /// Staff hand out `cash`, and refund `terminal` on their terminal. The platform returns the rest.
    refunds: Vec<MethodAmount>,
    /// The ids of the reservations and gift cards that were not taken back, because they changed during the request.
    kept: Vec<String>,
    dry_run: bool,
}

#[derive(Serialize, Deserialize)]
enum Returned {
    Card(GiftCodeId),
    Seats(ReservationId, Vec<String>),
    Items(ReservationId, Vec<OrderedItem>),
}

impl Returned {
    fn journal_and_id(&self) -> (JournalId, String) {
        match self {
            Self::Card(id) => (id.journal(), id.to_string()),
            Self::Seats(id, _) | Self::Items(id, _) => (id.journal(), id.to_string()),
        }
    }

    fn command(&self, refund: RefundId) -> Command {
        match *self {
            Self::Card(id) => BookCommand::Reverse { id }.into(),
            Self::Seats(reservation, ref seats) => ShowCommand::Cancel(Cancel {
                reservation,
                seats: Some(seats.clone()),
                by_staff: true,
                refund,
            })
            .into(),
            Self::Items(reservation, ref items) => {
                SalesCommand::CancelItems(CancelItems { reservation, items: items.clone(), refund }).into()
            }
        }
    }
}

/// What the customer gets for an order, from the command's events and the state after them.
fn refunded(after: &JournalState, events: &[Event]) -> TakenBack {
    let amounts = events.iter().filter_map(|event| {
        let sales = after.sales()?;
        let refund = sales.refunds.get(&event.started_refund()?)?;
        Some((sales.payment_of(&refund).method, refund.cash()))
    });
    TakenBack::Amounts(amounts.collect())
}

impl ReturnedLines {
    fn of(&self, intent: &Intent) -> Result<Vec<Returned>, Problem> {
        let foreign = |field: String| Problem::invalid(field, "is not in the basket, or is listed twice");
        let orders = || intent.parts.iter().map(|part| part.reservation);
        let mut all = Vec::new();
        for (at, id) in self.gift_cards.iter().enumerate() {
            if intent.cards.iter().all(|card| card.id != *id) || self.gift_cards[..at].contains(id) {
                return Err(foreign(format!("gift_cards[{at}]")));
            }
            all.push(Returned::Card(*id));
        }
        for (at, ReturnedTickets { reservation_id: id, seats }) in self.tickets.iter().enumerate() {
            if orders().all(|order| order != *id)
                || self.tickets[..at].iter().any(|earlier| earlier.reservation_id == *id)
            {
                return Err(foreign(format!("tickets[{at}].reservation_id")));
            }
            all.push(Returned::Seats(*id, seats.clone()));
        }
        if !self.items.is_empty() {
            let food = orders()
                .find(|order| order.journal() == intent.id.journal())
                .ok_or_else(|| foreign("items[0]".into()))?;
            all.push(Returned::Items(food, items::validated(&self.items)?));
        }
        if all.is_empty() {
            return Err(Problem::invalid("tickets", "a refund needs tickets, items or gift cards"));
        }
        Ok(all)
    }
}

#[derive(Serialize, Deserialize)]
pub struct TakeBack {
    returned: Returned,
    by: UserId,
    from: Option<String>,
    key: Option<Key>,
    is_trial: bool,
}

#[derive(Serialize, Deserialize)]
pub enum TakenBack {
    Amounts(Vec<(Method, i64)>),
    /// Only of a trial: the key has taken it back before.
    Earlier,
    Refused(Failure),
}

impl Call for TakeBack {
    const NAME: &'static str = "basket-refund";
    type Id = JournalId;
    type Reply = TakenBack;

    async fn run(&self, app: &App, journal: JournalId) -> Result<TakenBack, LeaderError> {
        let mut taken = self.execute(app, journal).await?;
        // The price of a card goes back as it was paid.
        if let (Returned::Card(id), TakenBack::Amounts(amounts)) = (&self.returned, &mut taken) {
            let paid = app.engine.leaders.get(id.book()).await?.read(|book| book.tenders.get(id).copied());
            amounts.extend(paid.iter().flat_map(|paid| paid.amounts()).map(|(method, sum, _)| (method, sum)));
        }
        Ok(taken)
    }
}

impl TakeBack {
    async fn execute(&self, app: &App, journal: JournalId) -> Result<TakenBack, LeaderError> {
        let command = self.returned.command(RefundId::new(journal, clock::now(), rand::random()));
        let (by, from) = (Some(self.by), self.from.clone());
        let request = CommandRequest { command, by, key: self.key, trace: None, from };
        if self.is_trial {
            let handle = app.engine.leaders.journal(journal).await?;
            handle.prove_current().await?;
            return handle.read(|state| self.trial(state, &request));
        }
        let (handle, result) = app.engine.leaders.dispatch(journal, request).await?;
        Ok(match result {
            CommandResult::Done { group, repeated } => {
                sagas::follow_up(app, &handle, &group, repeated).await;
                handle.read(|state| refunded(state, &group.events))
            }
            CommandResult::Already => TakenBack::Refused(Failure::of(GONE, journal)),
            CommandResult::Refused { refusal, .. } => TakenBack::Refused(Failure::of(refusal, journal)),
        })
    }

    fn trial(&self, state: &JournalState, request: &CommandRequest) -> Result<TakenBack, LeaderError> {
        let refused = |refusal| TakenBack::Refused(Failure::of(refusal, state.id()));
        // They would get a customer's refund, and its cash would be owed instead of handed out.
        if let Returned::Seats(id, _) = &self.returned
            && state
                .sales()
                .and_then(|sales| sales.reservations.get(id))
                .is_some_and(|order| order.buyer() == Some(self.by))
        {
            return Ok(refused(Refusal::OwnOrder));
        }
        let at = clock::now();
        Ok(match state.decide_request(request, at, NEWEST) {
            Decision::Do(events) => {
                let record = CommandRecord { at, by: request.by, key: None, trace: None, from: None, events };
                let mut after = state.clone();
                after.apply_record(state.seq() + 1, 0, &record).map_err(LeaderError::Broken)?;
                refunded(&after, &record.events)
            }
            Decision::Repeat { .. } => TakenBack::Earlier,
            Decision::Already => refused(GONE),
            Decision::Refuse(refusal) => refused(refusal),
        })
    }
}

/// The replies of all parts.
#[derive(Default)]
struct Outcome {
    amounts: Vec<(Method, i64)>,
    refused: Vec<(String, Failure)>,
    is_repeated: bool,
}

impl Outcome {
    async fn of(app: &App, calls: &[TakeBack]) -> Result<Self, Problem> {
        let mut outcome = Self::default();
        for call in calls {
            let (journal, id) = call.returned.journal_and_id();
            match forward::call(app, journal, call).await? {
                TakenBack::Amounts(amounts) => outcome.amounts.extend(amounts),
                TakenBack::Earlier => outcome.is_repeated = true,
                TakenBack::Refused(failure) => outcome.refused.push((id, failure)),
            }
        }
        // Once money has gone back, the cashier must learn how much.
        let is_untouched = !outcome.is_repeated && calls.iter().all(|call| call.is_trial);
        match outcome.refused.first() {
            Some((_, failure)) if is_untouched || outcome.refused.len() == calls.len() => {
                Err(problem(app, failure.clone()))
            }
            _ => Ok(outcome),
        }
    }

    fn view(mut self, intent: &Intent, dry_run: bool) -> BasketRefund {
        let sum = |amounts: &[(Method, i64)]| {
            Money::new(amounts.iter().map(|(_, amount)| amount).sum(), intent.currency)
        };
        self.amounts.sort_by_key(|(method, _)| *method as u8);
        let by_method = self.amounts.chunk_by(|one, next| one.0 == next.0);
        BasketRefund {
            total: sum(&self.amounts),
            refunds: by_method.map(|same| MethodAmount { method: same[0].0, amount: sum(same) }).collect(),
            kept: self.refused.into_iter().map(|(id, _)| id).collect(),
            dry_run,
        }
    }
}

/// Refund lines of a basket
///
/// Cancels tickets with their fees, takes food and drink back, and reverses the sale of gift cards. The money goes back
/// the way it came: of each order first the cash, then the terminal's share, then that of gift cards. After a 503, some
/// lines may be taken back: repeat the request with its key.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/baskets/{basket}/refunds", tag = "baskets", operation_id = "refund_basket",
    params(("id" = CinemaId, Path), ("basket" = BasketId, Path), DryRun,
        ("Idempotency-Key" = Option<String>, Header, description = "Required unless `dry_run=true`. Choose a new key for each refund, and send the same key when you retry")),
    request_body = ReturnedLines,
    responses(
        (status = 200, description = "What goes back", body = BasketRefund),
        (status = 409, description = "`no-open-shift`, `companion-alone`, `wrong-state`"),
    )
)]
pub(super) async fn refund(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path((cinema, id)): Path<(CinemaId, BasketId)>,
    Query(dry): Query<DryRun>,
    key: Result<RequiredIdempotencyKey, Problem>,
    Json(lines): Json<ReturnedLines>,
) -> Result<Json<BasketRefund>, Problem> {
    let (cashier, day) = (Cashier::of(authorized, origin)?, BusinessDay::of(&app, cinema, id).await?);
    let key = if dry.dry_run == Some(true) { None } else { Some(key?.0) };
    let basket = day.basket(&app, id).await?;
    let intent = basket.intent.filter(|_| basket.status == Status::Committed && basket.is_finished);
    let intent = intent.ok_or(Refusal::WrongState(Obstacle::BasketNotSold))?;
    let mut calls = Vec::new();
    for returned in lines.of(&intent)? {
        // One journal can have several parts.
        let own = key.as_ref().map(|key| format!("{} {key}", returned.journal_and_id().1));
        let key = own.map(|own| cashier.context.key(&own, "basket refund", &lines)).transpose()?;
        calls.push(TakeBack { returned, by: cashier.id, from: cashier.address_text(), key, is_trial: true });
    }
    let trial = Outcome::of(&app, &calls).await?;
    if key.is_none() {
        return Ok(Json(trial.view(&intent, true)));
    }
    if trial.amounts.iter().any(|(method, _)| method.is_at_counter()) {
        check_cash(&app, cinema, Some(cashier.id), CashFlow::Out).await?;
    }
    calls.iter_mut().for_each(|call| call.is_trial = false);
    Ok(Json(Outcome::of(&app, &calls).await?.view(&intent, false)))
}
