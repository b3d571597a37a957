//! A manager's key that only reads, as a bearer token at every gateway. `routes` shows that it changes nothing.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, list, text};
use crate::world::{World, step, wait_until};
use crate::{fixtures, roles};

/// The id of a new key with this one role, and a client that sends it.
pub async fn new_key(creator: &Client, grant: Value) -> (String, Client) {
    let key =
        creator.post_once("/v1/auth/api-keys", json!({"name": "Agency", "roles": [grant]})).await.ok(201);
    (text(&key, "id"), creator.with_token(&text(&key, "key")))
}

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let (show, _, paid) = fixtures::customer_with_ticket(world, "us").await;
    let admin = world.staff("admin", None).await;
    let company = text(&admin.get(&format!("/v1/cinemas/{}", show.cinema)).await.ok(200), "company_id");
    let manager = roles::new_member(world, &admin, "eu", json!({"role": "manager", "company_id": company}))
        .await
        .client;
    let (id, key) =
        new_key(&manager, json!({"role": "reader", "company_id": company, "cinema_id": show.cinema})).await;
    let order = format!("/v1/reservations/{}", text(&paid, "id"));
    let paths = [order.as_str(), "/v1/payments", "/v1/events"];

    step("the key reads from a region, from all regions and from global, but gets no ticket");
    let clients: Vec<Client> = world.run().gateways.values().map(|url| key.at(url)).collect();
    for client in &clients {
        for path in paths {
            client.get(path).await.ok(200);
        }
    }
    key.get(&format!("/v1/tickets/{}", text(&list(&paid, "tickets")[0], "id")))
        .await
        .problem(404, "not-found");

    step("it is revoked at every gateway");
    assert_eq!(manager.request(Method::DELETE, &format!("/v1/auth/api-keys/{id}")).await.code(), 204);
    for client in &clients {
        for path in paths {
            let is_refused = async || (client.get(path).await.code() == 401).then_some(());
            wait_until("the key to be refused", Duration::from_secs(10), is_refused).await;
        }
    }
}
