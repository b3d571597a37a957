//! What an import responds with, for a preview and for the real run.
//!
//! Invariant: a report is bounded, so neither memory nor the response grows with the number of bad rows.

use std::collections::HashMap;
use std::fmt::Display;

use serde::Serialize;
use types::text::{fold, shortened};
use types::{Money, MovieId, Problem};
use utoipa::ToSchema;

const MAX_LISTED: usize = 5_000;
const MAX_LISTED_REJECTED: usize = 1_000;
const MAX_QUESTIONS: usize = 200;
const MAX_WARNINGS: usize = 100;
/// Of a text that a report quotes.
const MAX_QUOTED_CHARS: usize = 300;

/// Why a row is left out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// A stable code, for programs.
    pub code: &'static str,
    pub reason: String,
}

impl Refusal {
    pub fn new(code: &'static str, reason: impl Into<String>) -> Self {
        Self { code, reason: reason.into() }
    }

    pub fn open_question(question: &Question) -> Self {
        Self::new("open-question", format!("needs an answer to `{}`: {}", question.id, question.text))
    }
}

/// The result of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    Created,
    Updated,
    Unchanged,
    /// It is no data, such as a row of totals.
    Skipped,
    Rejected,
}

/// A value that a row changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ImportChange)]
pub struct Change {
    pub field: String,
    pub from: Option<String>,
    pub to: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RowReport {
    /// The line on which the row starts, or the position in a JSON array. The first is 1.
    #[schema(minimum = 1)]
    pub line: u64,
    pub outcome: Outcome,
    /// What the row is, for people.
    pub title: Option<String>,
    /// What the row has created or refers to, unless that is a film.
    pub id: Option<String>,
    /// The row's film; `null` for a rejected row, and for a film that a preview would create.
    pub movie_id: Option<MovieId>,
    /// A stable code for why the row is rejected or skipped, such as `open-question`, `duplicate`, `bad-date`,
    /// `too-many-rows`, `invalid-field`, `wrong-field-count` or `total-row`.
    pub code: Option<&'static str>,
    /// The same as text.
    pub reason: Option<String>,
    /// Corrections that were made to the row.
    pub warnings: Vec<String>,
    pub changes: Vec<Change>,
}

impl RowReport {
    pub fn new(line: u64, outcome: Outcome, title: Option<String>) -> Self {
        let title = title.map(|title| shortened(&title, MAX_QUOTED_CHARS));
        let (warnings, changes) = (Vec::new(), Vec::new());
        Self { line, outcome, title, id: None, movie_id: None, code: None, reason: None, warnings, changes }
    }

    pub fn rejected(line: u64, title: Option<String>, why: Refusal) -> Self {
        Self { code: Some(why.code), reason: Some(why.reason), ..Self::new(line, Outcome::Rejected, title) }
    }

    pub fn skipped(line: u64, title: Option<String>, why: Refusal) -> Self {
        Self { outcome: Outcome::Skipped, ..Self::rejected(line, title, why) }
    }
}

/// Something that the file leaves open. The rows that depend on it are rejected until `answers` has a choice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ImportQuestion)]
pub struct Question {
    #[schema(example = "date-order.release_date")]
    pub id: String,
    #[schema(example = "date-order")]
    pub kind: &'static str,
    pub text: String,
    /// The value that it is about.
    #[schema(example = "05/11/2026")]
    pub subject: String,
    /// The first line that depends on it.
    pub line: u64,
    pub choices: Vec<Choice>,
    /// The id of the choice that the request has made, or that applies unless it makes another.
    pub answer: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ImportChoice)]
pub struct Choice {
    #[schema(example = "day-first")]
    pub id: String,
    #[schema(example = "2026-11-05")]
    pub label: String,
}

impl Question {
    /// `key` tells it from others of its kind, and has no comma or colon.
    pub fn new(
        kind: &'static str,
        key: impl Display,
        line: u64,
        subject: impl Into<String>,
        text: impl Into<String>,
    ) -> Self {
        let subject = shortened(&subject.into(), MAX_QUOTED_CHARS);
        Self {
            id: format!("{kind}.{key}"),
            kind,
            text: text.into(),
            subject,
            line,
            choices: Vec::new(),
            answer: None,
        }
    }

    /// One question for all rows with this value.
    pub fn about(kind: &'static str, value: &str, line: u64, text: impl Into<String>) -> Self {
        let folded = fold(&shortened(value, MAX_QUOTED_CHARS));
        let mut key: String =
            folded.chars().take(60).map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
        // `+` and `!` must not share an answer.
        if key != folded.replace([' ', '_'], "-") {
            let sum = folded.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
            key = format!("{key}-{sum:x}");
        }
        Self::new(kind, key, line, value, text)
    }

    #[must_use]
    pub fn valid_or_void(self) -> Self {
        self.choice("valid", "yes").choice("void", "no")
    }

    #[must_use]
    pub fn choice(mut self, id: impl Into<String>, label: impl Into<String>) -> Self {
        self.choices.push(Choice { id: id.into(), label: label.into() });
        self
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = ImportFormat)]
pub enum Format {
    #[default]
    Csv,
    Workbook,
    Json,
}

/// A field that a column can be assigned to.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ImportField {
    pub name: &'static str,
    pub required: bool,
}

/// A column of the file, as it was understood.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = ImportColumn)]
pub struct Column {
    pub name: String,
    /// `null`: the column is ignored, unless `is_status`.
    pub field: Option<&'static str>,
    /// Its first three values.
    pub examples: Vec<String>,
    /// It tells which rows are no longer valid. Several columns can.
    pub is_status: bool,
    /// The layout or the user has decided what it is.
    #[serde(skip)]
    pub(crate) is_settled: bool,
}

