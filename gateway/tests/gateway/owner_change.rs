//! A show gets another owner while requests and event streams are under way. Clients get delayed responses, but no
//! errors.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use axum::body::Body;
use bytes::Bytes;
use common::ShowId;
use futures::StreamExt;
use gateway::Config;
use http::Response;
use serde_json::json;
use tokio::sync::broadcast;
use tokio_stream::wrappers::BroadcastStream;

use crate::support::registry::FakeRegistry;
use crate::support::{
    self, FakeService, ReceivedRequest, Reply, TestGateway, closed_port, config, eventually, not_owner,
    problem, region, respond,
};

fn new_show() -> ShowId {
    ShowId::new(&region("eu"))
}

/// A gateway with the regions `eu` and `us`, which both keep the show's journal. `eu` owns the show until
/// [`move_to_us`].
async fn start_gateway(show: ShowId, eu: String, us: &FakeService) -> (TestGateway, FakeRegistry) {
    start_with_deadline(show, eu, us, Config::default().upstream.deadline_ms).await
}

/// The deadline for tests that wait until it has passed. With `TEST_LONG` it is the default of 10 seconds.
fn awaited_deadline_ms() -> u64 {
    if std::env::var_os("TEST_LONG").is_some() { Config::default().upstream.deadline_ms } else { 5_000 }
}

async fn start_with_deadline(
    show: ShowId,
    eu: String,
    us: &FakeService,
    deadline_ms: u64,
) -> (TestGateway, FakeRegistry) {
    let registry = FakeRegistry::default();
    registry.journal(show, "eu", 1, &["eu", "us"]);
    let mut config = config(&[("eu", eu), ("us", us.url())]).await;
    config.upstream.deadline_ms = deadline_ms;
    config.registry_urls = vec![registry.start().await];
    let gateway = TestGateway::start(config).await;
    eventually("the gateway knows the show", || async { gateway.app.ownership.epoch(show.into()).is_some() })
        .await;
    (gateway, registry)
}

/// Returns the time of the move.
fn move_to_us(registry: &FakeRegistry, show: ShowId) -> Instant {
    registry.journal(show, "us", 2, &["eu", "us"]);
    Instant::now()
}

fn assert_recent(moved: Instant) {
    assert!(moved.elapsed() < Duration::from_secs(2), "after {:?}", moved.elapsed());
}

#[tokio::test]
async fn requests_to_an_unreachable_owner_wait_for_the_next_owner() {
    let show = new_show();
    let us = FakeService::start(|request, _| respond(201, request.body.clone())).await;
    let (gateway, registry) = start_gateway(show, format!("http://{}", closed_port().await), &us).await;
    let path = format!("/v1/shows/{show}/check-ins");
    // These requests have no key, and the gateway generates none. They can wait, because they were not sent.
    let requests: Vec<_> =
        (0..20).map(|n| tokio::spawn(gateway.post(&path).body(format!("{n}")).send())).collect();
    let held = gateway.metrics.held.clone();
    eventually("all requests are held", || async { held.get() >= 20 }).await;
    let moved = move_to_us(&registry, show);
    for request in requests {
        assert_eq!(request.await.unwrap().unwrap().status(), 201);
    }
    assert_recent(moved);
    assert_eq!(us.received().len(), 20);
}

#[tokio::test]
async fn with_a_single_region_errors_are_returned_immediately() {
    let show = new_show();
    let registry = FakeRegistry::default();
    registry.journal(show, "eu", 1, &["eu"]);
    let mut config = config(&[("eu", format!("http://{}", closed_port().await))]).await;
    config.registry_urls = vec![registry.start().await];
    let gateway = TestGateway::start(config).await;
    eventually("the gateway knows the show", || async { gateway.app.ownership.epoch(show.into()).is_some() })
        .await;
    let started = Instant::now();
    let response = gateway.post(&format!("/v1/shows/{show}/check-ins")).body("{}").send().await.unwrap();
    assert_eq!((response.status().as_u16(), started.elapsed() < Duration::from_secs(5)), (503, true));
    assert_eq!(problem(response).await["code"], "region-unavailable");
}

