//! Gives each column its field: by a known layout, or else by its name and its values. Asks where two columns fit a field,
//! and where an ignored one may matter.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use crate::columns::{self, Assigned};
use crate::names::{Name, is_first_value, is_named};
use crate::row::plain;
use crate::statuses::is_part_of_address;
use crate::{Field, Kind, Layout, Question, Refusal, Report, Row, Tier};

const MAX_SAMPLED_ROWS: usize = 20_000;
const MAX_DISTINCT_VALUES: usize = 2_000;

/// The folded values of a column.
#[derive(Clone, Default)]
struct Sample {
    distinct: BTreeSet<String>,
    /// Of all values in their order.
    hash: DefaultHasher,
    has_row_without_digits: bool,
}

/// `5.00` equals `5`, and `6001 2233` equals `60012233`.
fn comparable(value: &str) -> Cow<'_, str> {
    if value.contains('.')
        && let Ok(number) = value.parse::<f64>()
    {
        return number.to_string().into();
    }
    if value.contains(' ') { value.replace(' ', "").into() } else { value.into() }
}

impl Sample {
    fn values(&self) -> Vec<&str> {
        self.distinct.iter().map(String::as_str).collect()
    }

    fn has_digits(&self) -> bool {
        self.distinct.iter().any(|value| value.contains(|c: char| c.is_ascii_digit()))
    }

    /// An empty column of balances must not yield to that of the first values.
    fn fits(&self, field: &Field) -> bool {
        if self.distinct.is_empty() {
            return !field.is_decisive || field.kind == Kind::Amount;
        }
        field.fits.is_none_or(|fits| self.distinct.iter().any(|value| fits(value)))
    }
}

pub struct Assignment {
    fields: &'static [Field],
    samples: Vec<Sample>,
    pub names: Vec<Name>,
    pub layout: Option<&'static Layout>,
    pub assigned: Assigned,
    /// The columns about which the layout or the user has decided.
    pub settled: Vec<bool>,
    /// Why no row can be read yet.
    pub open: Option<Refusal>,
}

fn has_suspect_name(name: &Name, field: &Field) -> bool {
    field.suspect_words.iter().any(|word| name.has_word(word))
}

impl Assignment {
    pub fn new(
        names: Vec<Name>,
        rows: impl Iterator<Item = Row>,
        fields: &'static [Field],
        layouts: &'static [Layout],
    ) -> Self {
        let has = |mark: &&str| names.iter().any(|name| is_named(&name.key, mark));
        let layout = layouts.iter().find(|layout| layout.marks.iter().all(has));
        let is_candidate = |name: &Name| {
            layout.is_some_and(|layout| layout.columns.iter().any(|(column, _)| is_named(&name.key, column)))
                || fields
                    .iter()
                    .any(|field| name.rank(field, fields).is_some() || has_suspect_name(name, field))
        };
        let width = names.len();
        let candidates: Vec<usize> = (0..width).filter(|at| is_candidate(&names[*at])).collect();
        let mut samples = vec![Sample::default(); width];
        for row in rows.take(MAX_SAMPLED_ROWS) {
            for at in &candidates {
                let (sample, value) = (&mut samples[*at], row.cells.get(*at).and_then(plain));
                value.as_deref().map(comparable).hash(&mut sample.hash);
                sample.has_row_without_digits = sample.has_row_without_digits
                    || value.as_ref().is_none_or(|value| !value.contains(char::is_numeric));
                if sample.distinct.len() < MAX_DISTINCT_VALUES {
                    sample.distinct.extend(value);
                }
            }
        }
        let settled =
            (0..width).map(|at| is_part_of_address(&names[at], &names, &samples[at].values())).collect();
        Self { fields, samples, names, layout, assigned: vec![None; width], settled, open: None }
    }

    /// `line` is that of the header.
    pub fn decide(&mut self, chosen: Option<Assigned>, line: u64, report: &mut Report) {
        let is_chosen = chosen.is_some();
        match chosen {
            Some(chosen) => self.follow_user(chosen),
            None => self.follow_names(),
        }
        for field in self.fields {
            let asked = match self.column_of(field) {
                Some(at) if field.is_decisive && !is_chosen && !self.settled[at] => {
                    self.ask_about_rivals(field, at, line, report)
                }
                None if !field.required && (is_chosen || self.layout.is_none()) => {
                    self.ask_about_ignored(field, line, report)
                }
                _ => Ok(()),
            };
            self.open = self.open.take().or(asked.err());
        }
    }

    pub fn tier(&self, at: usize, field: &Field) -> Option<Tier> {
        self.names[at].rank(field, self.fields).map(|(tier, ..)| tier)
    }

    fn column_of(&self, field: &Field) -> Option<usize> {
        self.assigned.iter().position(|own| own.is_some_and(|own| own.name == field.name))
    }

    fn ignored(&self) -> impl Iterator<Item = usize> {
        (0..self.names.len()).filter(|at| self.assigned[*at].is_none() && !self.settled[*at])
    }

