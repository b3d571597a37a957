//! Seat maps served by the fast path equal those served through the HTTP layers. Halls are booked once. Canceled shows
//! have no free seats.

mod corrections;
mod details;
mod late;
mod list;
mod search;

use std::net::SocketAddr;
use std::time::Duration;

use axum::Router;
use common::authz::Permission;
use common::http::{Edge, serve_with_fast_path, with_edge};
use common::{HallId, ShowId};
use engine::testing::{database, reserve_seat, show};
use http::{HeaderMap, StatusCode};
use jiff::SignedDuration;
use serde_json::json;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::{Occupancy, PERMISSIONS, booking, rendered_maps};
use crate::runtime::app::App;
use crate::testing::box_office::BoxOffice;
use crate::testing::{edge, process};

async fn serving(app: &App, edge: &Edge, routes: Router) -> SocketAddr {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let (ready, routes) = (rendered_maps(app, edge), with_edge(routes, edge.clone()));
    tokio::spawn(serve_with_fast_path(ready, listener, routes, CancellationToken::new(), Duration::ZERO));
    address
}

struct Answer {
    status: StatusCode,
    headers: HeaderMap,
    body: String,
}

async fn get(address: SocketAddr, path: &str, headers: &[(&str, &str)]) -> Answer {
    let request = common::https::client().build().unwrap().get(format!("http://{address}{path}"));
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
    let answer = request.send().await.unwrap();
    let (status, headers) = (answer.status(), answer.headers().clone());
    Answer { status, headers, body: answer.text().await.unwrap() }
}

/// All of a response that does not differ between requests.
fn seen(answer: &Answer) -> (StatusCode, Vec<(String, String)>, String) {
    let own = |name: &str| ["date", "x-request-id"].contains(&name);
    let entries = answer.headers.iter().filter(|(name, _)| !own(name.as_str()));
    let mut entries: Vec<(String, String)> =
        entries.map(|(name, value)| (name.to_string(), value.to_str().unwrap().to_owned())).collect();
    entries.sort();
    (answer.status, entries, answer.body.clone())
}

#[test]
fn routes_on_the_fast_path_are_public() {
    let stated: Vec<_> = PERMISSIONS.iter().filter(|(_, path, _)| path.ends_with("/seats")).collect();
    assert_eq!(stated, [&("GET", "/v1/shows/{id}/seats", Permission::Public)]);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_fast_path_and_the_router_return_the_same_seat_map() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let id = show(&app.engine).await;
    let edge = edge();
    let whole = serving(&app, &edge, crate::api::router(&app).unwrap().0).await;
    // This server has no routes, so it can only serve rendered maps.
    let bare = serving(&app, &edge, Router::new()).await;
    let path = format!("/v1/shows/{id}/seats");
    let ready = async |query: &str, headers: &[(&str, &str)]| {
        let answer = get(bare, &format!("{path}{query}"), headers).await;
        (answer.status != StatusCode::NOT_FOUND).then_some(answer)
    };

    assert!(ready("", &[]).await.is_none(), "the map has not been rendered yet");
    for query in ["", "?format=full", "?format=compact", "?format=layout"] {
        for coding in ["identity", "gzip"] {
            let sent = [("accept-encoding", coding)];
            // The fast path does not handle this form of the query, so the request passes through the layers, which
            // render the map.
            let separator = if query.is_empty() { "?" } else { "&" };
            let layers = get(whole, &format!("{path}{query}{separator}"), &sent).await;
            assert_eq!(layers.status, StatusCode::OK);
            let past = ready(query, &sent).await.unwrap();
            assert_eq!(seen(&past), seen(&layers), "{query} {coding}");
            assert_eq!(
                (&past.headers["x-region"], past.headers.contains_key("x-as-of")),
                (&"eu".parse().unwrap(), true)
            );
            let tag = past.headers["etag"].to_str().unwrap();
            let sent = [("accept-encoding", coding), ("if-none-match", tag)];
            let layers = get(whole, &format!("{path}{query}{separator}"), &sent).await;
            assert_eq!(layers.status, StatusCode::NOT_MODIFIED);
            assert_eq!(seen(&ready(query, &sent).await.unwrap()), seen(&layers), "{query} {coding}");
        }
    }

    let id_of = async |given: &str| {
        let answer = ready("", &[("x-request-id", given)]).await.unwrap();
        answer.headers["x-request-id"].to_str().unwrap().to_owned()
    };
    assert_eq!(id_of("req_mine").await, "req_mine");
    let long = "x".repeat(129);
    for made in [id_of(&long).await, id_of("").await] {
        assert!(made.starts_with("req_") && made.len() == 36, "{made}");
    }

    assert!(ready("", &[("cache-control", "no-cache")]).await.is_none());
    assert!(ready("?format=other", &[]).await.is_none());
    let counted = || {
        let exported = prometheus::TextEncoder::new().encode_to_string(&prometheus::gather()).unwrap();
        let line = r#"marquee_http_requests_total{code="200",method="GET",route="/v1/shows/{id}/seats"} "#;
        exported.lines().find_map(|sample| sample.strip_prefix(line)?.parse::<u64>().ok())
    };
    let before = counted().unwrap();
    get(whole, &path, &[]).await;
    ready("", &[]).await.unwrap();
    assert_eq!(counted(), Some(before + 2));

    app.engine.leaders.execute(id, reserve_seat(id, "A3", None)).await.unwrap();
    assert!(ready("", &[]).await.is_none(), "a map rendered before the change must not be served");
    assert!(get(whole, &path, &[]).await.body.contains("\"held\""));
    assert!(ready("", &[]).await.unwrap().body.contains("\"held\""));
    app.engine.leaders.stop_leading();
    assert!(ready("", &[]).await.is_none(), "this process no longer leads the show");
}

