//! A reservation's contact as the journal stores it. It is sealed (encrypted) before it reaches the core,
//! which can only compare two contacts, by their digests.

use std::fmt;
use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thin_vec::ThinVec;

use crate::journal::snapshot::packed;

/// A sealed contact and its digest in one allocation, so that `Option<Contact>` takes one word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact(ThinVec<u8>);

/// Equal for the same contact within one show. A keyed digest, from which the contact cannot be recovered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct ContactDigest(u64);

impl ContactDigest {
    /// The digest is truncated to this many bytes.
    pub const BYTES: usize = 6;
}

impl Contact {
    pub fn new(digest: [u8; ContactDigest::BYTES], sealed: &[u8]) -> Self {
        Self(digest.iter().chain(sealed).copied().collect())
    }

    pub fn digest(&self) -> ContactDigest {
        let bytes = self.0.iter().take(ContactDigest::BYTES);
        ContactDigest(bytes.fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    /// The sealed contact; empty if only the digest is known.
    pub fn sealed(&self) -> &[u8] {
        self.0.get(ContactDigest::BYTES..).unwrap_or_default()
    }
}

/// The representation in the journal and the tables.
impl fmt::Display for Contact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&BASE64URL_NOPAD.encode(&self.0))
    }
}

impl FromStr for Contact {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let bytes = BASE64URL_NOPAD.decode(text.as_bytes()).map_err(|_| "a sealed contact is base64url")?;
        if bytes.len() < ContactDigest::BYTES {
            return Err("a sealed contact begins with its digest");
        }
        Ok(Self(bytes.into_iter().collect()))
    }
}

impl Serialize for Contact {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Contact {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(Text)
    }
}

struct Text;

impl Visitor<'_> for Text {
    type Value = Contact;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a contact")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Contact, E> {
        // A plain-text mail address from before contacts were sealed. Base64 does not contain this character.
        if text.contains('@') { Ok(Contact::counted(text)) } else { text.parse().map_err(E::custom) }
    }
}

packed!(struct Contact(_));
