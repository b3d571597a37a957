//! The settings for cancellations, channels, cash and tax, through the API.

use super::*;
use crate::testing::box_office::BoxOffice;

fn euros(cents: i64) -> Value {
    json!({"amount": cents, "currency": "EUR"})
}

fn tax(label: &str, ppm: u32) -> Value {
    json!({"label": label, "tax_ppm": ppm})
}

fn tier(secs: i64, percent: u8) -> Value {
    json!({"until_secs_before_start": secs, "percent": percent})
}

/// A card without the settings that version 3 added.
fn plain_card() -> Value {
    json!({"currency": "EUR", "rules": [rule(1_000, json!({}))], "terms": {
        "ticket_tax_ppm": 149_750,
        "categories": [{"code": "guest", "label": "Complimentary"}],
        "fees": [{"code": "web", "label": "Web", "amount": euros(50), "per": "order", "channels": ["online"],
                  "refundable": true, "tax_ppm": 50_000}],
        "items": [{"code": "cola", "label": "Cola", "price": euros(390), "tax_ppm": 149_750}],
    }})
}

fn full_card() -> Value {
    let mut card = plain_card();
    card["tax_changes"] = json!([
        {"first_day": "2099-01-01", "tickets": true, "fees": ["web"], "items": [], "tax_ppm": 90_000},
        {"first_day": "2098-01-01", "tickets": false, "fees": ["web"], "items": ["cola"], "tax_ppm": 70_000},
    ]);
    let (terms, both) = (&mut card["terms"], json!([tax("GST", 50_000), tax("QST", 99_750)]));
    (terms["ticket_taxes"], terms["items"][0]["taxes"]) = (both.clone(), both);
    terms["fees"][0]["taxes"] = json!([tax("GST", 50_000)]);
    terms["categories"][0]["channels"] = json!(["counter"]);
    terms["refund_tiers"] = json!([tier(3_600, 100), {"until_secs_before_start": 0, "percent": 50, "fee_per_ticket": euros(100)}]);
    (terms["cash_rounding"], terms["prices_exclude_tax"]) = (json!(5), json!(false));
    card
}

fn changed(mut card: Value, pointer: &str, value: Value) -> Value {
    *card.pointer_mut(pointer).unwrap() = value;
    card
}

