//! A page of the list of shows. Every request reads from the tables which shows the page has, their free seats, and a digest
//! of each one's view. Only the JSON of the views is reused, which is most of the work.
//!
//! Invariant: a view is cached under the digest of its content, so it is never out of date, whichever process writes.

use std::collections::HashMap;
use std::io::Write;
use std::sync::{Arc, Mutex, MutexGuard};

use axum::response::{IntoResponse, Response};
use common::http::{Conditions, Page, Paging};
use common::{CinemaId, MovieId, Problem, RegionName};
use data_encoding::HEXLOWER;
use domain::{MAX_DELAY_MIN, Visibility};
use http::{HeaderValue, StatusCode, header};
use jiff::Timestamp;
use jiff::civil::{Date, Time};
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// The most that the cache takes: enough for about 10,000 shows.
const MAX_BYTES: usize = 16 << 20;
/// What a view takes beyond its text.
const OVERHEAD_BYTES: usize = 96;

/// A show's place in the list, and the content of a cursor: distance, start and id.
pub(super) type Position = (i64, Timestamp, Uuid);

/// The shows to list. They are sorted by the cinema's distance, then by start. Without a point all distances are 0.
pub(super) struct Selection {
    /// The home region of their cinemas.
    pub home: RegionName,
    pub movie: Option<MovieId>,
    pub cinema: Option<CinemaId>,
    pub from: Timestamp,
    pub begun: Begun,
    pub to: Option<Timestamp>,
    pub near: Option<(f64, f64)>,
    pub after: Option<Position>,
    pub limit: i64,
    /// The least visible shows that the caller may see.
    pub down_to: Visibility,
    /// `None` keeps their conditions out of the statement of a plain list.
    pub filters: Option<Filters>,
}

/// The conditions of a search. `None` matches every show.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Filters {
    pub movies: Option<Vec<Uuid>>,
    pub cinemas: Option<Vec<Uuid>>,
    pub first_day: Option<Date>,
    pub last_day: Option<Date>,
    /// From the first local time until the clock next shows the second.
    pub hours: Option<Vec<Time>>,
}

impl Filters {
    /// Subtracting an interval from a time wraps around at midnight.
    const CONDITION: &str = "($12::uuid[] IS NULL OR s.movie_id = ANY ($12))
        AND ($13::uuid[] IS NULL OR s.cinema_id = ANY ($13))
        AND ($14::date IS NULL OR (s.view->>'business_date')::date >= $14)
        AND ($15::date IS NULL OR (s.view->>'business_date')::date <= $15)
        AND ($16::time[] IS NULL OR $16[1] = $16[2]
             OR substr(s.view->>'starts_at_local', 12, 8)::time - $16[1]::interval < $16[2] - $16[1]::interval)";

    fn parameters(&self) -> [&(dyn ToSql + Sync); 5] {
        [&self.movies, &self.cinemas, &self.first_day, &self.last_day, &self.hours]
    }
}

/// Which shows a list has although they start before its `from`.
#[derive(Clone, Copy)]
pub(super) enum Begun {
    None,
    OnSaleOnline,
    Running,
}

impl Begun {
    pub fn of(from: Option<Timestamp>, running: Option<bool>) -> Self {
        match (from, running) {
            (_, Some(true)) => Self::Running,
            (None, None) => Self::OnSaleOnline,
            _ => Self::None,
        }
    }

    /// The condition for `from`, which is `$3`. Each has a lower bound for the index of starts.
    fn condition(self) -> String {
        // Only the view's end has the delay. The column saves reading most views.
        let runs = format!(
            "s.ends_at > $3::timestamptz - interval '{MAX_DELAY_MIN} min' AND (s.view->>'ends_at')::timestamptz > $3"
        );
        match self {
            Self::None => "s.starts_at >= $3".into(),
            Self::Running => {
                format!("s.starts_at > $3::timestamptz - interval '2 days' AND (s.starts_at >= $3 OR {runs})")
            }
            Self::OnSaleOnline => {
                let sells = format!(
                    "s.status = 'scheduled' AND {runs} AND s.starts_at + make_interval(mins => show_sold_late_min(s.view)) > $3"
                );
                // `OFFSET 0` keeps Postgres from looking for the minimum along the index of all starts.
                format!(
                    "s.starts_at >= least($3::timestamptz, (SELECT min(starts_at) FROM (
                         SELECT s.starts_at FROM shows s
                          WHERE show_sold_late_min(s.view) > 0 AND s.ends_at < $3 + interval '2 days'
                            AND s.starts_at < $3 AND {sells} OFFSET 0) late))
                     AND (s.starts_at >= $3 OR {sells})"
                )
            }
        }
    }
}

