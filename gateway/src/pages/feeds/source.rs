//! Reads what a feed states from the API. The calls count against the limits of the address that causes them, since a client
//! can avoid the cache with ever new periods.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use common::catalogue::Movie;
use common::{CinemaId, CompanyId, Problem};
use http::StatusCode;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::Format;
use crate::limits::too_many_requests;
use crate::pages::facts::model::{List, Show};
use crate::pages::links::encoded;
use crate::pages::preload::Api;
use crate::routes::Class;

const MAX_SHOWS: usize = 10_000;
const MAX_FILMS: usize = 1000;
const PAGE_ITEMS: usize = 200;
/// Each show of a page repeats the price card.
const MAX_PAGE_BYTES: usize = 32 << 20;
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// The pages of the largest feed fit into the default burst of an address.
const PAGE_COST: (Class, u32) = (Class::Search, 2);
const ITEM_COST: (Class, u32) = (Class::Read, 1);

pub struct Programme {
    pub cinema: Cinema,
    /// The earliest first.
    pub shows: Vec<ListedShow>,
    /// By id. Without those that have left the catalogue, and empty for a calendar.
    pub films: BTreeMap<String, Film>,
}

#[derive(Deserialize)]
pub struct Cinema {
    pub id: String,
    pub company_id: CompanyId,
    pub name: String,
    pub address: String,
    pub time_zone: String,
    pub currency: String,
    pub country: Option<String>,
}

#[derive(Deserialize)]
pub struct ListedShow {
    #[serde(flatten)]
    pub show: Show,
    pub starts_at: Timestamp,
    pub business_date: Date,
    pub runtime_min: u32,
    /// Earlier releases have none.
    #[serde(default)]
    pub revision: u32,
}

#[derive(Deserialize)]
pub struct Film {
    #[serde(flatten)]
    pub movie: Movie,
    pub poster_url: Option<String>,
}

impl Programme {
    pub(super) async fn read(api: &Api, id: CinemaId, period: &str, format: Format) -> Result<Self, Problem> {
        // Posters are those of the cinema's region, wherever the caller is.
        let directory = &api.app.directory;
        let region = directory.by_tag(id.home_tag()).unwrap_or(directory.own_region()).name.clone();
        let api = &Api { region, timeout: CALL_TIMEOUT, ..api.clone() };
        let cinema = get(api, &format!("/v1/cinemas/{id}"), ITEM_COST).await?;
        let cinema = cinema.ok_or_else(|| Problem::not_found("cinema"))?;
        let list = format!("/v1/shows?cinema_id={id}&{period}");
        let (shows, is_complete) = first::<ListedShow>(api, &list, MAX_SHOWS).await?;
        if !is_complete {
            return Err(too_many(MAX_SHOWS, "shows"));
        }
        // A show that is postponed between two calls is in both pages. The later one counts.
        let by_id = BTreeMap::from_iter(shows.into_iter().map(|listed| (listed.show.id.clone(), listed)));
        let mut shows = Vec::from_iter(by_id.into_values());
        shows.sort_by_key(|listed| listed.starts_at);
        let films = if format == Format::Json { films(api, id, &shows).await? } else { BTreeMap::new() };
        Ok(Self { cinema, shows, films })
    }
}

async fn films(api: &Api, cinema: CinemaId, shows: &[ListedShow]) -> Result<BTreeMap<String, Film>, Problem> {
    let wanted = BTreeSet::from_iter(shows.iter().map(|listed| listed.show.movie_id.clone()));
    if wanted.len() > MAX_FILMS {
        return Err(too_many(MAX_FILMS, "films"));
    }
    let (coming, _) = first::<Film>(api, &format!("/v1/movies?showing_in={cinema}"), MAX_FILMS).await?;
    let mut films = BTreeMap::from_iter(coming.into_iter().map(|film| (film.movie.id.to_string(), film)));
    // That list lacks the films whose shows have all begun or are canceled.
    let missing = Vec::from_iter(wanted.into_iter().filter(|id| !films.contains_key(id)));
    for id in missing {
        let film: Option<Film> = get(api, &format!("/v1/movies/{id}"), ITEM_COST).await?;
        films.extend(film.map(|film| (id, film)));
    }
    Ok(films)
}

/// Up to `most` items of a list, and whether they are all.
async fn first<T: DeserializeOwned>(api: &Api, list: &str, most: usize) -> Result<(Vec<T>, bool), Problem> {
    let (mut items, mut after) = (Vec::new(), String::new());
    for _ in 0..most / PAGE_ITEMS {
        let path = format!("{list}&limit={PAGE_ITEMS}{after}");
        let page: List<T> = get(api, &path, PAGE_COST).await?.ok_or_else(unavailable)?;
        items.extend(page.items);
        let Some(cursor) = page.next_cursor else { return Ok((items, true)) };
        after = format!("&cursor={}", encoded(&cursor));
    }
    Ok((items, false))
}

/// `None` for a 404.
async fn get<T: DeserializeOwned>(
    api: &Api,
    path: &str,
    (class, cost): (Class, u32),
) -> Result<Option<T>, Problem> {
    let decision = api.app.rate_limiter.check(class, cost, &api.stranger()).await;
    if !decision.allowed {
        return Err(too_many_requests(&decision));
    }
    match api.request(path, MAX_PAGE_BYTES).await {
        Ok((StatusCode::OK, body)) => serde_json::from_slice(&body).map(Some).map_err(Problem::internal),
        Ok((StatusCode::NOT_FOUND, _)) => Ok(None),
        other => {
            tracing::debug!(path, outcome = ?other.map(|(status, _)| status), "a feed lacks an answer of the API");
            Err(unavailable())
        }
    }
}

fn too_many(most: usize, things: &str) -> Problem {
    Problem::invalid(
        "to",
        format!("the period has more than {most} {things}; choose a shorter one with `from` and `to`"),
    )
}

pub fn unavailable() -> Problem {
    Problem::unavailable("region-unavailable", "the programme cannot be read completely at the moment", 5)
}
