//! Installs one server from each kind of package. The steps are in a browser test.

use common::loopback;
use tokio::process::Command;

use crate::world::step;
use crate::{browser, is_long, program};

pub async fn walk() {
    if std::env::var_os("E2E_PEBBLE").is_none() {
        step("SKIPPED: E2E_PEBBLE is not set");
        return;
    }
    let kinds: &[&str] = if is_long() { &["tar", "deb", "cargo"] } else { &["tar"] };
    for kind in kinds {
        let ports = [(); 4].map(|()| loopback::unused_address().unwrap().port().to_string());
        let mut tests = Command::new(browser::SCRIPT);
        tests.arg("tests/browser/package/one-server.test.ts");
        tests.env("E2E_PACKAGE", kind).env("E2E_PORTS", ports.join(",")).env("E2E_PROGRAM", program());
        // The certificate authority has the machine's clock.
        tests.env_remove("MARQUEE_CLOCK_OFFSET_SECS");
        // Cargo compiles a release first.
        browser::finish(&mut tests, browser::LIMIT * if *kind == "cargo" { 4 } else { 1 }).await;
    }
}
