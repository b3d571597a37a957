//! A local copy of the registry, for routing without a remote call.
//!
//! It may be outdated; [`RegistryView::age`] returns by how much at most. A journal's record never returns to a
//! lower epoch, whichever voter is followed. Journals are never deleted from the registry, so a new snapshot
//! only adds to the known ones, but it replaces all regions and sessions.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::{Duration, Instant};

use common::authz::region_token::RegionKeys;
use common::{JournalId, RegionName};
use tokio::sync::watch;

use crate::state::{
    Change, JournalCounts, JournalRecord, JournalTable, PlatformRecord, RegionRecord, ReplicaCounts,
    SessionRecord, at_risk,
};

#[derive(Default)]
struct Known {
    platform: PlatformRecord,
    journals: JournalTable,
    regions: BTreeMap<RegionName, RegionRecord>,
    sessions: BTreeMap<u64, SessionRecord>,
    snapshots: u64,
}

struct Shared {
    known: RwLock<Known>,
    last_contact: Mutex<Option<Instant>>,
    synced: watch::Sender<bool>,
    changes: watch::Sender<u64>,
}

/// Cheap to clone; clones share the same data.
#[derive(Clone)]
pub struct RegistryView(Arc<Shared>);

impl Default for RegistryView {
    fn default() -> Self {
        Self(Arc::new(Shared {
            known: RwLock::default(),
            last_contact: Mutex::default(),
            synced: watch::Sender::new(false),
            changes: watch::Sender::new(0),
        }))
    }
}

impl RegistryView {
    pub fn journal(&self, id: JournalId) -> Option<JournalRecord> {
        self.read().journals.get(id)
    }

    /// The journals of which `region` is the owner, with their epochs.
    pub fn owned_by(&self, region: &RegionName) -> Vec<(JournalId, u64)> {
        let known = self.read();
        let owned = known.journals.owned_by(region).into_iter();
        owned.filter_map(|id| Some((id, known.journals.epoch(id)?))).collect()
    }

    /// Adds a record from another source, such as a refusal that names the owner, if its epoch is newer.
    pub fn note(&self, record: JournalRecord) {
        let newer = {
            let mut known = self.write();
            let newer = known.journals.epoch(record.id).is_none_or(|known_epoch| record.epoch > known_epoch);
            if newer {
                put(&mut known.journals, &record);
            }
            newer
        };
        if newer {
            self.notify();
        }
    }

    /// The platform version in force, as last received; 1 before the first contact. It is never too high.
    pub fn version(&self) -> u32 {
        self.read().platform.version
    }

    /// Records a platform version from another source, if it is higher.
    pub fn note_version(&self, version: u32) {
        let mut known = self.write();
        known.platform.version = known.platform.version.max(version);
    }

    /// Scans all journals.
    pub fn replica_counts(&self, region: &RegionName) -> ReplicaCounts {
        self.read().journals.replica_counts(region)
    }

    pub fn platform(&self) -> PlatformRecord {
        self.read().platform.clone()
    }

    pub fn is_removed(&self, region: &RegionName) -> bool {
        self.read().platform.removed.contains(region)
    }

    /// The `configured` regions, then all others that ever opened a session, removed ones included.
    pub fn region_names(&self, configured: &[RegionName]) -> Vec<RegionName> {
        let known = self.read();
        let others = known.regions.keys().filter(|name| !configured.contains(name));
        configured.iter().chain(others).cloned().collect()
    }

    pub fn sessions(&self) -> Vec<SessionRecord> {
        self.read().sessions.values().cloned().collect()
    }

    pub fn regions(&self) -> Vec<RegionRecord> {
        self.read().regions.values().cloned().collect()
    }

    /// The keys with which regions sign their guests' tokens, as they are known at each call. A removed region has none.
    pub fn region_keys(&self) -> RegionKeys {
        let view = self.clone();
        Arc::new(move |tag| {
            let known = view.read();
            let regions = known.regions.values().filter(|region| region.name.tag() == tag);
            let present = regions.filter(|region| !known.platform.removed.contains(&region.name));
            present.flat_map(|region| &region.ticket_keys).map(|key| key.public_key).collect()
        })
    }

    /// The incarnation of a region's store, as last received; 0 if it never lost any writes.
    pub fn incarnation(&self, region: &RegionName) -> u64 {
        self.read().regions.get(region).map_or(0, |region| region.incarnation)
    }

    /// Entries that the region's store holds from incarnations before this one are invalid. 0: all are valid.
    pub fn disowned(&self, region: &RegionName) -> u64 {
        self.read().regions.get(region).map_or(0, |region| region.disowned)
    }

    /// The journals that may lose acknowledged changes if the region is given up now: the first `limit`, and the
    /// total number. Scans all journals.
    pub fn at_risk_without(&self, region: &RegionName, limit: usize) -> (Vec<JournalId>, u64) {
        let known = self.read();
        let given_up = |name: &RegionName| known.regions.get(name).is_some_and(|known| known.given_up);
        at_risk(&known.journals, region, given_up, limit)
    }

    /// The number of journals by region. Scans all journals.
    pub fn counts(&self) -> BTreeMap<RegionName, JournalCounts> {
        self.read().journals.counts()
    }

    /// Whether a complete snapshot has been received. Remains true when the watch is interrupted; see
    /// [`Self::age`].
    pub fn is_synced(&self) -> bool {
        *self.0.synced.borrow()
    }

