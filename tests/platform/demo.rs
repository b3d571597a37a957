//! The demo's business: two companies with shops, two weeks of takings, and coming shows that are partly sold.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::ToSpan;
use jiff::tz::TimeZone;
use serde_json::Value;

use crate::client::{Client, list, text};
use crate::fixtures;
use crate::world::{World, step, wait_until};

const PATIENCE: Duration = Duration::from_secs(60);

/// The moment at which `marquee up` prints its address: every cinema lists shows, the README's purchase works, and the rest of
/// the week follows.
pub async fn opening(world: Arc<World>) {
    for region in world.run().gateways.keys() {
        let visitor = world.gateway(region);
        let cinemas = list(&visitor.get("/v1/cinemas").await.ok(200), "items");
        for cinema in cinemas.iter().filter(|cinema| cinema["address"] != fixtures::ADDRESS) {
            let shows = visitor.get(&format!("/v1/shows?cinema_id={}", text(cinema, "id"))).await.ok(200);
            assert!(!list(&shows, "items").is_empty(), "{} lists no shows", cinema["name"]);
        }
    }
    crate::readme::readme(&world).await;
    let (eu, path) = (world.gateway("eu"), format!("/v1/shows?from={}", fixtures::in_hours(5 * 24)));
    let later_shows = async || list(&eu.get(&path).await.ok(200), "items").len();
    if std::env::var_os("E2E_KEEP").is_none() {
        assert_eq!(later_shows().await, 0, "the start waited for the whole week");
    }
    world.platform.complete_demo().await.unwrap();
    wait_until("the shows of the whole week", PATIENCE, async || (later_shows().await > 0).then_some(()))
        .await;
}

pub async fn walk(world: Arc<World>) {
    let (mut colours, mut has_free_seating) = (BTreeSet::new(), false);
    for region in world.run().gateways.keys() {
        let manager = world.staff("manager", Some(region)).await;
        let mut cinemas = list(&manager.get("/v1/cinemas").await.ok(200), "items");
        cinemas.retain(|cinema| cinema["address"] != fixtures::ADDRESS);
        for cinema in &cinemas {
            step(&format!("{} has takings on past days, and partly sold shows", text(cinema, "name")));
            has_past_takings(&manager, cinema).await;
            let shows = partly_sold_shows(&manager, cinema).await;
            has_free_seating |= shows.iter().any(|show| show["free_seating"] == true);
            let brand = format!("/v1/brands/{}", text(cinema, "company_id"));
            colours.insert(text(&manager.get(&brand).await.ok(200), "colour"));
        }
    }
    assert_eq!(colours.len(), 2, "{colours:?}");
    assert!(has_free_seating);
}

/// Twelve days, since the hour of the start decides on which business days the first and the last sales fall.
async fn has_past_takings(manager: &Client, cinema: &Value) {
    let today = common::clock::now().to_zoned(TimeZone::get(&text(cinema, "time_zone")).unwrap()).date();
    let path = format!(
        "/v1/cinemas/{}/takings?from={}&to={}",
        text(cinema, "id"),
        today - 13.days(),
        today - 2.days()
    );
    wait_until("takings of each kind on twelve days", PATIENCE, async || {
        let response = manager.get(&path).await;
        let rows = if response.code() == 200 { list(&response.ok(200), "items") } else { Vec::new() };
        let days = |kind: &str| {
            let with_money = rows.iter().filter(|row| row[kind]["amount"].as_i64().unwrap() > 0);
            with_money.map(|row| text(row, "business_date")).collect::<BTreeSet<_>>().len()
        };
        (days("total") == 12 && ["cash", "card", "online"].iter().all(|kind| days(kind) > 0)).then_some(())
    })
    .await;
}

/// Returns the cinema's coming shows.
async fn partly_sold_shows(manager: &Client, cinema: &Value) -> Vec<Value> {
    let path = format!("/v1/shows?cinema_id={}&limit=200", text(cinema, "id"));
    let is_partly_sold = |show: &Value| {
        let count = |name: &str| show["availability"][name].as_u64().unwrap();
        (1..count("total")).contains(&count("free"))
    };
    wait_until("a partly sold show", PATIENCE, async || {
        let shows = list(&manager.get(&path).await.ok(200), "items");
        shows.iter().any(is_partly_sold).then_some(shows)
    })
    .await
}
