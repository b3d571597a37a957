//! Why a row is left out. Exports also list what was canceled, and that must not become valid here.

use tables::{Field, Question, Refusal, Report, Row, RowReport, Statuses};

pub(super) const FIELD: Field = Field::text(
    "status",
    &["state", "zustand", "ticket_status", "card_status", "active", "is_active", "aktiv"],
)
.verbatim();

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

pub(super) fn require_valid(statuses: &Statuses, row: &Row, report: &mut Report) -> Result<(), LeftOut> {
    statuses.why_void(row, report)?.map_or(Ok(()), |why| Err(LeftOut::skipped("not-valid", why)))
}

/// Asks once whether to end what an earlier import has made of void rows. If not, the row's result says so.
pub(super) fn is_to_end(kind: &'static str, text: &str, result: &mut RowReport, report: &mut Report) -> bool {
    let question = Question::new(kind, "all", result.line, result.title.clone().unwrap_or_default(), text)
        .choice("cancel", "yes")
        .choice("stay-valid", "no, they stay valid");
    match report.ask(question) {
        Ok(answer) if answer == "cancel" => return true,
        Ok(_) => result.warnings.push("it is still valid here, from an earlier import".into()),
        Err(open) => LeftOut::from(open).mark(result),
    }
    false
}
