//! Sends a file to one of the imports as it is, and prints the report. The service reads the file, so that it has the same
//! result as on the import page.

use std::fmt;

use anyhow::Context;
use common::Money;
use serde::Deserialize;

use crate::api::Api;
use crate::launcher::Progress;

pub const CSV: &str = "text/csv";
/// The service recognises the format by the content.
pub const ANY_FORMAT: &str = "application/octet-stream";

/// The service's report.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Report {
    pub dry_run: bool,
    pub total: usize,
    pub created: usize,
    pub updated: usize,
    pub unchanged: usize,
    pub skipped: usize,
    pub rejected: usize,
    pub encoding: String,
    pub sheet: Option<String>,
    pub layout: Option<String>,
    pub balances: Option<Balances>,
    pub columns: Vec<Column>,
    /// The required fields that no column has. Only a dry run reports them so.
    pub missing: Vec<String>,
    pub questions: Vec<Question>,
    pub warnings: Vec<String>,
    /// Not all rows of a large file.
    pub rows: Vec<Row>,
}

#[derive(Debug, Deserialize)]
pub struct Column {
    pub name: String,
    /// `None` if the column is ignored.
    pub field: Option<String>,
    #[serde(default)]
    pub is_status: bool,
}

/// Of the gift cards that get a balance.
#[derive(Debug, Deserialize)]
pub struct Balances {
    pub cards: usize,
    pub sum: Money,
    pub largest: Money,
}

impl fmt::Display for Balances {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [sum, largest] =
            [self.sum, self.largest].map(|money| format!("{} {}", money.decimal(), money.currency));
        write!(f, "cards: {}; sum of their balances: {sum}; largest: {largest}", self.cards)
    }
}

#[derive(Debug, Deserialize)]
pub struct Question {
    pub id: String,
    pub text: String,
    pub line: u64,
    pub choices: Vec<Choice>,
    pub answer: Option<String>,
}

#[derive(Debug, Deserialize)]
pub struct Choice {
    pub id: String,
    pub label: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Row {
    /// The line of the file on which the row starts.
    pub line: u64,
    pub outcome: String,
    pub title: Option<String>,
    /// Why the row was rejected or skipped.
    pub reason: Option<String>,
    pub warnings: Vec<String>,
    pub changes: Vec<Change>,
}

#[derive(Debug, Deserialize)]
pub struct Change {
    pub field: String,
    pub from: Option<String>,
    pub to: Option<String>,
}

impl Report {
    pub fn rejected_rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.outcome == "rejected")
    }

    /// The title of the film that was created last.
    pub fn last_created(&self) -> Option<&str> {
        self.rows.iter().rev().find(|row| row.outcome == "created")?.title.as_deref()
    }

    /// Fails unless the whole file was, or would be, imported.
    pub fn require_complete(&self) -> anyhow::Result<()> {
        let missing = self.missing.join(", ");
        anyhow::ensure!(
            missing.is_empty(),
            "no column was found for {missing}; name the columns with --columns"
        );
        anyhow::ensure!(self.rejected == 0, "{} of {} rows were rejected", self.rejected, self.total);
        anyhow::ensure!(self.total > 0, "the file has no rows");
        Ok(())
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for row in &self.rows {
            let title = row.title.as_deref().unwrap_or("no title");
            let changes = row.changes.iter().map(|Change { field, from, to }| match (from, to) {
                (None, None) => field.clone(),
                _ => {
                    format!("{field}: {} -> {}", from.as_deref().unwrap_or("-"), to.as_deref().unwrap_or("-"))
                }
            });
            // The changes of a new film are all its values.
            let changes = changes.filter(|_| self.dry_run || row.outcome == "updated");
            let said: Vec<String> = row.reason.iter().cloned().chain(changes).collect();
            if !said.is_empty() {
                lines.push(format!("line {}: {}: {} ({title})", row.line, row.outcome, said.join("; ")));
            } else if self.dry_run && row.outcome == "created" {
                lines.push(format!("line {}: created ({title})", row.line));
            }
            lines.extend(
                row.warnings.iter().map(|warning| format!("line {}: warning: {warning} ({title})", row.line)),
            );
        }
        let not_listed = self.rejected.saturating_sub(self.rejected_rows().count());
        lines.extend((not_listed > 0).then(|| format!("and {not_listed} more rejected rows")));
        for question in self.questions.iter().filter(|question| question.answer.is_none()) {
            lines.push(format!("line {}: {}", question.line, question.text));
            let choices = question.choices.iter();
            lines.extend(
                choices.map(|choice| format!("  --answer {}:{}  {}", question.id, choice.id, choice.label)),
            );
        }
        lines.extend(self.warnings.iter().map(|warning| format!("warning: {warning}")));
        lines.push(String::new());
        lines.push(match &self.sheet {
            Some(sheet) => format!("read the sheet {sheet}"),
            None => format!("read as {}", self.encoding),
        });
        lines.extend(self.layout.as_ref().map(|system| format!("an export of {system}")));
        for Column { name, field, is_status } in &self.columns {
            let without_field = if *is_status { "(checked as a status)" } else { "(ignored)" };
            lines.push(format!("  {name} -> {}", field.as_deref().unwrap_or(without_field)));
        }
        let counts = [
            ("created", self.created),
            ("updated", self.updated),
            ("unchanged", self.unchanged),
            ("skipped", self.skipped),
            ("rejected", self.rejected),
            ("rows", self.total),
        ];
        lines.extend(counts.map(|(outcome, rows)| format!("{outcome:<12} {rows:>7}")));
        lines.extend(self.balances.as_ref().map(ToString::to_string));
        lines.extend(self.dry_run.then(|| "a dry run: nothing was changed".to_owned()));
        lines
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The lines quote the file, which must not control the terminal.
        self.lines().iter().try_for_each(|line| writeln!(f, "{}", line.replace(char::is_control, " ")))
    }
}

/// Sends a file to the import at `path`, with the account of `api`.
pub async fn send(api: &Api, path: &str, file: Vec<u8>, content_type: &str) -> anyhow::Result<Report> {
    let report = api.upload(path, content_type, file).await?;
    serde_json::from_value(report).context("the service's report cannot be read")
}

/// Imports a film list of this content type.
pub async fn movies(
    api: &Api,
    file: Vec<u8>,
    content_type: &str,
    progress: &Progress,
) -> anyhow::Result<Report> {
    progress.message("importing films");
    send(api, "/v1/movies/import", file, content_type).await
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_report_tells_how_to_answer_a_question_and_fails_with_a_rejected_row() {
        let report = json!({
            "total": 2, "created": 1, "rejected": 1, "warnings": ["short codes"],
            "balances": {"cards": 2, "sum": {"amount": 3750, "currency": "EUR"},
                         "largest": {"amount": 2500, "currency": "EUR"}},
            "rows": [{"line": 3, "outcome": "rejected", "title": "A\u{1b}[2J", "reason": "open"}],
            "questions": [{"id": "decimal-mark.balance", "line": 3, "text": "Which?",
                           "choices": [{"id": "point", "label": "1.234"}]}],
        });
        let report: Report = serde_json::from_value(report).unwrap();
        let printed = report.to_string();
        for line in [
            "line 3: rejected: open (A [2J)",
            "--answer decimal-mark.balance:point",
            "warning: short codes",
            "37.50 EUR; largest: 25.00 EUR",
        ] {
            assert!(printed.contains(line), "{printed}");
        }
        assert!(report.require_complete().is_err());
    }
}
