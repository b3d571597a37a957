//! Calls to the process that serves a show: with several processes in a region, while the show changes its owner,
//! when a process fails or is overloaded, and when another region has a copy.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use axum::body::Body;
use common::ShowId;
use http::Response;
use serde_json::json;

use crate::support::registry::FakeRegistry;
use crate::support::{
    self, FakeService, Reply, TestGateway, config, eventually, not_owner, problem, region, respond,
};

fn new_show() -> ShowId {
    ShowId::new(&region("eu"))
}

fn outcome_unknown() -> Reply {
    support::json(503, &json!({"code": "outcome-unknown", "status": 503}))
}

#[tokio::test]
async fn all_gateways_use_the_same_process_for_a_show_and_another_when_it_stops() {
    let (one, two) = (FakeService::ok("one").await, FakeService::ok("two").await);
    let registry = FakeRegistry::default();
    registry.session(1, "eu", &one.url());
    registry.session(2, "eu", &two.url());
    let mut config = config(&[("eu", format!("http://{}", support::closed_port().await))]).await;
    config.registry_urls = vec![registry.start().await];
    let gateways = [TestGateway::start(config.clone()).await, TestGateway::start(config).await];
    let shows: Vec<ShowId> = (0..30).map(|_| new_show()).collect();
    let process_for = async |gateway: &TestGateway, show: ShowId| {
        // Without a key the request can succeed only if it was not sent to a stopped process before.
        let path = format!("/v1/shows/{show}/reservations");
        let response = gateway.post(&path).body("{}").send().await.unwrap();
        assert_eq!(response.status(), 200);
        response.text().await.unwrap()
    };
    for gateway in &gateways {
        eventually("the processes are known", || async {
            gateway.get(&format!("/v1/shows/{}", shows[0])).send().await.unwrap().status() == 200
        })
        .await;
    }
    let mut shows_of: BTreeMap<String, Vec<ShowId>> = BTreeMap::new();
    for show in shows {
        let process = process_for(&gateways[0], show).await;
        assert_eq!(process_for(&gateways[1], show).await, process, "both gateways use the same process");
        assert_eq!(process_for(&gateways[0], show).await, process, "the process stays the same");
        for path in ["", "/seats", "/seats/events", "/best-seats?count=1"] {
            let read = gateways[0].get(&format!("/v1/shows/{show}{path}")).send().await.unwrap();
            assert_eq!(read.text().await.unwrap(), process, "readers and watchers use the same process");
        }
        shows_of.entry(process).or_default().push(show);
    }
    assert!(shows_of["one"].len() > 3 && shows_of["two"].len() > 3, "{shows_of:?}");
    // Completely stopped before the next request: a request that reached it would not be sent again.
    one.stop().await;
    for show in shows_of.values().flatten() {
        assert_eq!(process_for(&gateways[0], *show).await, "two");
    }
    // A third process takes over its share of the shows.
    let three = FakeService::ok("three").await;
    registry.session(3, "eu", &three.url());
    eventually("the third process is used", || async {
        let mut moved = 0;
        for show in shows_of.values().flatten() {
            moved += usize::from(process_for(&gateways[1], *show).await == "three");
        }
        moved > 3
    })
    .await;
}

