//! A row, with a reader for each kind of value. All readers return `None` for an empty cell and an absent column.

use std::sync::Arc;

use jiff::civil::{Date, Time};
use jiff::tz::Offset;
use types::Currency;
use types::text::{fold, shortened, trim};

use crate::dates::{self, Order};
use crate::names::Name;
use crate::numbers::{Written, is_unit_of, whole};
use crate::{Cell, Field, Kind, Refusal, Tier, times};

/// No date, time or number is longer.
const MAX_VALUE_CHARS: usize = 80;

/// A column with a field, and what was decided for it as a whole.
#[derive(Clone, Debug)]
pub(crate) struct Place {
    pub field: &'static Field,
    pub index: usize,
    pub name: Name,
    pub tier: Option<Tier>,
    pub order: Option<Order>,
    pub decimal_mark: Option<char>,
    /// The sign or code in the column's name.
    pub currency: Option<String>,
}

#[derive(Clone, Debug)]
pub struct Row {
    /// The line on which the row starts; the first line is 1.
    pub line: u64,
    pub(crate) cells: Vec<Cell>,
    pub(crate) places: Arc<Vec<Place>>,
}

/// Whether a cell is empty, or marked as unknown in one of the usual ways.
fn is_unknown(text: &str) -> bool {
    matches!(text, "" | "-" | "–" | "—" | "?" | "n/a" | "N/A" | "#N/A" | "#NV" | "NULL" | "null" | "\\N")
}

/// Words for an unknown value. They can also be a title or a code.
fn is_placeholder(text: &str) -> bool {
    const WORDS: [&str; 16] = [
        "unknown",
        "na",
        "n/a",
        "n.a.",
        "nan",
        "tba",
        "tbc",
        "tbd",
        "t.b.a.",
        "t.b.c.",
        "to be confirmed",
        "to be announced",
        "not available",
        "unbekannt",
        "k.a.",
        "k. a.",
    ];
    WORDS.iter().any(|word| word.eq_ignore_ascii_case(text))
}

/// The form in which dates, times and numbers are read.
pub(crate) fn plain(cell: &Cell) -> Option<String> {
    let text = Some(cell.trimmed()).filter(|text| !is_unknown(text))?;
    let text = shortened(text, MAX_VALUE_CHARS);
    // Most values need no tables of Unicode.
    let is_simple = text.bytes().all(|b| b.is_ascii_graphic() || b == b' ') && !text.contains("  ");
    Some(if is_simple { text.to_ascii_lowercase() } else { fold(&text) })
}

/// `90,815,471` and `90815471.0`, but not `4711.02`, which may be a booking with the number of its ticket.
fn is_formatted_number(text: &str) -> bool {
    let Some(number) = Written::new(text).filter(|number| number.digits == text) else { return false };
    let is_whole = |mark| number.parts(mark).is_some_and(|(_, decimals)| decimals.bytes().all(|b| b == b'0'));
    text.contains(['.', ',']) && (is_whole('.') || is_whole(','))
}

impl Row {
    pub(crate) fn cell(&self, field: &str) -> Option<(&Place, &Cell)> {
        let place = self.place(field)?;
        Some((place, self.cells.get(place.index)?))
    }

    pub(crate) fn known_cell(&self, field: &str) -> Option<(&Place, &Cell)> {
        self.cell(field).filter(|(place, cell)| {
            !is_unknown(cell.trimmed()) && (place.field.is_verbatim || !is_placeholder(cell.trimmed()))
        })
    }

    fn place(&self, field: &str) -> Option<&Place> {
        self.places.iter().find(|place| place.field.name == field)
    }

    /// The name that the file gives to the field's column; empty without one.
    pub fn column_name(&self, field: &str) -> &str {
        self.place(field).map_or("", |place| &place.name.written)
    }

    /// Whether the name of the field's column has one of these folded words.
    pub fn column_has(&self, field: &str, words: &[&str]) -> bool {
        self.place(field).is_some_and(|place| words.iter().any(|word| place.name.has_word(word)))
    }

    /// `None` unless the field's column has one of its usual names.
    pub fn tier(&self, field: &str) -> Option<Tier> {
        self.place(field)?.tier
    }

