//! Sends raft's messages to the other voters, over gRPC.
//!
//! Each voter has one channel for the process's lifetime; keepalive detects a dead connection, and the
//! channel reconnects. Each message names the voter that it is addressed to, so that another voter at a
//! reused address rejects it.
//!
//! The time limit for a voter's response adapts to the voter. A message on a live connection is not lost, so a
//! longer limit delays nothing; a shorter one would make a slow voter receive the same entries again and again.

#![expect(clippy::result_large_err, reason = "openraft's traits require its large errors")]

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use common::proto::registry::raft_peer_client::RaftPeerClient;
use common::proto::registry::registry_client::RegistryClient;
use common::proto::registry::{RaftBytes, StatusReply, StatusRequest};
use common::timeouts::AdaptiveTimeout;
use common::tls::{Tls, names};
use futures::future::join_all;
use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError, RemoteError, Unreachable};
use openraft::network::{Backoff, RPCOption};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse,
    VoteRequest, VoteResponse,
};
use openraft::{AnyError, EmptyNode, RaftNetwork, RaftNetworkFactory};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::time::{sleep, timeout};
use tonic::metadata::AsciiMetadataValue;
use tonic::transport::Channel;
use tonic::{Code, Request, Response, Status};

use crate::config::Peer;
use crate::disk::voter_of;
use crate::membership::Disk;
use crate::store::FlushProgress;
use crate::types::{NodeId, TypeConfig};

/// The metadata key with the id of the voter that a message is addressed to.
pub(crate) const TARGET_VOTER: &str = "marquee-voter";

/// A message carries at most 1 MiB of log entries, or a single entry, which may be larger.
pub(crate) const MESSAGE_BYTES_MAX: usize = 64 << 20;

/// The longest limit for a response, except to a snapshot.
const RESPONSE_MAX: Duration = Duration::from_secs(4);

/// The pause before an unreachable voter is contacted again.
const BACKOFF: Duration = Duration::from_millis(200);

/// A voter's reply, as it is serialized.
pub(crate) type Reply<T, E = openraft::error::Infallible> = Result<T, RaftError<NodeId, E>>;

type CallError<E = openraft::error::Infallible> = RPCError<NodeId, EmptyNode, RaftError<NodeId, E>>;

/// How often an idle connection is used.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(2);

struct Voter {
    channel: Channel,
    /// The limit for its response to AppendEntries.
    timeout: AdaptiveTimeout,
    /// The disk with which it runs; `None` while it does not answer.
    disk: Mutex<Option<Disk>>,
    /// Whether the last message was answered, so that the loss of a voter is logged once and not at every
    /// attempt.
    reached: AtomicBool,
}

impl Voter {
    async fn request_status(&self) -> Option<StatusReply> {
        let mut client = RegistryClient::new(self.channel.clone());
        let answer = timeout(KEEPALIVE_INTERVAL, client.status(StatusRequest {})).await;
        Some(answer.ok()?.ok()?.into_inner())
    }

    /// Requests and records the disk with which the voter runs. `None`: it did not respond.
    async fn request_disk(&self) -> Option<Disk> {
        let disk = self.request_status().await.and_then(|status| {
            let StatusReply { node_id, new_disk, version, .. } = status;
            let version = common::version::announced(version);
            // Earlier versions do not send the id.
            (node_id != 0).then_some(Disk { node_id, is_new: new_disk, version })
        });
        *self.disk.lock().expect("no code panics while holding it") = disk;
        disk
    }

    fn disk(&self) -> Option<Disk> {
        *self.disk.lock().expect("no code panics while holding it")
    }
}

/// Connections to all voters, by their ids in the configuration.
#[derive(Clone)]
pub struct Network {
    voters: Arc<HashMap<u64, Voter>>,
    flush_progress: FlushProgress,
    /// The number of vote requests that have no response yet.
    pending_votes: Arc<AtomicUsize>,
}

/// Counts a vote request until it is dropped.
struct PendingVote(Arc<AtomicUsize>);

impl PendingVote {
    fn new(count: &Arc<AtomicUsize>) -> Self {
        count.fetch_add(1, Ordering::Relaxed);
        Self(Arc::clone(count))
    }
}