#[tokio::test]
async fn requests_are_held_while_a_show_changes_its_owner() {
    let show = new_show();
    let eu = FakeService::start(|_, _| {
        support::json(421, &json!({"code": "not-owner", "owner": null, "epoch": 1}))
    })
    .await;
    let us = FakeService::start(|request, _| respond(201, request.body.clone())).await;
    let registry = FakeRegistry::default();
    registry.journal(show, "eu", 1, &["eu", "us"]);
    let mut config = config(&[("eu", eu.url()), ("us", us.url())]).await;
    config.registry_urls = vec![registry.start().await];
    config.upstream.max_waiting = 5;
    config.upstream.max_waiting_kib = 40;
    let gateway = TestGateway::start(config.clone()).await;
    let post = |body: &str| {
        let path = format!("/v1/shows/{show}/reservations");
        gateway.post(&path).body(body.to_owned()).send()
    };
    let held: Vec<_> = (0..5).map(|_| tokio::spawn(post("{\"seats\":[]}"))).collect();
    eventually("all five requests have got a 421", || async { eu.received().len() >= 5 }).await;
    eventually("no more requests are held", || async {
        let rejected = post("{}").await.unwrap();
        rejected.status() == 503
            && rejected.headers().contains_key("retry-after")
            && problem(rejected).await["code"] == "too-many-waiting"
    })
    .await;
    registry.journal(show, "us", 2, &["eu", "us"]);
    let moved = Instant::now();
    for request in held {
        let response = request.await.unwrap().unwrap();
        assert_eq!(
            (response.status().as_u16(), response.text().await.unwrap()),
            (201, "{\"seats\":[]}".into())
        );
    }
    assert!(
        moved.elapsed() < Duration::from_secs(1),
        "the registry's change ends the wait: {:?}",
        moved.elapsed()
    );
    assert_eq!(us.received().len(), 5);

    // The total size of the held bodies is limited as well. The wait ends at the request's own deadline, with an
    // error that states that nothing was done.
    config.upstream.deadline_ms = 400;
    config.registry_urls = vec![format!("http://{}", support::closed_port().await)];
    let gateway = TestGateway::start(config).await;
    let path = format!("/v1/shows/{show}/reservations");
    let large = gateway.post(&path).body("x".repeat(41 * 1024)).send().await.unwrap();
    assert_eq!(problem(large).await["code"], "too-many-waiting");
    let started = Instant::now();
    let late = gateway.post(&path).body("{}").send().await.unwrap();
    assert_eq!((late.status().as_u16(), late.headers()["retry-after"].to_str().unwrap()), (503, "1"));
    assert_eq!(problem(late).await["code"], "owner-unsettled");
    assert!((300..2_000).contains(&started.elapsed().as_millis()), "{:?}", started.elapsed());
}

#[tokio::test]
async fn a_request_with_a_key_is_repeated_until_its_outcome_is_known() {
    let path = format!("/v1/shows/{}/reservations", new_show());
    let eu = FakeService::start(|_, n| if n < 2 { outcome_unknown() } else { respond(201, "done") }).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let keyed = gateway.post(&path).header("idempotency-key", "k").body("{}").send().await.unwrap();
    assert_eq!((keyed.status().as_u16(), eu.received().len()), (201, 3));
    // Without a key the caller gets the error.
    let eu = FakeService::start(|_, _| outcome_unknown()).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let unkeyed = gateway.post(&path).body("{}").send().await.unwrap();
    assert_eq!((unkeyed.status().as_u16(), eu.received().len()), (503, 1));
    // Any other 503 is returned as it is.
    let eu =
        FakeService::start(|_, _| support::json(503, &json!({"code": "read-only", "status": 503}))).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let other = gateway.post(&path).header("idempotency-key", "k").body("{}").send().await.unwrap();
    assert_eq!((other.status().as_u16(), eu.received().len()), (503, 1));
    assert!(other.text().await.unwrap().contains("read-only"));
}

#[tokio::test]
async fn all_requests_to_a_process_share_a_retry_budget() {
    let eu = FakeService::start(|_, _| outcome_unknown()).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let path = format!("/v1/shows/{}/reservations", new_show());
    let post = || gateway.post(&path).header("idempotency-key", "k").body("{}").send();
    let requests = 200;
    for response in futures::future::join_all((0..requests).map(|_| post())).await {
        assert_eq!(response.unwrap().status(), 503);
    }
    // A single request would be sent four times.
    let attempts = eu.received().len();
    assert!(
        (requests + 50..=requests * 2).contains(&attempts),
        "{attempts} attempts for {requests} requests"
    );
}

#[tokio::test]
async fn a_failing_process_gets_no_requests_until_it_responds_again() {
    let healthy = Arc::new(AtomicBool::new(false));
    let is_healthy = healthy.clone();
    let eu = FakeService::start(move |_, _| match is_healthy.load(Ordering::SeqCst) {
        true => respond(200, "healthy"),
        false => Reply::Disconnect,
    })
    .await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let post = || gateway.post("/v1/cinemas").body("{}").send();
    let mut statuses = Vec::new();
    while statuses.last() != Some(&503) {
        statuses.push(post().await.unwrap().status().as_u16());
        assert!(statuses.len() < 20, "the circuit breaker never opens: {statuses:?}");
    }
    assert_eq!(statuses, [502, 502, 502, 502, 502, 503]);
    assert_eq!(eu.received().len(), 5, "the last request was not sent");
    assert!(gateway.metrics.ejections.with_label_values(&["eu"]).get() >= 1);
    healthy.store(true, Ordering::SeqCst);
    eventually("the process gets requests again", || async { post().await.unwrap().status() == 200 }).await;
}

