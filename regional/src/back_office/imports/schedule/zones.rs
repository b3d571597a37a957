//! Finds the time zone that a file states, as in `Start (UTC)`. Pure.

use common::text::shortened;
use jiff::tz::{Offset, TimeZone};

use crate::back_office::imports::words::{has_any, letters};

const ABBREVIATIONS: [(&str, &str); 6] = [
    ("cet cest mez mesz", "Europe/Berlin"),
    ("bst", "Europe/London"),
    ("et est edt eastern", "America/New_York"),
    ("ct cst cdt", "America/Chicago"),
    ("mt mst mdt", "America/Denver"),
    ("pt pst pdt pacific", "America/Los_Angeles"),
];

#[derive(PartialEq)]
pub struct Stated {
    pub zone: TimeZone,
    pub name: String,
    /// People write `GMT` or `UTC+1` for their local time also in summer, and `CST` is several zones.
    pub is_certain: bool,
}

pub fn of_column(name: &str) -> Option<Stated> {
    match name.split_once(['(', '[']) {
        Some((_, unit)) => named(unit.trim_end_matches([')', ']'])),
        None => ["utc", "gmt"]
            .into_iter()
            .find(|zone| letters(name).ends_with(zone) || has_any(name, zone))
            .and_then(named),
    }
}

pub fn named(text: &str) -> Option<Stated> {
    let name = shortened(text.trim(), 60);
    let (zone, is_certain) = if name.contains('/')
        && let Ok(zone) = TimeZone::get(&name)
    {
        (zone, true)
    } else if has_any(&name, "utc gmt z zulu") {
        let offset = name.find(['+', '-']).map_or(Some(Offset::UTC), |at| offset(&name[at..]))?;
        (TimeZone::fixed(offset), offset == Offset::UTC && !has_any(&name, "gmt"))
    } else {
        let (_, zone) = ABBREVIATIONS.iter().find(|(list, _)| has_any(&name, list))?;
        (TimeZone::get(zone).ok()?, false)
    };
    Some(Stated { zone, name, is_certain })
}

/// `+1`, `-03:30`, `+0100`
fn offset(text: &str) -> Option<Offset> {
    let number = i32::from(text.replace([':', ' '], "").parse::<i16>().ok()?);
    let minutes = if number.abs() < 100 { number * 60 } else { number / 100 * 60 + number % 100 };
    Offset::from_seconds(minutes * 60).ok()
}