#[tokio::test]
async fn a_request_leaves_an_unresponsive_owner_and_is_repeated_under_its_key() {
    let show = new_show();
    let eu = FakeService::start(|_, _| Reply::Hang).await;
    let us = FakeService::ok("us").await;
    let (gateway, registry) = start_gateway(show, eu.url(), &us).await;
    let path = format!("/v1/shows/{show}/reservations");
    let keyed = tokio::spawn(gateway.post(&path).header("idempotency-key", "mine").body("{}").send());
    let unkeyed = gateway.post(&path).header("x-deadline-ms", "3000").body("{}").send();
    let unkeyed = tokio::spawn(unkeyed);
    eventually("both requests were sent", || async { eu.received().len() == 2 }).await;
    let moved = move_to_us(&registry, show);
    assert_eq!(keyed.await.unwrap().unwrap().text().await.unwrap(), "us");
    assert_recent(moved);
    assert_eq!((us.received().len(), us.received()[0].header("idempotency-key")), (1, "mine"));
    // The outcome of the request without a key is unknown, so it is not repeated.
    assert_eq!(unkeyed.await.unwrap().unwrap().status(), 504);
    assert_eq!(us.received().len(), 1);
}

#[tokio::test]
async fn a_request_is_repeated_until_the_new_owner_leads_the_show() {
    let show = new_show();
    let eu = FakeService::start(|_, _| not_owner("us", 2)).await;
    let us = FakeService::start(|_, n| match n {
        0..3 => support::json(503, &json!({"code": "show-unavailable", "status": 503})),
        _ => respond(201, "done"),
    })
    .await;
    let (gateway, _registry) = start_gateway(show, eu.url(), &us).await;
    let response = gateway.post(&format!("/v1/shows/{show}/check-ins")).body("{}").send().await.unwrap();
    assert_eq!((response.status().as_u16(), us.received().len()), (201, 4));
}

#[tokio::test]
async fn a_region_that_disagrees_about_the_owner_is_not_called_without_a_pause() {
    let (show, deadline_ms) = (new_show(), awaited_deadline_ms());
    // The region names another owner under an older epoch than the registry, and then the registry's own owner.
    let attempts = async |named: &'static str| {
        let eu = FakeService::start(move |_, _| not_owner(named, 3)).await;
        let us = FakeService::ok("us").await;
        let registry = FakeRegistry::default();
        registry.journal(show, "eu", 5, &["eu", "us"]);
        let mut config = config(&[("eu", eu.url()), ("us", us.url())]).await;
        config.upstream.deadline_ms = deadline_ms;
        config.registry_urls = vec![registry.start().await];
        let gateway = TestGateway::start(config).await;
        eventually("the gateway knows the show", || async {
            gateway.app.ownership.epoch(show.into()).is_some()
        })
        .await;
        let started = Instant::now();
        let response = gateway.post(&format!("/v1/shows/{show}/check-ins")).body("{}").send().await.unwrap();
        assert_eq!(problem(response).await["code"], "owner-unsettled");
        assert!(
            started.elapsed() > Duration::from_millis(deadline_ms - 1_000),
            "the request waits until its deadline"
        );
        assert!(us.received().is_empty());
        eu.received().len()
    };
    let (named_other, named_same) = tokio::join!(attempts("us"), attempts("eu"));
    // On average two in a second.
    let most = usize::try_from(deadline_ms / 500).unwrap();
    for attempts in [named_other, named_same] {
        assert!((5..=most).contains(&attempts), "{attempts} attempts in {deadline_ms} ms");
    }
}

#[tokio::test]
async fn a_call_with_an_optional_key_gets_one_and_is_repeated_under_it() {
    let show = new_show();
    let outcome_unknown = || support::json(503, &json!({"code": "outcome-unknown", "status": 503}));
    let eu = FakeService::start(move |_, _| outcome_unknown()).await;
    let us = FakeService::start(|_, _| {
        let replayed = Response::builder().header("idempotent-replayed", "true");
        Reply::Respond(replayed.body(Body::from("canceled")).unwrap())
    })
    .await;
    let (gateway, registry) = start_gateway(show, eu.url(), &us).await;
    let reservation = common::ReservationId::new(show, common::clock::now(), 7);
    let request = tokio::spawn(gateway.post(&format!("/v1/reservations/{reservation}/cancel")).send());
    eventually("the request was sent", || async { !eu.received().is_empty() }).await;
    move_to_us(&registry, show);
    let response = request.await.unwrap().unwrap();
    assert_eq!(response.status(), 200);
    assert!(!response.headers().contains_key("idempotent-replayed"), "the caller has not repeated anything");
    let (before, after) = (eu.received(), us.received());
    let key = before[0].header("idempotency-key");
    assert!(key.starts_with("gw-") && after[0].header("idempotency-key") == key, "{key}");
}

