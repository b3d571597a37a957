//! Imports a programme. A show is recognised by its hall, its start and its film.

mod columns;
mod facts;
mod films;
mod languages;
mod publish;
mod runs;
#[cfg(test)]
mod tests;
mod titles;
mod versions;
mod visibility;

use std::collections::BTreeMap;

use common::text::shortened;
use common::{HallId, MovieId, Problem, clock};
use domain::Visibility;
use jiff::Timestamp;
use serde_json::{Value, json};
use tables::{Change, Outcome, Report, Row, RowReport};

pub(super) use self::columns::{FIELDS, LAYOUTS};
use self::facts::{Facts, text_of};
use self::films::Films;
use self::languages::Languages;
use self::publish::{Work, publish};
use self::runs::Runs;
use self::visibility::Audience;
use super::cells::cell;
use super::http::Import;
use super::schedule::{FILM, Planned, Schedule, missing};
use super::status::{self, LeftOut};
use crate::catalogue::programme::MAX_ENTRIES;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

/// Also the most shows that the runs of a file may have.
pub(super) const MAX_ROWS: usize = 2_000;

type Place = (HallId, Timestamp);

struct Reader<'a> {
    schedule: Schedule,
    films: Films<'a>,
    runs: Runs<'a>,
    languages: Languages,
    audience: Audience,
    /// The line and the film of each place that an earlier row has.
    listed: BTreeMap<Place, (u64, MovieId)>,
    /// How many more shows the file may have.
    room: usize,
}

pub(super) async fn import(
    app: &App,
    import: &mut Import,
    caller: &CallerContext,
    rows: &[Row],
) -> Result<Vec<RowReport>, Problem> {
    let reader = Reader {
        schedule: Schedule::of(app, &import.cinema, rows).await?,
        films: Films::of(app, import.cinema.company_id, rows).await?,
        runs: Runs::of(rows, &import.report),
        languages: Languages::of(rows),
        audience: Audience::of(rows, &mut import.report),
        listed: BTreeMap::new(),
        room: MAX_ROWS,
    };
    let (mut results, mut jobs) = reader.read(rows, &mut import.report);
    while !jobs.is_empty() {
        let part = jobs.drain(..jobs.len().min(MAX_ENTRIES)).collect();
        publish(app, (import.cinema.id, caller), import.caller.is_none(), part, &mut results).await?;
    }
    Ok(results)
}

