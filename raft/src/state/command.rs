//! The commands in the log, and their results.
//!
//! Invariant: an entry that was written once can be read by all later versions. Each entry carries its format
//! version. A voter rejects an unknown version or command, and falls behind instead of skipping it.

use common::{JournalId, RegionName};
use serde::{Deserialize, Serialize};

use super::rebuild::Rebuild;
use super::record::{JournalRecord, PlatformRecord, RegionAddress, RegionRecord, TicketKey};

/// The version of the log's format. It is raised when an old voter could not apply a new entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "u16", try_from = "u16")]
pub struct Format(u16);

impl Format {
    /// The highest version that this build can read.
    pub const CURRENT: Self = Self(7);
}

impl From<Format> for u16 {
    fn from(format: Format) -> Self {
        format.0
    }
}

impl TryFrom<u16> for Format {
    type Error = String;

    fn try_from(version: u16) -> Result<Self, String> {
        if (1..=Self::CURRENT.0).contains(&version) {
            Ok(Self(version))
        } else {
            Err(format!("log entries have the unknown format {version}; this voter must be upgraded"))
        }
    }
}

/// One log entry's body.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Proposal {
    #[serde(rename = "v")]
    pub format: Format,
    #[serde(rename = "do")]
    pub command: Command,
}

impl Proposal {
    /// Uses the lowest format that contains the command, so that voters of the previous release can apply as
    /// many entries as possible.
    pub fn new(command: Command) -> Self {
        Self { format: Format(command.format()), command }
    }
}

/// A change of the registry. It contains all that its result depends on besides the state and the log index.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    OpenSession(OpenSession),
    /// Registers a journal with its home region as first owner. A repeated command returns the present record.
    #[serde(rename = "create_show")]
    CreateJournal {
        id: JournalId,
        home: RegionName,
        replicas: Vec<RegionName>,
    },
    /// The region is lost: each journal that it owns moves to another replica that is up. One command for all
    /// journals, so that none can be missed.
    RegionDown {
        region: RegionName,
    },
    /// The region is healthy again, with its journals caught up.
    RegionUp {
        region: RegionName,
    },
    /// The region gets no further journals, and the journals that it owns are moved to other regions.
    Drain {
        region: RegionName,
    },
    Undrain {
        region: RegionName,
    },
    /// An operator's move to another replica. `if_epoch` is the epoch that the caller read: of two moves with
    /// the same epoch one succeeds.
    Move {
        #[serde(rename = "show")]
        journal: JournalId,
        to: RegionName,
        if_epoch: u64,
    },
    /// Changes the replica set. The previous set is kept until [`Command::Settled`].
    ChangeReplicas {
        #[serde(rename = "show")]
        journal: JournalId,
        replicas: Vec<RegionName>,
        if_epoch: u64,
    },
    /// The leader of `epoch` has committed its first entry on majorities of both sets.
    Settled {
        #[serde(rename = "show")]
        journal: JournalId,
        epoch: u64,
    },
    /// The region's store lost recent writes, for example after a restore (R5). `incarnation` is the one that
    /// was lost: a second report of the same loss has no effect.
    StoreLost {
        region: RegionName,
        incarnation: u64,
    },
    /// The process has sent no heartbeats for too long.
    CloseSession {
        no: u64,
    },
    /// The registry's own move: away from a draining region, or back home. Unlike after an operator's
    /// [`Command::Move`], the journal may later be moved home again.
    Relocate {
        #[serde(rename = "show")]
        journal: JournalId,
        to: RegionName,
        if_epoch: u64,
    },
    /// Removes a region that is down from the replica set of every journal, without waiting for its return.
    GiveUp {
        region: RegionName,
        /// The most journals that may lose acknowledged changes. Absent in format 4, where the region that sent
        /// the command had checked the number.
        #[serde(default = "crate::legacy::no_limit")]
        at_risk: u64,
    },
    /// Adds a region that was given up, and is up again, back to the journal's replicas. Issued by the registry
    /// itself.
    Rejoin {
        #[serde(rename = "show")]
        journal: JournalId,
        region: RegionName,
        if_epoch: u64,
    },
    /// Raises the platform version; a lower one has no effect. Voters of older versions cannot read the log from here on.
    RaiseVersion {
        version: u32,
    },
    /// Publishes or replaces a region's addresses, and cancels its removal. The region then joins every replica set.
    AddRegion(RegionAddress),
    /// Marks a region as leaving, or as removed if it is in no replica set any more.
    RemoveRegion {
        region: RegionName,
    },
    /// One step of a rebuild from the regions' stores.
    Rebuild(Box<Rebuild>),
    /// Commands that share one entry. They are applied in order, and each has its own result.
    Batch(Vec<Command>),
}

