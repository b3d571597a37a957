//! Reads when and where a row's show takes place, and finds the cinema's shows there.

use std::collections::{BTreeMap, BTreeSet};

use common::text::fold;
use common::{HallId, MovieId, Problem, ShowId};
use jiff::civil::DateTime;
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;
use tables::{Field, Question, Refusal, Report, Row};

use super::cells::{cell, quoted};
use crate::app::App;
use crate::cinemas::model::Cinema;
use crate::outage::db_failed;
use crate::records;

pub(super) const DATE: Field = Field::date(
    "date",
    &[
        "show_date",
        "performance_date",
        "session_date",
        "event_date",
        "start_date",
        "datum",
        "vorstellungsdatum",
        "spieltag",
        "starts_at",
        "date_time",
        "datetime",
        "date_and_time",
        "termin",
        "showtime",
        "start",
        "beginn",
        "vorstellung",
        "day",
        "tag",
    ],
)
.required();
pub(super) const TIME: Field = Field::text(
    "time",
    &[
        "start_time",
        "show_time",
        "performance_time",
        "session_time",
        "uhrzeit",
        "zeit",
        "startzeit",
        "anfangszeit",
        "showtime",
        "start",
        "beginn",
    ],
);
pub(super) const HALL: Field = Field::text(
    "hall",
    &[
        "screen",
        "auditorium",
        "room",
        "hall_name",
        "screen_name",
        "screen_number",
        "saal",
        "kinosaal",
        "raum",
    ],
);
pub(super) const FILM: Field = Field::text(
    "film",
    &["movie", "title", "film_title", "movie_title", "titel", "filmtitel", "event", "feature"],
);

const HALL_WORDS: [&str; 8] = ["hall", "screen", "auditorium", "room", "cinema", "saal", "kino", "kinosaal"];
/// Until this hour, some systems give a show the date of the evening before.
const NIGHT_ENDS_HOUR: i8 = 5;

/// The shows from a month ago on. Rows about earlier ones are skipped anyway.
const SHOWS: &str = "
SELECT id, hall_id, movie_id, starts_at, ends_at, status = 'canceled' AS is_canceled, view - 'terms' - 'prices' AS view
  FROM shows WHERE cinema_id = $1 AND starts_at >= $2 AND NOT is_business_day(hall_id)";

pub(super) struct Planned {
    pub id: ShowId,
    pub hall: HallId,
    pub film: MovieId,
    pub ends_at: Timestamp,
    pub is_canceled: bool,
    pub view: Value,
}

pub(super) struct Schedule {
    zone: TimeZone,
    halls: Vec<(HallId, String)>,
    shows: BTreeMap<Timestamp, Vec<Planned>>,
    /// The names for which the report already says which hall they mean.
    explained: BTreeSet<String>,
    may_lack_pm: bool,
}

/// The hour of a time such as `7:30`, which neither a leading zero nor "pm" places in the day.
fn open_hour(written: &str) -> Option<i8> {
    let (hour, rest) = written.split_once([':', '.'])?;
    let is_bare = !hour.starts_with('0') && !rest.contains(['a', 'p', 'A', 'P', '.']);
    hour.parse().ok().filter(|hour| is_bare && (1..=12).contains(hour))
}

/// Whether the file has a time such as `7:30`, and none that shows which clock it uses.
fn may_lack_pm(rows: &[Row]) -> bool {
    let times = rows.iter().map(|row| cell(row, TIME.name)).filter(|time| time.contains([':', '.']));
    times.map(open_hour).collect::<Option<Vec<_>>>().is_some_and(|hours| hours.iter().any(|hour| *hour < 10))
}

/// Text that can be part of a question's id.
pub(super) fn key_of(name: &str) -> String {
    fold(name).chars().take(60).map(|c| if c.is_alphanumeric() { c } else { '-' }).collect()
}

/// `Screen 01` and `Saal 1` are both `1`.
fn without_hall_word(name: &str) -> String {
    let name = fold(name);
    let rest = HALL_WORDS.iter().filter_map(|word| name.strip_prefix(word)).min_by_key(|rest| rest.len());
    rest.unwrap_or(&name).trim_start_matches([' ', '#', '-', '0']).to_owned()
}

impl Schedule {
    pub async fn of(app: &App, cinema: &Cinema, rows: &[Row]) -> Result<Self, Problem> {
        records::catch_up(app, cinema.id).await?;
        app.projection_queue.caught_up().await;
        let client = app.db().await?;
        let select = "SELECT id, name FROM halls WHERE cinema_id = $1 ORDER BY name, id";
        let halls = client.query(select, &[&cinema.id.0]).await.map_err(db_failed)?;
        let since = common::clock::now() - SignedDuration::from_hours(31 * 24);
        let mut shows = BTreeMap::<Timestamp, Vec<Planned>>::new();
        for row in client.query(SHOWS, &[&cinema.id.0, &since]).await.map_err(db_failed)? {
            shows.entry(row.get("starts_at")).or_default().push(Planned {
                id: ShowId(row.get("id")),
                hall: HallId(row.get("hall_id")),
                film: MovieId(row.get("movie_id")),
                ends_at: row.get("ends_at"),
                is_canceled: row.get("is_canceled"),
                view: row.get("view"),
            });
        }
        Ok(Self {
            zone: TimeZone::get(&cinema.time_zone).map_err(Problem::internal)?,
            halls: halls.iter().map(|row| (HallId(row.get("id")), row.get("name"))).collect(),
            shows,
            explained: BTreeSet::new(),
            may_lack_pm: may_lack_pm(rows),
        })
    }

