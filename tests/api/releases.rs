//! Nothing that a release offered has disappeared, and its configuration files are valid. The releases' files and the
//! scripts are in `tests/compat`.

use std::path::{Path, PathBuf};
use std::process::Command;

use common::config::{self, Config};
use common::version::{NEWEST, OLDEST};

fn folder() -> PathBuf {
    Path::new(crate::ROOT).join("tests/compat")
}

fn python(arguments: &[&str]) {
    let ran = Command::new("python3").arg("-B").args(arguments).current_dir(folder()).output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
}

#[test]
fn the_surface_of_every_release_remains() {
    python(&["surface.py", env!("CARGO_BIN_EXE_marquee")]);
}

#[test]
fn the_checks_of_releases_find_breaks() {
    python(&["-m", "unittest", "test_surface", "test_compare"]);
}

/// The settings of the file that have no effect.
fn ignored<C: Config>(file: &Path) -> Vec<String> {
    config::read::<C>(Some(file)).unwrap_or_else(|error| panic!("{}: {error}", file.display())).unknown
}

#[test]
fn every_earlier_release_has_a_sample_with_valid_configuration_files() {
    for version in OLDEST..NEWEST {
        let file = |name: &str| folder().join(format!("releases/{version}/config/{name}.toml"));
        let ignored = [
            ignored::<global::Config>(&file("global")),
            ignored::<regional::Config>(&file("regional-eu")),
            ignored::<gateway::Config>(&file("gateway-eu")),
            ignored::<raft::Config>(&file("raft-eu")),
            ignored::<marquee::provider::Config>(&file("provider")),
        ];
        // Only version 1 relayed seat maps through Redis.
        let expected: &[&str] = if version == 1 { &["redis_url"] } else { &[] };
        assert_eq!(ignored.concat(), expected, "version {version}");
    }
}
