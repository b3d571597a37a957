//! Authenticated encryption of secrets at rest: private keys under a master key from the environment,
//! personal data under keys that will be destroyed.
//!
//! ChaCha20-Poly1305 (RFC 8439). The output is a random nonce followed by the ciphertext. `context` is
//! authenticated, so that a sealed value cannot be used in another place.

use std::sync::Arc;

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use sha2::{Digest, Sha256};

use crate::config::Secret;

#[derive(Clone)]
pub struct SealingKey {
    bytes: [u8; 32],
    /// For a master key, the setting whose present values seal and open. `bytes` then only derives.
    master: Option<Arc<Secret>>,
}

#[derive(Debug, thiserror::Error)]
#[error(
    "cannot decrypt the value: the key is wrong (for stored keys MARQUEE_MASTER_KEY), or the value was altered"
)]
pub struct CannotOpen;

impl SealingKey {
    /// Derives a key from a text of at least 16 characters, which should be random.
    pub fn from_text(text: &str) -> Result<Self, String> {
        if text.len() < 16 {
            return Err("the master key needs at least 16 characters".into());
        }
        Ok(Self::from_bytes(Sha256::digest(text.as_bytes()).into()))
    }

    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self { bytes, master: None }
    }

    /// A master key, which can change at run time: the first value of `setting` seals, and each value opens.
    pub fn master(setting: &Secret) -> Result<Self, String> {
        Ok(Self::from_text(setting.reveal())?.sealing_with(setting))
    }

    /// A master key that derives the same secrets as this key, whatever the values of `setting` are.
    #[must_use]
    pub fn sealing_with(self, setting: &Secret) -> Self {
        Self { bytes: self.bytes, master: Some(Arc::new(setting.clone())) }
    }

    /// The present values of a master key, except those that are too short. Empty for other keys.
    pub fn master_values(&self) -> Vec<Self> {
        let texts = self.master.as_deref().map(Secret::reveal_all).unwrap_or_default();
        let parse = |text: &String| {
            Self::from_text(text).inspect_err(|why| tracing::error!(%why, "ignoring a master key")).ok()
        };
        // Releases before 0.3 took the byte order mark of a file for a part of the key, and sealed with that.
        let marked =
            |text: &String| Self::from_text(&format!("{}{text}", crate::secret::BYTE_ORDER_MARK)).ok();
        texts
            .iter()
            .filter_map(parse)
            .chain(texts.iter().filter(|text| Self::from_text(text).is_ok()).filter_map(marked))
            .collect()
    }

    /// Creates a random key.
    pub fn generate() -> Self {
        let mut bytes = [0; 32];
        SystemRandom::new().fill(&mut bytes).expect("the system provides random bytes");
        Self::from_bytes(bytes)
    }

    /// The raw key, to be encrypted with another key; the only way to export it.
    pub fn bytes(&self) -> &[u8; 32] {
        &self.bytes
    }

    fn key(&self) -> LessSafeKey {
        LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &self.bytes).expect("the key is 32 bytes long"))
    }

    pub fn seal(&self, context: &str, secret: &[u8]) -> Vec<u8> {
        if let Some(first) = self.master_values().first() {
            return first.seal(context, secret);
        }
        let mut nonce = [0; NONCE_LEN];
        SystemRandom::new().fill(&mut nonce).expect("the system provides random bytes");
        let mut body = secret.to_vec();
        self.key()
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::from(context), &mut body)
            .expect("the message is below the cipher's limit of 256 GiB");
        [nonce.as_slice(), &body].concat()
    }

    /// Derives a secret from the key, `context` and `input` (HMAC-SHA-256). The result is deterministic and
    /// cannot be computed without the key.
    pub fn derive(&self, context: &str, input: &[u8]) -> [u8; 32] {
        let mut mac = hmac::Context::with_key(&hmac::Key::new(hmac::HMAC_SHA256, &self.bytes));
        // The length prefix separates (context, input) from other pairs with the same concatenation.
        mac.update(&(context.len() as u64).to_be_bytes());
        mac.update(context.as_bytes());
        mac.update(input);
        mac.sign().as_ref().try_into().expect("HMAC-SHA-256 returns 32 bytes")
    }

    pub fn open(&self, context: &str, sealed: &[u8]) -> Result<Vec<u8>, CannotOpen> {
        let values = self.master_values();
        if !values.is_empty() {
            return values.iter().find_map(|key| key.open(context, sealed).ok()).ok_or(CannotOpen);
        }
        let (nonce, body) = sealed.split_at_checked(NONCE_LEN).ok_or(CannotOpen)?;
        let nonce = Nonce::try_assume_unique_for_key(nonce).map_err(|_| CannotOpen)?;
        let mut body = body.to_vec();
        let plain = self.key().open_in_place(nonce, Aad::from(context), &mut body).map_err(|_| CannotOpen)?;
        Ok(plain.to_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_file_with_a_byte_order_mark_opens_what_was_sealed_with_or_without_it() {
        let (file, plain) = (tempfile::NamedTempFile::new().unwrap(), "sixteen characters or more");
        let marked = format!("\u{feff}{plain}");
        std::fs::write(&file, &marked).unwrap();
        let setting = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
        for text in [plain, &marked] {
            let sealed = SealingKey::from_text(text).unwrap().seal("test", b"secret");
            assert_eq!(SealingKey::master(&setting).unwrap().open("test", &sealed).unwrap(), b"secret");
        }
    }

    #[test]
    fn opens_only_unaltered_with_the_same_key_and_context() {
        let key = SealingKey::from_text("a long enough master key").unwrap();
        let sealed = key.seal("jwt", b"secret");
        assert_eq!(key.open("jwt", &sealed).unwrap(), b"secret");
        assert!(key.open("ticket", &sealed).is_err());
        assert!(SealingKey::from_text("another long enough key").unwrap().open("jwt", &sealed).is_err());
        let mut altered = sealed.clone();
        altered[20] ^= 1;
        assert!(key.open("jwt", &altered).is_err());
        assert!(key.open("jwt", &sealed[..5]).is_err());
    }

    #[test]
    fn a_master_key_follows_its_file_and_derives_the_same_secrets() {
        let (old, new) = ("the former master key", "the present master key");
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), old).unwrap();
        let setting = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
        let key = SealingKey::master(&setting).unwrap();
        let (before, derived) = (key.seal("jwt", b"secret"), key.derive("a", b"b"));
        std::fs::write(file.path(), format!("{new}\n{old}")).unwrap();
        let after = key.seal("jwt", &key.open("jwt", &before).unwrap());
        std::fs::write(file.path(), new).unwrap();
        assert!(key.open("jwt", &before).is_err());
        assert_eq!(key.open("jwt", &after).unwrap(), b"secret");
        assert_eq!(key.derive("a", b"b"), derived);
    }

    #[test]
    fn derived_secrets_differ_by_key_context_and_input() {
        let key = SealingKey::from_text("a long enough master key").unwrap();
        assert_eq!(key.derive("a", b"bc"), key.derive("a", b"bc"));
        assert_ne!(key.derive("a", b"bc"), key.derive("ab", b"c"));
        assert_ne!(key.derive("a", b"bc"), key.derive("a", b"bd"));
        let other = SealingKey::from_text("another long enough key").unwrap();
        assert_ne!(key.derive("a", b"bc"), other.derive("a", b"bc"));
    }
}
