//! Begins a basket, and makes its steps until it is sold or undone.

use std::collections::BTreeSet;

use common::{BasketId, CinemaId, GiftCodeId, Problem, ShowId, UserId, clock};
use domain::baskets::{Action, Basket, BasketCommand, Intent, Run, Status, Step};
use domain::book::{BookCommand, Issue};
use domain::{CashFlow, Method, Refusal};
use engine::leaders::LeaderError;
use futures::StreamExt;
use http::StatusCode;
use jiff::{SignedDuration, Timestamp};

use super::calls::{Execute, Executed, problem};
use super::day::{Day, Selection};
use super::order::BasketOrder;
use super::quote::{Cashier, Quoted, quote};
use crate::box_office::shifts::check_cash;
use crate::runtime::app::App;
use crate::sales::gift_codes::{Code, open_book};

/// How long a repeated sale gets codes for its gift cards. Later, the cards are the customer's alone.
const CODES_FOR: SignedDuration = SignedDuration::from_hours(1);
/// The reconciler continues this many baskets of a day in one pass, so that other shows do not wait for long.
const AT_ONCE: usize = 16;

/// The sold basket, and the codes of its new gift cards.
pub async fn sell(
    app: &App,
    cashier: &Cashier,
    day: &Day,
    id: BasketId,
    order: &BasketOrder,
) -> Result<(Basket, Vec<Code>), Problem> {
    let mut found = find(app, day, id).await?;
    let mut codes = Vec::new();
    let mut basket = match found.baskets.pop() {
        Some(basket) => basket,
        None if day.is_out_of_reach() => return Err(outdated()),
        None => {
            let command = match prepare(app, cashier, day, id, order, &found.sold_out).await {
                Ok(Quoted { mut intent, terms, .. }) => {
                    for card in &mut intent.cards {
                        let code = Code::generate(card.id.show());
                        card.digest = code.digest(card.id.show());
                        codes.push(code);
                    }
                    BasketCommand::Begin { intent, terms }
                }
                Err(problem) if is_final(&problem) => {
                    BasketCommand::Refuse { basket: id, failure: problem.into() }
                }
                Err(problem) => return Err(problem),
            };
            decide(app, id, command).await?
        }
    };
    let key = cashier.key(id, order)?;
    if basket.intent.as_ref().is_some_and(|intent| intent.request != key) {
        return Err(Refusal::KeyReused.into());
    }
    settle(app, cashier.address_text(), &mut basket).await?;
    let Some(intent) = basket.intent.as_ref().filter(|_| basket.status == Status::Committed) else {
        let abandoned = || Problem::conflict("basket-not-sold", "the sale was abandoned, or took too long");
        return Err(basket.failure.map_or_else(abandoned, |failure| problem(app, failure)));
    };
    let has_codes = codes
        .first()
        .zip(intent.cards.first())
        .is_some_and(|(code, card)| code.digest(card.id.show()) == card.digest);
    if !has_codes {
        codes = further_codes(app, cashier, intent, basket.at).await?;
    }
    Ok((basket, codes))
}

/// Decides against a basket, unless it is decided.
pub async fn abandon(app: &App, cashier: &Cashier, day: &Day, id: BasketId) -> Result<Basket, Problem> {
    if find(app, day, id).await?.baskets.is_empty() && day.is_out_of_reach() {
        return Ok(Basket::refused(id, clock::now()));
    }
    let mut basket = decide(app, id, BasketCommand::Abort { basket: id, failure: None }).await?;
    settle(app, cashier.address_text(), &mut basket).await?;
    Ok(basket)
}

async fn find(app: &App, day: &Day, id: BasketId) -> Result<super::day::Found, Problem> {
    if day.is_out_of_reach() {
        day.read(app, Selection::One(id)).await
    } else {
        day.open(app, Selection::One(id)).await
    }
}

fn outdated() -> Problem {
    Problem::conflict("basket-changed", "the quote is from another business day")
}

fn is_final(problem: &Problem) -> bool {
    problem.status.is_client_error()
        && ![StatusCode::TOO_MANY_REQUESTS, StatusCode::MISDIRECTED_REQUEST].contains(&problem.status)
}

/// Makes all checks that need no hold.
async fn prepare(
    app: &App,
    cashier: &Cashier,
    day: &Day,
    id: BasketId,
    order: &BasketOrder,
    sold_out: &BTreeSet<String>,
) -> Result<Quoted, Problem> {
    if !day.sells() {
        return Err(outdated());
    }
    let quoted = quote(app, cashier, day, id, order, sold_out).await?;
    let intent = &quoted.intent;
    if intent.tendered < intent.cash() {
        return Err(Problem::conflict("payment-mismatch", "the cash does not cover what is due"));
    }
    // Like a refund, the terminal needs a shift but is allowed where the cinema takes no cash.
    let flows = [(Method::Cash, CashFlow::In), (Method::Terminal, CashFlow::Out)];
    if let Some((_, flow)) = flows.into_iter().find(|(method, _)| intent.paid_by(*method) > 0) {
        check_cash(app, day.cinema.id, Some(cashier.id), flow).await?;
    }
    if !intent.cards.is_empty() {
        open_book(app, &day.cinema).await?;
    }
    Ok(quoted)
}

