//! Records through the routes of cinemas, halls and price cards: before and after adoption, and in another region.

use std::sync::atomic::{AtomicU32, Ordering};

use common::{CinemaId, CompanyId};
use domain::records::{MAX_RECORDS, Record as Stored};
use serde_json::{Value, json};

use super::{Change, Owner, change};
use crate::legacy::records::adoption::count_unadopted;
use crate::legacy::records::{adoption, direct};
use crate::runtime::journals;
use crate::runtime::journals::tables::{self, Rejection, clear};
use crate::testing::{TestRegion, region};

fn record(kind: &str, key: impl ToString, value: Value) -> Stored {
    Stored { kind: kind.into(), key: key.to_string(), value }
}

fn facts(id: CinemaId, name: &str) -> Stored {
    let facts = json!({"name": name, "address": "1 Main Street", "latitude": "48.1", "longitude": "2",
        "time_zone": "Europe/Paris", "currency": "EUR", "version": 1});
    record("cinema", id, facts)
}

async fn revision(test: &TestRegion, id: CinemaId) -> u64 {
    journals::catch_up(&test.app, id.records()).await.unwrap()
}

/// A cinema with a price card and a hall with two large layouts, as rows without a journal.
async fn old_cinema(test: &TestRegion) -> (CinemaId, Vec<String>) {
    let (id, hall) = (CinemaId::new(&region("eu")), common::HallId::new(&region("eu")));
    let seats: Vec<Value> =
        (1..=100).map(|n| json!({"number": n, "type": "accessible", "x": 1000.125, "y": 1000.125})).collect();
    let rows: Vec<Value> = (0..50).map(|row| json!({"row": format!("R{row}"), "seats": seats})).collect();
    let layout = |version: i32| {
        record("layout", version, json!({"hall_id": hall, "version": version, "layout": {"rows": rows}}))
    };
    let card = json!({"version": 4, "currency": "EUR", "rules": [], "terms": {"ticket_tax_ppm": 70_000}});
    let records = [
        facts(id, "Rex"),
        record("price_card", id, card),
        record("hall", hall, json!({"id": hall, "name": "1", "version": 2})),
        layout(1),
        layout(2),
    ];
    assert!(direct::create(&test.app, &id.into(), &records, &[]).await.is_ok());
    (
        id,
        vec![
            format!("/v1/cinemas/{id}"),
            format!("/v1/cinemas/{id}/price-card"),
            format!("/v1/halls/{hall}"),
        ],
    )
}

async fn etags(test: &TestRegion, paths: &[String]) -> Vec<String> {
    let mut tags = Vec::new();
    for path in paths {
        tags.push(test.get(path).await.etag().to_owned());
    }
    tags
}

