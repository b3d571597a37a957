use common::CinemaId;
use common::HallId;
use serde_json::{Value, json};

use super::*;
use crate::catalogue::halls::layout::Layout;
use crate::testing::{TestRegion, region};

async fn cinema(test: &TestRegion) -> String {
    let body = json!({"name": "Rex", "address": "1 Main Street", "latitude": 48.0, "longitude": 2.0,
                      "time_zone": "Europe/Paris", "currency": "EUR"});
    test.write("POST", "/v1/cinemas", body).await.body["id"].as_str().unwrap().to_owned()
}

async fn hall(test: &TestRegion, body: Value) -> crate::testing::Answer {
    let cinema = cinema(test).await;
    test.write("POST", &format!("/v1/cinemas/{cinema}/halls"), body).await
}

#[tokio::test]
async fn a_hall_is_created_from_rows_or_a_grid() {
    let test = TestRegion::start(None).await;
    let rows = json!([{"row": "A", "seats": [
        {"number": 2, "type": "accessible", "x": 2.5, "y": 0.5}, {"number": 1, "type": "companion"}]},
        {"row": "B", "seats": [{"number": 7}]}]);
    let created = hall(&test, json!({"name": "Studio", "rows": rows})).await;
    assert_eq!(created.status, 201, "{}", created.body);
    let wanted = json!([
        {"row": "A", "seats": [
            {"number": 2, "seat": "A2", "type": "accessible", "x": 2.5, "y": 0.5},
            {"number": 1, "seat": "A1", "type": "companion", "x": 1.0, "y": 1.0}]},
        {"row": "B", "seats": [{"number": 7, "seat": "B7", "type": "standard", "x": 7.0, "y": 2.0}]}]);
    assert_eq!((&created.body["rows"], &created.body["capacity"]), (&wanted, &json!(3)));
    let path = format!("/v1/halls/{}", created.body["id"].as_str().unwrap());
    assert_eq!(created.headers["location"], path.as_str());
    let read = test.get(&path).await;
    assert_eq!((&read.body, read.etag()), (&created.body, created.etag()));
    assert_eq!(test.get_if_none_match(&path, read.etag()).await.status, 304);

    let grid =
        json!({"rows": 12, "seats": 20, "premium_rows": ["F"], "accessible": ["A1"], "companion": ["A2"]});
    let created = hall(&test, json!({"name": "Grand", "grid": grid})).await;
    assert_eq!((created.status.as_u16(), &created.body["capacity"]), (201, &json!(240)));
    assert_eq!(created.body["rows"][5]["seats"][19]["type"], "premium");
    assert_eq!(created.body["rows"][0]["seats"][1]["type"], "companion");
}

#[tokio::test]
async fn rows_and_seats_accept_custom_labels() {
    let test = TestRegion::start(None).await;
    let seats = |numbers: Value| -> Value {
        numbers.as_array().unwrap().iter().map(|number| json!({"number": number})).collect()
    };
    let rows: Value =
        (1..=12).map(|n| json!({"row": n.to_string(), "seats": seats((1..=12).collect())})).collect();
    let created = hall(&test, json!({"name": "Numbers", "rows": rows})).await;
    assert_eq!((created.status.as_u16(), &created.body["capacity"]), (201, &json!(144)), "{}", created.body);
    assert_eq!(created.body["rows"][0]["seats"][10]["seat"], "1-11");
    assert_eq!(created.body["rows"][10]["seats"][0]["seat"], "11-1");

    let rows = json!([
        {"row": "A\u{308}", "seats": seats(json!([0, "1", "12a"]))},
        {"row": " Balcony  A ", "seats": seats(json!([1]))},
    ]);
    let created = hall(&test, json!({"name": "Words", "rows": rows})).await;
    let names = |hall: &Value| -> Vec<Value> {
        let rows = hall["rows"].as_array().unwrap().iter();
        rows.flat_map(|row| row["seats"].as_array().unwrap()).map(|seat| seat["seat"].clone()).collect()
    };
    assert_eq!(names(&created.body), ["Ä0", "Ä1", "Ä12a", "Balcony A-1"], "{}", created.body);
    assert_eq!(created.body["rows"][0]["seats"][1]["number"], 1);
}

