//! The way of records from a journal to the tables, with halls as the example.

use common::{CinemaId, HallId};
use serde_json::json;

use super::*;
use crate::testing::{TestRegion, region, wait_until};

async fn cinema(test: &TestRegion) -> (RecordsId, u64) {
    let cinema = json!({"name": "Rex", "address": "1 Main Street", "latitude": 48.0, "longitude": 2.0,
                        "time_zone": "Europe/Paris", "currency": "EUR"});
    let id: CinemaId = test.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    (id.records(), catch_up(&test.app, id.records()).await.unwrap())
}

fn hall(name: &str) -> Vec<Record> {
    let id = HallId::new(&region("eu"));
    vec![Record {
        kind: "hall".into(),
        key: id.to_string(),
        value: json!({"id": id, "name": name, "version": 1}),
    }]
}

async fn column(app: &App, select: &str) -> Vec<String> {
    app.pool.get().await.unwrap().query(select, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
}

async fn halls(app: &App) -> Vec<String> {
    column(app, "SELECT name FROM halls ORDER BY name").await
}

async fn run(app: &App, statements: &str) {
    app.pool.get().await.unwrap().batch_execute(statements).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn of_rival_stores_one_counts_and_a_replay_gives_the_same_rows_and_lines() {
    let test = TestRegion::start(None).await;
    let (app, (journal, revision)) = (&test.app, cinema(&test).await);
    assert_eq!(catch_up(app, CinemaId::new(&region("eu")).records()).await.unwrap(), 0);
    let line = || vec![Line::new(app.region(), None, "192.0.2.1".into(), "hall.create", "one".into())];
    let rivals = (0..6).map(|_| store(app, journal, revision, hall("1"), line()));
    let outcomes = futures::future::try_join_all(rivals).await.unwrap();
    assert_eq!(outcomes.iter().filter(|outcome| **outcome == Outcome::Stored).count(), 1);
    assert_eq!(catch_up(app, journal).await.unwrap(), revision + 1);
    let lines = async || column(app, "SELECT id::text FROM audit_outbox WHERE action = 'hall.create'").await;
    let first = lines().await;
    assert_eq!((halls(app).await, first.len()), (vec!["1".to_owned()], 1));

    // As after entries were dropped: the position is gone, and a row has no record.
    let stray = "INSERT INTO halls (id, cinema_id, name, version) SELECT gen_random_uuid(), id, 'stray', 1 FROM cinemas";
    run(app, &format!("{stray}; DELETE FROM projected; DELETE FROM audit_outbox")).await;
    assert_eq!(catch_up(app, journal).await.unwrap(), revision + 1);
    assert_eq!((halls(app).await, lines().await), (vec!["1".to_owned()], first));

    run(app, "UPDATE halls SET name = 'old'; UPDATE projected SET stated_revision = 0").await;
    rewrite(app, journal).await.unwrap();
    assert_eq!(halls(app).await, ["1"]);
    assert_eq!(
        column(app, "SELECT revision::text FROM projected").await,
        [common::version::READ_MODELS.to_string()]
    );
    assert_eq!(local_revision(&app.pool.get().await.unwrap(), journal).await.unwrap(), revision + 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn records_reach_the_tables_without_a_request_and_the_journal_is_no_show() {
    let test = TestRegion::start(None).await;
    let (app, (journal, after)) = (&test.app, cinema(&test).await);
    follow::start(app);
    let store = Store { id: StoreId([1; 16]), after, records: hall("1"), audit: Vec::new() };
    app.engine.leaders.store(journal, store).await.unwrap();
    wait_until("the hall", async || halls(app).await == ["1"]).await;
    app.stop.cancel();
    for path in ["", "/seats", "/events"] {
        assert_eq!(test.get(&format!("/v1/shows/{journal}{path}")).await.status, 404, "{path}");
    }
}
