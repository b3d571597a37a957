//! Reservations that are paid at the counter.

use domain::{ChangeShow, CommandRequest, PayAtCounter, ShowCommand, Terms};
use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::runtime::providers::stripe::Stripe;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::{Answer, FakeGlobal, TestRegion, wait_until};

async fn keep(caller: &Caller<'_>, held: &Answer) -> Answer {
    caller.send("POST", &format!("/v1/reservations/{}/pay-at-counter", held.id()), "1", json!({})).await
}

#[tokio::test(flavor = "multi_thread")]
async fn customers_need_the_offer_and_a_confirmed_address_and_staff_find_them() {
    let (global, stop) = (FakeGlobal::start().await, CancellationToken::new());
    let office = BoxOffice::open_with(Some(&global)).await;
    office.region.project(&stop);
    let [ann, staff, partner] = ["customer", "employee", "partner"].map(|role| office.sign_in(role));
    global.add_customer(ann.account, "Ann Example", "ann@example.org");
    let held = ann.reserve("1", &["A1", "A2"]).await;
    assert_eq!(keep(&ann, &held).await.code(), "counter-not-offered");

    let pay_at_counter = Some(PayAtCounter { online: true, release_min: 45, quota_percent: 25 });
    let terms = Some(Terms { pay_at_counter, ..Terms::default() }.stored());
    let command = ShowCommand::ChangeShow(ChangeShow { terms, ..ChangeShow::default() });
    let request = CommandRequest::new(command);
    office.region.app.engine.leaders.execute(office.show, request).await.unwrap();
    assert_eq!(keep(&ann, &held).await.code(), "email-not-confirmed");
    assert_eq!(keep(&office.sign_in("customer"), &held).await.status, 404);
    assert_eq!(
        keep(&partner, &partner.reserve_for_guest("B4", None).await).await.code(),
        "counter-not-offered"
    );
    global.confirm_addresses();
    let kept = keep(&ann, &held).await.body;
    let secs =
        |time: &serde_json::Value| time.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second();
    assert_eq!(secs(&kept["show"]["starts_at"]) - secs(&kept["pay_by_local"]), 45 * 60);
    assert_eq!(keep(&ann, &held).await.body["expires_at"], kept["expires_at"]);

    let called = staff.reserve_for_guest("B1", None).await;
    let refused = keep(&staff, &called).await;
    assert_eq!((refused.code(), &refused.body["left"]), ("counter-quota-reached", &json!(0)));
    let show = format!("/v1/shows/{}", office.show);
    assert_eq!(
        office.region.write("PATCH", &show, json!({"counter_quota": 5001})).await.fields(),
        ["counter_quota"]
    );
    assert_eq!(
        office.region.write("PATCH", &show, json!({"counter_quota": 3})).await.body["counter_quota"],
        3
    );
    assert_eq!(keep(&staff, &called).await.body["pay_at_counter"], true);

    wait_until("the read models", async || !office.region.app.projection_queue.is_behind()).await;
    for q in [&json!("example ann"), &kept["reference"]] {
        let found = staff.send("POST", "/v1/reservations/search", "1", json!({ "q": q })).await;
        assert_eq!(found.column("id"), [held.id()]);
        assert_eq!(found.body["items"][0]["pay_by_local"], kept["pay_by_local"]);
    }
    let order = format!("/v1/reservations/{}", held.id());
    staff.send("POST", &format!("{order}/payments"), "2", json!({"method": "cash"})).await;
    assert_eq!(ann.get(&order).await.body["status"], "paid");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cinema_without_online_payment_offers_the_counter_without_terms() {
    let other = json!({ "secret_key": "sk_test_north", "cinemas": [domain::testing::facts().cinema] });
    let config = json!({ "api_url": "http://127.0.0.1:1", "accounts": { "north": other } });
    let stripe = Stripe::new(&serde_json::from_value(config).unwrap()).unwrap();
    let global = FakeGlobal::start().await;
    let region = TestRegion::start_with(Some(&global), Box::new(stripe)).await;
    let show = engine::testing::show_with(&region.app.engine, |_| {}).await;
    let office = BoxOffice { region, provider: Default::default(), show };
    let ann = office.sign_in("customer");
    global.add_customer(ann.account, "Ann Example", "ann@example.org");
    let held = ann.reserve("1", &["A1"]).await;
    let options = ann.get(&format!("/v1/reservations/{}/payment-options", held.id())).await;
    assert_eq!(options.body["counter_only"], true);
    assert_eq!(keep(&ann, &held).await.code(), "email-not-confirmed");
    global.confirm_addresses();
    assert_eq!(keep(&ann, &held).await.body["pay_at_counter"], true);
}
