//! `marquee bench`. The benchmarks are a program of their own, so that the product does not contain the designs that it
//! is compared with.

use std::ffi::OsString;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use anyhow::Context;

/// Replaces this process with the program `bench`. Returns only if that fails.
pub fn run(arguments: &[OsString]) -> anyhow::Result<()> {
    let failed = command(&std::env::current_exe()?, arguments)?.exec();
    Err(failed).context("cannot run `bench`")
}

/// Only a `bench` beside `marquee` counts: on the `PATH`, a program of so common a name may be any other.
fn command(marquee: &Path, arguments: &[OsString]) -> anyhow::Result<Command> {
    let program = marquee.with_file_name("bench");
    anyhow::ensure!(
        program.is_file(),
        "{} is missing; build it in Marquee's sources with `cargo build --profile dist -p marquee -p bench`, and run \
         `target/dist/marquee bench`",
        program.display()
    );
    let mut command = Command::new(program);
    command.args(arguments);
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bench_runs_the_program_beside_marquee_or_says_how_to_build_it() {
        let folder = tempfile::tempdir().unwrap();
        let marquee = folder.path().join("marquee");
        let arguments = ["purchase", "--clients", "4"].map(OsString::from);
        let missing = command(&marquee, &arguments).unwrap_err().to_string();
        assert!(missing.contains("cargo build --profile dist -p marquee -p bench"), "{missing}");

        std::os::unix::fs::symlink("/bin/echo", folder.path().join("bench")).unwrap();
        let output = command(&marquee, &arguments).unwrap().output().unwrap();
        assert_eq!(output.stdout, b"purchase --clients 4\n");
    }
}