#[tokio::test(flavor = "multi_thread")]
async fn a_client_that_does_not_know_the_settings_keeps_them() {
    let (test, _, path) = open().await;
    let put = async |card: Value| {
        let mut answer = test.write("PUT", &path, card).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.body.as_object_mut().unwrap().remove("version");
        answer.body
    };
    let plain = put(plain_card()).await;
    assert_eq!(plain, changed(plain_card(), "/terms", plain["terms"].clone()));
    assert_eq!(put(full_card()).await, full_card());
    assert_eq!(put(plain_card()).await, full_card());

    // Some clients drop the fields that they do not know, and others send them back.
    for known in [plain_card(), full_card()] {
        put(full_card()).await;
        let known = changed(known, "/terms/ticket_tax_ppm", json!(70_000));
        let saved = put(changed(known, "/terms/items", json!([]))).await;
        let terms = &saved["terms"];
        assert_eq!((&terms["ticket_tax_ppm"], &terms["ticket_taxes"]), (&json!(70_000), &Value::Null));
        assert_eq!(terms["fees"], full_card()["terms"]["fees"]);
        assert_eq!(saved["tax_changes"][1]["items"], json!([]));
    }

    let mut cleared = changed(full_card(), "/tax_changes", json!([]));
    for list in ["ticket_taxes", "categories/0/channels", "fees/0/taxes", "items/0/taxes"] {
        cleared = changed(cleared, &format!("/terms/{list}"), json!([]));
    }
    (cleared["terms"]["refund_tiers"], cleared["terms"]["cash_rounding"]) = (Value::Null, Value::Null);
    assert_eq!(put(cleared).await, plain);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_absent_rate_is_the_sum_of_its_taxes() {
    let (test, _, path) = open().await;
    let mut whole = full_card();
    whole["tax_changes"][0]["taxes"] = json!([tax("A", 40_000), tax("B", 50_000)]);
    let mut card = whole.clone();
    card["terms"].as_object_mut().unwrap().remove("ticket_tax_ppm");
    for rate in ["/terms/fees/0", "/terms/items/0", "/tax_changes/0"] {
        card.pointer_mut(rate).unwrap().as_object_mut().unwrap().remove("tax_ppm");
    }
    whole["version"] = json!(1);
    // The second request has the taxes that are stored already.
    for _ in 0..2 {
        assert_eq!(test.write("PUT", &path, card.clone()).await.body, whole);
    }
    let too_much = changed(card, "/terms/ticket_taxes", json!([tax("A", 1_000_000), tax("B", 1)]));
    assert_eq!(test.write("PUT", &path, too_much).await.fields(), ["terms.ticket_taxes"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invalid_setting_is_rejected_with_its_field() {
    let (test, _, path) = open().await;
    let many = |entry: Value, count: usize| json!(vec![entry; count]);
    for (field, value) in [
        ("terms.refund_tiers", many(tier(0, 100), 11)),
        ("terms.refund_tiers[0].until_secs_before_start", json!(31_536_001)),
        ("terms.refund_tiers[1].until_secs_before_start", json!(-1)),
        ("terms.refund_tiers[1].until_secs_before_start", json!(3_600)),
        ("terms.refund_tiers[0].percent", json!(101)),
        ("terms.refund_tiers[1].fee_per_ticket", euros(-1)),
        ("terms.refund_tiers[1].fee_per_ticket", json!({"amount": 1, "currency": "USD"})),
        ("terms.cash_rounding", json!(0)),
        ("terms.cash_rounding", json!(100_001)),
        ("terms.categories[0].channels", many(json!("online"), 4)),
        ("terms.categories[0].channels[0]", json!("kiosk")),
        ("terms.ticket_taxes", many(tax("GST", 1), 5)),
        ("terms.ticket_taxes", json!([tax("A", 1_000_000), tax("B", 1)])),
        ("terms.ticket_taxes[1].label", json!("GST")),
        ("terms.ticket_tax_ppm", json!(150_000)),
        ("terms.fees[0].taxes[0].label", json!("x".repeat(33))),
        ("terms.items[0].taxes[1].tax_ppm", json!(u32::MAX)),
        ("tax_changes", many(full_card()["tax_changes"][0].clone(), 21)),
        ("tax_changes[0].first_day", json!("2099-02-30")),
        ("tax_changes[0].fees", json!(["cola"])),
        ("tax_changes[1].items", many(json!("cola"), 51)),
        ("tax_changes[1].tax_ppm", json!(1_000_001)),
    ] {
        let pointer = format!("/{}", field.replace(['.', '['], "/").replace(']', ""));
        let refused = test.write("PUT", &path, changed(full_card(), &pointer, value)).await;
        assert_eq!((refused.status.as_u16(), refused.fields()), (422, vec![field]), "{}", refused.body);
    }
    let about_nothing =
        changed(full_card(), "/tax_changes", json!([{"first_day": "2099-01-01", "tax_ppm": 0}]));
    assert_eq!(test.write("PUT", &path, about_nothing).await.fields(), ["tax_changes[0].tickets"]);
}

#[test]
fn the_latest_change_up_to_the_day_sets_each_rate() {
    let mut card = full_card();
    card["version"] = json!(1);
    let card: crate::catalogue::price_cards::PriceCard = serde_json::from_value(card).unwrap();
    for (day, rates, taxes) in [
        ("2097-12-31", [149_750, 50_000, 149_750], [2, 1, 2]),
        ("2098-01-01", [149_750, 70_000, 70_000], [2, 0, 0]),
        ("2099-01-01", [90_000, 90_000, 70_000], [0, 0, 0]),
    ] {
        let terms = card.terms_on(day.parse().unwrap());
        let all = [terms.ticket_rate(), terms.fee_rate(&terms.fees[0]), terms.item_rate(&terms.items[0])];
        assert_eq!((all.map(|rate| rate.ppm), all.map(|rate| rate.parts.len())), (rates, taxes), "{day}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_show_has_its_own_rate_or_that_of_its_business_day() {
    let (test, cinema, path) = open().await;
    let stop = CancellationToken::new();
    test.project(&stop);
    let day = common::clock::now().to_zoned(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(3);
    // After midnight in Berlin, and so on the business day before.
    let night: jiff::Timestamp = format!("{day}T01:00:00Z").parse().unwrap();
    let show = show_with(&test.app.engine, |facts| (facts.cinema, facts.starts_at) = (cinema, night)).await;
    let (show, corrector) = (format!("/v1/shows/{show}"), Corrector::new(test.app.clone()));
    let reaches = async |field: &str, value: i64| {
        wait_until("the card's terms", async || {
            corrector.pass().await.unwrap();
            test.get(&show).await.body["terms"][field] == value
        })
        .await;
    };
    let mut card = card(&[]);
    card["tax_changes"] = json!([{"first_day": day, "tickets": true, "tax_ppm": 90_000}]);
    assert_eq!(test.write("PUT", &path, card.clone()).await.status, 200);
    reaches("ticket_tax_ppm", 70_000).await;
    assert_eq!(
        test.write("PATCH", &show, json!({"starts_at": format!("{day}T12:00:00Z")})).await.status,
        200
    );
    reaches("ticket_tax_ppm", 90_000).await;

    let set = async |rate: Value| test.write("PATCH", &show, json!({"ticket_tax": rate})).await;
    for invalid in [json!({"tax_ppm": 1_000_001}), json!({"taxes": []})] {
        assert_eq!(set(invalid).await.fields(), ["ticket_tax.tax_ppm"]);
    }
    let own = set(json!({"taxes": [tax("VAT", 190_000), tax("Arts", 10_000)]})).await.body;
    assert_eq!(
        (&own["terms"]["ticket_tax_ppm"], &own["terms"]["own_ticket_tax"]),
        (&json!(200_000), &json!(true))
    );
    card["terms"]["cash_rounding"] = json!(5);
    assert_eq!(test.write("PUT", &path, card).await.status, 200);
    reaches("cash_rounding", 5).await;
    assert_eq!(test.get(&show).await.body["terms"]["ticket_taxes"], own["terms"]["ticket_taxes"]);
    let back = set(Value::Null).await.body;
    assert_eq!(
        (&back["terms"]["ticket_tax_ppm"], &back["terms"]["own_ticket_tax"]),
        (&json!(90_000), &Value::Null)
    );
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_order_shows_its_tiers_and_taxes_and_has_only_categories_of_its_channel() {
    let terms = json!({
        "prices_exclude_tax": true,
        "ticket_tax_ppm": 149_750,
        "ticket_taxes": [tax("GST", 50_000), tax("QST", 99_750)],
        "categories": [{"code": "guest", "label": "Complimentary", "channels": ["counter"]}],
        "refund_tiers": [{"until_secs_before_start": 0, "percent": 100, "fee_per_ticket": euros(100)}],
    });
    let office = BoxOffice::open_changed(|facts| {
        facts.prices[0].amount = 1_010;
        facts.prices.push(domain::PriceLine {
            seat_type: SeatType::Standard,
            category: "guest".into(),
            amount: 0,
        });
        facts.terms = serde_json::from_value(terms.clone()).unwrap();
    })
    .await;
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let order = ann.buy(&["A1"]).await;
    let held = format!("/v1/reservations/{}", ann.reserve("hold", &["A2"]).await.id());
    let (reservations, free) = (
        format!("/v1/shows/{}/reservations", office.show),
        json!({"seats": [{"seat": "A3", "category": "guest"}]}),
    );
    for (method, path) in [("POST", &reservations), ("PATCH", &held), ("POST", &format!("{order}/exchange"))]
    {
        let refused = ann.send(method, path, path, free.clone()).await;
        assert_eq!(
            (refused.code(), &refused.body["category"]),
            ("category-not-offered", &json!("guest")),
            "{path}"
        );
    }
    let sold = staff.send("POST", &reservations, "free", free).await.body;
    assert_eq!((&sold["total"], &sold["customer_id"]), (&euros(0), &Value::Null), "{sold}");

    let (view, receipts) = (ann.get(&order).await.body, ann.get(&format!("{order}/receipts")).await.body);
    assert_eq!((&view["total"], &view["refund_tiers"]), (&euros(1_162), &terms["refund_tiers"]));
    let parts = json!([
        {"label": "GST", "tax_ppm": 50_000, "tax": euros(51)},
        {"label": "QST", "tax_ppm": 99_750, "tax": euros(101)},
    ]);
    assert_eq!(view["breakdown"]["taxes"][0]["parts"], parts);
    assert_eq!(receipts["items"][0]["breakdown"]["taxes"][0]["parts"], parts, "{receipts}");
    let canceled = ann.send("POST", &format!("{order}/cancel"), "cancel", json!({})).await.body;
    assert_eq!((&canceled["quote"]["refund"], &canceled["quote"]["fee"]), (&euros(1_062), &euros(100)));

    let later = common::clock::now() + jiff::SignedDuration::from_hours(100);
    assert_eq!(ann.get(&held).await.body["full_refund_until_local"], Value::Null);
    let moved = office
        .region
        .write("PATCH", &format!("/v1/shows/{}", office.show), json!({"starts_at": later}))
        .await;
    assert_eq!(moved.status, 200, "{}", moved.body);
    assert!(ann.get(&held).await.body["full_refund_until_local"].is_string(), "the tiers no longer apply");
}
