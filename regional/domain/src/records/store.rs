//! A store: records that take effect together. It is both the command and the event.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use types::{RegionName, UserId};

use crate::journal::snapshot::packed;

/// The most records in one store, and the most audit notes.
pub const MAX_RECORDS: usize = 1_000;
/// The longest JSON of one store. A call between processes carries at most 4 MiB.
pub const MAX_BYTES: usize = 3 << 20;
const MAX_KIND: usize = 32;
const MAX_KEY: usize = 128;
/// The journal's reader rejects JSON beyond 128 levels, so such an entry could be written and never be read.
const MAX_DEPTH: usize = 32;

/// The latest record of each kind and key counts. The value `null` removes the key.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Record {
    pub kind: String,
    pub key: String,
    pub value: Value,
}

/// Random. A repetition of a store has the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct StoreId(#[serde(with = "crate::journal::event::hex16")] pub [u8; 16]);

/// A line of the audit log, without its id and its time, which follow from the entry.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AuditNote {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor: Option<UserId>,
    pub action: String,
    pub target: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Value>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Value>,
    pub address: String,
    pub region: RegionName,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Store {
    pub id: StoreId,
    /// The revision on which the sender has decided. The store makes the next one.
    pub after: u64,
    pub records: Vec<Record>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub audit: Vec<AuditNote>,
}

impl Record {
    /// The length of its JSON.
    pub fn bytes(&self) -> usize {
        json_bytes(self)
    }
}

impl Store {
    /// Err: the limit that it exceeds.
    pub fn check(&self) -> Result<(), &'static str> {
        if self.records.len().max(self.audit.len()) > MAX_RECORDS {
            return Err("the change has too many records");
        }
        if self.records.iter().any(|record| record.kind.len() > MAX_KIND || record.key.len() > MAX_KEY) {
            return Err("the kind or the key of a record is too long");
        }
        let noted = self.audit.iter().flat_map(|note| note.before.iter().chain(&note.after));
        if !self.records.iter().map(|record| &record.value).chain(noted).all(|value| fits(value, MAX_DEPTH)) {
            return Err("a record is nested too deeply");
        }
        if json_bytes(self) > MAX_BYTES { Err("the change is too large") } else { Ok(()) }
    }
}

fn fits(value: &Value, levels: usize) -> bool {
    match value {
        Value::Array(items) => levels > 0 && items.iter().all(|item| fits(item, levels - 1)),
        Value::Object(fields) => levels > 0 && fields.values().all(|field| fits(field, levels - 1)),
        _ => true,
    }
}

fn json_bytes(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).expect("records are plain data").len()
}

packed!(struct StoreId(_));
