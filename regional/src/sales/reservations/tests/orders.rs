//! Fees, food and receipts, in one region with a real Postgres.

use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::BoxOffice;
use crate::testing::wait_until;

async fn open() -> BoxOffice {
    let mut terms = domain::testing::terms();
    terms.categories[0].code = "adult".into();
    BoxOffice::open_changed(|facts| facts.terms = terms.stored()).await
}

fn item(code: &str, quantity: u32) -> Value {
    json!({"code": code, "quantity": quantity})
}

#[tokio::test(flavor = "multi_thread")]
async fn an_order_with_food_is_charged_handed_out_and_credited() {
    let office = open().await;
    let stop = CancellationToken::new();
    office.region.project(&stop);
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let reservations = format!("/v1/shows/{}/reservations", office.show);
    let order = json!({"seats": [{"seat": "A1"}], "items": [item("popcorn", 1)]});
    let held = ann.send("POST", &reservations, "1", order.clone()).await;
    assert_eq!(held.body["total"]["amount"], 1_000 + 550 + 50 + 90, "{}", held.body);
    let path = |rest: &str| format!("/v1/reservations/{}/{rest}", held.id());
    for items in [vec![item("caviar", 1)], vec![item("cola", 0)], vec![item("cola", 1); 2]] {
        assert_eq!(ann.send("PUT", &path("items"), "2", json!({"items": items})).await.status, 422);
    }
    let changed = ann.send("PUT", &path("items"), "2", json!({"items": [item("cola", 2)]})).await;
    assert_eq!(changed.body["total"]["amount"], 1_920);
    assert_eq!(ann.send("POST", &reservations, "1", order).await.body["breakdown"], held.body["breakdown"]);
    assert_eq!(ann.get(&path("receipts")).await.body["items"], json!([]));
    assert_eq!(ann.pay("3", held.id(), "tok_ok").await.body["amount"]["amount"], 1_920);

    for (caller, key, status) in
        [(&ann, "4", 403), (&staff, "4", 200), (&staff, "4", 200), (&staff, "5", 409)]
    {
        assert_eq!(caller.send("POST", &path("handout"), key, json!({})).await.status.as_u16(), status);
    }
    let canceled = staff.send("POST", &path("cancel"), "6", json!({})).await.body;
    assert_eq!(canceled["quote"]["refund"]["amount"], 1_140, "{canceled}");

    assert_eq!(office.sign_in("customer").get(&path("receipts")).await.status, 404);
    let receipts = ann.get(&path("receipts")).await.body;
    let summary = |r: &Value| json!([r["number"], r["kind"], r["total"]["amount"], r["seller"]["tax_id"]]);
    assert_eq!(summary(&receipts["items"][0]), json!([1, "sale", 1_920, "DE123456789"]));
    assert_eq!(summary(&receipts["items"][1]), json!([2, "cancellation", -1_140, "DE123456789"]));

    let client = office.region.app.pool.get().await.unwrap();
    let select = "SELECT ARRAY[sum(quantity), sum(gross), sum(net), sum(tax)]::bigint[] FROM receipt_lines
                   WHERE issued_at BETWEEN reserved_at AND changed_at HAVING max(number) = 2";
    let sums = async || client.query_opt(select, &[]).await.unwrap().map(|row| row.get::<_, Vec<i64>>(0));
    wait_until("the credit note is projected", async || sums().await.is_some()).await;
    assert_eq!(sums().await, Some(vec![2, 780, 655, 125]), "the cola remains");
    let listed = ann.get("/v1/reservations").await.body;
    for field in ["total", "breakdown", "items_handed_out_at"] {
        assert!(
            !canceled[field].is_null() && listed["items"][0][field] == canceled[field],
            "{field}: {listed}"
        );
    }
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_category_has_a_maximum_and_a_proof_for_the_door() {
    let office = open().await;
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    assert_eq!(ann.reserve("1", &["A1", "A2"]).await.code(), "category-limit");
    let order = ann.get(&ann.buy(&["A1"]).await).await.body;
    let ticket = ann.get(&format!("/v1/tickets/{}", order["tickets"][0]["id"].as_str().unwrap())).await.body;
    assert_eq!(ticket["proof"], "Proof of age");
    let scan = json!({"ticket": ticket["token"], "nonce": "1"});
    let scanned = staff.send("POST", &format!("/v1/shows/{}/check-ins", office.show), "2", scan).await;
    assert_eq!(scanned.body["proof"], "Proof of age");
}
