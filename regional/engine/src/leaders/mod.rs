//! Leads journals: one task for each journal that this region owns. The task takes commands from a bounded mailbox,
//! decides all waiting commands against the state in memory, and appends their events to the journal as one
//! entry, so that a hundred buyers of a popular show cost one commit.
//!
//! Invariants: a result is sent, shown or projected only after a majority of the journal's regions has committed
//! its entry. A refusal is sent only if the state that it is based on is committed, and no other leader can
//! have changed that state since ([`ReadLease`]).

mod active;
mod backoff;
mod committed;
mod handle;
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
use std::sync::{Arc, Mutex};
use std::time::Duration;

use common::Opaque;
use common::timeouts::AdaptiveTimeout;
use common::{JournalId, Problem, RegionName, ShowId};
use domain::{CommandRecord, CommandRequest, JournalState, Refusal};
use futures::future::BoxFuture;
use http::StatusCode;
use jiff::Timestamp;
use raft::client::{RegistryClient, RegistryView};
use replication::Ballot;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;
use watch::LaggingJournals;

use active::ActiveJournals;
use committed::Committed;
pub(crate) use handle::checked;
pub use handle::{Address, Handle, View};
pub use records::{Position, Revision};
pub use replay_cache::ReplayCache;

use crate::halts::{Halt, Halts};
use crate::journal::{Attempts, JournalStore, Writer};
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

/// Tables that follow the journals. They are notified of every committed entry of the journals that this process
/// leads.
#[async_trait::async_trait]
pub trait Projection: Send + Sync + 'static {
    /// A leadership has begun. `state` ends with its first entry, which has these records.
    fn led(&self, state: &JournalState, records: &[Arc<CommandRecord>]);

    /// Applies a committed entry to the committed state, and takes its effects. Readers wait meanwhile.
    fn apply(&self, state: &mut JournalState, seq: u64, records: &[Arc<CommandRecord>])
    -> Result<(), String>;

    /// The start times of the shows that the tables contain. They only determine the order in which journals are
    /// led.
    async fn starts(&self, journals: &[JournalId]) -> anyhow::Result<HashMap<JournalId, Timestamp>>;
}

/// The dependencies of [`Leaders`].
pub struct Deps {
    pub region: RegionName,
    /// The session that the registry opened for this process.
    pub session: Session,
    pub store: JournalStore,
    pub writer: Writer,
    /// The same journals, written by the rules for replicas.
    pub replicas: ReplicaStore,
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
pub struct Leaders(Opaque<Inner>);

struct Inner {
    deps: Deps,
    active: ActiveJournals,
    lagging_journals: Mutex<LaggingJournals>,
    replay_cache: ReplayCache,
    /// The time limit for obtaining the leadership of a journal.
    patience: AdaptiveTimeout,
    /// Set while journals wait to be led so that other regions can catch up.
    catching_up: AtomicBool,
}

/// The connection to the task of one leadership.
struct Link {
    journal: JournalId,
    committed: Committed,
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

type Executed<A> = Result<(Handle<A>, CommandResult), LeaderError>;

/// The result of a command. Everything in it is committed.
#[derive(Clone, Debug)]
pub enum CommandResult {
    /// Executed now, or earlier under the same key (`repeated`).
    Done { group: Arc<CommandRecord>, repeated: bool },
    /// The journal was in the requested state already.
    Already,
    /// `repeated`: the command was refused earlier under the same key.
    Refused { refusal: Refusal, repeated: bool },
}

#[derive(Clone, Debug, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum LeaderError {
    #[error("{owner} owns the show in epoch {epoch}")]
    NotOwner { owner: RegionName, epoch: u64 },
    #[error("there is no such show")]
    #[serde(rename = "NoShow")]
    NoJournal,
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
            LeaderError::NoJournal => Self::not_found("show"),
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

impl Leaders {
    pub fn new(deps: Deps) -> Self {
        let (active, lagging_journals, replay_cache) =
            (ActiveJournals::default(), Mutex::default(), ReplayCache::default());
        Self(Opaque::new(Inner {
            deps,
            active,
            lagging_journals,
            replay_cache,
            patience: AdaptiveTimeout::new(lead::PATIENCE, lead::PATIENCE_MAX),
            catching_up: AtomicBool::new(false),
        }))
    }

