//! The routing table: for each public path, the service that handles it and every other fact that the gateway needs
//! about the route (rate-limit class, how the body is forwarded, whether a copy of the journal may answer).
//!
//! The first row whose pattern and method match applies, so within one path the rows for `GET` precede the row for
//! any method. A new sub-path of a service needs no row where its prefix ends in `{*rest}`; only a path with its own
//! row gets its own `route` label in metrics.

use common::http::Paging;
use http::Method;

/// Which service handles a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The global service.
    Global,
    /// The caller's region: the one that `X-Region` names, else the one that the gateway selects for the caller.
    Region,
    /// The home region of the cinema, hall, shift or region in the path, else of `cinema_id`, `hall_id` or `showing_in` in
    /// the query, else the caller's region. While it is away, [another one answers](crate::stand_in).
    Home,
    /// The region that owns the journal whose id the path contains.
    Journal,
    /// The gateway itself.
    Gateway,
}

/// How a request's body is forwarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BodyRule {
    /// Read completely before the request is sent, so that the request can be repeated at another process.
    Buffered { max_bytes: usize },
    /// Forwarded while it arrives; such a request can be sent only once.
    Streamed { max_bytes: usize },
}

impl BodyRule {
    pub fn max_bytes(self) -> usize {
        let (Self::Buffered { max_bytes } | Self::Streamed { max_bytes }) = self;
        max_bytes
    }
}

/// What the query parameter `near` means for a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Near {
    Nothing,
    /// The gateway merges the results of all regions.
    AllRegions,
    /// The region nearest to the point answers. Without a point, `all_regions=true` merges the results of all.
    NearestRegion,
}

/// What the gateway does with a `POST`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Post {
    Forward,
    /// If `global` fails, the caller's region opens the session.
    GuestSession,
    /// It sends the search to all regions and merges what they find.
    SearchAllRegions,
}

/// The rate-limit class of a request; it also determines the [`Lane`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Class {
    Auth,
    /// The calls of an on-sale: reservations, payments, check-ins.
    Sell,
    Write,
    Read,
    /// Text searches, which read many rows whatever they return.
    Search,
    /// Lists over many shows or people, which are the most expensive for the databases.
    Report,
}

impl Class {
    pub const ALL: [Self; 6] = [Self::Auth, Self::Sell, Self::Write, Self::Read, Self::Search, Self::Report];

    /// The label in metrics, in `RateLimit` headers and in Redis keys.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Auth => "auth",
            Self::Sell => "sell",
            Self::Write => "write",
            Self::Read => "read",
            Self::Search => "search",
            Self::Report => "report",
        }
    }

    pub fn lane(self, is_staff: bool) -> Lane {
        match self {
            Self::Sell => Lane::Selling,
            Self::Search | Self::Report => Lane::Reporting,
            _ if is_staff => Lane::Staff,
            Self::Auth | Self::Write => Lane::Writing,
            Self::Read => Lane::Reading,
        }
    }
}

/// The priority of a request under overload, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lane {
    Selling,
    Staff,
    Writing,
    Reading,
    Reporting,
}

impl Lane {
    pub const ALL: [Self; 5] = [Self::Selling, Self::Staff, Self::Writing, Self::Reading, Self::Reporting];

    /// The label in metrics.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Selling => "selling",
            Self::Staff => "staff",
            Self::Writing => "writing",
            Self::Reading => "reading",
            Self::Reporting => "reporting",
        }
    }
}

/// One row of the table.
#[derive(Clone, Copy, Debug)]
pub struct Route {
    /// A method, or [`ANY`]. `GET` includes `HEAD`.
    method: &'static str,
    pattern: &'static str,
    pub target: Target,
    /// The class of `GET`, `HEAD` and `OPTIONS`.
    read_class: Class,
    /// The class of all other methods.
    write_class: Class,
    pub body: BodyRule,
    /// Whether any region that keeps a copy of the journal may answer reads.
    pub has_copies: bool,
    /// How a `GET` with `near` is answered, unless the caller requests a region.
    pub near: Near,
    pub post: Post,
    /// Whether `GET` returns server-sent events, which the gateway resumes when their process stops.
    pub is_event_stream: bool,
    /// Calls that accept an `Idempotency-Key` without requiring one: the method, and the path after
    /// `/v1/{kind}/{id}/`.
    optional_keys: &'static [(&'static str, &'static str)],
}

