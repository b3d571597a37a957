//! The tables of a cinema and of posters must hold the latest records of their journals.

use common::{CinemaId, MovieId, RecordsId, ShiftId, UserId};
use domain::records::Record;
use regional::runtime::journals;
use regional::testing::region;
use serde_json::{Value, json};

use super::*;

async fn put(test: &TestRegion, journal: RecordsId, kind: &str, key: String, value: Value) {
    let revision = journals::catch_up(&test.app, journal).await.unwrap();
    let records = vec![Record { kind: kind.into(), key, value }];
    journals::store(&test.app, journal, revision, records, Vec::new()).await.unwrap();
    journals::catch_up(&test.app, journal).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn rows_are_compared_with_the_latest_records() {
    let test = TestRegion::start(None).await;
    let cinema = json!({"name": "Rex", "address": "1 Main Street", "latitude": 48.123_456_789_012_34, "longitude": 2.0,
                        "time_zone": "Europe/Paris", "currency": "EUR"});
    let cinema: CinemaId = test.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    let hall = json!({"name": "1", "grid": {"rows": 2, "seats": 3}});
    let hall = test.write("POST", &format!("/v1/cinemas/{cinema}/halls"), hall).await;
    assert_eq!(hall.status, 201, "{}", hall.body);
    let card = test
        .write(
            "PUT",
            &format!("/v1/cinemas/{cinema}/price-card"),
            json!({"currency": "EUR", "rules": [], "terms": {"ticket_tax_ppm": 70_000}}),
        )
        .await;
    assert_eq!(card.status, 200, "{}", card.body);
    let (journal, posters) = (cinema.records(), RecordsId::posters(&region("eu")));
    let (id, cashier, movie) = (ShiftId::new(&region("eu")), UserId::new(), MovieId::new());
    let shift = |counted: i64| {
        json!({"id": id, "cashier": cashier, "currency": "EUR", "opening_float": 5, "opened_at": "2027-03-01T12:00:00Z",
               "closing": {"at": "2027-03-01T13:00:00.5Z", "by": cashier, "expected": 7, "counted": counted, "rounding": 0}})
    };
    put(&test, journal, "shift", id.to_string(), shift(7)).await;
    put(&test, journal, "till", cinema.to_string(), json!({"cash": "on"})).await;
    let totals = json!({"cash_sales": 2, "cash_refunds": 0, "owed_cash_handed_out": 0, "terminal_sales": 0,
                        "terminal_refunds": 0, "sales_without_tickets": 0, "gift_card_sales": 0, "cancellations": 0});
    put(&test, journal, "drawer", id.to_string(), json!({"shift": id, "entries": [], "totals": totals}))
        .await;
    let pin = json!({"user": cashier, "set_at": "2027-03-01T12:00:00Z", "digest": "00", "failures": 3});
    put(&test, journal, "pin", cashier.to_string(), pin).await;
    test.write("POST", &format!("/v1/cinemas/{cinema}/devices"), json!({"name": "1", "job": "till"})).await;
    let poster = json!({"movie_id": movie, "media_type": "image/png", "image": "AAAA"});
    put(&test, posters, "poster", movie.to_string(), poster).await;

    let (store, client) = (store("eu", &test.app.pool), test.app.pool.get().await.unwrap());
    let breaches = async || {
        let report = verify(std::slice::from_ref(&store), |_| ()).await.unwrap();
        assert_eq!(report.regions["eu"].behind, 0);
        report.breaches
    };
    assert_eq!(breaches().await, []);
    for (damaged, damage) in [
        (journal, "UPDATE cinemas SET latitude = 48.1234567"),
        (journal, "UPDATE cinema_companies SET company_id = gen_random_uuid()"),
        (journal, "INSERT INTO cinema_profiles SELECT id, '{\"country\": \"FR\"}' FROM cinemas"),
        (journal, "UPDATE halls SET name = 'other'"),
        (journal, "INSERT INTO hall_settings SELECT id, '{\"retired\": true}' FROM halls"),
        (
            journal,
            "INSERT INTO halls (id, cinema_id, name, version) SELECT gen_random_uuid(), id, '2', 1 FROM cinemas",
        ),
        (journal, "UPDATE hall_layouts SET layout = '{}'"),
        (journal, "UPDATE price_cards SET card = card || '{\"version\": 9}'"),
        (journal, "DELETE FROM tills"),
        (journal, "UPDATE drawers SET drawer = drawer - 'totals'"),
        (journal, "UPDATE devices SET device = device - 'digest'"),
        (journal, "UPDATE pins SET pin = pin - 'failures'"),
        (journal, "UPDATE shifts SET counted = 8"),
        (journal, "UPDATE record_journals SET revision = revision + 1 WHERE revision > 1"),
        (posters, "UPDATE posters SET image = 'x'"),
    ] {
        client.batch_execute(damage).await.unwrap();
        let found: Vec<_> = breaches().await.iter().map(|breach| (breach.journal, breach.rule)).collect();
        assert_eq!(found, [(JournalId::from(damaged), Rule::ReadModel)], "{damage}");
        journals::rewrite(&test.app, damaged).await.unwrap();
    }
    assert_eq!(breaches().await, []);
    put(&test, journal, "shift", id.to_string(), shift(8)).await;
    assert!(breaches().await.iter().any(|breach| breach.rule == Rule::Fold));
}
