//! Which region owns a journal. This is the only module that talks to the ownership registry.

use common::authz::region_token::RegionKeys;
use common::tls::Tls;
use common::{JournalId, RegionName};
use raft::client::{JournalRecord, PlatformRecord, RegionState, RegistryClient, RegistryView, SessionRecord};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// A local copy of the registry; cheap to clone. It may be out of date, which costs a redirect and never an error.
#[derive(Clone)]
pub struct Ownership(RegistryView);

impl Ownership {
    /// Follows the registry until `stop`, as a gateway of `region`. Must be called within a tokio runtime.
    pub fn follow(
        voters: &[String],
        region: Option<RegionName>,
        tls: &Tls,
        stop: CancellationToken,
    ) -> anyhow::Result<Self> {
        Ok(Self(RegistryClient::new(voters, tls)?.watch_from(region, stop)))
    }

    pub fn owner(&self, journal: JournalId) -> Option<RegionName> {
        self.0.journal(journal).map(|record| record.owner)
    }

    /// The regions that keep a copy of the journal, including its owner.
    pub fn replicas(&self, journal: JournalId) -> Vec<RegionName> {
        self.0.journal(journal).map(|record| record.replicas).unwrap_or_default()
    }

    pub fn epoch(&self, journal: JournalId) -> Option<u64> {
        self.0.journal(journal).map(|record| record.epoch)
    }

    /// Records the owner that a region named in a 421, unless the local copy has a newer epoch.
    pub fn learn(&self, journal: JournalId, home: RegionName, owner: RegionName, epoch: u64) {
        let replicas = self.replicas(journal);
        self.0.note(JournalRecord { id: journal, home, owner, epoch, replicas, prior: Vec::new() });
    }

    /// The region's state in the registry. `None`: the registry does not contain the region.
    pub fn state(&self, region: &RegionName) -> Option<RegionState> {
        self.0.regions().into_iter().find(|record| record.name == *region).map(|record| record.state)
    }

    /// The platform version in force.
    pub fn version(&self) -> u32 {
        self.0.version()
    }

    /// Scans all journals.
    pub fn owns_nothing(&self, region: &RegionName) -> bool {
        self.0.counts().get(region).is_none_or(|counts| counts.owned == 0)
    }

    /// Whether the region is no replica of some journal. Scans all journals.
    pub fn lacks_copies(&self, region: &RegionName) -> bool {
        // Counted first, so that a journal that is created meanwhile does not look missing.
        let all = self.0.len();
        self.0.replica_counts(region).replicated < all
    }

    /// Contains the regions that were added and removed.
    pub fn platform(&self) -> PlatformRecord {
        self.0.platform()
    }

    /// The keys with which regions sign their guests' tokens.
    pub fn region_keys(&self) -> RegionKeys {
        self.0.region_keys()
    }

    /// The regional processes that have a session in the registry.
    pub fn sessions(&self) -> Vec<SessionRecord> {
        self.0.sessions()
    }

    /// A counter that increases with every change of the local copy.
    pub fn changes(&self) -> watch::Receiver<u64> {
        self.0.changes()
    }

    /// Waits until the first complete snapshot has arrived.
    pub async fn synced(&self) {
        self.0.synced().await;
    }
}
