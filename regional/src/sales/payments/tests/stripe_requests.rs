//! What Stripe is told, when a request is repeated, and what becomes of a refused key.

use common::{Money, PaymentId, UserId, clock};
use engine::testing::show_with;
use jiff::SignedDuration;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use super::stripe_shop::{CONFIRM, CREATE, RETURN_URL, Shop, VISA};
use crate::runtime::providers::stripe::Stripe;
use crate::runtime::providers::{ChargeOptions, HOSTED_PAGE, Payer, Provider, Sale};
use crate::sales::payments::ProviderComparison;

async fn last_session(shop: &Shop) -> Value {
    shop.state().await["sessions"].as_array().unwrap().last().unwrap().clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn checkout_knows_the_booking_its_deadline_and_the_customer() {
    let Some(shop) = Shop::open().await else { return };
    let region = &shop.office.region;
    let order = shop.order("A1").await;
    let reservation = order.customer.get(&format!("/v1/reservations/{}", order.id)).await.body;
    let pay = async |account: UserId, role: &str, id: &str, email: Option<&str>| {
        let (token, key) =
            (format!("Bearer {}", region.token(account, role, "eu")), clock::uuid_v7().to_string());
        let headers =
            [("authorization", &*token), ("idempotency-key", &key), ("accept-language", "tlh, de-AT;q=0.8")];
        let body = json!({ "method": "online", "token": HOSTED_PAGE, "return_url": RETURN_URL, "customer_email": email });
        region.send("POST", &format!("/v1/reservations/{id}/payments"), &headers, Some(body)).await
    };
    let customer = order.customer.account;
    assert_eq!(pay(customer, "customer", &order.id, Some("ada")).await.fields(), ["customer_email"]);
    let payment = pay(customer, "customer", &order.id, Some("ada@example.org")).await;
    assert!(payment.body["action"]["url"].is_string(), "{}", payment.body);

    let (session, reference) = (last_session(&shop).await, reservation["reference"].as_str().unwrap());
    let time = |text: &Value| text.as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
    let deadline = time(&reservation["expires_at"]).to_zoned(TimeZone::get("Europe/Berlin").unwrap());
    let message = session["custom_text"]["submit"]["message"].as_str().unwrap();
    assert!(message.contains(&deadline.strftime("bis %H:%M Uhr").to_string()), "{message}");
    let expires_at = time(&payment.body["created_at"]) + SignedDuration::from_mins(35);
    for (pointer, expected) in [
        ("/customer_email", "ada@example.org"),
        ("/locale", "de"),
        ("/expires_at", &expires_at.as_second().to_string()),
        ("/client_reference_id", reference),
        ("/line_items/0/price_data/product_data/description", &format!("Buchung {reference}")),
        ("/payment_intent_data/description", &format!("{reference}: The Wizard of Oz")),
        ("/payment_intent_data/metadata/marquee_booking", reference),
    ] {
        assert_eq!(session.pointer(pointer).unwrap(), expected, "{pointer}");
    }

    // An address that Stripe refuses does not keep the customer from paying.
    let payment = pay(customer, "customer", &order.id, Some("ada@bücher.example")).await;
    assert!(payment.body["action"]["url"].is_string(), "{}", payment.body);
    assert_eq!(last_session(&shop).await["customer_email"], Value::Null);

    region.deliver_month_keys();
    let employee = shop.office.sign_in("employee");
    let guest = employee.reserve_for_guest("A2", Some("guest@example.org")).await;
    assert_eq!(pay(employee.account, "employee", guest.id(), None).await.status, 201);
    assert_eq!(last_session(&shop).await["customer_email"], "guest@example.org");

    // Another region, and a later time, change no parameter.
    let (show, started_at) = (shop.office.show, clock::now() - SignedDuration::from_mins(2));
    let sale = Sale {
        payment: PaymentId::new(show, started_at, 1),
        amount: Money::new(1000, "EUR".parse().unwrap()),
        cinema: common::CinemaId::new(region.app.region()),
        company: common::CompanyId::FIRST,
        title: "Metropolis".into(),
        booking: reference.into(),
        started_at,
        deadline: (started_at + SignedDuration::from_hours(48)).to_zoned(TimeZone::UTC),
        payer: Payer::default(),
    };
    let options = ChargeOptions { token: HOSTED_PAGE, return_url: Some(RETURN_URL) };
    let first = region.app.provider.prepare(&sale, options).await.unwrap();
    assert_eq!(Stripe::new(&shop.config).unwrap().prepare(&sale, options).await.unwrap(), first);
    let (session, latest) = (last_session(&shop).await, started_at + SignedDuration::from_hours(23));
    assert_eq!(
        (&session["expires_at"], &session["locale"]),
        (&json!(latest.as_second().to_string()), &json!("auto"))
    );
    shop.assert_totals(0, 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn requests_are_repeated_under_their_key_when_the_official_client_would() {
    let Some(shop) = Shop::open().await else { return };
    // The status 0 is a broken connection.
    for (seat, status, advice, faults, requests) in [
        ("A1", 503, Some(true), 1, 2),
        ("A2", 409, None, 1, 2),
        ("A3", 0, None, 1, 2),
        ("A4", 500, Some(false), 1, 1),
        ("B1", 502, None, 3, 3),
    ] {
        for _ in 0..faults {
            shop.fail_with_advice(CREATE, status, true, advice).await;
        }
        let payment = shop.order(seat).await.pay(HOSTED_PAGE).await;
        let expected = if requests > faults { "pending" } else { "failed" };
        assert_eq!(payment.body["status"], expected, "{status}");
        let keys = shop.state().await["keys"].clone();
        assert_eq!(
            keys.as_array().unwrap().iter().filter(|key| *key == payment.id()).count(),
            requests,
            "{status}"
        );
    }
    assert_eq!(shop.state().await["sessions"].as_array().unwrap().len(), 5);

    // The first request has charged, so the refusal of the second must not fail the payment.
    shop.fail_with_advice(CONFIRM, 503, true, Some(true)).await;
    shop.fail_once(CONFIRM, 401, false).await;
    let paid = shop.order("B2").await.pay(VISA).await;
    assert_eq!(paid.body["status"], "completed");
    shop.fail_with_advice("POST refunds", 400, true, Some(true)).await;
    assert_eq!(shop.refund(paid.id(), "1", 100).await.body["status"], "completed");
    shop.assert_totals(1000, 100).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn amounts_with_three_decimals_are_never_rounded() {
    let Some(mut shop) = Shop::open().await else { return };
    shop.office.show = show_with(&shop.office.region.app.engine, |facts| {
        facts.currency = "KWD".parse().unwrap();
        facts.prices.iter_mut().for_each(|line| line.amount = 3_125);
    })
    .await;
    let order = shop.order("A1").await;
    let paid = order.pay(VISA).await;
    assert_eq!(paid.body["status"], "completed");

    shop.control("want_tens", json!({})).await;
    for (seat, token) in [("A2", VISA), ("A3", HOSTED_PAGE)] {
        assert_eq!(shop.order(seat).await.pay(token).await.body["reason"], "amount_not_supported");
    }
    assert_eq!(shop.refund(paid.id(), "1", 1_120).await.body["status"], "completed");
    assert_eq!(shop.refund(paid.id(), "2", 1_125).await.body["status"], "failed");
    let payment = order.read(paid.id()).await;
    assert_eq!(
        (&payment["owed"]["amount"], &payment["reason"]),
        (&json!(1_125), &json!("amount_not_supported"))
    );
    shop.assert_totals(3_125, 1_120).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refused_key_and_unreadable_events_are_counted_and_spare_other_accounts() {
    let Some(mut shop) = Shop::open_as("locked").await else { return };
    let counted = || {
        let text = prometheus::TextEncoder::new().encode_to_string(&prometheus::gather()).unwrap();
        [r#"result="key_refused""#, r#"result="read_forbidden""#, r#"list="events""#].map(|label| {
            let series = format!(r#"{{account="locked",{label}}} "#);
            text.lines().find_map(|line| line.split_once(&series)).unwrap().1.parse::<u32>().unwrap()
        })
    };
    let app = shop.office.region.app.clone();
    let mut comparison = ProviderComparison::new(app.clone());
    let until = clock::now() + SignedDuration::from_hours(1);
    let dispute = json!({ "status": "needs_response", "amount": 1000 });
    let own_show = shop.office.show;
    let cinema = shop.config.accounts["north"].cinemas[0];
    shop.office.show = show_with(&app.engine, |facts| facts.cinema = cinema).await;
    let north = shop.order("A1").await.pay(VISA).await;
    shop.control("dispute", dispute.clone()).await;
    shop.office.show = own_show;
    let own = shop.order("A1").await.pay(VISA).await;
    shop.control("dispute", dispute).await;
    let employee = shop.office.sign_in("employee");
    let dispute_of =
        async |id: &str| employee.get(&format!("/v1/payments/{id}")).await.body["dispute"].clone();
    assert_eq!(counted(), [0, 0, 0]);

    shop.control("refuse", json!({ "key": "sk_test_main", "call": "GET events", "status": 403 })).await;
    comparison.pass(until).await.unwrap();
    assert_eq!(counted(), [0, 1, 1]);
    assert_eq!((dispute_of(own.id()).await, dispute_of(north.id()).await), (Value::Null, json!("open")));
    // What could not be read is compared later.
    shop.control("permit_all", json!({})).await;
    comparison.pass(until).await.unwrap();
    assert_eq!(dispute_of(own.id()).await, "open");

    for (seat, status, refused) in [("A2", 401, 1), ("A3", 403, 2)] {
        shop.control("refuse", json!({ "key": "sk_test_main", "call": "", "status": status })).await;
        assert_eq!(shop.order(seat).await.pay(HOSTED_PAGE).await.body["reason"], "provider_unavailable");
        assert_eq!(counted(), [refused, 1, 1]);
    }
}
