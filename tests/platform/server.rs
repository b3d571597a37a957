//! Runs the tests of `marquee init`, `serve` and `split`, which are in `tests/server`.

use tokio::process::Command;

use crate::{PLATFORM_LOCK, is_selected, program};

#[tokio::test]
async fn one_server_starts_and_grows() {
    let _lock = PLATFORM_LOCK.lock().await;
    if !is_selected("server") {
        return;
    }
    let mut tests = Command::new("python3");
    tests
        .args(["-B", "-m", "unittest", "--buffer"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../server"));
    // The certificate authority has the machine's clock.
    tests.env("E2E_PROGRAM", program()).env_remove(common::clock::OFFSET_VARIABLE);
    let ran = tests.output().await.unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
}