const ANY: &str = "*";

const fn any(pattern: &'static str, target: Target) -> Route {
    Route {
        method: ANY,
        pattern,
        target,
        read_class: Class::Read,
        write_class: Class::Write,
        body: BodyRule::Buffered { max_bytes: common::http::MAX_BODY_BYTES },
        has_copies: false,
        near: Near::Nothing,
        post: Post::Forward,
        is_event_stream: false,
        optional_keys: &[],
    }
}

const fn get(pattern: &'static str, target: Target) -> Route {
    Route { method: "GET", ..any(pattern, target) }
}

impl Route {
    const fn reads(self, read_class: Class) -> Self {
        Self { read_class, ..self }
    }

    const fn writes(self, write_class: Class) -> Self {
        Self { write_class, ..self }
    }

    const fn streamed_body(self, max_bytes: usize) -> Self {
        Self { body: BodyRule::Streamed { max_bytes }, ..self }
    }

    const fn copies(self) -> Self {
        Self { has_copies: true, ..self }
    }

    const fn near(self, near: Near) -> Self {
        Self { near, ..self }
    }

    const fn post(self, post: Post) -> Self {
        Self { post, ..self }
    }

    const fn event_stream(self) -> Self {
        Self { is_event_stream: true, ..self }
    }

    const fn optional_keys(self, optional_keys: &'static [(&'static str, &'static str)]) -> Self {
        Self { optional_keys, ..self }
    }

    fn accepts(&self, method: &Method) -> bool {
        self.method == ANY
            || self.method == method.as_str()
            || (self.method == "GET" && method == Method::HEAD)
    }

    /// Whether the call at `path` accepts an `Idempotency-Key` without requiring one. The gateway generates the key
    /// where the caller sent none, so that the outcome can be settled when the journal changes its owner during the
    /// call.
    pub fn takes_optional_key(&self, method: &Method, path: &str) -> bool {
        let mut after_kind = path.splitn(5, '/').skip(3);
        let has_id = after_kind.next().is_some_and(|id| !id.is_empty());
        let call = after_kind.next().unwrap_or_default();
        has_id && self.optional_keys.iter().any(|row| *row == (method.as_str(), call))
    }
}

use Class::{Auth, Report, Sell};
use Target::{Gateway, Global, Home, Journal, Region};

