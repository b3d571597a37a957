//! Plans the shows of a week: which film is shown in which hall at which time. Pure functions.
//!
//! Invariants: in a hall no show starts before the previous one has ended and the hall has been cleaned. The plan of
//! a day depends only on the hall, the date and the films, so that planning the same day again gives the same shows.

use jiff::civil::{Date, Time, Weekday};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};

/// The advertising before every film.
pub const ADVERTISING_MIN: i64 = 15;
/// A film of more than three hours has an interval of this length.
const INTERVAL_MIN: i64 = 10;
/// Minutes between two shows in one hall; a little more than the service requires.
const TURNAROUND_MIN: i64 = 25;
/// Shows start at multiples of this many minutes.
const GRID_MIN: i64 = 5;
/// A show that would start more than this many minutes after its slot is omitted.
const MAX_DELAY_MIN: i64 = 75;

/// Preferred start times of the shows of a day, in minutes after midnight.
const WEEKDAY_SLOTS_MIN: [i64; 3] = [14 * 60 + 15, 17 * 60 + 15, 20 * 60 + 15];
const WEEKEND_SLOTS_MIN: [i64; 4] = [10 * 60 + 45, 13 * 60 + 45, 17 * 60, 20 * 60];
/// An additional slot on Fridays and Saturdays. Most of these shows end after midnight, and a few start after it.
const LATE_SLOT_MIN: i64 = 23 * 60 + 15;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Film {
    pub id: String,
    pub runtime_min: i64,
    pub attributes: Vec<String>,
}

impl Film {
    pub fn interval_min(&self) -> i64 {
        if self.runtime_min > 180 { INTERVAL_MIN } else { 0 }
    }

