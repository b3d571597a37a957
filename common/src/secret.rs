//! Secret settings. A setting is either the value itself, or `file:PATH`. The file has one value on each line, so that
//! it can hold the old and the new one during a change.
//!
//! Invariant: a secret has at least one value. If its file becomes unreadable or empty, the last values stay in use.

use std::fmt;
use std::sync::{Arc, Mutex};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';

/// A value that is never printed in logs or errors.
#[derive(Clone, Default)]
pub struct Secret {
    initial: String,
    file: Option<Arc<File>>,
}

struct File {
    path: String,
    last_valid: Mutex<Vec<String>>,
}

impl Secret {
    pub fn new(text: impl Into<String>) -> Self {
        Self { initial: text.into(), file: None }
    }

    /// # Errors
    /// If the setting names a file that is unreadable or empty.
    pub fn from_setting(setting: &str) -> anyhow::Result<Self> {
        let Some(path) = setting.strip_prefix("file:") else { return Ok(Self::new(setting)) };
        let values = read(path)?;
        let initial = values[0].clone();
        let file = File { path: path.to_owned(), last_valid: Mutex::new(values) };
        Ok(Self { initial, file: Some(Arc::new(file)) })
    }

    /// The first value when the setting was loaded. The name makes every use easy to find in a review.
    pub fn reveal(&self) -> &str {
        &self.initial
    }

    /// The first of the present values.
    pub fn reveal_current(&self) -> String {
        self.reveal_all().swap_remove(0)
    }

    /// The present values. Each call reads the file, if there is one.
    pub fn reveal_all(&self) -> Vec<String> {
        let Some(file) = &self.file else { return vec![self.initial.clone()] };
        let mut last_valid = file.last_valid.lock().expect("no code panics while holding it");
        match read(&file.path) {
            Ok(values) => *last_valid = values,
            Err(error) => tracing::error!(%error, "the former values of a secret stay in use"),
        }
        last_valid.clone()
    }

    /// The inverse of [`Self::from_setting`].
    pub fn reveal_setting(&self) -> String {
        self.file.as_ref().map_or_else(|| self.initial.clone(), |file| format!("file:{}", file.path))
    }
}

fn read(path: &str) -> anyhow::Result<Vec<String>> {
    let text =
        std::fs::read_to_string(path).map_err(|error| anyhow::anyhow!("cannot read {path}: {error}"))?;
    let values: Vec<String> = text
        .trim_start_matches(BYTE_ORDER_MARK)
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
        .collect();
    anyhow::ensure!(!values.is_empty(), "{path} is empty");
    Ok(values)
}

impl PartialEq for Secret {
    fn eq(&self, other: &Self) -> bool {
        self.reveal_setting() == other.reveal_setting()
    }
}

impl Eq for Secret {}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.initial.is_empty() { "(unset)" } else { "(secret)" })
    }
}

impl Serialize for Secret {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.reveal_setting())
    }
}

impl<'de> Deserialize<'de> for Secret {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_setting(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_read_again_and_its_last_values_are_kept() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let setting = serde_json::json!(format!("file:{}", file.path().display()));
        assert!(serde_json::from_value::<Secret>(setting.clone()).is_err(), "the file is empty");
        std::fs::write(file.path(), "old\n").unwrap();
        let secret: Secret = serde_json::from_value(setting.clone()).unwrap();
        assert_eq!(secret.reveal(), "old");
        assert_eq!(serde_json::to_value(&secret).unwrap(), setting);
        std::fs::write(file.path(), "\u{feff}new\r\n\nold").unwrap();
        assert_eq!(secret.reveal_all(), ["new", "old"]);
        drop(file);
        assert_eq!(secret.reveal_current(), "new");
    }
}
