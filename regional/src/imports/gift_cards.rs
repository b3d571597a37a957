//! Imports outstanding gift cards. A card is recognised by its code.

use std::collections::{HashMap, HashSet};

use common::text::shortened;
use common::{Currency, Money, Problem, clock};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use show::imports::CardImport;
use tables::{Change, Field, Outcome, Question, Refusal, Report, Row, RowReport};

use super::cells::{Codes, cell, quoted};
use super::http::Import;
use super::status::{self, LeftOut};
use crate::app::App;
use crate::gift_codes::imported::{self, ListedCard, OldCode};

pub(super) const MAX_ROWS: usize = 20_000;

pub(super) const FIELDS: &[Field] = &[
    Field::text(
        "code",
        &[
            "gift_card_code",
            "card_code",
            "voucher_code",
            "gutscheincode",
            "card_number",
            "gift_card_number",
            "card_no",
            "voucher_number",
            "gutscheinnummer",
            "gutschein_nr",
            "kartennummer",
            "barcode",
            "gift_card",
            "card",
            "voucher",
            "gutschein",
            "number",
            "nummer",
        ],
    )
    .required(),
    Field::amount(
        "balance",
        &[
            "current_balance",
            "remaining_balance",
            "remaining",
            "remaining_value",
            "remaining_amount",
            "outstanding",
            "restguthaben",
            "restwert",
            "restbetrag",
            "guthaben",
            "saldo",
            "value",
            "amount",
            "wert",
            "betrag",
        ],
    )
    .required(),
    Field::amount("used", &["used_amount", "amount_used", "redeemed", "spent", "eingelost", "verbraucht"]),
    Field::text("pin", &["pin_code", "security_code", "sicherheitscode"]),
    Field::text("currency", &["wahrung", "waehrung"]),
    Field::date(
        "expires",
        &[
            "expiry",
            "expiry_date",
            "expires_at",
            "expiration_date",
            "valid_until",
            "gultig_bis",
            "gueltig_bis",
            "ablaufdatum",
        ],
    ),
    status::FIELD,
];

/// Shorter codes count as easy to guess.
const SAFE_CHARS: usize = 10;

pub(super) async fn import(app: &App, import: &mut Import, rows: &[Row]) -> Result<Vec<RowReport>, Problem> {
    let cinema = &import.cinema;
    let today = clock::now().to_zoned(TimeZone::get(&cinema.time_zone).map_err(Problem::internal)?).date();
    let (mut results, cards) = read_all(rows, cinema.currency, today, &mut import.report);
    let listed: Vec<&ListedCard> = cards.iter().map(|(_, card)| card).collect();
    let mut wanted = Vec::new();
    for ((at, card), compared) in cards.iter().zip(imported::compare(app, cinema, &listed).await?) {
        tell(&mut results[*at], card, compared, cinema.currency);
        if matches!(compared, Some(CardImport::New | CardImport::Corrects { .. })) {
            wanted.push((*at, card));
        }
    }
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
    Ok(results)
}

fn money(amount: i64, currency: Currency) -> String {
    format!("{} {currency}", Money::new(amount, currency).decimal())
}

/// The result of each row, and the cards with the index of their result.
fn read_all(
    rows: &[Row],
    currency: Currency,
    today: Date,
    report: &mut Report,
) -> (Vec<RowReport>, Vec<(usize, ListedCard)>) {
    let pins = || rows.iter().filter_map(|row| row.code("pin").ok().flatten()).filter(|pin| is_number(pin));
    let pin_digits = usual_digits(&pins().collect::<Vec<_>>());
    if rows.iter().any(|row| matches!(row.date("expires"), Ok(Some(last)) if last >= today)) {
        report.warn("gift cards do not expire here, so the dates of expiry are not kept");
    }
    let codes = Codes::of(rows, "code");
    let (mut results, mut cards) = (Vec::with_capacity(rows.len()), Vec::new());
    for row in rows {
        let title = Some(shortened(cell(row, "code"), 80)).filter(|code| !code.is_empty());
        let mut result = RowReport::new(row.line, Outcome::Created, title);
        match read(row, &codes, currency, today, pin_digits, report) {
            Ok(card) => {
                result.title = result.title.map(|code| format!("{code}: {}", money(card.balance, currency)));
                cards.push((results.len(), card));
            }
            Err(left_out) => left_out.mark(&mut result),
        }
        results.push(result);
    }
    drop_repeated(&mut cards, &mut results);
    if is_guessable(&cards) {
        report.warn("these codes are short or similar, so strangers can guess them; add a column with PINs if the cards have any");
    }
    (results, cards)
}

/// Beside a used amount, the other one is either what is left or what the card had at first.
fn left_of(stated: i64, currency: Currency, row: &Row, report: &mut Report) -> Result<i64, Refusal> {
    let Some(used) = row.amount("used", currency)?.filter(|used| *used != 0) else { return Ok(stated) };
    let written = cell(row, "balance");
    let text = format!("A card was partly used. Is {} what is left?", quoted(written));
    let question = Question::new("used-card", "all", row.line, written, text)
        .choice("is-left", "yes")
        .choice("less-used", "no, subtract what was used");
    Ok(if report.ask(question)? == "less-used" {
        stated.saturating_sub(used.saturating_abs())
    } else {
        stated
    })
}

