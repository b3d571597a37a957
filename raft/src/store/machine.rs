//! The registry as openraft's state machine, shared with readers and watchers.
//!
//! The state is in memory. After a restart the last snapshot is loaded, and the log after it is applied.
//! Changes are published while the state is locked for writing: a watcher that subscribes while it holds the
//! read lock neither misses a change nor gets one twice.

use std::io::Cursor;
use std::sync::{Arc, RwLock, RwLockReadGuard, RwLockWriteGuard};

use openraft::storage::RaftStateMachine;
use openraft::{AnyError, EntryPayload, OptionalSend, RaftSnapshotBuilder};
use tokio::sync::broadcast;

use super::blocking;
use super::snapshots::SnapshotStore;
use super::unflushed::FlushProgress;
use crate::state::{Answer, Change, PlatformRecord, RegionRecord, Registry, SessionRecord};
use crate::types::{
    Entry, LogId, Membership, Snapshot, SnapshotMeta, StorageError, StorageIoError, TypeConfig,
};

/// The most log entries that a watcher can be behind; beyond, it gets a new snapshot. Low in tests, so that
/// they need not write thousands of entries to exceed it.
const WATCH_BACKLOG_ENTRIES: usize = if cfg!(test) { 16 } else { 4096 };

/// The state, and the last log entry applied to it.
#[derive(Default)]
pub struct Applied {
    pub registry: Registry,
    pub last: Option<LogId>,
    pub membership: Membership,
}

impl Applied {
    pub fn index(&self) -> u64 {
        self.last.map_or(0, |last| last.index)
    }
}

/// What watchers receive.
#[derive(Clone, Debug)]
pub enum Published {
    /// The changes of the entry at `index`; never empty.
    Changes { index: u64, changes: Arc<[Change]> },
    /// A snapshot has replaced the whole state, which must be read again.
    Replaced,
}

/// The start of a watch: regions and sessions at `index`, and a subscription to all later changes.
pub struct WatchStart {
    pub index: u64,
    pub platform: PlatformRecord,
    pub regions: Vec<RegionRecord>,
    pub sessions: Vec<SessionRecord>,
    pub published: broadcast::Receiver<Published>,
}

/// A handle to the shared state.
#[derive(Clone)]
pub struct SharedRegistry {
    applied: Arc<RwLock<Applied>>,
    published: broadcast::Sender<Published>,
}

impl SharedRegistry {
    fn new(applied: Applied) -> Self {
        let (published, _) = broadcast::channel(WATCH_BACKLOG_ENTRIES);
        Self { applied: Arc::new(RwLock::new(applied)), published }
    }

    /// The guard must not be held across an `await`.
    pub fn read(&self) -> RwLockReadGuard<'_, Applied> {
        self.applied.read().expect("no code panics while holding it")
    }

    /// Replaces the membership and raises the epoch of every journal; see [`crate::recovery`].
    pub fn recover(&self, membership: Membership, epochs: u64) {
        let mut applied = self.write();
        applied.membership = membership;
        applied.registry.raise_epochs(epochs);
    }

    fn write(&self) -> RwLockWriteGuard<'_, Applied> {
        self.applied.write().expect("no code panics while holding it")
    }

    pub fn watch(&self) -> WatchStart {
        let applied = self.read();
        WatchStart {
            index: applied.index(),
            platform: applied.registry.platform().clone(),
            regions: applied.registry.regions().cloned().collect(),
            sessions: applied.registry.sessions().cloned().collect(),
            published: self.published.subscribe(),
        }
    }
}

pub struct StateMachine {
    shared: SharedRegistry,
    snapshots: SnapshotStore,
    flush_progress: FlushProgress,
}

impl StateMachine {
    pub(super) fn load(snapshots: SnapshotStore, flush_progress: FlushProgress) -> anyhow::Result<Self> {
        let applied = match snapshots.load()? {
            Some((meta, bytes)) => Applied {
                registry: Registry::from_bytes(&bytes)?,
                last: meta.last_log_id,
                membership: meta.last_membership,
            },
            None => Applied::default(),
        };
        Ok(Self { shared: SharedRegistry::new(applied), snapshots, flush_progress })
    }

