//! Search in the film catalogue: by title (tolerating typos), genre, year, and the region or cinema where a film is
//! showing.
//!
//! Every sort order is total (the sort key, then the id), and the cursor is the last row's position in it. So pages
//! neither repeat nor skip a film while films are added and deleted.

use std::ops::RangeInclusive;

use common::catalogue::Movie;
use common::http::{Page, Paging};
use common::{CinemaId, CompanyId, Problem, RegionName, text};
use jiff::civil::Date;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::store::{self, COLUMNS};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// The query string of `GET /v1/movies`.
#[derive(Clone, Debug, Default, serde::Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Search {
    /// Words of the title or of a local title. Words with typing errors are found too.
    #[param(max_length = 200, example = "godfahter")]
    pub q: Option<String>,
    #[param(max_length = 100, example = "Drama")]
    pub genre: Option<String>,
    /// The year of release.
    #[param(minimum = 1800, maximum = 2200)]
    pub year: Option<i16>,
    /// The default is `relevance` if `q` is sent, and `title` otherwise.
    #[param(inline)]
    pub sort: Option<Sort>,
    /// The name of a region or the id of a cinema. Returns only films that have a future show there.
    pub showing_in: Option<String>,
    /// Leaves out the own films of all other companies.
    pub company_id: Option<CompanyId>,
    /// With `company_id`: leaves out the shared catalogue too.
    pub only_own: Option<bool>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Deserialize, utoipa::ToSchema)]
pub enum Sort {
    #[serde(rename = "relevance")]
    Relevance,
    #[serde(rename = "title")]
    Title,
    /// Oldest first; unknown dates last.
    #[serde(rename = "release_date")]
    OldestFirst,
    /// Newest first; unknown dates last.
    #[serde(rename = "-release_date")]
    NewestFirst,
}

/// The lowest similarity between the search text and a part of a title at which the title matches. Two swapped
/// letters in a word of nine result in 0.5 to 0.6.
const LEAST_SIMILARITY: &str = "SET LOCAL pg_trgm.word_similarity_threshold = 0.42";

/// The lengths of search texts, in characters, that are also searched with two letters swapped. A shorter text would
/// match too many titles. A longer one is found by its similarity, and each pattern costs one scan of the index.
const SWAPPED_LENGTHS: RangeInclusive<usize> = 4..=16;

/// LIKE patterns for titles that contain the folded search text: first as it is, then with two neighbouring letters
/// swapped. A swap changes up to four trigrams, so the similarity alone does not find “Memento” for “mmeento”.
fn patterns(q: &str) -> Vec<String> {
    let mut patterns = vec![text::containing(q)];
    let letters: Vec<char> = q.chars().collect();
    if SWAPPED_LENGTHS.contains(&letters.len()) {
        for (first, pair) in letters.windows(2).enumerate() {
            if pair[0] != pair[1] && pair.iter().all(|c| c.is_alphabetic()) {
                let mut swapped = letters.clone();
                swapped.swap(first, first + 1);
                patterns.push(text::containing(&String::from_iter(swapped)));
            }
        }
    }
    patterns
}

/// $1 is the folded search text, $2 its [`patterns`], $3 the genre's spellings. A null matches everything.
const TITLE_AND_GENRE: &str = "NOT m.deleted
    AND ($1::text IS NULL OR m.title_key %> $1 OR m.title_key LIKE ANY ($2)
         OR m.local_keys %> $1 OR m.local_keys LIKE ANY ($2))
    AND ($3::text[] IS NULL OR m.genre = ANY ($3))";

/// $4 and $5 are the first day of the year and of the next year, $6 the region, $7 the cinema, $11 the company, $12 whether
/// only its own films count. A null matches everything.
const FILTER: &str = "($11::uuid IS NULL OR m.company_id = $11 OR m.company_id IS NULL AND NOT $12::boolean)
    AND ($4::date IS NULL OR m.release_date >= $4 AND m.release_date < $5::date)
    AND ($6::text IS NULL OR EXISTS (
        SELECT FROM shows s
        WHERE s.movie_id = m.id AND s.home = $6 AND ($7::uuid IS NULL OR s.cinema_id = $7)
          AND s.starts_at > now() AND s.status <> 'canceled' AND show_is_listed(s.view)))";

