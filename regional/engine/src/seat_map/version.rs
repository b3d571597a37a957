//! One version of a seat map. It is rendered when it is first requested, once for each form and coding. Later
//! responses reuse the bytes and the headers.

use std::io::Write;
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use common::http::Conditions;
use domain::{Plan, SeatStatus};
use flate2::Compression;
use flate2::write::GzEncoder;
use http::{HeaderMap, HeaderValue, Response, StatusCode, header};
use serde::Deserialize;
use tokio::sync::OnceCell;

use super::{LiveSeatMap, State, wire};
use crate::headers::{AS_OF, MAY_BE_STALE, SHOW_EPOCH};
use crate::metrics::SeatMaps;

/// Smaller bodies fit into one packet, compressed or not.
const GZIP_FROM: usize = 1_024;
/// Larger bodies are compressed on a thread for blocking work, so that they do not delay requests.
const GZIP_INLINE: usize = 64 * 1_024;

/// The number of headers of a response, including those that the HTTP server adds.
const HEADERS: usize = 9;

/// The layout contains prices, which staff can change.
const LAYOUT_LIVES: HeaderValue = HeaderValue::from_static("public, max-age=60");
const CHECK_FIRST: HeaderValue = HeaderValue::from_static("no-cache");
const JSON: HeaderValue = HeaderValue::from_static("application/json");
const GZIP: HeaderValue = HeaderValue::from_static("gzip");
const VARY: HeaderValue = HeaderValue::from_static("accept-encoding");

/// The format of the seat map.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Form {
    /// Every seat with its type, status and prices.
    #[default]
    Full,
    /// One letter a seat.
    Compact,
    /// What rarely changes: places, types, prices.
    Layout,
}

impl Form {
    /// The form that a request's query selects, if the query has its usual spelling.
    pub fn of(query: Option<&str>) -> Option<Self> {
        match query {
            None | Some("format=full") => Some(Self::Full),
            Some("format=compact") => Some(Self::Compact),
            Some("format=layout") => Some(Self::Layout),
            Some(_) => None,
        }
    }
}

/// The coding of a body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContentCoding {
    Identity,
    Gzip,
}

impl ContentCoding {
    /// The best coding that the client accepts (RFC 9110, section 12.5.3).
    pub fn accepted(headers: &HeaderMap) -> Self {
        let given = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
        let takes_gzip = given.flat_map(|list| list.split(',')).any(|item| {
            let mut parts = item.split(';').map(str::trim);
            let name = parts.next().unwrap_or_default();
            let gzip = name.eq_ignore_ascii_case("gzip") || name.eq_ignore_ascii_case("x-gzip");
            gzip && !parts
                .any(|p| p.strip_prefix("q=").is_some_and(|q| q.parse::<f32>().is_ok_and(|q| q <= 0.0)))
        });
        if takes_gzip { Self::Gzip } else { Self::Identity }
    }
}

/// A body in its codings.
#[derive(Default)]
struct Codings {
    plain: OnceLock<Bytes>,
    gzip: OnceCell<Bytes>,
}

impl Codings {
    fn plain(&self, count: &SeatMaps, render: impl FnOnce() -> Vec<u8>) -> &Bytes {
        if let Some(plain) = self.plain.get() {
            count.cached.inc();
            return plain;
        }
        count.rendered.inc();
        self.plain.get_or_init(|| render().into())
    }

    async fn gzip(&self, plain: &Bytes) -> Bytes {
        let made = self.gzip.get_or_init(async || {
            if plain.len() < GZIP_INLINE {
                return gzip(plain);
            }
            let plain = plain.clone();
            let made = tokio::task::spawn_blocking(move || gzip(&plain)).await;
            made.expect("compressing does not panic")
        });
        made.await.clone()
    }
}

fn gzip(plain: &[u8]) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::with_capacity(plain.len() / 8), Compression::fast());
    encoder.write_all(plain).and_then(|()| encoder.finish()).expect("writing to memory does not fail").into()
}

/// The entity tags of a body, one for each coding, since the bytes differ. A client that has either one is up
/// to date.
fn tags(name: &str) -> [HeaderValue; 2] {
    ["", "-gzip"].map(|coding| {
        HeaderValue::try_from(format!("\"{name}{coding}\"")).expect("digits and hex are visible")
    })
}

/// Marks a response as possibly stale if another process may lead the show. This is not part of a cached
/// version.
fn warn(seat_map: &LiveSeatMap, headers: &mut HeaderMap) {
    if !seat_map.lease.holds_lease() {
        headers.insert(MAY_BE_STALE, HeaderValue::from_static("true"));
    }
}

/// A show's seats with their present prices, and the layout that contains both. The layout is rendered when it is first
/// requested.
pub(super) struct PricedPlan {
    pub plan: Arc<Plan>,
    has_moved: bool,
    layout: OnceLock<Layout>,
}

/// A rendered layout with its entity tags.
struct Layout {
    name: String,
    tags: [HeaderValue; 2],
    body: Codings,
}

impl PricedPlan {
    pub fn new(plan: &Arc<Plan>) -> Arc<Self> {
        Arc::new(Self { plan: plan.without_past(), has_moved: plan.halls() > 1, layout: OnceLock::new() })
    }

    fn layout(&self) -> &Layout {
        self.layout.get_or_init(|| {
            let (name, plain) = wire::layout(&self.plan, self.has_moved);
            let body = Codings::default();
            let _ = body.plain.set(plain.into());
            Layout { tags: tags(&name), name, body }
        })
    }
}

/// A response with its body, ready to be sent.
struct CachedResponse {
    headers: HeaderMap,
    body: Bytes,
}