const TABLE: &[Route] = &[
    // Accounts, sessions and policy: one service for all regions.
    any("/.well-known/jwks.json", Global),
    any("/v1/auth/signup", Global).writes(Auth),
    any("/v1/auth/token", Global).writes(Auth),
    any("/v1/auth/verify", Global).writes(Auth),
    any("/v1/auth/guest", Global).writes(Auth).post(Post::GuestSession),
    any("/v1/auth/{*rest}", Global).writes(Auth),
    any("/v1/me", Global),
    any("/v1/me/data", Global).reads(Report),
    any("/v1/me/data/orders", Region).reads(Report),
    any("/v1/me/{*rest}", Global),
    any("/v1/people/export", Global),
    any("/v1/people/erase", Global),
    any("/v1/users", Global).reads(Report),
    any("/v1/users/{id}", Global),
    any("/v1/users/{id}/{*rest}", Global),
    any("/v1/companies", Global),
    any("/v1/companies/{id}", Global),
    any("/v1/companies/{id}/consents", Global).reads(Report),
    any("/v1/companies/{id}/{*rest}", Global),
    any("/v1/health", Global),
    any("/v1/mail", Global),
    any("/v1/mail/test", Global),
    any("/v1/webhook-endpoints", Global),
    any("/v1/webhook-endpoints/{id}", Global),
    any("/v1/webhook-endpoints/{id}/{*rest}", Global),
    any("/v1/policies", Global),
    any("/v1/audit", Global).reads(Report),
    any("/v1/events", Global).reads(Report),
    // The catalogue is written globally and read from each region's copy, with that region's posters and shows.
    any("/v1/movies/import", Global).streamed_body(64 * 1024 * 1024),
    get("/v1/movies", Home),
    any("/v1/movies", Global),
    get("/v1/movies/{id}", Home),
    any("/v1/movies/{id}", Global),
    // Each region has its own posters, and only it changes them.
    any("/v1/movies/{id}/poster", Region),
    any("/v1/regions/{name}/posters/{digest}", Home),
    // Every region has a copy of the companies' brands.
    any("/v1/brands", Home),
    any("/v1/brands/{id}", Home),
    any("/v1/brands/{id}/logos/{digest}", Home),
    // The region that creates a cinema becomes its home.
    get("/v1/cinemas", Home).near(Near::AllRegions),
    any("/v1/cinemas", Region),
    any("/v1/cinemas/{id}", Home),
    get("/v1/cinemas/{id}/feed.json", Gateway),
    get("/v1/cinemas/{id}/feed.ics", Gateway),
    any("/v1/cinemas/{id}/halls", Home),
    any("/v1/cinemas/{id}/check-ins", Home).writes(Sell),
    any("/v1/cinemas/{id}/programme", Home).optional_keys(&[("POST", "programme")]),
    any("/v1/cinemas/{id}/baskets/quote", Home).writes(Sell),
    any("/v1/cinemas/{id}/baskets/{*rest}", Home).writes(Sell),
    any("/v1/cinemas/{id}/takings", Home).reads(Report),
    any("/v1/cinemas/{id}/reports/{*rest}", Home).reads(Report),
    any("/v1/cinemas/{id}/imports/{*rest}", Home).streamed_body(8 * 1024 * 1024),
    any("/v1/cinemas/{id}/{*rest}", Home),
    any("/v1/shifts/{id}", Home),
    any("/v1/shifts/{id}/close", Home),
    any("/v1/shifts/{id}/cash-movements", Home),
    any("/v1/devices/enrol", Region).writes(Auth),
    any("/v1/halls", Home),
    any("/v1/halls/{id}", Home),
    any("/v1/halls/{id}/{*rest}", Home),
    // A journal and everything that belongs to it: the region that owns the journal.
    any("/v1/shows", Home).near(Near::NearestRegion),
    any("/v1/shows/{id}", Journal).copies(),
    any("/v1/shows/{id}/seats", Journal).copies(),
    any("/v1/shows/{id}/seats/events", Journal).event_stream(),
    any("/v1/shows/{id}/reservations", Journal).reads(Report).writes(Sell),
    any("/v1/shows/{id}/check-ins", Journal).writes(Sell),
    any("/v1/shows/{id}/{*rest}", Journal).optional_keys(&[
        ("POST", "cancel"),
        ("POST", "blocks"),
        ("POST", "change-hall"),
    ]),
    any("/v1/waiting-list-entries", Region),
    get("/v1/reservations", Gateway),
    any("/v1/reservations", Region).writes(Sell),
    any("/v1/reservations/search", Region).writes(Class::Search).post(Post::SearchAllRegions),
    any("/v1/reservations/{id}", Journal).writes(Sell).optional_keys(&[("PATCH", "")]),
    any("/v1/reservations/{id}/payments", Journal).writes(Sell),
    any("/v1/reservations/{id}/exchange", Journal).writes(Sell),
    any("/v1/reservations/{id}/cancel", Journal).writes(Sell).optional_keys(&[("POST", "cancel")]),
    any("/v1/reservations/{id}/{*rest}", Journal).writes(Sell).optional_keys(&[
        ("POST", "moves"),
        ("POST", "confirmation"),
        ("POST", "handout"),
    ]),
    get("/v1/payments", Gateway).reads(Report),
    any("/v1/payments", Region).reads(Report).writes(Sell),
    any("/v1/payments/{id}", Journal).writes(Sell),
    any("/v1/payments/{id}/refunds", Journal).writes(Sell),
    any("/v1/payments/{id}/{*rest}", Journal).writes(Sell),
    get("/v1/owed-money", Gateway).reads(Report),
    any("/v1/owed-money", Region),
    any("/v1/payouts", Region).reads(Report),
    any("/v1/payout-lines", Region).reads(Report),
    // Any region reaches a book, also while the cinema's home region is lost.
    any("/v1/gift-codes/lookup", Region),
    any("/v1/gift-codes/{id}/block", Journal),
    any("/v1/gift-codes/{id}/reverse", Journal),
    any("/v1/tickets/keys", Region),
    any("/v1/tickets/{id}", Journal),
    any("/v1/tickets/{id}/{*rest}", Journal),
    // Payment providers report the outcome of payments here, so these calls are part of selling.
    any("/v1/webhooks/{*rest}", Region).writes(Sell),
    // For operators: any region answers for the whole platform.
    any("/v1/cluster", Region),
    any("/v1/cluster/finish-upgrade", Region),
    any("/v1/cluster/upgrade", Region),
    any("/v1/voters/{id}", Region),
    any("/v1/regions/{name}/drain", Region),
    any("/v1/regions/{name}/undrain", Region),
    any("/v1/regions/{name}/restored", Region),
    any("/v1/regions/{name}/give-up", Region),
    any("/v1/regions/{name}/add", Region),
    any("/v1/regions/{name}/remove", Region),
    // Handled by the gateway itself.
    get("/v1/regions", Gateway),
    get("/v1/regions/nearest", Gateway),
    get("/v1/openapi.json", Gateway),
    get("/docs", Gateway),
    any("/session", Gateway).writes(Auth),
    // Every page calls it, and most answers come from the cookie.
    any("/session/refresh", Gateway),
    get("/docs/api", Gateway),
    get("/problems", Gateway),
    get("/problems/{code}", Gateway),
];

