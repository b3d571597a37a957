//! Where a backup is written: a hidden file that gets its name when it is complete, on a disk that it must not fill.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use anyhow::{Context, anyhow, ensure};

/// What a backup leaves free, because Postgres may share the disk, and stops when it is full.
const RESERVE_BYTES: u64 = 128 << 20;
const UNFINISHED: &str = ".marquee-unfinished-";
const FULL: &str = "the disk for backups is full; delete old backups and lower `backup.keep_days`, or set `backup.dir` to another disk";

/// It is deleted unless it is kept.
pub struct Unfinished {
    pub file: File,
    hidden: PathBuf,
    path: PathBuf,
}

impl Unfinished {
    pub fn create(path: &Path) -> anyhow::Result<Self> {
        require_unused(path)?;
        let path = std::path::absolute(path)?;
        let dir = path.parent().context("the path names no file")?;
        remove_abandoned(dir);
        let hidden = dir.join(format!("{UNFINISHED}{:016x}", rand::random::<u64>()));
        let file = File::options().write(true).create_new(true).mode(0o600).open(&hidden);
        let file =
            file.map_err(|error| anyhow!("cannot write to {}: {}", dir.display(), explained(error)))?;
        // Some network disks have no locks. Nothing counts as abandoned there.
        let _ = file.try_lock();
        Ok(Self { file, hidden, path })
    }

    pub fn keep(self) -> anyhow::Result<()> {
        self.file.sync_all().map_err(explained)?;
        require_unused(&self.path)?;
        fs::rename(&self.hidden, &self.path).map_err(explained)?;
        // Not every file system can flush a folder.
        let _ = File::open(self.path.with_file_name("")).and_then(|dir| dir.sync_all());
        Ok(())
    }
}

impl Drop for Unfinished {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.hidden);
    }
}

fn require_unused(path: &Path) -> anyhow::Result<()> {
    ensure!(path.symlink_metadata().is_err(), "{} exists; choose another name, or delete it", path.display());
    Ok(())
}

/// The files of backups that were killed.
fn remove_abandoned(dir: &Path) {
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with(UNFINISHED)
            && entry.metadata().is_ok_and(|file| file.is_file() && file.len() > 0)
            && File::open(entry.path()).is_ok_and(|file| file.try_lock().is_ok())
        {
            let _ = fs::remove_file(entry.path());
        }
    }
}

fn explained(error: io::Error) -> io::Error {
    io::Error::other(match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => FULL,
        ErrorKind::NotFound => "the folder does not exist; create it, or mount its disk",
        ErrorKind::PermissionDenied => "permission denied; give the folder to the user that runs Marquee",
        ErrorKind::ReadOnlyFilesystem => {
            "the folder is read-only; under systemd, add it to `ReadWritePaths` with `systemctl edit marquee`"
        }
        _ => return error,
    })
}

/// A file or a pipe.
pub struct Sparing(pub File);

impl Sparing {
    pub fn require_room(&self) -> io::Result<()> {
        // Pipes and some network disks report no size.
        let is_full =
            |disk: rustix::fs::StatVfs| disk.f_blocks > 0 && disk.f_bavail * disk.f_frsize < RESERVE_BYTES;
        if rustix::fs::fstatvfs(&self.0).is_ok_and(is_full) && self.0.metadata()?.is_file() {
            return Err(io::Error::other(FULL));
        }
        Ok(())
    }
}

impl Write for Sparing {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.require_room()?;
        self.0.write(bytes).map_err(explained)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_complete_files_remain_and_none_is_replaced() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("backup");
        fs::write(dir.path().join(format!("{UNFINISHED}killed")), "half").unwrap();
        let mut first = Unfinished::create(&path).unwrap();
        first.file.write_all(b"first").unwrap();
        let second = Unfinished::create(&path).unwrap();
        first.keep().unwrap();
        assert!(second.keep().unwrap_err().to_string().contains("exists"));
        assert_eq!((fs::read_dir(&dir).unwrap().count(), fs::read(path).unwrap()), (1, b"first".to_vec()));
    }
}