impl Command {
    /// The journal that the command concerns, if it concerns a single one.
    pub(crate) fn journal(&self) -> Option<JournalId> {
        match self {
            Self::CreateJournal { id: journal, .. }
            | Self::Move { journal, .. }
            | Self::Relocate { journal, .. }
            | Self::Rejoin { journal, .. }
            | Self::ChangeReplicas { journal, .. }
            | Self::Settled { journal, .. } => Some(*journal),
            _ => None,
        }
    }

    fn format(&self) -> u16 {
        match self {
            Self::OpenSession(_) | Self::CreateJournal { .. } => 1,
            Self::CloseSession { .. } | Self::Relocate { .. } => 3,
            Self::Rejoin { .. } => 4,
            Self::GiveUp { .. } => 5,
            Self::RaiseVersion { .. } | Self::AddRegion(_) | Self::RemoveRegion { .. } => 6,
            Self::Rebuild(_) => 7,
            Self::Batch(commands) => commands.iter().map(Self::format).max().unwrap_or(1),
            _ => 2,
        }
    }
}

/// Allocates the session number for one run of one regional process, and closes older sessions with the same
/// URL.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenSession {
    pub region: RegionName,
    pub http_url: String,
    pub grpc_url: String,
    pub ticket_keys: Vec<TicketKey>,
    pub attempt: String,
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// The result of raft's own entries.
    Nothing,
    Session {
        no: u64,
    },
    #[serde(rename = "show")]
    Journal(JournalRecord),
    Platform(PlatformRecord),
    /// The region's new record, and the number of journals that got a new epoch.
    Region {
        region: RegionRecord,
        #[serde(rename = "shows")]
        journals: u64,
    },
    /// The region that was given up, the number of journals that continue without it, and the number of journals,
    /// including those that cannot continue, that may have lost acknowledged changes.
    GivenUp {
        region: RegionRecord,
        #[serde(rename = "shows")]
        journals: u64,
        at_risk: u64,
    },
    /// Nothing was changed, and a retry would be refused too.
    Refused {
        code: Refusal,
        reason: String,
    },
    Batch(Vec<Answer>),
}

/// Why a command was refused, as a stable code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Refusal {
    UnknownRegion,
    #[serde(rename = "unknown-show")]
    UnknownJournal,
    /// The region is down, or draining where it must not.
    RegionNotUp,
    /// The region is not down, so it cannot be given up.
    RegionNotDown,
    /// More journals may lose acknowledged changes than the command accepts.
    #[serde(rename = "shows-at-risk")]
    JournalsAtRisk,
    /// The region holds no replica of the journal.
    NotAReplica,
    /// No other region is up.
    LastRegion,
    /// The journal's epoch is no longer the expected one, because another command changed it first.
    EpochPassed,
    /// Another change of the journal's replicas is not settled yet.
    ChangeUnderWay,
    /// The region is up, so it cannot be removed.
    RegionNotDrained,
    /// The region was removed, or is being removed.
    RegionRemoved,
    /// Fewer than two regions that are up would remain.
    TooFewRegions,
    /// The command is invalid in itself.
    Unfit,
}

impl Refusal {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::UnknownRegion => "unknown-region",
            Self::UnknownJournal => "unknown-show",
            Self::RegionNotUp => "region-not-up",
            Self::RegionNotDown => "region-not-down",
            Self::JournalsAtRisk => "shows-at-risk",
            Self::NotAReplica => "not-a-replica",
            Self::LastRegion => "last-region",
            Self::EpochPassed => "epoch-passed",
            Self::ChangeUnderWay => "change-under-way",
            Self::RegionNotDrained => "region-not-drained",
            Self::RegionRemoved => "region-removed",
            Self::TooFewRegions => "too-few-regions",
            Self::Unfit => "unfit",
        }
    }
}

impl Answer {
    pub(crate) fn refused(code: Refusal, reason: impl Into<String>) -> Self {
        Self::Refused { code, reason: reason.into() }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn the_log_and_the_answers_keep_their_released_names() {
        let id = common::ShowId::new(&"eu".parse().unwrap());
        let commands = json!({"batch": [
            {"create_show": {"id": id, "home": "eu", "replicas": ["eu"]}},
            {"move": {"show": id, "to": "us", "if_epoch": 1}},
            {"relocate": {"show": id, "to": "us", "if_epoch": 1}},
            {"rejoin": {"show": id, "region": "us", "if_epoch": 1}},
            {"change_replicas": {"show": id, "replicas": ["eu"], "if_epoch": 1}},
            {"settled": {"show": id, "epoch": 1}},
        ]});
        assert_eq!(json!(from_value::<Command>(commands.clone()).unwrap()), commands);
        assert_eq!(
            json!([Refusal::UnknownJournal, Refusal::JournalsAtRisk]),
            json!(["unknown-show", "shows-at-risk"])
        );
    }
}
