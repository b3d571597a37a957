//! The registry's gRPC API. Commands and linearizable reads run on the leader; other voters forward them to
//! it, once.
//!
//! `UNAVAILABLE` means that the outcome is unknown and the call may be retried at any voter.
//! `INVALID_ARGUMENT`, `FAILED_PRECONDITION` and `PERMISSION_DENIED` mean that nothing was changed, and that
//! a retry will fail too.

use std::sync::Arc;
use std::time::Duration;

use common::proto::registry as proto;
use common::proto::registry::registry_client::RegistryClient;
use common::proto::registry::registry_server::Registry;
use common::version::{NEWEST, announced};
use futures::StreamExt;
use futures::stream::BoxStream;
use tokio::sync::Mutex;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tonic::metadata::AsciiMetadataValue;
use tonic::transport::Channel;
use tonic::{Request, Response, Status};

use crate::access::AccessControl;
use crate::config::Peer;
use crate::followers::Followers;
use crate::metrics::Metrics;
use crate::node::Node;
use crate::proposals::ProposeError;
use crate::state::{Answer, Command, OpenSession, RegionRecord};
use crate::types::NodeId;
use crate::upgrade::OUTDATED;
use crate::watch;
use crate::wire::{BadMessage, CreateJournal, journal_id};

/// Marks a call that another voter has forwarded; it is not forwarded again.
const FORWARDED: &str = "marquee-forwarded";
/// Callers have shorter deadlines of their own.
const FORWARD_DEADLINE: Duration = Duration::from_secs(6);

/// The metadata key with the code of a refused command.
pub(crate) const REFUSAL: &str = "marquee-refusal";

#[derive(Clone)]
pub struct RegistryService {
    pub node: Arc<Node>,
    pub access: Arc<AccessControl>,
    pub metrics: Metrics,
    /// Held from the check that no other region drains until the drain is committed.
    pub drains: Arc<Mutex<()>>,
    pub followers: Arc<Followers>,
    /// Ends the watch streams, which would otherwise block a graceful shutdown.
    pub stop: CancellationToken,
}

/// The voter that must execute a call.
enum Destination {
    Local,
    Leader(NodeId, Channel),
}

/// Forwards a call to the leader and returns its response. Does nothing where this voter is the leader.
macro_rules! forward_to_leader {
    ($self:ident, $request:ident, $client:ident, $call:ident) => {
        if let Destination::Leader(id, leader) = $self.destination(&$request)? {
            let request = forwarded_request($request.into_inner());
            return $self.await_leader(id, $client::new(leader).$call(request)).await;
        }
    };
}

// After the macro, which it uses.
mod ownership;

impl RegistryService {
    fn destination<T>(&self, request: &Request<T>) -> Result<Destination, Status> {
        let leader = self.node.leader().ok_or_else(|| Status::unavailable("there is currently no leader"))?;
        if leader == self.node.id() {
            return Ok(Destination::Local);
        }
        if request.metadata().contains_key(FORWARDED) {
            return Err(Status::unavailable("the leader is changing"));
        }
        let channel = self.node.network().channel(leader);
        let channel = channel.ok_or_else(|| Status::unavailable("the leader is not among the peers"))?;
        Ok(Destination::Leader(leader, channel))
    }

    /// Awaits the response of the leader `id`. After a lost connection, a timeout or a change of the leader the outcome is
    /// unknown: `UNAVAILABLE`.
    async fn await_leader<T>(
        &self,
        id: NodeId,
        call: impl Future<Output = Result<Response<T>, Status>>,
    ) -> Result<Response<T>, Status> {
        use tonic::Code::{FailedPrecondition, InvalidArgument, NotFound, Unimplemented};
        let answered = tokio::select! {
            answered = call => answered,
            // A lost leader never responds, and its successor can execute the repeated call.
            () = self.node.until_not_led_by(id) => return Err(Status::unavailable("the leader has changed")),
            () = sleep(FORWARD_DEADLINE) => {
                return Err(Status::unavailable("the leader did not respond in time"));
            }
        };
        match answered {
            Ok(reply) => Ok(Response::new(reply.into_inner())),
            Err(status)
                if matches!(
                    status.code(),
                    FailedPrecondition | InvalidArgument | NotFound | Unimplemented
                ) =>
            {
                let mut forwarded_status = Status::new(status.code(), status.message());
                if let Some(code) = status.metadata().get(REFUSAL) {
                    forwarded_status.metadata_mut().insert(REFUSAL, code.clone());
                }
                Err(forwarded_status)
            }
            Err(status) => Err(Status::unavailable(format!("the leader: {}", status.message()))),
        }
    }

