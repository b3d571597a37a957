//! Reads when and where a row's show takes place, and finds the cinema's shows there.

mod cinemas;
mod columns;
mod days;
mod times;
mod zones;

use std::collections::{BTreeMap, BTreeSet};

use common::text::fold;
use common::{HallId, MovieId, Problem, ShowId};
use jiff::civil::{Date, Time};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;
use tables::{Question, Refusal, Report, Row};

use self::cinemas::Cinemas;
pub(super) use self::columns::{CINEMA, DATE, FILM, HALL, TIME, TIME_ZONE};
use self::days::Days;
use self::times::Times;
use super::cells::{cell, quoted};
use super::status::LeftOut;
use super::words::letters;
use crate::catalogue::cinemas::model::Cinema;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records;

const HALL_WORDS: [&str; 10] =
    ["hall", "screen", "auditorium", "room", "cinema", "theater", "theatre", "saal", "kino", "kinosaal"];

/// The shows from a month ago on. Rows about earlier ones are skipped anyway.
const SHOWS: &str = "
SELECT id, hall_id, movie_id, starts_at, ends_at, status = 'canceled' AS is_canceled, view - 'terms' - 'prices' AS view
  FROM shows WHERE cinema_id = $1 AND starts_at >= $2 AND hall_id IN (SELECT id FROM halls WHERE cinema_id = $1)";

pub(super) struct Planned {
    pub id: ShowId,
    pub hall: HallId,
    pub film: MovieId,
    pub ends_at: Timestamp,
    pub is_canceled: bool,
    pub view: Value,
}

pub(super) struct Schedule {
    pub days: Days,
    pub times: Times,
    cinemas: Cinemas,
    halls: Vec<(HallId, String)>,
    shows: BTreeMap<Timestamp, Vec<Planned>>,
    /// The names for which the report already says which hall they mean.
    explained: BTreeSet<String>,
}

pub(super) fn missing(what: &str) -> Refusal {
    Refusal::new("missing-value", format!("the {what} is missing"))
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
        let zone = TimeZone::get(&cinema.time_zone).map_err(Problem::internal)?;
        Ok(Self {
            days: Days::of(rows, zone.to_datetime(common::clock::now()).date()),
            times: Times::of(rows, zone),
            cinemas: Cinemas::of(&cinema.name, rows),
            halls: halls.iter().map(|row| (HallId(row.get("id")), row.get("name"))).collect(),
            shows,
            explained: BTreeSet::new(),
        })
    }

    pub fn shows_at(&self, starts_at: Timestamp) -> &[Planned] {
        self.shows.get(&starts_at).map_or(&[], Vec::as_slice)
    }

    pub fn all(&self) -> impl Iterator<Item = (Timestamp, &Planned)> {
        self.shows.iter().flat_map(|(starts_at, shows)| shows.iter().map(move |show| (*starts_at, show)))
    }

    pub fn shows_in(&self, hall: HallId, starts_at: Timestamp) -> Vec<&Planned> {
        self.shows_at(starts_at).iter().filter(|show| show.hall == hall).collect()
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
        at.to_zoned(self.times.zone.clone()).strftime("%Y-%m-%d %H:%M").to_string()
    }

    /// Skips the row of another cinema.
    pub fn require_here(&self, row: &Row, report: &mut Report) -> Result<(), LeftOut> {
        if self.hall_as_cinema(row).is_some() { Ok(()) } else { self.cinemas.require_here(row, report) }
    }

    /// Some files call a hall `Theater` or `Kino`.
    fn hall_as_cinema<'a>(&self, row: &'a Row) -> Option<&'a str> {
        let written = row.known(CINEMA.name).filter(|written| !self.cinemas.is_own(written))?;
        let is_possible =
            row.column_name(HALL.name).is_empty() && !letters(row.column_name(CINEMA.name)).ends_with("id");
        let wanted = is_possible.then(|| without_hall_word(written))?;
        self.halls.iter().any(|(_, name)| without_hall_word(name) == wanted).then_some(written)
    }

    /// `None` if the row names no hall.
    pub fn hall(&mut self, row: &Row, report: &mut Report) -> Result<Option<HallId>, Refusal> {
        let written = self.hall_as_cinema(row).unwrap_or_else(|| cell(row, HALL.name));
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

    pub fn date(&self, row: &Row, report: &mut Report) -> Result<Date, Refusal> {
        self.days.read(row, DATE.name, report)?.ok_or_else(|| missing("date"))
    }

    /// For a row about a show that exists.
    pub fn starts_at(&self, row: &Row, report: &mut Report) -> Result<Timestamp, Refusal> {
        let date = self.date(row, report)?;
        let has_show = |time: Time| {
            self.times.zone.to_timestamp(date.to_datetime(time)).is_ok_and(|at| self.shows.contains_key(&at))
        };
        let start = self.times.start(row, has_show, report)?;
        self.times.on(date, start, row, report)
    }
}
