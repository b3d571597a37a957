//! Two of three regions lose their Postgres. Without a majority nothing can be sold until an operator gives up the lost
//! regions; they rejoin when they are back. Then the third loses its Postgres for good, and gets everything back from them.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, Response, list, text, unique_key};
use crate::fixtures::{self, Show, adults};
use crate::restore;
use crate::upgrade::{is_final, repeat_until};
use crate::world::{World, kill, start, step, wait_for_all_regions, wait_for_regions, wait_until};

const SURVIVOR: &str = "eu";
const LOST: [&str; 2] = ["us", "ap"];
const DETECTION_DEADLINE: Duration = Duration::from_secs(30);
const RECOVERY_DEADLINE: Duration = Duration::from_secs(300);

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let show = fixtures::new_show(world, SURVIVOR, 4, 10).await;
    let person = world.customer(SURVIVOR).await;
    let customer = &person.client;
    fixtures::buy(customer, &show.id, &["A1"]).await;
    let operator = &world.staff("operator", None).await.at(world.gateway(SURVIVOR).base());
    let reservations = format!("/v1/shows/{}/reservations", show.id);

    step("kills the Postgres of two regions: the third alone cannot sell");
    for region in LOST {
        kill(world, region, Some("postgres")).await;
    }
    wait_for_regions(operator, "both regions to be down", DETECTION_DEADLINE, |regions| {
        regions.iter().all(|region| region["name"] == SURVIVOR || region["state"] == "down")
    })
    .await;
    // The outcome of this request stays unknown until there is a majority again; it is repeated under its key below.
    let wanted = customer.post(&reservations, adults(&["A2"])).key(&unique_key());
    let refused = wanted.clone().await;
    refused.any_problem();
    assert!([503, 504].contains(&refused.code()), "{refused}");

    step(
        "gives them up one after the other: only the second puts shows at risk, which the request must acknowledge",
    );
    let give_up =
        async |region: &str, body: Value| operator.post(&format!("/v1/regions/{region}/give-up"), body).await;
    give_up(SURVIVOR, json!({})).await.problem(409, "region-not-down");
    customer.post("/v1/regions/us/give-up", json!({})).await.problem(403, "forbidden");
    let first = give_up(LOST[0], json!({})).await.ok(202);
    assert_eq!((&first["at_risk"], &first["given_up"]), (&json!(0), &json!(true)), "{first}");
    let risk = give_up(LOST[1], json!({})).await.problem(409, "shows-at-risk");
    let at_risk = risk["at_risk"].as_u64().unwrap();
    assert!(at_risk > 0 && !list(&risk, "shows").is_empty(), "{risk}");
    give_up(LOST[1], json!({"at_risk": at_risk - 1})).await.problem(409, "shows-at-risk");
    let second = give_up(LOST[1], json!({"at_risk": at_risk})).await.ok(202);
    assert_eq!(second["at_risk"], at_risk, "{second}");
    give_up(LOST[1], json!({})).await.ok(202);

    step("the remaining region sells alone");
    let sold = wait_until("a reservation by the remaining region", DETECTION_DEADLINE, async || {
        let response = wanted.attempt().await.ok()?;
        (response.code() < 500).then_some(response)
    })
    .await;
    let held = sold.ok(201);
    fixtures::pay(customer, &held, "tok_ok").await.ok(201);
    assert_eq!(fixtures::seat_map(customer, &show.id).await["A1"], "sold");
    let sold_alone = fixtures::new_show(world, SURVIVOR, 4, 10).await;
    fixtures::buy(customer, &sold_alone.id, &["A1"]).await;

    step("starts the lost regions again: they rejoin the replicas of every show");
    for region in LOST {
        start(world, region, Some("postgres")).await;
    }
    let returned = std::time::Instant::now();
    wait_for_regions(operator, "both regions to be up again", RECOVERY_DEADLINE, |regions| {
        regions.iter().all(|region| region["state"] == "up" && region["given_up"] == false)
    })
    .await;
    for region in LOST {
        let db = migrations::pool(&world.run().postgres[region], 1).unwrap().get().await.unwrap();
        let count = "SELECT count(*) FROM show_head WHERE incarnation = 0";
        wait_until("every replica to have recovered", RECOVERY_DEADLINE, async || {
            (db.query_one(count, &[]).await.ok()?.get::<_, i64>(0) == 0).then_some(())
        })
        .await;
    }

    let journals = [&show, &sold_alone]
        .map(|show| show.cinema.parse::<common::CinemaId>().unwrap().records().to_string());
    for show in [&show.id, &sold_alone.id].into_iter().chain(&journals) {
        let whole = async || {
            let response = operator.get(&format!("/v1/shows/{show}/ownership")).attempt().await.ok()?;
            let ownership = (response.code() == 200).then(|| response.json())?;
            (list(&ownership, "replicas").len() == 3 && ownership["state"] == "led").then_some(())
        };
        wait_until("the show to have three replicas", RECOVERY_DEADLINE, whole).await;
    }

    step(&format!("every replica of the returned regions has recovered after {:?}", returned.elapsed()));

    step("kills the region that sold alone: the others have everything it sold");
    kill(world, SURVIVOR, Some("postgres")).await;
    let elsewhere = customer.at(world.gateway(LOST[0]).base());
    let sold = wait_until("a reservation by the other regions", DETECTION_DEADLINE, async || {
        let response = elsewhere.post_once(&reservations, adults(&["A3"])).attempt().await.ok()?;
        (response.code() < 500).then_some(response)
    })
    .await;
    sold.ok(201);
    let seats = fixtures::seat_map(&elsewhere, &show.id).await;
    assert_eq!([&seats["A1"], &seats["A2"], &seats["A3"]], ["sold", "sold", "held"]);
    assert_eq!(fixtures::seat_map(&elsewhere, &sold_alone.id).await["A1"], "sold");

    let manager = world.staff("admin", None).await.at(world.gateway(LOST[0]).base());
    let read = change_without_the_home(&manager, &sold_alone).await;
    step(
        "that region starts with an empty database: it gets its cinemas and the bookings of their halls back",
    );
    kill(world, SURVIVOR, Some("regional")).await;
    restore::remove(world, &format!("postgres-{SURVIVOR}")).await;
    start(world, SURVIVOR, Some("postgres")).await;
    start(world, SURVIVOR, Some("regional")).await;
    // The first answer counts, because the hall must be busy at every moment of the recovery.
    let overlapping = manager.post_once("/v1/shows", planned(&manager, &sold_alone).await);
    let lacks_film = |response: &Response| response.json()["errors"][0]["field"] == "movie_id";
    let refused = wait_until("an answer about the hall", RECOVERY_DEADLINE, async || {
        overlapping.attempt().await.ok().filter(|response| is_final(response) && !lacks_film(response))
    });
    refused.await.problem(409, "hall-busy");
    wait_for_all_regions(world).await;
    for (path, body) in read {
        let is_back =
            |response: &Response| response.header("x-region") == SURVIVOR && response.json() == body;
        repeat_until(manager.get(&path), |response| response.code() == 200 && is_back(response)).await;
    }
}

