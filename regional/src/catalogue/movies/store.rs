//! The region's copy of the catalogue. Deleted films stay as marked rows, so that late messages cannot restore them.
//! A row is replaced only by the same or a later version.

use common::catalogue::{Details, Movie};
use common::text::{containing, fold};
use common::{CompanyId, MovieId};
use deadpool_postgres::GenericClient;
use tokio_postgres::types::Json;
use tokio_postgres::{Error, Row};
use uuid::Uuid;

use crate::runtime::sql;

/// The columns of searches and look-ups, in the order of [`movie`].
pub const COLUMNS: &str = "id, title, release_date, runtime_min, rating, genre, director, distributor, \
     cast_names, synopsis, company_id, details, version";

pub fn movie(row: &Row) -> Result<Movie, Error> {
    Ok(Movie {
        id: MovieId(row.try_get("id")?),
        title: row.try_get("title")?,
        release_date: row.try_get("release_date")?,
        runtime_min: row.try_get("runtime_min")?,
        rating: row.try_get("rating")?,
        genre: row.try_get("genre")?,
        director: row.try_get("director")?,
        distributor: row.try_get("distributor")?,
        cast: row.try_get("cast_names")?,
        synopsis: row.try_get("synopsis")?,
        company_id: row.try_get::<_, Option<Uuid>>("company_id")?.map(CompanyId),
        details: row.try_get::<_, Json<Details>>("details")?.0,
        version: row.try_get("version")?,
    })
}

/// The column `local_keys`.
fn local_keys(movie: &Movie) -> String {
    movie.titles().skip(1).map(fold).collect::<Vec<_>>().join("\n")
}

/// The films with this title or local title that the company may show: its own first, then the newest.
pub async fn by_title(
    client: &impl GenericClient,
    company: CompanyId,
    title: &str,
) -> Result<Vec<Movie>, Error> {
    let select = format!(
        "SELECT {COLUMNS} FROM movies
         WHERE NOT deleted AND (company_id IS NULL OR company_id = $1)
           AND (title_key = $2 OR local_keys LIKE $3 AND $2 = ANY (string_to_array(local_keys, chr(10))))
         ORDER BY company_id IS NULL, release_date DESC NULLS LAST, id LIMIT 20"
    );
    let (statement, key) = (client.prepare_cached(&select).await?, fold(title));
    client.query(&statement, &[&company.0, &key, &containing(&key)]).await?.iter().map(movie).collect()
}

/// The films that the company may mean by a title that none has: similar ones, and without any the latest additions.
pub async fn suggestions(
    client: &impl GenericClient,
    company: CompanyId,
    title: &str,
) -> Result<Vec<Movie>, Error> {
    let visible =
        format!("SELECT {COLUMNS} FROM movies WHERE NOT deleted AND (company_id IS NULL OR company_id = $1)");
    let similar = format!(
        "{visible} AND (title_key % $2 OR title_key %> $2 OR local_keys %> $2)
         ORDER BY greatest(similarity(title_key, $2), word_similarity($2, local_keys)) DESC, id LIMIT 8"
    );
    let mut rows = client.query(&client.prepare_cached(&similar).await?, &[&company.0, &fold(title)]).await?;
    if rows.is_empty() {
        let latest = client.prepare_cached(&format!("{visible} ORDER BY id DESC LIMIT 8")).await?;
        rows = client.query(&latest, &[&company.0]).await?;
    }
    rows.iter().map(movie).collect()
}

/// Whether this region knows a film.
#[derive(Debug, PartialEq, Eq)]
pub enum StoredFilm {
    Yes(Box<Movie>),
    Deleted,
    Never,
}

pub async fn get(client: &impl GenericClient, id: MovieId) -> Result<StoredFilm, Error> {
    let select = format!("SELECT {COLUMNS}, deleted FROM movies WHERE id = $1");
    Ok(match sql::cached(client, &select, &[&id.0]).await?.pop() {
        None => StoredFilm::Never,
        Some(row) if row.try_get("deleted")? => StoredFilm::Deleted,
        Some(row) => StoredFilm::Yes(Box::new(movie(&row)?)),
    })
}

