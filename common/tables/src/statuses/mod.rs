//! Finds the rows that are canceled, refunded or blocked. Any column can say so, not only that of the field `status`.
//!
//! Invariant: a row is void without a question only if both the column's name and the value are unmistakable.

mod words;

use std::collections::HashSet;

use types::text::shortened;

use self::words::{
    ADDRESS, ENDS, FOREIGN, KEEPS, MAY_END, MONEY, NEGATION, NO, OWN, PAID, REMARK, REMARKED_END, STATUS,
    VALID, VOID, YES,
};
use crate::expiry::is_no_date;
use crate::names::{Name, is_in};
use crate::numbers::Written;
use crate::row::plain;
use crate::{Question, Refusal, Report, Row, Tier, dates};

/// Each costs time in every row.
const MAX_COLUMNS: usize = 20;

/// An import's own words, which precede the common ones. Each is folded and has only letters; spaces separate them.
pub struct Vocabulary {
    pub valid: &'static str,
    pub void: &'static str,
    /// Words in the name of a column in which a yes or a date ends a row.
    pub flags: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// With other numbers beside them, 0 and 1 are codes and mean neither no nor yes.
    Status {
        has_codes: bool,
    },
    Ends,
    /// A yes or a date may end a row; an amount does not.
    MayEnd,
    Keeps,
    Paid,
    /// A negative amount may be a refund.
    Money,
    /// Free text, such as `reported stolen`.
    Remark,
    /// Its name tells nothing, but it may have a word such as `refunded`.
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sign {
    Void,
    Doubtful,
    Unknown,
}

struct Watched {
    index: usize,
    name: Name,
    role: Role,
    is_field: bool,
    is_unmistakable: bool,
}

/// The columns of a file that can end a row.
pub struct Statuses {
    columns: Vec<Watched>,
    valid: HashSet<&'static str>,
    void: HashSet<&'static str>,
}

fn letters(folded: &str) -> String {
    folded.chars().filter(|c| c.is_alphanumeric()).collect()
}

fn has_any(name: &Name, words: &str) -> bool {
    words.split_whitespace().any(|word| name.has_word(word))
}

/// Whether the key consists of words of the lists.
fn is_made_of(mut key: &str, lists: &[&str]) -> bool {
    while !key.is_empty() {
        let words = lists.iter().flat_map(|list| list.split_whitespace());
        match words.filter_map(|word| key.strip_prefix(word)).min_by_key(|rest| rest.len()) {
            Some(rest) => key = rest,
            None => return false,
        }
    }
    true
}

/// Whether a column `State` has values such as `OR` and `OK`.
pub(crate) fn is_part_of_address(name: &Name, all: &[Name], values: &[&str]) -> bool {
    let is_status = |value: &&str| [VALID, VOID, YES, NO].iter().any(|list| is_in(list, &letters(value)));
    let is_short = |value: &&str| value.len() == 2;
    name.key == "state"
        && !values.iter().any(|value| !is_short(value) && is_status(value))
        && !values.iter().all(is_status)
        && (values.iter().all(is_short) || all.iter().any(|other| has_any(other, ADDRESS)))
}

/// The role of a column without a field, and whether its name is unmistakable.
fn role_of(name: &Name, flags: &str) -> Option<(Role, bool)> {
    let is_only = |words: &str| has_any(name, words) && is_made_of(&name.key, &[words, OWN]);
    Some(match () {
        // Its key contains `seats` by chance.
        () if name.key == "seatstatus" => (Role::Other, false),
        () if has_any(name, FOREIGN) => return None,
        () if has_any(name, ENDS) || has_any(name, flags) => (Role::Ends, is_only(ENDS) || is_only(flags)),
        () if has_any(name, MAY_END) => (Role::MayEnd, false),
        () if is_only(STATUS) || name.has_word("status") => {
            (Role::Status { has_codes: false }, is_only(STATUS))
        }
        () if is_only(KEEPS) => (Role::Keeps, true),
        () if is_only(PAID) => (Role::Paid, false),
        () if is_only(MONEY) => (Role::Money, false),
        () if has_any(name, REMARK) => (Role::Remark, false),
        () => (Role::Other, false),
    })
}

impl Statuses {
    pub fn of(rows: &[Row], words: &Vocabulary, report: &mut Report) -> Self {
        let places = rows.first().map_or(&[][..], |row| row.places.as_slice());
        let (mut columns, mut named) = (Vec::new(), 0);
        for (index, column) in report.columns.iter_mut().enumerate() {
            let (name, is_field) = (Name::new(&column.name), column.field == Some("status"));
            // A column `Type` may have `Sale` and `Refund` instead of categories.
            let is_vague = places.iter().any(|place| {
                place.index == index && place.tier == Some(Tier::Vague) && !place.field.is_verbatim
            });
            let (mut role, is_unmistakable) = match role_of(&name, words.flags) {
                Some((Role::Ends, true)) if is_field => (Role::Ends, true),
                _ if is_field => (Role::Status { has_codes: false }, true),
                Some(found) if column.field.is_none() && !column.is_settled => found,
                _ if is_vague => (Role::Other, false),
                _ => continue,
            };
            named += usize::from(role != Role::Other);
            if named > MAX_COLUMNS && !is_field {
                continue;
            }
            if let Role::Status { has_codes } = &mut role {
                let mut numbers =
                    rows.iter().filter_map(|row| row.cells.get(index)?.trimmed().parse::<i64>().ok());
                *has_codes = numbers.any(|number| !(0..=1).contains(&number));
            }
            column.is_status = is_unmistakable;
            columns.push(Watched { index, name, role, is_field, is_unmistakable });
        }
        if named > MAX_COLUMNS {
            report.warn(format!("only the first {MAX_COLUMNS} columns that look like a status are checked"));
        }
        report.warn_of_ignored_columns();
        let merged = |own: &'static str, common: &'static str, opposite: &str| -> HashSet<&'static str> {
            own.split_whitespace()
                .chain(common.split_whitespace().filter(|word| !is_in(opposite, word)))
                .collect()
        };
        Self {
            columns,
            valid: merged(words.valid, VALID, words.void),
            void: merged(words.void, VOID, words.valid),
        }
    }

