//! Applies the rows of an import, chunk by chunk. A dry run makes the same decisions and writes nothing.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use common::catalogue::{Details, Movie};
use common::{CompanyId, MovieId, UserId};
use serde_json::json;
use tables::{Outcome, Question, Refusal, Report, RowReport};

use super::handlers::unless_duplicate;
use super::matching::{self, Match, describe};
use super::owners::MAX_OWN_FILMS;
use super::parse::{Film, List};
use super::rules::{Facts, natural_key, title_key};
use super::store;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed};

pub type Chunk = Vec<Result<Film, RowReport>>;

pub struct Run {
    pub list: Arc<List>,
    pub report: Report,
    pub owner: Option<CompanyId>,
    /// Whether the platform version allows [`Details`].
    pub keeps_details: bool,
    /// The stored films that earlier rows have meant.
    pub taken: HashSet<MovieId>,
    /// Those that a dry run would have created.
    pub unwritten: usize,
}

/// The writes of a chunk.
#[derive(Default)]
struct Writes {
    created: Vec<Movie>,
    updated: Vec<Movie>,
    /// How many more films the owner may have.
    room: usize,
}

/// The stored films that a chunk can mean, by the keys of their titles and by their external ids.
struct Stored<'a> {
    by_mark: HashMap<(Option<CompanyId>, String), Vec<&'a Movie>>,
    /// The films of the shared catalogue by their natural keys.
    shared: HashMap<String, &'a Movie>,
}

fn marks<'a>(titles: impl Iterator<Item = &'a str>, details: &Details) -> Vec<String> {
    let ids = details.external_ids.iter().map(|(database, id)| format!("{database}:{id}"));
    titles.map(title_key).chain(ids).collect()
}

impl<'a> Stored<'a> {
    fn new(movies: &'a [Movie]) -> Self {
        let mut by_mark: HashMap<_, Vec<&Movie>> = HashMap::new();
        for movie in movies {
            for mark in marks(std::iter::once(movie.title.as_str()), &movie.details) {
                by_mark.entry((movie.company_id, mark)).or_default().push(movie);
            }
        }
        let shared = movies.iter().filter(|movie| movie.company_id.is_none());
        let shared = shared.map(|movie| (natural_key(&movie.title, movie.release_date), movie)).collect();
        Self { by_mark, shared }
    }

    fn has_title(&self, title: &str, owner: Option<CompanyId>) -> bool {
        let namesakes = self.by_mark.get(&(owner, title_key(title)));
        namesakes.is_some_and(|all| {
            all.iter().take(MAX_NAMESAKES).any(|movie| movie.title.eq_ignore_ascii_case(title))
        })
    }

    /// Complete only up to [`MAX_NAMESAKES`] films.
    fn related(&self, facts: &Facts, owner: Option<CompanyId>) -> Vec<&'a Movie> {
        let marks = marks(std::iter::once(facts.title.as_str()), &facts.details);
        let each = marks.into_iter().filter_map(|mark| self.by_mark.get(&(owner, mark)));
        let mut found: Vec<&Movie> =
            each.flat_map(|all| all.iter().copied().take(MAX_NAMESAKES + 1)).collect();
        found.sort_by_key(|movie| movie.id);
        found.dedup_by_key(|movie| movie.id);
        found
    }
}

const MAX_NAMESAKES: usize = 100;

impl Run {
    #[allow(clippy::result_large_err, reason = "it is a line of the report, and no error that is passed up")]
    pub async fn apply(&mut self, app: &App, actor: UserId, client: &Client, chunk: Chunk) -> Result<()> {
        if chunk.iter().all(|row| row.is_err()) {
            chunk.into_iter().filter_map(|row| row.err()).for_each(|row| self.report.add(row));
            return Ok(());
        }
        let mut db = app.db().await?;
        let tx = db.transaction().await?;
        if !self.report.dry_run {
            feed::lock(&tx).await?;
        }
        let mut wanted: Vec<&Facts> = chunk.iter().flatten().map(|film| &film.facts).collect();
        wanted.extend(chunk.iter().flatten().filter_map(|film| film.as_written.as_deref()));
        let movies = store::find_related(&tx, self.owner, &wanted).await?;
        let stored = Stored::new(&movies);
        let mut writes = Writes { room: usize::MAX, ..Writes::default() };
        if let Some(company) = self.owner {
            writes.room = MAX_OWN_FILMS.saturating_sub(store::count_of(&tx, company).await? + self.unwritten);
        }
        let line = |row: &Result<Film, RowReport>| row.as_ref().map_or_else(|r| r.line, |f| f.line);
        let lines = (chunk.first().map(line), chunk.last().map(line));
        for row in chunk {
            let row = row.and_then(|film| {
                let (line, title) = (film.line, film.facts.title.clone());
                self.decide(film, &stored, &mut writes)
                    .map_err(|why| RowReport::rejected(line, Some(title), why))
            });
            self.report.add(row.unwrap_or_else(|rejected| rejected));
        }
        let Writes { created, updated, .. } = writes;
        if self.report.dry_run || (created.is_empty() && updated.is_empty()) {
            self.unwritten += created.len();
            return Ok(());
        }
        let mut position = 0;
        if !updated.is_empty() {
            position = feed::allocate_positions(&tx, updated.len()).await?;
            unless_duplicate(store::update(&tx, &updated, position).await)?;
        }
        if !created.is_empty() {
            position = feed::allocate_positions(&tx, created.len()).await?;
            unless_duplicate(store::insert(&tx, &created, position).await)?;
        }
        let counts = json!({ "created": created.len(), "updated": updated.len(), "lines": lines });
        let entry = client.audit_entry(Some(actor), "movie.import", "movies").after(counts);
        audit::write_for(&tx, self.owner, entry).await?;
        tx.commit().await?;
        app.feed.release_and_publish(db, position).await;
        Ok(())
    }

