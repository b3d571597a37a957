//! Gives coming shows the copy of their film, after their cinema has moved to another company. A move makes the copies
//! itself; they are made here for a show that it did not see, and for a move under an earlier release.

use std::collections::BTreeSet;

use common::{CinemaId, HallId, MovieId, Problem, ShowId};
use domain::CorrectableFacts;
use domain::versions::MOVES;
use futures::future::BoxFuture;
use tokio_postgres::Row;

use super::corrections::{is_current, taken_over};
use crate::catalogue::{cinemas, movies};
use crate::runtime::app::App;
use crate::runtime::records::{self, Change};

/// Coming shows with a film of another company: those of the region `$1`, and those in `$2`. Nobody changes a deleted film.
const FOREIGN: &str = "
SELECT s.id, s.cinema_id, s.movie_id, s.hall_id, f.copy_id
  FROM shows s JOIN movies m ON m.id = s.movie_id JOIN cinema_companies o ON o.cinema_id = s.cinema_id
  LEFT JOIN film_copies f ON f.cinema_id = s.cinema_id AND f.movie_id = s.movie_id
 WHERE s.starts_at > now() AND s.status = 'scheduled' AND (s.home = $1 OR s.id = ANY ($2))
   AND m.company_id <> o.company_id AND (f.copy_id IS NOT NULL OR NOT m.deleted)
 ORDER BY f.copy_id IS NULL, s.starts_at LIMIT 2000";

pub(super) async fn corrections(app: &App) -> anyhow::Result<Vec<(ShowId, CorrectableFacts)>> {
    let shows = if app.view.version() >= MOVES { foreign(app).await? } else { Vec::new() };
    let cinemas: BTreeSet<CinemaId> = shows.iter().map(cinema_of).collect();
    let mut current = BTreeSet::new();
    for cinema in cinemas {
        let lacks_copies = shows.iter().any(|show| cinema_of(show) == cinema && copy_of(show).is_none());
        if lacks_copies && let Err(problem) = make_copies(app, cinema).await {
            tracing::warn!(%cinema, detail = %problem.detail, "cannot copy a cinema's films now, will retry");
        }
        if is_current(app, cinema).await {
            current.insert(cinema);
        }
    }
    let shows = if current.is_empty() { Vec::new() } else { foreign(app).await? };
    Ok(shows.iter().filter(|show| current.contains(&cinema_of(show))).filter_map(correction).collect())
}

async fn foreign(app: &App) -> anyhow::Result<Vec<Row>> {
    let mut shows = app.pool.get().await?.query(FOREIGN, &[&app.region().as_str(), &taken_over(app)]).await?;
    shows.retain(|show| app.engine.owns(ShowId(show.get("id"))));
    Ok(shows)
}

fn make_copies(app: &App, cinema: CinemaId) -> BoxFuture<'_, Result<(), Problem>> {
    let decide = move || async move {
        let company = cinemas::find(app, cinema).await?.company_id;
        Ok((movies::copy_for(app, cinema, company, Change::default()).await?, ()))
    };
    Box::pin(records::change(app, cinema, decide))
}

fn cinema_of(show: &Row) -> CinemaId {
    CinemaId(show.get("cinema_id"))
}

fn copy_of(show: &Row) -> Option<MovieId> {
    show.get::<_, Option<uuid::Uuid>>("copy_id").map(MovieId)
}

fn correction(show: &Row) -> Option<(ShowId, CorrectableFacts)> {
    let read_from = Some((MovieId(show.get("movie_id")), HallId(show.get("hall_id"))));
    let facts = CorrectableFacts { movie: Some(copy_of(show)?), read_from, ..CorrectableFacts::default() };
    Some((ShowId(show.get("id")), facts))
}
