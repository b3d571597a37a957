//! The handlers of reservations, in one region with a real Postgres.

use serde_json::json;

use crate::testing::box_office::{BoxOffice, named};

#[tokio::test(flavor = "multi_thread")]
async fn seats_are_reserved_once_for_each_caller_and_key() {
    let office = BoxOffice::open().await;
    let (ann, bob) = (office.sign_in("customer"), office.sign_in("customer"));
    let held = ann.reserve("1", &["A1", "A2"]).await;
    assert_eq!(held.status, 201, "{}", held.body);
    assert_eq!(held.headers["location"], format!("/v1/reservations/{}", held.id()).as_str());
    assert_eq!(
        (&held.body["status"], &held.body["total"]),
        (&json!("reserved"), &json!({ "amount": 2000, "currency": "EUR" }))
    );

    let again = ann.reserve("1", &["A1", "A2"]).await;
    assert_eq!((again.status.as_u16(), again.id()), (201, held.id()));
    assert!(again.is_replayed() && !held.is_replayed());
    let other_body = ann.reserve("1", &["A3"]).await;
    assert_eq!((other_body.status.as_u16(), other_body.code()), (422, "idempotency-key-reused"));
    // Another caller's key with the same text is another key.
    let taken = bob.reserve("1", &["A2", "A3"]).await;
    assert_eq!((taken.status.as_u16(), taken.code()), (409, "seats-unavailable"));
    assert_eq!(taken.body["seats"], json!(["A2"]));
    assert!(bob.reserve("1", &["A2", "A3"]).await.is_replayed(), "a repeated request gets the same refusal");
    assert_eq!(bob.reserve("2", &["A3"]).await.status, 201, "a refused reservation takes none of its seats");
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_reservations_are_rejected() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let path = format!("/v1/shows/{}/reservations", office.show);
    for (body, code) in [
        (named(&[]), "invalid-request"),
        (named(&["Z9"]), "unknown-seat"),
        (named(&["A1", "A1"]), "duplicate-seat"),
        (json!({ "best": { "count": 0 } }), "invalid-request"),
        (json!({ "seats": [{ "seat": "A1", "category": "dog" }] }), "unknown-category"),
    ] {
        let answer = customer.send("POST", &path, &body.to_string(), body.clone()).await;
        assert_eq!((answer.status.as_u16(), answer.code()), (422, code), "{body}");
    }
    let best = json!({ "best": { "count": 9 } });
    assert_eq!(customer.send("POST", &path, "9", best).await.body["free"], 8);
    assert_eq!(office.region.send("POST", &path, &[], Some(named(&["A1"]))).await.status, 401);
    let no_key = customer.send("POST", &path, "", named(&["A1"])).await;
    assert_eq!((no_key.status.as_u16(), no_key.code()), (400, "idempotency-key-invalid"));
    let elsewhere = format!("/v1/shows/{}/reservations", common::ShowId::new(&crate::testing::region("us")));
    let outside = customer.send("POST", &elsewhere, "1", named(&["A1"])).await;
    assert_eq!((outside.status.as_u16(), outside.code()), (403, "forbidden"), "the role is limited to eu");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unpaid_reservation_can_be_changed_and_canceled_by_its_customer() {
    let office = BoxOffice::open().await;
    let (ann, bob) = (office.sign_in("customer"), office.sign_in("customer"));
    let held = ann.reserve("1", &["A1", "A2"]).await;
    let path = format!("/v1/reservations/{}", held.id());
    assert_eq!(bob.get(&path).await.status, 404, "other customers do not learn that it exists");
    assert_eq!(office.sign_in("employee").get(&path).await.status, 200);

    assert_eq!(bob.send("PATCH", &path, "2", named(&["A3"])).await.status, 404);
    let changed = ann.send("PATCH", &path, "2", named(&["A2", "A3"])).await;
    assert_eq!((changed.status.as_u16(), &changed.body["expires_at"]), (200, &held.body["expires_at"]));
    assert_eq!(bob.reserve("3", &["A1"]).await.status, 201, "A1 is free again");

    let canceled = ann.send("POST", &format!("{path}/cancel"), "4", json!({})).await;
    assert_eq!((canceled.status.as_u16(), &canceled.body["status"]), (200, &json!("canceled")));
    assert_eq!(canceled.body["refund"], json!(null), "nothing was paid");
    assert_eq!(bob.reserve("5", &["A2", "A3"]).await.status, 201, "its seats are free");
    let late = ann.pay("6", held.id(), "tok_ok").await;
    assert_eq!((late.status.as_u16(), office.provider.totals()), (409, (0, 0)));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_business_day_has_no_seats_to_sell_or_admit() {
    let office = crate::testing::box_office::BoxOffice::open().await;
    let (app, now, staff) = (&office.region.app, common::clock::now(), office.sign_in("employee"));
    let cinema = common::CinemaId::new(app.region());
    let day = cinema.day(now.to_zoned(jiff::tz::TimeZone::UTC).date());
    let facts = domain::legacy::day_facts(day, app.region().clone(), cinema, "EUR".parse().unwrap(), now);
    let first = domain::CommandRecord::new(now, vec![domain::Event::Created(Box::new(facts))]);
    engine::testing::owned_by(&app.engine, day, "eu", 1);
    app.engine.leaders.create(day, first).await.unwrap();

    for route in ["", "/seats", "/seats/events", "/best-seats?count=1"] {
        assert_eq!(staff.get(&format!("/v1/shows/{day}{route}")).await.status, 404, "{route}");
    }
    let canceled = staff.send("POST", &format!("/v1/shows/{day}/cancel"), "c", json!({"reason": "No"})).await;
    assert_eq!(canceled.status, 404);
    assert_eq!(staff.get(&format!("/v1/shows/{day}/door-list")).await.body["items"], json!([]));
    for (route, body) in [
        ("reservations", json!({"seats": [{"seat": "A1"}]})),
        ("reservations", json!({"seats": [{"seat": "A1"}], "contact_name": "Ann"})),
        ("check-ins", json!({"ticket": "4006381", "nonce": "1"})),
    ] {
        let refused = staff.send("POST", &format!("/v1/shows/{day}/{route}"), "k", body).await;
        assert_eq!(refused.body["reason"], "items-only", "{route}: {}", refused.body);
    }
}
