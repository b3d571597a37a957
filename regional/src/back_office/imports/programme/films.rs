//! Finds the film of a row, and asks once about each title that the catalogue lacks.

use std::collections::HashMap;

use common::catalogue::Movie;
use common::{CompanyId, MovieId, Problem};
use tables::{Question, Refusal, Report, Row};

use super::titles::Title;
use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::schedule::{FILM, Planned, key_of, missing};
use crate::back_office::imports::status::LeftOut;
use crate::catalogue::movies::store;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// Similar films are searched for this many unknown titles of a file.
const MAX_SEARCHES: usize = 200;

/// What the catalogue has for a title of the file.
#[derive(Default)]
pub struct Found {
    pub title: Title,
    /// The films with this title.
    films: Vec<Movie>,
    /// Without any, those that may be meant.
    offered: Vec<Movie>,
}

/// By the title as it is written.
pub struct Films<'a>(HashMap<&'a str, Found>);

impl<'a> Films<'a> {
    pub async fn of(app: &App, company: CompanyId, rows: &'a [Row]) -> Result<Self, Problem> {
        let client = app.db().await?;
        let (mut all, mut searches) = (HashMap::new(), 0);
        for row in rows {
            let written = cell(row, FILM.name);
            if written.is_empty() || all.contains_key(written) {
                continue;
            }
            let mut found = Found::default();
            // Postgres takes no text with NUL.
            for title in Title::readings(&written.replace('\0', " ")) {
                found.films = store::by_title(&client, company, &title.text).await.map_err(db_failed)?;
                found.title = title;
                if !found.films.is_empty() {
                    break;
                }
            }
            if found.films.is_empty() && searches < MAX_SEARCHES {
                searches += 1;
                found.offered =
                    store::suggestions(&client, company, &found.title.text).await.map_err(db_failed)?;
            }
            all.insert(written, found);
        }
        Ok(Self(all))
    }

    pub fn of_row(&self, row: &Row) -> Result<&Found, Refusal> {
        self.0.get(cell(row, FILM.name)).ok_or_else(|| missing("film"))
    }
}

impl Found {
    /// `there`: the shows at the row's place. One with a film of this title answers the question which film is meant.
    pub fn choose(&self, row: &Row, there: &[&Planned], report: &mut Report) -> Result<MovieId, LeftOut> {
        let (title, written) = (&self.title.text, cell(row, FILM.name));
        let year = row.integer("year")?.or(self.title.year);
        let subject = year.map_or_else(|| title.clone(), |year| format!("{title} ({year})"));
        if self.films.is_empty() {
            let text = format!(
                "There is no film {}. Choose the one that is meant, or add it first.",
                quoted(&subject)
            );
            let question = Question::about("unknown-film", &subject, row.line, text);
            let offered: Vec<&Movie> = self.offered.iter().collect();
            return ask(question, &offered, "unknown-film", report);
        }
        if title != written {
            report.warn(format!("{} is read as the film {}", quoted(written), quoted(title)));
        }
        let is_of_year =
            |film: &&Movie| year.is_some() && film.release_date.map(|date| i64::from(date.year())) == year;
        let of_year: Vec<&Movie> = self.films.iter().filter(is_of_year).collect();
        let films = if of_year.is_empty() { self.films.iter().collect() } else { of_year };
        if let Some(film) = films.iter().find(|film| there.iter().any(|show| show.film == film.id)) {
            return Ok(film.id);
        }
        // A date of release can be in the year after that of the production, but not much later.
        let is_near = |film: &Movie| {
            year.zip(film.release_date).is_none_or(|(year, date)| year.abs_diff(date.year().into()) <= 1)
        };
        if let [only] = films[..]
            && is_near(only)
        {
            return Ok(only.id);
        }
        let text = format!("Which film is {}?", quoted(&subject));
        ask(
            Question::new("which-film", key_of(&subject), row.line, subject, text),
            &films,
            "open-question",
            report,
        )
    }
}

/// `code`: that of the rows until there is an answer.
fn ask(
    question: Question,
    films: &[&Movie],
    code: &'static str,
    report: &mut Report,
) -> Result<MovieId, LeftOut> {
    let left_out =
        LeftOut::skipped("left-out", format!("you chose to leave out {}", quoted(&question.subject)));
    let question =
        films.iter().fold(question, |question, film| question.choice(film.id.to_string(), label(film)));
    let answer = report.ask(question.choice("leave-out", "leave these rows out"));
    let answer = answer.map_err(|open| Refusal { code, ..open })?;
    films.iter().map(|film| film.id).find(|id| id.to_string() == answer).ok_or(left_out)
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
