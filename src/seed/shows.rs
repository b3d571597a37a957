//! Publishes the planned shows of a cinema.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::Context;
use jiff::civil::{Date, Weekday};
use jiff::{SignedDuration, Timestamp, ToSpan};
use serde_json::{Value, json};

use super::cinemas::Venue;
use super::plan::{self, Film, PlannedShow};
use crate::api::Api;

/// A show that starts sooner is too late to sell.
const NOTICE: SignedDuration = SignedDuration::from_mins(10);
const DAY: SignedDuration = SignedDuration::from_hours(24);
const LISTING_TIMEOUT: Duration = Duration::from_secs(120);

pub struct Show {
    /// The position in [`Venue::halls`].
    pub hall: usize,
    pub date: Date,
    pub starts_at: Timestamp,
    pub is_draft: bool,
    body: Value,
}

/// All shows of `days` business days, from `now` on.
pub fn coming(venue: &Venue, films: &[Film], now: Timestamp, days: u32) -> Vec<Show> {
    let dates = plan::plan_dates(now, &venue.zone, days);
    let each = dates.iter().flat_map(|date| (0..venue.halls.len()).map(move |hall| (*date, hall)));
    let shows = each.flat_map(|(date, hall)| of_day(venue, films, date, hall));
    shows.filter(|show| show.starts_at >= now + NOTICE).collect()
}

/// The shows within 24 hours from `now`. A past day has only one, which keeps the start short; the halls take turns.
pub fn of_past_day(venue: &Venue, films: &[Film], now: Timestamp) -> Vec<Show> {
    let today = now.to_zoned(venue.zone.clone()).date();
    let dates = today.series(1.day()).take(2);
    let each = dates.map(|date| (date, usize::from(date.day().unsigned_abs()) % venue.halls.len()));
    let is_in_the_evening = |show: &Show| show.starts_at.to_zoned(venue.zone.clone()).hour() >= 17;
    each.filter_map(|(date, hall)| of_day(venue, films, date, hall).into_iter().find(is_in_the_evening))
        .filter(|show| !show.is_draft && (now + NOTICE..now + NOTICE + DAY).contains(&show.starts_at))
        .collect()
}

fn of_day(venue: &Venue, films: &[Film], date: Date, hall: usize) -> Vec<Show> {
    let planned = plan::plan_day(venue.seed * 4 + hall, date, &venue.zone, films);
    let is_last_hall = hall + 1 == venue.halls.len();
    let show = |(slot, PlannedShow { film, starts_at, .. }): (usize, PlannedShow)| {
        let mut attributes = if hall == 0 { film.attributes.clone() } else { Vec::new() };
        let (mut visibility, mut note) = ("public", None);
        match (date.weekday(), slot) {
            (Weekday::Tuesday, 1) => attributes.push("audio_description".to_owned()),
            (Weekday::Sunday, 0) if is_last_hall => {
                attributes.push("relaxed".to_owned());
                note = Some("The lights stay dimmed, and the sound is lower.");
            }
            (Weekday::Saturday, 0) if is_last_hall => {
                (visibility, note) = ("private", Some("A birthday party"))
            }
            (Weekday::Monday, 0) if is_last_hall => visibility = "draft",
            _ => {}
        }
        let body = json!({
            "hall_id": venue.halls[hall].id, "movie_id": film.id, "starts_at": starts_at,
            "interval_min": film.interval_min(), "attributes": attributes, "visibility": visibility, "note": note,
        });
        Show { hall, date, starts_at, is_draft: visibility == "draft", body }
    };
    planned.into_iter().enumerate().map(show).collect()
}

