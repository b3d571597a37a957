//! Operations ports and failover. Kills, with SIGKILL, and restarts: each voter, regional processes, Redis, Postgres, a
//! gateway, a whole region and `global`; meanwhile customers must be able to buy.

use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::client::{Client, Request, Response, list, text, unique_key};
use crate::counter_away::Counter;
use crate::fixtures::{self, Show, adults};
use crate::world::{World, kill, start, step, wait_for_all_regions, wait_until};

/// A restarted process is ready within this time.
const RECOVERY_DEADLINE: Duration = Duration::from_secs(30);
/// Another region sells the shows of a lost region within this time; usually in a sixth of it.
const FAILOVER_DEADLINE: Duration = Duration::from_secs(30);

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    operations_ports(world).await;
    let show = fixtures::new_show(world, "eu", 6, 10).await;
    let customer = world.customer("us").await.client;
    voters(world, &show, &customer).await;
    wait_for_all_regions(world).await;
    regional(world, &show, &customer).await;
    wait_for_all_regions(world).await;
    redis(world, &show, &customer).await;
    postgres(world, &show, &customer).await;
    wait_for_all_regions(world).await;
    gateway(world, &show, &customer).await;
    wait_for_all_regions(world).await;
    // Last, and with a new token, because no one can sign in while `global` is down.
    global(world, &show).await;
}

async fn operations_ports(world: &World) {
    step("every service serves /livez, /readyz and /metrics on its operations port");
    let run = world.run();
    let mut names = Vec::new();
    for (region, services) in &run.operations {
        for service in services.keys() {
            names.push((region.clone(), service.clone()));
        }
    }
    assert!(run.postgres.contains_key("global"), "run.json lists every database");
    for region in run.gateways.keys() {
        assert!(
            run.postgres[region].starts_with("postgres://") && run.redis[region].starts_with("rediss://")
        );
        for service in ["regional", "gateway", "raft"] {
            assert!(
                names.contains(&(region.clone(), service.to_owned())),
                "no operations port: {region} {service}"
            );
        }
    }
    assert!(names.contains(&("global".to_owned(), "global".to_owned())), "{names:?}");
    for (region, service) in names {
        let port = world.operations(&region, &service);
        assert_eq!(port.get("/livez").await.code(), 200);
        let ready = port.get("/readyz").await;
        assert_eq!(
            (ready.code(), ready.json()["missing"].clone()),
            (200, json!([])),
            "{region} {service}: {ready}"
        );
        let metrics = port.get("/metrics").await;
        assert!(metrics.header("content-type").starts_with("text/plain"), "{metrics}");
        let text = String::from_utf8(metrics.body).unwrap();
        let build = format!("service=\"{service}\"");
        assert!(text.contains("marquee_build_info") && text.contains(&build), "{region} {service}: {text}");
        for line in text.lines().filter(|l| !l.starts_with('#')) {
            let name = line.split(['{', ' ']).next().unwrap_or_default();
            assert!(
                name.starts_with("marquee_") || name.starts_with("process_"),
                "{region} {service}: {line}"
            );
        }
        // Public routes are not served here; the journey "bad-input" checks the reverse.
        assert_eq!(port.get("/v1/movies").await.code(), 404);
    }
}

async fn ready(world: &World, region: &str, service: &str) {
    let port = world.operations(region, service);
    wait_until(&format!("{service} of {region} to be ready"), RECOVERY_DEADLINE, async || {
        let response = port.get("/readyz").attempt().await.ok()?;
        (response.code() == 200).then_some(())
    })
    .await;
}

/// Repeats a request, under the same idempotency key, after a 5xx or a lost connection, as a client should.
async fn retry_until_answered(what: &str, within: Duration, request: Request) -> Response {
    wait_until(what, within, async || {
        let response = request.attempt().await.ok()?;
        if response.code() >= 500 {
            response.any_problem();
            return None;
        }
        Some(response)
    })
    .await
}

