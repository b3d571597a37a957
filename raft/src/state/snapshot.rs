//! The registry's snapshot format: a JSON head with regions and sessions, which are few, then the journals as
//! rows of fixed size. So a million journals are written in one pass, and reading them parses no text.
//!
//! Layout: `MQRG`, version (u16), length of the head (u32), head, number of journals (u64), rows of
//! [`ROW_BYTES`]; integers in little endian.

use std::collections::BTreeMap;

use common::{JournalId, RegionName};
use serde::{Deserialize, Serialize};

use super::journals::{JournalTable, NO_REGIONS, Row};
use super::record::{PlatformRecord, RegionRecord};
use super::{Registry, Session};
use crate::legacy::SNAPSHOT_WITHOUT_PLATFORM;

const MAGIC: &[u8; 4] = b"MQRG";
/// Rows of version 1 lack the last two bytes, the former replicas.
const VERSION: u16 = 3;
const ROW_BYTES: usize = 16 + 8 + 1 + 1 + 2 + 2 + 2;

/// The bytes are not a snapshot that this build can read.
#[derive(Debug, thiserror::Error)]
#[error("unreadable registry snapshot: {0}")]
pub struct BadSnapshot(String);

#[derive(Serialize, Deserialize)]
struct Head {
    regions: Vec<RegionRecord>,
    sessions: Vec<Session>,
    last_session: u64,
    names: Vec<RegionName>,
    sets: Vec<Vec<u8>>,
    #[serde(default)]
    placed: Vec<JournalId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    platform: Option<PlatformRecord>,
}

impl Registry {
    pub fn to_bytes(&self) -> Vec<u8> {
        let head = Head {
            regions: self.regions.values().cloned().collect(),
            sessions: self.sessions.values().cloned().collect(),
            last_session: self.last_session,
            names: self.journals.names.clone(),
            sets: self.journals.sets.clone(),
            placed: self.pinned.iter().copied().collect(),
            platform: (self.platform.version > 1).then(|| self.platform.clone()),
        };
        let version = if head.platform.is_some() { VERSION } else { SNAPSHOT_WITHOUT_PLATFORM };
        let head = serde_json::to_vec(&head).expect("plain structs can be serialized");
        let mut bytes = Vec::with_capacity(18 + head.len() + self.journals.rows.len() * ROW_BYTES);
        bytes.extend_from_slice(MAGIC);
        bytes.extend_from_slice(&version.to_le_bytes());
        let head_len = u32::try_from(head.len()).expect("regions and sessions take far less than 4 GiB");
        bytes.extend_from_slice(&head_len.to_le_bytes());
        bytes.extend_from_slice(&head);
        bytes.extend_from_slice(&(self.journals.rows.len() as u64).to_le_bytes());
        for (id, row) in &self.journals.rows {
            bytes.extend_from_slice(id);
            bytes.extend_from_slice(&row.epoch.to_le_bytes());
            bytes.extend_from_slice(&[row.home, row.owner]);
            bytes.extend_from_slice(&row.replicas.to_le_bytes());
            bytes.extend_from_slice(&row.prior.to_le_bytes());
            bytes.extend_from_slice(&row.past.to_le_bytes());
        }
        bytes
    }

    pub fn from_bytes(bytes: &[u8]) -> Result<Self, BadSnapshot> {
        let mut reader = Reader(bytes);
        if &reader.array::<4>()? != MAGIC {
            return Err(BadSnapshot("wrong magic bytes".into()));
        }
        let version = u16::from_le_bytes(reader.array()?);
        if !(1..=VERSION).contains(&version) {
            return Err(BadSnapshot(format!("unknown version {version}")));
        }
        let head_len = u32::from_le_bytes(reader.array()?) as usize;
        let head: Head = serde_json::from_slice(reader.take(head_len)?)
            .map_err(|e| BadSnapshot(format!("invalid head: {e}")))?;
        let mut journals = JournalTable { names: head.names, sets: head.sets, rows: BTreeMap::new() };
        if journals.sets.iter().flatten().any(|name| usize::from(*name) >= journals.names.len()) {
            return Err(BadSnapshot("a set names an unknown region".into()));
        }
        let count = u64::from_le_bytes(reader.array()?);
        let mut rows = Vec::new();
        for _ in 0..count {
            let id = reader.array::<16>()?;
            let epoch = u64::from_le_bytes(reader.array()?);
            let [home, owner] = reader.array()?;
            let replicas = u16::from_le_bytes(reader.array()?);
            let prior = u16::from_le_bytes(reader.array()?);
            let past = if version == 1 { NO_REGIONS } else { u16::from_le_bytes(reader.array()?) };
            let row = Row { epoch, home, owner, replicas, prior, past };
            if !journals.is_consistent(row) {
                return Err(BadSnapshot("a show names an unknown region".into()));
            }
            rows.push((id, row));
        }
        if !reader.0.is_empty() {
            return Err(BadSnapshot("unexpected bytes at the end".into()));
        }
        // Collecting sorted rows builds the map with full nodes and without splits.
        journals.rows = rows.into_iter().collect();
        Ok(Self {
            platform: head.platform.unwrap_or_default(),
            regions: head.regions.into_iter().map(|r| (r.name.clone(), r)).collect(),
            sessions: head.sessions.into_iter().map(|s| (s.record.no, s)).collect(),
            last_session: head.last_session,
            journals,
            pinned: head.placed.into_iter().collect(),
        })
    }
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, len: usize) -> Result<&'a [u8], BadSnapshot> {
        let (taken, rest) =
            self.0.split_at_checked(len).ok_or_else(|| BadSnapshot("unexpected end".into()))?;
        self.0 = rest;
        Ok(taken)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], BadSnapshot> {
        Ok(self.take(N)?.try_into().expect("`take` returns the requested number of bytes"))
    }
}