impl Drop for PendingVote {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Network {
    /// `flush_progress` tracks the entries of this voter's own log that are not on disk yet. `timeout` is the shortest limit
    /// for a response.
    pub fn new(
        peers: &[Peer],
        tls: &Tls,
        flush_progress: FlushProgress,
        timeout: Duration,
    ) -> anyhow::Result<Self> {
        let voter = |peer: &Peer| {
            let channel = tls.channel(&peer.url, names::REGISTRY)?;
            let timeout = AdaptiveTimeout::new(timeout, RESPONSE_MAX.max(timeout));
            let (disk, reached) = (Mutex::default(), AtomicBool::new(true));
            Ok((peer.id, Voter { channel, timeout, disk, reached }))
        };
        let voters = peers.iter().map(voter).collect::<anyhow::Result<_>>()?;
        Ok(Self { voters: Arc::new(voters), flush_progress, pending_votes: Arc::default() })
    }

    /// Whether a vote that this voter requested may still arrive.
    pub fn waits_for_votes(&self) -> bool {
        self.pending_votes.load(Ordering::Relaxed) > 0
    }

    /// `None` for an id that is not among the configured peers.
    pub fn channel(&self, id: NodeId) -> Option<Channel> {
        self.voter(id).map(|voter| voter.channel.clone())
    }

    fn voter(&self, id: NodeId) -> Option<&Voter> {
        self.voters.get(&voter_of(id))
    }

    /// The disk with which a voter runs now, as of its last answer.
    pub fn disk(&self, voter: u64) -> Option<Disk> {
        self.voter(voter)?.disk()
    }

    /// As [`Self::disk`], from a new request instead of the last periodic one.
    pub async fn request_disk(&self, voter: u64) -> Option<Disk> {
        self.voter(voter)?.request_disk().await
    }

    /// `None`: the voter did not respond.
    pub async fn request_status(&self, id: NodeId) -> Option<StatusReply> {
        self.voter(id)?.request_status().await
    }

    /// Whether the voter answered the last message that was sent to it.
    pub fn is_reached(&self, id: NodeId) -> bool {
        self.voter(id).is_some_and(|voter| {
            let runs = voter.disk().is_none_or(|disk| disk.node_id == id);
            runs && voter.reached.load(Ordering::Relaxed)
        })
    }

    /// Calls every other voter regularly to keep the connections open, so that a candidate, or a follower
    /// that forwards a heartbeat, need not wait for a handshake. Otherwise followers would not exchange any
    /// messages. The answers also report with which disk a voter runs.
    pub async fn keep_connected(&self, own: NodeId) {
        let others = self.voters.iter().filter(|(id, _)| **id != voter_of(own));
        let pings = others.map(async |(_, voter)| {
            loop {
                let disk = voter.request_disk().await;
                sleep(if disk.is_some() { KEEPALIVE_INTERVAL } else { BACKOFF }).await;
            }
        });
        join_all(pings).await;
    }

    fn response_limit(&self, id: NodeId) -> Duration {
        self.voter(id).map_or(RESPONSE_MAX, |voter| voter.timeout.current())
    }

    /// Adapts the voter's limit after a response or an error, which came after `took`.
    fn record_response_time(&self, id: NodeId, fault: Option<&Status>, limit: Duration, took: Duration) {
        let Some(Voter { timeout, .. }) = self.voter(id) else { return };
        match fault {
            None => timeout.record_response(took),
            Some(status) if is_timeout(status) => timeout.record_timeout(limit),
            // Without a connection there is no response time.
            Some(_) => {}
        }
    }

    fn record_result(&self, id: NodeId, fault: Option<&Status>) {
        // Messages to a lost disk reach the voter's new one, which rejects them.
        let is_present = |voter: &&Voter| voter.disk().is_none_or(|disk| disk.node_id == id);
        let Some(voter) = self.voter(id).filter(is_present) else { return };
        let before = voter.reached.swap(fault.is_none(), Ordering::Relaxed);
        match fault {
            Some(status) if before => {
                tracing::warn!(voter = id, code = ?status.code(), why = status.message(), "a voter is unreachable");
            }
            None if !before => tracing::info!(voter = id, "a voter is reachable again"),
            _ => {}
        }
    }
}

impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = Connection;

