//! The table `[backup]`.

use std::num::NonZeroU16;
use std::path::PathBuf;

use jiff::civil::{Time, time};
use serde::{Deserialize, Deserializer, Serialize};

use crate::server::Installation;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    pub nightly: bool,
    /// In the machine's time zone.
    #[serde(deserialize_with = "time_of_day")]
    pub at: Time,
    pub keep_days: NonZeroU16,
    /// Relative to the settings file. It is never created, so that a disk which is not mounted is noticed.
    pub dir: Option<PathBuf>,
}

impl Default for Settings {
    fn default() -> Self {
        let keep_days = NonZeroU16::new(14).expect("not zero");
        Self { nightly: true, at: time(3, 30, 0, 0), keep_days, dir: None }
    }
}

fn time_of_day<'de, D: Deserializer<'de>>(input: D) -> Result<Time, D::Error> {
    let time = String::deserialize(input)
        .ok()
        .and_then(|text| format!("{text:0>5}").parse().ok().filter(|_| text.contains(':')));
    time.ok_or_else(|| serde::de::Error::custom("must be a time of day in quotes, such as \"03:30\""))
}

/// The folder for backups.
pub fn directory(installation: &Installation) -> PathBuf {
    match &installation.settings.backup.dir {
        Some(dir) => installation.file.with_file_name("").join(dir),
        None => installation.folder.root().join("backups"),
    }
}
