//! Checks a sale or a refund against the settings of the cinema's till.

pub mod limits;

use common::version::NEWEST;
use common::{CinemaId, JournalId, PaymentId, Problem, ReservationId, UserId, clock};
use domain::{Aggregate, CashFlow, CommandRequest, Decision, Event, Handout, Method, Sales, Settler};
use engine::leaders::Handle;
use futures::future::BoxFuture;

pub use self::limits::GiftCardLimit;
use crate::catalogue::cinemas::till::CashMode;
use crate::runtime::app::App;
use crate::runtime::{records, sql};

struct Till {
    cash: CashMode,
    has_open_shift: bool,
}

/// `None` if the local tables have no setting, which allows everything.
async fn find(app: &App, cinema: CinemaId, cashier: Option<UserId>) -> Result<Option<Till>, Problem> {
    let select =
        "SELECT cash, EXISTS (SELECT FROM shifts WHERE cinema_id = $1 AND cashier = $2 AND closed_at IS NULL)
                    FROM tills WHERE cinema_id = $1";
    let row = app.query_opt(select, &[&cinema.0, &cashier.map(|cashier| cashier.0)]).await?;
    let Some(row) = row else { return Ok(None) };
    Ok(Some(Till { cash: sql::named(&row, "cash")?, has_open_shift: row.get(1) }))
}

pub fn cash_is_off() -> Problem {
    Problem::conflict("cash-not-accepted", "this cinema does not accept cash")
}

impl Till {
    fn allows(&self, flow: CashFlow) -> Result<(), Problem> {
        match self.cash {
            CashMode::Off if flow == CashFlow::In => Err(cash_is_off()),
            CashMode::Shifts if !self.has_open_shift => {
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
pub fn check_command<'a>(
    app: &'a App,
    journal: JournalId,
    request: &'a CommandRequest,
    flow: CashFlow,
) -> BoxFuture<'a, Result<(), Problem>> {
    Box::pin(async move {
        let moved = app.engine.leaders.journal(journal).await?.read(|state| {
            let sales = state.sales()?;
            let Decision::Do(events) = state.decide_request(request, clock::now(), NEWEST) else {
                return None;
            };
            Some((
                sales.heading.cinema,
                Vec::from_iter(events.iter().filter_map(|event| moved_by(sales, event))),
            ))
        });
        let Some((cinema, sources)) = moved else { return Ok(()) };
        // The card terminal needs a shift as cash does. Like a refund, it is allowed where the cinema takes no cash.
        let flow = if sources.iter().all(|source| matches!(source, Source::Terminal)) {
            CashFlow::Out
        } else {
            flow
        };
        if is_at_counter(app, sources).await {
            check_cash(app, cinema, request.by, flow).await
        } else {
            Ok(())
        }
    })
}

/// Whether cash or the card terminal paid for a part of the reservation, directly or through exchanged tickets.
pub async fn is_paid_in_cash(app: &App, handle: &Handle<Sales>, id: ReservationId) -> bool {
    let sources: Vec<Source> = handle.read(|sales| {
        let Some(reservation) = sales.reservations.get(&id) else { return Vec::new() };
        sales.claimed_payments(&reservation).filter_map(|payment| source_of(sales, payment.id)).collect()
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

fn moved_by(sales: &Sales, event: &Event) -> Option<Source> {
    if let Event::PaymentStarted { method, amount, .. } = event {
        return Source::of(*method).filter(|_| *amount > 0);
    }
    if let Event::RefundedManually { payment, cash, .. }
    | Event::HandoutReversed { payment, handout: Handout { cash, .. }, .. } = event
    {
        let terminal = || source_of(sales, *payment).filter(|source| matches!(source, Source::Terminal));
        return cash.map(|_| Source::Cash).or_else(terminal);
    }
    source_of(sales, event.facts().refunded_payment()?)
}

fn source_of(sales: &Sales, id: PaymentId) -> Option<Source> {
    let payment = sales.payments.get(&id)?;
    match payment.method.facts().settler {
        Settler::Provider | Settler::Counter | Settler::Book => Source::of(payment.method),
        Settler::OldShow => {
            let reservation = sales.reservation_of(&payment);
            sales.trade_in(&reservation).map(|trade_in| Source::Exchanged(trade_in.reservation))
        }
    }
}

/// Follows exchanges back to the original payments. Each step leads to an older reservation, so the loop ends.
async fn is_at_counter(app: &App, mut sources: Vec<Source>) -> bool {
    while let Some(source) = sources.pop() {
        let Source::Exchanged(old) = source else { return true };
        // The counter must continue to work while the old show is led elsewhere, or has no leader.
        let Ok(handle) = app.engine.leaders.get(old.journal()).await else { continue };
        let earlier: Vec<Source> = handle.read(|sales| {
            let Some(reservation) = sales.reservations.get(&old) else { return Vec::new() };
            let transferred =
                sales.claimed_payments(&reservation).filter(|payment| payment.transferred() > 0);
            transferred.filter_map(|payment| source_of(sales, payment.id)).collect()
        });
        sources.extend(earlier);
    }
    false
}