/// One show as the statement returns it: the digest of its view, four counts of seats, and its [`Position`].
type Record = [u8; 64];
type ViewDigest = [u8; 16];

/// The members of views as JSON, without their availability.
#[derive(Default)]
pub(super) struct RenderedViews(Mutex<Views>);

#[derive(Default)]
struct Views {
    by_digest: HashMap<ViewDigest, Arc<str>>,
    bytes: usize,
}

impl Selection {
    /// Returns all shows in one value, because a row costs the client more than Postgres. Each kind of selection has its
    /// own text, so that Postgres plans it only once.
    fn statement(&self, with_views: bool) -> String {
        let movie = if self.movie.is_some() { "s.movie_id = $1" } else { "$1::uuid IS NULL" };
        let cinema = if self.cinema.is_some() { "s.cinema_id = $2" } else { "$2::uuid IS NULL" };
        let (distance, order) = match self.near {
            Some(_) => ("distance_m(c.latitude, c.longitude, $5, $6)", "distance, starts_at, id"),
            None => ("0::bigint", "starts_at, id"),
        };
        let visible = match self.down_to {
            Visibility::Public => "show_is_listed(s.view)",
            Visibility::Private => "s.view->>'visibility' IS DISTINCT FROM 'draft'",
            Visibility::Draft => "NOT is_business_day(s.hall_id)",
        };
        let from = self.begun.condition();
        let filters = if self.filters.is_some() { Filters::CONDITION } else { "true" };
        let place = if self.near.is_some() { "JOIN cinemas c ON c.id = s.cinema_id" } else { "" };
        let views =
            if with_views { format!(", array_agg(view::text ORDER BY {order})") } else { String::new() };
        format!(
            "SELECT string_agg(view_digest || int4send(free) || int4send(held) || int4send(sold) || int4send(blocked)
                               || int8send(distance) || timestamptz_send(starts_at) || uuid_send(id), '' ORDER BY {order}){views}
               FROM (SELECT s.id, s.starts_at, s.view, s.view_digest, p.free, p.held, p.sold, p.blocked, {distance} AS distance
                       FROM shows s JOIN projected p ON p.show_id = s.id {place}
                      WHERE s.home = $11 AND {movie} AND {cinema} AND {visible} AND {filters}
                        AND ($5::float8 IS NULL) = ($6::float8 IS NULL)
                        AND {from} AND s.starts_at < coalesce($4::timestamptz, 'infinity')
                        AND ($7::bigint IS NULL OR ({distance}, s.starts_at, s.id) > ($7, $8::timestamptz, $9::uuid))
                      ORDER BY {order} LIMIT $10) page"
        )
    }

    async fn read(&self, app: &App, with_views: bool) -> Result<Row, Problem> {
        let (movie, cinema) = (self.movie.map(|id| id.0), self.cinema.map(|id| id.0));
        let (latitude, longitude) = self.near.unzip();
        let (distance, at, id) =
            self.after.map_or((None, None, None), |(distance, at, id)| (Some(distance), Some(at), Some(id)));
        let params: [&(dyn ToSql + Sync); 11] = [
            &movie,
            &cinema,
            &self.from,
            &self.to,
            &latitude,
            &longitude,
            &distance,
            &at,
            &id,
            &(self.limit + 1),
            &self.home.as_str(),
        ];
        let mut params = params.to_vec();
        if let Some(filters) = &self.filters {
            params.extend(filters.parameters());
        }
        let client = app.db().await?;
        let statement = client.prepare_cached(&self.statement(with_views)).await.map_err(db_failed)?;
        client.query_one(&statement, &params).await.map_err(db_failed)
    }

    pub async fn answer(&self, app: &App, conditions: &Conditions) -> Result<Response, Problem> {
        let cache = app.state::<RenderedViews>();
        let mut row = self.read(app, false).await?;
        let views = match cache.all(records(&row)) {
            Some(views) => views,
            None => {
                // The records are read again, so that they belong to these views.
                row = self.read(app, true).await?;
                let texts: Vec<&str> = row.get::<_, Option<_>>(1).unwrap_or_default();
                let views = records(&row).iter().zip(texts).map(|(record, text)| cache.render(record, text));
                views.collect::<Result<Vec<_>, _>>().map_err(Problem::internal)?
            }
        };
        let page = Page::of(records(&row).to_vec(), self.limit, cursor);
        let tag = entity_tag(&page);
        if conditions.has(&tag) {
            return Ok((StatusCode::NOT_MODIFIED, [(header::ETAG, tag)]).into_response());
        }
        let body = body(&page, &views).map_err(Problem::internal)?;
        let json = HeaderValue::from_static("application/json");
        Ok(([(header::ETAG, tag), (header::CONTENT_TYPE, json)], body).into_response())
    }
}

