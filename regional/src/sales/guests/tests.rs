use common::guests::{MAX_FROM_NETWORK, MAX_WITH_CONTACT};
use engine::testing::wait_until;
use serde_json::json;
use tokio_util::sync::CancellationToken;

use super::outbox;
use crate::testing::box_office::BoxOffice;
use crate::testing::{Answer, TestRegion};

async fn open(test: &TestRegion, email: &str, address: &str) -> Answer {
    let body = json!({"email": email, "name": "Ann Example"});
    test.send("POST", "/v1/auth/guest", &[("x-real-ip", address)], Some(body)).await
}

#[tokio::test]
async fn guests_are_stored_encrypted_and_are_limited() {
    let test = TestRegion::start(None).await;
    let (ann, home) = ("ann@example.org", "203.0.113.1");
    assert_eq!(open(&test, ann, home).await.code(), "global-unavailable");
    test.deliver_month_keys();
    assert_eq!(open(&test, "nobody", home).await.fields(), ["email"]);
    for _ in 0..MAX_WITH_CONTACT {
        assert_eq!(open(&test, ann, home).await.status, 200);
    }
    let db = test.app.db().await.unwrap();
    let waiting = outbox::waiting(&db, 100).await.unwrap();
    for (id, sealed) in &waiting {
        assert!(!String::from_utf8_lossy(sealed).contains(ann));
        let shared = common::guests::shared_key(&test.months, *id).unwrap();
        assert_eq!(outbox::open(&shared, *id, sealed).unwrap().email, ann);
    }

    // Guests count after their delivery too.
    outbox::clear(&db, &waiting.iter().map(|(id, _)| id.0).collect::<Vec<_>>()).await.unwrap();
    outbox::delete_old(&db).await.unwrap();
    assert_eq!(open(&test, "Ann@example.org", home).await.code(), "too-many-attempts");
    assert_eq!(open(&test, "bob@example.org", home).await.status, 200);
    let others = "INSERT INTO guest_outbox (user_id, opened_at, network, contact)
                  SELECT gen_random_uuid(), now(), (SELECT network FROM guest_outbox LIMIT 1), ''
                    FROM generate_series(1, $1::bigint - (SELECT count(*) FROM guest_outbox))";
    db.execute(others, &[&MAX_FROM_NETWORK]).await.unwrap();
    assert_eq!(open(&test, "cem@example.org", home).await.code(), "too-many-attempts");
    assert_eq!(open(&test, ann, "203.0.113.2").await.status, 200, "others cannot lock an address out");

    db.execute("UPDATE guest_outbox SET opened_at = opened_at - interval '61 minutes'", &[]).await.unwrap();
    outbox::delete_old(&db).await.unwrap();
    assert_eq!(outbox::waiting(&db, 100).await.unwrap().len(), 2, "guests wait for as long as it takes");
    assert_eq!(open(&test, ann, home).await.status, 200);
}

#[tokio::test]
async fn an_account_uses_the_orders_of_its_guests_and_of_no_other() {
    let office = BoxOffice::open().await;
    let stop = CancellationToken::new();
    let _projector = office.region.project(&stop);
    let [account, guest, stranger] = ["customer"; 3].map(|role| office.sign_in(role));
    let (order, foreign) = (guest.buy(&["A1"]).await, stranger.buy(&["A2"]).await);
    assert_eq!(account.get(&order).await.status, 404);
    let account = account.with_guest(guest.account);
    let own = account.buy(&["A3"]).await;
    assert_eq!(account.get(&own).await.body["customer_id"], json!(account.account));
    assert_eq!(account.get(&foreign).await.status, 404);

    let read = account.get(&order).await;
    assert_eq!(read.body, guest.get(&order).await.body);
    let payments = account.get(&format!("{order}/payments")).await.body;
    let (ticket, payment) = (&read.body["tickets"][0]["id"], &payments["items"][0]["id"]);
    for (kind, id) in [("tickets", ticket), ("payments", payment)] {
        let path = format!("/v1/{kind}/{}", id.as_str().unwrap());
        assert_eq!(account.get(&path).await.status, 200);
        assert_eq!(stranger.with_guest(account.account).get(&path).await.status, 404);
    }
    for list in ["/v1/reservations", "/v1/payments"] {
        wait_until(list, async || account.get(list).await.column("id").len() == 2).await;
    }
    assert_eq!(account.send("POST", &format!("{order}/cancel"), "c", json!({})).await.status, 200);
    assert_eq!(guest.get(&order).await.body["status"], "canceled");
    stop.cancel();
}
