//! Reads tables as people and programs save them: CSV, workbooks and JSON. Every import uses it, and responds with its
//! [`Report`].
//!
//! Invariant: nothing is guessed silently. A value with one meaning is read in whatever form it is written; what the
//! other rows of its column do not settle becomes a [`Question`]. No I/O; reading a large file blocks for seconds.

mod assignment;
mod calendar;
mod cell;
mod columns;
mod dates;
mod decode;
mod delimited;
mod expiry;
mod field;
mod json;
#[cfg(test)]
mod meaning_tests;
mod names;
mod numbers;
mod remarks;
mod report;
mod resaved;
mod row;
mod statuses;
mod table;
#[cfg(test)]
mod tests;
mod times;
mod workbook;

use serde::Deserialize;
use types::{Problem, ProblemCode};

pub use self::calendar::{Clock, Yearless, is_day, weekday};
pub use self::cell::text_cell;
pub use self::expiry::{Expiry, may_have_expired};
pub use self::field::{Field, Kind, Layout, Tier};
pub use self::names::is_first_value;
pub use self::report::{
    Balances, Change, Choice, Column, Format, Outcome, Question, Refusal, Report, RowReport,
};
pub use self::row::Row;
pub use self::statuses::{Statuses, Vocabulary};
pub use self::table::{Table, read, read_with};
pub use self::workbook::UNPACK_WORKBOOK;

/// The size of an uploaded file, unless its route states another.
pub const MAX_FILE_BYTES: usize = 8 * 1024 * 1024;
const MAX_COLUMNS: usize = 200;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "unknown-encoding",
        &[422],
        "The encoding of the uploaded file cannot be determined.",
        "Save the file as \"CSV UTF-8\", or name its encoding: `?charset=windows-1250`.",
    ),
    ProblemCode::new(
        "unreadable-file",
        &[422],
        "The uploaded file is empty, damaged, protected by a password, too large when unpacked, or no table.",
        "Save the table as `.xlsx`, `.ods` or CSV, and split a large one.",
    ),
];

fn unreadable(why: impl Into<String>) -> Problem {
    let why = why.into();
    Problem::unprocessable("unreadable-file", format!("the file {why}")).field("file", why)
}

/// The query string of an import.
#[derive(Clone, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Options {
    /// Reports what would happen, and stores nothing.
    pub dry_run: Option<bool>,
    /// The field of each column in order, separated by commas. A column without one is ignored. By default the names of
    /// the columns decide.
    #[param(max_length = 2000)]
    pub columns: Option<String>,
    /// Answers to the `questions` of a report: `question:choice`, separated by commas. A `kind` in place of an id answers
    /// all questions of that kind.
    #[param(max_length = 12000)]
    pub answers: Option<String>,
    /// The sheet of a workbook. By default the one with the most known columns.
    #[param(max_length = 100)]
    pub sheet: Option<String>,
    /// The line with the names of the columns; 0 if there is none. By default it is searched in the first 50.
    #[param(maximum = 1000)]
    pub header_line: Option<u64>,
    /// The encoding of a text file, such as `windows-1250`. By default it is detected.
    #[param(max_length = 40)]
    pub charset: Option<String>,
}

impl Options {
    pub fn is_dry_run(&self) -> bool {
        self.dry_run == Some(true)
    }
}

/// A value of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Cell {
    text: String,
    /// The file stores it as a number, so a point in it is the decimal mark.
    is_number: bool,
}

impl Cell {
    fn text(text: impl Into<String>) -> Self {
        Self { text: text.into(), is_number: false }
    }

    fn number(number: impl ToString) -> Self {
        Self { text: number.to_string(), is_number: true }
    }

    fn trimmed(&self) -> &str {
        types::text::trim(&self.text)
    }
}

/// A line of the file that is not blank, before its columns have a meaning.
#[derive(Clone, Debug)]
struct Record {
    line: u64,
    cells: Vec<Cell>,
    fault: Option<Refusal>,
}

type Records<'a> = Box<dyn Iterator<Item = Record> + Send + 'a>;
