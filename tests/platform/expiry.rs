//! A platform of one region without demo data, whose reservations expire after two seconds: expiry frees the seats, but
//! not during a payment.

use std::sync::Arc;
use std::time::Duration;

use serde_json::json;

use crate::client::{Client, text};
use crate::fixtures::{self, adults, seat_map};
use crate::world::{World, step, wait_until};

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let region = world.run().gateways.into_keys().next().expect("a gateway");
    let show = opens_a_cinema(world, &region).await;
    let customer = world.customer(&region).await.client;
    pays_before_expiry(&customer, &show).await;
    pays_after_expiry(world, &region, &customer, &show).await;
    pays_during_expiry(&customer, &show).await;
}

/// Creates a film, a cinema, a hall and a show as the admin, since there is no demo data. Returns the show's id.
pub async fn opens_a_cinema(world: &World, region: &str) -> String {
    step("the admin adds a film, a cinema, a hall and a show");
    let admin = world.staff("admin", None).await;
    let film =
        admin.post_once("/v1/movies", json!({"title": "The Only Film", "runtime_min": 95})).await.ok(201);
    let movie = text(&film, "id");
    wait_until("the film to reach the region's catalogue", Duration::from_secs(10), async || {
        (admin.get(&format!("/v1/movies/{movie}")).await.code() == 200).then_some(())
    })
    .await;
    let cinema = fixtures::new_cinema(&admin, region, "The Only Cinema").await;
    let hall = fixtures::new_hall(&admin, &cinema, 2, 5).await;
    let body = fixtures::show_body(&hall, &movie, &fixtures::in_hours(48));
    let show = admin.post_once("/v1/shows", body).await;
    assert_eq!(show.header("x-region"), region, "{show}");
    text(&show.ok(201), "id")
}

async fn pays_before_expiry(customer: &Client, show: &str) {
    step("reserves and pays in time");
    let (paid, _) = fixtures::buy(customer, show, &["A1"]).await;
    assert_eq!(paid["status"], "paid");
    let all = customer.get("/v1/reservations").await.ok(200);
    assert_eq!(
        (all["incomplete_regions"].clone(), all["items"].as_array().map(Vec::len)),
        (json!([]), Some(1))
    );
}

async fn pays_after_expiry(world: &World, region: &str, customer: &Client, show: &str) {
    step("an unpaid reservation expires: its seats are free, and it can no longer be paid");
    let held = fixtures::reserve(customer, show, &["B1", "B2"]).await;
    assert!(held["expires_in_seconds"].as_i64().is_some_and(|s| s <= 2), "{held}");
    wait_until("the seats to be free again", Duration::from_secs(10), async || {
        let map = seat_map(customer, show).await;
        (map["B1"] == "free" && map["B2"] == "free").then_some(())
    })
    .await;
    fixtures::pay(customer, &held, "tok_ok").await.problem(409, "reservation-expired");
    let now = fixtures::reservation_now(customer, &text(&held, "id")).await;
    assert_eq!((&now["status"], &now["expires_in_seconds"]), (&json!("expired"), &json!(0)), "{now}");
    assert!(fixtures::payments_of(customer, &text(&held, "id")).await.is_empty(), "no payment was started");
    let other = world.customer(region).await.client;
    fixtures::buy(&other, show, &["B1", "B2"]).await;
    let path = format!("/v1/shows/{show}/reservations");
    customer.post_once(&path, adults(&["B1"])).await.problem(409, "seats-unavailable");
}

async fn pays_during_expiry(customer: &Client, show: &str) {
    step("a reservation does not expire while its payment is pending");
    let held = fixtures::reserve(customer, show, &["B4"]).await;
    // The charge succeeds after the reservation's deadline.
    fixtures::pay(customer, &held, "tok_late").await.ok(201);
    let id = text(&held, "id");
    let paid = wait_until("the reservation to be paid", Duration::from_secs(15), async || {
        let now = fixtures::reservation_now(customer, &id).await;
        assert!(
            matches!(now["status"].as_str(), Some("reserved" | "paid")),
            "the reservation ended during its payment: {now}"
        );
        (now["status"] == "paid").then_some(now)
    })
    .await;
    assert_eq!(paid["tickets"].as_array().map(Vec::len), Some(1));
    assert_eq!(seat_map(customer, show).await["B4"], "sold");
}