pub struct Version {
    pub seq: u64,
    pub epoch: u64,
    /// The entity tags of the full map and of the compact one.
    tags: [[HeaderValue; 2]; 2],
    as_of: HeaderValue,
    plan: Arc<PricedPlan>,
    seats: Vec<SeatStatus>,
    full: Codings,
    compact: Codings,
    /// The responses made of these bodies, by form and coding.
    answers: [[OnceLock<CachedResponse>; 2]; 3],
    /// The first event of a watcher, in both forms.
    snapshots: [OnceLock<Bytes>; 2],
}

impl Version {
    pub(super) fn new(seat_map: &LiveSeatMap, state: &State) -> Self {
        let (seq, epoch) = (state.seq, seat_map.epoch);
        Self {
            seq,
            epoch,
            tags: ["", "-c"].map(|form| tags(&format!("{seq}-{epoch}{form}"))),
            as_of: HeaderValue::try_from(state.at.to_string()).expect("a time is visible ASCII"),
            plan: state.plan.clone(),
            seats: state.seats.clone(),
            full: Codings::default(),
            compact: Codings::default(),
            answers: Default::default(),
            snapshots: Default::default(),
        }
    }

    /// Adds the headers that every response about the show has.
    pub fn mark(&self, seat_map: &LiveSeatMap, headers: &mut HeaderMap) {
        self.place(headers);
        warn(seat_map, headers);
    }

    fn place(&self, headers: &mut HeaderMap) {
        headers.insert(SHOW_EPOCH, self.epoch.into());
        headers.insert(AS_OF, self.as_of.clone());
    }

    fn plain(&self, seat_map: &LiveSeatMap, form: Form) -> Bytes {
        let place = (seat_map.show, self.epoch, self.seq);
        let count = &seat_map.metrics.seat_maps;
        match form {
            Form::Full => self.full.plain(count, || wire::full(place, &self.plan.plan, &self.seats)),
            Form::Compact => {
                let layout = self.plan.layout();
                self.compact.plain(count, || wire::compact(place, &layout.name, &self.seats))
            }
            Form::Layout => self.plan.layout().body.plain(count, Vec::new),
        }
        .clone()
    }

    fn tags(&self, form: Form) -> &[HeaderValue; 2] {
        match form {
            Form::Full => &self.tags[0],
            Form::Compact => &self.tags[1],
            Form::Layout => &self.plan.layout().tags,
        }
    }

    /// The response to a read, if nothing must be rendered for it: 200, or 304 if the client has this
    /// version.
    pub(super) fn cached_response(
        &self,
        seat_map: &LiveSeatMap,
        form: Form,
        coding: ContentCoding,
        conditions: &Conditions,
    ) -> Option<Response<Bytes>> {
        let known = self.tags(form).iter().find(|tag| conditions.has(tag));
        let mut response = Response::default();
        if let Some(tag) = known {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
            *response.headers_mut() = self.headers(form, tag);
            warn(seat_map, response.headers_mut());
            seat_map.metrics.seat_maps.not_modified.inc();
            return Some(response);
        }
        let whole = self.answers[form as usize][coding as usize].get()?;
        seat_map.metrics.seat_maps.cached.inc();
        *response.headers_mut() = whole.headers.clone();
        warn(seat_map, response.headers_mut());
        *response.body_mut() = whole.body.clone();
        Some(response)
    }

    /// The response to a read, rendered if it is the first one.
    pub async fn answer(
        &self,
        seat_map: &LiveSeatMap,
        form: Form,
        coding: ContentCoding,
        conditions: &Conditions,
    ) -> Response<Bytes> {
        if let Some(cached_response) = self.cached_response(seat_map, form, coding, conditions) {
            return cached_response;
        }
        let whole = self.whole(seat_map, form, coding).await;
        let CachedResponse { headers, body } =
            self.answers[form as usize][coding as usize].get_or_init(|| whole);
        let mut response = Response::new(body.clone());
        *response.headers_mut() = headers.clone();
        warn(seat_map, response.headers_mut());
        response
    }

    async fn whole(&self, seat_map: &LiveSeatMap, form: Form, coding: ContentCoding) -> CachedResponse {
        let [plain_tag, gzip_tag] = self.tags(form);
        let mut body = self.plain(seat_map, form);
        let compressed = coding == ContentCoding::Gzip && body.len() >= GZIP_FROM;
        let mut headers = self.headers(form, if compressed { gzip_tag } else { plain_tag });
        if compressed {
            body = match form {
                Form::Full => self.full.gzip(&body).await,
                Form::Compact => self.compact.gzip(&body).await,
                Form::Layout => self.plan.layout().body.gzip(&body).await,
            };
            headers.insert(header::CONTENT_ENCODING, GZIP);
        }
        headers.insert(header::CONTENT_TYPE, JSON);
        CachedResponse { headers, body }
    }

    fn headers(&self, form: Form, tag: &HeaderValue) -> HeaderMap {
        let mut headers = HeaderMap::with_capacity(HEADERS);
        headers.insert(header::ETAG, tag.clone());
        headers.insert(header::VARY, VARY);
        let cache = if form == Form::Layout { LAYOUT_LIVES } else { CHECK_FIRST };
        headers.insert(header::CACHE_CONTROL, cache);
        self.place(&mut headers);
        headers
    }

    /// The first event of a watcher's stream.
    pub(super) fn snapshot(&self, seat_map: &LiveSeatMap, compact: bool) -> Bytes {
        let form = if compact { Form::Compact } else { Form::Full };
        let made = self.snapshots[usize::from(compact)]
            .get_or_init(|| wire::event("snapshot", self.epoch, self.seq, &self.plain(seat_map, form)));
        made.clone()
    }
}
