//! A region's replicas in its Postgres. One transaction executes the requests of many journals: it locks their heads,
//! reads the marks that the requests refer to, applies the pure rules, writes and commits. For appends that continue a
//! journal it assumes the head instead, and writes with a compare-and-set.
//!
//! Invariants: requests are answered only after the commit; if it failed or its outcome is unknown, there is no answer
//! and the leader repeats the request (R3, R8). Unreadable rows fail only their own journal.

mod batch;
mod fetch;
mod lane;

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use common::{JournalId, RegionName};
use deadpool_postgres::Pool;
use raft::client::{RegistryClient, RegistryView};
use replication::replica::Standing;
use replication::{Kind, Restore};
use tokio::sync::{Semaphore, mpsc, oneshot};

use super::commits::Commits;
use super::recovery_queue::RecoveryQueue;
use super::{Head, Regional, Reply, Request};
use crate::journal::JournalStore;
use crate::metrics::ReplicaMetrics;
use crate::session::guard::{Guard, StoreMark};
use fetch::Fetches;
use lane::{Lane, PendingRequest};

/// The number of concurrent transactions. Each lane has its own journals, and one builds a transaction while another waits
/// for the disk.
const LANES: usize = 2;

/// The capacity of a lane's queue in requests. Callers wait while it is full.
const QUEUE: usize = 4_096;
/// The capacity of all queues in bytes of entries.
const QUEUE_BYTES: usize = 64 << 20;

/// The registry's data about a journal and this region.
#[async_trait::async_trait]
pub trait Standings: Send + Sync + 'static {
    /// The standing by the local copy of the registry. An unknown journal has epoch 0 and no replica here.
    fn standing(&self, journal: JournalId) -> Standing;

    /// Whether the journal was registered after the store's present incarnation began, by a linearizable read. If so, the
    /// store cannot have lost the journal's head.
    async fn is_new(&self, journal: JournalId) -> anyhow::Result<bool>;
}

/// Reads the standings from the registry.
pub struct Membership {
    pub region: RegionName,
    pub view: RegistryView,
    pub registry: RegistryClient,
    pub guard: Guard,
}

#[async_trait::async_trait]
impl Standings for Membership {
    fn standing(&self, journal: JournalId) -> Standing {
        let record = self.view.journal(journal);
        let (epoch, member) = record.map_or((0, false), |record| {
            let member = record.replicas.contains(&self.region) || record.prior.contains(&self.region);
            (record.epoch, member)
        });
        // Read after the epoch, because the registry publishes a new incarnation before the epochs that it raises.
        let incarnation = self.view.incarnation(&self.region).max(self.guard.incarnation());
        Standing { epoch, member, incarnation, disowned: self.view.disowned(&self.region) }
    }

    async fn is_new(&self, journal: JournalId) -> anyhow::Result<bool> {
        // A lost store raises the epoch of every journal that the region replicates.
        Ok(self.registry.get_journal(journal).await?.is_some_and(|record| record.epoch == 1))
    }
}

/// An answer, and the store's position after the answer became durable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkedReply {
    pub reply: Reply,
    pub mark: StoreMark,
}

/// Cheap to clone.
#[derive(Clone)]
pub struct ReplicaStore(Arc<Inner>);

struct Inner {
    lanes: Vec<mpsc::Sender<PendingRequest>>,
    bytes: Arc<Semaphore>,
    fetches: Arc<Fetches>,
    deps: Deps,
}

/// The dependencies of the replica store and its lanes.
#[derive(Clone)]
pub struct Deps {
    pub pool: Pool,
    pub guard: Guard,
    pub standings: Arc<dyn Standings>,
    pub metrics: ReplicaMetrics,
    /// Receives the journals whose replicas could not answer because they must recover.
    pub wanted: RecoveryQueue,
    /// Notified of every written head.
    pub commits: Commits,
}

/// A task for a journal's replica.
#[derive(Clone, Debug)]
pub(super) enum Work {
    Request(Request),
    Restore(Restore<Regional>),
}

impl ReplicaStore {
    /// Starts the lanes, which end when the last handle is dropped.
    pub fn start(deps: Deps) -> Self {
        let lanes = (0..LANES).map(|_| {
            let (sender, receiver) = mpsc::channel(QUEUE);
            tokio::spawn(Lane::new(deps.clone(), sender.downgrade()).run(receiver));
            sender
        });
        let (lanes, bytes) = (lanes.collect(), Arc::new(Semaphore::new(QUEUE_BYTES)));
        Self(Arc::new(Inner { lanes, bytes, fetches: Fetches::new(deps.clone()), deps }))
    }

    /// Executes one request. `None`: it failed or its outcome is unknown. Waits while the queue is full. The requests
    /// of a journal are executed in the order of the calls, except Fetch.
    pub async fn execute(&self, journal: JournalId, request: Request) -> Option<MarkedReply> {
        self.execute_later(journal, request).await?.await.ok()
    }

    /// As [`Self::execute`], but returns as soon as the request is queued. The receiver yields the answer.
    pub async fn execute_later(
        &self,
        journal: JournalId,
        request: Request,
    ) -> Option<oneshot::Receiver<MarkedReply>> {
        match request {
            Request::Fetch { ballot, after } => Some(self.0.fetches.enqueue(journal, ballot, after)),
            request => self.enqueue(journal, Work::Request(request)).await,
        }
    }

    /// Restores a replica that must recover (R5). Only this process's own recovery may call this.
    pub async fn restore(&self, journal: JournalId, restore: Restore<Regional>) -> Option<MarkedReply> {
        self.enqueue(journal, Work::Restore(restore)).await?.await.ok()
    }

    /// The present head of the journal. `None`: this store does not have the journal.
    pub async fn head(&self, journal: JournalId) -> anyhow::Result<Option<Head>> {
        Ok(JournalStore::new(self.0.deps.pool.clone()).head(journal).await?)
    }

    pub fn guard(&self) -> &Guard {
        &self.0.deps.guard
    }

    pub fn wanted(&self) -> &RecoveryQueue {
        &self.0.deps.wanted
    }

    pub fn metrics(&self) -> &ReplicaMetrics {
        &self.0.deps.metrics
    }

    pub fn standing(&self, journal: JournalId) -> Standing {
        self.0.deps.standings.standing(journal)
    }

    async fn enqueue(&self, journal: JournalId, work: Work) -> Option<oneshot::Receiver<MarkedReply>> {
        let weight = u32::try_from(work.weight().min(QUEUE_BYTES)).ok()?;
        let room = self.0.bytes.clone().acquire_many_owned(weight).await.ok()?;
        let (answer, marked) = oneshot::channel();
        let mut hasher = DefaultHasher::new();
        journal.hash(&mut hasher);
        let lane = usize::try_from(hasher.finish() % LANES as u64).unwrap_or(0);
        self.0.lanes[lane].send(PendingRequest { journal, work, answer, _room: room }).await.ok()?;
        Some(marked)
    }
}

impl Work {
    /// The size of the entries in bytes, plus 1.
    pub fn weight(&self) -> usize {
        let append = match self {
            Self::Request(Request::Append(append) | Request::Extend(append)) => append,
            Self::Restore(restore) => &restore.append,
            Self::Request(_) => return 1,
        };
        1 + append.entries.iter().map(|entry| Regional::weight(&entry.payload)).sum::<usize>()
    }
}