    async fn propose(&self, command: Command) -> Result<Answer, Status> {
        match self.node.propose(command).await {
            Ok(Answer::Refused { code, reason }) => Err(refused(code.as_str(), reason)),
            Ok(answer) => Ok(answer),
            Err(error) => Err(error.into()),
        }
    }

    /// Proposes a command that concerns one journal. If it raised the journal's epoch, the metric counts it under
    /// `reason`.
    async fn propose_for_journal(
        &self,
        command: Command,
        reason: &str,
    ) -> Result<Response<proto::Show>, Status> {
        let known = |id| self.node.registry().read().registry.journal(id).map_or(0, |journal| journal.epoch);
        let before = command.journal().map_or(0, known);
        match self.propose(command).await? {
            Answer::Journal(journal) => {
                if journal.epoch > before {
                    self.metrics.owner_changes.with_label_values(&[reason]).inc();
                }
                Ok(Response::new(journal.into()))
            }
            other => Err(unexpected_answer(&other)),
        }
    }

    /// Proposes a command that concerns one region.
    async fn propose_for_region(&self, command: Command) -> Result<Response<proto::RegionReply>, Status> {
        match self.propose(command).await? {
            Answer::Region { region, journals } => {
                tracing::warn!(region = %region.name, state = %region.state, shows = journals, "a region's state has changed");
                self.metrics.owner_changes.with_label_values(&["store_lost"]).inc_by(journals);
                Ok(Response::new(proto::RegionReply {
                    region: Some(region.into()),
                    shows: journals,
                    at_risk: 0,
                }))
            }
            other => Err(unexpected_answer(&other)),
        }
    }

    /// Proposes to add or remove a region. Voters of version 1 cannot read these commands, not even refused ones.
    async fn propose_for_platform(&self, command: Command) -> Result<Response<proto::Platform>, Status> {
        self.node.confirm_leadership().await?;
        if self.node.platform_version() < 2 {
            return Err(refused(
                "upgrade-not-finished",
                "finish the upgrade before you add or remove a region",
            ));
        }
        match self.propose(command).await? {
            Answer::Platform(platform) => Ok(Response::new(platform.into())),
            other => Err(unexpected_answer(&other)),
        }
    }

    /// Validates a `CreateShow` request. Without given replicas, the journal gets one in every region that has a
    /// voter or was added.
    fn create_journal_command(&self, fields: CreateJournal) -> Result<Command, Status> {
        let CreateJournal { id, home, mut replicas } = fields;
        if replicas.is_empty() {
            replicas = self.node.voter_regions();
            if replicas.is_empty() {
                // A voter may know the leader before it has applied the entry with the group's members.
                return Err(Status::unavailable("this voter has not received the group's members yet"));
            }
            replicas.extend(self.node.registry().read().registry.added_replicas().cloned());
            // A region without a voter may own journals too.
            if !replicas.contains(&home) && self.node.registry().read().registry.knows_region(&home) {
                replicas.push(home.clone());
            }
        }
        replicas.sort();
        replicas.dedup();
        if !replicas.contains(&home) {
            return Err(Status::failed_precondition(format!("the region `{home}` is unknown")));
        }
        Ok(Command::CreateJournal { id, home, replicas })
    }

    /// Rejects a process that could not read what the others write.
    fn require_version(&self, supported: u32) -> Result<(), Status> {
        let version = self.node.platform_version();
        if supported < version {
            let reason = format!(
                "the platform is at version {version}, and this program supports {supported}; upgrade it"
            );
            return Err(refused(OUTDATED, reason));
        }
        Ok(())
    }

