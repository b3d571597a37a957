//! Reads gift cards from rows. Pure.

use std::collections::HashMap;

use common::Currency;
use common::text::shortened;
use jiff::civil::Date;
use tables::{Expiry, Outcome, Question, Refusal, Report, Row, RowReport, Statuses, Tier, Vocabulary};

use super::money;
use crate::back_office::imports::cells::{Codes, cell, incomplete, is_masked, quoted};
use crate::back_office::imports::status::{self, LeftOut};
use crate::sales::gift_codes::imported::{ListedCard, OldCode};

/// Such a column ends a card that is listed with its first value. Beside a balance, it may mean only a part.
const REDEEMED: &str =
    "redeemed redemption used spent claimed eingelost eingeloest einlosung einlosedatum verbraucht";
const WORDS: Vocabulary = Vocabulary {
    valid: "partial partlyused",
    void: "spent depleted exhausted usedup redemption redeem verbraucht aufgebraucht verfallen einlosung",
    flags: REDEEMED,
};

pub struct Card {
    /// The index of its row and of its result.
    pub at: usize,
    pub listed: ListedCard,
    /// Its balance is then 0, and its result says why.
    pub is_void: bool,
}

struct Reader {
    codes: Codes,
    statuses: Statuses,
    currency: Currency,
    today: Date,
    pin_digits: usize,
    /// The column of the balance is named like `Value`, so it may be the first value, or one of many movements.
    is_vague: bool,
}

/// The result of each row, and the cards.
pub fn all(
    rows: &[Row],
    currency: Currency,
    today: Date,
    report: &mut Report,
) -> (Vec<RowReport>, Vec<Card>) {
    let pins = rows.iter().filter_map(|row| row.code("pin").ok().flatten()).filter(|pin| is_number(pin));
    let pin_digits = usual_digits(&pins.collect::<Vec<_>>());
    let tier = rows.first().and_then(|row| row.tier("balance"));
    let has_used_amounts = rows.iter().any(|row| matches!(row.amount("used", currency), Ok(Some(_))));
    let has_first_values =
        report.columns.iter().any(|column| column.field.is_none() && tables::is_first_value(&column.name));
    let statuses = match tier {
        _ if has_used_amounts || has_first_values || tier == Some(Tier::Specific) => {
            Statuses::of(rows, &Vocabulary { flags: "", ..WORDS }, report)
        }
        Some(Tier::Vague) => Statuses::of(rows, &WORDS, report),
        _ => Statuses::of(rows, &WORDS, report).doubting(REDEEMED),
    };
    let is_vague = tier.is_none_or(|tier| tier == Tier::Vague);
    let reader = Reader { codes: Codes::of(rows, "code"), statuses, currency, today, pin_digits, is_vague };
    let (mut results, mut cards, mut aside) = (Vec::with_capacity(rows.len()), Vec::new(), report.aside());
    for (at, row) in rows.iter().enumerate() {
        let title = Some(shortened(cell(row, "code"), 80)).filter(|code| !code.is_empty());
        let mut result = RowReport::new(row.line, Outcome::Created, title);
        match reader.balance(row, report, &mut aside).and_then(|balance| reader.card(row, balance, report)) {
            Ok(listed) => {
                result.title =
                    result.title.map(|code| format!("{code}: {}", money(listed.balance, currency)));
                cards.push(Card { at, listed, is_void: false });
            }
            Err(left_out) => left_out.mark(&mut result),
        }
        if result.outcome == Outcome::Skipped
            && let Ok(code) = reader.code(row)
        {
            // The code alone finds the card.
            let without_pin = ListedCard { typed: code.clone(), code, balance: 0 };
            cards.push(Card {
                at,
                listed: reader.card(row, 0, &mut aside).unwrap_or(without_pin),
                is_void: true,
            });
        }
        results.push(result);
    }
    reader.drop_repeated(rows, &mut cards, &mut results);
    (results, cards)
}

fn invalid_code() -> LeftOut {
    let most = OldCode::MAX_CHARS;
    let reason = format!("a code with its PIN must have 1 to {most} letters and digits, and not only zeros");
    LeftOut::refused("invalid-value", reason)
}

impl Reader {
    fn code(&self, row: &Row) -> Result<OldCode, LeftOut> {
        OldCode::parse(self.codes.read(row)?).ok_or_else(invalid_code)
    }

    fn card(&self, row: &Row, balance: i64, report: &mut Report) -> Result<ListedCard, LeftOut> {
        let (code, written) = (self.code(row)?, self.codes.read(row)?);
        let pin = match row.code("pin")? {
            Some(pin) if is_masked(pin) => return Err(incomplete("PIN").into()),
            Some(pin) if is_number(pin) && pin.len() < self.pin_digits => {
                short_pin(pin, self.pin_digits, row.line, report)?
            }
            pin => pin.unwrap_or_default().to_owned(),
        };
        Ok(ListedCard {
            code,
            typed: OldCode::parse(&format!("{written}{pin}")).ok_or_else(invalid_code)?,
            balance,
        })
    }

