//! Leads journals: accepts commands, replicates the events that `domain` decides by the rules of `replication`, and
//! publishes committed changes to readers and watchers.
//!
//! The path of a command: `leaders` (one task per journal) → `domain` (pure decide and apply) → `journal` (Postgres,
//! compare-and-set) and `replica_store` (the other regions) → answer, `seat_map` seat map, [`leaders::Projection`].
//!
//! Invariant: this crate serves no HTTP and uses no tables except those of the journals, and those that record the state of
//! the store and of the registry.

mod clock;
pub mod compare;
pub mod forwarding;
pub mod halts;
pub mod headers;
pub mod journal;
pub mod leaders;
pub mod metrics;
pub mod problems;
mod read_lease;
pub mod rebuild;
pub mod replica_store;
pub mod run;
pub mod seat_map;
pub mod session;
#[cfg(any(test, feature = "testing"))]
pub mod testing;

use std::ops::Deref;
use std::sync::Arc;

use common::Opaque;
use common::region::KnownRegions;
use common::tls::Tls;
use common::{JournalId, RegionName, ShowId};
use deadpool_postgres::Pool;
use raft::client::{RegistryClient, RegistryView};
use tokio_util::sync::CancellationToken;
use tonic::transport::server::TcpIncoming;

use compare::Targets;
use halts::Halts;
use journal::{Attempts, JournalStore, Writer};
use leaders::{LeaderError, Leaders, Projection};
use metrics::Metrics;
use replica_store::commits::Commits;
use replica_store::copies::{Copies, Copy};
use replica_store::peers::{Endpoints, Peers};
use replica_store::{Membership, ReplicaStore};
use seat_map::LiveSeatMap;
use session::Session;
use session::caught_up::CaughtUp;
use session::guard::Guard;

/// The dependencies of an [`Engine`].
pub struct Deps {
    pub region: RegionName,
    /// The configured regions, this one included. The registry may know more.
    pub regions: Vec<RegionName>,
    pub pool: Pool,
    /// Checks each new connection of `pool`.
    pub guard: Guard,
    pub registry: RegistryClient,
    pub view: RegistryView,
    /// The replication URLs of other regions' processes.
    pub endpoints: Endpoints,
    /// This process's identity in connections to other regions.
    pub tls: Tls,
    /// This process's session in the registry.
    pub session: Session,
    /// Reported to the registry with every heartbeat.
    pub caught_up: CaughtUp,
    pub projection: Arc<dyn Projection>,
    pub metrics: Metrics,
    pub stop: CancellationToken,
}

/// The journals that one process leads, copies and replicates. Cheap to clone.
#[derive(Clone)]
pub struct Engine(Opaque<Inner>);

pub struct Inner {
    pub region: RegionName,
    /// The configured regions and those in the registry.
    pub regions: KnownRegions,
    pub pool: Pool,
    pub registry: RegistryClient,
    pub view: RegistryView,
    pub tls: Tls,
    pub session: Session,
    pub caught_up: CaughtUp,
    pub metrics: Metrics,
    pub halts: Halts,
    pub store: JournalStore,
    pub leaders: Leaders,
    /// This region's replicas of journals.
    pub replicas: ReplicaStore,
    pub commits: Commits,
    /// Read-only copies of shows that other regions lead.
    pub copies: Copies,
    pub forwarding: forwarding::Client,
    /// Cancelled when the process shuts down; streams end then.
    pub stop: CancellationToken,
}

