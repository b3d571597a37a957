//! Begins a basket, and makes its steps until it is sold or undone.

use std::collections::BTreeSet;

use common::{BasketId, GiftCodeId, Problem, clock};
use domain::baskets::{Basket, Intent, Status};
use domain::gift_book::{BookCommand, Issue};
use domain::work::BasketStep;
use domain::{CashFlow, DayCommand, Method, Refusal};

use http::StatusCode;
use jiff::{SignedDuration, Timestamp};

use super::order::BasketOrder;
use super::quote::{Cashier, Quoted, quote};
use crate::runtime::app::App;
use crate::runtime::forward::problem;
use crate::runtime::sagas::baskets::{Execute, Executed, Found, Selection, settle};
use crate::sales::business_day::BusinessDay;
use crate::sales::gift_codes::{Code, open_book};
use crate::sales::till::check_cash;

/// How long a repeated sale gets codes for its gift cards. Later, the cards are the customer's alone.
const CODES_FOR: SignedDuration = SignedDuration::from_hours(1);

/// The sold basket, and the codes of its new gift cards.
pub async fn sell(
    app: &App,
    cashier: &Cashier,
    day: &BusinessDay,
    id: BasketId,
    order: &BasketOrder,
) -> Result<(Basket, Vec<Code>), Problem> {
    let mut found = find(app, day, id).await?;
    let mut codes = Vec::new();
    let basket = match found.baskets.pop() {
        Some(basket) => basket,
        None if day.is_out_of_reach() => return Err(outdated()),
        None => {
            let command = match prepare(app, cashier, day, id, order, &found.sold_out).await {
                Ok(Quoted { mut intent, terms, .. }) => {
                    for card in &mut intent.cards {
                        let code = Code::generate(card.id.book());
                        card.digest = code.digest(card.id.book());
                        codes.push(code);
                    }
                    DayCommand::Begin { intent, terms }
                }
                Err(problem) if is_final(&problem) => {
                    DayCommand::Refuse { basket: id, failure: problem.into() }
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
    let basket = settle(app, cashier.address_text(), basket).await?;
    let Some(intent) = basket.intent.as_ref().filter(|_| basket.status == Status::Committed) else {
        let abandoned = || Problem::conflict("basket-not-sold", "the sale was abandoned, or took too long");
        return Err(basket.failure.map_or_else(abandoned, |failure| problem(app, failure)));
    };
    let has_codes = codes
        .first()
        .zip(intent.cards.first())
        .is_some_and(|(code, card)| code.digest(card.id.book()) == card.digest);
    if !has_codes {
        codes = further_codes(app, cashier, intent, basket.at).await?;
    }
    Ok((basket, codes))
}

/// Decides against a basket, unless it is decided.
pub async fn abandon(
    app: &App,
    cashier: &Cashier,
    day: &BusinessDay,
    id: BasketId,
) -> Result<Basket, Problem> {
    if find(app, day, id).await?.baskets.is_empty() && day.is_out_of_reach() {
        return Ok(Basket::refused(id, clock::now()));
    }
    let basket = decide(app, id, DayCommand::Abort { basket: id, failure: None }).await?;
    settle(app, cashier.address_text(), basket).await
}

async fn find(app: &App, day: &BusinessDay, id: BasketId) -> Result<Found, Problem> {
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
    day: &BusinessDay,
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
pub(super) async fn decide(app: &App, id: BasketId, command: DayCommand) -> Result<Basket, Problem> {
    let step = BasketStep::new(id.day(), command, None);
    let Executed { failure, basket } = Execute { step, basket: Some(id), from: None }.send(app).await?;
    basket.ok_or_else(|| problem(app, failure.unwrap_or_default()))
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
        let book = card.id.book();
        let (id, code) = (GiftCodeId::new(book, clock::now(), rand::random()), Code::generate(book));
        let issue = Issue { id, digest: code.digest(book), ..card.issue(intent.currency) };
        let step =
            BasketStep { by: Some(cashier.id), ..BasketStep::of_book(book, BookCommand::Issue(issue)) };
        Execute { step, basket: None, from: cashier.address_text() }.send(app).await?;
        codes.push(code);
    }
    Ok(codes)
}
