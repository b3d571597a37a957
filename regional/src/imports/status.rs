//! Why a row is left out. Exports also list what was canceled, and that must not become valid here.

use common::text::fold;
use tables::{Field, Refusal, Row, RowReport};

use super::cells::{cell, quoted};

pub(super) const FIELD: Field = Field::text(
    "status",
    &["state", "zustand", "ticket_status", "card_status", "active", "is_active", "aktiv"],
);

const VALID: &str = "valid active activated ok paid sold confirmed issued open unused scheduled published onsale public \
    partiallyused partiallyredeemed gultig aktiv aktiviert bezahlt verkauft bestatigt offen geplant teileingelost \
    yes true ja wahr";
const VOID: &str = "canceled cancelled void voided refunded blocked expired inactive disabled deleted used redeemed invalid \
    lost stolen storniert storno erstattet gesperrt abgelaufen inaktiv geloscht eingelost entwertet ungultig abgesagt \
    no false nein falsch";

pub(super) enum LeftOut {
    /// Nothing is wrong with the row, but there is nothing to import.
    Skipped(Refusal),
    Refused(Refusal),
}

impl From<Refusal> for LeftOut {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl LeftOut {
    pub fn skipped(code: &'static str, reason: impl Into<String>) -> Self {
        Self::Skipped(Refusal::new(code, reason.into()))
    }

    pub fn refused(code: &'static str, reason: impl Into<String>) -> Self {
        Self::Refused(Refusal::new(code, reason.into()))
    }

    /// Replaces what was planned for a row.
    pub fn mark(self, row: &mut RowReport) {
        let (line, title) = (row.line, row.title.take());
        *row = match self {
            Self::Skipped(why) => RowReport::skipped(line, title, why),
            Self::Refused(why) => RowReport::rejected(line, title, why),
        };
    }
}

pub(super) fn require_valid(row: &Row) -> Result<(), LeftOut> {
    let written = cell(row, FIELD.name);
    let word: String = fold(written).chars().filter(|c| c.is_alphanumeric()).collect();
    let is_in = |words: &str| words.split_whitespace().any(|known| known == word);
    if word.is_empty() || is_in(VALID) {
        Ok(())
    } else if is_in(VOID) {
        Err(LeftOut::skipped("not-valid", format!("its status is {}", quoted(written))))
    } else {
        let reason =
            format!("the status {} is unknown; write \"valid\", or ignore the column", quoted(written));
        Err(LeftOut::refused("unknown-status", reason))
    }
}
