//! Reads dates as people and spreadsheets write them. A date with several meanings needs the order of its column:
//! guessing it would store a wrong date silently. All texts are folded.

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

use jiff::Span;
use jiff::civil::Date;

use crate::numbers::whole;
use crate::times;

/// The numbers that spreadsheets store for the dates of 1927 to 2099. A lower one could be a year.
const SERIALS: RangeInclusive<i64> = 10_000..=73_050;

/// Spreadsheets read two-digit years below this as 20xx and others as 19xx. The limit is fixed, so that the same file
/// always results in the same dates.
const FIRST_YEAR_OF_1900S: i16 = 30;

/// The month names in English, German, French, Spanish, Italian, Portuguese and Dutch, without accents, and
/// abbreviations that are not their beginnings.
const MONTHS: [&str; 12] = [
    "january januar janner janvier enero gennaio janeiro januari",
    "february februar feber fevrier febrero febbraio fevereiro februari",
    "march marz mars marzo marco maart mrz mrt",
    "april avril abril aprile",
    "may mai mayo maggio maio mei",
    "june juni juin junio giugno junho",
    "july juli juillet julio luglio julho",
    "august aout agosto augustus",
    "september septembre septiembre settembre setembro",
    "october oktober octobre octubre ottobre outubro",
    "november novembre noviembre novembro",
    "december dezember decembre diciembre dicembre dezembro",
];

/// How a date of three numbers is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    Day,
    Month,
    Year,
}

impl Order {
    pub const ALL: [Self; 3] = [Self::Day, Self::Month, Self::Year];

    pub fn name(self) -> &'static str {
        match self {
            Self::Day => "day-first",
            Self::Month => "month-first",
            Self::Year => "year-first",
        }
    }
}

/// The date, or what is wrong with it. `order` decides between several meanings.
pub fn read(text: &str, order: Option<Order>) -> Result<Date, String> {
    let meanings = meanings(text);
    let mut dates: Vec<Date> = meanings.iter().map(|(_, date)| *date).collect();
    dates.sort();
    dates.dedup();
    match dates.as_slice() {
        [] => Err("is not a date".into()),
        [date] => Ok(*date),
        [one, other, ..] => {
            let chosen = meanings.iter().find(|(own, _)| *own == order);
            chosen.map(|(_, date)| *date).ok_or_else(|| format!("may be {one} or {other}"))
        }
    }
}

/// Every date that the text can mean; with its order, if that tells something about other dates of the column.
pub fn meanings(text: &str) -> Vec<(Option<Order>, Date)> {
    let (folded, _) = times::split(text);
    if let Some(days) = serial(folded) {
        return Date::constant(1899, 12, 30)
            .checked_add(Span::new().days(days))
            .into_iter()
            .map(|date| (None, date))
            .collect();
    }
    if folded.len() == 8 && folded.bytes().all(|b| b.is_ascii_digit()) {
        return meanings(&format!("{}-{}-{}", &folded[..4], &folded[4..6], &folded[6..]));
    }
    let mut parts = parts(folded);
    // `Sunday, March 15, 2026`
    if parts.len() == 4 && parts[0].chars().all(char::is_alphabetic) {
        parts.remove(0);
    }
    let [a, b, c] = parts.as_slice() else { return Vec::new() };
    let number = |part: &str| part.parse::<i8>().ok().filter(|_| part.len() <= 2);
    // A day may be an ordinal number: `June 12th, 1998`.
    let day = |part: &str| number(part.trim_end_matches(|c: char| c.is_ascii_alphabetic()));
    let certain = match (month(a), month(b)) {
        (Some(month), None) => day(b).and_then(|day| date(c, month, day)),
        (None, Some(month)) if a.len() == 4 && day(a).is_none() => day(c).and_then(|day| date(a, month, day)),
        (None, Some(month)) => day(a).and_then(|day| date(c, month, day)),
        (Some(_), Some(_)) => None,
        (None, None) => {
            let in_order = |order: Order| match order {
                Order::Day => date(c, number(b)?, number(a)?),
                Order::Month => date(c, number(a)?, number(b)?),
                Order::Year => date(a, number(b)?, number(c)?),
            };
            match () {
                () if a.len() == 4 => in_order(Order::Year),
                // Only languages that put the day first write points.
                () if folded.contains('.') => in_order(Order::Day),
                () => {
                    return Order::ALL
                        .into_iter()
                        .filter_map(|order| Some((Some(order), in_order(order)?)))
                        .collect();
                }
            }
        }
    };
    certain.into_iter().map(|date| (None, date)).collect()
}

/// The day of a spreadsheet's number, whose decimals are the time: `46555`, `46555.75`.
pub fn serial(text: &str) -> Option<i64> {
    whole(text).or_else(|| Some(times::day_fraction(text)?.0)).filter(|days| SERIALS.contains(days))
}

/// The words and numbers of a date.
pub fn parts(folded: &str) -> Vec<&str> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, ',' | '-' | '.' | '/' | '年' | '月' | '日');

    folded.split(is_separator).filter(|part| !part.is_empty() && !matches!(*part, "de" | "of")).collect()
}

fn date(year: &str, month: i8, day: i8) -> Option<Date> {
    if !year.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let number: i16 = year.parse().ok()?;
    let year = match year.len() {
        4 => number,
        2 if number < FIRST_YEAR_OF_1900S => number + 2000,
        2 => number + 1900,
        _ => return None,
    };
    Date::new(year, month, day).ok()
}

/// The month whose name is or begins with this word of at least three letters.
pub fn month(word: &str) -> Option<i8> {
    // Each row is read several times, so the beginnings of all names are listed once.
    static BY_BEGINNING: LazyLock<HashMap<&str, Option<i8>>> = LazyLock::new(|| {
        let mut months = HashMap::new();
        for (number, names) in (1..).zip(MONTHS) {
            let beginnings = |name: &'static str| (3..=name.len()).filter_map(move |end| name.get(..end));
            for beginning in names.split(' ').flat_map(beginnings) {
                let month = months.entry(beginning).or_insert(Some(number));
                // `jui` begins two French months.
                *month = month.filter(|known| *known == number);
            }
        }
        months
    });
    *BY_BEGINNING.get(word)?
}