/// Whether the path is that of the widget or a feed, which pages of any origin may read and any cache may keep.
pub fn is_for_any_site(path: &str) -> bool {
    let below_cinema = path.strip_prefix("/v1/cinemas/").and_then(|rest| rest.split_once('/'));
    path == "/widget.js" || matches!(below_cinema, Some((_, "feed.json" | "feed.ics")))
}

/// The parameter of a path that may select its destination.
pub fn subject<'v>(parameters: &matchit::Params<'_, 'v>) -> Option<&'v str> {
    parameters.get("id").or_else(|| parameters.get("name"))
}

/// The row for a request that matched `pattern`. `None`: the path does not have the method.
pub fn find(method: &Method, pattern: &str) -> Option<&'static Route> {
    TABLE.iter().find(|route| route.pattern == pattern && route.accepts(method))
}

/// The rate-limit class of a request that matched `pattern`. Requests without a row, such as those for the files of
/// the API documentation or with a method that the path does not have, count as plain reads and writes.
pub fn class(method: &Method, pattern: &str) -> Class {
    let route = find(method, pattern);
    match *method {
        Method::GET | Method::HEAD | Method::OPTIONS => route.map_or(Class::Read, |route| route.read_class),
        _ => route.map_or(Class::Write, |route| route.write_class),
    }
}

/// The class of a request and the tokens that it takes from its rate limits, which depend on what it reads.
pub fn class_and_cost(method: &Method, pattern: &str, query: Option<&str>) -> (Class, u32) {
    let class = class(method, pattern);
    let Some(query) = query.filter(|_| matches!(class, Class::Read | Class::Report)) else {
        return (class, 1);
    };
    let (mut is_search, mut items) = (false, 0);
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match &*name {
            "q" => is_search |= !value.trim().is_empty(),
            "time_from" | "time_to" => is_search = true,
            "genre" if pattern == "/v1/shows" => is_search = true,
            "limit" => items = items.max(value.trim().parse().unwrap_or(0)),
            _ => {}
        }
    }
    let pages = items.clamp(1, Paging::MAX_ITEMS).div_ceil(Paging::DEFAULT_ITEMS);
    match class {
        Class::Read if is_search => (Class::Search, pages),
        // Reading is limited so generously that a linear cost would not prevent an overload by large pages.
        Class::Read => (class, pages * pages),
        _ => (class, pages),
    }
}

/// The methods of the path that another service handles than the one that handles `method`. A 405 of the latter does
/// not list them in `Allow`.
pub fn methods_of_other_targets(method: &Method, pattern: &str) -> &'static [&'static str] {
    let is_shared =
        TABLE.iter().any(|route| route.pattern == pattern && route.method == "GET" && !route.accepts(method));
    if is_shared { &["GET", "HEAD"] } else { &[] }
}