/// Sends a command to the basket's day, after which the day has the basket.
pub(super) async fn decide(app: &App, id: BasketId, command: BasketCommand) -> Result<Basket, Problem> {
    let step = Step::new(id.show(), command, None);
    let Executed { failure, basket } = Execute { step, basket: Some(id), from: None }.send(app).await?;
    basket.ok_or_else(|| problem(app, failure.unwrap_or_default()))
}

/// Succeeds if the cashier can be told the outcome. The reconciler may still have to release an aborted basket.
async fn settle(app: &App, from: Option<String>, basket: &mut Basket) -> Result<(), Problem> {
    drive(app, basket, from, clock::now).await;
    if basket.is_finished || basket.status == Status::Aborted {
        return Ok(());
    }
    Err(Problem::unavailable("basket-pending", "the sale is under way; repeat the request", 1))
}

/// Makes as many steps as are possible now.
async fn drive(app: &App, basket: &mut Basket, from: Option<String>, now: impl Fn() -> Timestamp) {
    let (id, mut run, mut silent) = (basket.id, Run::default(), Vec::new());
    while let Some(step) = run.next(basket, now()) {
        let (journal, is_own) = (step.journal, step.journal == id.show());
        if silent.contains(&journal) {
            run.skip();
            continue;
        }
        let executed = match (Execute { step, basket: Some(id), from: from.clone() }).send(app).await {
            Ok(executed) => executed,
            // A journal that is gone holds nothing.
            Err(LeaderError::NoShow | LeaderError::Archived)
                if basket.status == Status::Aborted && !is_own =>
            {
                Executed::default()
            }
            Err(why) => {
                tracing::warn!(basket = %id, %journal, %why, "cannot continue a basket now, will retry");
                if basket.status == Status::Begun {
                    return;
                }
                silent.push(journal);
                continue;
            }
        };
        if let Some(failure) = executed.failure.as_ref().filter(|_| basket.status != Status::Begun) {
            tracing::error!(basket = %id, why = failure.detail, "a journal refuses a decided basket");
        }
        run.advance(executed.failure);
        if let Some(newer) = executed.basket {
            *basket = newer;
        }
    }
}

/// Only the digests of the first codes are stored. All codes of a card share its balance.
async fn further_codes(
    app: &App,
    cashier: &Cashier,
    intent: &Intent,
    sold_at: Timestamp,
) -> Result<Vec<Code>, Problem> {
    let mut codes = Vec::new();
    if clock::now() >= sold_at + CODES_FOR {
        return Ok(codes);
    }
    for card in &intent.cards {
        let book = card.id.show();
        let (id, code) = (GiftCodeId::new(book, clock::now(), rand::random()), Code::generate(book));
        let issue = Issue { id, digest: code.digest(book), ..card.issue(intent.currency) };
        let step =
            Step { journal: book, action: Action::Book(BookCommand::Issue(issue)), by: Some(cashier.id) };
        Execute { step, basket: None, from: cashier.address_text() }.send(app).await?;
        codes.push(code);
    }
    Ok(codes)
}

/// Ends a cashier's open baskets before their shift is closed, because the cash for them is in the drawer.
pub async fn settle_of(app: &App, cinema: CinemaId, cashier: UserId) -> Result<(), Problem> {
    if app.view.version() < domain::versions::BASKETS {
        return Ok(());
    }
    let day = Day::today(app, cinema).await?;
    if app.view.show(day.id()).is_some() {
        for mut basket in day.read(app, Selection::Unfinished(cashier)).await?.baskets {
            settle(app, None, &mut basket).await?;
        }
    }
    Ok(())
}

/// The reconciler's step for a journal that it has looked at: continues the baskets that their requests have left.
pub async fn reconcile(app: &App, day: ShowId, now: Timestamp) {
    let Some(handle) = app.engine.leaders.get_if_led(day) else { return };
    let mut due: Vec<Basket> = handle
        .read(|day| day.baskets().unfinished().filter(|basket| basket.due_at() <= now).cloned().collect());
    // Baskets that are stuck must not keep the others from their turn.
    due.sort_by_cached_key(|_| rand::random::<u32>());
    due.truncate(AT_ONCE);
    let finish =
        |mut basket: Basket| async move { drive(app, &mut basket, None, || now.max(clock::now())).await };
    futures::stream::iter(due).for_each_concurrent(None, finish).await;
}
