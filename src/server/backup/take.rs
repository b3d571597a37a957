//! Takes a backup. Each dump is one snapshot of its database, and delays no sale.
//!
//! The region comes first: its journals name accounts, keys and films, which `global` has stored before. The registry is left
//! out, because the region rebuilds an empty one from its journals, while an old one would halt sales.

use std::fs::{self, File};
use std::io::{ErrorKind, IsTerminal};
use std::os::fd::AsFd;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use common::clock;
use jiff::Timestamp;
use migrations::Schema;

use super::archive::{FOLDERS, Manifest, Writer};
use super::history::History;
use super::output::{Sparing, Unfinished};
use super::tools::{Tool, server_major};
use super::{directory, key, owner};
use crate::launcher::files::make_folder;
use crate::server::Installation;
use crate::server::postgres::Postgres;

const NAME: &str = "marquee-%Y-%m-%dT%H%M%SZ.tar.age";

/// `out` is a file or a folder, by default that for backups. Returns the file.
pub async fn to_file(installation: &Installation, out: Option<&Path>) -> anyhow::Result<PathBuf> {
    let name = clock::now().strftime(NAME).to_string();
    let path = match out {
        Some(out) if out.is_dir() || out.to_string_lossy().ends_with('/') => out.join(name),
        Some(out) => out.to_owned(),
        None => {
            installation.become_owner()?;
            prepared_directory(installation)?.join(name)
        }
    };
    let unfinished = Unfinished::create(&path)?;
    let file = unfinished.file.try_clone()?;
    if owner::is_root() {
        owner::run(owner::command(installation, "backup")?.args(["--out", "-"]).stdout(file)).await?;
    } else {
        by_hand(installation, file).await?;
    }
    unfinished.keep()?;
    Ok(path)
}

pub async fn to_stdout(installation: &Installation) -> anyhow::Result<()> {
    ensure!(!std::io::stdout().is_terminal(), "a backup is not text; redirect it to a file or a program");
    installation.become_owner()?;
    by_hand(installation, std::io::stdout().as_fd().try_clone_to_owned()?.into()).await
}

pub(super) fn prepared_directory(installation: &Installation) -> anyhow::Result<PathBuf> {
    let dir = directory(installation);
    if installation.settings.backup.dir.is_none() {
        make_folder(&dir, 0o700, None)?;
    }
    Ok(dir)
}

async fn by_hand(installation: &Installation, out: File) -> anyhow::Result<()> {
    let taken_at = with_postgres(installation, write(installation, out)).await?;
    History::update(&installation.folder, |history| history.last = Some(taken_at));
    Ok(())
}

/// Runs Postgres during `work`, unless `serve` does.
pub(super) async fn with_postgres<T>(
    installation: &Installation,
    work: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    if installation.folder.is_served() {
        return work.await;
    }
    let _lock = installation.folder.lock()?;
    let postgres = Postgres::start(installation).await?;
    let result = work.await;
    postgres.stop().await;
    result
}

/// Returns the backup's time.
pub(super) async fn write(installation: &Installation, out: File) -> anyhow::Result<Timestamp> {
    let Installation { file, settings, folder } = installation.clone();
    let (key, urls) = (key::read(&key::path(&folder))?, installation.databases()?);
    let (regional_major, global_major) =
        (server_major(&urls.regional).await?, server_major(&urls.global).await?);
    let manifest = Manifest {
        version: common::version::NEWEST,
        taken_at: clock::now(),
        url: settings.url,
        region: settings.region,
        postgres_major: regional_major.max(global_major),
    };
    let dumps =
        [(Schema::Regional, urls.regional, regional_major), (Schema::Global, urls.global, global_major)];
    let write = move || {
        let settings = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
        let out = Sparing(out);
        // age would report a failure of its first write in Rust's debug notation.
        out.require_room()?;
        let mut writer = Writer::new(out, &key, &manifest, &settings)?;
        for name in FOLDERS {
            add_files(&mut writer, folder.root(), name.as_ref())?;
        }
        for (schema, url, major) in dumps {
            let (mut tool, dump) = Tool::dump(&url, major)?;
            writer.add_dump(schema, dump)?;
            tool.finish()?;
        }
        writer.finish()?;
        Ok(manifest.taken_at)
    };
    tokio::task::spawn_blocking(write).await?
}

fn add_files(writer: &mut Writer<Sparing>, root: &Path, relative: &Path) -> anyhow::Result<()> {
    let path = root.join(relative);
    let unreadable = || format!("cannot read {}", path.display());
    if path.is_dir() {
        let mut entries = fs::read_dir(&path).with_context(unreadable)?;
        return entries.try_for_each(|entry| add_files(writer, root, &relative.join(entry?.file_name())));
    }
    match fs::read(&path) {
        // Plain HTTP has no certificates, and a renewal renames files.
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        content => writer.add(relative, &content.with_context(unreadable)?),
    }
}
