//! Finds the `marquee` program from which platforms are started.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, ensure};

const NAMED: &str = "E2E_PROGRAM";

/// The program that `E2E_PROGRAM` names, otherwise `marquee` in this program's folder.
pub fn marquee() -> anyhow::Result<PathBuf> {
    if let Some(program) = std::env::var_os(NAMED) {
        return Ok(program.into());
    }
    let program = std::env::current_exe()?.with_file_name("marquee");
    ensure!(program.is_file(), "{} does not exist: run `cargo build`, or set {NAMED}", program.display());
    Ok(program)
}

/// For tests: the program that `E2E_PROGRAM` names, otherwise one built from the present sources with the test's
/// profile.
pub fn built() -> anyhow::Result<PathBuf> {
    if let Some(program) = std::env::var_os(NAMED) {
        return Ok(program.into());
    }
    let own = std::env::current_exe()?;
    // target/debug/deps/test-…
    let folder = own.ancestors().nth(2).context("a test program must be in target/…/deps")?;
    let target = folder.parent().context("a test program must be in target/…/deps")?;
    let mut command = Command::new(env!("CARGO"));
    // Uses the features of a test build, so that nothing is compiled twice.
    command.args(["test", "--no-run", "--quiet", "--locked", "--package", "marquee", "--test", "platform"]);
    command.arg("--target-dir").arg(target).current_dir(Path::new(env!("CARGO_MANIFEST_DIR")));
    // cargo sets these for the running test. Some build scripts watch them, and their crates would be built again.
    for (name, _) in std::env::vars_os() {
        if name
            .to_str()
            .is_some_and(|name| name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_"))
        {
            command.env_remove(name);
        }
    }
    if !cfg!(debug_assertions) {
        command.arg("--release");
    }
    let built = command.status().context("cannot run cargo")?;
    ensure!(built.success(), "cannot build marquee: {built}");
    Ok(folder.join("marquee"))
}