    /// Follows the registry until `stop`: notifies the leaders of changed journals, and takes over journals that
    /// were moved to this region.
    pub fn follow_registry(&self, stop: &CancellationToken) {
        tokio::spawn(watch::notify_leaders(self.clone(), stop.clone()));
        tokio::spawn(watch::take_over(self.clone(), stop.clone()));
    }

    /// The handle of a journal. Obtains the leadership first if this process does not lead the journal.
    pub async fn get<I: Address>(&self, id: I) -> Result<Handle<I::View>, LeaderError> {
        self.requested(checked::<I::View>(id.into())?, None).await.map(Handle::new)
    }

    /// As [`Self::get`], for a journal whose kind is known only at run time.
    pub async fn journal(&self, journal: JournalId) -> Result<Handle<JournalState>, LeaderError> {
        self.requested(checked::<JournalState>(journal)?, None).await.map(Handle::new)
    }

    /// Leads a journal for a request. `first` is the group that creates the journal, if it is new.
    fn requested(
        &self,
        journal: JournalId,
        first: Option<CommandRecord>,
    ) -> BoxFuture<'_, Result<Arc<Link>, LeaderError>> {
        Box::pin(async move {
            let mut events = first.iter().flat_map(|group| &group.events);
            if events.any(|event| event.facts().version > self.0.deps.view.version()) {
                return Err(LeaderError::Unavailable("the platform's upgrade is not finished".into()));
            }
            let link = self.led(journal, first).await?;
            link.is_requested.store(true, Ordering::Relaxed);
            Ok(link)
        })
    }

    /// Leads a journal that no request needs. It leaves memory soon after the other regions have caught up.
    async fn lead_for_catch_up(&self, journal: JournalId) -> Result<(), LeaderError> {
        let unsettled = self.0.deps.view.journal(journal).filter(|record| !record.prior.is_empty());
        let led = self.led_or_proven_empty(journal).await;
        // Such a journal gets no leader and no further entry. Its change of replicas would stay open for ever, and keep
        // regions from joining and leaving.
        if matches!(led, Err(LeaderError::Archived | LeaderError::NoJournal))
            && let Some(record) = unsettled
        {
            let settled = self.0.deps.registry.settle_replicas(journal, record.epoch).await;
            settled.map_err(|error| LeaderError::Unavailable(error.to_string()))?;
        }
        let link = led?;
        let newest = self.0.deps.view.journal(journal).map_or(0, |record| record.epoch);
        if link.ballot.epoch < newest {
            // This leader has not learned yet that its epoch is over. The journal must be led in the next one.
            return Err(LeaderError::Unavailable("a later epoch has begun".into()));
        }
        Ok(())
    }

    /// As `led`, but `NoJournal` is the result of an attempt that began after this call. One that was already running may
    /// belong to an earlier epoch, whose promises do not keep that epoch's other processes from creating the journal.
    async fn led_or_proven_empty(&self, journal: JournalId) -> Result<Arc<Link>, LeaderError> {
        match self.led(journal, None).await {
            Err(LeaderError::NoJournal) => self.led(journal, None).await,
            led => led,
        }
    }

    /// The seat map of a show, if this process leads the show.
    pub fn seat_map(&self, show: ShowId) -> Option<Arc<LiveSeatMap>> {
        self.0.active.seat_map(show.into())
    }

    /// Creates a journal, and waits until its first entry is committed. The registry must know the journal already.
    pub async fn create<I: Address>(
        &self,
        id: I,
        first: CommandRecord,
    ) -> Result<Handle<I::View>, LeaderError> {
        self.requested(checked::<I::View>(id.into())?, Some(first)).await.map(Handle::new)
    }

    /// Sends a command to a journal of the kind that takes it.
    pub async fn execute<I: Address>(&self, id: I, request: CommandRequest<I::Command>) -> Executed<I::View> {
        let (link, result) = self.send(checked::<I::View>(id.into())?, request.map(Into::into)).await?;
        Ok((Handle::new(link), result))
    }

    /// As [`Self::execute`], for a journal whose kind is known only at run time. It refuses the commands of other kinds.
    pub async fn dispatch(&self, journal: JournalId, request: CommandRequest) -> Executed<JournalState> {
        let (link, result) = self.send(checked::<JournalState>(journal)?, request).await?;
        Ok((Handle::new(link), result))
    }

