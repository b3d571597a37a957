//! Recognises what stands below a table and is no data: totals and footnotes.

use types::Currency;
use types::text::{fold, shortened};

use crate::numbers::Written;
use crate::{Cell, Record};

/// The first value of a row that sums up the others.
const TOTALS: [&str; 17] = [
    "total",
    "totals",
    "grand total",
    "subtotal",
    "sum",
    "summe",
    "gesamt",
    "gesamtsumme",
    "insgesamt",
    "zwischensumme",
    "gesamtergebnis",
    "totale",
    "totaal",
    "somme",
    "suma",
    "average",
    "durchschnitt",
];

pub fn is_total(cells: &[Cell]) -> bool {
    let mut filled = cells.iter().map(Cell::trimmed).filter(|text| !text.is_empty());
    let Some(label) = filled.next().filter(|label| label.len() < 40) else { return false };
    let label = label.split([':', '(']).next().unwrap_or_default().trim_end();
    // A film of that name has a date, a director or the like.
    let is_figure = |text: &str| {
        let is_number = Written::new(&shortened(text, 40)).is_some_and(|number| !number.marks().is_empty());
        is_number || text.starts_with('=') || text.bytes().all(|b| b.is_ascii_digit() || b == b':')
    };
    let is_currency = |text: &str| label.eq_ignore_ascii_case("totals") && text.parse::<Currency>().is_ok();
    TOTALS.iter().any(|word| word.eq_ignore_ascii_case(label))
        && filled.all(|text| is_figure(text) || is_currency(text))
}

const NOTE_BEGINNINGS: &str = "* |** |† |©|(c) |note:|notes:|nb:|source:|sources:|hinweis:|quelle:|stand:|please note|\
    generated |exported |printed on|report generated|last updated|erstellt am|end of report|page 1 of|seite 1 von";
const NOTE_PHRASES: &str = " subject to change| rights reserved| vorbehalten| ohne gewahr";

/// Follows the records of a table. A film may have only its title, so a lone text must also read like a note.
#[derive(Default)]
pub struct Footnotes {
    /// The line after the last row of data. `None` until one has had several values.
    table_ends: Option<u64>,
}

impl Footnotes {
    pub fn is_next(&mut self, record: &Record) -> bool {
        let mut filled = record.cells.iter().map(Cell::trimmed).filter(|text| !text.is_empty());
        let (Some(text), None) = (filled.next(), filled.next()) else {
            let breaks: usize = record.cells.iter().map(|cell| cell.text.matches('\n').count()).sum();
            self.table_ends = Some(record.line + 1 + breaks as u64);
            return false;
        };
        let Some(end) = self.table_ends else { return false };
        let text = shortened(text, 300);
        let (folded, words) = (fold(&text), text.split_whitespace().count());
        let small = text.split_whitespace().filter(|word| !word.starts_with(char::is_uppercase)).count();
        let is_sentence = (words >= 3 && (text.ends_with('.') || text.starts_with('*')))
            || (words >= 4 && small * 3 > words * 2);
        let is_note = (record.line > end && is_sentence && !crate::is_day(&folded))
            || NOTE_BEGINNINGS.split('|').any(|start| folded.starts_with(start))
            || NOTE_PHRASES.split('|').any(|phrase| folded.contains(phrase));
        if !is_note {
            self.table_ends = Some(record.line + 1);
        }
        is_note
    }
}
