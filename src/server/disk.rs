//! Names a full disk as the cause, where Postgres and the registry would report only its effects.

use super::Folder;

const MIB: u64 = 1024 * 1024;
/// A new database, or several segments of its log.
const MIN_FREE_MIB: u64 = 100;

pub fn require_room(folder: &Folder) -> anyhow::Result<()> {
    let Some(disk) = folder.root().ancestors().find_map(|path| rustix::fs::statvfs(path).ok()) else {
        return Ok(());
    };
    let free_mib = disk.f_bavail.saturating_mul(disk.f_frsize) / MIB;
    anyhow::ensure!(
        free_mib >= MIN_FREE_MIB,
        "the disk of {} is full: {free_mib} MiB are free, and Marquee needs {MIN_FREE_MIB}. Enlarge it, or move old backups \
         and other files away; never delete anything in `postgres` or `registry`",
        folder.root().display()
    );
    Ok(())
}