#[tokio::test]
async fn once_a_call_may_have_been_processed_no_error_states_that_nothing_was_done() {
    let show = new_show();
    for later in ["show-unavailable", "overloaded"] {
        let eu = FakeService::start(move |_, nth| match nth {
            0 => Reply::Disconnect,
            _ => support::json(503, &json!({"code": later, "status": 503})),
        })
        .await;
        let us = FakeService::start(|_, _| respond(201, "done")).await;
        let (gateway, _registry) = start_with_deadline(show, eu.url(), &us, awaited_deadline_ms()).await;
        let path = format!("/v1/shows/{show}/reservations");
        let response = gateway.post(&path).header("idempotency-key", "k-1").body("{}").send().await.unwrap();
        assert_eq!((response.status().as_u16(), eu.received().len() > 1), (503, true), "{later}");
        assert!(response.headers().contains_key("retry-after"));
        assert_eq!(problem(response).await["code"], "outcome-unknown", "{later}");
    }
}

#[tokio::test]
async fn an_unknown_outcome_at_global_is_not_repeated_despite_a_key() {
    let global =
        FakeService::start(|_, _| support::json(503, &json!({"code": "outcome-unknown", "status": 503})))
            .await;
    let eu = FakeService::ok("eu").await;
    let mut config = config(&[("eu", eu.url())]).await;
    config.global_url = global.url();
    let gateway = TestGateway::start(config).await;
    let response =
        gateway.post("/v1/auth/signup").header("idempotency-key", "k-1").body("{}").send().await.unwrap();
    assert_eq!(response.status(), 503);
    assert_eq!(response.json::<serde_json::Value>().await.unwrap()["code"], "outcome-unknown");
    assert_eq!(global.received().iter().filter(|request| request.method == "POST").count(), 1);
}

fn event(seq: u64) -> String {
    format!("id: 1.{seq}\nevent: change\ndata: {{\"n\":{seq}}}\n\n")
}

fn stream(
    chunks: impl futures::Stream<Item = Result<Bytes, std::io::Error>> + Send + 'static,
) -> Response<Body> {
    Response::builder().header("content-type", "text/event-stream").body(Body::from_stream(chunks)).unwrap()
}

/// The `seq` of the request's `Last-Event-ID`, or 0.
fn last_seq(request: &ReceivedRequest) -> u64 {
    request.header("last-event-id").rsplit('.').next().unwrap().parse().unwrap_or(0)
}

/// A stream with the events after the request's `Last-Event-ID`, up to `last`. It then stays open without further
/// events.
fn events_up_to(request: &ReceivedRequest, last: u64) -> Reply {
    let events = (last_seq(request) + 1..=last).map(|seq| Ok(Bytes::from(event(seq))));
    Reply::Respond(stream(futures::stream::iter(events).chain(futures::stream::pending())))
}

/// Reads `count` events from the client's stream and returns their numbers.
async fn read_seqs(response: &mut reqwest::Response, count: usize) -> Vec<u64> {
    let mut text = String::new();
    let started = Instant::now();
    while text.matches("\n\n").count() < count {
        assert!(started.elapsed() < Duration::from_secs(20), "the client has received only {text}");
        let chunk = tokio::time::timeout(Duration::from_secs(20), response.chunk()).await.unwrap().unwrap();
        text.push_str(std::str::from_utf8(&chunk.expect("the stream continues")).unwrap());
    }
    text.split("\n\n")
        .filter(|event| !event.is_empty())
        .map(|event| {
            assert!(
                event.starts_with("id: 1.") && event.contains("\ndata: {"),
                "an incomplete event: {event:?}"
            );
            event[6..event.find('\n').unwrap()].parse().unwrap()
        })
        .collect()
}

#[tokio::test]
async fn a_broken_stream_continues_at_the_next_owner_without_lost_or_repeated_events() {
    let show = new_show();
    // The stream breaks in the middle of the fourth event.
    let breaking = || {
        let text = format!("{}{}{}{}", event(1), event(2), event(3), &event(4)[..20]);
        let (first, rest) = text.split_at(45);
        let chunks = [first.to_owned(), rest.to_owned()].map(|chunk| Ok(Bytes::from(chunk)));
        // The pause lets the response's head arrive first. Otherwise the request would fail, and not the stream.
        let error = futures::stream::once(async {
            tokio::time::sleep(Duration::from_millis(300)).await;
            Err(std::io::Error::other("the test breaks this stream"))
        });
        stream(futures::stream::iter(chunks).chain(error))
    };
    let eu = FakeService::start(move |_, n| match n {
        0 => Reply::Respond(breaking()),
        _ => not_owner("us", 2),
    })
    .await;
    let us = FakeService::start(|request, _| events_up_to(request, 6)).await;
    let (gateway, _registry) = start_gateway(show, eu.url(), &us).await;
    let resumed = gateway.metrics.resumed.get();
    let mut response = gateway.get(&format!("/v1/shows/{show}/seats/events")).send().await.unwrap();
    assert_eq!(read_seqs(&mut response, 6).await, [1, 2, 3, 4, 5, 6]);
    assert_eq!(us.received()[0].header("last-event-id"), "1.3");
    assert!(gateway.metrics.resumed.get() > resumed);
}

