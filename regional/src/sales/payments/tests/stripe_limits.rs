//! Selling under Stripe's rate limits. The stand-in counts the requests of each second. In the short form the test says
//! when a second is over; with `TEST_LONG=1` the machine's clock does too.

use std::time::Duration;

use common::{PaymentId, clock};
use data_encoding::HEXLOWER;
use domain::work::Job;
use domain::{PlanRow, PlanSeat, SeatType};
use engine::testing::{show_with, wait_until};
use futures::future::join_all;
use ring::hmac;
use serde_json::json;

use super::stripe_shop::{CREATE, Order, Shop, VISA};
use crate::runtime::providers::{HOSTED_PAGE, Priority};
use crate::sales::payments::ProviderComparison;
use crate::sales::reconciler::{self, Reconciler};
use crate::testing::Answer;

const PER_SEC: usize = 15;
const READ: &str = "GET checkout/sessions/ID";
const ROWS: &str = "ABCDEFGHJKLMNPQRSTUVWXYZ";
const SEATS_IN_ROW: u16 = 40;

async fn with_large_hall(mut shop: Shop) -> Shop {
    shop.office.show = show_with(&shop.office.region.app.engine, |facts| {
        let seats = || (1..=SEATS_IN_ROW).map(|number| PlanSeat::new(number, SeatType::Standard)).collect();
        facts.rows = ROWS.chars().map(|row| PlanRow::new(row, seats())).collect();
        facts.rules.single_gap_rule = false;
    })
    .await;
    shop
}

async fn limit(shop: &Shop, endpoint: u32, second: Option<usize>) {
    shop.control("limit", json!({ "endpoint": endpoint, "account": 100, "second": second })).await;
}

/// The customer with this number reserves a seat, and must get a page to pay on.
async fn check_out(shop: &Shop, number: usize) -> (Order<'_>, Answer) {
    let (row, seat) = (number / usize::from(SEATS_IN_ROW), number % usize::from(SEATS_IN_ROW) + 1);
    let order = shop.order(&format!("{}{seat}", &ROWS[row..=row])).await;
    let payment = order.pay(HOSTED_PAGE).await;
    assert!(payment.body["action"]["url"].is_string(), "customer {number}: {}", payment.body);
    (order, payment)
}

/// The customer pays and returns, while Stripe sends the webhooks of the session and of its PaymentIntent.
async fn pay(shop: &Shop, (order, payment): &(Order<'_>, Answer)) {
    shop.control("check_out", json!({ "url": payment.body["action"]["url"], "card": VISA })).await;
    let body =
        json!({ "data": { "object": { "metadata": { "marquee_payment": payment.id() } } } }).to_string();
    let (key, now) = (hmac::Key::new(hmac::HMAC_SHA256, b"whsec_main"), clock::now().as_second());
    let signature = HEXLOWER.encode(hmac::sign(&key, format!("{now}.{body}").as_bytes()).as_ref());
    let signature = json!(format!("t={now},v1={signature}"));
    let (first, second, returned) = tokio::join!(
        shop.webhook(&body, &signature),
        shop.webhook(&body, &signature),
        order.refresh(payment.id())
    );
    assert_eq!((first, second, &returned["status"]), (204, 204, &json!("completed")), "{returned}");
}

#[tokio::test(flavor = "multi_thread")]
async fn fifteen_checkouts_a_second_stay_within_the_limits() {
    let Some(shop) = Shop::open().await else { return };
    let shop = with_large_hall(shop).await;
    let mut waiting = Vec::new();
    for second in 0..3 {
        limit(&shop, 25, Some(second)).await;
        let arriving = join_all((0..PER_SEC).map(|number| check_out(&shop, second * PER_SEC + number)));
        let paying = join_all(waiting.iter().map(|customer| pay(&shop, customer)));
        waiting = tokio::join!(arriving, paying).0;
    }
    assert_eq!(shop.state().await["limited"], json!({}));
    // One creation for each checkout, and one read for each purchase.
    assert_eq!((shop.calls(CREATE).await, shop.calls(READ).await), (45, 30));
    assert_eq!(shop.state().await["calls"].as_array().unwrap().len(), 75);

    // With so many processes, this one's second poll must wait for an hour. A customer does not.
    limit(&shop, 25, Some(3)).await;
    let settle = |id: PaymentId| {
        reconciler::settle(&shop.office.region.app, id.journal(), Job::Payment(id), common::clock::now())
    };
    let polls = join_all(waiting.iter().map(|(_, payment)| settle(payment.id().parse().unwrap())));
    let customer = async {
        wait_until("the first poll", async || shop.calls(READ).await > 30).await;
        let (order, payment) = &waiting[0];
        assert_eq!(order.refresh(payment.id()).await["action"]["url"], payment.body["action"]["url"]);
    };
    tokio::select! {
        _ = Priority::Routine { processes: 18_000 }.scope(polls) => panic!("the polls have not waited"),
        () = customer => assert_eq!(shop.calls(READ).await, 32),
    }

    // Above the ceiling, the reason tells the pages to wait, and the seat stays held.
    limit(&shop, 0, Some(4)).await;
    let order = shop.order("Z1").await;
    let refused = order.pay(HOSTED_PAGE).await.body;
    assert_eq!((&refused["status"], &refused["reason"]), (&json!("failed"), &json!("provider_busy")));
    limit(&shop, 25, Some(5)).await;
    assert!(order.pay(HOSTED_PAGE).await.body["action"]["url"].is_string());
    shop.assert_totals(30_000, 0).await;

    if std::env::var_os("TEST_LONG").is_some() {
        Box::pin(sell_for_a_minute_beside_background_work()).await;
    }
}

/// Two regions share the account, with all their background work. Each takes the whole budget for routine reads,
/// because it has no registry that would tell it of the other.
async fn sell_for_a_minute_beside_background_work() {
    let Some(first) = Shop::open().await else { return };
    let shops = [with_large_hall(first.neighbor().await).await, with_large_hall(first).await];
    limit(&shops[0], 25, None).await;
    for Shop { office, .. } in &shops {
        let app = &office.region.app;
        office.region.project(&app.stop);
        tokio::spawn(Reconciler::new(app.clone()).run());
        tokio::spawn(ProviderComparison::new(app.clone()).run());
    }
    let (customers, began) = (60 * PER_SEC, tokio::time::Instant::now());
    let customer = async |number: usize| {
        let shop = &shops[number % 2];
        let arrival =
            Duration::from_secs(1) * u32::try_from(number).unwrap() / u32::try_from(PER_SEC).unwrap();
        tokio::time::sleep_until(began + arrival).await;
        let waiting = check_out(shop, number).await;
        // Long enough for the reconciler to poll the payment.
        tokio::time::sleep(Duration::from_secs(25)).await;
        pay(shop, &waiting).await;
    };
    join_all((0..customers).map(customer)).await;
    shops.iter().for_each(|shop| shop.office.region.app.stop.cancel());
    let (state, reads) = (shops[0].state().await, shops[0].calls(READ).await);
    println!("{customers} purchases in {:?}: {reads} reads, 429 for {}", began.elapsed(), state["limited"]);
    assert!(reads > customers, "the reconcilers have not polled");
    shops[0].assert_totals(1000 * i64::try_from(customers).unwrap(), 0).await;
}