#[tokio::test]
async fn deadlines_shrink_and_callers_cannot_extend_them() {
    let eu = FakeService::start(|_, n| if n == 0 { Reply::Disconnect } else { respond(200, "ok") }).await;
    let mut config = config(&[("eu", eu.url())]).await;
    config.upstream.deadline_ms = 5_000;
    let gateway = TestGateway::start(config).await;
    assert_eq!(gateway.get("/v1/movies").send().await.unwrap().status(), 200);
    let forwarded_ms = |n: usize| eu.received()[n].header("x-deadline-ms").parse::<u64>().unwrap();
    let (first, second) = (forwarded_ms(0), forwarded_ms(1));
    assert!((1..=5_000).contains(&first) && second < first, "{first} then {second}");
    let get = |ms: &'static str| gateway.get("/v1/movies").header("x-deadline-ms", ms).send();
    assert_eq!(get("3600000").await.unwrap().status(), 200);
    assert!(forwarded_ms(2) <= 5_000);
    assert_eq!(get("700").await.unwrap().status(), 200);
    assert!(forwarded_ms(3) <= 700);
    assert_eq!(get("soon").await.unwrap().status(), 200);

    let silent = FakeService::start(|_, _| Reply::Hang).await;
    let gateway = TestGateway::start(support::config(&[("eu", silent.url())]).await).await;
    let started = Instant::now();
    let late = gateway.get("/v1/movies").header("x-deadline-ms", "200").send().await.unwrap();
    assert_eq!((late.status().as_u16(), started.elapsed() < Duration::from_secs(3)), (504, true));
}

