use serde_json::json;

use crate::testing::box_office::BoxOffice;

#[tokio::test(flavor = "multi_thread")]
async fn only_its_owner_gets_the_ticket_of_a_paid_order_with_the_seats_that_remain() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let order = customer.buy(&["A1", "A2", "B1"]).await;
    let path = format!("{order}/ticket");
    assert_eq!(customer.get(&path).await.body["row"], json!(null));
    customer.send("POST", &format!("{order}/cancel"), "c", json!({"seats": ["B1"]})).await;
    let ticket = customer.get(&path).await.body;
    assert_eq!(json!([ticket["row"], ticket["numbers"]]), json!(["A", ["1", "2"]]));
    for wallet in ["pkpass", "google"] {
        assert_eq!(customer.get(&format!("{path}?format={wallet}")).await.status, 404, "it is not set up");
    }
    assert_eq!(office.sign_in("customer").get(&format!("{path}?format=pdf")).await.status, 404);
    let unpaid = format!("/v1/reservations/{}/ticket", customer.reserve("h", &["B3", "B4"]).await.id());
    assert_eq!(customer.get(&unpaid).await.code(), "wrong-state");
}