async fn voters(world: &World, show: &Show, customer: &Client) {
    let manager = world.staff("manager", Some("eu")).await;
    let before = show_epoch(customer, show).await;
    let regions: Vec<String> = world.run().gateways.into_keys().collect();
    for (day, region) in regions.iter().enumerate() {
        step(&format!(
            "kills {region}'s voter: ownership does not change, selling continues, a new show can be registered"
        ));
        kill(world, region, Some("raft")).await;
        let seat = format!("A{}", day + 1);
        fixtures::buy(customer, &show.id, &[&seat]).await;
        let body = fixtures::show_body(&show.hall, &show.movie, &fixtures::in_hours(24 * (10 + day as i64)));
        let request = manager.post_once("/v1/shows", body);
        let made = retry_until_answered(
            "a show to be registered by two of three voters",
            RECOVERY_DEADLINE,
            request,
        )
        .await
        .ok(201);
        // The new show has an owner, and can be booked through another region.
        fixtures::reserve(customer, &text(&made, "id"), &["A1"]).await;
        start(world, region, Some("raft")).await;
        ready(world, region, "raft").await;
        assert_eq!(show_epoch(customer, show).await, before, "no show changed its owner");
    }
    step("kills two voters: registered shows sell on, new shows are refused until one of the voters is back");
    kill(world, &regions[0], Some("raft")).await;
    kill(world, &regions[1], Some("raft")).await;
    fixtures::buy(customer, &show.id, &["A9"]).await;
    let body = fixtures::show_body(&show.hall, &show.movie, &fixtures::in_hours(24 * 20));
    let request = manager.post_once("/v1/shows", body);
    let refused = request.clone().await;
    refused.any_problem();
    assert!(refused.code() == 503 && !refused.header("retry-after").is_empty(), "{refused}");
    start(world, &regions[0], Some("raft")).await;
    retry_until_answered(
        "the show to be registered once a majority of voters runs",
        RECOVERY_DEADLINE,
        request,
    )
    .await
    .ok(201);
    start(world, &regions[1], Some("raft")).await;
    ready(world, &regions[0], "raft").await;
    ready(world, &regions[1], "raft").await;
}

