//! Finds the header of a table, and the field of each column by its name.

use types::Problem;
use types::text::{fold, shortened};

use crate::{MAX_COLUMNS, Record};

/// The header must be among the first records.
pub const HEADER_SEARCH: usize = 50;

/// What must be decided for a column as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Text,
    /// The order of day and month. A time may follow the date.
    Date,
    /// The decimal mark.
    Amount,
}

/// What an import reads from a column.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    pub name: &'static str,
    pub kind: Kind,
    pub required: bool,
    /// The column's usual names, the best first, as folded words joined by `_`. The field's own name counts too: first,
    /// unless it has another place here.
    pub names: &'static [&'static str],
}

impl Field {
    pub const fn text(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { name, kind: Kind::Text, required: false, names }
    }

    pub const fn date(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { kind: Kind::Date, ..Self::text(name, names) }
    }

    pub const fn amount(name: &'static str, names: &'static [&'static str]) -> Self {
        Self { kind: Kind::Amount, ..Self::text(name, names) }
    }

    #[must_use]
    pub const fn required(self) -> Self {
        Self { required: true, ..self }
    }

    /// How well a column's key names the field; the lowest is best.
    fn rank(&self, key: &str) -> Option<usize> {
        let is = |name: &str| name.chars().filter(|c| *c != '_').eq(key.chars());
        let listed = self.names.iter().position(|name| is(name)).map(|place| place + 1);
        listed.or_else(|| is(self.name).then_some(0))
    }
}

/// `Release Date`, `release_date` and `releaseDate` have the same key.
pub fn key(name: &str) -> String {
    fold(&shortened(name, 100)).chars().filter(|c| c.is_alphanumeric()).collect()
}

/// A name with a unit that would change the meaning of its numbers stays as it is.
fn without_unit(name: &str) -> &str {
    const OTHER_SCALES: &str = "h hr hrs hours std stunden s sec secs seconds sekunden ct cent cents p pence";
    match name.split_once(['(', '[', '（']) {
        Some((bare, unit))
            if !OTHER_SCALES.split(' ').any(|scale| scale == key(unit).trim_start_matches("in")) =>
        {
            bare
        }
        _ => name,
    }
}

/// The field of each column, by the names in `header`. Of several columns for a field, the best name wins.
pub fn assign(header: &Record, fields: &'static [Field]) -> Vec<Option<&'static Field>> {
    let names: Vec<&str> = header.cells.iter().take(MAX_COLUMNS).map(|cell| cell.trimmed()).collect();
    let mut assigned: Vec<Option<&'static Field>> = vec![None; names.len()];
    // A name that no field has is tried without its unit, as in `Balance (EUR)`.
    let known_key = |name: &&str| {
        let whole = key(name);
        let is_known = fields.iter().any(|field| field.rank(&whole).is_some());
        if is_known { (whole, false) } else { (key(without_unit(name)), true) }
    };
    let keys: Vec<(String, bool)> = names.iter().map(known_key).collect();
    for field in fields {
        let free = keys.iter().enumerate().filter(|(at, _)| assigned[*at].is_none());
        let best = free.filter_map(|(at, (key, is_cut))| Some((field.rank(key)?, *is_cut, at))).min();
        if let Some((.., at)) = best {
            assigned[at] = Some(field);
        }
    }
    assigned
}

/// How much a record looks like the header: its required fields, then all known ones.
pub type Score = (usize, usize);

/// The first of the records that names the most fields. If none names any, the first of the widest.
pub fn find_header(
    records: impl Iterator<Item = Record>,
    fields: &'static [Field],
) -> Option<(Score, Record)> {
    let mut best: Option<((Score, usize), Record)> = None;
    for record in records.take(HEADER_SEARCH) {
        let assigned = assign(&record, fields);
        let required = assigned.iter().flatten().filter(|field| field.required).count();
        let known = assigned.iter().flatten().count();
        let filled = record.cells.iter().filter(|cell| !cell.trimmed().is_empty()).count();
        // One known word among other values is data, such as the film `Genre`, unless it is a required column.
        let score = if required == 0 && known < 2 { (0, 0) } else { (required, known) };
        let rank = (score, if score == (0, 0) { filled.min(2) } else { 0 });
        if best.as_ref().is_none_or(|(most, _)| rank > *most) {
            best = Some((rank, record));
        }
    }
    best.map(|((score, _), record)| (score, record))
}

/// The fields that the option `columns` names.
pub fn chosen(
    list: &str,
    width: usize,
    fields: &'static [Field],
) -> Result<Vec<Option<&'static Field>>, Problem> {
    let mut assigned: Vec<Option<&'static Field>> = vec![None; width];
    for (at, name) in list.split(',').map(str::trim).enumerate().filter(|(_, name)| !name.is_empty()) {
        let Some(field) = fields.iter().find(|field| field.name == name) else {
            let known: Vec<&str> = fields.iter().map(|field| field.name).collect();
            let message = format!("`{}` is no field; use one of {}", shortened(name, 60), known.join(", "));
            return Err(Problem::invalid("columns", message));
        };
        if assigned.iter().flatten().any(|taken| taken.name == name) {
            return Err(Problem::invalid("columns", format!("names `{name}` twice")));
        }
        let beyond = || Problem::invalid("columns", format!("the table has only {width} columns"));
        *assigned.get_mut(at).ok_or_else(beyond)? = Some(field);
    }
    Ok(assigned)
}
