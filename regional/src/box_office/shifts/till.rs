//! Whether a cinema accepts cash, and whether it requires shifts for that.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::problem::ProblemDetails;
use common::{
    Amount, CinemaId, Currency, Money, PaymentId, Problem, ReservationId, ShiftId, ShowId, UserId, clock,
};
use domain::{CashFlow, CommandRequest, Decision, Event, Handout, Method, Settler, Show, decide};
use engine::leaders::ShowHandle;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::limits::{self, TillLimits};
use super::model::Shift;
use super::records::{CashMode, TillRecord};
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::RequestOrigin;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{self, Change};

#[derive(Serialize, ToSchema)]
pub(super) struct Till {
    pub cash: CashMode,
    pub currency: Currency,
    /// The caller's open shift.
    pub shift: Option<Shift>,
    /// The shift that the caller closed last, within a week.
    pub last_shift_id: Option<ShiftId>,
    /// The highest value of a new gift card.
    pub max_gift_card: Money,
    /// An enrolled till asks for the PIN again after this many minutes without input. 0: never.
    pub lock_after_min: u16,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"cash": "on"})))]
pub(super) struct TillSettings {
    cash: CashMode,
    /// The highest value of a new gift card, however it is sold or issued. The default is 1,000 euros or a similar value.
    max_gift_card: Option<Amount>,
    /// The minutes without input after which an enrolled till locks. The default is 5, and 0 means never.
    #[schema(minimum = 0, maximum = 240)]
    lock_after_min: Option<u16>,
}

const TILL: &str = "
SELECT c.currency AS cinema_currency, coalesce(t.cash, 'on') AS cash, s.*,
       (SELECT limits FROM till_limits WHERE cinema_id = $1),
       (SELECT id FROM shifts WHERE cinema_id = $1 AND cashier = $2 AND closed_at > now() - interval '7 days'
         ORDER BY closed_at DESC, id DESC LIMIT 1) AS last_shift
  FROM cinemas c LEFT JOIN tills t ON t.cinema_id = c.id
  LEFT JOIN shifts s ON s.cinema_id = c.id AND s.cashier = $2 AND s.closed_at IS NULL
 WHERE c.id = $1";

/// The till as the local tables have it.
async fn find(app: &App, cinema: CinemaId, cashier: Option<UserId>) -> Result<Option<Till>, Problem> {
    let cashier = cashier.map(|cashier| cashier.0);
    let row = app.db().await?.query_opt(TILL, &[&cinema.0, &cashier]).await.map_err(db_failed)?;
    let Some(row) = row else { return Ok(None) };
    let currency = row.get::<_, &str>("cinema_currency").parse::<Currency>().map_err(db_failed)?;
    let stored = row.get::<_, Option<serde_json::Value>>("limits").unwrap_or_default();
    let stored = serde_json::from_value(stored).map_err(db_failed)?;
    let TillLimits { max_gift_card, lock_after_min } =
        TillLimits::in_force(stored, currency, app.view.version());
    Ok(Some(Till {
        cash: serde_json::from_value(row.get::<_, &str>("cash").into()).map_err(db_failed)?,
        currency,
        max_gift_card,
        lock_after_min,
        shift: row.get::<_, Option<uuid::Uuid>>("id").map(|_| Shift::stored(&row)).transpose()?,
        last_shift_id: row.get::<_, Option<uuid::Uuid>>("last_shift").map(ShiftId),
    }))
}

pub(super) async fn get(app: &App, cinema: CinemaId, cashier: Option<UserId>) -> Result<Till, Problem> {
    records::read(app, cinema, "cinema", || find(app, cinema, cashier)).await
}

/// Turns cash off in a new German cinema, unless the platform only simulates payments. German tills need a certified
/// signing device, for which there is no adapter.
pub fn set_up_till(app: &App, zone: &str, change: Change) -> Change {
    if !app.provider.is_simulated() && ["Europe/Berlin", "Europe/Busingen"].contains(&zone) {
        change.put(TillRecord { cash: CashMode::Off })
    } else {
        change
    }
}

pub(super) fn cash_is_off() -> Problem {
    Problem::conflict("cash-not-accepted", "this cinema does not accept cash")
}

impl Till {
    fn allows(&self, flow: CashFlow) -> Result<(), Problem> {
        match self.cash {
            CashMode::Off if flow == CashFlow::In => Err(cash_is_off()),
            CashMode::Shifts if self.shift.is_none() => {
                Err(Problem::conflict("no-open-shift", "open a shift before you take or refund cash"))
            }
            _ => Ok(()),
        }
    }
}

/// Checks that the cashier may take or refund cash. Only a refusal waits for the leader of the cinema's journal, because
/// another region may just have opened the shift.
pub async fn check_cash(
    app: &App,
    cinema: CinemaId,
    cashier: Option<UserId>,
    flow: CashFlow,
) -> Result<(), Problem> {
    let till = match find(app, cinema, cashier).await {
        // The last shows of a removed region still sell, but nobody can open a shift or change the setting.
        _ if records::home_of(app, cinema.home_tag(), "cinema").is_err() => return Ok(()),
        Ok(Some(till)) if till.allows(flow).is_err() => till,
        Err(problem) if cinema.is_home(app.region()) => return Err(problem),
        // A region that stands in for the home sells also if it cannot read the setting.
        _ => return Ok(()),
    };
    match records::catch_up(app, cinema).await {
        Ok(()) => find(app, cinema, cashier).await?.map_or(Ok(()), |till| till.allows(flow)),
        // Without a leader nobody can open a shift, and the counter must continue to sell.
        Err(_) if till.cash == CashMode::Shifts => Ok(()),
        Err(_) => till.allows(flow),
    }
}

