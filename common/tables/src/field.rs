//! What an import tells the reader: its fields with their usual names, and the layouts of other systems' exports.

use crate::names::is_named;

/// What must be decided for a column as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Text,
    /// The order of day and month. A time may follow the date.
    Date,
    /// As `Date`, but the order matters only where it decides whether the day has passed.
    Expiry,
    /// The decimal mark.
    Amount,
}

/// How surely a column's name means a field; the surest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    Own,
    Specific,
    General,
    Vague,
}

/// What an import reads from a column. Names are folded words joined by `_`, the best first.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// It counts as the best name, unless a list has it.
    pub name: &'static str,
    pub kind: Kind,
    pub required: bool,
    specific: &'static [&'static str],
    general: &'static [&'static str],
    vague: &'static [&'static str],
    pub(crate) is_decisive: bool,
    pub(crate) is_verbatim: bool,
    pub(crate) fits: Option<fn(&str) -> bool>,
    pub(crate) suspect_words: &'static [&'static str],
    pub(crate) matters: fn(&[&str]) -> bool,
    pub(crate) implied_by: &'static str,
}

fn may_be_date(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit()) && !(text.contains(':') && crate::times::time(text).is_some())
}

impl Field {
    pub const fn text(name: &'static str, specific: &'static [&'static str]) -> Self {
        Self {
            name,
            kind: Kind::Text,
            required: false,
            specific,
            general: &[],
            vague: &[],
            is_decisive: false,
            is_verbatim: false,
            fits: None,
            suspect_words: &[],
            matters: |_| false,
            implied_by: "",
        }
    }

    pub const fn date(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { kind: Kind::Date, ..Self::text(name, names) }.fits(may_be_date)
    }

    pub const fn expiry(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { kind: Kind::Expiry, ..Self::date(name, names) }
    }

    pub const fn amount(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { kind: Kind::Amount, ..Self::text(name, names) }
    }

    #[must_use]
    pub const fn required(self) -> Self {
        Self { required: true, ..self.verbatim() }
    }

    /// Names that yield to a specific one, as `Date` does to `Show date`.
    #[must_use]
    pub const fn or(self, general: &'static [&'static str]) -> Self {
        Self { general, ..self }
    }

    /// Names that often mean something else, such as `Value`.
    #[must_use]
    pub const fn or_vaguely(self, vague: &'static [&'static str]) -> Self {
        Self { vague, ..self }
    }

    /// The wrong column would do harm, so two of one tier with different values are a question.
    #[must_use]
    pub const fn decisive(self) -> Self {
        Self { is_decisive: true, ..self }
    }

    /// `Unknown` and `TBC` are values here, and no empty cells.
    #[must_use]
    pub const fn verbatim(self) -> Self {
        Self { is_verbatim: true, ..self }
    }

    /// A column in which no folded value fits yields to any other.
    #[must_use]
    pub const fn fits(self, fits: fn(&str) -> bool) -> Self {
        Self { fits: Some(fits), ..self }
    }

    /// If the field has no column or a vague one, an ignored column is a question when its name has one of the words and
    /// its distinct folded values matter.
    #[must_use]
    pub const fn suspect(self, suspect_words: &'static [&'static str], matters: fn(&[&str]) -> bool) -> Self {
        Self { suspect_words, matters, ..self }
    }

    /// No column is suspect if every row has digits in this other field, as seats settle a quantity.
    #[must_use]
    pub const fn implied_by(self, implied_by: &'static str) -> Self {
        Self { implied_by, ..self }
    }

    /// How well a column's key names the field; the lowest is best.
    pub(crate) fn rank(&self, key: &str) -> Option<(Tier, usize)> {
        [(Tier::Specific, self.specific), (Tier::General, self.general), (Tier::Vague, self.vague)]
            .into_iter()
            .find_map(|(tier, names)| Some((tier, names.iter().position(|name| is_named(key, name))?)))
            .or_else(|| is_named(key, self.name).then_some((Tier::Own, 0)))
    }
}

/// The export of another system. Columns that it does not list are assigned by their names, since people add some.
#[derive(Clone, Copy, Debug)]
pub struct Layout {
    pub name: &'static str,
    /// The columns by which it is recognised.
    pub marks: &'static [&'static str],
    /// Columns with their fields, the best first. `(column, "")` is ignored, and `("", field)` may be absent.
    pub columns: &'static [(&'static str, &'static str)],
}
