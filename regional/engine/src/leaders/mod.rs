//! Leads shows: one task for each show that this region owns. The task takes commands from a bounded mailbox,
//! decides all waiting commands against the state in memory, and appends their events to the journal as one
//! entry, so that a hundred buyers of a popular show cost one commit.
//!
//! Invariants: a result is sent, shown or projected only after a majority of the show's regions has committed
//! its entry. A refusal is sent only if the state that it is based on is committed, and no other leader can
//! have changed that state since ([`ReadLease`]).

mod active;
mod backoff;
mod committed;
mod lead;
mod leadership;
mod pending_state;
mod records;
mod refusal_cache;
mod replay_cache;
mod task;
#[cfg(test)]
pub(crate) mod tests;
mod watch;

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, RwLock};
use std::time::Duration;

use common::Opaque;
use common::timeouts::AdaptiveTimeout;
use common::{Problem, RegionName, ShowId};
use domain::{CommandRecord, CommandRequest, Refusal, Show};
use futures::future::BoxFuture;
use http::{HeaderMap, StatusCode};
use jiff::Timestamp;
use raft::client::{RegistryClient, RegistryView};
use replication::Ballot;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;
use watch::LaggingShows;

use active::ActiveShows;
use committed::Committed;
pub use records::{Position, Revision};
pub use replay_cache::ReplayCache;

use crate::halts::{Halt, Halts};
use crate::headers::mark;
use crate::journal::{Attempts, Journal, Writer};
use crate::metrics::Metrics;
use crate::read_lease::{ReadLease, Unproven};
use crate::replica_store::ReplicaStore;
use crate::replica_store::commits::Commits;
use crate::replica_store::peers::Peers;
use crate::seat_map::LiveSeatMap;
use crate::session::Session;

/// How often the local store is polled for an entry that other regions may have committed first.
const ARRIVAL: Duration = Duration::from_millis(5);

/// A full mailbox rejects commands as "busy", so that callers do not wait without limit.
const MAILBOX: usize = 4_096;

/// Longer than any batch takes. After it the outcome is unknown to the caller.
const ANSWER_DEADLINE: Duration = Duration::from_secs(8);

/// Tables that follow the journals. They are notified of every committed entry of the shows that this process
/// leads.
#[async_trait::async_trait]
pub trait Projection: Send + Sync + 'static {
    /// Entry `seq` of a show is committed. Called while the lock on the show's committed state is held.
    fn committed(&self, show: ShowId, seq: u64, groups: &[Arc<CommandRecord>]);

    /// The start times of the shows that the tables contain. They only determine the order in which shows are
    /// led.
    async fn starts(&self, shows: &[ShowId]) -> anyhow::Result<HashMap<ShowId, Timestamp>>;
}

/// The dependencies of [`ShowLeaders`].
pub struct Deps {
    pub region: RegionName,
    /// The session that the registry opened for this process.
    pub session: Session,
    pub journal: Journal,
    pub writer: Writer,
    /// The same journals, written by the rules for replicas.
    pub store: ReplicaStore,
    pub peers: Peers,
    pub registry: RegistryClient,
    pub view: RegistryView,
    pub projector: Arc<dyn Projection>,
    /// Is told of the commits in journals of records, in place of the `projector`.
    pub commits: Commits,
    pub attempts: Attempts,
    pub halts: Halts,
    pub metrics: Metrics,
}

#[derive(Clone)]
pub struct ShowLeaders(Opaque<Inner>);

struct Inner {
    deps: Deps,
    active: ActiveShows,
    lagging_shows: Mutex<LaggingShows>,
    replay_cache: ReplayCache,
    /// The time limit for obtaining the leadership of a show.
    patience: AdaptiveTimeout,
    /// Set while shows wait to be led so that other regions can catch up.
    catching_up: AtomicBool,
}

/// A show that this process leads.
#[derive(Clone)]
pub struct ShowHandle {
    pub epoch: u64,
    link: Link,
    committed: Arc<RwLock<Show>>,
    /// The seat map, for readers and watchers.
    pub seat_map: Arc<LiveSeatMap>,
}

/// A journal of any kind that this process leads.
#[derive(Clone)]
struct Handle {
    link: Link,
    committed: Committed,
}

/// The connection to the task of one leadership.
#[derive(Clone)]
struct Link {
    ballot: Ballot,
    mailbox: mpsc::Sender<Message>,
    /// Set once a request has needed the journal. Not set by work that only brings other regions' journals up to
    /// date.
    is_requested: Arc<AtomicBool>,
    lease: Arc<ReadLease>,
}

struct Message {
    request: Arc<CommandRequest>,
    answer: oneshot::Sender<Result<CommandResult, LeaderError>>,
}

