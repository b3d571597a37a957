//! An enrolled till and its cashier.

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, Request, text};
use crate::counter_away::succeed;
use crate::roles::new_member;
use crate::world::World;

const PIN: &str = "739184";

pub struct Till {
    /// At the gateway of `us`. It has a token after [`Self::sign_in`].
    pub client: Client,
    /// The path.
    pub cinema: String,
    pub cashier: String,
    secret: String,
}

pub async fn post(client: &Client, path: &str, body: Value) -> Value {
    succeed(client.post_once(path, body)).await.json()
}

pub async fn put(client: &Client, path: &str, body: Value) {
    succeed(client.request(Method::PUT, path).json(body)).await;
}

impl Till {
    pub async fn enrol(world: &World, admin: &Client, cinema_id: &str) -> Self {
        let (client, cinema) = (world.gateway("us"), format!("/v1/cinemas/{cinema_id}"));
        let company = text(&succeed(admin.get(&cinema)).await.json(), "company_id");
        let grant = json!({"role": "employee", "company_id": company, "cinema_id": cinema_id});
        let cashier = new_member(world, admin, "eu", grant).await;
        put(&cashier.client, &format!("{cinema}/pin"), json!({"pin": PIN})).await;
        let device = post(
            admin,
            &format!("{cinema}/devices"),
            json!({"name": world.unique_name("Till "), "job": "till"}),
        )
        .await;
        // Other regions know the code only after a moment.
        let enrolled =
            succeed(world.gateway("eu").post("/v1/devices/enrol", json!({"code": device["code"]})))
                .await
                .json();
        Self { client, cinema, cashier: cashier.id, secret: text(&enrolled, "secret") }
    }

    pub async fn sign_in(&mut self) {
        let body = json!({"secret": self.secret, "cashier": self.cashier, "pin": PIN});
        let session =
            succeed(self.client.post(&format!("{}/device/sign-in", self.cinema), body)).await.json();
        self.client = self.client.with_token(&text(&session, "access_token"));
    }

    /// The basket's id, and the request that sells it.
    pub async fn quote(&self, order: &Value) -> (String, Request) {
        let quote =
            succeed(self.client.post(&format!("{}/baskets/quote", self.cinema), order.clone())).await.json();
        let id = text(&quote, "basket_id");
        let sale =
            self.client.request(Method::PUT, &format!("{}/baskets/{id}", self.cinema)).json(order.clone());
        (id, sale)
    }

    /// Always with a double tap.
    pub async fn sell(&self, order: &Value) -> Value {
        let (_, sale) = self.quote(order).await;
        let (first, second) = tokio::join!(succeed(sale.clone()), succeed(sale));
        let basket = first.json();
        assert_eq!((&basket["status"], &basket["number"]), (&json!("sold"), &second.json()["number"]));
        basket
    }
}