    /// The number of complete snapshots. A registry that was replaced begins with one.
    pub fn snapshots(&self) -> u64 {
        self.read().snapshots
    }

    pub async fn synced(&self) {
        // Cannot fail, as the sender lives as long as this view.
        let _ = self.0.synced.subscribe().wait_for(|synced| *synced).await;
    }

    /// The time since the last event or heartbeat; `None` before the first.
    pub fn age(&self) -> Option<Duration> {
        let last_contact = *self.0.last_contact.lock().expect("no code panics while holding it");
        last_contact.map(|at| at.elapsed())
    }

    /// The number of known journals.
    pub fn len(&self) -> usize {
        self.read().journals.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// A counter that increases with every change of this view.
    pub fn changes(&self) -> watch::Receiver<u64> {
        self.0.changes.subscribe()
    }

    pub(super) fn record_contact(&self) {
        *self.0.last_contact.lock().expect("no code panics while holding it") = Some(Instant::now());
    }

    /// Adds journals of a snapshot. Subscribers are notified only at the snapshot's end.
    pub(super) fn add_snapshot_journals(&self, records: &[JournalRecord]) {
        let mut known = self.write();
        records.iter().for_each(|record| put_unless_outdated(&mut known.journals, record));
    }

    /// Applies journals that changed together, and notifies subscribers once.
    pub(super) fn apply_journals(&self, records: &[JournalRecord]) {
        self.add_snapshot_journals(records);
        self.notify();
    }

    /// Completes a snapshot: replaces regions and sessions, and notifies subscribers.
    pub(super) fn replace(&self, regions: Vec<RegionRecord>, sessions: Vec<SessionRecord>) {
        {
            let mut known = self.write();
            known.regions = regions.into_iter().map(|r| (r.name.clone(), r)).collect();
            known.sessions = sessions.into_iter().map(|s| (s.no, s)).collect();
            known.snapshots += 1;
        }
        self.0.synced.send_replace(true);
        self.notify();
    }

    pub(super) fn apply(&self, change: Change) {
        {
            let mut known = self.write();
            match change {
                // From a voter that is behind the one followed before.
                Change::Platform(platform) if platform.version < known.platform.version => {}
                Change::Platform(platform) => known.platform = platform,
                Change::Region(region) => {
                    known.regions.insert(region.name.clone(), region);
                }
                Change::Session(session) => {
                    known.sessions.insert(session.no, session);
                }
                Change::SessionClosed(no) => {
                    known.sessions.remove(&no);
                }
                Change::Journal(journal) => put_unless_outdated(&mut known.journals, &journal),
            }
        }
        self.notify();
    }

    fn notify(&self) {
        self.0.changes.send_modify(|count| *count += 1);
    }

    fn read(&self) -> RwLockReadGuard<'_, Known> {
        self.0.known.read().expect("no code panics while holding it")
    }

    fn write(&self) -> RwLockWriteGuard<'_, Known> {
        self.0.known.write().expect("no code panics while holding it")
    }
}

/// Applies a record from the stream. Records of the present epoch are accepted, since a change may be settled
/// within an epoch; records of older epochs are outdated.
fn put_unless_outdated(journals: &mut JournalTable, record: &JournalRecord) {
    if journals.epoch(record.id).is_none_or(|known_epoch| record.epoch >= known_epoch) {
        put(journals, record);
    }
}

fn put(journals: &mut JournalTable, record: &JournalRecord) {
    if let Err(error) = journals.put(record) {
        // The registry has the same limits, so this can only be a record from another source. Losing it is
        // harmless.
        tracing::warn!(%error, show = %record.id, "cannot store a show's record in the view");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(id: JournalId, owner: &str, epoch: u64) -> JournalRecord {
        let [home, owner] = ["eu", owner].map(|r| r.parse().unwrap());
        JournalRecord { id, home, owner, epoch, replicas: vec![], prior: vec![] }
    }

    #[test]
    fn a_journal_never_returns_to_an_older_epoch() {
        let view = RegistryView::default();
        let id = JournalId::from(common::ShowId::new(&"eu".parse().unwrap()));
        let owner = || view.journal(id).unwrap().owner.to_string();
        view.note(record(id, "us", 3));
        view.apply(Change::Journal(record(id, "eu", 2)));
        view.add_snapshot_journals(&[record(id, "eu", 1)]);
        assert_eq!(owner(), "us");
        view.note(record(id, "ap", 3));
        assert_eq!(owner(), "us", "a note with the same epoch is ignored");
        view.apply(Change::Journal(record(id, "ap", 4)));
        assert_eq!((owner(), view.len()), ("ap".into(), 1));
    }

    #[test]
    fn changes_are_counted_and_a_snapshot_replaces_sessions_but_keeps_journals() {
        let view = RegistryView::default();
        let seen = view.changes();
        let id = JournalId::from(common::ShowId::new(&"eu".parse().unwrap()));
        let session = |no| SessionRecord {
            no,
            region: "eu".parse().unwrap(),
            http_url: String::new(),
            grpc_url: String::new(),
        };
        view.apply(Change::Session(session(1)));
        view.note(record(id, "eu", 1));
        assert_eq!((*seen.borrow(), view.is_synced()), (2, false));
        view.replace(vec![], vec![session(2)]);
        assert!(view.is_synced() && view.journal(id).is_some());
        assert_eq!(view.sessions(), vec![session(2)]);
        view.apply(Change::SessionClosed(2));
        assert!(view.sessions().is_empty());
        assert_eq!(*seen.borrow(), 4);
    }
}
