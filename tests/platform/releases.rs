//! The program starts on what each earlier release stored, and serves that release's client. A script does this, because
//! the clock of a process cannot be set to a sample's time once it runs, and because it shares its code with the recorder.

use common::version::{NEWEST, OLDEST};
use tokio::process::Command;

use crate::program;
use crate::world::step;

const REPLAY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../compat/replay.py");

pub async fn walk() {
    let mut faults = String::new();
    for version in OLDEST..NEWEST {
        step(&format!("the data and the client of version {version}"));
        let mut replay = Command::new("python3");
        let ran = replay.args(["-B", REPLAY, &version.to_string()]).arg(program()).output().await.unwrap();
        if !ran.status.success() {
            faults += &format!("version {version}:\n{}\n", String::from_utf8_lossy(&ran.stderr));
        }
    }
    assert!(faults.is_empty(), "{faults}");
}
