//! The handlers that list and read films.

use axum::extract::State;
use axum::response::Response;
use common::catalogue::Movie;
use common::http::{Conditions, Page, Path, Query};
use common::{CinemaId, HallId, MovieId, Problem, RegionName, ShowId};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::search::{self, Search};
use super::{find, posters};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::stand_in::ServedRegion;

/// The maximum number of coming shows in a film's details.
const COMING_SHOWS: i64 = 20;

/// A film with its poster.
#[derive(Debug, serde::Serialize, utoipa::ToSchema)]
pub struct ListedMovie {
    #[serde(flatten)]
    pub movie: Movie,
    /// The path of the poster. `null` if the region that handles the request has none.
    pub poster_url: Option<String>,
}

/// A film with its future shows.
#[derive(Debug, serde::Serialize, utoipa::ToSchema)]
pub struct MovieDetails {
    #[serde(flatten)]
    pub movie: ListedMovie,
    /// The next shows in the region that handles the request, the earliest first.
    pub coming_shows: Vec<ComingShow>,
}

#[derive(Debug, serde::Serialize, utoipa::ToSchema)]
pub struct ComingShow {
    pub id: ShowId,
    pub cinema_id: CinemaId,
    pub cinema_name: String,
    pub hall_id: HallId,
    pub hall_name: String,
    pub starts_at: Timestamp,
    /// In the cinema's time zone, with its offset.
    #[schema(format = "date-time", example = "2026-11-20T20:15:00+01:00")]
    pub starts_at_local: String,
    /// `null` if the sale has begun.
    pub on_sale_at: Option<Timestamp>,
}

/// Search films
///
/// Titles with typing errors are found too. The region reads its own copy of the catalogue.
#[utoipa::path(
    get, path = "/v1/movies", tag = "movies", operation_id = "list_movies",
    params(Search, ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before")),
    responses(
        (status = 200, description = "A page of films", body = Page<ListedMovie>,
         headers(("ETag" = String, description = "changes with the content"))),
        (status = 304, description = "As before"),
        (status = 421, description = "`not-owner`: `showing_in` names another region, which did not respond"),
    )
)]
pub async fn list(
    State(app): State<App>,
    ServedRegion(region): ServedRegion,
    conditions: Conditions,
    Query(query): Query<Search>,
) -> Result<Response, Problem> {
    let Page { items, next_cursor } = search::search(&app, &region, query).await?;
    let ids: Vec<_> = items.iter().map(|movie| movie.id).collect();
    let mut urls = posters::urls(&app, &region, &ids).await?;
    let items = items.into_iter().map(|movie| ListedMovie { poster_url: urls.remove(&movie.id), movie });
    Ok(conditions.answer(0, &Page { items: items.collect(), next_cursor }))
}

/// Read a film and its future shows
#[utoipa::path(
    get, path = "/v1/movies/{id}", tag = "movies", operation_id = "get_movie",
    params(
        ("id" = MovieId, Path),
        ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before"),
    ),
    responses(
        (status = 200, description = "The film", body = MovieDetails,
         headers(("ETag" = String, description = "Changes with the film and its future shows"))),
        (status = 304, description = "As before"),
    )
)]
pub async fn read(
    State(app): State<App>,
    ServedRegion(region): ServedRegion,
    conditions: Conditions,
    Path(id): Path<MovieId>,
) -> Result<Response, Problem> {
    let movie = find(&app, id).await?.ok_or_else(|| Problem::not_found("movie"))?;
    let coming_shows = coming_shows(&app, &region, id).await?;
    let version = movie.version;
    let movie = ListedMovie { movie, poster_url: posters::urls(&app, &region, &[id]).await?.remove(&id) };
    Ok(conditions.answer(version, &MovieDetails { movie, coming_shows }))
}

async fn coming_shows(app: &App, region: &RegionName, id: MovieId) -> Result<Vec<ComingShow>, Problem> {
    let select = "SELECT s.id, s.cinema_id, c.name AS cinema_name, s.hall_id, h.name AS hall_name,
                         s.starts_at, s.on_sale_at, c.time_zone
                  FROM shows s JOIN cinemas c ON c.id = s.cinema_id JOIN halls h ON h.id = s.hall_id
                  WHERE s.movie_id = $1 AND s.home = $3 AND s.starts_at > now() AND s.status <> 'canceled'
                    AND show_is_listed(s.view)
                  ORDER BY s.starts_at, s.id LIMIT $2";
    let rows = app.query_cached(select, &[&id.0, &COMING_SHOWS, &region.as_str()]).await?;
    rows.iter().map(|row| coming_show(row).map_err(db_failed)).collect()
}

fn coming_show(row: &tokio_postgres::Row) -> anyhow::Result<ComingShow> {
    let starts_at: Timestamp = row.try_get("starts_at")?;
    let zone = TimeZone::get(row.try_get("time_zone")?)?;
    Ok(ComingShow {
        id: ShowId(row.try_get("id")?),
        cinema_id: CinemaId(row.try_get("cinema_id")?),
        cinema_name: row.try_get("cinema_name")?,
        hall_id: HallId(row.try_get("hall_id")?),
        hall_name: row.try_get("hall_name")?,
        starts_at,
        starts_at_local: starts_at.display_with_offset(zone.to_offset(starts_at)).to_string(),
        on_sale_at: row.try_get("on_sale_at")?,
    })
}