#[tokio::test(flavor = "multi_thread")]
async fn adoption_puts_all_rows_into_the_journal_also_after_an_interruption() {
    let test = TestRegion::start(None).await;
    let app = &test.app;
    let (id, paths) = old_cinema(&test).await;
    let before = etags(&test, &paths).await;
    assert_eq!(count_unadopted(app).await.unwrap(), 1);

    // An attempt ends after its first part. A rebuild of the read models must then keep the rest.
    journals::store(app, id.records(), 0, vec![facts(id, "Rex")], Vec::new()).await.unwrap();
    let wipe = async || {
        let mut client = app.pool.get().await.unwrap();
        let transaction = client.transaction().await.unwrap();
        clear(app, &transaction, id.records()).await.unwrap();
        transaction.commit().await.unwrap();
    };
    wipe().await;
    assert_eq!(etags(&test, &paths).await, before);

    adoption::adopt_all(app).await.unwrap();
    assert_eq!((count_unadopted(app).await.unwrap(), revision(&test, id).await), (0, 3));
    adoption::adopt_all(app).await.unwrap();
    assert_eq!((revision(&test, id).await, etags(&test, &paths).await), (3, before.clone()));

    wipe().await;
    assert_eq!(test.get(&paths[2]).await.status, 404);
    app.pool.get().await.unwrap().batch_execute("DELETE FROM projected").await.unwrap();
    assert_eq!((revision(&test, id).await, etags(&test, &paths).await), (3, before));
    let layouts = app.pool.get().await.unwrap().query("SELECT FROM hall_layouts", &[]).await.unwrap();
    assert_eq!(layouts.len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_change_adopts_first_and_no_direct_change_follows() {
    let test = TestRegion::start(None).await;
    let (id, paths) = old_cinema(&test).await;
    let owner = Owner::from(id);
    let nothing = || async { Ok((Change::default(), ())) };
    assert!(direct::change(&test.app, &owner, &nothing).await.is_ok());
    let changed = test.write("PATCH", &paths[0], json!({"name": "Le Rex"})).await;
    assert_eq!(
        (&changed.body["version"], &changed.body["company_id"]),
        (&json!(2), &json!(CompanyId::FIRST))
    );
    assert_eq!((count_unadopted(&test.app).await.unwrap(), revision(&test, id).await), (0, 3));
    assert!(matches!(direct::change(&test.app, &owner, &nothing).await, Err(Rejection::Conflict)));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_change_is_decided_again_if_another_process_came_between() {
    let test = TestRegion::start(None).await;
    let (app, id) = (&test.app, CinemaId::new(&region("eu")));
    assert!(direct::create(app, &id.into(), &[facts(id, "Rex")], &[]).await.is_ok());
    let card =
        async || crate::catalogue::price_cards::get(&app.db().await.unwrap(), id).await.unwrap().unwrap();
    let decisions = AtomicU32::new(0);
    // Every other decision is overtaken: first by a process of release 2, then by one of another region.
    let raise = || async {
        let mut read = card().await;
        read.version += 1;
        match decisions.fetch_add(1, Ordering::Relaxed) {
            0 => {
                let insert = "INSERT INTO price_cards (cinema_id, card) VALUES ($1, $2)";
                app.db().await?.execute(insert, &[&id.0, &json!(read)]).await.unwrap();
            }
            2 => {
                let (after, other) = (revision(&test, id).await, record("price_card", id, json!(read)));
                journals::store(app, id.records(), after, vec![other], Vec::new()).await?;
            }
            _ => {}
        }
        Ok((Change::default().put(read), ()))
    };
    assert!(matches!(direct::change(app, &id.into(), &raise).await, Err(Rejection::Conflict)));
    assert!(direct::change(app, &id.into(), &raise).await.is_ok());
    change(app, id, raise).await.unwrap();
    assert_eq!((card().await.version, decisions.load(Ordering::Relaxed)), (4, 4));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_reads_and_changes_a_cinema_but_lists_it_only_in_place_of_its_home() {
    let test = TestRegion::start(None).await;
    let id = CinemaId::new(&region("us"));
    engine::testing::owned_by(&test.app.engine, id.records(), "eu", 1);
    journals::store(&test.app, id.records(), 0, vec![facts(id, "Roxy")], Vec::new()).await.unwrap();
    let token = format!("Bearer {}", test.manager("us"));
    let post = async |path: &str, body: Value| {
        test.send("POST", path, &[("authorization", &token)], Some(body)).await
    };
    let (halls, hall) =
        (format!("/v1/cinemas/{id}/halls"), json!({"name": "1", "grid": {"rows": 1, "seats": 2}}));
    assert_eq!(post(&halls, hall.clone()).await.status, 421, "only the home region can finish the adoption");

    journals::store(&test.app, id.records(), 1, vec![tables::completion()], Vec::new()).await.unwrap();
    let hall = post(&halls, hall).await;
    assert!(hall.id().parse::<common::HallId>().unwrap().is_home(&region("us")));
    let read = test.get(&format!("/v1/cinemas/{id}")).await.body;
    assert_eq!((&read["region"], &read["halls"][0]["id"]), (&json!("us"), &hall.body["id"]));
    for path in ["/v1/cinemas", "/v1/cinemas?near=48,2&q=roxy"] {
        assert!(test.get(path).await.column("name").is_empty());
        let in_place = test.send("GET", path, &[("x-stands-in-for", "us")], None).await;
        assert_eq!((in_place.column("name"), in_place.column("region")), (vec!["Roxy"], vec!["us"]));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_record_that_the_tables_reject_does_not_enter_the_journal() {
    let test = TestRegion::start(None).await;
    let id = CinemaId::new(&region("eu"));
    assert!(direct::create(&test.app, &id.into(), &[facts(id, "Rex")], &[]).await.is_ok());
    let card =
        json!({"version": 1, "currency": "EUR", "rules": [{"name": "a\0b", "prices": []}], "terms": {}});
    let put = || async {
        let card: crate::catalogue::price_cards::PriceCard = serde_json::from_value(card.clone()).unwrap();
        Ok((Change::default().put(card), ()))
    };
    assert_eq!(change(&test.app, id, put).await.unwrap_err().status, 422);
    assert_eq!(revision(&test, id).await, 1);
}

#[test]
fn the_parts_of_an_adoption_are_bounded() {
    let sizes = |lengths: &[usize]| {
        let records = lengths.iter().map(|length| record("poster", 1, json!("x".repeat(*length)))).collect();
        adoption::parts(records).iter().map(Vec::len).collect::<Vec<_>>()
    };
    assert_eq!(sizes(&[700_000, 300_000, 200_000, 300_000, 1]), [1, 2, 2]);
    assert_eq!(sizes(&vec![1; MAX_RECORDS + 1]), [MAX_RECORDS, 1]);
}