#[tokio::test]
async fn a_stream_leaves_an_old_owner_that_sends_nothing() {
    let show = new_show();
    let eu = FakeService::start(|request, _| events_up_to(request, 2)).await;
    let us = FakeService::start(|request, _| events_up_to(request, 4)).await;
    let (gateway, registry) = start_gateway(show, eu.url(), &us).await;
    let mut response = gateway.get(&format!("/v1/shows/{show}/seats/events")).send().await.unwrap();
    assert_eq!(read_seqs(&mut response, 2).await, [1, 2]);
    assert!(us.received().is_empty());
    move_to_us(&registry, show);
    assert_eq!(read_seqs(&mut response, 2).await, [3, 4]);
    assert_eq!((eu.received().len(), us.received().len()), (1, 1));
}

#[tokio::test]
async fn a_stream_ends_when_the_show_cannot_be_watched_any_more() {
    let show = new_show();
    let requests = Arc::new(AtomicUsize::new(0));
    let count = requests.clone();
    let eu = FakeService::start(move |_, n| {
        count.store(n + 1, Ordering::SeqCst);
        match n {
            0 => Reply::Respond(stream(futures::stream::iter([Ok(Bytes::from(event(1)))]))),
            _ => support::json(410, &json!({"code": "show-archived", "status": 410})),
        }
    })
    .await;
    let us = FakeService::ok("us").await;
    let (gateway, _registry) = start_gateway(show, eu.url(), &us).await;
    let mut response = gateway.get(&format!("/v1/shows/{show}/seats/events")).send().await.unwrap();
    assert_eq!(read_seqs(&mut response, 1).await, [1]);
    assert!(response.chunk().await.unwrap().is_none(), "the stream ends");
    assert_eq!(requests.load(Ordering::SeqCst), 2);
}

#[tokio::test]
async fn clients_that_watch_the_same_seat_map_share_one_upstream_stream() {
    let show = new_show();
    let (live, _) = broadcast::channel::<Bytes>(64);
    let last = Arc::new(AtomicU64::new(1));
    let (source, latest) = (live.clone(), last.clone());
    let eu = FakeService::start(move |request, _| {
        let later =
            BroadcastStream::new(source.subscribe()).map(|event| event.map_err(std::io::Error::other));
        let missed = last_seq(request) + 1..=latest.load(Ordering::SeqCst);
        let missed: Vec<_> = missed.map(|seq| Ok(Bytes::from(event(seq)))).collect();
        Reply::Respond(stream(futures::stream::iter(missed).chain(later)))
    })
    .await;
    let us = FakeService::ok("us").await;
    let (gateway, _registry) = start_gateway(show, eu.url(), &us).await;
    let path = format!("/v1/shows/{show}/seats/events");
    let publish = |seq: u64| {
        last.store(seq, Ordering::SeqCst);
        live.send(event(seq).into()).unwrap();
    };
    let until_shared =
        async || eventually("one upstream stream is left", || async { live.receiver_count() == 1 }).await;

    let mut first = gateway.get(&path).send().await.unwrap();
    assert_eq!(read_seqs(&mut first, 1).await, [1]);
    let mut second = gateway.get(&path).send().await.unwrap();
    assert_eq!(read_seqs(&mut second, 1).await, [1]);
    until_shared().await;
    (2..=3).for_each(publish);
    assert_eq!((read_seqs(&mut first, 2).await, read_seqs(&mut second, 2).await), (vec![2, 3], vec![2, 3]));

    // A client that reconnects first receives the events that it missed, and then shares the stream.
    let mut reconnected = gateway.get(&path).header("last-event-id", "1.2").send().await.unwrap();
    assert_eq!(read_seqs(&mut reconnected, 1).await, [3]);
    until_shared().await;
    // The client whose request opened the shared stream disconnects. The other clients are not affected.
    drop(first);
    publish(4);
    assert_eq!((read_seqs(&mut second, 1).await, read_seqs(&mut reconnected, 1).await), (vec![4], vec![4]));
    // A different format has a stream of its own.
    let mut compact = gateway.get(&format!("{path}?format=compact")).send().await.unwrap();
    assert_eq!(read_seqs(&mut compact, 4).await, [1, 2, 3, 4]);
    publish(5);
    assert_eq!(read_seqs(&mut compact, 1).await, [5]);
    assert_eq!((live.receiver_count(), eu.received().len()), (2, 4));
    drop((second, reconnected, compact));
    eventually("no upstream stream is left", || async { live.receiver_count() == 0 }).await;
}