    /// Columns with one of these words end a row only after a question.
    #[must_use]
    pub fn doubting(mut self, words: &str) -> Self {
        for column in self.columns.iter_mut().filter(|column| has_any(&column.name, words)) {
            (column.role, column.is_unmistakable) = (Role::MayEnd, false);
        }
        self
    }

    /// The statuses of a row as they are written.
    pub fn values<'a>(&'a self, row: &'a Row) -> impl Iterator<Item = &'a str> {
        let columns = self
            .columns
            .iter()
            .filter(|column| column.is_unmistakable && matches!(column.role, Role::Status { .. }));
        columns.filter_map(|column| Some(row.cells.get(column.index)?.trimmed()))
    }

    /// What a folded value says against its row.
    fn sign(&self, role: Role, value: &str) -> Option<Sign> {
        let word = letters(value);
        let (is_valid, is_void) = (self.valid.contains(word.as_str()), self.void.contains(word.as_str()));
        let is_yes = || is_in(YES, value) || is_in("✓ ✔ ✅ 1.0", value);
        let is_no = || is_in(NO, value) || value == "0.0";
        let is_zero =
            || Written::new(value).is_some_and(|number| number.digits.chars().all(|c| "0.,".contains(c)));
        let says = |list| value.split(|c: char| !c.is_alphabetic()).any(|word| is_in(list, word));
        match role {
            Role::Status { .. } if is_void => Some(Sign::Void),
            Role::Status { has_codes: false } if is_no() => Some(Sign::Void),
            Role::Status { has_codes: false } if is_yes() => None,
            Role::Status { .. } => {
                (!is_valid && !value.chars().all(|c| "-.".contains(c))).then_some(Sign::Unknown)
            }
            Role::Ends if is_no() || is_zero() || is_no_date(value) || is_in("na f", value) => None,
            Role::Ends if is_yes() || is_void || value == "x" => Some(Sign::Void),
            Role::Ends
                if value.replace(',', ".").parse::<f64>().is_err() && !dates::meanings(value).is_empty() =>
            {
                Some(Sign::Void)
            }
            Role::Ends => {
                (!value.starts_with("not ") && !value.starts_with("nicht ")).then_some(Sign::Doubtful)
            }
            Role::MayEnd => self.sign(Role::Ends, value).filter(|sign| *sign == Sign::Void),
            Role::Keeps => (is_no() || is_void || value == "f").then_some(Sign::Void),
            Role::Paid => (is_no() && !is_zero()).then_some(Sign::Doubtful),
            Role::Money => (Written::new(value)?.is_negative && !is_zero()).then_some(Sign::Doubtful),
            Role::Remark if says(REMARKED_END) && !says(NEGATION) => Some(Sign::Doubtful),
            // That is a category of tickets too.
            Role::Remark | Role::Other => (is_void && word != "disabled").then_some(Sign::Doubtful),
        }
    }

    /// Why the row is void, if it is. An error while that depends on a question.
    pub fn why_void(&self, row: &Row, report: &mut Report) -> Result<Option<String>, Refusal> {
        let mut signs = Vec::new();
        for column in &self.columns {
            let Some(cell) = row.cells.get(column.index) else { continue };
            let sign = plain(cell).and_then(|value| self.sign(column.role, &value));
            signs.extend(sign.map(|sign| (sign, column, shortened(cell.trimmed(), 60))));
        }
        // A row that is surely void needs no question.
        signs.sort_by_key(|(sign, column, _)| (!column.is_unmistakable, *sign));
        for (sign, column, value) in signs {
            if column.counts(sign, &value, row.line, report)?
                && (sign != Sign::Unknown || is_void_status(&value, row.line, report)?)
            {
                let name =
                    if column.is_field { "status".into() } else { format!("\"{}\"", column.name.written) };
                return Ok(Some(format!("its {name} is \"{value}\"")));
            }
        }
        Ok(None)
    }
}

impl Watched {
    fn counts(&self, sign: Sign, value: &str, line: u64, report: &mut Report) -> Result<bool, Refusal> {
        if self.is_field {
            return Ok(true);
        }
        let subject = format!("{}: {value}", self.name.written);
        let text = format!("Does the column with \"{subject}\" tell which rows are no longer valid?");
        let is_sure = self.is_unmistakable && sign != Sign::Doubtful;
        let question = Question::new("status-column", self.index + 1, line, subject, text)
            .choice("status", "yes")
            .choice("ignore", "no, ignore it");
        let answer = if is_sure { report.assume(question, "status") } else { report.ask(question)? };
        Ok(answer == "status")
    }
}

fn is_void_status(value: &str, line: u64, report: &mut Report) -> Result<bool, Refusal> {
    let text = format!("Are rows with the status \"{value}\" valid?");
    let answer = report.ask(Question::about("unknown-status", value, line, text).valid_or_void());
    Ok(answer.map_err(|open| Refusal::new("unknown-status", open.reason))? == "void")
}
