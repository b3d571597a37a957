//! The catalogue in Postgres. Every write takes a feed position for each film that it changes; the caller must
//! hold the feed lock.

use common::catalogue::{Details, Movie};
use common::proto::feed::{self as proto, Update, update};
use common::{CompanyId, MovieId};
use deadpool_postgres::GenericClient;
use serde_json::json;
use tokio_postgres::Row;
use tokio_postgres::types::Json;

use super::rules::{Facts, natural_key, title_key};
use crate::runtime::db;
use crate::runtime::fault::Result;

impl Facts {
    pub fn of(movie: &Movie) -> Self {
        Self {
            title: movie.title.clone(),
            release_date: movie.release_date,
            runtime_min: movie.runtime_min,
            rating: movie.rating.clone(),
            genre: movie.genre.clone(),
            director: movie.director.clone(),
            distributor: movie.distributor.clone(),
            cast: movie.cast.clone(),
            synopsis: movie.synopsis.clone(),
            details: movie.details.clone(),
        }
    }

    fn into_movie(self, id: MovieId, company_id: Option<CompanyId>, version: i64) -> Movie {
        Movie {
            id,
            title: self.title,
            release_date: self.release_date,
            runtime_min: self.runtime_min,
            rating: self.rating,
            genre: self.genre,
            director: self.director,
            distributor: self.distributor,
            cast: self.cast,
            synopsis: self.synopsis,
            company_id,
            details: self.details,
            version,
        }
    }
}

fn from_row(row: &Row) -> Movie {
    let facts = Facts {
        title: row.get("title"),
        release_date: row.get("release_date"),
        runtime_min: row.get("runtime_min"),
        rating: row.get("rating"),
        genre: row.get("genre"),
        director: row.get("director"),
        distributor: row.get("distributor"),
        cast: row.get("cast"),
        synopsis: row.get("synopsis"),
        details: row.get::<_, Json<Details>>("details").0,
    };
    facts.into_movie(
        MovieId(row.get("id")),
        row.get::<_, Option<_>>("company_id").map(CompanyId),
        row.get("version"),
    )
}

/// Selects the columns that [`from_row`] reads.
macro_rules! select_movie {
    ($rest:literal) => {
        concat!(
            "SELECT id, title, release_date, runtime_min, rating, genre, director, distributor, \"cast\",
                    synopsis, company_id, details, version, deleted, position FROM movies ",
            $rest
        )
    };
}

pub async fn find_for_update(db: &impl GenericClient, id: MovieId) -> Result<Option<Movie>> {
    let sql = select_movie!("WHERE id = $1 AND NOT deleted FOR UPDATE");
    Ok(db::row(db, sql, &[&id.0]).await?.as_ref().map(from_row))
}

pub async fn find_for_feed(db: &impl GenericClient, id: MovieId) -> Result<Option<proto::Movie>> {
    let row = db::row(db, select_movie!("WHERE id = $1"), &[&id.0]).await?;
    Ok(row.map(|row| from_row(&row).into_feed(row.get("deleted"))))
}

/// Films whose last change is after a position, in feed order.
pub async fn changed_after(db: &impl GenericClient, after: i64, limit: i64) -> Result<Vec<Update>> {
    let sql = select_movie!("WHERE position > $1 ORDER BY position LIMIT $2");
    let update = |row: &Row| Update {
        position: row.get("position"),
        update: Some(update::Update::Movie(from_row(row).into_feed(row.get("deleted")))),
    };
    Ok(db::rows(db, sql, &[&after, &limit]).await?.iter().map(update).collect())
}

/// The films of the shared catalogue and of `owner` that have the title or an external id of one of these.
pub async fn find_related(
    db: &impl GenericClient,
    owner: Option<CompanyId>,
    films: &[&Facts],
) -> Result<Vec<Movie>> {
    let title = |facts: &&Facts| title_key(&facts.title).split('|').next().unwrap_or_default().to_owned();
    let titles: Vec<String> = films.iter().map(title).collect();
    let ids = films.iter().flat_map(|facts| facts.details.external_ids.iter());
    let ids: Vec<serde_json::Value> = ids.map(|(database, id)| json!({ database: id })).collect();
    let sql = select_movie!(
        "WHERE NOT deleted AND (company_id IS NULL OR company_id = $1)
           AND (split_part(natural_key, '|', 1) = ANY ($2) OR details -> 'external_ids' @> ANY ($3::jsonb[]))"
    );
    // Not a cached statement: its plan would stay that of the empty table with which an import may begin.
    Ok(db.query(sql, &[&owner.map(|id| id.0), &titles, &ids]).await?.iter().map(from_row).collect())
}

