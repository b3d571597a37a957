//! Shows are found by title, genre, company, business day and time of day.

use common::catalogue::Movie;
use common::{CompanyId, MovieId};
use jiff::ToSpan;
use serde_json::json;

use super::corrections::House;
use crate::catalogue::movies::store;
use crate::testing::wait_until;

#[tokio::test(flavor = "multi_thread")]
async fn shows_are_found_by_film_company_day_and_time() {
    let mut house = House::open().await;
    let day = house.after(24 * 60).in_tz("Europe/Berlin").unwrap().date();
    let next = day + 1.day();
    let at = |hour: i64| (day.at(0, 0, 0, 0) + hour.hours()).in_tz("Europe/Berlin").unwrap().timestamp();
    let mut shows = vec![house.show(at(14)).await, house.show(at(20)).await];
    house.movie = MovieId::new();
    let film = json!({"id": house.movie, "title": "Amélie", "genre": "Comédie", "runtime_min": 103, "cast": [],
        "version": 1});
    let film: Movie = serde_json::from_value(film).unwrap();
    store::put(&house.test.app.pool.get().await.unwrap(), &film, false).await.unwrap();
    shows.extend([house.show(at(25)).await, house.show(at(30)).await]);
    let test = &house.test;
    wait_until("the projector", async || test.get("/v1/shows").await.column("id").len() == 4).await;
    let cinema = test.get(&format!("/v1/cinemas/{}", house.cinema)).await;
    let (own, other) = (cinema.body["company_id"].as_str().unwrap(), CompanyId::new());

    let cases: &[(&str, &[usize])] = &[
        ("q=wizrad", &[0, 1]),
        ("q=AMELIE", &[2, 3]),
        ("q=casablanca", &[]),
        ("q=&genre=", &[0, 1, 2, 3]),
        ("genre=comedie", &[2, 3]),
        ("genre=comedie&q=wizard", &[]),
        (&format!("from={day}&to={day}"), &[0, 1, 2]),
        (&format!("from={next}"), &[3]),
        (&format!("from={}&to={day}", at(20)), &[1, 2]),
        ("from=0001-01-01&to=9999-12-31", &[0, 1, 2, 3]),
        ("time_from=20:00", &[1, 2]),
        ("time_to=20:00", &[0, 3]),
        ("time_from=22:00&time_to=02:00", &[2]),
        ("time_from=00:00&time_to=12:00&near=48.1,11.6", &[2, 3]),
        (&format!("company_id={own}&q=wizard&time_from=18:00&all_regions=true"), &[1]),
        (&format!("company_id={other}"), &[]),
    ];
    for (query, expected) in cases {
        let (mut found, mut cursor) = (Vec::new(), Some(String::new()));
        while let Some(after) = cursor {
            let page = test.get(&format!("/v1/shows?{query}&limit=2{after}")).await;
            assert_eq!(page.status, 200, "{query}: {}", page.body);
            found.extend(page.column("id").iter().map(ToString::to_string));
            cursor = page.body["next_cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
        }
        assert_eq!(found, Vec::from_iter(expected.iter().map(|at| shows[*at].to_string())), "{query}");
    }

    for order in ["", "&near=0,0"] {
        let listed = test.get(&format!("/v1/cinemas?company_id={own}{order}")).await;
        assert_eq!(listed.column("id"), [house.cinema.to_string()]);
        assert_eq!(
            test.get(&format!("/v1/cinemas?company_id={other}{order}")).await.body["items"],
            json!([])
        );
    }

    for query in [
        "from=2026-02-30",
        "to=2026-12-28T18:00",
        "time_from=25:00",
        "time_to=evening",
        "genre=%00",
        &format!("q={}", "x".repeat(201)),
        "all_regions=true&near=1,1",
    ] {
        let refused = test.get(&format!("/v1/shows?{query}")).await;
        assert_eq!(refused.status, 422, "{query}");
        assert_eq!(refused.body["errors"][0]["field"].as_str(), query.split('=').next());
    }
}