/// Publishes the shows that fit, and returns them with their ids. A show does not fit if it exists already, if a user
/// has put another into its hall, or if a user has changed the price card so that no rule matches it.
pub async fn publish(api: &Api, venue: &Venue, mut shows: Vec<Show>) -> anyhow::Result<Vec<(String, Show)>> {
    let path = format!("/v1/cinemas/{}/programme", venue.id);
    let body = |shows: &[Show]| json!({"create": shows.iter().map(|show| &show.body).collect::<Vec<_>>()});
    while !shows.is_empty() {
        match api.post(&path, &body(&shows)).await {
            Ok(outcome) => {
                let ids: Vec<String> = serde_json::from_value(outcome["created"].clone())?;
                return Ok(ids.into_iter().zip(shows).collect());
            }
            Err(failure) if failure.code() == "programme-conflicts" => {}
            Err(failure) => return Err(failure.into()),
        }
        let tried = api.post(&format!("{path}?dry_run=true"), &body(&shows)).await?;
        let conflicts = tried["conflicts"].as_array().filter(|conflicts| !conflicts.is_empty());
        let conflicts = conflicts.context("the programme was refused, but has no conflicts")?;
        let refused: BTreeSet<u64> =
            conflicts.iter().filter_map(|conflict| conflict["index"].as_u64()).collect();
        anyhow::ensure!(!refused.is_empty(), "a conflict names no show: {tried}");
        shows =
            (0..).zip(shows).filter(|(index, _)| !refused.contains(index)).map(|(_, show)| show).collect();
    }
    Ok(Vec::new())
}

/// Waits until customers find these shows of the next hours. Lists follow the journals, and may still be busy with the past days.
pub async fn wait_until_listed(api: &Api, venue: &Venue, shows: &[(String, Show)]) -> anyhow::Result<()> {
    let mut missing: Vec<&str> = shows
        .iter()
        .filter(|(_, show)| show.body["visibility"] == "public")
        .map(|(id, _)| id.as_str())
        .collect();
    let deadline = Instant::now() + LISTING_TIMEOUT;
    // A late list is no reason to fail the start.
    while !missing.is_empty() && Instant::now() < deadline {
        tokio::time::sleep(Duration::from_millis(250)).await;
        let listed = api.get(&format!("/v1/shows?cinema_id={}&limit=200", venue.id)).await?;
        missing.retain(|id| !super::items(&listed["items"]).any(|show| show["id"] == *id));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::super::cinemas::Hall;
    use super::*;

    fn venue() -> Venue {
        let hall = |id: &str| Hall { id: id.to_owned(), rows: Vec::new(), free_seating: false };
        let zone = TimeZone::get("Europe/Berlin").unwrap();
        Venue { id: "cin".to_owned(), zone, seed: 7, halls: vec![hall("a"), hall("b"), hall("c")] }
    }

    fn films() -> Vec<Film> {
        [95, 147, 187]
            .map(|runtime_min| Film { id: "mov".to_owned(), runtime_min, attributes: Vec::new() })
            .into()
    }

    #[test]
    fn past_days_follow_each_other_without_a_gap_or_a_repetition_at_any_hour() {
        for hour in 0..24 {
            // The clocks change within these days.
            let first =
                "2026-10-20T00:00:00Z".parse::<Timestamp>().unwrap() + SignedDuration::from_hours(hour);
            let shows = (0..10).flat_map(|day| of_past_day(&venue(), &films(), first + DAY * day));
            let dates: Vec<Date> = shows.map(|show| show.date).collect();
            assert!((9..=11).contains(&dates.len()), "{dates:?}");
            assert!(dates.windows(2).all(|pair| pair[0].tomorrow().unwrap() == pair[1]), "{dates:?}");
        }
    }

    #[test]
    fn a_week_has_a_draft_a_private_show_and_attributes() {
        let week = coming(&venue(), &films(), "2026-11-18T05:00:00Z".parse().unwrap(), 7);
        let count = |wanted: &str| week.iter().filter(|show| show.body.to_string().contains(wanted)).count();
        assert_eq!([count("draft"), count("private"), count("relaxed")], [1, 1, 1]);
        assert!(count("audio_description") > 0);
    }
}
