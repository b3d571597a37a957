//! A cinema's programme as JSON and as a calendar, for other sites. They are made from the API's public lists, so they have
//! no drafts or private shows, and a stand-in answers for a lost region.
//!
//! Invariant: a feed is complete or an error, and the same for every caller.

mod document;
mod source;

use std::time::Duration;

use axum::response::Response;
use common::http::{Path, Query};
use common::{CinemaId, Problem};
use http::{HeaderMap, HeaderValue, StatusCode};
use jiff::civil::Date;
use locales::Locale;
use serde::Deserialize;

use self::document::Feed;
use self::source::Programme;
use super::content::Content;
use super::facts::Site;
use super::visit::Visit;
use super::{Key, Page, policy};

/// An old programme is better than none: the show's page has the present state.
const CACHE_CONTROL: &str = "public, max-age=60, stale-if-error=86400";
/// For all calls of one feed, and the wait for another request that makes it.
const TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    Json,
    Calendar,
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct FeedQuery {
    /// The first business day. By default the feed begins with the shows that have not ended.
    #[param(value_type = Option<String>, format = Date, max_length = 10, example = "2026-12-28")]
    from: Option<Day>,
    /// The last business day. By default the feed has all coming shows.
    #[param(value_type = Option<String>, format = Date, max_length = 10, example = "2026-12-31")]
    to: Option<Day>,
    /// Of synopses, by default that of the cinema's country, and of the calendar's descriptions, by default English.
    #[param(pattern = "^[a-z]{2,3}$", max_length = 3, example = "de")]
    language: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Deserialize)]
#[serde(try_from = "String")]
struct Day(Date);

impl TryFrom<String> for Day {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        // `Date::from_str` would also accept a time, and drop it.
        let day = text.parse::<Date>().ok().filter(|day| day.year() >= 0 && day.to_string() == text);
        day.map(Self).ok_or("must be a day such as 2026-12-28")
    }
}

impl FeedQuery {
    fn check(&self) -> Result<(), Problem> {
        let is_language =
            |tag: &str| (2..=3).contains(&tag.len()) && tag.bytes().all(|b| b.is_ascii_lowercase());
        if !self.language.as_deref().is_none_or(is_language) {
            return Err(Problem::invalid("language", "must be a code of ISO 639, such as `de`"));
        }
        if self.from.zip(self.to).is_some_and(|(from, to)| to < from) {
            return Err(Problem::invalid("to", "must not be before `from`"));
        }
        Ok(())
    }

    /// As parameters of the list of shows.
    fn period(&self) -> String {
        let from = self.from.map_or_else(|| "running=true".to_owned(), |Day(day)| format!("from={day}"));
        from + self.to.map(|Day(day)| format!("&to={day}")).unwrap_or_default().as_str()
    }
}

/// A cinema's programme as one JSON document.
///
/// It has all public shows, also canceled ones. Pages of any origin may read it, and any cache may keep it for a minute.
/// A period with more than 10,000 shows or 1,000 films is a 422.
#[utoipa::path(
    get,
    path = "/v1/cinemas/{id}/feed.json",
    tag = "cinemas",
    operation_id = "programme_feed",
    params(("id" = CinemaId, Path), FeedQuery),
    responses(
        (status = 200, description = "The programme", body = Feed,
         headers(("ETag" = String, description = "changes with the content"))),
        (status = 304, description = "The copy that `If-None-Match` names is current"),
        (status = 404, description = "There is no such cinema"),
    ),
)]
pub async fn json(
    visit: Visit,
    Path(id): Path<CinemaId>,
    Query(query): Query<FeedQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    respond(&visit, id, query, Format::Json, &headers).await
}

/// A cinema's programme as a calendar (RFC 5545).
///
/// It has the shows of the JSON feed. A show keeps its `UID`, and its `SEQUENCE` rises when staff change or cancel it.
#[utoipa::path(
    get,
    path = "/v1/cinemas/{id}/feed.ics",
    tag = "cinemas",
    operation_id = "programme_calendar",
    params(("id" = CinemaId, Path), FeedQuery),
    responses(
        (status = 200, description = "The calendar", body = String, content_type = "text/calendar",
         headers(("ETag" = String, description = "changes with the content"))),
        (status = 304, description = "The copy that `If-None-Match` names is current"),
        (status = 404, description = "There is no such cinema"),
    ),
)]
pub async fn calendar(
    visit: Visit,
    Path(id): Path<CinemaId>,
    Query(query): Query<FeedQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    respond(&visit, id, query, Format::Calendar, &headers).await
}

async fn respond(
    visit: &Visit,
    id: CinemaId,
    query: FeedQuery,
    format: Format,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    query.check()?;
    // Without the brands, links would lead to the wrong host.
    if visit.brands.edition == 0 {
        return Err(source::unavailable());
    }
    let key = Key {
        address: format!("{format:?} {query:?}"),
        id: id.to_string(),
        origin: visit.own_origin(),
        brands: visit.brands.edition,
        ..Key::default()
    };
    let page = visit.pages.feeds.get_or_try(key, Box::pin(render(visit, id, query, format)));
    let page = tokio::time::timeout(TIMEOUT, page).await.map_err(|_| source::unavailable())??;
    Ok(page.content.respond(headers, HeaderValue::from_static(CACHE_CONTROL)))
}

async fn render(visit: &Visit, id: CinemaId, query: FeedQuery, format: Format) -> Result<Page, Problem> {
    let programme = Programme::read(&visit.api, id, &query.period(), format).await?;
    let company = programme.cinema.company_id;
    if visit.host().is_some_and(|listed| listed.brand.company_id != company) {
        return Err(Problem::not_found("cinema"));
    }
    let brand = visit.brands.of_company(company).cloned();
    let origin = visit.origin(brand.as_ref());
    // Thousands of shows would hold up the other connections of this worker.
    let content = tokio::task::spawn_blocking(move || {
        let site = Site { brand: brand.as_ref(), origin, now: common::clock::now() };
        let language = query.language.as_deref();
        match format {
            Format::Json => serde_json::to_string(&Feed::of(programme, &site, language))
                .map(|json| Content::new("application/json", &json)),
            Format::Calendar => {
                Ok(Content::new("text/calendar; charset=utf-8", &entries(&programme, &site, language)))
            }
        }
    });
    let content = content.await.map_err(Problem::internal)?.map_err(Problem::internal)?;
    Ok(Page { status: StatusCode::OK, policy: policy::STRICT, content })
}

fn entries(Programme { cinema, shows, .. }: &Programme, site: &Site, language: Option<&str>) -> String {
    let entries = shows.iter().map(|listed| {
        let show = &listed.show;
        papers::calendar::Screening {
            id: &show.id,
            sequence: listed.revision,
            // The present time would change the ETag with every request.
            created_at: show.created_at().unwrap_or_default(),
            starts_at: listed.starts_at,
            ends_at: show.ends_at,
            is_canceled: show.is_canceled(),
            title: &show.title,
            location: format!("{}, {}", cinema.name, cinema.address),
            facts: vec![
                show.hall_name.clone(),
                show.version_in(Locale::negotiate(language)),
                show.note.clone().unwrap_or_default(),
            ],
            url: site.url(&show.path()),
        }
    });
    papers::calendar::programme(&cinema.name, entries)
}
