//! Imports outstanding gift cards. A card is recognised by its code.

mod columns;
mod ending;
mod read;

use common::{Currency, Money, Problem, clock};
use domain::gift_book::CardImport;
use jiff::tz::TimeZone;
use tables::{Balances, Change, Outcome, Report, Row, RowReport};

pub(super) use self::columns::{FIELDS, LAYOUTS};
use self::read::Card;
use super::http::Import;
use super::status::LeftOut;
use crate::runtime::app::App;
use crate::sales::gift_codes::imported::{self, ListedCard};

pub(super) const MAX_ROWS: usize = 20_000;

/// Shorter codes count as easy to guess.
const SAFE_CHARS: usize = 10;

pub(super) async fn import(app: &App, import: &mut Import, rows: &[Row]) -> Result<Vec<RowReport>, Problem> {
    let cinema = &import.cinema;
    let today = clock::now().to_zoned(TimeZone::get(&cinema.time_zone).map_err(Problem::internal)?).date();
    let currency = cinema.currency;
    let (mut results, cards) = read::all(rows, currency, today, &mut import.report);
    if is_guessable(&cards) {
        import.report.warn("these codes are short or similar, so strangers can guess them; add a column with PINs if the cards have any");
    }
    let listed: Vec<&ListedCard> = cards.iter().map(|card| &card.listed).collect();
    let (compared, mut wanted) = (imported::compare(app, cinema, &listed).await?, Vec::new());
    for (card, compared) in cards.iter().zip(compared) {
        let is_wanted = if card.is_void {
            ending::end(app, import, card, compared, &mut results[card.at]).await?
        } else if compared == Some(CardImport::Corrects { was: 0 })
            && card.listed.balance > 0
            && let Err(left_out) = ending::require_refill(&results[card.at], &mut import.report)
        {
            left_out.mark(&mut results[card.at]);
            false
        } else {
            tell(&mut results[card.at], &card.listed, compared, currency);
            matches!(compared, Some(CardImport::New | CardImport::Corrects { .. }))
        };
        if is_wanted {
            wanted.push((card.at, &card.listed));
        }
    }
    let cinema = &import.cinema;
    if let Some(caller) = import.caller.as_ref().filter(|_| !wanted.is_empty()) {
        let listed: Vec<&ListedCard> = wanted.iter().map(|(_, card)| *card).collect();
        for ((at, card), now) in wanted.iter().zip(imported::import(app, cinema, &listed, caller).await?) {
            match now {
                CardImport::Same => {}
                CardImport::InUse { .. } | CardImport::Ambiguous => {
                    tell(&mut results[*at], card, Some(now), cinema.currency)
                }
                _ => LeftOut::refused(
                    "not-possible",
                    "the card changed during the import; import the file again",
                )
                .mark(&mut results[*at]),
            }
        }
    }
    wanted.retain(|(at, card)| card.balance > 0 && results[*at].outcome != Outcome::Rejected);
    let balances: Vec<i64> = wanted.iter().map(|(_, card)| card.balance).collect();
    sum_up(&balances, currency, &mut import.report);
    Ok(results)
}

fn sum_up(balances: &[i64], currency: Currency, report: &mut Report) {
    /// In these currencies, few cards have 500.00 or more.
    const LARGE_UNITS: [&str; 8] = ["EUR", "USD", "GBP", "CHF", "CAD", "AUD", "NZD", "SGD"];
    let Some(&largest) = balances.iter().max() else { return };
    let (cards, sum) = (balances.len(), Money::new(balances.iter().sum(), currency));
    report.balances = Some(Balances { cards, sum, largest: Money::new(largest, currency) });
    let are_large = balances.iter().filter(|balance| **balance >= 50_000).count() * 2 > cards;
    if are_large
        && LARGE_UNITS.contains(&currency.as_str())
        && balances.iter().all(|balance| balance % 100 == 0)
    {
        report.warn(
            "most balances are very large; if they are cents, add \"(cents)\" to the name of their column",
        );
    }
}

fn money(amount: i64, currency: Currency) -> String {
    format!("{} {currency}", Money::new(amount, currency).decimal())
}

/// Whether a code without a PIN is short, or differs from another only in its last few characters.
fn is_guessable(cards: &[Card]) -> bool {
    let has_no_pin = |card: &&ListedCard| card.typed == card.code;
    let mut codes: Vec<&str> = cards
        .iter()
        .filter(|card| !card.is_void)
        .map(|card| &card.listed)
        .filter(has_no_pin)
        .map(|card| card.code.as_str())
        .collect();
    codes.sort_unstable();
    let shared = |a: &str, b: &str| a.chars().zip(b.chars()).take_while(|(a, b)| a == b).count();
    codes.iter().any(|code| code.chars().count() < SAFE_CHARS)
        || codes.windows(2).any(|pair| pair[0].chars().count() - shared(pair[0], pair[1]) <= 3)
}

/// `compared` is `None` for a card of another cinema.
fn tell(result: &mut RowReport, card: &ListedCard, compared: Option<CardImport>, currency: Currency) {
    let money = |amount| money(amount, currency);
    let left_out = match compared {
        Some(CardImport::New) => return,
        Some(CardImport::Same) => return result.outcome = Outcome::Unchanged,
        Some(CardImport::Corrects { was }) => {
            result.outcome = Outcome::Updated;
            return result.changes.push(if was == card.balance {
                Change { field: "pin".into(), from: None, to: None }
            } else {
                Change { field: "balance".into(), from: Some(money(was)), to: Some(money(card.balance)) }
            });
        }
        Some(CardImport::Empty) => LeftOut::skipped("no-balance", "it has no balance"),
        Some(CardImport::InUse { imported, left }) => LeftOut::refused(
            "card-in-use",
            format!(
                "it was imported with {}, and used or blocked here since; it keeps {}",
                money(imported),
                money(left)
            ),
        ),
        Some(CardImport::Ambiguous) => {
            LeftOut::refused("repeated-code", "another card has the same code and PIN")
        }
        None => LeftOut::refused(
            "card-of-other-cinema",
            "another cinema of the company has imported this code, which pays here too",
        ),
    };
    left_out.mark(result);
}