impl Message {
    /// Rejects the command. It was not decided, so it had no effect.
    fn stopped(self) {
        let _ = self.answer.send(Err(LeaderError::Stopped));
    }
}

/// The result of a command. Everything in it is committed.
#[derive(Clone, Debug)]
pub enum CommandResult {
    /// Executed now, or earlier under the same key (`repeated`).
    Done { group: Arc<CommandRecord>, repeated: bool },
    /// The show was in the requested state already.
    Already,
    /// `repeated`: the command was refused earlier under the same key.
    Refused { refusal: Refusal, repeated: bool },
}

#[derive(Clone, Debug, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum LeaderError {
    #[error("{owner} owns the show in epoch {epoch}")]
    NotOwner { owner: RegionName, epoch: u64 },
    #[error("there is no such show")]
    NoShow,
    #[error("the show is archived")]
    Archived,
    #[error("the show's mailbox is full")]
    Busy,
    /// The command had no effect.
    #[error("not possible now: {0}")]
    Unavailable(String),
    #[error("the outcome is not known")]
    OutcomeUnknown,
    #[error("{0}")]
    Broken(String),
    /// The leadership ended before the command was decided. The caller may retry.
    #[error("the leader stopped")]
    Stopped,
}

impl From<Halt> for LeaderError {
    fn from(halt: Halt) -> Self {
        Self::Unavailable(halt.explanation().into())
    }
}

impl From<Unproven> for LeaderError {
    fn from(why: Unproven) -> Self {
        match why {
            Unproven::Stopped => Self::Stopped,
            Unproven::Silent => Self::Unavailable(why.to_string()),
        }
    }
}

impl From<LeaderError> for Problem {
    fn from(error: LeaderError) -> Self {
        match error {
            LeaderError::NotOwner { owner, epoch } => Self::not_owner(&owner, epoch),
            LeaderError::NoShow => Self::not_found("show"),
            LeaderError::Archived => {
                Self::new(StatusCode::GONE, "show-archived", "the show is over and its records are archived")
            }
            LeaderError::Busy => Self::unavailable("show-busy", "too many requests wait for this show", 1),
            LeaderError::Unavailable(why) if Halt::is_explanation(&why) => {
                Self::unavailable("show-unavailable", why, 5)
            }
            LeaderError::Unavailable(why) => {
                tracing::warn!(why, "show unavailable");
                Self::unavailable("show-unavailable", "this show cannot be changed at the moment", 1)
            }
            LeaderError::Stopped => Self::unavailable(
                "show-unavailable",
                "this show is moving to another region; repeat the request",
                1,
            ),
            LeaderError::OutcomeUnknown => Self::outcome_unknown(),
            LeaderError::Broken(why) => Self::internal(why),
        }
    }
}

impl ShowLeaders {
    pub fn new(deps: Deps) -> Self {
        let (active, lagging_shows, replay_cache) =
            (ActiveShows::default(), Mutex::default(), ReplayCache::default());
        Self(Opaque::new(Inner {
            deps,
            active,
            lagging_shows,
            replay_cache,
            patience: AdaptiveTimeout::new(lead::PATIENCE, lead::PATIENCE_MAX),
            catching_up: AtomicBool::new(false),
        }))
    }

    /// Follows the registry until `stop`: notifies the leaders of changed shows, and takes over shows that
    /// were moved to this region.
    pub fn follow_registry(&self, stop: &CancellationToken) {
        tokio::spawn(watch::notify_leaders(self.clone(), stop.clone()));
        tokio::spawn(watch::take_over(self.clone(), stop.clone()));
    }

