//! Imports a programme. A show is recognised by its hall, its start and its film.

use std::collections::{BTreeMap, HashMap};

use common::catalogue::Movie;
use common::text::{fold, shortened};
use common::{CinemaId, HallId, MovieId, Problem, ShowId, clock};
use jiff::Timestamp;
use serde_json::{Map, Value, json};
use tables::{Change, Field, Outcome, Question, Refusal, Report, Row, RowReport};

use super::cells::{cell, quoted};
use super::http::Import;
use super::schedule::{DATE, FILM, HALL, Planned, Schedule, TIME, key_of};
use super::status::{self, LeftOut};
use crate::app::App;
use crate::commands::CallerContext;
use crate::movies;
use crate::outage::db_failed;
use crate::programme::{self, Conflict, List, MAX_ENTRIES, Publication, ShowChange};
use crate::shows::NewShow;

pub(super) const MAX_ROWS: usize = 2_000;

pub(super) const FIELDS: &[Field] = &[
    DATE,
    TIME,
    HALL,
    FILM.required(),
    Field::text("year", &["release_year", "jahr", "produktionsjahr"]),
    Field::text("format", &["dimension", "bildformat"]),
    Field::text("attributes", &["features", "tags", "merkmale", "eigenschaften", "fassung"]),
    Field::text("audio_language", &["language", "audio", "sprache", "ton"]),
    Field::text("subtitle_language", &["subtitles", "subtitle", "subs", "untertitel"]),
    // Not `notes` or `comment`: those are often internal, and customers see this one.
    Field::text("note", &["public_note", "hinweis"]),
    Field::text("runtime_min", &["runtime", "runtime_mins", "running_time", "length", "laufzeit", "lange"]),
    Field::text("advertising_min", &["advertising", "ads", "adverts", "trailers", "werbung", "vorprogramm"]),
    Field::text("interval_min", &["interval", "intermission", "pause"]),
    status::FIELD,
];

/// The languages that a file may name in English or German instead of by their tags.
const LANGUAGES: &str = "ar arabic arabisch, cs czech tschechisch, da danish danisch, de german deutsch ger deu, \
    el greek griechisch, en english englisch eng, es spanish spanisch spa, fa persian persisch, fi finnish finnisch, \
    fr french franzosisch fre fra, he hebrew hebraisch, hi hindi, hu hungarian ungarisch, it italian italienisch ita, \
    ja japanese japanisch jpn, ko korean koreanisch kor, nl dutch niederlandisch, no norwegian norwegisch, \
    pl polish polnisch pol, pt portuguese portugiesisch por, ro romanian rumanisch, ru russian russisch rus, \
    sv swedish schwedisch, ta tamil, tr turkish turkisch tur, uk ukrainian ukrainisch, zh chinese chinesisch mandarin";

/// Members of a new show, or of a change of one.
type Facts = Map<String, Value>;

enum Work {
    Create(Box<NewShow>),
    Change(Box<ShowChange>),
}

struct Reader {
    schedule: Schedule,
    /// By folded title.
    films: HashMap<String, Vec<Movie>>,
    /// The line and the film of each place that an earlier row has.
    listed: BTreeMap<(HallId, Timestamp), (u64, MovieId)>,
}

pub(super) async fn import(
    app: &App,
    import: &mut Import,
    caller: &CallerContext,
    rows: &[Row],
) -> Result<Vec<RowReport>, Problem> {
    let schedule = Schedule::of(app, &import.cinema, rows).await?;
    let mut reader = Reader { schedule, films: HashMap::new(), listed: BTreeMap::new() };
    let client = app.db().await?;
    for title in rows.iter().map(|row| cell(row, FILM.name)).filter(|title| !title.is_empty()) {
        let key = fold(title);
        if let std::collections::hash_map::Entry::Vacant(new) = reader.films.entry(key) {
            new.insert(
                movies::store::by_title(&client, import.cinema.company_id, title).await.map_err(db_failed)?,
            );
        }
    }
    drop(client);

    let (mut results, mut jobs) = (Vec::with_capacity(rows.len()), Vec::new());
    for row in rows {
        let title = Some(shortened(cell(row, FILM.name), 200)).filter(|title| !title.is_empty());
        let mut result = RowReport::new(row.line, Outcome::Unchanged, title);
        match reader.read(row, &mut import.report, &mut result) {
            Ok(work) => jobs.extend(work.map(|work| (results.len(), work))),
            Err(left_out) => left_out.mark(&mut result),
        }
        results.push(result);
    }
    while !jobs.is_empty() {
        let part = jobs.drain(..jobs.len().min(MAX_ENTRIES)).collect();
        publish(app, (import.cinema.id, caller), import.caller.is_none(), part, &mut results).await?;
    }
    Ok(results)
}

