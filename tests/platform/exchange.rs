//! An exchange between two shows that different regions lead.

use std::sync::Arc;
use std::time::Duration;

use serde_json::json;

use crate::client::{text, unique_key};
use crate::fixtures::{self, ADULT, adults, payments_of, reservation_now, seat_map};
use crate::world::{World, step, wait_until};

const DEADLINE: Duration = Duration::from_secs(60);

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let (first, customer, paid) = fixtures::customer_with_ticket(world, "eu").await;
    let (customer, old) = (customer.client, text(&paid, "id"));
    let manager = world.staff("manager", Some("eu")).await;
    let later = fixtures::show_body(&first.hall, &first.movie, &fixtures::in_hours(96));
    let second = text(&manager.post_once("/v1/shows", later).await.ok(201), "id");
    move_show(world, &second, "us").await;

    step("exchanges a ticket for two in a show that another region leads, and pays the difference");
    let (path, key) = (format!("/v1/reservations/{old}/exchange"), unique_key());
    let body = json!({"show_id": second, "seats": adults(&["B1", "B2"])["seats"]});
    let started = wait_until("the start of the exchange", DEADLINE, async || {
        let response = customer.post(&path, body.clone()).key(&key).await;
        (response.code() != 503).then(|| response.ok(200))
    })
    .await;
    let new = text(&started, "reservation_id");
    assert_eq!(seat_map(&customer, &first.id).await["A1"], "sold");
    let difference = fixtures::pay(&customer, &json!({"id": new}), "tok_ok").await.ok(201);
    assert_eq!(difference["amount"]["amount"], ADULT);
    wait_until("the new tickets", DEADLINE, async || {
        (reservation_now(&customer, &new).await["status"] == "paid").then_some(())
    })
    .await;
    assert_eq!(seat_map(&customer, &first.id).await["A1"], "free");

    step("cancels the new tickets, and both payments are refunded");
    customer.post_once(&format!("/v1/reservations/{new}/cancel"), json!({})).await.ok(200);
    for id in [&old, &new] {
        wait_until("the refund", DEADLINE, async || {
            (payments_of(&customer, id).await[0]["refunded"]["amount"] == ADULT).then_some(())
        })
        .await;
    }
    move_show(world, &second, "eu").await;
}

async fn move_show(world: &World, show: &str, to: &str) {
    let operator = world.staff("operator", None).await;
    operator.post(&format!("/v1/shows/{show}/moves"), json!({"to": to})).await.ok(202);
    wait_until("the move", DEADLINE, async || (fixtures::owner(world, show).await == to).then_some(())).await;
}
