//! Decides which stored film a row of an import means, and what the row changes. Pure.
//!
//! Release dates move, and lists leave them out. So a film with the row's title and a date within a year is the same
//! film, unless something contradicts that. Remakes are further apart. Where it is unclear, the import asks.

use common::catalogue::Movie;
use common::text::shortened;
use tables::Change;

use super::details;
use super::parse::Film;
use super::rules::{Facts, natural_key, title_key};

/// Sources round a film's length, and count its credits or not.
const RUNTIME_TOLERANCE_MIN: i32 = 10;

#[derive(Debug)]
pub enum Match<'a> {
    /// By title and release date, or by title and an external id.
    Certain(&'a Movie),
    Likely(&'a Movie),
    Unclear(Vec<&'a Movie>),
    None,
}

/// `is_taken`: another row means that film.
pub fn find<'a>(film: &Film, stored: &[&'a Movie], is_taken: impl Fn(&Movie) -> bool) -> Match<'a> {
    if stored.is_empty() {
        return Match::None;
    }
    let new = &film.facts;
    let (key, title) = (new.natural_key(), title_key(&new.title));
    if let Some(movie) =
        stored.iter().copied().find(|movie| natural_key(&movie.title, movie.release_date) == key)
    {
        return Match::Certain(movie);
    }
    let has_title = |movie: &Movie| movie.titles().any(|own| title_key(own) == title);
    // Whether the ids agree, for each database that both name.
    let ids = |movie: &Movie| -> Vec<bool> {
        let own = |database: &str| movie.details.external_ids.iter().find(|(name, _)| *name == database);
        new.details.external_ids.iter().filter_map(|(database, id)| Some(own(database)?.1 == id)).collect()
    };
    let free = || stored.iter().copied().filter(|movie| !is_taken(movie));
    let by_id: Vec<&Movie> = free().filter(|movie| ids(movie).contains(&true)).collect();
    match by_id.as_slice() {
        [] => {}
        [movie] if has_title(movie) => return Match::Certain(movie),
        // A new title, or a mistyped id.
        _ => return Match::Unclear(by_id),
    }
    let is_near = |movie: &Movie| match (movie.release_date, new.release_date) {
        (Some(old), Some(new)) if film.has_only_year => (old.year() - new.year()).abs() <= 1,
        // 1 January may stand for its whole year.
        (Some(old), Some(new)) if old.day_of_year() == 1 => (old.year() - new.year()).abs() <= 1,
        (Some(old), Some(new)) => (old - new).get_days().abs() <= 366,
        _ => true,
    };
    let similar: Vec<&Movie> =
        free().filter(|movie| has_title(movie) && is_near(movie) && ids(movie).is_empty()).collect();
    let agrees = |movie: &Movie| {
        movie
            .runtime_min
            .zip(new.runtime_min)
            .is_none_or(|(old, new)| (old - new).abs() <= RUNTIME_TOLERANCE_MIN)
            && movie
                .director
                .as_ref()
                .zip(new.director.as_ref())
                .is_none_or(|(old, new)| title_key(old) == title_key(new))
    };
    match similar.as_slice() {
        [] => Match::None,
        [movie] if agrees(movie) => Match::Likely(movie),
        _ => Match::Unclear(similar),
    }
}

/// `Paper Kites (2026-11-05, 95 min, Ann Berg)`
pub fn describe(movie: &Movie) -> String {
    let (date, length) =
        (movie.release_date.map(|date| date.to_string()), movie.runtime_min.map(|m| format!("{m} min")));
    let known: Vec<String> = [date, length, movie.director.clone()].into_iter().flatten().collect();
    if known.is_empty() { movie.title.clone() } else { format!("{} ({})", movie.title, known.join(", ")) }
}

/// The film's facts with the values of the row; values that the row lacks stay.
pub fn merged(movie: &Movie, film: &Film) -> Facts {
    let (old, new) = (Facts::of(movie), film.facts.clone());
    let key = title_key(&new.title);
    let is_local_title = title_key(&old.title) != key && movie.titles().any(|title| title_key(title) == key);
    Facts {
        title: if is_local_title { old.title } else { new.title },
        release_date: if film.has_only_year {
            old.release_date.or(new.release_date)
        } else {
            new.release_date.or(old.release_date)
        },
        runtime_min: new.runtime_min.or(old.runtime_min),
        rating: new.rating.or(old.rating),
        genre: new.genre.or(old.genre),
        director: new.director.or(old.director),
        distributor: new.distributor.or(old.distributor),
        cast: if new.cast.is_empty() { old.cast } else { new.cast },
        synopsis: new.synopsis.or(old.synopsis),
        details: details::merged(&old.details, &new.details),
    }
}

/// The known values as a report shows them, by field.
fn values(facts: &Facts) -> Vec<(String, String)> {
    let plain = [
        ("title", Some(facts.title.clone())),
        ("release_date", facts.release_date.map(|date| date.to_string())),
        ("runtime_min", facts.runtime_min.map(|minutes| minutes.to_string())),
        ("rating", facts.rating.clone()),
        ("genre", facts.genre.clone()),
        ("director", facts.director.clone()),
        ("distributor", facts.distributor.clone()),
        ("cast", Some(facts.cast.join("; ")).filter(|names| !names.is_empty())),
        ("synopsis", facts.synopsis.clone()),
        ("trailer_url", facts.details.trailer_url.clone()),
    ];
    let ids = facts.details.external_ids.iter().map(|(database, id)| (database, Some(id.to_owned())));
    let mut values: Vec<(String, Option<String>)> =
        plain.into_iter().chain(ids).map(|(name, value)| (name.into(), value)).collect();
    for entry in &facts.details.localized {
        let place: Vec<&str> = entry.language.iter().chain(&entry.country).map(String::as_str).collect();
        let rating =
            entry.age_rating.as_ref().map(|rating| match (rating.accompanied_from, rating.min_age) {
                (Some(accompanied), Some(alone)) => format!("{} ({accompanied}/{alone})", rating.label),
                (None, Some(alone)) => format!("{} ({alone})", rating.label),
                _ => rating.label.clone(),
            });
        let local =
            [("title", entry.title.clone()), ("synopsis", entry.synopsis.clone()), ("rating", rating)];
        values.extend(local.map(|(name, value)| (format!("{name} ({})", place.join("-")), value)));
    }
    values.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

/// An import removes no value. Without `old`, these are the values of a new film.
pub fn changes(old: Option<&Facts>, new: &Facts) -> Vec<Change> {
    let old = old.map(values).unwrap_or_default();
    let change = |(field, value): (String, String)| {
        let from = old.iter().find(|(name, _)| *name == field).map(|(_, value)| value);
        let is_shown = from != Some(&value) && (from.is_some() || field != "title");
        is_shown.then(|| Change {
            field,
            from: from.map(|text| shortened(text, 80)),
            to: Some(shortened(&value, 80)),
        })
    };
    values(new).into_iter().filter_map(change).collect()
}
