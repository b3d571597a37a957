//! The feeds' limits, errors and headers. `web/tests/browser/widget.test.ts` reads those of a real platform.

use common::{CinemaId, CompanyId};
use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::support::{FakeService, TestGateway, config, json, region};

/// With these as `from`, the list of shows never ends, or its second page fails.
const ENDLESS: &str = "2001-01-01";
const BROKEN: &str = "2002-02-02";

/// The gateway, its region, and the feeds' path without the extension.
async fn platform() -> (TestGateway, FakeService, String) {
    let (cinema, company) = (CinemaId::new(&region("eu")), CompanyId::of_account("Lux"));
    let start = common::clock::now() + SignedDuration::from_hours(1);
    let show = move |id: &str, more: Value| {
        let mut show = json!({
            "id": id, "movie_id": "mov_1", "title": "Oz", "cinema_id": cinema, "cinema_name": "Roxy", "hall_name": "1",
            "starts_at": start, "starts_at_local": start, "ends_at": start, "business_date": "2026-11-21",
            "runtime_min": 90, "status": "scheduled", "prices": [], "availability": {"free": 12},
        });
        show.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        show
    };
    let eu = FakeService::start(move |request, _| {
        let has = |text: &str| request.uri.query().is_some_and(|query| query.contains(text));
        let body = match request.uri.path().split('/').skip(2).collect::<Vec<_>>()[..] {
            ["brands"] => json!({"items": [
                {"company_id": company, "host": "lux.example", "texts": [], "cinema_ids": [cinema]},
                {"company_id": CompanyId::FIRST, "host": "rex.example", "texts": [], "cinema_ids": []},
            ]}),
            ["shows"] if has(ENDLESS) || !has("cursor") => {
                json!({"items": [show("shw_1", json!({})), show("shw_2", json!({}))], "next_cursor": "next"})
            }
            ["shows"] if has(BROKEN) => return json(500, &json!({})),
            ["shows"] => json!({"items": [
                show("shw_2", json!({"status": "canceled"})),
                show("shw_3", json!({"availability": {"free": 0}})),
                show("shw_4", json!({"on_sale_at": start})),
                show("shw_5", json!({"sale_ends_min": {"online": -61}})),
            ]}),
            ["cinemas", id] if id == cinema.to_string() => json!({
                "id": id, "company_id": company, "name": "Roxy", "address": "A 1", "time_zone": "UTC", "currency": "PLN",
            }),
            ["cinemas" | "movies", _] => return json(404, &json!({})),
            _ => json!({"items": []}),
        };
        json(200, &body)
    })
    .await;
    (TestGateway::start(config(&[("eu", eu.url())]).await).await, eu, format!("/v1/cinemas/{cinema}/feed"))
}

#[tokio::test]
async fn a_feed_has_each_show_once_with_its_status_and_a_link_to_the_company() {
    let (gateway, _eu, path) = platform().await;
    let feed: Value = gateway.get(&format!("{path}.json")).send().await.unwrap().json().await.unwrap();
    let statuses =
        Vec::from_iter(feed["shows"].as_array().unwrap().iter().map(|show| show["status"].clone()));
    assert_eq!(statuses, ["on_sale", "canceled", "sold_out", "not_yet_on_sale", "sale_ended"]);
    assert_eq!(feed["shows"][0]["url"], "https://lux.example/shows/oz-shw_1");
    assert_eq!(feed["movies"][0]["title"], "Oz");
    assert_eq!(feed["cinema"]["country"], "PL");
}

#[tokio::test]
async fn any_cache_may_keep_a_feed_for_all_callers() {
    let (gateway, eu, path) = platform().await;
    for path in [format!("{path}.json"), format!("{path}.ics")] {
        let first = gateway.get(&path).bearer_auth("of-a-manager").send().await.unwrap();
        let again =
            gateway.get(&path).header("origin", "https://site.example").header("accept-language", "de");
        let again = again.header("if-none-match", &first.headers()["etag"]).send().await.unwrap();
        assert_eq!([first.status(), again.status()], [200, 304]);
        for headers in [first.headers(), again.headers()] {
            assert_eq!(headers["access-control-allow-origin"], "*");
            assert_eq!(headers["cache-control"], "public, max-age=60, stale-if-error=86400");
            assert_eq!(Vec::from_iter(headers.get_all("vary")), ["accept-encoding"]);
            assert!(!headers.contains_key("set-cookie") && !headers.contains_key("ratelimit"));
        }
    }
    assert!(eu.received().iter().all(|call| !call.headers.contains_key("authorization")));
}

#[tokio::test]
async fn a_feed_is_complete_or_an_error() {
    let (gateway, _eu, path) = platform().await;
    for (host, path, status, words) in [
        ("eu.example", format!("{path}.ics?from={ENDLESS}"), 422, "more than 10000 shows"),
        ("eu.example", format!("{path}.ics?from={BROKEN}"), 503, "region-unavailable"),
        ("eu.example", format!("{path}.json?from=2026-12-28T10:00"), 422, "must be a day"),
        ("eu.example", format!("{path}.json?from=2026-12-28&to=2026-12-27"), 422, "before `from`"),
        ("eu.example", format!("{path}.json?language=german"), 422, "ISO 639"),
        ("eu.example", format!("/v1/cinemas/{}/feed.json", CinemaId::new(&region("eu"))), 404, "not-found"),
        ("rex.example", format!("{path}.json"), 404, "not-found"),
    ] {
        let response = gateway.get(&path).header("host", host).send().await.unwrap();
        assert_eq!(response.status(), status, "{path}");
        assert_eq!(response.headers()["access-control-allow-origin"], "*");
        let body = response.text().await.unwrap();
        assert!(body.contains(words), "{path}: {body}");
    }
}
