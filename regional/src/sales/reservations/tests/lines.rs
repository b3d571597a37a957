//! Refunds by line and the cancellation of items, in one region with a real Postgres.

use serde_json::{Value, json};

use crate::testing::box_office::BoxOffice;

#[tokio::test(flavor = "multi_thread")]
async fn staff_refund_a_seat_and_cancel_an_item_and_a_cancellation_returns_the_rest() {
    let office = BoxOffice::open_changed(|facts| facts.terms = domain::testing::terms().stored()).await;
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let cola = |quantity: u32| json!([{"code": "cola", "quantity": quantity}]);
    let order = json!({"seats": [{"seat": "A1"}, {"seat": "A2"}], "items": cola(1)});
    let held = ann.send("POST", &format!("/v1/shows/{}/reservations", office.show), "1", order).await;
    let path = |rest: &str| format!("/v1/reservations/{}/{rest}", held.id());
    assert_eq!(ann.get(&path("lines")).await.body["items"], json!([]));
    let refunds = format!("/v1/payments/{}/refunds", ann.pay("2", held.id(), "tok_ok").await.id());

    for (lines, status) in [
        (json!({"reason": "x", "seats": []}), 422),
        (json!({"reason": "x", "items": []}), 422),
        (json!({"reason": "x", "seats": ["A3"]}), 422),
        (json!({"reason": "x", "items": cola(2)}), 409),
        (json!({"reason": "x", "seats": ["A1"], "amount": 1_051}), 409),
    ] {
        let refused = staff.send("POST", &refunds, &lines.to_string().replace(['"', ' '], ""), lines).await;
        assert_eq!(refused.status.as_u16(), status, "{}", refused.body);
    }
    let for_seat = json!({"reason": "x", "seats": ["A1"]});
    let quoted = staff.send("POST", &format!("{refunds}?dry_run=true"), "3", for_seat.clone()).await;
    assert_eq!(quoted.body["refund"]["amount"], 1_050, "{}", quoted.body);
    assert_eq!(staff.send("POST", &refunds, "3", for_seat).await.body["amount"]["amount"], 1_050);

    let items = json!({"items": cola(1)});
    assert_eq!(ann.send("POST", &path("cancel"), "4", items.clone()).await.status, 403);
    for invalid in [json!({"items": []}), json!({"items": cola(1), "seats": ["A1"]})] {
        assert_eq!(staff.send("POST", &path("cancel"), "4", invalid).await.status, 422);
    }
    for route in ["cancel?dry_run=true", "cancel", "cancel"] {
        let canceled = staff.send("POST", &path(route), "4", items.clone()).await.body;
        assert_eq!(
            (&canceled["status"], &canceled["quote"]["refund"]["amount"]),
            (&json!("paid"), &json!(390))
        );
    }
    assert_eq!(staff.send("POST", &path("handout"), "5", json!({})).await.code(), "wrong-state");
    let receipts = ann.get(&path("receipts")).await.body;
    let tax = &receipts["items"][2]["breakdown"]["taxes"][0];
    let figures = json!([tax["tax_ppm"], tax["gross"]["amount"], tax["tax"]["amount"]]);
    assert_eq!(figures, json!([190_000, -390, -62]), "{receipts}");

    let canceled = ann.send("POST", &path("cancel"), "6", json!({"seats": ["A1"]})).await.body;
    assert_eq!(canceled["quote"]["refund"]["amount"], 0, "{canceled}");
    let lines = ann.get(&path("lines")).await.body;
    let row = |l: &Value| {
        json!([l["code"], l["seat"], l["quantity"], l["returned"]["amount"], l["left"]["amount"]])
    };
    let expected = json!([
        ["adult", "A1", 0, 1_000, 0],
        ["adult", "A2", 1, 0, 1_000],
        ["cola", null, 0, 390, 0],
        ["booking", "A2", 1, 0, 50],
        ["service", null, 1, 0, 90],
        ["booking", null, 1, 50, 0],
    ]);
    assert_eq!(lines["items"].as_array().unwrap().iter().map(row).collect::<Value>(), expected);
    assert_eq!(office.sign_in("customer").get(&path("lines")).await.status, 404);
}
