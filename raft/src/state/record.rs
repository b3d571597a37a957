//! The registry's records, as its clients see them, and the changes that watchers receive.

use std::fmt;

use common::{JournalId, RegionName};
use serde::{Deserialize, Serialize};

/// A journal's ownership.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JournalRecord {
    pub id: JournalId,
    /// The region that created the journal, and that owns it in normal operation.
    pub home: RegionName,
    /// The region that may lead the journal.
    pub owner: RegionName,
    /// Starts at 1, and increases by one with every change of `owner` or `replicas`, and when a replica's
    /// store was lost. A rebuild of the registry raises it by far more.
    pub epoch: u64,
    pub replicas: Vec<RegionName>,
    /// The previous replica set while a change of it is not settled, else empty.
    pub prior: Vec<RegionName>,
}

/// One run of one regional process.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SessionRecord {
    /// Never 0, never reused, and higher than every earlier number.
    pub no: u64,
    pub region: RegionName,
    /// The process's URL for gateways.
    pub http_url: String,
    /// The process's URL for replication between regions; empty if it serves none.
    pub grpc_url: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum RegionState {
    #[default]
    Up,
    Draining,
    Down,
}

impl RegionState {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Draining => "draining",
            Self::Down => "down",
        }
    }
}

impl fmt::Display for RegionState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The public key of a region's ticket signatures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketKey {
    pub kid: String,
    /// Ed25519.
    pub public_key: [u8; 32],
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegionRecord {
    pub name: RegionName,
    pub state: RegionState,
    /// The incarnation of its store. It increases when the store has lost recent writes, and when the region
    /// is given up.
    #[serde(default)]
    pub incarnation: u64,
    /// While the region is down: whether it was draining before and must continue when it is up again.
    #[serde(default)]
    pub drains: bool,
    /// An operator has given the region up while it was down: it belongs to no replica set until it is up
    /// again.
    #[serde(default)]
    pub given_up: bool,
    /// Entries that its store holds from incarnations before this one are invalid, committed or not, because
    /// the other regions have continued without them.
    #[serde(default)]
    pub disowned: u64,
    /// All keys that the region ever announced, since tickets remain valid after their key is replaced.
    pub ticket_keys: Vec<TicketKey>,
}

impl RegionRecord {
    /// A region that has never lost data.
    pub fn up(name: RegionName) -> Self {
        Self {
            name,
            state: RegionState::Up,
            incarnation: 0,
            drains: false,
            given_up: false,
            disowned: 0,
            ticket_keys: Vec::new(),
        }
    }

    /// Becomes `other` if that is the later record, and keeps the ticket keys of both. A region is given up at the start
    /// of an incarnation, so within one the record without that mark is the later one.
    pub fn merge(&mut self, other: &Self) {
        let mut other = other.clone();
        if (other.incarnation, !other.given_up) > (self.incarnation, !self.given_up) {
            std::mem::swap(self, &mut other);
        }
        for key in other.ticket_keys {
            if !self.ticket_keys.iter().any(|known| known.kid == key.kid) {
                self.ticket_keys.push(key);
            }
        }
    }
}

/// What applies to the platform as a whole.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlatformRecord {
    /// The [version](common::version) in force. It never decreases.
    pub version: u32,
    /// The regions that operators have added to those in the configuration, in that order.
    pub added: Vec<RegionAddress>,
    /// Regions that are being taken out of all replica sets.
    pub leaving: Vec<RegionName>,
    /// Their records remain, because tickets are signed with their keys, and ids contain their tags.
    pub removed: Vec<RegionName>,
}

impl PlatformRecord {
    /// Adds what only `other` knows. A removal is final, so it wins over an addition. One that was only begun may have been
    /// cancelled since, and is left to the operator to repeat.
    pub fn merge(&mut self, other: &Self) {
        self.version = self.version.max(other.version);
        for name in &other.removed {
            if !self.removed.contains(name) {
                self.removed.push(name.clone());
            }
        }
        for address in &other.added {
            if !self.added.iter().any(|known| known.name == address.name) {
                self.added.push(address.clone());
            }
        }
        self.added.retain(|address| !self.removed.contains(&address.name));
        self.leaving.retain(|name| !self.removed.contains(name));
    }
}

/// What gateways need to know about a region.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RegionAddress {
    pub name: RegionName,
    pub display_name: String,
    pub gateway_url: String,
    pub regional_url: String,
    pub latitude: Option<f64>,
    pub longitude: Option<f64>,
}

impl Default for PlatformRecord {
    /// A registry whose log does not name a version was founded at version 1.
    fn default() -> Self {
        Self { version: 1, added: Vec::new(), leaving: Vec::new(), removed: Vec::new() }
    }
}

/// A change that an applied command has made.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Platform(PlatformRecord),
    Region(RegionRecord),
    Session(SessionRecord),
    SessionClosed(u64),
    Journal(JournalRecord),
}