/// The number of the company's own films.
pub async fn count_of(db: &impl GenericClient, company: CompanyId) -> Result<usize> {
    let sql = "SELECT count(*) FROM movies WHERE company_id = $1 AND NOT deleted";
    Ok(usize::try_from(db::one(db, sql, &[&company.0]).await?.get::<_, i64>(0)).unwrap_or(usize::MAX))
}

/// Films as JSON records for `jsonb_to_recordset`; their positions end at `last`.
fn as_records(movies: &[Movie], last: i64) -> Json<serde_json::Value> {
    let count = i64::try_from(movies.len()).expect("a batch fits in memory");
    let record = |(movie, i): (&Movie, i64)| {
        let owner = movie.company_id.map(|company| format!("|{company}")).unwrap_or_default();
        json!({
            "id": movie.id.0,
            "title": movie.title,
            "release_date": movie.release_date,
            "runtime_min": movie.runtime_min,
            "rating": movie.rating,
            "genre": movie.genre,
            "director": movie.director,
            "distributor": movie.distributor,
            "cast": movie.cast,
            "synopsis": movie.synopsis,
            "version": movie.version,
            "company_id": movie.company_id.map(|id| id.0),
            "details": movie.details,
            "natural_key": natural_key(&movie.title, movie.release_date) + owner.as_str(),
            "position": last - count + 1 + i,
        })
    };
    Json(movies.iter().zip(0..).map(record).collect())
}

/// Violates the unique index `movies_natural_key` when one of the films exists.
pub async fn insert(db: &impl GenericClient, movies: &[Movie], last_position: i64) -> Result<()> {
    let sql = r#"INSERT INTO movies (id, title, release_date, runtime_min, rating, genre, director, distributor,
                                     "cast", synopsis, version, natural_key, position, company_id, details)
                 SELECT id, title, release_date, runtime_min, rating, genre, director, distributor,
                        "cast", synopsis, version, natural_key, position, company_id, details
                 FROM jsonb_to_recordset($1::jsonb) AS r (id uuid, title text, release_date date,
                      runtime_min integer, rating text, genre text, director text, distributor text,
                      "cast" text[], synopsis text, version bigint, natural_key text, position bigint,
                      company_id uuid, details jsonb)"#;
    db::execute(db, sql, &[&as_records(movies, last_position)]).await
}

/// Overwrites existing films, including their versions. Fails like [`insert`].
pub async fn update(db: &impl GenericClient, movies: &[Movie], last_position: i64) -> Result<()> {
    let sql = r#"UPDATE movies m SET title = r.title, release_date = r.release_date,
                        runtime_min = r.runtime_min, rating = r.rating, genre = r.genre,
                        director = r.director, distributor = r.distributor, "cast" = r."cast",
                        synopsis = r.synopsis, version = r.version, natural_key = r.natural_key,
                        position = r.position, details = r.details
                 FROM jsonb_to_recordset($1::jsonb) AS r (id uuid, title text, release_date date,
                      runtime_min integer, rating text, genre text, director text, distributor text,
                      "cast" text[], synopsis text, version bigint, natural_key text, position bigint,
                      company_id uuid, details jsonb)
                 WHERE m.id = r.id"#;
    db::execute(db, sql, &[&as_records(movies, last_position)]).await
}

/// Marks a film as deleted. The row stays, so that followers receive the deletion and old tickets keep the
/// name.
pub async fn delete(db: &impl GenericClient, id: MovieId, position: i64) -> Result<()> {
    let sql = "UPDATE movies SET deleted = true, version = version + 1, position = $2 WHERE id = $1";
    db::execute(db, sql, &[&id.0, &position]).await
}

/// A new film with these facts, at version 1.
pub fn new_movie(facts: Facts, owner: Option<CompanyId>) -> Movie {
    facts.into_movie(MovieId(common::clock::uuid_v7()), owner, 1)
}

/// The film with new facts and the next version.
pub fn changed_movie(movie: &Movie, facts: Facts) -> Movie {
    facts.into_movie(movie.id, movie.company_id, movie.version + 1)
}
