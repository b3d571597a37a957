//! A price card from its creation to the receipts of an order, and its change while another region owns the show.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{list, text};
use crate::fixtures;
use crate::world::{World, step, wait_until};

/// Another region reads the card every 15 seconds.
const DEADLINE: Duration = Duration::from_secs(90);

fn euros(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

fn card(in_3d: i64) -> Value {
    let prices = |amount: i64| json!([{"seat_type": "standard", "category": "adult", "amount": amount}]);
    let rules = json!([{"name": "3D", "formats": ["3d"], "prices": prices(in_3d)},
        {"name": "Regular", "prices": prices(900)}]);
    let fee = json!({"code": "booking", "label": "Booking fee", "amount": euros(119), "per": "ticket",
        "channels": ["online"], "refundable": false, "tax_ppm": 190_000});
    let item = json!({"code": "cola", "label": "Cola", "price": euros(357), "tax_ppm": 190_000});
    let terms = json!({"ticket_tax_ppm": 70_000, "fees": [fee], "items": [item]});
    json!({"currency": "EUR", "rules": rules, "terms": terms})
}

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    step("a show without prices gets those of the card");
    let manager = world.staff("manager", Some("eu")).await;
    let cinema = fixtures::new_cinema(&manager, "eu", &world.unique_name("Cinema ")).await;
    let hall = fixtures::new_hall(&manager, &cinema, 2, 6).await;
    let movie = text(&fixtures::any_movie(world, "eu").await, "id");
    let new =
        json!({"hall_id": hall, "movie_id": movie, "starts_at": fixtures::in_hours(48), "format": "3d"});
    manager.post_once("/v1/shows", new.clone()).await.names_field("prices");
    let card_path = format!("/v1/cinemas/{cinema}/price-card");
    manager.request(Method::PUT, &card_path).json(card(1_070)).await.ok(200);
    let show = text(&manager.post_once("/v1/shows", new).await.ok(201), "id");

    step("an order with fees and a drink has a receipt, and a canceled seat a credit note without its fee");
    let customer = world.customer("us").await.client;
    let mut order = fixtures::adults(&["A1", "A2"]);
    order["items"] = json!([{"code": "cola", "quantity": 1}]);
    let held = customer.post_once(&format!("/v1/shows/{show}/reservations"), order).await.ok(201);
    let total = euros(2 * (1_070 + 119) + 357);
    assert_eq!(fixtures::pay(&customer, &held, "tok_ok").await.ok(201)["amount"], total);
    let path = format!("/v1/reservations/{}", text(&held, "id"));
    customer.post_once(&format!("{path}/cancel"), json!({"seats": ["A2"]})).await.ok(200);
    let receipts_path = format!("{path}/receipts");
    let receipts = customer.get(&receipts_path).await.ok(200);
    let summary: Vec<Value> = list(&receipts, "items").iter().map(summarize).collect();
    assert_eq!(summary, [json!([1, total, [140, 95]]), json!([2, euros(-1_070), [-70]])]);

    step("a changed card applies to later orders, also in a region that took the show over");
    let operator = world.staff("operator", None).await;
    let moves = format!("/v1/shows/{show}/moves");
    operator.post_once(&moves, json!({"to": "us"})).await.ok(202);
    manager.request(Method::PUT, &card_path).json(card(1_500)).await.ok(200);
    wait_until("the new price", DEADLINE, async || {
        let view = customer.get(&format!("/v1/shows/{show}")).header("cache-control", "no-cache").await;
        (view.json()["prices"][0]["amount"] == euros(1_500)).then_some(())
    })
    .await;
    assert_eq!(fixtures::reserve(&customer, &show, &["B1"]).await["total"], euros(1_500 + 119));
    assert_eq!(customer.get(&receipts_path).await.ok(200), receipts);
    operator.post_once(&moves, json!({"to": "eu"})).await.ok(202);
}

/// The number, the total, and the tax of each rate.
fn summarize(receipt: &Value) -> Value {
    let taxes: Vec<Value> =
        list(&receipt["breakdown"], "taxes").iter().map(|rate| rate["tax"]["amount"].clone()).collect();
    json!([receipt["number"], receipt["total"], taxes])
}
