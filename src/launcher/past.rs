//! Sets back the clock of the processes that sell, so that the demo's past days come from real sales. Journals, books and
//! reports then need no way to write into the past.
//!
//! Invariant: only a new platform has a past, and its lag only shrinks, so no journal sees time run backwards.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use anyhow::Context;
use jiff::{SignedDuration, Timestamp};

use super::parts::Service;

const FILE: &str = "clock-lag";

pub struct Past {
    file: PathBuf,
}

impl Past {
    /// Call this before any process starts. `folder` is one that all of them can reach.
    pub(super) fn begin(folder: &Path, days_ago: u32) -> anyhow::Result<Self> {
        let past = Self { file: folder.join(FILE) };
        past.go_to(days_ago)?;
        Ok(past)
    }

    /// What a process of this service needs to follow the lag. Tokens and sessions keep the real time.
    pub(super) fn variable(&self, service: Service) -> Option<(String, String)> {
        matches!(service, Service::Regional | Service::Provider)
            .then(|| (common::clock::LAG_VARIABLE.to_owned(), self.file.display().to_string()))
    }

    /// Returns the time that the processes now read.
    pub fn go_to(&self, days_ago: u32) -> anyhow::Result<Timestamp> {
        let secs = i64::from(days_ago) * 86_400;
        // A process that read half a file would take the lag as over.
        let new = self.file.with_extension("new");
        fs::write(&new, secs.to_string())
            .and_then(|()| fs::set_permissions(&new, fs::Permissions::from_mode(0o644)))
            .and_then(|()| fs::rename(&new, &self.file))
            .with_context(|| format!("cannot write {}", self.file.display()))?;
        Ok(common::clock::now() - SignedDuration::from_secs(secs))
    }

    pub fn end(&self) -> anyhow::Result<()> {
        fs::remove_file(&self.file).with_context(|| format!("cannot remove {}", self.file.display()))
    }
}
