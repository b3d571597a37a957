//! Upgrades of one region, whose read models lack the receipts as those of release 1 do: by the steps of
//! `docs/operating/upgrade.md`, and by the launcher of `marquee up`.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use common::version::{NEWEST, OLDEST};
use jiff::ToSpan;
use marquee::launcher::{Options, Place, Service};
use serde_json::json;
use tokio::process::Command;

use crate::client::{Client, list, text};
use crate::upgrade::{is_final, repeat_until};
use crate::world::{World, wait_until};
use crate::{fixtures, program};

pub async fn walk(world: Arc<World>) {
    let admin = world.staff("admin", None).await;
    let sale = Sale::of_release_1(&world, &admin).await;
    assert_eq!(admin.get("/v1/cluster/upgrade").await.ok(200)["complete"], false);

    world.platform.restart(&Place::Global, Service::Global).await.unwrap();
    for service in [Service::Raft, Service::Regional, Service::Gateway] {
        world.platform.restart(&"eu".parse().unwrap(), service).await.unwrap();
    }
    // The voter must have heard from the new process.
    let finished = wait_until("finish-upgrade", Duration::from_secs(120), async || {
        let mut ctl = Command::new(program());
        ctl.args(["ctl", "finish-upgrade"]).env("MARQUEE_DATA", &world.data).kill_on_drop(true);
        Some(ctl.output().await.unwrap()).filter(|output| output.status.success())
    })
    .await;
    assert_eq!(String::from_utf8_lossy(&finished.stdout), format!("the platform is at version {NEWEST}\n"));
    let progress = String::from_utf8_lossy(&finished.stderr);
    assert!(progress.ends_with("the read models of all regions are up to date\n"), "{progress}");
    sale.assert_upgraded(&world, &admin).await;
}

pub async fn with_the_launcher(folder: &Path) {
    let options = crate::options(&["eu"], folder, false, None);
    let old = crate::start(Options { initial_version: Some(OLDEST), ..options }, crate::seed()).await;
    let sale = Sale::of_release_1(&old, &old.staff("admin", None).await).await;
    crate::stop(&old).await;
    drop(old);

    // The demo's price cards need version 2.
    let demo = Options {
        demo_days: 0,
        demo_catalogue: false,
        demo_business: false,
        ..crate::options(&["eu"], folder, true, None)
    };
    let world = crate::start(demo, crate::seed()).await;
    sale.assert_upgraded(&world, &world.staff("admin", None).await).await;
    crate::stop(&world).await;
}

struct Sale {
    /// The path of the report that contains it.
    report: String,
}

impl Sale {
    async fn of_release_1(world: &World, admin: &Client) -> Self {
        let film = admin.post_once("/v1/movies", json!({"title": "The Long Night", "runtime_min": 95})).await;
        let movie = text(&film.ok(201), "id");
        let in_region = admin.get(&format!("/v1/movies/{movie}")).header("x-region", "eu");
        repeat_until(in_region, |response| response.code() == 200).await;
        let cinema = fixtures::new_cinema(admin, "eu", "The Old Cinema").await;
        let hall = fixtures::new_hall(admin, &cinema, 1, 4).await;
        let body = fixtures::show_body(&hall, &movie, &fixtures::in_hours(48));
        let show = text(&repeat_until(admin.post_once("/v1/shows", body), is_final).await.ok(201), "id");
        fixtures::buy(&world.customer("eu").await.client, &show, &["A1", "A2"]).await;

        let today = jiff::tz::Offset::UTC.to_datetime(common::clock::now()).date();
        let (from, to) = (today - 1.day(), today + 1.day());
        let report = format!("/v1/cinemas/{cinema}/reports/sales?by=day&from={from}&to={to}");
        repeat_until(admin.get(&report), |report| report.json()["items"][0]["tickets"] == 2).await;
        let forget = "UPDATE reservations SET receipts = NULL; UPDATE projected SET stated_revision = 0";
        let pool = migrations::pool(&world.run().postgres["eu"], 1).unwrap();
        pool.get().await.unwrap().batch_execute(forget).await.unwrap();
        Self { report }
    }

    /// Does not wait for anything, because the upgrade has ended.
    async fn assert_upgraded(&self, world: &World, admin: &Client) {
        assert_eq!(
            admin.get("/v1/cluster/upgrade").await.ok(200),
            json!({"platform_version": NEWEST, "newest_version": NEWEST, "complete": true,
                   "regions": [{"name": "eu", "shows_outdated": 0, "cinemas_unreplicated": 0}]})
        );
        assert_eq!(list(&admin.get(&self.report).await.ok(200), "items")[0]["tickets"], 2);
        let verified = Command::new(program()).arg("verify").env("MARQUEE_DATA", &world.data).output().await;
        assert!(verified.as_ref().is_ok_and(|output| output.status.success()), "{verified:?}");
    }
}
