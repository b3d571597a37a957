//! Client of the registry: commands and reads, sent to whichever voter responds, and a local copy of the
//! registry that follows its changes.
//!
//! Commands are idempotent and are retried until their deadline. So an error means either that the outcome is
//! unknown or that the registry refused the command.

mod follow;
mod heartbeat;
mod ownership;
mod rebuild;
mod view;
mod voters;

pub use heartbeat::{HeartbeatError, HeartbeatReply};
pub use rebuild::Inventory;
pub use view::RegistryView;

pub use crate::liveness::HeartbeatReport;
pub use crate::state::{
    JournalRecord, PlatformRecord, Rebuild, RegionAddress, RegionRecord, RegionState, SessionRecord,
    TicketKey,
};
pub use crate::supervisor::StorePosition;

use std::future::Future;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use common::proto::registry as proto;
use common::proto::registry::registry_client::RegistryClient as GrpcClient;
use common::timeouts::AdaptiveTimeout;
use common::tls::Tls;
use common::{JournalId, RegionName};
use futures::future::BoxFuture;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;
use tonic::{Code, Status};

use self::voters::Voters;
use crate::service::REFUSAL;

/// Longer than an election, so that callers do not notice one.
const CALL_DEADLINE: Duration = Duration::from_secs(6);
/// A process without a session can do nothing else than wait for one.
const OPEN_DEADLINE: Duration = Duration::from_secs(30);
/// The shortest limit for one attempt at one voter, and the longest ones for sessions and for other calls.
const ATTEMPT_TIMEOUT: Duration = Duration::from_millis(2500);
const OPEN_TIMEOUT_MAX: Duration = Duration::from_secs(15);
const CALL_TIMEOUT_MAX: Duration = Duration::from_secs(5);
/// The pause after each round of attempts at all voters.
const ROUND_PAUSE: Duration = Duration::from_millis(100);

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RegistryError {
    /// The outcome is unknown. The command can be repeated, as commands are idempotent.
    #[error("the registry is unavailable: {0}")]
    Unavailable(String),
    /// Nothing was changed, and a retry would be refused too.
    #[error("the registry refused the request: {0}")]
    Refused(Refused),
}

/// Why the registry refused a request.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
pub struct Refused {
    /// A stable code, such as `not-a-replica`; empty where the request itself was invalid.
    pub code: String,
    pub reason: String,
}

impl From<Status> for Refused {
    fn from(status: Status) -> Self {
        if status.code() == Code::Unimplemented {
            let reason = "a voter runs an older release, which lacks this command; upgrade the voters first";
            return Self { code: crate::upgrade::OUTDATED.to_owned(), reason: reason.to_owned() };
        }
        let code = status.metadata().get(REFUSAL).and_then(|code| code.to_str().ok());
        Self { code: code.unwrap_or_default().to_owned(), reason: status.message().to_owned() }
    }
}

struct Shared {
    voters: Voters,
    /// The index of the voter that responded last.
    preferred: AtomicUsize,
    /// The limits for one attempt at one voter.
    open_timeout: AdaptiveTimeout,
    call_timeout: AdaptiveTimeout,
    heartbeat_timeout: AdaptiveTimeout,
}

/// Cheap to clone; all clones share the connections.
#[derive(Clone)]
pub struct RegistryClient(Arc<Shared>);

impl RegistryClient {
    /// `urls` are those of one or more voters; see [`Self::learn_voters`]. Connects on first use. Must be called within a
    /// tokio runtime.
    pub fn new(urls: &[String], tls: &Tls) -> anyhow::Result<Self> {
        Ok(Self(Arc::new(Shared {
            voters: Voters::new(urls, tls)?,
            preferred: AtomicUsize::new(0),
            open_timeout: AdaptiveTimeout::new(ATTEMPT_TIMEOUT, OPEN_TIMEOUT_MAX),
            call_timeout: AdaptiveTimeout::new(ATTEMPT_TIMEOUT, CALL_TIMEOUT_MAX),
            heartbeat_timeout: heartbeat::timeout(),
        })))
    }