/// A spreadsheet may have dropped its leading zeros, or older cards may have shorter PINs.
fn short_pin(pin: &str, digits: usize, line: u64, report: &mut Report) -> Result<String, Refusal> {
    let filled = "0".repeat(digits - pin.len()) + pin;
    let text = format!("The PIN {pin} is shorter than most. What is printed on the card?");
    let question = Question::new("short-pin", pin.len(), line, pin, text)
        .choice("with-zeros", filled.as_str())
        .choice("as-written", pin);
    Ok(if report.ask(question)? == "with-zeros" { filled } else { pin.to_owned() })
}

/// The length of most PINs. 0 if the file has kept its leading zeros.
fn usual_digits(pins: &[&str]) -> usize {
    if pins.iter().any(|pin| pin.len() > 1 && pin.starts_with('0')) {
        return 0;
    }
    let mut counts = std::collections::BTreeMap::<usize, usize>::new();
    pins.iter().for_each(|pin| *counts.entry(pin.len()).or_default() += 1);
    counts.into_iter().max_by_key(|&(digits, count)| (count, digits)).map_or(0, |(digits, _)| digits)
}

fn is_number(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

fn read(
    row: &Row,
    codes: &Codes,
    currency: Currency,
    today: Date,
    pin_digits: usize,
    report: &mut Report,
) -> Result<ListedCard, LeftOut> {
    status::require_valid(row)?;
    let missing = |what: &str| LeftOut::refused("missing-value", format!("the {what} is missing"));
    let invalid = || {
        let reason = format!(
            "a code with its PIN must have 1 to {} letters and digits, and not only zeros",
            OldCode::MAX_CHARS
        );
        LeftOut::refused("invalid-value", reason)
    };
    let written = codes.read(row)?;
    let code = OldCode::parse(written).ok_or_else(invalid)?;
    let typed = match row.code("pin")? {
        Some(pin) if is_number(pin) && pin.len() < pin_digits => {
            OldCode::parse(&format!("{written}{}", short_pin(pin, pin_digits, row.line, report)?))
        }
        Some(pin) => OldCode::parse(&format!("{written}{pin}")),
        None => Some(code.clone()),
    };
    let stated = cell(row, "currency");
    if is_other_currency(stated, currency) {
        let reason = format!("its currency is {}, but the cinema's is {currency}", quoted(stated));
        return Err(LeftOut::refused("other-currency", reason));
    }
    let balance = row.amount("balance", currency)?.ok_or_else(|| missing("balance"))?;
    let balance = left_of(balance, currency, row, report)?;
    if !(0..=currency.highest_price()).contains(&balance) {
        let reason =
            format!("the balance must be between 0 and {}", money(currency.highest_price(), currency));
        return Err(LeftOut::refused("invalid-value", reason));
    }
    if let Some(last) = row.date("expires")?.filter(|last| *last < today) {
        return Err(LeftOut::skipped(
            "expired",
            format!("it expired on {last}; ignore that column to import it all the same"),
        ));
    }
    Ok(ListedCard { code, typed: typed.ok_or_else(invalid)?, balance })
}

fn is_other_currency(stated: &str, currency: Currency) -> bool {
    match stated {
        "€" => currency.as_str() != "EUR",
        "£" => currency.as_str() != "GBP",
        "$" => ["EUR", "GBP", "CHF", "JPY"].contains(&currency.as_str()),
        _ => {
            stated.len() == 3
                && stated.bytes().all(|b| b.is_ascii_alphabetic())
                && !stated.eq_ignore_ascii_case(currency.as_str())
        }
    }
}

/// Of equal rows the first counts. Rows with one code that differ are all refused, because any may be the right one.
fn drop_repeated(cards: &mut Vec<(usize, ListedCard)>, results: &mut [RowReport]) {
    let (mut first, mut disputed) = (HashMap::<OldCode, (u64, OldCode, i64)>::new(), HashSet::new());
    for (at, card) in cards.iter() {
        let known = first
            .entry(card.code.clone())
            .or_insert_with(|| (results[*at].line, card.typed.clone(), card.balance));
        if (&known.1, known.2) != (&card.typed, card.balance) {
            disputed.insert(card.code.clone());
        }
    }
    cards.retain(|(at, card)| {
        let (result, line) = (&mut results[*at], first[&card.code].0);
        if disputed.contains(&card.code) {
            LeftOut::refused("repeated-code", "the file lists this code with different balances or PINs")
                .mark(result);
        } else if line != result.line {
            LeftOut::skipped("repeated-row", format!("line {line} has the same card")).mark(result);
        }
        result.outcome == Outcome::Created
    });
}

/// Whether a code without a PIN is short, or differs from another only in its last few characters.
fn is_guessable(cards: &[(usize, ListedCard)]) -> bool {
    let has_no_pin = |card: &&ListedCard| card.typed == card.code;
    let mut codes: Vec<&str> =
        cards.iter().map(|(_, card)| card).filter(has_no_pin).map(|card| card.code.as_str()).collect();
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_long_pin_changes_no_other() {
        assert_eq!(usual_digits(&["8352", "1177", "815", "123456"]), 4);
        assert_eq!(usual_digits(&["815", "0815", "123456", "654321"]), 0);
    }
}