    /// Whoever leaves out a column with an unmistakable name means it. Among a vendor's many columns, it may be overlooked.
    fn follow_user(&mut self, chosen: Assigned) {
        self.assigned = chosen;
        for at in 0..self.names.len() {
            let is_dropped = |field: &Field| {
                self.column_of(field).is_none()
                    && self.tier(at, field).is_some_and(|tier| tier <= Tier::Specific)
            };
            let is_meant = match self.layout {
                Some(layout) => layout
                    .columns
                    .iter()
                    .any(|(column, field)| field.is_empty() && is_named(&self.names[at].key, column)),
                None => self.fields.iter().any(is_dropped),
            };
            self.settled[at] |= is_meant;
        }
    }

    /// An empty column gets its field only after all others, and not if the field may be absent.
    fn follow_names(&mut self) {
        let listed = self.layout.map_or(&[][..], |layout| layout.columns);
        self.follow_layout(|sample, field| !sample.distinct.is_empty() || field.kind == Kind::Amount);
        let (samples, settled) = (&self.samples, &self.settled);
        let fits = |at: usize, field: &Field| (!settled[at]).then(|| samples[at].fits(field));
        columns::assign(&self.names, self.fields, &mut self.assigned, fits);
        self.follow_layout(|_, field| !listed.contains(&("", field.name)));
    }

    fn follow_layout(&mut self, is_due: impl Fn(&Sample, &Field) -> bool) {
        for (column, field) in self.layout.map_or(&[][..], |layout| layout.columns) {
            let field = self.fields.iter().find(|known| known.name == *field);
            for at in 0..self.names.len() {
                if self.assigned[at].is_none() && is_named(&self.names[at].key, column) {
                    self.assigned[at] = field
                        .filter(|field| is_due(&self.samples[at], field) && self.column_of(field).is_none());
                    self.settled[at] = true;
                }
            }
        }
    }

    fn is_suspect(&self, at: usize, field: &Field) -> bool {
        let values = &self.samples[at];
        has_suspect_name(&self.names[at], field)
            && !values.distinct.is_empty()
            && (field.matters)(&values.values())
    }

    fn ask_about_rivals(
        &mut self,
        field: &'static Field,
        best: usize,
        line: u64,
        report: &mut Report,
    ) -> Result<(), Refusal> {
        let (tier, own) = (self.tier(best, field), &self.samples[best]);
        let is_rival = |at: &usize| {
            let other = &self.samples[*at];
            let is_peer = self.tier(*at, field) == tier
                && (other.has_digits() || !own.has_digits())
                && self.names[*at].has_minor_unit() == self.names[best].has_minor_unit();
            // Beside long codes, short values are row numbers or flags.
            let is_too_short = field.required
                && field.kind == Kind::Text
                && own.distinct.iter().all(|value| value.len() >= 8)
                && other.distinct.iter().all(|value| value.len() <= 4);
            (is_peer || (tier == Some(Tier::Vague) && self.is_suspect(*at, field)))
                && !other.distinct.is_empty()
                && !is_too_short
                && !(field.kind == Kind::Amount && is_first_value(&self.names[*at].written))
                && other.fits(field)
                && other.hash.finish() != own.hash.finish()
        };
        let mut rivals: Vec<usize> = self.ignored().filter(is_rival).collect();
        if rivals.is_empty() {
            return Ok(());
        }
        rivals.insert(0, best);
        let id = |at: usize| (at + 1).to_string();
        let text = format!("Which column has the {}?", field.name);
        let question = Question::new("which-column", field.name, line, field.name, text);
        let question =
            rivals.iter().fold(question, |question, at| question.choice(id(*at), &self.names[*at].written));
        let answer = report.ask(question)?;
        for at in rivals {
            self.assigned[at] = (id(at) == answer).then_some(field);
        }
        Ok(())
    }

    fn ask_about_ignored(
        &mut self,
        field: &'static Field,
        line: u64,
        report: &mut Report,
    ) -> Result<(), Refusal> {
        let implying =
            self.assigned.iter().position(|own| own.is_some_and(|own| own.name == field.implied_by));
        if implying.is_some_and(|at| !self.samples[at].has_row_without_digits) {
            return Ok(());
        }
        let suspects: Vec<usize> = self.ignored().filter(|at| self.is_suspect(*at, field)).collect();
        for &at in &suspects {
            self.settled[at] = true;
            let name = &self.names[at].written;
            let text = format!("How is the column \"{name}\" to be read?");
            let question = Question::new("ignored-column", at + 1, line, name, text)
                .choice(field.name, format!("as `{}`", field.name))
                .choice("ignore", "ignore it");
            if report.ask(question)? == field.name {
                self.assigned[at] = Some(field);
                if suspects.last() != Some(&at) {
                    report.warn(format!(
                        "only \"{name}\" is read as `{}`; columns are not added up",
                        field.name
                    ));
                }
                break;
            }
        }
        Ok(())
    }
}