impl Deref for Engine {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl Engine {
    /// Wires the parts together. The engine leads a journal from the first request for it; it exchanges journals with
    /// other regions only after [`Self::join`].
    pub fn start(deps: Deps) -> Self {
        let Deps {
            region,
            regions,
            pool,
            guard,
            registry,
            view,
            endpoints,
            tls,
            session,
            caught_up,
            projection,
            metrics,
            stop,
        } = deps;
        let halts = Halts::new(metrics.sales_halted.clone());
        let store = JournalStore::new(pool.clone()).with_metrics(metrics.clone());
        let peers =
            Peers::new(&region, session.clone(), endpoints, tls.clone(), metrics.clone(), stop.clone());
        let standings = Membership {
            region: region.clone(),
            view: view.clone(),
            registry: registry.clone(),
            guard: guard.clone(),
        };
        let commits = Commits::default();
        let replicas = ReplicaStore::start(replica_store::store::Deps {
            pool: pool.clone(),
            guard,
            standings: Arc::new(standings),
            metrics: metrics.replicas.clone(),
            wanted: Default::default(),
            commits: commits.clone(),
        });
        let leaders = Leaders::new(leaders::Deps {
            region: region.clone(),
            session: session.clone(),
            store: store.clone(),
            writer: Writer::start(pool.clone(), metrics.clone()),
            replicas: replicas.clone(),
            peers,
            registry: registry.clone(),
            view: view.clone(),
            projector: projection,
            commits: commits.clone(),
            attempts: Attempts::default(),
            halts: halts.clone(),
            metrics: metrics.clone(),
        });
        let copies = Copies::new(replica_store::copies::Deps {
            region: region.clone(),
            store: store.clone(),
            view: view.clone(),
            commits: commits.clone(),
            metrics: metrics.clone(),
            stop: stop.clone(),
        });
        let known = view.clone();
        let regions: KnownRegions = Arc::new(move || known.region_names(&regions));
        Self(Opaque::new(Inner {
            forwarding: forwarding::Client::new(tls.clone()),
            region,
            regions,
            pool,
            registry,
            view,
            tls,
            session,
            caught_up,
            metrics,
            halts,
            store,
            leaders,
            replicas,
            commits,
            copies,
            stop,
        }))
    }

    /// Takes part in replication until the process stops: stores the entries that other regions send to `incoming`,
    /// leads the journals that the registry assigns to this region, and compares journals with the `targets`.
    /// `handler` executes the calls that other processes forward.
    pub fn join(
        &self,
        incoming: TcpIncoming,
        targets: Targets,
        handler: Option<Arc<dyn forwarding::Handler>>,
    ) {
        run::start(self, incoming, handler);
        self.leaders.follow_registry(&self.stop);
        run::compare(self, targets);
        tokio::spawn(journal::snapshots::run(self.clone()));
        tokio::spawn(follow_session(self.clone()));
        tokio::spawn(end_streams(self.clone()));
    }

    /// The seat map of a show. Takes the lead of the show if this process does not lead it yet.
    pub async fn seat_map(&self, show: ShowId) -> Result<Arc<LiveSeatMap>, LeaderError> {
        match self.leaders.seat_map(show) {
            Some(seat_map) => Ok(seat_map),
            None => Ok(self.leaders.get(show).await?.seat_map().clone()),
        }
    }

    /// This region's copy of a show that another region owns. `None` with `freshest`: only the owner has the latest
    /// state.
    pub async fn copy(&self, show: ShowId, freshest: bool) -> Option<Arc<Copy>> {
        if freshest { None } else { self.copies.of(show).await }
    }

    /// This region's copy of a show that it owns but cannot lead, because no majority answers.
    pub async fn copy_instead(&self, show: ShowId, freshest: bool, why: &LeaderError) -> Option<Arc<Copy>> {
        let unled = matches!(why, LeaderError::Unavailable(_)) && !freshest;
        if unled { self.copies.kept(show).await } else { None }
    }

    /// Whether this process does the work that only one process of a region may do.
    pub fn is_first_process(&self) -> bool {
        self.session.is_first(&self.view, &self.region)
    }

    /// Whether this region owns the journal, by the local copy of the registry. Having the journal proves
    /// nothing: every replica has it.
    pub fn owns(&self, journal: impl Into<JournalId>) -> bool {
        let journal = journal.into();
        match self.view.journal(journal) {
            Some(record) => record.owner == self.region,
            None => journal.is_home(&self.region),
        }
    }
}

/// Stops leading all journals when the session ends: the registry may have assigned them to other processes.
async fn follow_session(engine: Engine) {
    let mut session = engine.session.clone();
    loop {
        tokio::select! {
            () = engine.stop.cancelled() => return,
            () = session.changed() => engine.leaders.session_ended().await,
        }
    }
}

/// Ends the watchers' streams on shutdown. They never end by themselves, and a draining server waits for them.
async fn end_streams(engine: Engine) {
    engine.stop.cancelled().await;
    for seat_map in engine.leaders.seat_maps() {
        seat_map.end();
    }
}