impl Reader {
    fn read(
        &mut self,
        row: &Row,
        report: &mut Report,
        result: &mut RowReport,
    ) -> Result<Option<Work>, LeftOut> {
        status::require_valid(row)?;
        // All three before the first refusal, so that the user gets all questions at once.
        let (starts_at, hall) = (self.schedule.starts_at(row, report), self.schedule.hall(row, report));
        let (starts_at, hall) = match (starts_at, hall.map(|hall| hall.or(self.schedule.only_hall()))) {
            (Ok(starts_at), Ok(Some(hall))) => (starts_at, hall),
            (Err(refusal), _) | (_, Err(refusal)) => {
                let _ = self.film(row, &[], report);
                return Err(refusal.into());
            }
            (_, Ok(None)) => return Err(LeftOut::refused("missing-value", "the hall is missing")),
        };
        let place = self.schedule.describe(starts_at, hall);
        result.title = Some(format!("{place}, {}", result.title.as_deref().unwrap_or_default()));
        if starts_at <= clock::now() {
            return Err(LeftOut::skipped("past-show", "its start has passed"));
        }
        let there: Vec<&Planned> =
            self.schedule.shows_at(starts_at).iter().filter(|show| show.hall == hall).collect();
        let film = self.film(row, &there, report)?;
        let mut facts = facts(row)?;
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
        self.listed.insert((hall, starts_at), (row.line, film));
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

    /// `there`: the shows at the row's place. One with a film of this title answers the question which film is meant.
    fn film(&self, row: &Row, there: &[&Planned], report: &mut Report) -> Result<MovieId, Refusal> {
        let title = cell(row, FILM.name);
        if title.is_empty() {
            return Err(Refusal::new("missing-value", "the film is missing"));
        }
        let all = self.films.get(&fold(title)).map_or(&[][..], Vec::as_slice);
        let year = row.integer("year")?;
        let is_of_year =
            |film: &&Movie| year.is_some() && film.release_date.map(|date| i64::from(date.year())) == year;
        let of_year: Vec<&Movie> = all.iter().filter(is_of_year).collect();
        let films = if of_year.is_empty() { all.iter().collect() } else { of_year };
        if let Some(film) = films.iter().find(|film| there.iter().any(|show| show.film == film.id)) {
            return Ok(film.id);
        }
        let unknown = || {
            Refusal::new(
                "unknown-film",
                format!("there is no film {}; add or import it first", quoted(title)),
            )
        };
        // A date of release can be in the year after that of the production, but not much later.
        let is_near = |film: &Movie| {
            year.zip(film.release_date).is_none_or(|(year, date)| year.abs_diff(date.year().into()) <= 1)
        };
        match films[..] {
            [] => return Err(unknown()),
            [only] if is_near(only) => return Ok(only.id),
            _ => {}
        }
        let subject = year.map_or_else(|| title.to_owned(), |year| format!("{title} ({year})"));
        let text = format!("Which film is {}?", quoted(&subject));
        let question = Question::new("which-film", key_of(&subject), row.line, subject.clone(), text);
        let question =
            films.iter().fold(question, |question, film| question.choice(film.id.to_string(), label(film)));
        let chosen = report.ask(question)?;
        films.iter().map(|film| film.id).find(|id| id.to_string() == chosen).ok_or_else(unknown)
    }
}

fn label(film: &Movie) -> String {
    let facts = [
        film.release_date.map(|date| date.to_string()),
        film.runtime_min.map(|minutes| format!("{minutes} min")),
        film.director.clone(),
    ];
    let facts: Vec<String> = facts.into_iter().flatten().collect();
    if facts.is_empty() { film.title.clone() } else { format!("{} ({})", film.title, facts.join(", ")) }
}

/// What the row states besides place and film. An empty cell states nothing.
fn facts(row: &Row) -> Result<Facts, Refusal> {
    let mut facts = Facts::new();
    let invalid = |field: &str, why: &str| {
        Refusal::new("invalid-value", format!("{field}: {} {why}", quoted(cell(row, field))))
    };
    for (field, most) in [("runtime_min", 1_440), ("advertising_min", 120), ("interval_min", 120)] {
        if let Some(minutes) = row.minutes(field)? {
            if !(0..=most).contains(&minutes) {
                return Err(invalid(field, &format!("must be at most {most} minutes")));
            }
            facts.insert(field.into(), minutes.into());
        }
    }
    for field in ["audio_language", "subtitle_language"] {
        let written = fold(cell(row, field));
        // `no` would be Norwegian, and the versions `OV` and `OmU` name no language.
        if ["", "-", "n/a", "no", "none", "nein", "keine", "ohne"].contains(&written.as_str()) {
            continue;
        }
        let is_version = ["ov", "of", "omu", "df", "yes"].contains(&written.as_str());
        let mut known = LANGUAGES.split(',').map(str::split_whitespace);
        let named =
            known.find(|names| names.clone().any(|name| name == written)).and_then(|mut names| names.next());
        let tag = named.map(str::to_owned).or_else(|| show::language_tag(&written).filter(|_| !is_version));
        facts.insert(
            field.into(),
            tag.ok_or_else(|| invalid(field, "is no language; write a code such as \"de\""))?.into(),
        );
    }
    let written: Vec<String> = [row.list("format"), row.list("attributes")].concat();
    if !written.is_empty() {
        let mut attributes = Vec::new();
        for text in &written {
            // `IMAX 3D` is two attributes, and `Ladies night` one.
            let words: Option<Vec<String>> =
                text.split([' ', '+', '/']).filter(|word| !word.is_empty()).map(known_attribute).collect();
            let whole = || show::attribute(text).map(|own| vec![own]);
            attributes.extend(
                words.or_else(whole).ok_or_else(|| invalid("attributes", "has an entry that is too long"))?,
            );
        }
        attributes.retain(|code| code != "2d");
        attributes.sort();
        attributes.dedup();
        facts.insert("attributes".into(), attributes.into());
    }
    if !cell(row, "note").is_empty() {
        facts.insert("note".into(), common::text::clean(cell(row, "note")).into());
    }
    Ok(facts)
}

fn known_attribute(word: &str) -> Option<String> {
    show::attribute(word).filter(|code| code == "2d" || show::KNOWN_ATTRIBUTES.contains(&code.as_str()))
}

/// A fact as it is compared and shown. The order of a list does not matter.
fn text_of(value: &Value) -> Option<String> {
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

/// A publication is all or nothing, so it is repeated without the rows that have conflicts. Each job has the index of its result.
async fn publish(
    app: &App,
    (cinema, caller): (CinemaId, &CallerContext),
    is_dry_run: bool,
    mut jobs: Vec<(usize, Work)>,
    results: &mut [RowReport],
) -> Result<(), Problem> {
    while !jobs.is_empty() {
        let (mut publication, mut created, mut changed) =
            (Publication::default(), Vec::new(), Vec::<(usize, ShowId)>::new());
        for (at, work) in &jobs {
            match work {
                Work::Create(new) => {
                    publication.create.push((**new).clone());
                    created.push(*at);
                }
                Work::Change(change) => {
                    publication.change.push((**change).clone());
                    changed.push((*at, change.id));
                }
            }
        }
        let key = format!("{:032x}", rand::random::<u128>());
        let outcome = if is_dry_run {
            let conflicts = programme::check(app, cinema, caller, &key, &publication).await?;
            programme::Outcome { conflicts, ..Default::default() }
        } else {
            programme::publish(app, cinema, caller.clone(), &key, publication).await?
        };
        let mut finished: Vec<usize> =
            changed.iter().filter(|(_, id)| outcome.changed.contains(id)).map(|(at, _)| *at).collect();
        for (at, show) in created.iter().zip(&outcome.created).filter_map(|(at, show)| Some((*at, (*show)?)))
        {
            results[at].id = Some(show.to_string());
            finished.push(at);
        }
        let result_of =
            |list: List, index: usize| if list == List::Create { created[index] } else { changed[index].0 };
        for conflict in &outcome.conflicts {
            let other = conflict.with_entry.map(|other| results[result_of(other.list, other.index)].line);
            let at = result_of(conflict.list, conflict.index);
            LeftOut::Refused(refusal(conflict, other)).mark(&mut results[at]);
            finished.push(at);
        }
        if is_dry_run || outcome.conflicts.is_empty() {
            break;
        }
        jobs.retain(|(at, _)| !finished.contains(at));
    }
    Ok(())
}

/// `other`: the line of the row that is in the way.
fn refusal(conflict: &Conflict, other: Option<u64>) -> Refusal {
    let has_error = |field: &str| conflict.errors.iter().any(|error| error.field == field);
    if let Some(line) = other {
        Refusal::new(
            "hall-busy",
            format!("it overlaps the show of line {line}, with advertising and cleaning"),
        )
    } else if conflict.code == "hall-busy" {
        Refusal::new("hall-busy", "another show occupies the hall, with its advertising and cleaning")
    } else if has_error("prices") {
        Refusal::new("no-prices", "no rule of the cinema's price card has prices for this show")
    } else if conflict.errors.is_empty() {
        Refusal::new("not-possible", conflict.detail.clone())
    } else {
        let errors: Vec<String> =
            conflict.errors.iter().map(|error| format!("{}: {}", error.field, error.message)).collect();
        Refusal::new("invalid-value", errors.join("; "))
    }
}
