//! A shift during which another region takes the show over, and the reports and the payout that follow.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{list, text};
use crate::fixtures;
use crate::world::{World, step, wait_until};

const DEADLINE: Duration = Duration::from_secs(60);

fn minor(money: &Value) -> i64 {
    money["amount"].as_i64().unwrap()
}

pub async fn walk(world: Arc<World>) {
    let show = fixtures::new_show(&world, "eu", 2, 10).await;
    let cinema = format!("/v1/cinemas/{}", show.cinema);
    let (manager, customer) = (world.staff("manager", Some("eu")).await, world.customer("eu").await.client);
    let cashier = world.staff("employee", Some("eu")).await.at(world.gateway("us").base());
    manager.request(Method::PUT, &format!("{cinema}/till")).json(json!({"cash": "shifts"})).await.ok(200);
    let shift = cashier.post(&format!("{cinema}/shifts"), json!({"opening_float": 5000})).await.json();

    step("cash counts for the shift, whichever region leads the show");
    let (_, card) = fixtures::buy(&customer, &show.id, &["A1"]).await;
    let operator = world.staff("operator", None).await;
    let other = if fixtures::owner(&world, &show.id).await == "us" { "ap" } else { "us" };
    operator.post_once(&format!("/v1/shows/{}/moves", show.id), json!({"to": other})).await.ok(202);
    let held = text(&fixtures::reserve(&customer, &show.id, &["B1"]).await, "id");
    let cash = cashier
        .post_once(&format!("/v1/reservations/{held}/payments"), json!({"method": "cash"}))
        .await
        .ok(201);
    let period = format!("from={}&to={}", &fixtures::in_hours(-48)[..10], &fixtures::in_hours(48)[..10]);
    wait_until("both sales in the home region's report", DEADLINE, async || {
        let sales = manager.get(&format!("{cinema}/reports/sales?{period}")).await.ok(200);
        let gross: i64 = list(&sales, "items").iter().map(|row| minor(&row["gross"])).sum();
        (gross == minor(&card["amount"]) + minor(&cash["amount"])).then_some(())
    })
    .await;
    let closed = cashier
        .post(&format!("/v1/shifts/{}/close", text(&shift, "id")), json!({"counted": 5000}))
        .await
        .ok(200);
    assert_eq!(minor(&closed["difference"]), -minor(&cash["amount"]), "{closed}");

    step("the card payment is in exactly one payout");
    let provider = world.provider().expect("the test provider runs");
    for _ in 0..2 {
        assert_eq!(provider.post("/v1/payouts", json!({})).await.code(), 200);
    }
    let admin = world.staff("admin", None).await.at(world.gateway("eu").base());
    let mut lines = wait_until("the import of the payout", DEADLINE, async || {
        let response = admin.get(&format!("/v1/payout-lines?{period}")).await;
        (response.code() != 503).then(|| list(&response.ok(200), "items"))
    })
    .await;
    lines.retain(|line| line["payment_id"] == card["id"]);
    assert_eq!(lines.len(), 1, "{lines:?}");
    assert_eq!(lines[0]["matched"], true);
    assert_eq!(minor(&lines[0]["fee"]), minor(&card["amount"]) / 50);
}
