//! Root may name files that the installation's user cannot open, and Postgres refuses to run as root. So root opens the file, and
//! passes it to a second process of that user.

use std::os::unix::fs::MetadataExt;
use std::process::Stdio;

use anyhow::{Context, ensure};
use tokio::process::Command;

use crate::server::Installation;
use crate::server::installation::own_program;

pub fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

/// This program with a subcommand, as the owner of the data folder.
pub fn command(installation: &Installation, subcommand: &str) -> anyhow::Result<Command> {
    let mut command = Command::new(own_program()?);
    command.arg(subcommand).arg("--config").arg(&installation.file);
    if is_root() {
        let root = installation.folder.root();
        let folder = root.metadata().with_context(|| format!("cannot open {}", root.display()))?;
        command.uid(folder.uid()).gid(folder.gid());
    }
    command.stderr(Stdio::piped()).kill_on_drop(true);
    Ok(command)
}

/// The second process's error becomes this one's.
pub async fn run(command: &mut Command) -> anyhow::Result<()> {
    let output = command.spawn().context("cannot start a second process")?.wait_with_output().await?;
    let said = String::from_utf8_lossy(&output.stderr);
    let said = said.trim().trim_start_matches("marquee: ");
    ensure!(
        output.status.success(),
        if said.is_empty() { output.status.to_string() } else { said.to_owned() }
    );
    Ok(())
}