async fn regional(world: &World, show: &Show, customer: &Client) {
    let owner = fixtures::owner(world, &show.id).await;
    step(&format!(
        "kills {owner}'s regional process: another region takes over its shows, with every acknowledged change"
    ));
    let path = format!("/v1/shows/{}/reservations", show.id);
    let (key, body) = (unique_key(), adults(&["B1", "B2"]));
    let held = customer.post(&path, body.clone()).key(&key).await.ok(201);
    let (paid, _) = fixtures::buy(customer, &show.id, &["B3"]).await;
    let seats = fixtures::seat_map(customer, &show.id).await;
    let epoch = show_epoch(customer, show).await;
    kill(world, &owner, Some("regional")).await;
    let killed_at = Instant::now();
    let request = customer.post_once(&path, adults(&["B5"]));
    let response = retry_until_answered("a reservation by another region", FAILOVER_DEADLINE, request).await;
    step(&format!("reserved {:?} after the kill", killed_at.elapsed()));
    let b5 = response.ok(201);
    assert_ne!(fixtures::owner(world, &show.id).await, owner);
    assert!(show_epoch(customer, show).await > epoch, "the new owner leads under a higher epoch");
    let again = customer.post(&path, body.clone()).key(&key).await;
    assert_eq!(again.header("idempotent-replayed"), "true", "{again}");
    assert_eq!(again.ok(201)["id"], held["id"]);
    assert_eq!(fixtures::reservation_now(customer, &text(&paid, "id")).await, paid);
    let release = customer.post_once(&format!("/v1/reservations/{}/cancel", text(&b5, "id")), json!({}));
    retry_until_answered("the cancellation of a reservation", RECOVERY_DEADLINE, release).await.ok(200);
    assert_eq!(fixtures::seat_map(customer, &show.id).await, seats);
    // Other routes are not affected, and lists are complete once other regions own all its shows.
    customer.get("/v1/movies?limit=1").await.ok(200);
    wait_until("a complete list of reservations", RECOVERY_DEADLINE, async || {
        let mine = customer.get("/v1/reservations").await.json();
        let is_complete = mine["incomplete_regions"] == json!([]);
        (is_complete && list(&mine, "items").iter().any(|item| item["id"] == held["id"])).then_some(())
    })
    .await;

    start(world, &owner, Some("regional")).await;
    ready(world, &owner, "regional").await;
    let again = customer.post(&path, body).key(&key);
    let again = retry_until_answered("the same response with all regions up", RECOVERY_DEADLINE, again).await;
    assert_eq!(again.header("idempotent-replayed"), "true", "{again}");
    assert_eq!(again.ok(201)["id"], held["id"]);
    fixtures::pay(customer, &held, "tok_ok").await.ok(201);

    wait_for_all_regions(world).await;
    step("kills the show's owner during a payment: the payment still completes, once");
    let owner = fixtures::owner(world, &show.id).await;
    let held = fixtures::reserve(customer, &show.id, &["B7"]).await;
    let pay = format!("/v1/reservations/{}/payments", text(&held, "id"));
    let request = customer.post(&pay, json!({"method": "card", "token": "tok_timeout"})).key(&unique_key());
    let paying = tokio::spawn({
        let request = request.clone();
        async move { request.attempt().await }
    });
    wait_until("the payment to start", Duration::from_secs(5), async || {
        let payments = fixtures::payments_of(customer, &text(&held, "id")).await;
        (!payments.is_empty()).then_some(())
    })
    .await;
    kill(world, &owner, Some("regional")).await;
    // The response may be lost, a 503, or from the next owner; the payment completes in any case.
    drop(paying.await);
    wait_until_paid(world, customer, &held).await;
    let again = retry_until_answered("the repeated payment", RECOVERY_DEADLINE, request).await;
    assert!(again.code() < 300, "{again}");
    let payments = fixtures::payments_of(customer, &text(&held, "id")).await;
    assert_eq!(payments.len(), 1, "{payments:?}");
    start(world, &owner, Some("regional")).await;
    ready(world, &owner, "regional").await;
}

async fn show_epoch(customer: &Client, show: &Show) -> u64 {
    let path = format!("/v1/shows/{}/seats", show.id);
    let response = customer.get(&path).header("cache-control", "no-cache").await;
    response.header("x-show-epoch").parse().unwrap_or_else(|_| panic!("no X-Show-Epoch: {response}"))
}

async fn wait_until_paid(world: &World, customer: &Client, reservation: &Value) {
    let id = text(reservation, "id");
    wait_until("the reservation to be paid", Duration::from_secs(45), async || {
        let now = customer.get(&format!("/v1/reservations/{id}")).header("cache-control", "no-cache").await;
        (now.code() == 200 && now.json()["status"] == "paid").then_some(())
    })
    .await;
    let payments = fixtures::payments_of(customer, &id).await;
    assert_eq!((payments.len(), &payments[0]["status"]), (1, &json!("completed")));
    if let Some(provider) = world.provider() {
        let charge = provider.get(&format!("/v1/charges/{}", text(&payments[0], "id"))).await.json();
        assert_eq!((&charge["status"], &charge["refunded"]), (&json!("succeeded"), &json!(0)), "{charge}");
    }
}

async fn redis(world: &World, show: &Show, customer: &Client) {
    step("kills the Redis of two regions: requests succeed, and rate limits are counted in the process");
    for region in ["us", "eu"] {
        kill(world, region, Some("redis")).await;
    }
    for n in 1..=8 {
        fixtures::buy(customer, &show.id, &[&format!("C{n}")]).await;
    }
    let anonymous = world.gateway("us");
    let response = anonymous.get("/v1/movies?limit=1").await;
    response.ok(200);
    assert!(!response.header("ratelimit").is_empty(), "no rate limit without Redis: {response}");
    for region in ["us", "eu"] {
        start(world, region, Some("redis")).await;
    }
    for region in ["us", "eu"] {
        ready(world, region, "gateway").await;
        ready(world, region, "regional").await;
    }
}