    fn status_now(&self) -> proto::StatusReply {
        let raft = self.node.metrics();
        let name = |id: NodeId| self.node.peer(id).map_or_else(String::new, |p| p.region.to_string());
        let matched = |id: NodeId| {
            if id == raft.id && raft.replication.is_some() {
                return raft.last_log_index.unwrap_or(0);
            }
            let of_peer = raft.replication.as_ref().and_then(|r| *r.get(&id)?);
            of_peer.map_or(0, |log_id| log_id.index)
        };
        let member = |peer: &Peer| {
            let (state, node) = self.node.voter_state(peer.id);
            proto::Member {
                node: peer.region.to_string(),
                url: peer.url.clone(),
                matched_index: node.map_or(0, matched),
                voter: peer.id,
                state: state.as_str().to_owned(),
            }
        };
        let applied = self.node.registry().read();
        let health = |region: &RegionRecord| {
            let (well, healthy_for) = self.node.heartbeats().health(&region.name);
            let well_for_ms = healthy_for.map(|period| u64::try_from(period.as_millis()).unwrap_or(u64::MAX));
            proto::RegionHealth { region: region.name.to_string(), well, well_for_ms }
        };
        let leads = self.node.leader() == Some(raft.id);
        proto::StatusReply {
            region_health: applied.registry.regions().filter(|_| leads).map(health).collect(),
            node: name(raft.id),
            term: raft.current_term,
            leader: self.node.leader().map_or_else(String::new, name),
            last_log_index: raft.last_log_index.unwrap_or(0),
            applied_index: applied.index(),
            shows: applied.registry.journal_count() as u64,
            members: self.node.peers().iter().map(member).collect(),
            node_id: self.node.id(),
            new_disk: !self.node.has_group(),
            version: NEWEST,
            platform_version: applied.registry.platform().version,
            watchers: self.node.announcements().watchers(),
            followers: self.followers.list(),
        }
    }
}

fn refused(code: &'static str, reason: impl Into<String>) -> Status {
    let mut status = Status::failed_precondition(reason);
    status.metadata_mut().insert(REFUSAL, AsciiMetadataValue::from_static(code));
    status
}

impl From<BadMessage> for Status {
    fn from(error: BadMessage) -> Self {
        Self::invalid_argument(error.to_string())
    }
}

impl From<ProposeError> for Status {
    fn from(error: ProposeError) -> Self {
        Self::unavailable(error.to_string())
    }
}

fn unexpected_answer(answer: &Answer) -> Status {
    tracing::error!(?answer, "the registry's answer does not match the command");
    Status::unavailable("the registry returned an unexpected result")
}

fn forwarded_request<T>(message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.metadata_mut().insert(FORWARDED, AsciiMetadataValue::from_static("1"));
    request.set_timeout(FORWARD_DEADLINE);
    request
}

#[tonic::async_trait]
impl Registry for RegistryService {
    type WatchStream = BoxStream<'static, Result<proto::WatchEvent, Status>>;

    async fn open_session(
        &self,
        request: Request<proto::OpenSessionRequest>,
    ) -> Result<Response<proto::OpenSessionReply>, Status> {
        let open = OpenSession::try_from(request.get_ref().clone())?;
        self.access.require_region(&request, &open.region)?;
        forward_to_leader!(self, request, RegistryClient, open_session);
        let version = announced(request.get_ref().version);
        self.require_version(version)?;
        self.node.set_initial_version(version).await?;
        match self.propose(Command::OpenSession(open)).await? {
            Answer::Session { no } => Ok(Response::new(proto::OpenSessionReply { no })),
            other => Err(unexpected_answer(&other)),
        }
    }

    async fn create_show(
        &self,
        request: Request<proto::CreateShowRequest>,
    ) -> Result<Response<proto::Show>, Status> {
        self.access.require_regional(&request)?;
        let fields = CreateJournal::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, RegistryClient, create_show);
        self.propose_for_journal(self.create_journal_command(fields)?, "created").await
    }

    async fn get_show(
        &self,
        request: Request<proto::GetShowRequest>,
    ) -> Result<Response<proto::Show>, Status> {
        let id = journal_id(&request.get_ref().show_id)?;
        forward_to_leader!(self, request, RegistryClient, get_show);
        match self.node.get_journal(id).await? {
            Some(journal) => Ok(Response::new(journal.into())),
            None => Err(Status::not_found("no such show")),
        }
    }

    async fn watch(
        &self,
        request: Request<proto::WatchRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        if !self.node.has_group() {
            // Its empty state would make the watcher forget every region and process.
            return Err(Status::unavailable("this voter has a new disk"));
        }
        let version = announced(request.get_ref().version);
        self.require_version(version)?;
        let address = common::tls::address(&request).map(|ip| ip.to_string()).unwrap_or_default();
        let listed = self.node.announcements().record_watcher(proto::Watcher { address, version });
        let events = watch::start(Arc::clone(&self.node), request.get_ref().many, self.stop.clone());
        let events = events.map(move |event| {
            // The stream owns the entry, so the watcher is listed until it disconnects.
            let _listed = &listed;
            event
        });
        Ok(Response::new(events.boxed()))
    }

    async fn status(
        &self,
        _request: Request<proto::StatusRequest>,
    ) -> Result<Response<proto::StatusReply>, Status> {
        Ok(Response::new(self.status_now()))
    }
}
