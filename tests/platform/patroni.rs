//! `global` on three sites under a real Patroni, of which one is lost. A script does this, because the launcher runs one
//! `global` on one Postgres.

use tokio::process::Command;

use crate::program;
use crate::world::step;

const LOSE_SITE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../failover/lose_site.py");

pub async fn walk() {
    if ["E2E_ETCD", "E2E_PATRONI"].iter().any(|tool| std::env::var_os(tool).is_none()) {
        return step("SKIPPED: Patroni and etcd are not installed; `make test-long` installs them");
    }
    let status = Command::new("python3").args(["-B", LOSE_SITE]).arg(program()).status().await.unwrap();
    assert!(status.success(), "see the output above");
}