    async fn new_client(&mut self, target: NodeId, _node: &EmptyNode) -> Connection {
        let client = self.channel(target).map(|channel| {
            RaftPeerClient::new(channel)
                .max_decoding_message_size(MESSAGE_BYTES_MAX)
                .max_encoding_message_size(MESSAGE_BYTES_MAX)
        });
        Connection { target, client, network: self.clone() }
    }
}

pub struct Connection {
    target: NodeId,
    client: Option<RaftPeerClient<Channel>>,
    network: Network,
}

impl Connection {
    fn client(&self) -> Result<RaftPeerClient<Channel>, Unreachable> {
        self.client.clone().ok_or_else(|| {
            Unreachable::new(&AnyError::error(format!("voter {} is not among the peers", self.target)))
        })
    }

    fn request(&self, body: Vec<u8>, timeout: Duration) -> Request<RaftBytes> {
        let mut request = Request::new(RaftBytes { body: body.into() });
        request.metadata_mut().insert(TARGET_VOTER, AsciiMetadataValue::from(self.target));
        // The receiver stops as well once this timeout has passed.
        request.set_timeout(timeout);
        request
    }

    fn reply<T, E>(&self, answered: Result<Response<RaftBytes>, Status>) -> Result<T, CallError<E>>
    where
        T: DeserializeOwned,
        E: std::error::Error + DeserializeOwned,
    {
        self.network.record_result(self.target, answered.as_ref().err());
        let body = answered.map_err(|status| to_call_error(&status))?.into_inner().body;
        let reply: Reply<T, E> = serde_json::from_slice(&body).map_err(|e| NetworkError::new(&e))?;
        reply.map_err(|e| RemoteError::new(self.target, e).into())
    }
}

/// Maps a gRPC status to openraft's errors. Everything but a timeout is `Unreachable`, after which openraft
/// waits before it retries; an immediate retry would loop without effect.
fn to_call_error<E: std::error::Error>(status: &Status) -> CallError<E> {
    if is_timeout(status) { NetworkError::new(status).into() } else { Unreachable::new(status).into() }
}

fn is_timeout(status: &Status) -> bool {
    matches!(status.code(), Code::DeadlineExceeded | Code::Cancelled)
}

fn encode<T: Serialize>(message: &T) -> Result<Vec<u8>, NetworkError> {
    serde_json::to_vec(message).map_err(|e| NetworkError::new(&e))
}

impl RaftNetwork<TypeConfig> for Connection {
    async fn append_entries(
        &mut self,
        message: AppendEntriesRequest<TypeConfig>,
        _option: RPCOption,
    ) -> Result<AppendEntriesResponse<NodeId>, CallError> {
        if let Some(committed) = message.leader_commit {
            self.network.flush_progress.wait_for(committed.index).await.map_err(|e| NetworkError::new(&e))?;
        }
        let limit = self.network.response_limit(self.target);
        let (request, sent) = (self.request(encode(&message)?, limit), Instant::now());
        let answered = self.client()?.append_entries(request).await;
        self.network.record_response_time(self.target, answered.as_ref().err(), limit, sent.elapsed());
        self.reply(answered)
    }

    async fn vote(
        &mut self,
        message: VoteRequest<NodeId>,
        _option: RPCOption,
    ) -> Result<VoteResponse<NodeId>, CallError> {
        let _pending = PendingVote::new(&self.network.pending_votes);
        let request = self.request(encode(&message)?, RESPONSE_MAX);
        let answered = self.client()?.vote(request).await;
        self.reply(answered)
    }

