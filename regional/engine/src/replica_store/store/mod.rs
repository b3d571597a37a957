//! A region's replicas in its Postgres. One transaction executes the requests of many shows: it locks their heads,
//! reads the marks that the requests refer to, applies the pure rules, writes and commits. For appends that continue a
//! journal it assumes the head instead, and writes with a compare-and-set.
//!
//! Invariants: requests are answered only after the commit; if it failed or its outcome is unknown, there is no answer
//! and the leader repeats the request (R3, R8). Unreadable rows fail only their own show.

mod batch;
mod fetch;
mod lane;

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use common::{RegionName, ShowId};
use deadpool_postgres::Pool;
use raft::client::{RegistryClient, RegistryView};
use replication::replica::Standing;
use replication::{Kind, Restore};
use tokio::sync::{Semaphore, mpsc, oneshot};

use super::commits::Commits;
use super::recovery_queue::RecoveryQueue;
use super::{Head, Regional, Reply, Request};
use crate::journal::Journal;
use crate::metrics::ReplicaMetrics;
use crate::session::guard::{Guard, StoreMark};
use fetch::Fetches;
use lane::{Lane, PendingRequest};

/// The number of concurrent transactions. Each lane has its own shows, and one builds a transaction while another waits
/// for the disk.
const LANES: usize = 2;

/// The capacity of a lane's queue in requests. Callers wait while it is full.
const QUEUE: usize = 4_096;
/// The capacity of all queues in bytes of entries.
const QUEUE_BYTES: usize = 64 << 20;

/// The registry's data about a show and this region.
#[async_trait::async_trait]
pub trait Standings: Send + Sync + 'static {
    /// The standing by the local copy of the registry. An unknown show has epoch 0 and no replica here.
    fn standing(&self, show: ShowId) -> Standing;

    /// Whether the show was registered after the store's present incarnation began, by a linearizable read. If so, the
    /// store cannot have lost the show's head.
    async fn is_new(&self, show: ShowId) -> anyhow::Result<bool>;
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
    fn standing(&self, show: ShowId) -> Standing {
        let record = self.view.show(show);
        let (epoch, member) = record.map_or((0, false), |record| {
            let member = record.replicas.contains(&self.region) || record.prior.contains(&self.region);
            (record.epoch, member)
        });
        // Read after the epoch, because the registry publishes a new incarnation before the epochs that it raises.
        let incarnation = self.view.incarnation(&self.region).max(self.guard.incarnation());
        Standing { epoch, member, incarnation, disowned: self.view.disowned(&self.region) }
    }

    async fn is_new(&self, show: ShowId) -> anyhow::Result<bool> {
        // A lost store raises the epoch of every show that the region replicates.
        Ok(self.registry.get_show(show).await?.is_some_and(|record| record.epoch == 1))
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
    /// Receives the shows whose replicas could not answer because they must recover.
    pub wanted: RecoveryQueue,
    /// Notified of every written head.
    pub commits: Commits,
}

/// A task for a show's replica.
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
    /// of a show are executed in the order of the calls, except Fetch.
    pub async fn execute(&self, show: ShowId, request: Request) -> Option<MarkedReply> {
        self.execute_later(show, request).await?.await.ok()
    }

    /// As [`Self::execute`], but returns as soon as the request is queued. The receiver yields the answer.
    pub async fn execute_later(
        &self,
        show: ShowId,
        request: Request,
    ) -> Option<oneshot::Receiver<MarkedReply>> {
        match request {
            Request::Fetch { ballot, after } => Some(self.0.fetches.enqueue(show, ballot, after)),
            request => self.enqueue(show, Work::Request(request)).await,
        }
    }

    /// Restores a replica that must recover (R5). Only this process's own recovery may call this.
    pub async fn restore(&self, show: ShowId, restore: Restore<Regional>) -> Option<MarkedReply> {
        self.enqueue(show, Work::Restore(restore)).await?.await.ok()
    }

    /// The present head of the show's journal. `None`: this store has no journal of the show.
    pub async fn head(&self, show: ShowId) -> anyhow::Result<Option<Head>> {
        Ok(Journal::new(self.0.deps.pool.clone()).head(show).await?)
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

    pub fn standing(&self, show: ShowId) -> Standing {
        self.0.deps.standings.standing(show)
    }

    async fn enqueue(&self, show: ShowId, work: Work) -> Option<oneshot::Receiver<MarkedReply>> {
        let weight = u32::try_from(work.weight().min(QUEUE_BYTES)).ok()?;
        let room = self.0.bytes.clone().acquire_many_owned(weight).await.ok()?;
        let (answer, marked) = oneshot::channel();
        let mut hasher = DefaultHasher::new();
        show.hash(&mut hasher);
        let lane = usize::try_from(hasher.finish() % LANES as u64).unwrap_or(0);
        self.0.lanes[lane].send(PendingRequest { show, work, answer, _room: room }).await.ok()?;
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
