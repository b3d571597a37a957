//! The selection of rules, the routes of price cards, and their effect on existing shows.

mod settings;

use std::collections::BTreeSet;

use common::{CinemaId, ShowId, UserId};
use domain::{PriceRule, SeatType, ShowFormat, select_prices};
use engine::testing::show_with;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::catalogue::shows::Corrector;
use crate::catalogue::shows::view::screening;
use crate::testing::{TestRegion, wait_until};

fn prices(amount: i64) -> Value {
    json!([{"seat_type": "standard", "category": "adult", "amount": amount}])
}

fn rule(amount: i64, mut conditions: Value) -> Value {
    (conditions["name"], conditions["prices"]) = (json!("Rule"), prices(amount));
    conditions
}

fn card(rules: &[Value]) -> Value {
    json!({"currency": "EUR", "rules": rules, "terms": {"ticket_tax_ppm": 70_000}})
}

/// A region with a cinema, and the path of the cinema's card.
async fn open() -> (TestRegion, CinemaId, String) {
    let test = TestRegion::start(None).await;
    let cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
        "time_zone": "Europe/Berlin", "currency": "EUR"});
    let cinema: CinemaId = test.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    (test, cinema, format!("/v1/cinemas/{cinema}/price-card"))
}

#[test]
fn the_first_rule_that_matches_the_business_day_and_the_local_time_applies() {
    let rules = json!([
        rule(1, json!({"formats": ["3d"]})),
        rule(2, json!({"dates": {"first": "2027-12-24", "last": "2027-12-25"}})),
        rule(3, json!({"weekdays": [6], "times": {"from": "22:00", "until": "03:00"}})),
        rule(4, json!({"times": {"from": "10:00", "until": "17:00"}})),
    ]);
    let rules: Vec<PriceRule> = serde_json::from_value(rules).unwrap();
    let amount = |start: &str, format: ShowFormat| {
        let screening = screening(start.parse().unwrap(), "Europe/Berlin", format, &[]);
        select_prices(&rules, screening, &BTreeSet::from([SeatType::Vip])).map(|lines| lines[0].amount)
    };
    assert_eq!(amount("2027-12-24T12:00+01:00", ShowFormat::ThreeD), Some(1));
    for (start, expected) in [
        ("2027-12-24T05:59+01:00", None),
        ("2027-12-24T12:00+01:00", Some(2)),
        ("2027-12-26T01:00+01:00", Some(2)),
        ("2027-12-26T10:00+01:00", Some(4)),
        ("2027-12-26T17:00+01:00", None),
        // Clocks change in the nights after Saturday, 27 March, and Saturday, 30 October.
        ("2027-03-27T01:00+01:00", None),
        ("2027-03-27T21:59+01:00", None),
        ("2027-03-27T22:00+01:00", Some(3)),
        ("2027-03-28T01:59+01:00", Some(3)),
        ("2027-03-28T03:00+02:00", None),
        ("2027-10-31T02:30+02:00", Some(3)),
        ("2027-10-31T02:30+01:00", Some(3)),
    ] {
        assert_eq!(amount(start, ShowFormat::TwoD), expected, "{start}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn only_managers_change_a_card_and_no_change_is_lost_or_unaudited() {
    let (test, _, path) = open().await;
    let empty = test.get(&path).await;
    assert_eq!((&empty.body["version"], &empty.body["rules"]), (&json!(0), &json!([])));
    for token in [test.token(UserId::new(), "employee", "eu"), test.manager("us")] {
        let token = format!("Bearer {token}");
        let refused = test.send("PUT", &path, &[("authorization", &token)], Some(card(&[]))).await;
        assert_eq!(refused.status, 403);
    }
    let put =
        |amount| test.write_if_match("PUT", &path, Some(empty.etag()), card(&[rule(amount, json!({}))]));
    let (first, second) = tokio::join!(put(1), put(2));
    let (amount, saved, refused) = if first.status == 200 { (1, first, second) } else { (2, second, first) };
    assert_eq!((&saved.body["version"], refused.code()), (&json!(1), "precondition-failed"));
    assert_eq!(put(amount).await.body, saved.body, "a repeated request succeeds");
    assert_eq!(test.get(&path).await.body, saved.body);

    let client = test.app.pool.get().await.unwrap();
    let lines = client.query("SELECT 1 FROM audit_outbox WHERE action = 'price_card.update'", &[]).await;
    assert_eq!(lines.unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invalid_card_is_rejected_with_its_field() {
    let (test, _, path) = open().await;
    let when = |conditions: Value| card(&[rule(1, conditions)]);
    let with_terms = |terms: Value| json!({"currency": "EUR", "rules": [], "terms": terms});
    for (body, field) in [
        (json!({"currency": "USD", "rules": [], "terms": {}}), "currency"),
        (with_terms(json!([])), "terms"),
        (with_terms(json!({"ticket_tax_ppm": 1_000_001})), "terms.ticket_tax_ppm"),
        (card(&[json!({"name": "a\u{0}", "prices": prices(1)})]), "rules[0].name"),
        (card(&[json!({"name": "a", "prices": []})]), "rules[0].prices"),
        (card(&[rule(-1, json!({}))]), "rules[0].prices[0].amount"),
        (when(json!({"weekdays": [0]})), "rules[0].weekdays"),
        (when(json!({"times": {"from": "9:00", "until": "12:00"}})), "rules[0].times"),
        (when(json!({"times": {"from": "12:00", "until": "12:00"}})), "rules[0].times"),
        (when(json!({"dates": {"first": "2027-02-01", "last": "2027-02-30"}})), "rules[0].dates"),
        (when(json!({"dates": {"first": "2027-02-02", "last": "2027-02-01"}})), "rules[0].dates"),
    ] {
        let refused = test.write("PUT", &path, body.clone()).await;
        assert_eq!((refused.status.as_u16(), refused.fields()), (422, vec![field]), "{body}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn coming_shows_follow_the_card_except_for_prices_set_by_hand() {
    let (test, cinema, path) = open().await;
    let stop = CancellationToken::new();
    test.project(&stop);
    let day = common::clock::now().to_zoned(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(3);
    let morning: jiff::Timestamp = format!("{day}T09:00:00Z").parse().unwrap();
    let create = |from_card: bool| {
        show_with(&test.app.engine, move |facts| {
            (facts.cinema, facts.starts_at, facts.prices_from_card) = (cinema, morning, from_card);
        })
    };
    let (following, by_hand) = (create(true).await, create(false).await);
    let corrector = Corrector::new(test.app.clone());
    let reaches = async |show: ShowId, amount: i64| {
        wait_until("the card's prices and terms", async || {
            corrector.pass().await.unwrap();
            let view = test.get(&format!("/v1/shows/{show}")).await.body;
            view["prices"][0]["amount"]["amount"] == amount && view["terms"]["ticket_tax_ppm"] == 70_000
        })
        .await;
    };
    let evening = rule(1_500, json!({"times": {"from": "17:00", "until": "06:00"}}));
    assert_eq!(test.write("PUT", &path, card(&[evening, rule(700, json!({}))])).await.status, 200);
    reaches(following, 700).await;
    reaches(by_hand, 1_000).await;

    for (show, change, amount) in [
        (following, json!({"starts_at": format!("{day}T19:00:00Z")}), 1_500),
        (by_hand, json!({"prices_from_card": true}), 700),
    ] {
        let changed = test.write("PATCH", &format!("/v1/shows/{show}"), change).await;
        assert_eq!(changed.status, 200, "{}", changed.body);
        reaches(show, amount).await;
    }
    stop.cancel();
}