/// Stores a film from the feed or from a look-up, unless a later version is stored already.
pub async fn put(client: &impl GenericClient, movie: &Movie, deleted: bool) -> Result<(), Error> {
    let upsert = "INSERT INTO movies (id, title, title_key, release_date, runtime_min, rating, genre, director,
                                 distributor, cast_names, synopsis, version, deleted, company_id, details, local_keys)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)
             ON CONFLICT (id) DO UPDATE SET
                 title = excluded.title, title_key = excluded.title_key,
                 release_date = excluded.release_date, runtime_min = excluded.runtime_min,
                 rating = excluded.rating, genre = excluded.genre, director = excluded.director,
                 distributor = excluded.distributor, cast_names = excluded.cast_names,
                 synopsis = excluded.synopsis, version = excluded.version, deleted = excluded.deleted,
                 company_id = excluded.company_id, details = excluded.details, local_keys = excluded.local_keys
             WHERE movies.version <= excluded.version";
    let params: sql::Params<'_> = &[
        &movie.id.0,
        &movie.title,
        &fold(&movie.title),
        &movie.release_date,
        &movie.runtime_min,
        &movie.rating,
        &movie.genre,
        &movie.director,
        &movie.distributor,
        &movie.cast,
        &movie.synopsis,
        &movie.version,
        &deleted,
        &movie.company_id.map(|id| id.0),
        &Json(&movie.details),
        &local_keys(movie),
    ];
    sql::cached(client, upsert, params).await.map(drop)
}

/// The stored genres that [`fold`] to this text. Postgres's `lower()` would depend on the database's locale.
pub async fn spellings_of_genre(client: &impl GenericClient, folded: &str) -> Result<Vec<String>, Error> {
    // Reads one entry of the index for each genre; `DISTINCT` would read one for each film.
    let select = "WITH RECURSIVE genres (genre) AS (
                      SELECT min(genre) FROM movies WHERE NOT deleted
                      UNION ALL
                      SELECT (SELECT min(m.genre) FROM movies m WHERE NOT m.deleted AND m.genre > g.genre)
                        FROM genres g WHERE g.genre IS NOT NULL)
                  SELECT genre FROM genres WHERE genre IS NOT NULL";
    let rows = client.query(&client.prepare_cached(select).await?, &[]).await?;
    Ok(rows.iter().map(|row| row.get::<_, String>(0)).filter(|genre| fold(genre) == folded).collect())
}

/// Films that are read at once.
const BATCH: i64 = 5_000;

/// Replaces outdated search keys; returns their number.
pub async fn update_search_keys(client: &impl GenericClient) -> Result<u64, Error> {
    let select =
        format!("SELECT {COLUMNS}, title_key, local_keys FROM movies WHERE id > $1 ORDER BY id LIMIT $2");
    // A film that changes meanwhile gets its new keys with the change.
    let update = "UPDATE movies m SET title_key = n.key, local_keys = n.local
                  FROM unnest($1::uuid[], $2::bigint[], $3::text[], $4::text[]) AS n (id, version, key, local)
                  WHERE m.id = n.id AND m.version = n.version";
    let (mut updated, mut last) = (0, Uuid::nil());
    loop {
        let rows = client.query(select.as_str(), &[&last, &BATCH]).await?;
        let Some(row) = rows.last() else { return Ok(updated) };
        last = row.get("id");
        let (mut ids, mut versions, mut keys, mut locals) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        for row in &rows {
            let film = movie(row)?;
            let (key, local) = (fold(&film.title), local_keys(&film));
            if key != row.get::<_, &str>("title_key") || local != row.get::<_, &str>("local_keys") {
                ids.push(film.id.0);
                versions.push(film.version);
                keys.push(key);
                locals.push(local);
            }
        }
        if !ids.is_empty() {
            updated += client.execute(update, &[&ids, &versions, &keys, &locals]).await?;
        }
    }
}
