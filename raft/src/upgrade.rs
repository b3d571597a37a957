//! Decides when the platform version may rise, and that regions drain one at a time.
//!
//! The leader checks both before it proposes a command. They are not rules of the state machine, and the announced
//! versions are not in the log, because voters of the previous release must compute the same state from the same log.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, Weak};

use common::RegionName;
use common::proto::registry::{StatusReply, Watcher};
use common::version::{NEWEST, announced};
use futures::future::join_all;

use crate::disk::voter_of;
use crate::node::Node;
use crate::proposals::ProposeError;
use crate::state::{Command, RegionState, Registry};
use crate::types::NodeId;

/// The code of a refusal because a process does not support a platform version.
pub const OUTDATED: &str = "outdated-process";

/// The versions that processes have announced to this voter.
#[derive(Default)]
pub struct Announcements {
    /// By session, from heartbeats.
    sessions: Mutex<BTreeMap<u64, u32>>,
    watchers: Mutex<Vec<Weak<Watcher>>>,
}

impl Announcements {
    pub fn record_session(&self, session: u64, version: u32, registry: &Registry) {
        let mut sessions = lock(&self.sessions);
        if sessions.insert(session, version).is_none() {
            sessions.retain(|no, _| registry.session(*no).is_some());
        }
    }

    /// Lists the watcher until the returned value is dropped.
    pub fn record_watcher(&self, watcher: Watcher) -> Arc<Watcher> {
        let (watcher, mut watchers) = (Arc::new(watcher), lock(&self.watchers));
        watchers.retain(|known| known.strong_count() > 0);
        watchers.push(Arc::downgrade(&watcher));
        watcher
    }

    pub fn watchers(&self) -> Vec<Watcher> {
        lock(&self.watchers).iter().filter_map(Weak::upgrade).map(Arc::unwrap_or_clone).collect()
    }

    /// The regions and their processes that are not known to support `version`.
    fn obstacles(&self, registry: &Registry, version: u32) -> Vec<String> {
        let sessions = lock(&self.sessions);
        let mut obstacles = Vec::new();
        for session in registry.sessions() {
            if sessions.get(&session.no).is_none_or(|supported| *supported < version) {
                let (region, url) = (&session.region, &session.http_url);
                obstacles.push(format!("the process of `{region}` at {url} has not announced it"));
            }
        }
        // Such a region could not return with the older program.
        for region in registry.regions().filter(|region| !region.given_up) {
            if !registry.sessions().any(|session| session.region == region.name) {
                obstacles.push(format!("no process of `{}` runs", region.name));
            }
        }
        obstacles
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no code panics while holding it")
}

impl Node {
    pub fn platform_version(&self) -> u32 {
        self.registry().read().registry.platform().version
    }

    /// Sets the version of a new platform, before its first session opens. `supported` is the version of that process.
    pub async fn set_initial_version(&self, supported: u32) -> Result<(), ProposeError> {
        let voters = self.peers().iter().filter_map(|peer| self.network().disk(peer.id));
        let version = voters
            .map(|disk| disk.version)
            .chain(self.initial_version())
            .fold(supported.min(NEWEST), u32::min);
        if self.is_new_below(version) {
            // The registry of a new leader is also empty until it has applied the log.
            self.confirm_leadership().await?;
            if self.is_new_below(version) {
                self.propose(Command::RaiseVersion { version }).await?;
            }
        }
        Ok(())
    }

    fn is_new_below(&self, version: u32) -> bool {
        let applied = self.registry().read();
        applied.registry.platform().version < version && applied.registry.regions().next().is_none()
    }

    /// Why the platform version cannot rise to `version` now. `own` is the status of this voter, the leader.
    pub async fn upgrade_obstacles(&self, version: u32, own: StatusReply) -> Vec<String> {
        let members = self.metrics().membership_config;
        let others: Vec<NodeId> = members.nodes().map(|(id, _)| *id).filter(|id| *id != self.id()).collect();
        let requests: Vec<_> = others.iter().map(|id| self.network().request_status(*id)).collect();
        let statuses = join_all(requests).await;
        let mut obstacles = self.announcements().obstacles(&self.registry().read().registry, version);
        for (id, status) in others.iter().copied().zip(statuses).chain([(self.id(), Some(own))]) {
            let voter = voter_of(id);
            let Some(status) = status else {
                obstacles.push(format!("voter {voter} does not respond"));
                continue;
            };
            if announced(status.version) < version {
                obstacles.push(format!("voter {voter} runs an older release"));
            }
            for watcher in status.watchers.iter().filter(|watcher| watcher.version < version) {
                obstacles.push(format!(
                    "a gateway or regional process at {} runs an older release",
                    watcher.address
                ));
            }
        }
        obstacles
    }
}

/// The region whose drain must end before `region` begins to drain. A drain precedes a stop, and two stopped regions of
/// three leave no majority.
pub fn other_draining(registry: &Registry, region: &RegionName) -> Option<RegionName> {
    if registry.region(region)?.state != RegionState::Up {
        return None;
    }
    let mut regions = registry.regions().filter(|other| !other.given_up);
    regions.find(|other| other.state == RegionState::Draining || other.drains).map(|other| other.name.clone())
}
