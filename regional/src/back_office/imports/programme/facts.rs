//! Reads what a row states besides place, film and visibility. An empty cell states nothing. Pure.

use common::text::shortened;
use serde_json::{Map, Value};
use tables::{Refusal, Report, Row};

use super::languages::{AUDIO, Language, Languages, SUBTITLES};
use super::versions;
use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::schedule::{DATE, TIME};
use crate::back_office::imports::words::letters;

/// Members of a new show, or of a change of one.
pub type Facts = Map<String, Value>;

fn invalid(row: &Row, field: &str, why: &str) -> Refusal {
    Refusal::new("invalid-value", format!("{field}: {} {why}", quoted(cell(row, field))))
}

/// `of_title`: the attributes in the film's title. `stored`: the view of the show, if it exists.
pub fn read(
    row: &Row,
    of_title: &[String],
    stored: Option<&Value>,
    languages: &Languages,
    report: &mut Report,
) -> Result<Facts, Refusal> {
    let mut facts = minutes(row)?;
    let mut implied = [of_title.to_vec(), version(row), versions::formats(cell(row, "visibility"))].concat();
    for field in [AUDIO, SUBTITLES] {
        match languages.read(row, field, report)? {
            Language::Unstated => {}
            Language::Tag(tag) => facts.extend([(field.to_owned(), Value::from(tag))]),
            Language::Version(attributes) => implied.extend(attributes),
        }
    }
    if stored.is_none() && implied.iter().any(|attribute| versions::is_original(attribute)) {
        // The show would get the cinema's usual language.
        facts.entry(AUDIO).or_insert_with(|| "".into());
    }
    if let Some(attributes) = attributes(row, implied, stored)? {
        facts.insert("attributes".into(), attributes.into());
    }
    if let Some(note) = row.known("note") {
        facts.insert("note".into(), common::text::clean(note).into());
    }
    Ok(facts)
}

fn minutes(row: &Row) -> Result<Facts, Refusal> {
    let time = |field: &str| row.time(field).ok().flatten();
    let between = |from: &str, to: &str| {
        i32::try_from(time(from)?.duration_until(time(to)?).as_mins().rem_euclid(24 * 60)).ok()
    };
    let start = if time(TIME.name).is_some() { TIME.name } else { DATE.name };
    let interval = row.minutes("interval_min")?.unwrap_or(0);
    let film = between("feature_start_time", "end_time").map(|all| all.saturating_sub(interval));
    let mut facts = Facts::new();
    for (field, most, of_times) in [
        ("runtime_min", 1_440, film.filter(|minutes| *minutes > 0)),
        ("advertising_min", 120, between(start, "feature_start_time")),
        ("interval_min", 120, None),
        ("cleaning_min", 240, between("end_time", "cleanup_end_time")),
    ] {
        if let Some(minutes) = row.minutes(field)?.or(of_times.filter(|minutes| *minutes <= most)) {
            if !(0..=most).contains(&minutes) {
                return Err(invalid(row, field, &format!("must be at most {most} minutes")));
            }
            facts.insert(field.into(), minutes.into());
        }
    }
    Ok(facts)
}

/// Only known words count, since the column may have internal ones. One named `3D` has yes or no.
fn version(row: &Row) -> Vec<String> {
    if row.flag("version") == Ok(Some(true)) {
        return versions::formats(&letters(row.column_name("version")));
    }
    let text = shortened(cell(row, "version"), 100);
    versions::only(&text).unwrap_or_else(|| versions::formats(&text))
}

/// The columns `format` and `attributes` replace the show's attributes; what other cells imply is added.
fn attributes(
    row: &Row,
    mut all: Vec<String>,
    stored: Option<&Value>,
) -> Result<Option<Vec<String>>, Refusal> {
    let listed = [row.list("format"), row.list("attributes")].concat();
    if listed.is_empty() {
        if all.is_empty() {
            return Ok(None);
        }
        let is_flat = all.iter().any(|code| code == "2d");
        let kept = stored.and_then(|view| view["attributes"].as_array()).into_iter().flatten();
        all.extend(
            kept.filter_map(Value::as_str).filter(|code| !is_flat || *code != "3d").map(str::to_owned),
        );
    }
    for entry in &listed {
        let too_long = || invalid(row, "attributes", "has an entry that is too long");
        all.extend(versions::of_entry(entry).ok_or_else(too_long)?);
    }
    all.retain(|code| code != "2d");
    all.sort_by_key(|code| code.to_lowercase());
    all.dedup_by_key(|code| code.to_lowercase());
    Ok(Some(all))
}

/// A fact as it is compared and shown. The order of a list does not matter.
pub fn text_of(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        Value::Array(items) => {
            let mut items: Vec<String> = items.iter().filter_map(text_of).collect();
            items.sort();
            (!items.is_empty()).then(|| items.join(", "))
        }
        other => Some(other.to_string()),
    }
}
