//! Reads the cells that all imports treat alike.

use common::text::shortened;
use tables::{Refusal, Row};

/// A spreadsheet keeps this many digits of a number.
const KEPT_DIGITS: usize = 15;

/// Empty if the value is absent or marked as unknown.
pub(super) fn cell<'a>(row: &'a Row, field: &str) -> &'a str {
    row.known(field).unwrap_or_default()
}

/// A cell as messages quote it.
pub(super) fn quoted(text: &str) -> String {
    format!("\"{}\"", shortened(text, 60))
}

/// A column of codes. One long number may well end with a zero, so only the whole column tells whether a spreadsheet has
/// replaced their last digits.
pub(super) struct Codes {
    field: &'static str,
    has_lost_digits: bool,
}

/// The digits that a spreadsheet would not keep.
fn excess(code: &str) -> &str {
    let digits = code.trim_start_matches('0');
    digits.get(KEPT_DIGITS..).filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or_default()
}

/// `**** 4821` and `XXXX-4821`, but not `*4821*`, whose stars begin and end a printed barcode.
pub(super) fn is_masked(code: &str) -> bool {
    let code = code.to_lowercase();
    let is_hidden = |part: &str| part.trim_matches(char::is_numeric).starts_with("xxxx");
    code.contains(['•', '●', '∙', '…'])
        || ["**", "...", "··", "###", "ending in", "ends in"].iter().any(|mask| code.contains(mask))
        || (code.starts_with('*') && !code.ends_with('*'))
        || code.split([' ', '-']).any(is_hidden)
}

pub(super) fn incomplete(what: &str) -> Refusal {
    let reason = format!(
        "the {what} is incomplete: the export hides a part of it; ask the other system for whole ones"
    );
    Refusal::new("incomplete-code", reason)
}

impl Codes {
    pub fn of(rows: &[Row], field: &'static str) -> Self {
        let digits: String =
            rows.iter().filter_map(|row| row.code(field).ok().flatten()).map(excess).collect();
        Self { field, has_lost_digits: digits.len() >= 3 && digits.bytes().all(|byte| byte == b'0') }
    }

    pub fn read<'a>(&self, row: &'a Row) -> Result<&'a str, Refusal> {
        match row.code(self.field)? {
            None => Err(Refusal::new("missing-value", format!("the {} is missing", self.field))),
            Some(code)
                if is_masked(code) || row.column_has(self.field, &["last", "last4", "masked", "letzte"]) =>
            {
                Err(incomplete(self.field))
            }
            Some(code) if self.has_lost_digits && !excess(code).is_empty() => Err(Refusal::new(
                "bad-code",
                "a spreadsheet has replaced the last digits of the long codes by zeros; export the file again",
            )),
            Some(code) => Ok(code),
        }
    }
}
