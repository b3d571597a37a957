//! Names a full disk as the cause, where Postgres and the registry would report only its effects.

use std::path::Path;

use super::Folder;

const MIB: u64 = 1024 * 1024;
/// A new database, or several segments of its log.
const MIN_FREE_MIB: u64 = 100;

/// A disk without free inodes takes no new file, so it counts as full.
pub fn free_bytes(folder: &Path) -> std::io::Result<u64> {
    let disk = rustix::fs::statvfs(folder)?;
    let has_no_inodes = disk.f_files > 0 && disk.f_favail == 0;
    Ok(if has_no_inodes { 0 } else { disk.f_bavail.saturating_mul(disk.f_frsize) })
}

pub fn require_room(folder: &Folder) -> anyhow::Result<()> {
    let Some(free) = folder.root().ancestors().find_map(|path| free_bytes(path).ok()) else {
        return Ok(());
    };
    let free_mib = free / MIB;
    anyhow::ensure!(
        free_mib >= MIN_FREE_MIB,
        "the disk of {} is full: {free_mib} MiB are free, and Marquee needs {MIN_FREE_MIB}. Enlarge it, or move old backups \
         and other files away; never delete anything in `postgres` or `registry`",
        folder.root().display()
    );
    Ok(())
}