async fn postgres(world: &World, show: &Show, customer: &Client) {
    let owner = fixtures::owner(world, &show.id).await;
    step(&format!(
        "kills {owner}'s Postgres: /readyz names it, selling continues, and no acknowledged change is lost"
    ));
    let (paid, _) = fixtures::buy(customer, &show.id, &["D1"]).await;
    kill(world, &owner, Some("postgres")).await;
    let path = format!("/v1/shows/{}/reservations", show.id);
    let (key, body) = (unique_key(), adults(&["D2"]));
    let request = customer.post(&path, body).key(&key);
    // The two other regions are a majority: the leader continues with them, or another region takes over soon.
    let held = retry_until_answered(
        "a reservation without the owner's Postgres",
        FAILOVER_DEADLINE,
        request.clone(),
    )
    .await
    .ok(201);
    let port = world.operations(&owner, "regional");
    wait_until("/readyz to name Postgres", RECOVERY_DEADLINE, async || {
        let response = port.get("/readyz").attempt().await.ok()?;
        (response.code() == 503 && response.json()["missing"].to_string().contains("postgres")).then_some(())
    })
    .await;
    assert_eq!(port.get("/livez").await.code(), 200, "the process itself is alive");
    start(world, &owner, Some("postgres")).await;
    ready(world, &owner, "regional").await;
    let again = retry_until_answered("the same response after the restart", RECOVERY_DEADLINE, request).await;
    assert_eq!(again.header("idempotent-replayed"), "true", "{again}");
    assert_eq!(again.ok(201)["id"], held["id"]);
    assert_eq!(fixtures::reservation_now(customer, &text(&paid, "id")).await["status"], "paid");
    assert_eq!(fixtures::seat_map(customer, &show.id).await["D1"], "sold");
}

async fn gateway(world: &World, show: &Show, customer: &Client) {
    step("kills a gateway: the others serve the same customer");
    kill(world, "us", Some("gateway")).await;
    assert!(customer.get("/v1/movies?limit=1").attempt().await.is_err(), "the killed gateway still responds");
    let elsewhere = customer.at(world.gateway("ap").base());
    fixtures::buy(&elsewhere, &show.id, &["E1"]).await;
    start(world, "us", Some("gateway")).await;
    ready(world, "us", "gateway").await;
    fixtures::buy(customer, &show.id, &["E2"]).await;
}