/// Applies [`check_cash`] to a command of staff that would move cash. A repeated command moves none, so it gets its first
/// result even after the shift.
pub async fn check_command(app: &App, show: ShowId, request: &CommandRequest) -> Result<(), Problem> {
    let Some(flow) = request.command.facts().cash else { return Ok(()) };
    let (cinema, sources) = app.engine.leaders.get(show).await?.read(|show| {
        let sources: Vec<Source> = match decide(show, request, clock::now()) {
            Decision::Do(events) => events.iter().filter_map(|event| moved_by(show, event)).collect(),
            _ => Vec::new(),
        };
        (show.plan.facts.cinema, sources)
    });
    // The card terminal needs a shift as cash does. Like a refund, it is allowed where the cinema takes no cash.
    let flow =
        if sources.iter().all(|source| matches!(source, Source::Terminal)) { CashFlow::Out } else { flow };
    if is_at_counter(app, sources).await { check_cash(app, cinema, request.by, flow).await } else { Ok(()) }
}

/// Whether cash or the card terminal paid for a part of the reservation, directly or through exchanged tickets.
pub async fn is_paid_in_cash(app: &App, handle: &ShowHandle, id: ReservationId) -> bool {
    let sources: Vec<Source> = handle.read(|show| {
        let Some(reservation) = show.reservations.get(&id) else { return Vec::new() };
        show.claimed_payments(&reservation).filter_map(|payment| source_of(show, payment.id)).collect()
    });
    is_at_counter(app, sources).await
}

/// Money that counts for a shift, or may.
#[derive(Clone, Copy)]
enum Source {
    Cash,
    Terminal,
    /// The value of this reservation's exchanged tickets. Its refund goes to the payments of that reservation.
    Exchanged(ReservationId),
}

impl Source {
    fn of(method: Method) -> Option<Self> {
        method.is_at_counter().then_some(if method.facts().is_cash { Self::Cash } else { Self::Terminal })
    }
}

fn moved_by(show: &Show, event: &Event) -> Option<Source> {
    if let Event::PaymentStarted { method, amount, .. } = event {
        return Source::of(*method).filter(|_| *amount > 0);
    }
    if let Event::RefundedManually { payment, cash, .. }
    | Event::HandoutReversed { payment, handout: Handout { cash, .. }, .. } = event
    {
        let terminal = || source_of(show, *payment).filter(|source| matches!(source, Source::Terminal));
        return cash.map(|_| Source::Cash).or_else(terminal);
    }
    source_of(show, event.facts().refunded_payment()?)
}

fn source_of(show: &Show, id: PaymentId) -> Option<Source> {
    let payment = show.payments.get(&id)?;
    match payment.method.facts().settler {
        Settler::Provider | Settler::Counter | Settler::Book => Source::of(payment.method),
        Settler::OldShow => {
            let reservation = show.reservation_of(&payment);
            show.trade_in(&reservation).map(|trade_in| Source::Exchanged(trade_in.reservation))
        }
    }
}

/// Follows exchanges back to the original payments. Each step leads to an older reservation, so the loop ends.
async fn is_at_counter(app: &App, mut sources: Vec<Source>) -> bool {
    while let Some(source) = sources.pop() {
        let Source::Exchanged(old) = source else { return true };
        // The counter must continue to work while the old show is led elsewhere, or has no leader.
        let Ok(handle) = app.engine.leaders.get(old.show()).await else { continue };
        let earlier: Vec<Source> = handle.read(|show| {
            let Some(reservation) = show.reservations.get(&old) else { return Vec::new() };
            let transferred = show.claimed_payments(&reservation).filter(|payment| payment.transferred() > 0);
            transferred.filter_map(|payment| source_of(show, payment.id)).collect()
        });
        sources.extend(earlier);
    }
    false
}

/// Read the caller's till
///
/// Whether the cinema accepts cash, and the caller's open shift.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/till", tag = "shifts", operation_id = "get_till",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "The till", body = Till))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<CinemaId>,
) -> Result<Json<Till>, Problem> {
    Ok(Json(get(&app, id, authorized.user()).await?))
}

/// Set up a cinema's tills
///
/// Applies to all tills of the cinema. Open shifts stay open. Absent limits stay unchanged.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/till", tag = "shifts", operation_id = "set_till",
    params(("id" = CinemaId, Path)),
    request_body = TillSettings,
    responses(
        (status = 200, description = "The caller's till", body = Till),
        (status = 409, description = "`upgrade-not-finished`", body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
pub(super) async fn change(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(id): Path<CinemaId>,
    Json(TillSettings { cash, max_gift_card, lock_after_min }): Json<TillSettings>,
) -> Result<Json<Till>, Problem> {
    let user = authorized.user();
    let home = records::home_of(&app, id.home_tag(), "cinema")?;
    let line = |action| Line::new(&home, user, origin.address_text(), action, id.to_string());
    let decide = || async {
        let before = get(&app, id, user).await?;
        let mut change = Change::default();
        if before.cash != cash {
            let line =
                line("till.update").before(json!({ "cash": before.cash })).after(json!({ "cash": cash }));
            change = change.put(TillRecord { cash }).audit(line);
        }
        let old = TillLimits { max_gift_card: before.max_gift_card, lock_after_min: before.lock_after_min };
        let new = old.changed(max_gift_card, lock_after_min)?;
        if new != old {
            app.require_version(limits::VERSION)?;
            change = change.put(new).audit(line("till.limits").before(json!(old)).after(json!(new)));
        }
        Ok((
            change,
            Till { cash, max_gift_card: new.max_gift_card, lock_after_min: new.lock_after_min, ..before },
        ))
    };
    Ok(Json(records::change(&app, id, decide).await?))
}
