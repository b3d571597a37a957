//! What a session for one order can reach, and how much one network can hold.

use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::BoxOffice;

#[tokio::test(flavor = "multi_thread")]
async fn a_session_for_one_order_reaches_nothing_else_of_its_account() {
    let office = BoxOffice::open().await;
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    let guest = office.sign_in("customer");
    let (corrected, other) = (guest.buy(&["A1"]).await, guest.buy(&["A2"]).await);
    let id = corrected.rsplit('/').next().unwrap();
    let session = guest.for_one_order(id);
    assert_eq!(session.get("/v1/reservations").await.column("id"), [id]);
    assert_eq!(session.get("/v1/payments").await.code(), "forbidden");
    assert_eq!(session.reserve("1", &["B1"]).await.code(), "forbidden");
    let exchange = json!({"seats": [{"seat": "B1"}]});
    assert_eq!(
        session.send("POST", &format!("{corrected}/exchange"), "2", exchange).await.code(),
        "forbidden"
    );
    for (path, status) in [(other, 404), (corrected.clone(), 200)] {
        let order = guest.get(&path).await.body;
        let payment = format!("/v1/payments/{}", order["payments"][0].as_str().unwrap());
        let ticket = format!("/v1/tickets/{}", order["tickets"][0]["id"].as_str().unwrap());
        let lists = [
            format!("{path}/payments"),
            format!("{path}/lines"),
            format!("{path}/receipts"),
            format!("{payment}/refunds"),
        ];
        for part in [&path, &payment, &ticket].into_iter().chain(&lists) {
            assert_eq!(session.get(part).await.status, status, "{part}");
        }
        assert_eq!(session.send("POST", &format!("{path}/cancel"), &path, json!({})).await.status, status);
    }
    stop.cancel();
    projector.await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn the_networks_of_one_household_share_half_of_the_hall() {
    let office = BoxOffice::open().await;
    for (address, seats, code) in [
        ("2001:db8:0:1::1", ["A1", "A2"], ""),
        ("2001:db8:0:2::1", ["A3", "A4"], ""),
        ("2001:db8:0:ff::1", ["B1", "B2"], "hold-limit"),
        ("2001:db8:0:100::1", ["B1", "B2"], ""),
    ] {
        assert_eq!(
            office.sign_in_from(address, "customer").reserve("1", &seats).await.code(),
            code,
            "{address}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cancellation_with_huge_names_or_lists_gets_a_short_refusal() {
    let office = BoxOffice::open().await;
    let guest = office.sign_in("customer");
    let path = format!("{}/cancel", guest.buy(&["A1"]).await);
    let long = "x".repeat(1_000_000);
    for body in [json!({"seats": [long]}), json!({"seats": vec![""; 349_000]}), json!({ &long: 1 })] {
        let refused = guest.send("POST", &path, "1", body).await;
        assert_eq!((refused.status.as_u16(), refused.code()), (422, "invalid-request"));
        assert!(refused.body.to_string().len() < 1_000);
    }
}