/// A request for another show in the same hall at the same time.
async fn planned(manager: &Client, show: &Show) -> Value {
    let read = repeat_until(manager.get(&format!("/v1/shows/{}", show.id)), is_final).await.ok(200);
    fixtures::show_body(&show.hall, &show.movie, &text(&read, "starts_at"))
}

/// Returns the paths of the cinema, its price card and its hall, each with what it has afterwards.
async fn change_without_the_home(manager: &Client, show: &Show) -> Vec<(String, Value)> {
    step("the others change its cinema, and say that planning waits for it");
    let (cinema, hall) = (format!("/v1/cinemas/{}", show.cinema), format!("/v1/halls/{}", show.hall));
    let card = format!("{cinema}/price-card");
    let mut read = Vec::new();
    for (method, path, body, read_at) in [
        (Method::PUT, format!("{hall}/layout"), json!({"grid": {"rows": 3, "seats": 3}}), &hall),
        (
            Method::PUT,
            card.clone(),
            json!({"currency": "EUR", "rules": [], "terms": {"ticket_tax_ppm": 70_000}}),
            &card,
        ),
        (Method::PATCH, cinema.clone(), json!({"name": "Changed Elsewhere"}), &cinema),
    ] {
        let changed = repeat_until(manager.request(method, &path).json(body), is_final).await.ok(200);
        read.push((read_at.clone(), changed));
    }
    let reschedule = manager.request(Method::PATCH, &format!("/v1/shows/{}", show.id));
    let create = manager.post_once("/v1/shows", planned(manager, show).await);
    for request in [create, reschedule.json(json!({"starts_at": fixtures::in_hours(72)}))] {
        let says_why =
            |response: &Response| is_final(response) || response.json()["code"] == "home-region-away";
        repeat_until(request.without_retry(), says_why).await.problem(503, "home-region-away");
    }
    read
}
