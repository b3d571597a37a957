//! The list of shows reuses rendered views, and is still as current as the tables.

use engine::testing::reserve_seat;
use serde_json::json;

use super::corrections::House;

#[tokio::test(flavor = "multi_thread")]
async fn a_list_follows_sales_and_the_writes_of_other_processes() {
    let house = House::open().await;
    let (test, path) = (&house.test, format!("/v1/shows?cinema_id={}", house.cinema));
    assert_eq!(test.get(&path).await.body, json!({"items": [], "next_cursor": null}));
    let shows = [house.show(house.after(0)).await, house.show(house.after(300)).await];
    let listed = async |sold: u64| {
        crate::testing::wait_until("the projector", async || {
            let items = &test.get(&path).await.body["items"];
            items[0]["availability"]["held"] == sold && items[1].is_object()
        })
        .await;
        let list = test.get(&path).await;
        for (at, show) in shows.iter().enumerate() {
            assert_eq!(list.body["items"][at], test.get(&format!("/v1/shows/{show}")).await.body);
        }
        assert_eq!(test.get_if_none_match(&path, list.etag()).await.status, 304);
        list
    };
    let before = listed(0).await;
    test.app.engine.leaders.execute(shows[0], reserve_seat(shows[0], "A1", None)).await.unwrap();
    let after = listed(1).await;
    assert_ne!(before.etag(), after.etag());

    for selection in [path.clone(), format!("/v1/shows?movie_id={}&near=48.1,11.6", house.movie)] {
        let first = test.get(&format!("{selection}&limit=1")).await;
        let cursor = first.body["next_cursor"].as_str().unwrap();
        let second = test.get(&format!("{selection}&limit=1&cursor={cursor}")).await;
        assert_eq!([first.column("id"), second.column("id")].concat(), after.column("id"));
        assert!(second.body["next_cursor"].is_null());
    }
    let earlier = test.get(&format!("{path}&to={}", house.after(300))).await;
    assert_eq!(earlier.column("id"), [shows[0].to_string()]);

    // In the place of another region, only that region's shows and films are listed.
    let for_us = async |path: &str| test.send("GET", path, &[("x-stands-in-for", "us")], None).await;
    assert!(for_us("/v1/shows").await.column("id").is_empty());
    let db = test.app.pool.get().await.unwrap();
    db.execute("UPDATE shows SET home = 'us' WHERE id = $1", &[&shows[1].0]).await.unwrap();
    let of_us = for_us("/v1/shows").await;
    assert_eq!(of_us.column("id"), [shows[1].to_string()]);
    assert!(of_us.headers.contains_key("x-as-of"));
    assert_eq!(test.get("/v1/shows").await.column("id"), [shows[0].to_string()]);
    assert_eq!(for_us("/v1/movies?showing_in=us").await.column("id"), [house.movie.to_string()]);
    db.execute("UPDATE shows SET home = 'eu'", &[]).await.unwrap();
    drop(db);

    // As a process of an earlier release writes a view.
    let update = r#"UPDATE shows SET view = view - 'format' || '{"title": "\"Oz\""}'"#;
    test.app.pool.get().await.unwrap().batch_execute(update).await.unwrap();
    let changed = test.get_if_none_match(&path, after.etag()).await;
    assert_eq!((changed.column("title"), changed.column("format")), (vec!["\"Oz\""; 2], vec!["2d"; 2]));
}
