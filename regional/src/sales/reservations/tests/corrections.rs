//! A paid customer gets another seat, and staff correct a mistyped address.

use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::{BoxOffice, named};
use crate::testing::{FakeGlobal, wait_until};

fn moves(from: &str, to: &str) -> Value {
    json!({"moves": [{"from": from, "to": to}], "reason": "broken seat"})
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_move_a_paid_customer_to_another_seat() {
    let office = BoxOffice::open().await;
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let path = ann.buy(&["A1", "A2"]).await;
    let target = format!("{path}/moves");
    assert_eq!(ann.send("POST", &target, "1", moves("A1", "B1")).await.status, 403);
    let moved = staff.send("POST", &target, "1", moves("A1", "B1")).await;
    assert_eq!(moved.status, 200, "{}", moved.body);
    let column = |name: &str, field: &str| -> Vec<Value> {
        moved.body[name].as_array().unwrap().iter().map(|item| item[field].clone()).collect()
    };
    assert_eq!(column("seats", "seat"), ["B1", "A2"]);
    assert_eq!(column("tickets", "seat"), ["A1", "A2", "B1"]);
    assert_eq!(column("tickets", "status"), ["canceled", "valid", "valid"]);
    assert_eq!(moved.body["total"]["amount"], 2_000);
    assert!(staff.send("POST", &target, "1", moves("A1", "B1")).await.is_replayed());
    // The broken seat is off sale.
    assert_eq!(ann.reserve("2", &["A1"]).await.code(), "seats-unavailable");

    for (key, (body, status, code)) in ["a", "b", "c", "d"].into_iter().zip([
        (moves("A1", "B2"), 422, "unknown-seat"),
        (moves("A2", "B1"), 409, "seats-unavailable"),
        (json!({"moves": [], "reason": "x"}), 422, "invalid-request"),
        (json!({"moves": [{"from": "A2", "to": "B2"}], "reason": " "}), 422, "invalid-request"),
    ]) {
        let refused = staff.send("POST", &target, key, body.clone()).await;
        assert_eq!((refused.status.as_u16(), refused.code()), (status, code), "{body}");
    }
    let unpaid = ann.reserve("3", &["B3"]).await;
    let target = format!("/v1/reservations/{}/moves", unpaid.id());
    assert_eq!(staff.send("POST", &target, "e", moves("B3", "B4")).await.code(), "wrong-state");
}

#[tokio::test(flavor = "multi_thread")]
async fn customers_change_their_own_paid_seats() {
    let office = BoxOffice::open().await;
    let change = |from: &str, to: &str| json!({"moves": [{"from": from, "to": to}]});
    let (ann, bob) = (office.sign_in("customer"), office.sign_in("customer"));
    let target = format!("{}/moves", ann.buy(&["A1"]).await);
    assert_eq!(bob.send("POST", &target, "1", change("A1", "A2")).await.status, 404);
    assert_eq!(office.sign_in("partner").send("POST", &target, "1", change("A1", "A2")).await.status, 404);
    let blocking = json!({"moves": [{"from": "A1", "to": "A2"}], "block_old": true});
    assert_eq!(ann.send("POST", &target, "1", blocking).await.status, 403);

    let moved = ann.send("POST", &target, "2", change("A1", "A2")).await;
    assert_eq!(moved.status, 200, "{}", moved.body);
    assert_eq!(moved.body["seats"][0]["seat"], "A2");
    assert_eq!(moved.body["tickets"][0]["status"], "canceled");
    assert!(ann.send("POST", &target, "2", change("A1", "A2")).await.is_replayed());
    assert_eq!(bob.reserve("2", &["A1"]).await.status, 201);

    // Staff need a reason for the orders of others, and are customers in their own.
    let staff = office.sign_in("employee");
    assert_eq!(staff.send("POST", &target, "1", change("A2", "A3")).await.code(), "invalid-request");
    let own = format!("{}/moves", staff.buy(&["B1"]).await);
    assert_eq!(staff.send("POST", &own, "2", moves("B1", "B2")).await.status, 403);
    assert_eq!(staff.send("POST", &own, "3", change("B1", "B2")).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_corrected_address_gets_the_confirmation_and_is_limited() {
    let global = FakeGlobal::start().await;
    let office = BoxOffice::open_with(Some(&global)).await;
    office.region.deliver_month_keys();
    let stop = CancellationToken::new();
    office.region.project(&stop);
    let client = office.region.app.pool.get().await.unwrap();
    let confirmations = "SELECT count(*) FROM notice_outbox WHERE kind = 'order_confirmed'";
    let sent = async || client.query_one(confirmations, &[]).await.unwrap().get::<_, i64>(0);

    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let path = ann.buy(&["A1"]).await;
    let target = format!("{path}/confirmation");
    let to = |address: &str| json!({"contact_email": address});
    assert_eq!(ann.send("POST", &target, "1", to("ann@example.org")).await.status, 403);
    let corrected = staff.send("POST", &target, "1", to("ann@example.org")).await;
    assert_eq!(
        (corrected.status.as_u16(), &corrected.body["contact_email"]),
        (200, &json!("ann@example.org")),
        "{}",
        corrected.body
    );
    wait_until("a second confirmation", async || sent().await == 2).await;
    assert!(staff.send("POST", &target, "1", to("ann@example.org")).await.is_replayed());
    assert_eq!(staff.send("POST", &target, "2", json!({})).await.status, 200);
    wait_until("a third confirmation", async || sent().await == 3).await;

    for (address, status, code) in [
        ("has-password@example.org", 409, "not-a-guest"),
        ("too-many@example.org", 429, "too-many-messages"),
        ("nobody", 422, "invalid-request"),
    ] {
        let refused = staff.send("POST", &target, address, to(address)).await;
        assert_eq!((refused.status.as_u16(), refused.code()), (status, code), "{address}");
    }
    assert_eq!(staff.get(&path).await.body["contact_email"], "ann@example.org");

    // Staff reserve for somebody without an account, and type the address wrong.
    let mut body = named(&["B1"]);
    body["contact_email"] = json!("adda@example.org");
    let show = format!("/v1/shows/{}/reservations", office.show);
    let held = staff.send("POST", &show, "3", body).await;
    let path = format!("/v1/reservations/{}", held.id());
    let target = format!("{path}/confirmation");
    assert_eq!(staff.send("POST", &target, "4", json!({})).await.code(), "wrong-state", "it is not paid");
    let paid = staff.send("POST", &format!("{path}/payments"), "5", json!({"method": "cash"})).await;
    assert_eq!(paid.status, 201, "{}", paid.body);
    assert_eq!(staff.send("POST", &target, "6", json!({})).await.status, 200);
    assert_eq!(staff.send("POST", &target, "7", to("ada@example.org")).await.status, 200);
    let latest: Vec<_> = global.confirmations().into_iter().rev().take(2).collect();
    let seen: Vec<_> = latest.iter().map(|r| (r.user_id.as_str(), r.address.as_str())).collect();
    assert_eq!(seen, [("", "ada@example.org"), ("", "adda@example.org")]);
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn without_global_no_address_changes() {
    let office = BoxOffice::open().await;
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let path = ann.buy(&["A1"]).await;
    let target = format!("{path}/confirmation");
    let refused = staff.send("POST", &target, "1", json!({})).await;
    assert_eq!((refused.status.as_u16(), refused.code()), (503, "global-unavailable"));
    let refused = staff.send("POST", &target, "2", json!({"contact_email": "ann@example.org"})).await;
    assert_eq!((refused.status.as_u16(), refused.code()), (503, "contact-key-unavailable"));
}
