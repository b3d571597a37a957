//! Shows that have begun, or begin late.

use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::{BoxOffice, named};
use crate::testing::wait_until;

async fn begun(minutes: i64) -> BoxOffice {
    let start = jiff::Timestamp::from_second(common::clock::now().as_second() - minutes * 60).unwrap();
    BoxOffice::open_changed(|facts| facts.starts_at = start).await
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_sell_move_and_exchange_during_the_film() {
    let office = begun(90).await;
    assert_eq!(office.sign_in("customer").reserve("1", &["A1"]).await.code(), "not-on-sale");
    let staff = office.sign_in("employee");
    let order = format!("/v1/reservations/{}", staff.reserve_for_guest("A1", None).await.id());
    for (method, step, body, status) in [
        ("PATCH", "", named(&["A2"]), "reserved"),
        ("POST", "/payments", json!({"method": "cash"}), "completed"),
        ("POST", "/moves", json!({"moves": [{"from": "A2", "to": "A3"}], "reason": "draught"}), "paid"),
        ("POST", "/exchange", named(&["B1"]), "paid"),
    ] {
        let done = staff.send(method, &format!("{order}{step}"), &format!("key{step}"), body).await;
        assert_eq!(done.body["status"], status, "{step}: {}", done.body);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_delayed_show_returns_to_the_list_and_to_sale() {
    let (office, stop) = (begun(5).await, CancellationToken::new());
    office.region.project(&stop);
    let (ann, staff) = (office.sign_in("customer"), office.sign_in("employee"));
    let show = format!("/v1/shows/{}", office.show);
    let (path, before) = (format!("{show}/delay"), ann.get(&show).await.body);
    let planned_end = before["ends_at"].as_str().unwrap();
    let listed = async || {
        wait_until("the read models", async || !office.region.app.projection_queue.is_behind()).await;
        let (now, mut counts) = (common::clock::now(), Vec::new());
        for query in ["", "running=true", &format!("from={now}"), &format!("running=true&from={planned_end}")]
        {
            counts.push(ann.get(&format!("/v1/shows?{query}")).await.column("id").len());
        }
        counts
    };
    assert_eq!(listed().await, [0, 1, 0, 0]);
    assert_eq!(ann.send("PUT", &path, "1", json!({"minutes": 20})).await.status, 403);
    assert_eq!(staff.send("PUT", &path, "1", json!({"minutes": 181})).await.fields(), ["minutes"]);

    let late = staff.send("PUT", &path, "1", json!({"minutes": 20})).await.body;
    assert_eq!((&late["delay_min"], &late["starts_at"]), (&json!(20), &before["starts_at"]));
    let secs =
        |time: &serde_json::Value| time.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second();
    assert_eq!(secs(&late["expected_start_local"]) - secs(&before["starts_at"]), 1_200);
    assert_eq!(secs(&late["ends_at"]) - secs(&before["ends_at"]), 1_200);
    assert_eq!(listed().await, [1, 1, 0, 1]);
    ann.buy(&["A1"]).await;

    let on_time = staff.send("PUT", &path, "1", json!({"minutes": 0})).await.body;
    assert!(on_time["delay_min"].is_null() && on_time["ends_at"] == planned_end, "{on_time}");
    assert_eq!(listed().await, [0, 1, 0, 0]);
    stop.cancel();
}