    /// Makes up to three attempts while the command certainly had no effect.
    fn send(
        &self,
        journal: JournalId,
        request: CommandRequest,
    ) -> BoxFuture<'_, Result<(Arc<Link>, CommandResult), LeaderError>> {
        let request = Arc::new(request);
        Box::pin(async move {
            for _ in 0..3 {
                let link = self.requested(journal, None).await?;
                // The command would wait behind entries that cannot be committed, and its caller would learn neither its outcome
                // nor the cause. The journal's own regions may still be a majority, so they are asked.
                if self.0.deps.halts.has(Halt::NoMajority)
                    && link.lease.confirm_now().await == Err(Unproven::Silent)
                {
                    return Err(Halt::NoMajority.into());
                }
                match link.send(request.clone()).await {
                    Err(LeaderError::Stopped) => {}
                    answer => return Ok((link, answer?)),
                }
            }
            Err(LeaderError::Unavailable("the show's leader is changing".into()))
        })
    }

    /// The result of an earlier command under the same key: group `index` of entry `seq`.
    async fn replay_result(
        &self,
        journal: JournalId,
        seq: u64,
        index: u32,
    ) -> Result<CommandResult, LeaderError> {
        self.wait_for_entry(journal, seq).await?;
        let entry = self.0.deps.store.entry(journal, seq).await.map_err(lead::journal_error)?;
        let group = entry.groups.into_iter().nth(index as usize);
        let group = group
            .ok_or_else(|| LeaderError::Broken(format!("{journal}: no group {index} in entry {seq}")))?;
        Ok(CommandResult::Done { group: Arc::new(group), repeated: true })
    }

    /// Waits until the local store has an entry. A majority of other regions may have committed it earlier.
    async fn wait_for_entry(&self, journal: JournalId, seq: u64) -> Result<(), LeaderError> {
        let deadline = tokio::time::Instant::now() + ANSWER_DEADLINE;
        while self.0.deps.store.last(journal).await.map_err(lead::journal_error)? < seq {
            if tokio::time::Instant::now() > deadline {
                return Err(LeaderError::OutcomeUnknown);
            }
            tokio::time::sleep(ARRIVAL).await;
        }
        Ok(())
    }

    /// The handle of a journal, if this process leads it.
    pub fn get_if_led<I: Address>(&self, id: I) -> Option<Handle<I::View>> {
        self.0.active.link(checked::<I::View>(id.into()).ok()?).map(Handle::new)
    }

    pub fn journal_if_led(&self, journal: JournalId) -> Option<Handle<JournalState>> {
        self.0.active.link(checked::<JournalState>(journal).ok()?).map(Handle::new)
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

    /// Stops leading all journals: attempts are cancelled, and a journal's task ends once no handle to it is left.
    pub fn stop_leading(&self) {
        self.0.active.clear();
    }

    /// Stops leading all journals, because the registry has ended the session under which they are led.
    pub async fn session_ended(&self) {
        self.stop_leading();
        while self.0.deps.peers.session_gone() {
            // The inbox of at least one leader was full.
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    /// Records that these regions lack entries of a journal that leaves memory.
    fn record_lagging_regions(&self, journal: JournalId, regions: impl IntoIterator<Item = RegionName>) {
        let mut lagging_journals = self.0.lagging_journals.lock().expect("no code panics while holding it");
        regions.into_iter().for_each(|region| lagging_journals.note(&region, journal));
    }

    /// Records that a region lacks entries of these journals, and connects to the region.
    pub fn record_lagging_journals(&self, region: &RegionName, journals: Vec<JournalId>) {
        if !journals.is_empty() {
            journals.into_iter().for_each(|journal| self.record_lagging_regions(journal, [region.clone()]));
            self.0.deps.peers.connect(region);
        }
    }

    /// Whether journals wait to be led so that other regions can catch up.
    pub fn is_catching_up(&self) -> bool {
        self.0.catching_up.load(Ordering::Relaxed)
    }

    pub fn is_reachable(&self, region: &RegionName) -> bool {
        self.0.deps.peers.is_reachable(region)
    }

    /// Starts connecting to a region before a journal needs it.
    pub fn connect(&self, region: &RegionName) {
        self.0.deps.peers.connect(region);
    }

    /// Journals of which a region that is reachable again lacks entries. Each is returned once.
    fn reachable_lagging_journals(&self) -> Vec<JournalId> {
        let mut lagging_journals = self.0.lagging_journals.lock().expect("no code panics while holding it");
        lagging_journals.take(|region| self.0.deps.peers.is_reachable(region))
    }

    /// Waits until a region is reachable again.
    async fn region_reachable(&self) {
        self.0.deps.peers.wait_for_reconnect().await;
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