    pub fn shows_at(&self, starts_at: Timestamp) -> &[Planned] {
        self.shows.get(&starts_at).map_or(&[], Vec::as_slice)
    }

    pub fn only_hall(&self) -> Option<HallId> {
        if let [(only, _)] = self.halls[..] { Some(only) } else { None }
    }

    /// The cinema's time and the hall, so that people see how a row was understood.
    pub fn describe(&self, starts_at: Timestamp, hall: HallId) -> String {
        let name = self.halls.iter().find(|(id, _)| *id == hall).map_or("", |(_, name)| name);
        format!("{}, {name}", self.local(starts_at))
    }

    pub fn local(&self, at: Timestamp) -> String {
        at.to_zoned(self.zone.clone()).strftime("%Y-%m-%d %H:%M").to_string()
    }

    /// `None` if the row names no hall.
    pub fn hall(&mut self, row: &Row, report: &mut Report) -> Result<Option<HallId>, Refusal> {
        let written = cell(row, HALL.name);
        if written.is_empty() {
            return Ok(None);
        }
        let named = |form: fn(&str) -> String| -> Vec<&(HallId, String)> {
            let wanted = form(written);
            self.halls.iter().filter(|(_, name)| form(name) == wanted).collect()
        };
        let (equal, similar) = (named(fold), named(without_hall_word));
        let exact = named(str::to_owned);
        if let ([(id, _)], _) | (_, [(id, _)]) = (&exact[..], &equal[..]) {
            return Ok(Some(*id));
        }
        if let [(id, name)] = similar[..] {
            if self.explained.insert(fold(written)) {
                report.warn(format!("{} is read as the hall {}", quoted(written), quoted(name)));
            }
            return Ok(Some(*id));
        }
        let unknown = || Refusal::new("unknown-hall", format!("the cinema has no hall {}", quoted(written)));
        if self.halls.is_empty() {
            return Err(unknown());
        }
        let text = format!("Which hall is {}?", quoted(written));
        let question = Question::new("which-hall", key_of(written), row.line, written, text);
        let question = self
            .halls
            .iter()
            .fold(question, |question, (id, name)| question.choice(id.to_string(), name.clone()));
        let chosen = report.ask(question)?;
        self.halls
            .iter()
            .find(|(id, _)| id.to_string() == chosen)
            .map(|(id, _)| Some(*id))
            .ok_or_else(unknown)
    }

    pub fn starts_at(&self, row: &Row, report: &mut Report) -> Result<Timestamp, Refusal> {
        let missing = |what: &str| Refusal::new("missing-value", format!("the {what} is missing"));
        let mut date = row.date(DATE.name)?.ok_or_else(|| missing("date"))?;
        let (mut time, column) = match row.time(TIME.name)? {
            Some(time) => (time, TIME.name),
            None => (row.time(DATE.name)?.ok_or_else(|| missing("time"))?, DATE.name),
        };
        if self.may_lack_pm && column == TIME.name && time.hour() < 12 {
            let (written, later) = (cell(row, column), time.wrapping_add(SignedDuration::from_hours(12)));
            let text = format!("Which time is {}?", quoted(written));
            let question = Question::new("half-of-day", time.hour(), row.line, written, text)
                .choice("am", time.strftime("%H:%M").to_string())
                .choice("pm", later.strftime("%H:%M").to_string());
            if report.ask(question)? == "pm" {
                time = later;
            }
        }
        let offset = row.offset(column);
        if column == TIME.name && offset.is_none() && time.hour() < NIGHT_ENDS_HOUR {
            let next = date.tomorrow().unwrap_or(date);
            let written = format!("{date} {}", time.strftime("%H:%M"));
            let text = format!(
                "A show after midnight is listed as {written}. Is that the date of the evening before?"
            );
            let question = Question::new("night-show", "all", row.line, written.clone(), text)
                .choice("same-date", written)
                .choice("next-date", format!("{next} {}", time.strftime("%H:%M")));
            if report.ask(question)? == "next-date" {
                date = next;
            }
        }
        // A workbook's times can be a fraction of a second off.
        let local =
            date.to_datetime(time).round(jiff::Unit::Second).unwrap_or_else(|_| date.to_datetime(time));
        let offset = match offset {
            Some(offset) => offset,
            None => self.offset_at(local, row.line, report)?,
        };
        offset.to_timestamp(local).map_err(|_| Refusal::new("invalid-date", "the date is out of range"))
    }

    fn offset_at(&self, local: DateTime, line: u64, report: &mut Report) -> Result<Offset, Refusal> {
        let written = local.strftime("%Y-%m-%d %H:%M").to_string();
        match self.zone.to_ambiguous_timestamp(local).offset() {
            AmbiguousOffset::Unambiguous { offset } => Ok(offset),
            AmbiguousOffset::Gap { .. } => Err(Refusal::new(
                "no-such-time",
                format!("{written} does not exist, because the clocks go forward"),
            )),
            AmbiguousOffset::Fold { before, after } => {
                let text = format!("{written} occurs twice, because the clocks go back. Which is meant?");
                let question = Question::new("repeated-hour", key_of(&written), line, written.clone(), text)
                    .choice("first", format!("{written} (UTC{before})"))
                    .choice("second", format!("{written} (UTC{after})"));
                Ok(if report.ask(question)? == "second" { after } else { before })
            }
        }
    }
}