impl Sort {
    /// The sort key, its direction, and the expression that converts the cursor's text ($8) to the key's type.
    fn sql(self) -> (&'static str, &'static str, &'static str) {
        match self {
            // Complete titles rank before parts of longer titles, and the text as it was typed before its swapped
            // forms. The key is a whole number, so that cursors compare exactly.
            Self::Relevance => (
                "round((2 * greatest(word_similarity($1, m.title_key), word_similarity($1, m.local_keys))
                     + greatest(similarity($1, m.title_key), similarity($1, m.local_keys))
                     + CASE WHEN m.title_key = $1 OR $1 = ANY (string_to_array(m.local_keys, chr(10))) THEN 2
                            WHEN m.title_key LIKE ($2::text[])[1] OR m.local_keys LIKE ($2::text[])[1] THEN 1
                            WHEN m.title_key LIKE ANY ($2) THEN 0.75 ELSE 0 END) * 10000)::integer",
                "DESC",
                "$8::text::integer",
            ),
            Self::Title => ("m.title_key", "ASC", "$8::text COLLATE \"C\""),
            Self::OldestFirst => ("coalesce(m.release_date, date '9999-12-31')", "ASC", "$8::text::date"),
            Self::NewestFirst => ("coalesce(m.release_date, date '0001-01-01')", "DESC", "$8::text::date"),
        }
    }

    fn statement(self) -> String {
        let (key, direction, cursor) = self.sql();
        let beyond = if direction == "ASC" { ">" } else { "<" };
        format!(
            "WITH found AS (SELECT {COLUMNS}, {key} AS key FROM movies m WHERE {TITLE_AND_GENRE} AND {FILTER})
             SELECT found.*, key::text AS place FROM found
             WHERE $8::text IS NULL OR key {beyond} {cursor} OR (key = {cursor} AND id > $9::uuid)
             ORDER BY key {direction}, id LIMIT $10"
        )
    }

    /// The first character of a cursor, so that a cursor of another sort order is rejected.
    fn mark(self) -> char {
        match self {
            Self::Relevance => 'r',
            Self::Title => 't',
            Self::OldestFirst => 'o',
            Self::NewestFirst => 'n',
        }
    }

    fn place(self, cursor: &str) -> Option<(String, Uuid)> {
        let (key, id) = cursor.strip_prefix(self.mark())?.rsplit_once(' ')?;
        let sound = match self {
            Self::Relevance => key.parse::<i32>().is_ok(),
            Self::Title => !text::has_control(key),
            Self::OldestFirst | Self::NewestFirst => key.parse::<Date>().is_ok(),
        };
        sound.then_some((key.to_owned(), id.parse().ok()?))
    }
}

/// A validated search.
struct ValidSearch {
    q: Option<String>,
    genre: Option<String>,
    years: Option<(Date, Date)>,
    showing: Option<(RegionName, Option<CinemaId>)>,
    company: Option<CompanyId>,
    only_own: bool,
    sort: Sort,
    after: Option<(String, Uuid)>,
    limit: i64,
}

impl Search {
    fn check(self, app: &App, served: &RegionName) -> Result<ValidSearch, Problem> {
        let q = text::search_text(self.q.as_deref())?;
        let sort = match (self.sort, &q) {
            (Some(Sort::Relevance), None) => {
                return Err(Problem::invalid("sort", "`relevance` needs a search text `q`"));
            }
            (Some(sort), _) => sort,
            (None, Some(_)) => Sort::Relevance,
            (None, None) => Sort::Title,
        };
        let genre = folded_genre(self.genre.as_deref())?;
        let years = match self.year {
            None => None,
            Some(year @ 1800..=2200) => Some((Date::constant(year, 1, 1), Date::constant(year + 1, 1, 1))),
            Some(_) => return Err(Problem::invalid("year", "must be between 1800 and 2200")),
        };
        let only_own = self.only_own == Some(true);
        if only_own && self.company_id.is_none() {
            return Err(Problem::invalid("only_own", "needs a `company_id`"));
        }
        let paging = Paging { limit: self.limit, cursor: self.cursor };
        let after = match paging.after()? {
            None => None,
            Some(cursor) => Some(
                sort.place(&cursor)
                    .ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))?,
            ),
        };
        Ok(ValidSearch {
            q,
            genre,
            years,
            showing: self.showing_in.map(|place| showing(app, served, &place)).transpose()?,
            company: self.company_id,
            only_own,
            sort,
            after,
            limit: paging.limit()?,
        })
    }
}

fn folded_genre(genre: Option<&str>) -> Result<Option<String>, Problem> {
    let genre = genre.filter(|genre| !genre.trim().is_empty());
    if genre.is_some_and(|g| text::has_control(g) || !text::is_within(g, 100)) {
        return Err(Problem::invalid("genre", "is not a genre"));
    }
    Ok(genre.map(text::fold))
}

