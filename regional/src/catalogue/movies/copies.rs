//! The films that stand for those of a cinema's former companies, so that these can no longer change its programme or its
//! reports. `global` makes the copies, and a record of the cinema says which film each one replaces.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use common::proto::feed::CopyFilmsRequest;
use common::proto::feed::companies_client::CompaniesClient;
use common::{CinemaId, CompanyId, MovieId, Problem};
use domain::versions::MOVES;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::posters;
use crate::runtime::app::App;
use crate::runtime::global;
use crate::runtime::records::{self, Change, Record, Tables};

const FILMS_AT_ONCE: usize = 100;
const ANSWERED_WITHIN: Duration = Duration::from_secs(5);

/// The films of other companies than `$2` that the cinema `$1` has shown or has copies of, each with the film that counts now.
const FOREIGN: &str = "
SELECT m.id, film_in_cinema($1, m.id) AS present,
       EXISTS (SELECT FROM shows s WHERE s.movie_id = m.id AND s.cinema_id = $1 AND s.starts_at > now()) AS is_coming
  FROM movies m
 WHERE m.id IN (SELECT movie_id FROM shows WHERE cinema_id = $1 UNION SELECT movie_id FROM film_copies WHERE cinema_id = $1)
   AND m.company_id <> $2";

/// The copy of each film.
#[derive(Serialize, Deserialize)]
pub(super) struct FilmCopies(BTreeMap<MovieId, MovieId>);

/// Gives the company its copies, and adds their record to a change of the cinema. If that change fails, the copies stay for
/// the next attempt.
pub async fn copy_for(
    app: &App,
    cinema: CinemaId,
    company: CompanyId,
    change: Change,
) -> Result<Change, Problem> {
    app.projection_queue.caught_up().await;
    let rows = app.query(FOREIGN, &[&cinema.0, &company.0]).await?;
    if !rows.is_empty() {
        app.require_version(MOVES)?;
    }
    let present: BTreeSet<MovieId> = rows.iter().map(|row| MovieId(row.get("present"))).collect();
    let mut copy_of = BTreeMap::new();
    for films in Vec::from_iter(present).chunks(FILMS_AT_ONCE) {
        let copies = ask_global(app, company, films).await?;
        copy_of.extend(films.iter().copied().zip(copies));
    }
    let (home, mut copies) = (records::home_of(app, cinema.home_tag(), "cinema")?, BTreeMap::new());
    for row in rows {
        let (film, present) = (MovieId(row.get("id")), MovieId(row.get("present")));
        let copy = copy_of.get(&present).copied().unwrap_or(present);
        if copy != present && row.get::<_, bool>("is_coming") {
            posters::copy(app, &home, present, copy).await?;
        }
        if copy != film {
            copies.insert(film, copy);
        }
    }
    if copies == stored(app, cinema).await? {
        return Ok(change);
    }
    Ok(if copies.is_empty() {
        change.delete::<FilmCopies>(cinema.to_string())
    } else {
        change.put(FilmCopies(copies))
    })
}

async fn stored(app: &App, cinema: CinemaId) -> Result<BTreeMap<MovieId, MovieId>, Problem> {
    let select = "SELECT movie_id, copy_id FROM film_copies WHERE cinema_id = $1";
    let rows = app.query(select, &[&cinema.0]).await?;
    Ok(rows.iter().map(|row| (MovieId(row.get(0)), MovieId(row.get(1)))).collect())
}

async fn ask_global(app: &App, company: CompanyId, films: &[MovieId]) -> Result<Vec<MovieId>, Problem> {
    let request = CopyFilmsRequest {
        region: app.region().to_string(),
        company_id: company.to_string(),
        movie_ids: films.iter().map(MovieId::to_string).collect(),
    };
    let mut client = CompaniesClient::new(app.global_channel());
    match global::within(ANSWERED_WITHIN, client.copy_films(request)).await {
        Ok(reply) => {
            reply.movie_ids.iter().map(|id| id.parse::<MovieId>().map_err(Problem::internal)).collect()
        }
        Err(status) if status.code() == tonic::Code::ResourceExhausted => {
            Err(Problem::invalid("company_id", "has no room for copies of the cinema's films"))
        }
        fault => {
            tracing::warn!(?fault, "cannot copy films at global");
            Err(Problem::unavailable("catalogue-unavailable", "the cinema's films cannot be copied now", 2))
        }
    }
}

impl Record for FilmCopies {
    const KIND: &'static str = "film_copies";
    const TABLE: &'static str = "film_copies";

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        Self::clear(tables).await?;
        let (films, copies): (Vec<Uuid>, Vec<Uuid>) =
            self.0.iter().map(|(film, copy)| (film.0, copy.0)).unzip();
        let insert = "INSERT INTO film_copies (cinema_id, movie_id, copy_id)
                      SELECT $1::uuid, * FROM unnest($2::uuid[], $3::uuid[])";
        tables.execute(insert, &[&tables.owner.cinema()?.0, &films, &copies]).await
    }

    async fn delete(tables: &Tables<'_>, _: &str) -> anyhow::Result<()> {
        Self::clear(tables).await
    }
}
