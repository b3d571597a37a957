//! Runs the browser tests of the web pages (`gateway/web/tests/browser`) against this platform.
//!
//! Skipped unless `CHROMIUM` names the browser; `scripts/test-tools` installs it and sets the variable.

use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use tokio::process::Command;

use crate::world::{World, step};

pub const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scripts/test-pages");
pub const LIMIT: Duration = Duration::from_secs(1200);

pub async fn walk(world: Arc<World>) {
    run(&world, "--browser").await;
}

/// Buying online, selling at the till, and admitting at the door.
pub async fn essential(world: Arc<World>) {
    run(&world, "--essential").await;
}

/// For a platform without the demo.
pub async fn first_day(world: Arc<World>) {
    run(&world, "tests/browser/empty/first-day.test.ts").await;
}

async fn run(world: &World, selection: &str) {
    let mut tests = Command::new(SCRIPT);
    tests.env("MARQUEE_RUN", world.data.join("run.json")).env("MARQUEE_WEB_URL", &world.run().gateways["eu"]);
    finish(tests.arg(selection), LIMIT).await;
}

pub async fn finish(tests: &mut Command, limit: Duration) {
    if std::env::var_os("CHROMIUM").is_none() {
        step("SKIPPED: CHROMIUM is not set");
        return;
    }
    // Their report goes straight to the log, so that it is there also if they hang.
    let tests = tests.stdin(Stdio::null()).kill_on_drop(true).status();
    let status = tokio::time::timeout(limit, tests).await.expect("the tests end in time").unwrap();
    assert!(status.success(), "browser tests failed");
}