    /// The stored film that the row means: one of the owner's, or else one of the shared catalogue.
    fn meant<'a>(&mut self, film: &mut Film, stored: &Stored<'a>) -> Result<Option<&'a Movie>, Refusal> {
        let mut namesake = None;
        for owner in self.owner.map(Some).into_iter().chain([None]) {
            let related = stored.related(&film.facts, owner);
            // Each row is compared with all of them, under the lock of the feed.
            if related.len() > MAX_NAMESAKES {
                // The shared catalogue has no limit, so only title and date decide there.
                if self.owner.is_none() {
                    return Ok(stored.shared.get(&film.facts.natural_key()).copied());
                }
                let why = format!("more than {MAX_NAMESAKES} films have this title or id");
                return Err(Refusal::new("too-many-films", why));
            }
            let is_taken = |movie: &Movie| {
                self.taken.contains(&movie.id) || self.list.names(&movie.title, movie.release_date)
            };
            namesake = namesake.or(related.iter().copied().find(|movie| !is_taken(movie)));
            match matching::find(film, &related, is_taken) {
                Match::None => {}
                Match::Certain(movie) => return Ok(Some(movie)),
                Match::Likely(movie) => {
                    film.warnings.push(format!("it is taken to be {}", describe(movie)));
                    return Ok(Some(movie));
                }
                Match::Unclear(movies) => {
                    let title = &film.facts.title;
                    let text = format!("is `{title}` a film that the catalogue already has?");
                    let question = Question::new("same-film", film.line, film.line, title, text);
                    let offered = movies.iter().take(10);
                    let question = offered.fold(question, |question, movie| {
                        question.choice(movie.id.to_string(), describe(movie))
                    });
                    let answer = self.report.ask(question.choice("new", "no, a new film"))?;
                    return Ok(movies.into_iter().find(|movie| movie.id.to_string() == answer));
                }
            }
        }
        film.warnings
            .extend(namesake.map(|movie| format!("it is taken to be another film than {}", describe(movie))));
        Ok(None)
    }

    fn decide(
        &mut self,
        mut film: Film,
        stored: &Stored<'_>,
        writes: &mut Writes,
    ) -> Result<RowReport, Refusal> {
        // A film that is stored with the year in its title must not be created a second time.
        if let Some(written) = film.as_written.take()
            && [self.owner, None].into_iter().any(|owner| stored.has_title(&written.title, owner))
        {
            film.facts = *written;
            film.warnings.push("the title stays as it is written, since the catalogue has it so".into());
        }
        if !self.keeps_details && std::mem::take(&mut film.facts.details) != Details::default() {
            self.report
                .warn("trailers, external ids and local facts are ignored until the upgrade is finished");
        }
        let meant = self.meant(&mut film, stored)?;
        let mut row = RowReport::new(film.line, Outcome::Unchanged, Some(film.facts.title.clone()));
        row.warnings = std::mem::take(&mut film.warnings);
        let Some(movie) = meant else { return self.create(film.facts, row, writes) };
        if !self.taken.insert(movie.id) {
            return Err(Refusal::new(
                "duplicate",
                format!("an earlier line means the same film, {}", describe(movie)),
            ));
        }
        let (old, mut facts) = (Facts::of(movie), matching::merged(movie, &film));
        facts.require_valid()?;
        row.movie_id = Some(movie.id);
        if movie.company_id == self.owner {
            if facts != old {
                (row.outcome, row.changes) = (Outcome::Updated, matching::changes(Some(&old), &facts));
                writes.updated.push(store::changed_movie(movie, facts));
            }
            return Ok(row);
        }
        if title_key(&facts.title) == title_key(&old.title) {
            facts.title.clone_from(&old.title);
        }
        if facts == old {
            return Ok(row);
        }
        let text = format!(
            "the shared catalogue has `{}` with other values, and you cannot change its films; what should happen to such rows?",
            old.title
        );
        let question = Question::new("shared-films", "all", film.line, &old.title, text)
            .choice("keep", "use the shared films as they are")
            .choice("copy", "add own copies with the values of the file");
        if self.report.ask(question)? == "copy" {
            return self.create(facts, row, writes);
        }
        let fields: Vec<String> =
            matching::changes(Some(&old), &facts).into_iter().map(|change| change.field).collect();
        row.warnings.push(format!("the shared film keeps its values of: {}", fields.join(", ")));
        Ok(row)
    }

    fn create(&self, facts: Facts, row: RowReport, writes: &mut Writes) -> Result<RowReport, Refusal> {
        let full = || {
            Refusal::new("too-many-films", format!("a company has at most {MAX_OWN_FILMS} films of its own"))
        };
        writes.room = writes.room.checked_sub(1).ok_or_else(full)?;
        // Only a preview lists the values, so that people can check how they were read.
        let changes = if self.report.dry_run { matching::changes(None, &facts) } else { Vec::new() };
        let movie = store::new_movie(facts, self.owner);
        let movie_id = Some(movie.id).filter(|_| !self.report.dry_run);
        writes.created.push(movie);
        Ok(RowReport { outcome: Outcome::Created, movie_id, changes, ..row })
    }
}
