//! Finds the header of a table, and the field of each column by its name.

use types::Problem;
use types::text::shortened;

use crate::names::Name;
use crate::{Field, MAX_COLUMNS, Record};

/// The header must be among the first records.
pub const HEADER_SEARCH: usize = 50;

/// The field of each column.
pub type Assigned = Vec<Option<&'static Field>>;

pub fn names(header: &Record) -> Vec<Name> {
    header.cells.iter().take(MAX_COLUMNS).map(|cell| Name::new(cell.trimmed())).collect()
}

/// Gives each field without a column the free one with the best name. `fits` tells whether a column's values suit a field,
/// which counts before its name; `None` excludes the column.
pub fn assign(
    names: &[Name],
    fields: &'static [Field],
    assigned: &mut [Option<&'static Field>],
    fits: impl Fn(usize, &Field) -> Option<bool>,
) {
    for field in fields {
        if assigned.iter().flatten().any(|taken| taken.name == field.name) {
            continue;
        }
        let free = names.iter().enumerate().filter(|(at, _)| assigned[*at].is_none());
        let named = free.filter_map(|(at, name)| Some((name.rank(field, fields)?, at)));
        let best = named.filter_map(|(rank, at)| Some((!fits(at, field)?, rank, at))).min();
        if let Some((.., at)) = best {
            assigned[at] = Some(field);
        }
    }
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
        let names = names(&record);
        let mut assigned = vec![None; names.len()];
        assign(&names, fields, &mut assigned, |_, _| Some(true));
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
pub fn chosen(list: &str, width: usize, fields: &'static [Field]) -> Result<Assigned, Problem> {
    let mut assigned: Assigned = vec![None; width];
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