    /// Whether the rows agree in all columns without a field.
    pub fn has_same_rest(&self, other: &Self) -> bool {
        let mut pairs = self.cells.iter().zip(&other.cells).enumerate();
        pairs.all(|(at, (a, b))| {
            a.trimmed() == b.trimmed() || self.places.iter().any(|place| place.index == at)
        })
    }

    /// Applies `read` to a known value. Its error says what is wrong, and ends with `advice`.
    pub(crate) fn read<T>(
        &self,
        field: &str,
        (code, advice): (&'static str, &str),
        read: impl FnOnce(&str, &Place, &Cell) -> Result<T, String>,
    ) -> Result<Option<T>, Refusal> {
        let Some((place, cell)) = self.known_cell(field) else { return Ok(None) };
        let Some(text) = plain(cell) else { return Ok(None) };
        read(&text, place, cell).map(Some).map_err(|why| {
            Refusal::new(code, format!("`{field}` {why}: `{}`; {advice}", shortened(cell.trimmed(), 40)))
        })
    }

    /// The trimmed text.
    pub fn text(&self, field: &str) -> &str {
        self.cell(field).map_or("", |(_, cell)| cell.trimmed())
    }

    /// The text, unless it is a mark for an unknown value, such as `n/a`.
    pub fn known(&self, field: &str) -> Option<&str> {
        self.known_cell(field).map(|(_, cell)| cell.trimmed())
    }

    /// A barcode or the like, of which every character counts.
    pub fn code(&self, field: &str) -> Result<Option<&str>, Refusal> {
        let advice = ("bad-code", "format the column as text, and export it again");
        self.read(field, advice, |text, _, cell| {
            let is_exponent = text.contains("e+") && text.replace(',', ".").parse::<f64>().is_ok();
            let has_lost_digits = is_exponent || (cell.is_number && text.len() > 15);
            if has_lost_digits {
                return Err("has lost digits in a spreadsheet".into());
            }
            if is_formatted_number(text) { Err("was formatted as a number".into()) } else { Ok(()) }
        })?;
        // The two ways to keep a spreadsheet from reading a code as a number.
        Ok(self.known(field).map(|text| {
            let formula = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
            formula.or_else(|| text.strip_prefix('\'')).unwrap_or(text)
        }))
    }

    /// The date. A time after it is ignored.
    pub fn date(&self, field: &str) -> Result<Option<Date>, Refusal> {
        self.read(field, ("bad-date", "write it as 2026-03-15"), |text, place, _| {
            dates::read(text, place.order)
        })
    }

    /// The time of day, also after a date. `None` for a date alone.
    pub fn time(&self, field: &str) -> Result<Option<Time>, Refusal> {
        let time = self.read(field, ("bad-time", "write it as 20:15"), |text, _, cell| {
            if self.is_day_fraction(text) {
                let time = times::day_fraction(text).and_then(|(_, time)| time);
                return time.map(Some).ok_or_else(|| "was rounded by a spreadsheet".to_owned());
            }
            // A spreadsheet has made 20.3 of `20.30`. Below 1 it is a part of a day.
            if cell.is_number && text.contains('.') && !text.starts_with("0.") && text.len() <= 5 {
                let padded = format!("{:.2}", text.parse::<f64>().unwrap_or_default());
                return times::time(&padded)
                    .map(|(time, _)| Some(time))
                    .ok_or_else(|| "is not a time".to_owned());
            }
            let (before, time) = times::split(text);
            let has_digits_before = time.is_some() && before.contains(|c: char| c.is_ascii_digit());
            match times::time(time.unwrap_or(text)) {
                Some(_) if has_digits_before && dates::meanings(text).is_empty() => {
                    Err("is not a single time".to_owned())
                }
                Some((time, _)) => Ok(Some(time)),
                None if !dates::meanings(text).is_empty() => Ok(None),
                None => Err("is not a time".to_owned()),
            }
        });
        time.map(Option::flatten)
    }

    /// `46555.75`, and beside such a date `0.75`. But `0.30` is half past midnight.
    pub(crate) fn is_day_fraction(&self, text: &str) -> bool {
        let is_serial = |place: &Place| {
            place.field.kind == Kind::Date && dates::serial(self.text(place.field.name)).is_some()
        };
        match times::day_fraction(text) {
            Some((0, _)) => times::time(text).is_none() && self.places.iter().any(is_serial),
            _ => whole(text).is_none() && dates::serial(text).is_some(),
        }
    }

    /// The offset from UTC, if the time states one.
    pub fn offset(&self, field: &str) -> Option<Offset> {
        times::time(times::split(&plain(self.cell(field)?.1)?).1?)?.1
    }

    pub fn minutes(&self, field: &str) -> Result<Option<i32>, Refusal> {
        self.read(field, ("bad-runtime", "write it as 112"), |text, place, _| {
            if place.name.has_time_unit && whole(text).is_some() {
                return Err("is in a column of hours or seconds".into());
            }
            times::minutes(text).ok_or_else(|| "is not a number of minutes".into())
        })
    }

    pub fn integer(&self, field: &str) -> Result<Option<i64>, Refusal> {
        self.read(field, ("bad-number", "write only its digits"), |text, _, _| {
            whole(text).ok_or_else(|| "is not a whole number".into())
        })
    }

    /// In minor units.
    pub fn amount(&self, field: &str, currency: Currency) -> Result<Option<i64>, Refusal> {
        self.read(field, ("bad-amount", "convert it, and rename the column"), |_, place, _| {
            match &place.currency {
                Some(unit) if !is_unit_of(unit, currency) => {
                    Err(format!("is in {}, not in {currency}", unit.to_uppercase()))
                }
                _ => Ok(()),
            }
        })?;
        let is_minor = self.place(field).is_some_and(|place| place.name.has_minor_unit());
        let advice = if is_minor { "write only its digits" } else { "write it as 1234.50" };
        self.read(field, ("bad-amount", advice), |text, place, cell| {
            let written = Written::new(text).ok_or("is not an amount")?;
            let mark = match (written.marks().as_slice(), place.decimal_mark) {
                _ if cell.is_number => '.',
                ([], _) => return Err("is not an amount".into()),
                ([mark], _) => *mark,
                (_, Some(mark)) => mark,
                (_, None) => return Err("may have decimals or thousands".into()),
            };
            if is_minor {
                return written
                    .as_minor(mark)
                    .ok_or_else(|| "is no number of cents, as its column says".into());
            }
            written.minor(mark, currency)
        })
    }

    pub fn flag(&self, field: &str) -> Result<Option<bool>, Refusal> {
        self.read(field, ("bad-flag", "write yes or no"), |text, _, _| match text {
            "yes" | "y" | "true" | "1" | "x" | "ja" | "j" | "wahr" | "oui" | "si" | "✓" => Ok(true),
            "no" | "n" | "false" | "0" | "nein" | "falsch" | "non" => Ok(false),
            _ => Err("is neither yes nor no".into()),
        })
    }

    /// Splits at semicolons, bars and line breaks, and without any at commas. `Sam Hale, Jr.` is one name.
    pub fn list(&self, field: &str) -> Vec<String> {
        let Some((_, cell)) = self.known_cell(field) else {
            return Vec::new();
        };
        // Programs write lists into CSV files as they print them: `["A", "B"]`, `['A', 'B']`.
        let printed = Some(cell.trimmed())
            .filter(|text| text.starts_with('[') && text.len() < 100_000)
            .and_then(|text| {
                let parsed =
                    serde_json::from_str(text).or_else(|_| serde_json::from_str(&text.replace('\'', "\"")));
                parsed.ok().map(crate::json::cell)
            });
        let cell = printed.as_ref().unwrap_or(cell);
        let marks: &[char] =
            if cell.text.contains([';', '|', '\n']) { &[';', '|', '\n'] } else { &[',', '、'] };
        let mut items: Vec<String> = Vec::new();
        // More than any field takes, so that its limit is still exceeded.
        for item in cell.text.split(marks).map(trim).filter(|item| !item.is_empty()).take(1_000) {
            match items.last_mut() {
                Some(name) if matches!(item.trim_end_matches('.'), "Jr" | "Sr" | "jr" | "II" | "III") => {
                    *name = format!("{name}, {item}");
                }
                _ => items.push(item.to_owned()),
            }
        }
        items
    }
}