    async fn install_snapshot(
        &mut self,
        message: InstallSnapshotRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<InstallSnapshotResponse<NodeId>, CallError<InstallSnapshotError>> {
        let request = self.request(encode_snapshot(message)?, option.hard_ttl());
        let answered = self.client()?.install_snapshot(request).await;
        self.reply(answered)
    }

    fn backoff(&self) -> Backoff {
        Backoff::new(std::iter::repeat(BACKOFF))
    }
}

/// Encodes a chunk of a snapshot: the length of the JSON (4 bytes, little endian), the JSON without the data,
/// the data. As JSON the data would be four times as long.
fn encode_snapshot(mut message: InstallSnapshotRequest<TypeConfig>) -> Result<Vec<u8>, NetworkError> {
    let data = std::mem::take(&mut message.data);
    let head = encode(&message)?;
    let head_len = u32::try_from(head.len()).map_err(|e| NetworkError::new(&e))?;
    let mut body = Vec::with_capacity(4 + head.len() + data.len());
    body.extend_from_slice(&head_len.to_le_bytes());
    body.extend_from_slice(&head);
    body.extend_from_slice(&data);
    Ok(body)
}

/// The reverse of [`encode_snapshot`]. `None` for malformed bytes.
pub(crate) fn decode_snapshot(body: &[u8]) -> Option<InstallSnapshotRequest<TypeConfig>> {
    let (head_len, rest) = body.split_first_chunk()?;
    let (head, data) = rest.split_at_checked(u32::from_le_bytes(*head_len) as usize)?;
    let mut message: InstallSnapshotRequest<TypeConfig> = serde_json::from_slice(head).ok()?;
    message.data = data.to_vec();
    Some(message)
}

#[cfg(test)]
mod tests {
    use openraft::storage::{RaftLogStorage, RaftLogStorageExt};
    use openraft::{CommittedLeaderId, EntryPayload};

    use super::*;
    use crate::store;
    use crate::types::{Entry, LogId, SnapshotMeta, Vote};

    /// The peer does not exist, so a message fails at once if it is sent. One that times out was held back.
    #[tokio::test]
    async fn a_commit_position_is_sent_only_after_it_is_flushed_here() {
        let dir = tempfile::tempdir().unwrap();
        let (mut log, _machine) = store::open_with(dir.path(), 1, |voter| voter).unwrap();
        let vote = Vote::new_committed(1, 1);
        log.save_vote(&vote).await.unwrap();
        let write_lock = log.block_writes();
        let log_id = LogId::new(CommittedLeaderId::new(1, 1), 7);
        log.blocking_append([Entry { log_id, payload: EntryPayload::Blank }]).await.unwrap();
        let peer = Peer { id: 2, region: "us".parse().unwrap(), url: "http://127.0.0.1:1".into() };
        let heartbeat = Duration::from_millis(200);
        let mut network = Network::new(&[peer], &Tls::plain(), log.flush_progress(), heartbeat).unwrap();
        let mut connection = network.new_client(2, &EmptyNode {}).await;
        let mut send = async |leader_commit| {
            let message = AppendEntriesRequest { vote, prev_log_id: None, entries: vec![], leader_commit };
            let sent = connection.append_entries(message, RPCOption::new(Duration::from_secs(5)));
            timeout(Duration::from_millis(500), sent).await
        };
        let before = Some(LogId::new(log_id.leader_id, 6));
        assert!(send(None).await.is_ok() && send(before).await.is_ok());
        assert!(send(Some(log_id)).await.is_err());
        drop(write_lock);
        log.flush_progress().wait_for_all().await.unwrap();
        assert!(send(Some(log_id)).await.is_ok());
    }

    #[test]
    fn a_snapshot_chunk_survives_encoding_and_truncated_bytes_are_rejected() {
        let message = InstallSnapshotRequest {
            vote: Vote::new(3, 1),
            meta: SnapshotMeta { snapshot_id: "s".into(), ..Default::default() },
            offset: 7,
            data: (0..=255).collect(),
            done: true,
        };
        let body = encode_snapshot(message.clone()).unwrap();
        let back = decode_snapshot(&body).unwrap();
        assert_eq!((back.vote, back.offset, back.done), (message.vote, 7, true));
        assert_eq!((back.data, back.meta), (message.data, message.meta));
        for cut in [0, 3, 10] {
            assert!(decode_snapshot(&body[..cut]).is_none());
        }
    }
}