/// Kills every process of a region at once: gateway, regional, voter, Postgres and Redis.
pub async fn lose_a_region(world: Arc<World>) {
    let world = &*world;
    let show = fixtures::new_show(world, "eu", 4, 10).await;
    let customer = world.customer("us").await.client;
    let (paid, _) = fixtures::buy(&customer, &show.id, &["A1"]).await;
    let held = fixtures::reserve(&customer, &show.id, &["A2"]).await;
    let counter = Counter::prepare(world, &show).await;
    let gift = crate::gift_orders::GiftOrder::begin(world, &show.cinema).await;
    let owner = fixtures::owner(world, &show.id).await;
    let path = format!("/v1/shows/{}/seats", show.id);
    let owners_map = async || {
        let map = customer.get(&path).await;
        let seats = list(&map.ok(200), "seats");
        let status = |name: &str| seats.iter().find(|seat| seat["seat"] == name).map(|s| text(s, "status"));
        // A gateway reads another region's copy, which may lag, only if it is much nearer than the owner. Here none is,
        // but a gateway that has just started has not measured the distances yet and may read a copy.
        let all_there = [status("A1"), status("A2")] == [Some("sold".into()), Some("held".into())];
        (all_there && map.header("x-region") == owner).then_some(map)
    };
    let map = wait_until("the owner's seat map with both reservations", RECOVERY_DEADLINE, owners_map).await;
    assert!(!map.header("x-as-of").is_empty(), "{map}");
    let freshest = customer.get(&path).header("cache-control", "no-cache").await;
    assert!(
        freshest.header("x-region") == owner && freshest.header("x-may-be-stale").is_empty(),
        "{freshest}"
    );
    step(&format!(
        "kills all of {owner}: sold seats stay sold, held seats can be paid, and selling continues"
    ));
    assert_eq!(owner, "eu", "a new show is owned by its home region");
    // The seat map must be read before the show has a new owner. Without a majority, the registry cannot name one.
    kill(world, "ap", Some("raft")).await;
    kill(world, &owner, None).await;
    let killed = Instant::now();
    let map = customer.get(&path).await;
    step(&format!("read the seat map {:?} after the kill", killed.elapsed()));
    map.ok(200);
    assert!(map.header("x-show-epoch") == "1" && map.header("x-may-be-stale") == "true", "{map}");
    start(world, "ap", Some("raft")).await;
    let request = customer.post_once(&format!("/v1/shows/{}/reservations", show.id), adults(&["A3"]));
    retry_until_answered("a reservation by another region", FAILOVER_DEADLINE, request).await.ok(201);
    step(&format!("reserved a seat {:?} after the kill", killed.elapsed()));
    let path = format!("/v1/reservations/{}/payments", text(&held, "id"));
    let request = customer.post_once(&path, json!({"method": "card", "token": "tok_ok"}));
    retry_until_answered("the payment of the earlier reservation", RECOVERY_DEADLINE, request).await.ok(201);
    let map = fixtures::seat_map(&customer, &show.id).await;
    assert_eq!([&map["A1"], &map["A2"], &map["A3"]], ["sold", "sold", "held"]);
    let taken = customer.post_once(&format!("/v1/shows/{}/reservations", show.id), adults(&["A1"])).await;
    taken.problem(409, "seats-unavailable");
    assert_eq!(fixtures::reservation_now(&customer, &text(&paid, "id")).await, paid);
    let shift = counter.work_a_shift().await;
    gift.finish(world).await;

    step(&format!("starts all of {owner} again: its gateway sells shows that another region owns"));
    start(world, &owner, None).await;
    ready(world, &owner, "regional").await;
    ready(world, &owner, "gateway").await;
    let there = customer.at(world.gateway(&owner).base());
    fixtures::buy(&there, &show.id, &["A5"]).await;
    assert_eq!(fixtures::reservation_now(&there, &text(&paid, "id")).await, paid);
    counter.find_at_home(&shift).await;
}

async fn global(world: &World, show: &Show) {
    step("kills global: signed-in customers can buy; signing in is a 503");
    let person = world.customer("us").await;
    kill(world, "global", Some("global")).await;
    fixtures::buy(&person.client, &show.id, &["F1"]).await;
    let sign_in = json!({"grant_type": "password", "username": person.username, "password": person.password});
    let request = world.gateway("us").post("/v1/auth/token", sign_in);
    let refused = request.clone().await;
    refused.any_problem();
    assert!(refused.code() == 503 && !refused.header("retry-after").is_empty(), "{refused}");
    world.gateway("us").get("/v1/movies?limit=1").await.ok(200);

    step("restarts eu's regional process without global: it sells");
    kill(world, "eu", Some("regional")).await;
    start(world, "eu", Some("regional")).await;
    let path = format!("/v1/shows/{}/reservations", show.id);
    let call_eu = person.client.post_once(&path, adults(&["F2"]));
    retry_until_answered("a reservation without global", RECOVERY_DEADLINE, call_eu).await.ok(201);
    ready(world, "eu", "regional").await;

    start(world, "global", Some("global")).await;
    ready(world, "global", "global").await;
    let tokens = retry_until_answered("sign-in", RECOVERY_DEADLINE, request).await.ok(200);
    let again = world.gateway("us").with_token(&text(&tokens, "access_token"));
    fixtures::buy(&again, &show.id, &["F3"]).await;
}
