//! How the last backups went. It is kept apart from their files, which owners move elsewhere.

use std::path::PathBuf;

use common::clock;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::launcher::files::write_private;
use crate::server::Folder;

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct History {
    pub last: Option<Timestamp>,
    pub last_nightly: Option<Timestamp>,
    /// Of the last nightly attempt, with its remedy.
    pub failure: Option<String>,
}

fn path(folder: &Folder) -> PathBuf {
    folder.root().join("backup.json")
}

impl History {
    pub fn read(folder: &Folder) -> Self {
        std::fs::read(path(folder))
            .ok()
            .and_then(|json| serde_json::from_slice(&json).ok())
            .unwrap_or_default()
    }

    /// A failure is only logged: a backup to another disk must succeed while this one is full.
    pub(super) fn update(folder: &Folder, change: impl FnOnce(&mut Self)) {
        let mut history = Self::read(folder);
        change(&mut history);
        let json = serde_json::to_vec(&history).expect("plain data");
        if let Err(error) = write_private(&path(folder), &json, None) {
            tracing::warn!("{error:#}");
        }
    }
}

/// When `init` or `restore` has filled the folder. The first backup is due in the night after.
pub fn installed_at(folder: &Folder) -> Timestamp {
    let written = std::fs::metadata(folder.master_key()).and_then(|file| file.modified());
    let written = written.ok().and_then(|time| Timestamp::try_from(time).ok()).unwrap_or_default();
    written + SignedDuration::from_secs(clock::offset_secs())
}