    pub fn shared(&self) -> SharedRegistry {
        self.shared.clone()
    }
}

impl RaftStateMachine<TypeConfig> for StateMachine {
    type SnapshotBuilder = Builder;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, Membership), StorageError> {
        let applied = self.shared.read();
        Ok((applied.last, applied.membership.clone()))
    }

    async fn apply<I>(&mut self, entries: I) -> Result<Vec<Answer>, StorageError>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let entries: Vec<Entry> = entries.into_iter().collect();
        if let Some(last) = entries.last() {
            self.flush_progress.wait_for(last.log_id.index).await?;
        }
        let mut applied = self.shared.write();
        let mut answers = Vec::new();
        for entry in entries {
            let mut changes = Vec::new();
            answers.push(match entry.payload {
                EntryPayload::Blank => Answer::Nothing,
                EntryPayload::Normal(proposal) => {
                    applied.registry.apply(entry.log_id.index, &proposal.command, &mut changes)
                }
                EntryPayload::Membership(membership) => {
                    applied.membership = Membership::new(Some(entry.log_id), membership);
                    Answer::Nothing
                }
            });
            applied.last = Some(entry.log_id);
            if !changes.is_empty() {
                let published = Published::Changes { index: entry.log_id.index, changes: changes.into() };
                // An error means that there are no watchers.
                let _ = self.shared.published.send(published);
            }
        }
        Ok(answers)
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        // Encoded here, while no entry can be applied, to get a consistent state: 30 MB for a million journals,
        // written in one pass.
        let applied = self.shared.read();
        let meta = SnapshotMeta {
            last_log_id: applied.last,
            last_membership: applied.membership.clone(),
            snapshot_id: format!(
                "{}-{:08x}",
                applied.last.map_or_else(|| "empty".to_owned(), |last| last.to_string()),
                rand::random::<u32>()
            ),
        };
        Builder { meta, bytes: applied.registry.to_bytes(), snapshots: self.snapshots.clone() }
    }

    async fn begin_receiving_snapshot(&mut self) -> Result<Box<Cursor<Vec<u8>>>, StorageError> {
        Ok(Box::default())
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        snapshot: Box<Cursor<Vec<u8>>>,
    ) -> Result<(), StorageError> {
        let (snapshots, meta) = (self.snapshots.clone(), meta.clone());
        let signature = meta.signature();
        let (registry, meta) = blocking(move || {
            let bytes = snapshot.into_inner();
            // Decoded before it is stored, so that an invalid snapshot never reaches the disk.
            let registry = Registry::from_bytes(&bytes)
                .map_err(|e| StorageIoError::read_snapshot(Some(signature), AnyError::new(&e)))?;
            snapshots.store(&meta, &bytes)?;
            Ok((registry, meta))
        })
        .await?;
        let mut applied = self.shared.write();
        *applied = Applied { registry, last: meta.last_log_id, membership: meta.last_membership };
        let _ = self.shared.published.send(Published::Replaced);
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, StorageError> {
        let snapshots = self.snapshots.clone();
        let stored = blocking(move || snapshots.load()).await?;
        Ok(stored.map(|(meta, bytes)| Snapshot { meta, snapshot: Box::new(Cursor::new(bytes)) }))
    }
}

/// A consistent copy of the state, to be written to disk.
pub struct Builder {
    meta: SnapshotMeta,
    bytes: Vec<u8>,
    snapshots: SnapshotStore,
}

impl RaftSnapshotBuilder<TypeConfig> for Builder {
    /// Returns only after the snapshot is flushed, because raft then purges the log entries that it covers.
    async fn build_snapshot(&mut self) -> Result<Snapshot, StorageError> {
        let (snapshots, meta) = (self.snapshots.clone(), self.meta.clone());
        let bytes = std::mem::take(&mut self.bytes);
        let bytes = blocking(move || snapshots.store(&meta, &bytes).map(|()| bytes)).await?;
        Ok(Snapshot { meta: self.meta.clone(), snapshot: Box::new(Cursor::new(bytes)) })
    }
}
