//! Runs last, after the journeys that kill processes: `marquee verify` must find no breach in any region's journals,
//! and `marquee archive` must archive nothing that has not ended.

use std::process::{Command, Output};
use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::world::{World, step, wait_for_regions, wait_until};

/// Shows return to their home region within this time: after 30 s, and then 50 a second.
const RETURN_DEADLINE: Duration = Duration::from_secs(180);
/// The registry moves shows back once their home region has been well for this long.
const RETURN_DELAY_MS: u64 = 30_000;
/// All shows have returned when the counts did not change for this long.
const QUIET_PERIOD: Duration = Duration::from_secs(3);
/// The projections catch up with the journals within this time.
const PROJECTION_DEADLINE: Duration = Duration::from_secs(30);
/// Leaves time for a second reading of the whole demo.
const VERIFY_DEADLINE: Duration = Duration::from_secs(120);

pub async fn walk(world: Arc<World>) {
    step("shows return to their home regions, and every projection catches up with its journal");
    let operator = world.staff("operator", None).await;
    // Shows that an operator moved do not return, so the count need not reach zero; it must only stop changing.
    let mut seen = (Vec::new(), Instant::now());
    wait_for_regions(&operator, "the shows to return to their home regions", RETURN_DEADLINE, |regions| {
        let counts: Vec<Value> = regions.iter().map(|region| region["shows_elsewhere"].clone()).collect();
        let settled = |region: &Value| {
            region["state"] == "up" && region["well_for_ms"].as_u64().is_some_and(|ms| ms > RETURN_DELAY_MS)
        };
        if counts != seen.0 || !regions.iter().all(settled) {
            seen = (counts, Instant::now());
        }
        seen.1.elapsed() > QUIET_PERIOD
    })
    .await;
    for region in world.run().gateways.into_keys() {
        let port = world.operations(&region, "regional");
        wait_until("the projections to catch up", PROJECTION_DEADLINE, async || {
            let metrics = port.get("/metrics").await;
            let text = String::from_utf8_lossy(&metrics.body).into_owned();
            let behind = text
                .lines()
                .find(|line| line.starts_with("marquee_projection_shows_behind"))
                .map(str::to_owned);
            behind.expect("the metric is exported").ends_with(" 0").then_some(())
        })
        .await;
    }

    step("marquee verify reads every journal and finds no breach");
    let file = world.data.join("verify.json");
    let file = file.to_str().unwrap();
    // The gauge is as old as the last sweep, and a show that returned since then has new entries. Replicas project those
    // two sweeps later. Every reading must be free of breaches, and one must have compared all read models.
    let report = wait_until("verify to find no projection behind", VERIFY_DEADLINE, async || {
        let verified = marquee(&world, &["verify", "--json", file]);
        assert!(verified.status.success(), "{}\n{}", text(&verified.stdout), text(&verified.stderr));
        let report: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        assert_eq!(report["breaches"], Value::Array(Vec::new()));
        let is_current = report["regions"].as_object().unwrap().values().all(|read| read["behind"] == 0);
        is_current.then_some(report)
    })
    .await;
    let regions = report["regions"].as_object().unwrap();
    assert_eq!(regions.len(), world.run().gateways.len());
    for (region, read) in regions {
        let count = |name: &str| read[name].as_u64().unwrap();
        assert!(count("shows") > 0 && count("entries") >= count("shows"), "{region}: {read}");
    }

    step("marquee archive refuses a date in the future, and archives no show that has not ended");
    let refused = marquee(&world, &["archive", "--before", "2999-01-01"]);
    assert!(!refused.status.success() && text(&refused.stderr).contains("in the future"));
    let folder = world.data.join("archive");
    let folder = folder.to_str().unwrap();
    let archived = marquee(&world, &["archive", "--before", "2026-01-01", "--to", folder]);
    assert!(archived.status.success(), "{}", text(&archived.stderr));
    for line in text(&archived.stdout).lines().skip(1) {
        let counts: Vec<&str> = line.split_whitespace().skip(1).collect();
        assert_eq!(counts, ["0"; 4], "{line}");
    }
}

fn marquee(world: &World, arguments: &[&str]) -> Output {
    let mut command = Command::new(crate::program());
    command.args(arguments).env("MARQUEE_DATA", &world.data).output().unwrap()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
