//! The layout of an installation's data folder, which only its owner can enter.

use std::fs::{File, Permissions, TryLockError};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use anyhow::Context;

use crate::launcher::files;
use crate::launcher::users::User;

#[derive(Clone, Debug)]
pub struct Folder(PathBuf);

impl Folder {
    pub fn new(root: impl Into<PathBuf>) -> Self {
        Self(root.into())
    }

    pub fn root(&self) -> &Path {
        &self.0
    }

    pub fn keys(&self) -> PathBuf {
        self.0.join("keys")
    }

    pub fn master_key(&self) -> PathBuf {
        self.keys().join("master")
    }

    /// Exists until the start after the first admin was created.
    pub fn setup_token(&self) -> PathBuf {
        self.keys().join("setup")
    }

    pub fn postgres(&self) -> PathBuf {
        self.0.join("postgres")
    }

    pub fn registry(&self) -> PathBuf {
        self.0.join("registry")
    }

    pub fn certificates(&self) -> PathBuf {
        self.0.join("certificates")
    }

    /// What each start can create again.
    pub fn run(&self) -> PathBuf {
        self.0.join("run")
    }

    /// The settings with which a service was last started, for commands such as `verify` and `reseal`.
    pub fn service_file(&self, service: &str) -> PathBuf {
        self.run().join(format!("{service}.toml"))
    }

    pub fn has_data(&self) -> bool {
        [self.master_key(), self.postgres(), self.registry()].iter().any(|path| path.exists())
    }

    /// Also takes over a folder that a package or a volume has created.
    pub fn create(&self, owner: Option<&User>) -> anyhow::Result<()> {
        let create = || {
            std::fs::create_dir_all(&self.0)?;
            if let Some(user) = owner {
                std::os::unix::fs::chown(&self.0, Some(user.uid), Some(user.gid))?;
            }
            std::fs::set_permissions(&self.0, Permissions::from_mode(0o700))
        };
        create().with_context(|| format!("cannot create the folder {}", self.0.display()))?;
        [self.keys(), self.run()].iter().try_for_each(|path| files::make_folder(path, 0o700, owner))
    }

    /// Reserves the folder until the file is dropped or the process ends.
    pub fn lock(&self) -> anyhow::Result<File> {
        files::make_folder(&self.run(), 0o700, None)?;
        let path = self.run().join("lock");
        let file = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
        match file.try_lock() {
            Ok(()) => Ok(file),
            Err(TryLockError::WouldBlock) => anyhow::bail!(
                "Marquee is already running on {}; stop it first (systemctl stop marquee)",
                self.0.display()
            ),
            Err(TryLockError::Error(error)) => Err(error).context(format!("cannot lock {}", path.display())),
        }
    }

    pub fn is_served(&self) -> bool {
        File::open(self.run().join("lock")).is_ok_and(|file| file.try_lock_shared().is_err())
    }
}

/// A short name for a file that stands for this text.
pub(super) fn digest_name(text: &[u8]) -> String {
    data_encoding::HEXLOWER.encode(&ring::digest::digest(&ring::digest::SHA256, text).as_ref()[..8])
}