fn records(row: &Row) -> &[Record] {
    row.get::<_, Option<&[u8]>>(0).unwrap_or_default().as_chunks().0
}

fn part<const N: usize>(record: &Record, at: usize) -> [u8; N] {
    *record[at..].first_chunk().expect("the part is within the record")
}

fn cursor(record: &Record) -> String {
    /// Postgres counts microseconds from the year 2000.
    const EPOCH_MICROS: i64 = 946_684_800_000_000;
    let [distance, micros] = [32, 40].map(|at| i64::from_be_bytes(part(record, at)));
    let at = Timestamp::from_microsecond(micros.saturating_add(EPOCH_MICROS)).unwrap_or(Timestamp::MAX);
    format!("{distance} {at} {}", Uuid::from_bytes(part(record, 48)))
}

/// The position after which the requested page begins.
pub(super) fn position(paging: &Paging) -> Result<Option<Position>, Problem> {
    let parse = |text: String| {
        parse_cursor(&text).ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))
    };
    paging.after()?.map(parse).transpose()
}

fn parse_cursor(text: &str) -> Option<Position> {
    let mut parts = text.split(' ');
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

/// The records and the release determine the body, and are a twentieth of its size.
fn entity_tag(page: &Page<Record>) -> HeaderValue {
    let digest = Sha256::new_with_prefix(env!("CARGO_PKG_VERSION"))
        .chain_update([u8::from(page.next_cursor.is_some())])
        .chain_update(page.items.as_flattened())
        .finalize();
    HeaderValue::try_from(format!("\"0-{}\"", HEXLOWER.encode(&digest[..12])))
        .expect("the tag is visible ASCII")
}

/// The JSON of a `Page<ShowView>`.
fn body(page: &Page<Record>, views: &[Arc<str>]) -> std::io::Result<Vec<u8>> {
    let mut body = Vec::with_capacity(256 + views.iter().map(|view| view.len() + 96).sum::<usize>());
    body.extend_from_slice(br#"{"items":["#);
    for (at, (record, view)) in page.items.iter().zip(views).enumerate() {
        let [free, held, sold, blocked] = [16, 20, 24, 28].map(|at| i32::from_be_bytes(part(record, at)));
        let (comma, total) = (if at == 0 { "" } else { "," }, free + held + sold + blocked);
        write!(
            body,
            r#"{comma}{{"availability":{{"blocked":{blocked},"free":{free},"held":{held},"sold":{sold},"total":{total}}},{view}}}"#
        )?;
    }
    write!(body, r#"],"next_cursor":{}}}"#, Value::from(page.next_cursor.as_deref()))?;
    Ok(body)
}

impl RenderedViews {
    /// `None` if one is missing.
    fn all(&self, records: &[Record]) -> Option<Vec<Arc<str>>> {
        let views = self.views();
        records.iter().map(|record| views.by_digest.get(&part::<16>(record, 0)).cloned()).collect()
    }

    /// The members of the `stored` view. A full cache is emptied, which also removes past shows.
    fn render(&self, record: &Record, stored: &str) -> serde_json::Result<Arc<str>> {
        let digest: ViewDigest = part(record, 0);
        if let Some(known) = self.views().by_digest.get(&digest) {
            return Ok(known.clone());
        }
        let mut view: Map<String, Value> = serde_json::from_str(stored)?;
        view.remove("availability");
        crate::legacy::show_views::complete(&mut view);
        let object = serde_json::to_string(&view)?;
        let members: Arc<str> = object[1..object.len() - 1].into();
        let (mut views, bytes) = (self.views(), members.len() + OVERHEAD_BYTES);
        if views.bytes + bytes > MAX_BYTES {
            *views = Views::default();
        }
        if views.by_digest.insert(digest, members.clone()).is_none() {
            views.bytes += bytes;
        }
        Ok(members)
    }

    fn views(&self) -> MutexGuard<'_, Views> {
        self.0.lock().expect("no code panics while holding it")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cache_is_bounded_in_bytes() {
        let cache = RenderedViews::default();
        let stored = format!(r#"{{"title": "{}"}}"#, "x".repeat(MAX_BYTES / 4));
        for number in 0..4 {
            cache.render(&[number; 64], &stored).unwrap();
            assert!(cache.all(&[[number; 64]]).is_some() && cache.views().bytes <= MAX_BYTES);
        }
        assert!(cache.all(&[[0; 64]]).is_none());
    }
}
