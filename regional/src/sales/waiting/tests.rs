use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::BoxOffice;
use crate::testing::{FakeGlobal, wait_until};

#[tokio::test(flavor = "multi_thread")]
async fn returned_seats_reach_those_who_wait_before_anybody_who_polls() {
    let (global, stop) = (FakeGlobal::start().await, CancellationToken::new());
    let office = BoxOffice::open_with(Some(&global)).await;
    office.region.project(&stop);
    let [ann, erased, bob, buyer, script] = [(); 5].map(|()| office.sign_in("customer"));
    let staff = office.sign_in("employee");
    let show = format!("/v1/shows/{}", office.show);
    let (list, mine) = (format!("{show}/waiting-list"), format!("{show}/waiting-list/me"));
    let wish = |seats: i32| json!({ "seats": seats });
    assert_eq!(ann.send("PUT", &mine, "1", wish(2)).await.body["reason"], "seats-available");
    let held = buyer.reserve("1", &["A1", "A2"]).await;
    let block = json!({"seats": ["A3", "A4", "B1", "B2", "B3", "B4"], "reason": "press"});
    assert!(staff.send("POST", &format!("{show}/blocks"), "1", block).await.status.is_success());

    for seats in [-1, 0, 11] {
        assert_eq!(ann.send("PUT", &mine, "1", wish(seats)).await.fields(), ["seats"]);
    }
    for (place, caller) in (1..).zip([&ann, &erased, &bob]) {
        global.add_customer(caller.account, "Customer", &format!("customer{place}@example.org"));
        assert_eq!(caller.send("PUT", &mine, "1", wish(2)).await.code(), "email-not-confirmed");
        global.confirm_addresses();
        assert_eq!(caller.send("PUT", &mine, "1", wish(2)).await.body["place"], place);
    }
    assert_eq!(script.get(&mine).await.status, 404);
    assert_eq!(script.get(&list).await.status, 403);
    assert_eq!(script.with_guest(bob.account).get(&mine).await.body["place"], 3);

    let own = "/v1/waiting-list-entries";
    wait_until("the third place", async || bob.get(own).await.body["items"][0]["place"] == 3).await;
    assert_eq!(bob.for_one_order(held.id()).get(own).await.status, 403);
    let lists = format!("/v1/cinemas/{}/waiting-lists", held.body["show"]["cinema_id"].as_str().unwrap());
    assert_eq!(staff.get(&lists).await.body["items"][0]["waiting"], json!({"entries": 3, "seats": 6}));
    global.erase_customers();
    for caller in [&ann, &bob] {
        global.add_customer(caller.account, "Customer", "customer@example.org");
    }
    crate::sales::reservations::account_changes::follow_keepers(&office.region.app).await.unwrap();
    assert_eq!(bob.get(&mine).await.body["place"], 2);

    let cancel = |id: &Value| format!("/v1/reservations/{}/cancel", id.as_str().unwrap());
    let polling = async {
        for attempt in 0..30 {
            assert_eq!(script.reserve(&attempt.to_string(), &["A1", "A2"]).await.code(), "seats-unavailable");
        }
    };
    let returning = async {
        buyer.send("POST", &cancel(&held.body["id"]), "2", json!({})).await;
        ann.send("POST", &cancel(&ann.get(&mine).await.body["reservation_id"]), "2", json!({})).await;
    };
    tokio::join!(polling, returning);
    let offer = bob.get(&mine).await.body;
    assert_eq!(offer["status"], "offered");
    assert_eq!(bob.pay("2", offer["reservation_id"].as_str().unwrap(), "tok_ok").await.status, 201);
    let (none, one) = (json!({"entries": 0, "seats": 0}), json!({"entries": 1, "seats": 2}));
    assert_eq!(
        staff.send("PATCH", &list, "2", json!({"paused": true})).await.body,
        json!({"paused": true, "waiting": none, "offered": none, "bought": one, "missed": one})
    );
    wait_until("an empty list", async || staff.get(&lists).await.body["items"] == json!([])).await;
    stop.cancel();
}
