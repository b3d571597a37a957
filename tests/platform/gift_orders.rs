//! A gift card that is bought online, in two halves between which its region can be lost.

use std::time::Duration;

use serde_json::json;

use crate::client::{Client, list, text, unique_key};
use crate::counter_away::succeed;
use crate::fixtures;
use crate::orders::wait_for_mails;
use crate::world::{World, step, wait_until};

const DEADLINE: Duration = Duration::from_secs(90);
const AMOUNT: i64 = 2500;

/// In a cinema of `eu`, through the gateway of `us`.
pub struct GiftOrder {
    buyer: Client,
    manager: Client,
    cinema: String,
    id: String,
    recipient: String,
}

impl GiftOrder {
    pub async fn begin(world: &World, cinema: &str) -> Self {
        step("orders a gift card, whose payment the provider completes later");
        let buyer = world.customer("us").await.client;
        let manager = world.staff("manager", Some("eu")).await.at(world.gateway("us").base());
        let (cinema, recipient) = (format!("/v1/cinemas/{cinema}"), format!("{}@example.org", unique_key()));
        let gift =
            json!({"amount": AMOUNT, "recipient_email": recipient, "sender_name": "Ann", "message": "Enjoy"});
        let order = succeed(buyer.post_once(&format!("{cinema}/gift-card-orders"), gift)).await.json();
        let (id, card) = (text(&order, "reservation_id"), json!({"method": "card", "token": "tok_late"}));
        let payment = succeed(buyer.post_once(&format!("/v1/reservations/{id}/payments"), card)).await.json();
        assert_eq!(payment["status"], "pending");
        Self { buyer, manager, cinema, id, recipient }
    }

    pub async fn finish(&self, world: &World) {
        step(
            "the gift card is issued and mailed although its buyer never returns, and is in the buyer's data",
        );
        let name = text(&succeed(self.buyer.get(&self.cinema)).await.json(), "name");
        let mails = wait_for_mails(world, &self.recipient, &format!("A gift card for {name}"), 1).await;
        self.wait_for_sales(AMOUNT).await;
        let orders = list(&succeed(self.buyer.get("/v1/me/data")).await.json(), "orders");
        let ([order], [mail]) = (&orders[..], &mails[..]) else { panic!("{orders:?} {mails:?}") };
        let card = &order["gift_card"];
        assert!(
            mail.contains(&text(card, "code")) && mail.contains("Enjoy") && !mail.contains(&self.id),
            "{mail}"
        );
        assert_eq!(card["balance"]["amount"], AMOUNT);

        step("reversing its sale refunds the payment");
        let reverse = format!("/v1/gift-codes/{}/reverse", text(card, "gift_code_id"));
        succeed(self.manager.post(&reverse, json!({}))).await;
        self.wait_for_sales(0).await;
        assert_eq!(fixtures::payments_of(&self.buyer, &self.id).await[0]["status"], "refunded");
    }

    async fn wait_for_sales(&self, expected: i64) {
        let [from, to] = [-48, 48].map(fixtures::in_hours);
        let report = format!("{}/reports/methods?from={}&to={}", self.cinema, &from[..10], &to[..10]);
        wait_until(&format!("gift cards for {expected} in the report"), DEADLINE, async || {
            let rows = list(&succeed(self.manager.get(&report)).await.json(), "items");
            let by_card = rows.iter().filter(|row| row["method"] == "card");
            let sold: i64 = by_card.map(|row| row["gift_cards_sold"]["amount"].as_i64().unwrap()).sum();
            (sold == expected).then_some(())
        })
        .await;
    }
}