    fn show_min(&self) -> i64 {
        ADVERTISING_MIN + self.runtime_min + self.interval_min()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedShow {
    pub film: Film,
    pub starts_at: Timestamp,
    pub ends_at: Timestamp,
}

/// Plans one hall's shows on one business day. `hall` is any number that differs between the halls of a cinema.
pub fn plan_day(hall: usize, date: Date, zone: &TimeZone, films: &[Film]) -> Vec<PlannedShow> {
    if films.is_empty() {
        return Vec::new();
    }
    let weekday = date.weekday();
    let mut slots = match weekday {
        Weekday::Saturday | Weekday::Sunday => WEEKEND_SLOTS_MIN.to_vec(),
        _ => WEEKDAY_SLOTS_MIN.to_vec(),
    };
    if matches!(weekday, Weekday::Friday | Weekday::Saturday) {
        slots.push(LATE_SLOT_MIN);
    }
    let day_number =
        usize::try_from(date.duration_since(Date::constant(2020, 1, 1)).as_hours() / 24).unwrap_or(0);
    // The halls of a cinema start at different times, as real ones do, so that the foyer is less crowded.
    let shift_min = i64::try_from(hall % 4).unwrap_or(0) * 10;
    let mut planned: Vec<PlannedShow> = Vec::new();
    let mut free_from_min = 0;
    for (slot, at_min) in slots.into_iter().enumerate() {
        // Different factors for hall, day and slot, so that a film changes its hall and slot from day to day.
        let film = &films[(hall * 5 + day_number * 3 + slot * 7) % films.len()];
        let preferred_min = at_min + shift_min;
        let start_min = round_up(preferred_min.max(free_from_min));
        if start_min > preferred_min + MAX_DELAY_MIN {
            continue;
        }
        let Some(starts_at) = timestamp(date, start_min, zone) else { continue };
        free_from_min = start_min + film.show_min() + TURNAROUND_MIN;
        planned.push(PlannedShow {
            film: film.clone(),
            starts_at,
            ends_at: starts_at + SignedDuration::from_mins(film.show_min()),
        });
    }
    planned
}

/// The business days to plan: `count` days from today in the cinema's time zone, at most a week.
pub fn plan_dates(now: Timestamp, zone: &TimeZone, count: u32) -> Vec<Date> {
    let today = now.to_zoned(zone.clone()).date();
    (0..i64::from(count.min(7))).filter_map(|days| today.checked_add(days.days()).ok()).collect()
}

fn round_up(minutes: i64) -> i64 {
    minutes.div_euclid(GRID_MIN) * GRID_MIN + if minutes.rem_euclid(GRID_MIN) == 0 { 0 } else { GRID_MIN }
}

/// Converts minutes after midnight into a timestamp. Minutes beyond 24 h are in the following night. A local time that
/// does not exist because of a clock change is moved forward.
fn timestamp(date: Date, minutes: i64, zone: &TimeZone) -> Option<Timestamp> {
    let local = date.to_datetime(Time::midnight()).checked_add(minutes.minutes()).ok()?;
    Some(local.to_zoned(zone.clone()).ok()?.timestamp())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seed::data;
    use jiff::civil::date;

    fn films() -> Vec<Film> {
        [97, 102, 111, 116, 126, 139, 152, 178, 187, 201]
            .iter()
            .enumerate()
            .map(|(i, runtime_min)| Film {
                id: format!("mov_{i}"),
                runtime_min: *runtime_min,
                attributes: Vec::new(),
            })
            .collect()
    }

    #[test]
    fn no_two_shows_overlap_in_a_hall_for_400_days() {
        let films = films();
        for cinema in data::demo().cinemas {
            let zone = TimeZone::get(&cinema.time_zone).unwrap();
            for hall in 0..6 {
                let mut free_from = Timestamp::MIN;
                let mut day_of = date(2026, 1, 1);
                for _ in 0..400 {
                    for show in plan_day(hall, day_of, &zone, &films) {
                        assert!(show.starts_at >= free_from, "{} hall {hall} {day_of}", cinema.name);
                        free_from = show.ends_at + SignedDuration::from_mins(TURNAROUND_MIN - 5);
                    }
                    day_of = day_of.tomorrow().unwrap();
                }
            }
        }
    }

    #[test]
    fn a_week_has_many_shows_and_films_and_some_shows_end_after_midnight() {
        let (films, zone) = (films(), TimeZone::get("Europe/Paris").unwrap());
        let days = plan_dates("2026-11-20T10:00:00Z".parse().unwrap(), &zone, 7);
        assert_eq!((days.len(), days[0], days[6]), (7, date(2026, 11, 20), date(2026, 11, 26)));
        let mut shown = std::collections::BTreeSet::new();
        let mut past_midnight = 0;
        for hall in 0..4 {
            for day_of in &days {
                let shows = plan_day(hall, *day_of, &zone, &films);
                assert!((2..=5).contains(&shows.len()), "{} shows", shows.len());
                for show in shows {
                    let local = show.ends_at.to_zoned(zone.clone());
                    past_midnight += u32::from(local.date() > *day_of);
                    shown.insert(show.film.id);
                }
            }
        }
        assert!(shown.len() >= 8, "only {} films", shown.len());
        assert!(past_midnight > 0);
    }

    #[test]
    fn planning_a_day_again_gives_the_same_shows() {
        let (films, zone) = (films(), TimeZone::get("America/New_York").unwrap());
        assert_eq!(
            plan_day(2, date(2026, 11, 21), &zone, &films),
            plan_day(2, date(2026, 11, 21), &zone, &films)
        );
        assert_ne!(
            plan_day(2, date(2026, 11, 21), &zone, &films),
            plan_day(3, date(2026, 11, 21), &zone, &films)
        );
        // In Tokyo the next day has already begun.
        let tokyo = TimeZone::get("Asia/Tokyo").unwrap();
        assert_eq!(plan_dates("2026-11-20T16:00:00Z".parse().unwrap(), &tokyo, 1), [date(2026, 11, 21)]);
    }

    #[test]
    fn without_films_there_are_no_shows() {
        assert!(plan_day(0, date(2026, 11, 21), &TimeZone::UTC, &[]).is_empty());
    }
}