    /// A void row is skipped. `aside` takes the questions about empty cards, which no answer would change.
    fn balance(&self, row: &Row, report: &mut Report, aside: &mut Report) -> Result<i64, LeftOut> {
        let (currency, stated) = (self.currency, row.amount("balance", self.currency));
        let is_empty = matches!(stated, Ok(Some(..=0)));
        match status::require_valid(&self.statuses, row, if is_empty { aside } else { &mut *report }) {
            Err(LeftOut::Refused(_)) if is_empty => {}
            valid => valid?,
        }
        if stated == Ok(Some(0)) {
            return Ok(0);
        }
        self.code(row)?;
        let written = cell(row, "currency");
        if is_other_currency(written, currency) {
            let reason = format!("its currency is {}, but the cinema's is {currency}", quoted(written));
            return Err(LeftOut::refused("other-currency", reason));
        }
        let stated = stated?.ok_or_else(|| LeftOut::refused("missing-value", "the balance is missing"))?;
        let balance = self.left_of(stated, row, report)?;
        if !(0..=currency.highest_price()).contains(&balance) {
            let reason =
                format!("the balance must be between 0 and {}", money(currency.highest_price(), currency));
            return Err(LeftOut::refused("invalid-value", reason));
        }
        match row.expiry("expires", self.today, report)? {
            Expiry::Never => {}
            Expiry::Ahead => {
                report.warn("gift cards do not expire here, so the dates of expiry are not kept")
            }
            Expiry::Passed(last) => return Err(LeftOut::skipped("expired", format!("it expired on {last}"))),
        }
        Ok(balance)
    }

    /// Beside a used amount, a yes or a date, the other amount is either what is left or what the card had at first.
    fn left_of(&self, stated: i64, row: &Row, report: &mut Report) -> Result<i64, LeftOut> {
        if row.tier("used") == Some(Tier::Vague) && !self.is_vague {
            return Ok(stated);
        }
        let is_date = || tables::may_have_expired(&cell(row, "used").to_lowercase(), Date::MAX);
        let used = match (row.amount("used", self.currency), row.flag("used")) {
            (Ok(None | Some(0)), _) | (_, Ok(Some(false))) => return Ok(stated),
            (Ok(amount), _) => amount,
            (Err(_), flag) if flag.is_ok() || is_date() => None,
            (Err(why), _) => return Err(why.into()),
        };
        let used_up = || {
            let (name, value) = (quoted(row.column_name("used")), quoted(cell(row, "used")));
            Err(LeftOut::skipped("not-valid", format!("its {name} is {value}")))
        };
        if used.is_none() && row.tier("balance") == Some(Tier::Vague) {
            return used_up();
        }
        let written = cell(row, "balance");
        let text = format!("A card was used. Is {} what is left?", quoted(written));
        let key = if used.is_some() { "all" } else { "marked" };
        let mut question = Question::new("used-card", key, row.line, written, text).choice("is-left", "yes");
        if used.is_some() {
            question = question.choice("less-used", "no, subtract what was used");
        }
        match report.ask(question.choice("used-up", "no, nothing is left"))?.as_str() {
            "less-used" => Ok(stated.saturating_sub(used.unwrap_or_default().saturating_abs())),
            "used-up" => used_up(),
            _ => Ok(stated),
        }
    }

    /// Of equal rows the first counts. Rows with one code that differ are all refused: any may be the right one, or they are
    /// a card's movements.
    fn drop_repeated(&self, rows: &[Row], cards: &mut Vec<Card>, results: &mut [RowReport]) {
        let read: HashMap<usize, &Card> = cards.iter().map(|card| (card.at, card)).collect();
        let agree = |a: usize, b: usize| {
            let (Some(one), Some(other)) = (read.get(&a), read.get(&b)) else { return false };
            (one.is_void && other.is_void)
                || ((&one.listed.typed, one.listed.balance) == (&other.listed.typed, other.listed.balance)
                    && (!self.is_vague || rows[a].has_same_rest(&rows[b])))
        };
        // By code: its first row, and whether another contradicts it.
        let mut listed = HashMap::<OldCode, (usize, bool)>::new();
        for (at, row) in rows.iter().enumerate() {
            let Ok(code) = self.code(row) else { continue };
            let (first, is_disputed) = listed.entry(code).or_insert((at, false));
            *is_disputed |= *first != at && !agree(*first, at);
        }
        cards.retain(|card| {
            let (first, is_disputed) = listed[&card.listed.code];
            if is_disputed {
                let reason =
                    "the file has different rows for this code; list each card once, with what is left on it";
                LeftOut::refused("repeated-code", reason).mark(&mut results[card.at]);
            } else if first != card.at {
                let reason = format!("line {} has the same card", rows[first].line);
                LeftOut::skipped("repeated-row", reason).mark(&mut results[card.at]);
            }
            !is_disputed && first == card.at
        });
    }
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

fn is_other_currency(stated: &str, currency: Currency) -> bool {
    match stated.to_lowercase().trim_end_matches('s').rsplit(' ').next().unwrap_or_default() {
        "€" | "euro" => currency.as_str() != "EUR",
        "£" | "sterling" => currency.as_str() != "GBP",
        "$" | "us$" | "dollar" => ["EUR", "GBP", "CHF", "JPY"].contains(&currency.as_str()),
        _ => {
            stated.len() == 3
                && stated.bytes().all(|b| b.is_ascii_alphabetic())
                && !stated.eq_ignore_ascii_case(currency.as_str())
        }
    }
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