    /// The handle of a show. Obtains the leadership first if this process does not lead the show.
    pub fn get(&self, show: ShowId) -> BoxFuture<'_, Result<ShowHandle, LeaderError>> {
        Box::pin(async move { self.requested(as_show(show)?, None).await?.into_show() })
    }

    /// Leads a journal for a request. `first` is the group that creates the journal, if it is new.
    async fn requested(&self, journal: ShowId, first: Option<CommandRecord>) -> Result<Handle, LeaderError> {
        let mut events = first.iter().flat_map(|group| &group.events);
        if events.any(|event| event.facts().version > self.0.deps.view.version()) {
            return Err(LeaderError::Unavailable("the platform's upgrade is not finished".into()));
        }
        let handle = self.led(journal, first).await?;
        handle.link.is_requested.store(true, Ordering::Relaxed);
        Ok(handle)
    }

    /// Leads a show that no request needs. It leaves memory soon after the other regions have caught up.
    async fn lead_for_catch_up(&self, show: ShowId) -> Result<(), LeaderError> {
        let unsettled = self.0.deps.view.show(show).filter(|record| !record.prior.is_empty());
        let led = self.led_or_proven_empty(show).await;
        // Such a show gets no leader and no further entry. Its change of replicas would stay open for ever, and keep
        // regions from joining and leaving.
        if matches!(led, Err(LeaderError::Archived | LeaderError::NoShow))
            && let Some(record) = unsettled
        {
            let settled = self.0.deps.registry.settle_replicas(show, record.epoch).await;
            settled.map_err(|error| LeaderError::Unavailable(error.to_string()))?;
        }
        let handle = led?;
        let newest = self.0.deps.view.show(show).map_or(0, |record| record.epoch);
        if handle.link.ballot.epoch < newest {
            // This leader has not learned yet that its epoch is over. The show must be led in the next one.
            return Err(LeaderError::Unavailable("a later epoch has begun".into()));
        }
        Ok(())
    }

    /// As `led`, but `NoShow` is the result of an attempt that began after this call. One that was already running may
    /// belong to an earlier epoch, whose promises do not keep that epoch's other processes from creating the show.
    async fn led_or_proven_empty(&self, show: ShowId) -> Result<Handle, LeaderError> {
        match self.led(show, None).await {
            Err(LeaderError::NoShow) => self.led(show, None).await,
            led => led,
        }
    }

    /// The seat map of a show, if this process leads the show.
    pub fn seat_map(&self, show: ShowId) -> Option<Arc<LiveSeatMap>> {
        self.0.active.seat_map(show)
    }

    /// Creates a show, and waits until its first entry is committed. The registry must know the show already.
    pub fn create(
        &self,
        show: ShowId,
        group: CommandRecord,
    ) -> BoxFuture<'_, Result<ShowHandle, LeaderError>> {
        Box::pin(async move { self.requested(as_show(show)?, Some(group)).await?.into_show() })
    }

    /// Sends a command to a show. Makes up to three attempts while the command certainly had no effect.
    pub fn execute(
        &self,
        show: ShowId,
        request: CommandRequest,
    ) -> BoxFuture<'_, Result<(ShowHandle, CommandResult), LeaderError>> {
        Box::pin(async move {
            let (handle, result) = self.send(as_show(show)?, request).await?;
            Ok((handle.into_show()?, result))
        })
    }

    async fn send(
        &self,
        show: ShowId,
        request: CommandRequest,
    ) -> Result<(Handle, CommandResult), LeaderError> {
        let request = Arc::new(request);
        for _ in 0..3 {
            let handle = self.requested(show, None).await?;
            // The command would wait behind entries that cannot be committed, and its caller would learn neither its outcome
            // nor the cause. The show's own regions may still be a majority, so they are asked.
            if self.0.deps.halts.has(Halt::NoMajority)
                && handle.link.lease.confirm_now().await == Err(Unproven::Silent)
            {
                return Err(Halt::NoMajority.into());
            }
            match handle.link.send(request.clone()).await {
                Err(LeaderError::Stopped) => {}
                answer => return Ok((handle, answer?)),
            }
        }
        Err(LeaderError::Unavailable("the show's leader is changing".into()))
    }

    /// The result of an earlier command under the same key: group `index` of entry `seq`.
    async fn replay_result(&self, show: ShowId, seq: u64, index: u32) -> Result<CommandResult, LeaderError> {
        self.wait_for_entry(show, seq).await?;
        let entry = self.0.deps.journal.entry(show, seq).await.map_err(lead::journal_error)?;
        let group = entry.groups.into_iter().nth(index as usize);
        let group =
            group.ok_or_else(|| LeaderError::Broken(format!("{show}: no group {index} in entry {seq}")))?;
        Ok(CommandResult::Done { group: Arc::new(group), repeated: true })
    }

    /// Waits until the local store has an entry. A majority of other regions may have committed it earlier.
    async fn wait_for_entry(&self, show: ShowId, seq: u64) -> Result<(), LeaderError> {
        let deadline = tokio::time::Instant::now() + ANSWER_DEADLINE;
        while self.0.deps.journal.last(show).await.map_err(lead::journal_error)? < seq {
            if tokio::time::Instant::now() > deadline {
                return Err(LeaderError::OutcomeUnknown);
            }
            tokio::time::sleep(ARRIVAL).await;
        }
        Ok(())
    }

    /// The handle of a show, if this process leads the show. The projector reads its state instead of the
    /// journal.
    pub fn get_if_led(&self, show: ShowId) -> Option<ShowHandle> {
        self.0.active.handle(show)?.into_show().ok()
    }

    /// The states from which the next leaders continue. The projector uses and adds to them.
    pub fn replay_cache(&self) -> &ReplayCache {
        &self.0.replay_cache
    }

    /// The seat maps of all shows that this process leads.
    pub fn seat_maps(&self) -> Vec<Arc<LiveSeatMap>> {
        self.0.active.seat_maps()
    }

    /// The number of commands in the fullest mailbox.
    pub fn fullest_mailbox(&self) -> usize {
        self.0.active.fullest_mailbox()
    }

    /// Stops leading all shows: attempts are cancelled, and a show's task ends once no handle to it is left.
    pub fn stop_leading(&self) {
        self.0.active.clear();
    }

    /// Stops leading all shows, because the registry has ended the session under which they are led.
    pub async fn session_ended(&self) {
        self.stop_leading();
        while self.0.deps.peers.session_gone() {
            // The inbox of at least one leader was full.
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    /// Records that these regions lack entries of a show that leaves memory.
    fn record_lagging_regions(&self, show: ShowId, regions: impl IntoIterator<Item = RegionName>) {
        let mut lagging_shows = self.0.lagging_shows.lock().expect("no code panics while holding it");
        regions.into_iter().for_each(|region| lagging_shows.note(&region, show));
    }

    /// Records that a region lacks entries of these shows, and connects to the region.
    pub fn record_lagging_shows(&self, region: &RegionName, shows: Vec<ShowId>) {
        if !shows.is_empty() {
            shows.into_iter().for_each(|show| self.record_lagging_regions(show, [region.clone()]));
            self.0.deps.peers.connect(region);
        }
    }

    /// Whether shows wait to be led so that other regions can catch up.
    pub fn is_catching_up(&self) -> bool {
        self.0.catching_up.load(Ordering::Relaxed)
    }

    pub fn is_reachable(&self, region: &RegionName) -> bool {
        self.0.deps.peers.is_reachable(region)
    }

    /// Starts connecting to a region before a show needs it.
    pub fn connect(&self, region: &RegionName) {
        self.0.deps.peers.connect(region);
    }

    /// Shows of which a region that is reachable again lacks entries. Each is returned once.
    fn reachable_lagging_shows(&self) -> Vec<ShowId> {
        let mut lagging_shows = self.0.lagging_shows.lock().expect("no code panics while holding it");
        lagging_shows.take(|region| self.0.deps.peers.is_reachable(region))
    }

    /// Waits until a region is reachable again.
    async fn region_reachable(&self) {
        self.0.deps.peers.wait_for_reconnect().await;
    }
}

/// A journal of records is no show, and a request for a show must not make this process lead one.
fn as_show(journal: ShowId) -> Result<ShowId, LeaderError> {
    if journal.holds_records() { Err(LeaderError::NoShow) } else { Ok(journal) }
}

impl Handle {
    fn into_show(self) -> Result<ShowHandle, LeaderError> {
        let Self { link, committed: Committed::Show(committed, seat_map) } = self else {
            return Err(LeaderError::NoShow);
        };
        Ok(ShowHandle { epoch: link.ballot.epoch, link, committed, seat_map })
    }
}

impl Link {
    async fn send(&self, request: Arc<CommandRequest>) -> Result<CommandResult, LeaderError> {
        let (answer, result) = oneshot::channel();
        self.mailbox.try_send(Message { request, answer }).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => LeaderError::Busy,
            mpsc::error::TrySendError::Closed(_) => LeaderError::Stopped,
        })?;
        match tokio::time::timeout(ANSWER_DEADLINE, result).await {
            Ok(Ok(answer)) => answer,
            // The task dropped the message or is late. Only the task could tell whether the command was
            // decided.
            Ok(Err(_)) | Err(_) => Err(LeaderError::OutcomeUnknown),
        }
    }
}

impl ShowHandle {
    /// Whether a read here is certainly not older than the lease.
    pub fn is_current(&self) -> bool {
        self.link.lease.holds_lease()
    }

    /// Adds the headers that every response about the show has.
    pub fn mark(&self, headers: &mut HeaderMap) {
        mark(headers, self.epoch, self.read(|show| show.last_at), self.is_current());
    }

    /// Waits for the proof that earlier reads here returned the latest state.
    pub fn prove_current(&self) -> BoxFuture<'_, Result<(), LeaderError>> {
        Box::pin(async move { Ok(self.link.lease.confirm_now().await?) })
    }

    /// Returns `no`, a negative result of an earlier read here, if that read returned the latest state.
    /// Returns an error if this cannot be proven, since another process may lead.
    pub async fn if_current(&self, no: impl Into<Problem>) -> Problem {
        match self.prove_current().await {
            Ok(()) => no.into(),
            Err(why) => why.into(),
        }
    }

    /// Reads the committed state. `look` must be short, because the show's task waits for it.
    pub fn read<T>(&self, look: impl FnOnce(&Show) -> T) -> T {
        look(&self.committed.read().expect("never poisoned"))
    }
}