#[tokio::test]
async fn a_companion_seat_stands_beside_its_wheelchair_space() {
    let test = TestRegion::start(None).await;
    let kind = |number: i32| match number {
        1 => "accessible",
        3 => "companion",
        _ => "standard",
    };
    // Listed as they stand, without and with places, and listed by number.
    let standing = [9, 7, 5, 3, 1, 2, 4, 6, 8, 10];
    let listed: Vec<Value> = standing.iter().map(|n| json!({"number": n, "type": kind(*n)})).collect();
    let placed: Vec<Value> =
        (1..).zip(standing).map(|(x, n)| json!({"number": n, "type": kind(n), "x": x})).collect();
    let mut by_number = placed.clone();
    by_number.sort_by_key(|seat| seat["number"].as_i64());
    for seats in [listed, placed, by_number] {
        let created = hall(&test, json!({"name": "1", "rows": [{"row": "A", "seats": seats}]})).await;
        assert_eq!(created.status, 201, "{}", created.body);
    }
    let odd = [1, 3, 5].map(|n| json!({"number": n, "type": kind(n)}));
    assert_eq!(hall(&test, json!({"name": "1", "rows": [{"row": "A", "seats": odd}]})).await.status, 201);

    let apart =
        json!([{"number": 1, "type": "accessible", "x": 3}, {"number": 2, "type": "companion", "x": 8}]);
    let refused = hall(&test, json!({"name": "1", "rows": [{"row": "C", "seats": apart}]})).await;
    assert_eq!((refused.status.as_u16(), refused.fields()), (422, vec!["rows[0].seats[1].type"]));
    let message = refused.body["errors"][0]["message"].as_str().unwrap();
    assert!(message.contains("`C2`"), "{message}");
}

#[tokio::test]
async fn a_new_layout_is_a_new_version_and_the_old_one_stays() {
    let test = TestRegion::start(None).await;
    let created = hall(&test, json!({"name": "1", "grid": {"rows": 1, "seats": 2}})).await;
    let id: HallId = created.body["id"].as_str().unwrap().parse().unwrap();
    let path = format!("/v1/halls/{id}/layout");
    let first = current(&test.app, id).await.unwrap().unwrap();
    assert_eq!((first.layout_version, first.layout.capacity()), (1, 2));
    assert_eq!((first.cinema.time_zone.as_str(), first.cinema.name.as_str()), ("Europe/Paris", "Rex"));
    assert_eq!(first.cinema.currency, "EUR".parse().unwrap());

    let same = test.write("PUT", &path, json!({"grid": {"rows": 1, "seats": 2}})).await;
    assert_eq!((same.status.as_u16(), &same.body), (200, &created.body));
    let larger = json!({"grid": {"rows": 2, "seats": 2}});
    let replaced = test.write_if_match("PUT", &path, Some(created.etag()), larger.clone()).await;
    assert_eq!((&replaced.body["version"], &replaced.body["capacity"]), (&json!(2), &json!(4)));
    let stale = test.write_if_match("PUT", &path, Some(created.etag()), larger).await;
    assert_eq!((stale.status.as_u16(), stale.code()), (412, "precondition-failed"));
    let now = current(&test.app, id).await.unwrap().unwrap();
    assert_eq!((now.layout_version, now.layout.capacity()), (2, 4));

    let client = test.app.db().await.unwrap();
    let old = "SELECT layout FROM hall_layouts WHERE hall_id = $1 AND version = 1";
    let old: tokio_postgres::types::Json<Layout> = client.query_one(old, &[&id.0]).await.unwrap().get(0);
    assert_eq!(old.0, first.layout);
}