/// The patterns of the paths that are forwarded to a service whatever the method, each once. Paths that the gateway
/// handles for some method are not among them.
pub fn proxied() -> impl Iterator<Item = &'static str> {
    let mut previous = "";
    TABLE.iter().filter_map(move |Route { pattern, .. }| {
        let is_first = *pattern != previous;
        previous = pattern;
        let is_own = TABLE.iter().any(|route| route.pattern == *pattern && route.target == Gateway);
        (is_first && !is_own).then_some(*pattern)
    })
}

/// The target of a path as OpenAPI documents write it, such as `/v1/halls/{hall_id}`.
pub fn documented_target(method: &Method, path: &str) -> Option<Target> {
    TABLE.iter().find(|route| matches(route.pattern, path) && route.accepts(method)).map(|route| route.target)
}

/// The pattern of a path without parameters.
pub fn pattern_of(path: &str) -> Option<&'static str> {
    TABLE.iter().map(|route| route.pattern).find(|pattern| matches(pattern, path))
}

/// The meaning of `near` for a `GET` of a path as OpenAPI documents write it.
pub fn near(path: &str) -> Near {
    let route = TABLE.iter().find(|route| matches(route.pattern, path) && route.accepts(&Method::GET));
    route.map_or(Near::Nothing, |route| route.near)
}