    /// Asks the known voters for the others, which later calls use too. A watch does this periodically.
    pub async fn learn_voters(&self) {
        self.0.voters.learn(&self.0.voters.statuses().await);
    }

    /// Opens a session and returns its number. Closes older sessions with the same `http_url`.
    pub async fn open_session(
        &self,
        region: &RegionName,
        http_url: &str,
        grpc_url: &str,
        ticket_keys: Vec<proto::TicketKey>,
    ) -> Result<u64, RegistryError> {
        let request = proto::OpenSessionRequest {
            region: region.to_string(),
            http_url: http_url.to_owned(),
            grpc_url: grpc_url.to_owned(),
            ticket_keys,
            // The same for all retries of this call, so that a delayed one does not open a second session.
            attempt: format!("{:032x}", rand::random::<u128>()),
            version: common::version::NEWEST,
        };
        let open = |mut voter: GrpcClient<Channel>| {
            let request = request.clone();
            async move { voter.open_session(request).await }
        };
        let reply = self.call_within(OPEN_DEADLINE, &self.0.open_timeout, GrpcClient::new, open).await;
        Ok(reply.map_err(CallError::into_error)?.no)
    }

    /// Registers a journal with `home` as its first owner. A repeated call returns the present record.
    pub fn create_journal<'a>(
        &'a self,
        id: JournalId,
        home: &'a RegionName,
    ) -> BoxFuture<'a, Result<JournalRecord, RegistryError>> {
        Box::pin(async move {
            let request = proto::CreateShowRequest {
                show_id: id.to_string(),
                home: home.to_string(),
                replicas: Vec::new(),
            };
            let reply = self
                .call(|mut voter| {
                    let request = request.clone();
                    async move { voter.create_show(request).await }
                })
                .await;
            to_record(reply.map_err(CallError::into_error)?)
        })
    }

    /// A linearizable read: the record is never older than the call.
    pub fn get_journal(&self, id: JournalId) -> BoxFuture<'_, Result<Option<JournalRecord>, RegistryError>> {
        Box::pin(async move {
            let request = proto::GetShowRequest { show_id: id.to_string() };
            let reply = self
                .call(|mut voter| {
                    let request = request.clone();
                    async move { voter.get_show(request).await }
                })
                .await;
            match reply {
                Ok(journal) => to_record(journal).map(Some),
                Err(CallError::Status(status)) if status.code() == Code::NotFound => Ok(None),
                Err(failed) => Err(failed.into_error()),
            }
        })
    }

    /// The status of the raft group, from any voter.
    pub async fn status(&self) -> Result<proto::StatusReply, RegistryError> {
        let reply = self.call(|mut voter| async move { voter.status(proto::StatusRequest {}).await }).await;
        reply.map_err(CallError::into_error)
    }

    /// The status from the leader, which alone knows the other voters' progress and the regions' health. From
    /// another voter where no leader responds. Its followers are those of all voters.
    pub async fn leader_status(&self) -> Result<proto::StatusReply, RegistryError> {
        let answers = self.0.voters.statuses().await;
        let mut followers: Vec<_> = answers.iter().flat_map(|status| status.followers.clone()).collect();
        // Voters may have different announcements of one process. The one with the fewest voters counts.
        followers.sort_by_key(|follower| (follower.id, follower.reaches.len()));
        followers.dedup_by_key(|follower| follower.id);
        let leads = |status: &proto::StatusReply| !status.leader.is_empty() && status.leader == status.node;
        let best =
            answers.into_iter().max_by_key(|status| (leads(status), !status.leader.is_empty(), status.term));
        let best = best.ok_or_else(|| RegistryError::Unavailable("no voter responded".into()))?;
        Ok(proto::StatusReply { followers, ..best })
    }

    /// Returns a local copy of the registry, and spawns a task that keeps it and the list of voters up to date until
    /// `stop`, reconnecting as needed.
    pub fn watch(&self, stop: CancellationToken) -> RegistryView {
        self.watch_from(None, stop)
    }

    /// As [`Self::watch`]. With the `region` of a gateway or regional process, the registry also learns which voters the
    /// process reaches.
    pub fn watch_from(&self, region: Option<RegionName>, stop: CancellationToken) -> RegistryView {
        let view = RegistryView::default();
        let (voters, followed) = (self.0.voters.clone(), view.clone());
        tokio::spawn(async move {
            tokio::select! {
                () = stop.cancelled() => {}
                () = follow::follow(&voters, &followed) => {}
                never = voters.survey(region) => match never {},
            }
        });
        view
    }

    async fn call<T, F>(&self, send: impl Fn(GrpcClient<Channel>) -> F) -> Result<T, CallError>
    where
        F: Future<Output = Result<tonic::Response<T>, Status>>,
    {
        self.call_any(GrpcClient::new, send).await
    }

    async fn call_any<C, T, F>(&self, client: fn(Channel) -> C, send: impl Fn(C) -> F) -> Result<T, CallError>
    where
        F: Future<Output = Result<tonic::Response<T>, Status>>,
    {
        self.call_within(CALL_DEADLINE, &self.0.call_timeout, client, send).await
    }

    /// Tries one voter after the other, starting with the one that responded last, until one responds or `deadline`
    /// has passed. `attempt_timeout` limits each attempt, and adapts to the voters.
    async fn call_within<C, T, F>(
        &self,
        deadline: Duration,
        attempt_timeout: &AdaptiveTimeout,
        client: fn(Channel) -> C,
        send: impl Fn(C) -> F,
    ) -> Result<T, CallError>
    where
        F: Future<Output = Result<tonic::Response<T>, Status>>,
    {
        let deadline = Instant::now() + deadline;
        let first = self.0.preferred.load(Ordering::Relaxed);
        let mut last = String::new();
        for attempt in 0.. {
            let (begun, limit) = (Instant::now(), attempt_timeout.current());
            let left = deadline.saturating_duration_since(begun);
            if left.is_zero() {
                break;
            }
            let voters = self.0.voters.channels();
            let voter = (first + attempt) % voters.len();
            match timeout(left.min(limit), send(client(voters[voter].clone()))).await {
                Ok(Ok(reply)) => {
                    attempt_timeout.record_response(begun.elapsed());
                    self.0.preferred.store(voter, Ordering::Relaxed);
                    return Ok(reply.into_inner());
                }
                Ok(Err(status)) if is_final(status.code()) => return Err(CallError::Status(status)),
                Ok(Err(status)) => last = status.message().to_owned(),
                Err(_) => {
                    last = "no response in time".to_owned();
                    attempt_timeout.record_timeout(left.min(limit));
                    // Other calls begin with the next voter, unless one has responded meanwhile.
                    let next = (voter + 1) % voters.len();
                    let _ =
                        self.0.preferred.compare_exchange(voter, next, Ordering::Relaxed, Ordering::Relaxed);
                }
            }
            if (attempt + 1) % voters.len() == 0 {
                let jitter = Duration::from_millis(rand::random_range(0..100));
                sleep((ROUND_PAUSE + jitter).min(deadline.saturating_duration_since(Instant::now()))).await;
            }
        }
        Err(CallError::Unavailable(last))
    }
}

/// Why a call failed.
enum CallError {
    Status(Status),
    Unavailable(String),
}

impl CallError {
    fn into_error(self) -> RegistryError {
        match self {
            Self::Status(status) => RegistryError::Refused(status.into()),
            Self::Unavailable(why) => RegistryError::Unavailable(why),
        }
    }
}

/// Whether the registry has decided, so that another voter would return the same.
fn is_final(code: Code) -> bool {
    use Code::{FailedPrecondition, InvalidArgument, NotFound, PermissionDenied, Unimplemented};
    matches!(code, InvalidArgument | FailedPrecondition | NotFound | PermissionDenied | Unimplemented)
}

fn to_record(journal: proto::Show) -> Result<JournalRecord, RegistryError> {
    journal.try_into().map_err(|e| RegistryError::Unavailable(format!("an invalid response: {e}")))
}
