//! The files of automatic certificates. `HOST.pem` has the key too, so that both are replaced at once.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use gateway::config::TlsConfig;
use jiff::Timestamp;
use rustls::sign::CertifiedKey;

use super::State;
use crate::launcher::files;
use crate::server::Installation;
use crate::server::folder::digest_name;

const CERTIFICATE: &str = ".pem";
const FAILURE: &str = ".failure";

/// Each authority has its own folder, so that a certificate from a staging service does not outlast that setting.
pub struct Store(PathBuf);

impl Store {
    pub fn of(Installation { settings, folder, .. }: &Installation) -> Self {
        Self(folder.certificates().join(digest_name(settings.acme.directory.as_bytes())))
    }

    pub fn read(&self, name: &str) -> Option<String> {
        std::fs::read_to_string(self.0.join(name)).ok()
    }

    pub fn write(&self, name: &str, text: &str) -> anyhow::Result<()> {
        std::fs::create_dir_all(&self.0)?;
        files::write_private(&self.0.join(name), text.as_bytes(), None)
    }

    pub fn delete(&self, name: &str) {
        let _ = std::fs::remove_file(self.0.join(name));
    }

    pub fn hosts(&self) -> BTreeSet<String> {
        let names = self
            .0
            .read_dir()
            .into_iter()
            .flatten()
            .filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        names
            .filter_map(|name| {
                Some(name.strip_suffix(CERTIFICATE).or(name.strip_suffix(FAILURE))?.to_owned())
            })
            .collect()
    }

    pub fn load(&self, host: &str) -> anyhow::Result<CertifiedKey> {
        let file = format!("{}/{host}{CERTIFICATE}", self.0.display());
        gateway::server::load_certificate(&TlsConfig {
            cert_file: file.clone(),
            key_file: file,
            automatic: None,
        })
    }

    pub fn save(&self, host: &str, pem: &str) -> anyhow::Result<CertifiedKey> {
        self.write(&format!("{host}{CERTIFICATE}"), pem)?;
        self.delete(&format!("{host}{FAILURE}"));
        self.load(host)
    }

    pub fn record_failure(&self, host: &str, failure: &str) {
        // The log has it too.
        let _ = self.write(&format!("{host}{FAILURE}"), failure);
    }

    pub fn remove(&self, host: &str) {
        self.delete(&format!("{host}{CERTIFICATE}"));
        self.delete(&format!("{host}{FAILURE}"));
    }

    pub fn state(&self, host: String) -> State {
        let expires_at =
            self.load(&host).and_then(|key| Validity::of(&key)).ok().map(|validity| validity.until);
        State { failure: self.read(&format!("{host}{FAILURE}")), expires_at, host }
    }
}

pub struct Validity {
    from: Timestamp,
    pub until: Timestamp,
}

impl Validity {
    pub fn of(key: &CertifiedKey) -> anyhow::Result<Self> {
        let (_, certificate) = x509_parser::parse_x509_certificate(key.end_entity_cert()?)?;
        let validity = certificate.validity();
        // Some certificates end with the year 9999, a day after the last `Timestamp`.
        let until = Timestamp::from_second(validity.not_after.timestamp()).unwrap_or(Timestamp::MAX);
        Ok(Self { from: Timestamp::from_second(validity.not_before.timestamp())?, until })
    }

    /// The last third of a certificate's life is the time for renewing it, however long that life is.
    pub fn renewal_in(&self, now: Timestamp) -> Duration {
        let left = self.until.duration_since(now) - self.until.duration_since(self.from) / 3;
        left.try_into().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renewal_is_due_after_two_thirds() {
        let at = |second| Timestamp::from_second(second).unwrap();
        let validity = Validity { from: at(0), until: at(90) };
        assert_eq!([0, 59, 60, 100].map(|now| validity.renewal_in(at(now)).as_secs()), [60, 1, 0, 0]);
    }
}