/// The place where the films must be showing: the served region or one of its cinemas. For another region's place the
/// response is 421, because the films come with that region's posters.
fn showing(app: &App, served: &RegionName, place: &str) -> Result<(RegionName, Option<CinemaId>), Problem> {
    let neither = || Problem::invalid("showing_in", "is neither a region nor a cinema");
    let regions = app.present_regions();
    if let Ok(cinema) = place.parse::<CinemaId>() {
        if cinema.is_home(served) {
            return Ok((served.clone(), Some(cinema)));
        }
        let home = regions.iter().find(|r| cinema.is_home(r)).ok_or_else(neither)?;
        return Err(Problem::not_owner(home, 0));
    }
    match regions.iter().find(|r| r.as_str() == place) {
        Some(region) if region == served => Ok((region.clone(), None)),
        Some(region) => Err(Problem::not_owner(region, 0)),
        None => Err(neither()),
    }
}

/// Returns one page of matching films.
pub async fn search(app: &App, served: &RegionName, search: Search) -> Result<Page<Movie>, Problem> {
    let wanted = search.check(app, served)?;
    let mut client = app.db().await?;
    let found = run(&mut client, &wanted).await.map_err(db_failed)?;
    let page = Page::of(found, wanted.limit, |(movie, place)| {
        format!("{}{place} {}", wanted.sort.mark(), movie.id.0)
    });
    let items = page.items.into_iter().map(|(movie, _)| movie).collect();
    Ok(Page { items, next_cursor: page.next_cursor })
}

/// The films of this title and genre that have any show. `None` if neither is asked for.
pub async fn with_shows(
    app: &App,
    q: Option<&str>,
    genre: Option<&str>,
) -> Result<Option<Vec<Uuid>>, Problem> {
    let (q, genre) = (text::search_text(q)?, folded_genre(genre)?);
    if q.is_none() && genre.is_none() {
        return Ok(None);
    }
    let select = format!(
        "SELECT m.id FROM movies m WHERE {TITLE_AND_GENRE} AND EXISTS (SELECT FROM shows s WHERE s.movie_id = m.id)"
    );
    let mut client = app.db().await?;
    let transaction = client.transaction().await.map_err(db_failed)?;
    let genres = prepare(&transaction, q.as_deref(), genre.as_deref()).await.map_err(db_failed)?;
    let statement = transaction.prepare_cached(&select).await.map_err(db_failed)?;
    let patterns = q.as_deref().map(patterns);
    let rows = transaction.query(&statement, &[&q, &patterns, &genres]).await.map_err(db_failed)?;
    transaction.commit().await.map_err(db_failed)?;
    Ok(Some(rows.iter().map(|row| row.get(0)).collect()))
}

/// Prepares the transaction for [`TITLE_AND_GENRE`], and returns the genre's spellings.
async fn prepare(
    transaction: &deadpool_postgres::Transaction<'_>,
    q: Option<&str>,
    genre: Option<&str>,
) -> Result<Option<Vec<String>>, tokio_postgres::Error> {
    if q.is_some() {
        transaction.batch_execute(LEAST_SIMILARITY).await?;
    }
    match genre {
        Some(genre) => store::spellings_of_genre(transaction, genre).await.map(Some),
        None => Ok(None),
    }
}

async fn run(
    client: &mut deadpool_postgres::Client,
    wanted: &ValidSearch,
) -> Result<Vec<(Movie, String)>, tokio_postgres::Error> {
    let transaction = client.transaction().await?;
    let genres = prepare(&transaction, wanted.q.as_deref(), wanted.genre.as_deref()).await?;
    let statement = transaction.prepare_cached(&wanted.sort.statement()).await?;
    let (first, next) = wanted.years.unzip();
    let region = wanted.showing.as_ref().map(|(region, _)| region.as_str());
    let cinema = wanted.showing.as_ref().and_then(|(_, cinema)| cinema.map(|c| c.0));
    let (key, id) = wanted.after.as_ref().map(|(key, id)| (key, id)).unzip();
    let parameters: [&(dyn ToSql + Sync); 12] = [
        &wanted.q,
        &wanted.q.as_deref().map(patterns),
        &genres,
        &first,
        &next,
        &region,
        &cinema,
        &key,
        &id,
        &(wanted.limit + 1),
        &wanted.company.map(|id| id.0),
        &wanted.only_own,
    ];
    let rows = transaction.query(&statement, &parameters).await?;
    transaction.commit().await?;
    rows.iter().map(|row| Ok((store::movie(row)?, row.try_get("place")?))).collect()
}