fn matches(pattern: &str, path: &str) -> bool {
    let mut expected = pattern.split('/');
    let mut actual = path.split('/');
    loop {
        match (expected.next(), actual.next()) {
            (None, None) => return true,
            (Some(part), Some(_)) if part.starts_with("{*") => return true,
            // A parameter matches only a parameter, and a fixed segment only the same segment.
            (Some(part), Some(segment)) if part.starts_with('{') && segment.starts_with('{') => {}
            (Some(part), Some(segment)) if part == segment => {}
            _ => return false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_method_of_a_proxied_path_has_a_target() {
        for pattern in proxied() {
            for method in [Method::GET, Method::POST, Method::TRACE, Method::from_bytes(b"QUERY").unwrap()] {
                assert!(find(&method, pattern).is_some(), "{method} {pattern}");
            }
        }
    }

    #[test]
    fn documented_paths_have_the_expected_target() {
        for (method, path, expected) in [
            (Method::POST, "/v1/auth/password/forgot", Some(Global)),
            (Method::GET, "/v1/users/{id}", Some(Global)),
            (Method::GET, "/v1/movies", Some(Home)),
            (Method::POST, "/v1/movies", Some(Global)),
            (Method::HEAD, "/v1/movies/{id}", Some(Home)),
            (Method::PATCH, "/v1/movies/{movie_id}", Some(Global)),
            (Method::POST, "/v1/movies/import", Some(Global)),
            (Method::POST, "/v1/cinemas", Some(Region)),
            (Method::PUT, "/v1/halls/{id}/layout", Some(Home)),
            (Method::GET, "/v1/shows", Some(Home)),
            (Method::GET, "/v1/shows/{id}/seats/events", Some(Journal)),
            (Method::GET, "/v1/reservations", Some(Gateway)),
            (Method::GET, "/v1/reservations/{id}", Some(Journal)),
            (Method::GET, "/v1/payments", Some(Gateway)),
            (Method::GET, "/v1/tickets/keys", Some(Region)),
            (Method::GET, "/v1/tickets/{id}", Some(Journal)),
            (Method::POST, "/v1/webhooks/payments/{provider}", Some(Region)),
            (Method::POST, "/v1/shows/{id}/moves", Some(Journal)),
            (Method::GET, "/v1/cluster", Some(Region)),
            (Method::POST, "/v1/regions/{name}/drain", Some(Region)),
            (Method::POST, "/v1/regions", None),
            (Method::GET, "/openapi.json", None),
        ] {
            assert_eq!(documented_target(&method, path), expected, "{method} {path}");
        }
    }

    #[test]
    fn rows_of_one_path_are_adjacent_and_specific_patterns_come_first() {
        let mut seen: Vec<&str> = Vec::new();
        for (i, Route { pattern, .. }) in TABLE.iter().enumerate() {
            let same_as_previous = i > 0 && TABLE[i - 1].pattern == *pattern;
            assert!(same_as_previous || !seen.contains(pattern), "the rows of {pattern} are not adjacent");
            assert!(!seen.iter().any(|p| p != pattern && matches(p, pattern)), "{pattern} is unreachable");
            seen.push(pattern);
        }
    }

    #[test]
    fn keys_are_generated_only_for_calls_where_they_are_optional() {
        let mut router = matchit::Router::new();
        for pattern in proxied() {
            router.insert(pattern, pattern).unwrap();
        }
        let takes_optional_key = |method: Method, path: &str| {
            let pattern = *router.at(path).unwrap().value;
            find(&method, pattern).unwrap().takes_optional_key(&method, path)
        };
        assert!(takes_optional_key(Method::POST, "/v1/reservations/rsv_1/cancel"));
        assert!(takes_optional_key(Method::POST, "/v1/shows/shw_1/cancel"));
        assert!(takes_optional_key(Method::POST, "/v1/shows/shw_1/blocks"));
        assert!(takes_optional_key(Method::PATCH, "/v1/reservations/rsv_1"));
        assert!(!takes_optional_key(Method::PATCH, "/v1/shows/shw_1"), "the call uses If-Match");
        assert!(
            !takes_optional_key(Method::POST, "/v1/shows/shw_1/reservations"),
            "the caller has to choose the key"
        );
        assert!(!takes_optional_key(Method::POST, "/v1/shows/shw_1/blocks/more"));
        assert!(!takes_optional_key(Method::POST, "/v1/reservations//cancel"));
    }

    #[test]
    fn expensive_reads_cost_more() {
        let of = |pattern: &str, query: &str| class_and_cost(&Method::GET, pattern, Some(query));
        assert_eq!(class_and_cost(&Method::GET, "/v1/movies", None), (Class::Read, 1));
        for (query, expected) in [
            ("genre=drama", (Class::Read, 1)),
            ("limit=50", (Class::Read, 1)),
            ("limit=200", (Class::Read, 16)),
            ("limit=4000000000", (Class::Read, 16)),
            ("q=&limit=5", (Class::Read, 1)),
            ("q=star", (Class::Search, 1)),
            ("%71=a&l%69mit=200", (Class::Search, 4)),
            ("limit=1&limit=200&q=a", (Class::Search, 4)),
        ] {
            assert_eq!(of("/v1/movies", query), expected, "{query}");
        }
        assert_eq!(of("/v1/users", "q=a&limit=200"), (Class::Report, 4));
        assert_eq!(class_and_cost(&Method::POST, "/v1/cinemas", Some("limit=200")), (Class::Write, 1));
    }

    #[test]
    fn classes_and_lanes_follow_method_and_path() {
        assert_eq!(class(&Method::POST, "/v1/auth/token"), Class::Auth);
        assert_eq!(class(&Method::GET, "/v1/auth/verify"), Class::Read);
        assert_eq!(class(&Method::POST, "/v1/shows/{id}/reservations"), Class::Sell);
        assert_eq!(class(&Method::GET, "/v1/shows/{id}/reservations"), Class::Report);
        assert_eq!(class(&Method::PATCH, "/v1/reservations/{id}"), Class::Sell);
        assert_eq!(class(&Method::GET, "/v1/reservations/{id}"), Class::Read);
        assert_eq!(class(&Method::POST, "/v1/reservations/search"), Class::Search);
        assert_eq!(class(&Method::POST, "/v1/cinemas"), Class::Write);
        assert_eq!(class(&Method::POST, "/v1/regions"), Class::Write, "the path has no such method");
        let lane = |method: Method, pattern: &str| class(&method, pattern).lane(true);
        assert_eq!(lane(Method::POST, "/v1/payments/{id}/refunds"), Lane::Selling);
        assert_eq!(lane(Method::GET, "/v1/shows/{id}"), Lane::Staff);
        assert_eq!(lane(Method::GET, "/v1/audit"), Lane::Reporting);
    }
}