#[tokio::test]
async fn overload_rejects_reads_before_selling_and_does_not_slow_selling_down() {
    // Four concurrent requests of 20 ms each: 200 per second.
    let eu = FakeService::start(|_, _| {
        Reply::RespondAfter(Duration::from_millis(20), Response::new(Body::from("ok")))
    })
    .await;
    let mut config = config(&[("eu", eu.url())]).await;
    config.upstream.max_in_flight = 4;
    let gateway = TestGateway::start(config).await;
    let reading = format!("/v1/shows/{}", new_show());
    let selling = format!("/v1/shows/{}/reservations", new_show());
    // The served and the rejected requests, first of readers, then of sellers.
    let counts = [(); 2].map(|()| (AtomicUsize::new(0), AtomicUsize::new(0)));
    let is_over = AtomicBool::new(false);
    let flood = async |sells: bool| {
        let (served, rejected) = &counts[usize::from(sells)];
        while !is_over.load(Ordering::SeqCst) {
            let request = if sells { gateway.post(&selling).body("{}") } else { gateway.get(&reading) };
            let response = request.send().await.unwrap();
            if response.status() == 200 {
                served.fetch_add(1, Ordering::SeqCst);
                continue;
            }
            rejected.fetch_add(1, Ordering::SeqCst);
            let retry_after: u32 = response.headers()["retry-after"].to_str().unwrap().parse().unwrap();
            assert!((1..=3).contains(&retry_after));
            assert_eq!(problem(response).await["code"], "overloaded");
            // Without this pause the test's own requests would be the main load of the machine.
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    };
    let count = |sells: bool| {
        let (served, rejected) = &counts[usize::from(sells)];
        (served.load(Ordering::SeqCst), rejected.load(Ordering::SeqCst))
    };
    // Three sellers and these readers, until a hundred more sales have succeeded and so many readers were rejected.
    // Returns the sales per second.
    let sell = async |readers: usize, min_rejected: usize| {
        let (started, before) = (Instant::now(), count(true).0);
        is_over.store(false, Ordering::SeqCst);
        let clients = (0..3 + readers).map(|n| flood(n < 3));
        let enough = async {
            eventually("enough requests", async || {
                count(true).0 >= before + 100 && count(false).1 >= min_rejected
            })
            .await;
            is_over.store(true, Ordering::SeqCst);
        };
        tokio::join!(futures::future::join_all(clients), enough);
        (count(true).0 - before) as f64 / started.elapsed().as_secs_f64()
    };
    let alone = sell(0, 0).await;
    let among_readers = sell(40, 101).await;
    // A few sellers may be rejected if the machine stalls for longer than the maximum wait.
    let (served, rejected) = count(true);
    assert!(rejected * 20 <= served, "{rejected} sellers are rejected, {served} served");
    // There are more than ten times as many readers as sellers. The bound is loose, because the test's own requests
    // slow the machine down; `scripts/bench-gateway` measures the real figures.
    assert!(among_readers * 8.0 > alone, "{among_readers} sales a second, but {alone} without readers");
    assert!(gateway.metrics.shed.with_label_values(&["reading"]).get() > 100);
}

#[tokio::test]
async fn reads_use_the_nearest_copy_unless_they_require_the_owner() {
    let show = new_show();
    // `us` owns the show. `eu`, where the gateway runs, has a copy, but returns a 421 for the first request.
    let (eu, us) = (
        FakeService::start(|_, n| if n == 0 { not_owner("us", 1) } else { respond(200, "eu") }).await,
        FakeService::ok("us").await,
    );
    let registry = FakeRegistry::default();
    registry.journal(show, "us", 1, &["eu", "us"]);
    let mut config = config(&[("eu", eu.url()), ("us", us.url())]).await;
    config.registry_urls = vec![registry.start().await];
    config.upstream.read_from_copies = true;
    // All regions of this test are equally near.
    config.upstream.copy_worth_ms = 0;
    let gateway = TestGateway::start(config).await;
    let request = async |method: &str, path: &str, header: (&'static str, &'static str)| {
        let method: http::Method = method.parse().unwrap();
        let url = format!("{}/v1/shows/{show}{path}", gateway.url);
        gateway
            .http
            .request(method, url)
            .header(header.0, header.1)
            .send()
            .await
            .unwrap()
            .text()
            .await
            .unwrap()
    };
    let no_header = ("x-a", "b");
    eventually("the round trips are known", || async {
        let nearest: serde_json::Value =
            gateway.get("/v1/regions/nearest").send().await.unwrap().json().await.unwrap();
        nearest["candidates"].as_array().unwrap().iter().all(|c| c["round_trip_ms"].is_number())
    })
    .await;
    eventually("the owner answers for a missing copy", || async {
        request("GET", "", no_header).await == "us" && !eu.received().is_empty()
    })
    .await;
    assert_eq!(request("GET", "", no_header).await, "eu");
    assert_eq!(request("GET", "/seats", no_header).await, "eu");
    assert_eq!(request("GET", "", ("cache-control", "max-age=0, no-cache")).await, "us");
    assert_eq!(request("GET", "/seats/events", no_header).await, "us");
    assert_eq!(request("POST", "/reservations", no_header).await, "us");
}

#[tokio::test]
async fn a_show_is_read_from_another_copy_when_its_owner_is_lost() {
    let show = new_show();
    // `us` owns the show and `ap` has a copy. `eu`, where the gateway runs, has none.
    let (eu, us, ap) =
        (FakeService::ok("eu").await, FakeService::ok("us").await, FakeService::ok("ap").await);
    let registry = FakeRegistry::default();
    registry.journal(show, "us", 1, &["ap", "us"]);
    let mut config = config(&[("eu", eu.url()), ("us", us.url()), ("ap", ap.url())]).await;
    config.registry_urls = vec![registry.start().await];
    config.upstream.read_from_copies = true;
    // All regions of this test are equally near.
    config.upstream.copy_worth_ms = 0;
    config.upstream.deadline_ms = 2_000;
    let gateway = TestGateway::start(config).await;
    eventually("the round trips are known", || async {
        let nearest: serde_json::Value =
            gateway.get("/v1/regions/nearest").send().await.unwrap().json().await.unwrap();
        nearest["candidates"].as_array().unwrap().iter().all(|c| c["round_trip_ms"].is_number())
    })
    .await;
    let path = format!("/v1/shows/{show}/seats");
    eventually("the owner is known", || async {
        gateway.get(&path).send().await.unwrap().text().await.unwrap() != "eu"
    })
    .await;
    drop(us);
    // The first requests arrive before a probe notices the loss, the later ones after it.
    for _ in 0..10 {
        let response = gateway.get(&path).send().await.unwrap();
        assert_eq!((response.status().as_u16(), response.text().await.unwrap()), (200, "ap".to_owned()));
    }
    let freshest = gateway.get(&path).header("cache-control", "no-cache").send().await.unwrap();
    assert_eq!(freshest.status(), 503);
}