impl Reader<'_> {
    /// A result for each show, and the work with the index of its result.
    fn read(mut self, rows: &[Row], report: &mut Report) -> (Vec<RowReport>, Vec<(usize, Work)>) {
        let (mut results, mut jobs, mut void) = (Vec::new(), Vec::new(), Vec::new());
        for row in rows {
            let title = Some(shortened(cell(row, FILM.name), 200)).filter(|title| !title.is_empty());
            let mut result = RowReport::new(row.line, Outcome::Unchanged, title);
            let places = self.require_own_show(row, report).and_then(|()| {
                let valid = status::require_valid(&self.audience.statuses, row, report);
                if matches!(valid, Err(LeftOut::Skipped(_))) {
                    void.push((results.len(), row));
                }
                valid.and_then(|()| self.places(row, report))
            });
            let Ok(places) = places.map_err(|left_out| left_out.mark(&mut result)) else {
                results.push(result);
                continue;
            };
            for place in places {
                let mut result = result.clone();
                match self.show(row, place, report, &mut result) {
                    Ok(work) => jobs.extend(work.map(|work| (results.len(), work))),
                    Err(left_out) => left_out.mark(&mut result),
                }
                results.push(result);
            }
        }
        let mut unseen = report.aside();
        self.room = MAX_ROWS;
        for (at, row) in void {
            self.compare_void(row, &mut unseen, &mut results[at]);
            if !results[at].warnings.is_empty() {
                report
                    .warn("the file cancels shows that still take place here; cancel them in the programme");
            }
        }
        (results, jobs)
    }

    fn require_own_show(&self, row: &Row, report: &mut Report) -> Result<(), LeftOut> {
        if runs::is_heading(row) {
            return Err(LeftOut::skipped("comment", "it names the day of the rows below"));
        }
        self.schedule.require_here(row, report)
    }

    fn places(&mut self, row: &Row, report: &mut Report) -> Result<Vec<Place>, LeftOut> {
        let full = || {
            LeftOut::refused(
                "too-many-rows",
                format!("an import has at most {MAX_ROWS} shows; send the others in another import"),
            )
        };
        if self.room == 0 {
            return Err(full());
        }
        // All three before the first refusal, so that the user gets all questions at once.
        let (starts, hall) = (self.runs.starts(row, &self.schedule, report), self.schedule.hall(row, report));
        let fits = starts.as_ref().map_or(0, Vec::len) <= self.room;
        self.room = self.room.saturating_sub(starts.as_ref().map_or(0, Vec::len));
        match (starts, hall.map(|hall| hall.or(self.schedule.only_hall()))) {
            _ if !fits => Err(full()),
            (Ok(starts), Ok(Some(hall))) => Ok(starts.into_iter().map(|start| (hall, start)).collect()),
            (Err(refusal), _) | (_, Err(refusal)) => {
                if let Ok(found) = self.films.of_row(row) {
                    let _ = found.choose(row, &[], report);
                }
                Err(refusal.into())
            }
            (_, Ok(None)) => Err(missing("hall").into()),
        }
    }

    /// Warns if the show of a canceled row takes place here. Canceling refunds and sends mails, so people must do it.
    fn compare_void(&mut self, row: &Row, report: &mut Report, result: &mut RowReport) {
        for place @ (hall, starts_at) in self.places(row, report).unwrap_or_default() {
            let there = self.schedule.shows_in(hall, starts_at);
            let film = self.films.of_row(row).ok().and_then(|found| found.choose(row, &there, report).ok());
            let is_listed = self.listed.get(&place).map(|(_, listed)| *listed) == film;
            let show = there.iter().find(|show| Some(show.film) == film && !show.is_canceled);
            if let Some(show) = show.filter(|_| !is_listed && starts_at > clock::now()) {
                let place = self.schedule.describe(starts_at, hall);
                result.id = Some(show.id.to_string());
                result
                    .warnings
                    .push(format!("the show at {place} is not canceled here; cancel it in the programme"));
            }
        }
    }

    fn show(
        &mut self,
        row: &Row,
        (hall, starts_at): Place,
        report: &mut Report,
        result: &mut RowReport,
    ) -> Result<Option<Work>, LeftOut> {
        let place = self.schedule.describe(starts_at, hall);
        result.title = Some(format!("{place}, {}", result.title.as_deref().unwrap_or_default()));
        if starts_at <= clock::now() {
            return Err(LeftOut::skipped("past-show", "its start has passed"));
        }
        let (there, found) = (self.schedule.shows_in(hall, starts_at), self.films.of_row(row)?);
        let film = found.choose(row, &there, report)?;
        result.movie_id = Some(film);
        if let Some(&(line, listed)) = self.listed.get(&(hall, starts_at)) {
            return Err(if listed == film {
                LeftOut::skipped("repeated-row", format!("line {line} has the same show"))
            } else {
                LeftOut::refused(
                    "hall-busy",
                    format!("line {line} has another film at the same time in this hall"),
                )
            });
        }
        let same = there.iter().filter(|show| show.film == film).min_by_key(|show| show.is_canceled);
        if same.is_some_and(|show| show.is_canceled) {
            return Err(LeftOut::skipped("show-canceled", "this show was canceled here"));
        }
        let view = same.map(|show| &show.view);
        let stored: Option<Visibility> =
            view.map(|view| serde_json::from_value(view["visibility"].clone()).unwrap_or_default());
        let facts = facts::read(row, &found.title.attributes, view, &self.languages, report);
        let (visibility, mut facts) = (self.audience.read(row, stored, report)?, facts?);
        if let Some(new) = visibility.filter(|new| *new != stored.unwrap_or_default()) {
            facts.insert("visibility".into(), json!(new));
        }
        match visibility.or(stored).unwrap_or_default() {
            Visibility::Draft => result.warnings.push("it is a draft, and not on sale".into()),
            Visibility::Private => result.warnings.push("it is private, and in no public list".into()),
            Visibility::Public => {}
        }
        self.listed.insert((hall, starts_at), (row.line, film));
        work((hall, starts_at), film, facts, same.copied(), result)
    }
}

/// `same`: the show, if it exists.
fn work(
    (hall, starts_at): Place,
    film: MovieId,
    mut facts: Facts,
    same: Option<&Planned>,
    result: &mut RowReport,
) -> Result<Option<Work>, LeftOut> {
    let invalid = |error: serde_json::Error| LeftOut::refused("invalid-value", error.to_string());
    let Some(show) = same else {
        facts.extend(
            [("hall_id", json!(hall)), ("movie_id", json!(film)), ("starts_at", json!(starts_at))]
                .map(|(name, value)| (name.to_owned(), value)),
        );
        result.outcome = Outcome::Created;
        return Ok(Some(Work::Create(serde_json::from_value(facts.into()).map_err(invalid)?)));
    };
    result.id = Some(show.id.to_string());
    facts.retain(|name, value| text_of(value) != text_of(&show.view[name]));
    if facts.is_empty() {
        return Ok(None);
    }
    let change = |(name, value): (&String, &Value)| Change {
        field: name.clone(),
        from: text_of(&show.view[name]),
        to: text_of(value),
    };
    (result.outcome, result.changes) = (Outcome::Updated, facts.iter().map(change).collect());
    let change = json!({ "id": show.id, "set": facts });
    Ok(Some(Work::Change(serde_json::from_value(change).map_err(invalid)?)))
}