#[tokio::test]
async fn a_hall_is_renamed_and_retired_without_overwriting_a_colleague() {
    let test = TestRegion::start(None).await;
    let body =
        json!({"name": "1", "grid": {"rows": 1, "seats": 2}, "cleaning_min": 10, "free_seating": true});
    let created = hall(&test, body).await;
    let (id, path) = (created.id().parse().unwrap(), format!("/v1/halls/{}", created.id()));
    let patch = async |body: Value| test.write("PATCH", &path, body).await;
    let first = json!({"name": " Studio", "attributes": ["step_free", "Sofas", "sofas"], "revision": 0});
    let changed = patch(first.clone()).await.body;
    assert_eq!(
        (&changed["name"], &changed["attributes"]),
        (&json!("Studio"), &json!(["step_free", "Sofas"]))
    );
    assert_eq!(patch(first).await.body, changed, "a repeated request");
    assert_eq!(patch(json!({"name": "Salon", "revision": 0})).await.code(), "precondition-failed");
    let bad = patch(json!({"name": "", "cleaning_min": 241, "attributes": [" "]})).await;
    assert_eq!(bad.fields(), ["name", "cleaning_min", "attributes[0]"]);

    test.write("PUT", &format!("{path}/layout"), json!({"grid": {"rows": 2, "seats": 2}})).await;
    let open = current(&test.app, id).await.unwrap().unwrap();
    let HallSettings { cleaning_min, free_seating, revision, .. } = open.settings;
    assert_eq!((open.hall_name.as_str(), cleaning_min, free_seating, revision), ("Studio", 10, true, 1));
    assert!(open.require_open().is_ok());
    assert_eq!(patch(json!({"retired": true, "revision": 1})).await.body, test.get(&path).await.body);
    assert!(current(&test.app, id).await.unwrap().unwrap().require_open().is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn only_a_hall_without_shows_is_deleted() {
    let test = TestRegion::start(None).await;
    let created = hall(&test, json!({"name": "1", "grid": {"rows": 1, "seats": 2}, "cleaning_min": 5})).await;
    let (id, path) = (created.id().parse().unwrap(), format!("/v1/halls/{}", created.id()));
    let cinema: CinemaId = created.body["cinema_id"].as_str().unwrap().parse().unwrap();
    test.write("PUT", &format!("{path}/layout"), json!({"grid": {"rows": 2, "seats": 2}})).await;
    // A show that is just being created has only its booking.
    let (show, from) = (common::ShowId::new(&region("eu")), common::clock::now());
    let booked = crate::catalogue::shows::Occupancy {
        hall: id,
        from,
        until: from + jiff::SignedDuration::from_hours(9),
    };
    crate::catalogue::shows::book_hall(&test.app, show, booked).await.unwrap();
    assert_eq!(test.write("DELETE", &path, json!({})).await.code(), "hall-in-use");
    crate::catalogue::shows::keep_booking(&test.app, show, None).await;

    assert_eq!(test.write("DELETE", &path, json!({})).await.status, 204);
    assert!(crate::catalogue::shows::book_hall(&test.app, show, booked).await.is_err());
    crate::runtime::journals::rewrite(&test.app, cinema.records()).await.unwrap();
    assert_eq!(test.get(&path).await.status, 404);
    assert_eq!(test.write("DELETE", &path, json!({})).await.status, 404);
    assert_eq!(test.get(&format!("/v1/cinemas/{cinema}")).await.body["halls"], json!([]));
}

#[tokio::test]
async fn concurrent_layout_changes_get_distinct_versions() {
    let test = TestRegion::start(None).await;
    let created = hall(&test, json!({"name": "1", "grid": {"rows": 1, "seats": 1}})).await;
    let path = format!("/v1/halls/{}/layout", created.body["id"].as_str().unwrap());
    let put = |seats: u16| test.write("PUT", &path, json!({"grid": {"rows": 1, "seats": seats}}));
    let answers = tokio::join!(put(2), put(3), put(4), put(5));
    let mut versions: Vec<i64> = [answers.0, answers.1, answers.2, answers.3]
        .iter()
        .map(|a| a.body["version"].as_i64().unwrap())
        .collect();
    versions.sort_unstable();
    assert_eq!(versions, [2, 3, 4, 5]);
}

#[tokio::test]
async fn invalid_halls_are_rejected_entirely() {
    let test = TestRegion::start(None).await;
    let cinema = cinema(&test).await;
    let path = format!("/v1/cinemas/{cinema}/halls");
    let seats = |seats: Value| json!({"name": "1", "rows": [{"row": "A", "seats": seats}]});
    for (body, field) in [
        (json!({"name": "1"}), "rows"),
        (json!({"name": "1", "rows": [], "grid": {"rows": 1, "seats": 1}}), "rows"),
        (json!({"name": "1", "rows": []}), "rows"),
        (seats(json!([{"number": 1, "x": 0}, {"number": 2, "x": -0.0}])), "rows[0].seats[1].x"),
        (json!({"name": "", "grid": {"rows": 1, "seats": 1}}), "name"),
        (json!({"name": "1", "grid": {"rows": 0, "seats": 1}}), "grid.rows"),
        (json!({"name": "1", "grid": {"rows": -1, "seats": 1}}), "grid.rows"),
        (json!({"name": "1", "grid": {"rows": 1e9, "seats": 1}}), "grid.rows"),
        (json!({"name": "1", "grid": {"rows": 1, "seats": 1, "aisle": 1}}), "grid.aisle"),
        (json!({"name": "1", "grid": {"rows": 100, "seats": 100}}), "grid"),
        (seats(json!([{"number": 1, "type": "sofa"}])), "rows[0].seats[0].type"),
        (seats(json!([{"number": -1}])), "rows[0].seats[0].number"),
        (seats(json!([{"number": "1-2"}])), "rows[0].seats[0].number"),
        (seats(json!([{"number": 1}, {"number": 1}])), "rows[0].seats[1].number"),
        (seats(json!([{"number": 1, "x": 1e300}])), "rows[0].seats[0].x"),
        (seats(json!([{"number": 1, "colour": "red"}])), "rows[0].seats[0].colour"),
    ] {
        let answer = test.write("POST", &path, body.clone()).await;
        assert_eq!((answer.status.as_u16(), answer.fields()), (422, vec![field]), "{body}");
    }
    assert_eq!(test.get(&format!("/v1/cinemas/{cinema}")).await.body["halls"], json!([]));
    let nowhere = format!("/v1/cinemas/{}/halls", CinemaId::new(&region("eu")));
    let good = json!({"name": "1", "grid": {"rows": 1, "seats": 1}});
    assert_eq!(test.write("POST", &nowhere, good.clone()).await.status, 404);
    let unknown = HallId::new(&region("eu"));
    assert_eq!(test.get(&format!("/v1/halls/{unknown}")).await.status, 404);
    let layout = json!({"grid": {"rows": 1, "seats": 1}});
    assert_eq!(test.write("PUT", &format!("/v1/halls/{unknown}/layout"), layout).await.status, 404);
    assert!(current(&test.app, unknown).await.unwrap().is_none());
    let there = test.get(&format!("/v1/halls/{}", HallId::new(&region("us")))).await;
    assert_eq!((there.status.as_u16(), &there.body["owner"]), (421, &json!("us")));
}

#[tokio::test]
async fn the_largest_hall_is_kept_and_read() {
    let test = TestRegion::start(None).await;
    let created = hall(&test, json!({"name": "Arena", "grid": {"rows": 50, "seats": 100}})).await;
    let path = format!("/v1/halls/{}", created.body["id"].as_str().unwrap());
    let read = test.get(&path).await;
    assert_eq!((read.status.as_u16(), &read.body["capacity"]), (200, &json!(5000)));
    assert_eq!(read.body["rows"][49]["row"], "AX");
}