/// The gift cards that get a balance, for a comparison with the other system's books.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = ImportBalances)]
pub struct Balances {
    pub cards: usize,
    pub sum: Money,
    pub largest: Money,
}

/// What an import has done, or in a dry run would do.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
#[schema(as = ImportReport)]
pub struct Report {
    pub dry_run: bool,
    pub format: Format,
    /// The encoding in which the file was read.
    #[schema(example = "windows-1252")]
    pub encoding: &'static str,
    /// The delimiter of a CSV file.
    #[schema(example = ";")]
    pub delimiter: Option<char>,
    /// The sheet that was read, and all that the workbook has.
    pub sheet: Option<String>,
    pub sheets: Vec<String>,
    pub header_line: Option<u64>,
    /// The system whose export was recognised.
    #[schema(example = "pretix")]
    pub layout: Option<&'static str>,
    /// Of the gift cards that are created or updated.
    pub balances: Option<Balances>,
    pub fields: Vec<ImportField>,
    pub columns: Vec<Column>,
    /// Required fields without a column. Only a dry run succeeds with any; it reads no rows.
    pub missing: Vec<&'static str>,
    /// At most 200. Open ones displace those with an answer.
    pub questions: Vec<Question>,
    /// What concerns the whole file.
    pub warnings: Vec<String>,
    /// The number of rows.
    pub total: usize,
    pub created: usize,
    pub updated: usize,
    pub unchanged: usize,
    pub skipped: usize,
    pub rejected: usize,
    /// In input order: the first 5000 rows, but the first 1000 rejected ones wherever they are.
    pub rows: Vec<RowReport>,
    /// How many rows are not listed in `rows`; the counts include them.
    pub omitted: usize,
    #[serde(skip)]
    pub(crate) answers: HashMap<String, String>,
}

impl Report {
    pub fn add(&mut self, row: RowReport) {
        self.total += 1;
        *match row.outcome {
            Outcome::Created => &mut self.created,
            Outcome::Updated => &mut self.updated,
            Outcome::Unchanged => &mut self.unchanged,
            Outcome::Skipped => &mut self.skipped,
            Outcome::Rejected => &mut self.rejected,
        } += 1;
        let is_listed = match row.outcome {
            Outcome::Rejected => self.rejected <= MAX_LISTED_REJECTED,
            _ => self.rows.len() < MAX_LISTED,
        };
        if is_listed {
            self.rows.push(row);
        } else {
            self.omitted += 1;
        }
    }

    /// Lists the question once. Returns the id of the choice that the request has made, or the refusal for the row.
    pub fn ask(&mut self, mut question: Question) -> Result<String, Refusal> {
        let offered = |id: &&String| question.choices.iter().any(|choice| choice.id == **id);
        let own = self.answers.get(&question.id).filter(offered);
        let answer = own.or_else(|| self.answers.get(question.kind).filter(offered)).cloned();
        question.answer = answer.or(question.answer.take());
        let result = question.answer.clone().ok_or_else(|| Refusal::open_question(&question));
        if let Some(listed) = self.questions.iter_mut().find(|listed| listed.id == question.id) {
            // What was assumed or answered for an earlier row does not settle this one.
            if listed.answer.is_some() && result.is_err() {
                *listed = question;
            }
            return result;
        }
        if self.questions.len() >= MAX_QUESTIONS && result.is_err() {
            // Otherwise the questions after the first 200 could never be answered.
            if let Some(answered) = self.questions.iter().position(|listed| listed.answer.is_some()) {
                self.questions.remove(answered);
            }
        }
        if self.questions.len() < MAX_QUESTIONS {
            self.questions.push(question);
        }
        result
    }

    /// Like [`Self::ask`], but `choice` applies unless the request makes another.
    pub fn assume(&mut self, question: Question, choice: &str) -> String {
        self.ask(Question { answer: Some(choice.into()), ..question }).unwrap_or_default()
    }

    /// An empty report with the same answers, for rows that are not worth a question.
    #[must_use]
    pub fn aside(&self) -> Self {
        Self { answers: self.answers.clone(), ..Self::default() }
    }

    /// Replaces an earlier warning of this kind.
    pub(crate) fn warn_of_ignored_columns(&mut self) {
        const BEGINNING: &str = "these columns are ignored: ";
        let ignored: Vec<String> = (1..)
            .zip(&self.columns)
            .filter(|(_, column)| column.field.is_none() && !column.is_status)
            .filter(|(_, column)| !column.name.is_empty() || !column.examples.is_empty())
            .map(
                |(number, column)| {
                    if column.name.is_empty() { format!("#{number}") } else { column.name.clone() }
                },
            )
            .collect();
        self.warnings.retain(|warning| !warning.starts_with(BEGINNING));
        if !ignored.is_empty() {
            self.warn(format!("{BEGINNING}{}", ignored.join(", ")));
        }
    }

    pub fn warn(&mut self, warning: impl Into<String>) {
        let warning = warning.into();
        if self.warnings.len() < MAX_WARNINGS && !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }
}

/// Parses the option `answers`.
pub(crate) fn answers(text: &str) -> Result<HashMap<String, String>, Problem> {
    let pairs = text.split(',').filter(|pair| !pair.trim().is_empty());
    pairs
        .map(|pair| {
            let malformed =
                || Problem::invalid("answers", "must be pairs `question:choice`, separated by commas");
            let (question, choice) = pair.split_once(':').ok_or_else(malformed)?;
            Ok((question.trim().to_owned(), choice.trim().to_owned()))
        })
        .collect()
}