fn two_hours(hall: HallId, from: jiff::Timestamp) -> Occupancy {
    Occupancy { hall, from, until: from + SignedDuration::from_hours(2) }
}

/// Many concurrent bookings of one hall at overlapping times. Without the lock nearly every round of this test ended
/// in a deadlock, which Postgres resolved by failing one request.
#[tokio::test(flavor = "multi_thread")]
async fn one_of_many_concurrent_hall_bookings_succeeds_and_the_others_get_the_reason() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let region = app.region().clone();
    for round in 0..20 {
        let (hall, at) = (HallId::new(&region), common::clock::now() + SignedDuration::from_hours(round));
        let mut sent = JoinSet::new();
        for minute in 0..8 {
            let (app, show) = (app.clone(), ShowId::new(&region));
            let starts = at + SignedDuration::from_mins(minute);
            sent.spawn(async move { booking::book(&app, show, two_hours(hall, starts)).await });
        }
        let answers = sent.join_all().await;
        assert_eq!(answers.iter().filter(|answer| answer.is_ok()).count(), 1, "{answers:?}");
        let refused = answers.iter().filter_map(|answer| answer.as_ref().err());
        assert!(refused.clone().all(|problem| problem.code == "hall-busy"), "{answers:?}");
    }
}

/// Neither a repeated change nor a new time that overlaps the show's own booking is a conflict.
#[tokio::test(flavor = "multi_thread")]
async fn a_show_does_not_conflict_with_itself() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let (hall, show) = (HallId::new(app.region()), ShowId::new(app.region()));
    let at = common::clock::now();
    for starts in [at, at, at + SignedDuration::from_mins(30)] {
        booking::book(&app, show, two_hours(hall, starts)).await.unwrap();
    }
    let bookings = "SELECT count(*) FROM hall_bookings WHERE show_id = $1";
    let count = async || {
        app.pool.get().await.unwrap().query_one(bookings, &[&show.0]).await.unwrap().get::<_, i64>(0)
    };
    assert_eq!(count().await, 2);
    booking::delete_other_bookings(&app, show, at).await;
    assert_eq!(count().await, 1);
    // The same time in another hall.
    let moved = two_hours(HallId::new(app.region()), at);
    booking::book(&app, show, moved).await.unwrap();
    booking::keep_only(&app, show, moved).await;
    let other = ShowId::new(app.region());
    assert_eq!(booking::require_free(&app, other, moved).await.unwrap_err().code, "hall-busy");
    booking::require_free(&app, other, two_hours(hall, at)).await.unwrap();
    booking::free(&app, show).await;
    assert_eq!(count().await, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_canceled_show_has_no_free_seats_and_suggests_none() {
    let office = BoxOffice::open().await;
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    customer.buy(&["A1"]).await;
    let path = format!("/v1/shows/{}", office.show);
    let reason = json!({ "reason": "flood" });
    let canceled = employee.send("POST", &format!("{path}/cancel"), "1", reason).await;
    assert_eq!((canceled.status.as_u16(), &canceled.body["availability"]["free"]), (200, &json!(0)));
    let seats = customer.get(&format!("{path}/seats")).await.body;
    let statuses = seats["seats"].as_array().unwrap().iter().map(|seat| &seat["status"]);
    assert_eq!(statuses.filter(|status| **status == "free").count(), 0, "{seats}");
    let suggested = customer.get(&format!("{path}/best-seats?count=1")).await;
    assert_eq!((suggested.status.as_u16(), suggested.code()), (409, "seats-unavailable"));
}
