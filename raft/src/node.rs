//! One voter: its raft instance, its copy of the registry, and what it knows about the current leader.

use std::collections::BTreeSet;
use std::time::Duration;

use common::tls::Tls;
use common::{JournalId, RegionName};
use openraft::ServerState;
use openraft::storage::RaftLogStorage;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use crate::config::{Config, Peer};
use crate::disk::voter_of;
use crate::leadership::Leadership;
use crate::membership::ChangeUnderWay;
use crate::metrics::Metrics;
use crate::network::Network;
use crate::peer::LeaderContact;
use crate::proposals::{Proposals, ProposeError};
use crate::state::{Answer, Command, JournalRecord};
use crate::store::{self, LogStore, SharedRegistry};
use crate::supervisor::Heartbeats;
use crate::types::{NodeId, Raft, RaftMetrics};
use crate::upgrade::Announcements;

const STOP_DEADLINE: Duration = Duration::from_secs(5);
/// How much longer than configured a slow leader may be silent.
const LEADER_TIMEOUT_FACTOR_MAX: u32 = 3;

pub struct Node {
    id: NodeId,
    /// Whether the disk contained a log when this process started.
    had_log: bool,
    config: Config,
    raft: Raft,
    log: LogStore,
    registry: SharedRegistry,
    network: Network,
    contact: LeaderContact,
    proposals: Proposals,
    leadership: Leadership,
    published_leader: watch::Sender<Option<NodeId>>,
    heartbeats: Heartbeats,
    change_under_way: ChangeUnderWay,
    announcements: Announcements,
}

impl Node {
    /// Opens the data directory, applies the entries that are known to be committed, and starts raft.
    pub async fn start(config: Config, tls: Tls, metrics: Metrics) -> anyhow::Result<Self> {
        let (mut log, machine) = store::open(&config.data_dir, config.node_id)?;
        let (id, had_log) = (log.own_id(), log.get_log_state().await?.last_log_id.is_some());
        let registry = machine.shared();
        let heartbeat = Duration::from_millis(config.heartbeat_ms);
        let network = Network::new(&config.peers, &tls, log.flush_progress(), heartbeat)?;
        let raft_config = std::sync::Arc::new(config.raft()?);
        let raft = Raft::new(id, raft_config, network.clone(), log.clone(), machine).await?;
        let proposals = Proposals::start(raft.clone(), metrics);
        let leadership = Leadership::new(raft.clone());
        let (contact, heartbeats) = (LeaderContact::default(), Heartbeats::new(config.liveness_timeouts()));
        let published_leader = watch::Sender::new(None);
        Ok(Self {
            id,
            had_log,
            config,
            raft,
            log,
            registry,
            network,
            contact,
            proposals,
            leadership,
            published_leader,
            heartbeats,
            change_under_way: ChangeUnderWay::default(),
            announcements: Announcements::default(),
        })
    }

    pub fn id(&self) -> NodeId {
        self.id
    }

    pub fn had_log(&self) -> bool {
        self.had_log
    }

    pub fn change_under_way(&self) -> &ChangeUnderWay {
        &self.change_under_way
    }

    pub fn announcements(&self) -> &Announcements {
        &self.announcements
    }

    pub fn initial_version(&self) -> Option<u32> {
        self.config.initial_version
    }

    /// Returns when the local registry contains every committed change. Only on the leader.
    pub async fn confirm_leadership(&self) -> Result<(), ProposeError> {
        self.leadership.confirm().await
    }

    pub fn raft(&self) -> &Raft {
        &self.raft
    }

    pub fn registry(&self) -> &SharedRegistry {
        &self.registry
    }

    pub fn network(&self) -> &Network {
        &self.network
    }

    pub fn heartbeats(&self) -> &Heartbeats {
        &self.heartbeats
    }

    pub fn contact(&self) -> &LeaderContact {
        &self.contact
    }

    pub fn peers(&self) -> &[Peer] {
        &self.config.peers
    }

    /// The voter that runs this node.
    pub fn peer(&self, id: NodeId) -> Option<&Peer> {
        self.config.peers.iter().find(|p| p.id == voter_of(id))
    }

    /// For how long after a leader's last message this node rejects candidates. openraft uses its longest election timeout.
    pub fn lease_of(&self, id: NodeId) -> Duration {
        Duration::from_millis(self.config.election_slice_ms_of(voter_of(id)).1)
    }

    pub fn metrics(&self) -> RaftMetrics {
        self.raft.metrics().borrow().clone()
    }

    /// The current leader, if there was recent contact: for a follower a message from the leader during this
    /// process's lifetime, for the leader itself a response from a quorum. raft alone would also report a
    /// leader that is long gone, and a leader without a quorum.
    pub fn leader(&self) -> Option<NodeId> {
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow();
        let shortest = self.config.leader_timeout();
        let timeout_after = self.contact.silence_limit(shortest, LEADER_TIMEOUT_FACTOR_MAX * shortest);
        let has_contact = match metrics.state {
            ServerState::Leader => {
                metrics.millis_since_quorum_ack.is_some_and(|ms| Duration::from_millis(ms) <= timeout_after)
            }
            _ => self.contact.last_contact().is_some_and(|at| at.elapsed() <= timeout_after),
        };
        metrics.current_leader.filter(|_| has_contact && metrics.running_state.is_ok())
    }

    /// Publishes the leader that raft reports. Raft's own metrics change with every entry, which would wake every waiting
    /// call each time.
    pub fn publish_leader(&self, leader: Option<NodeId>) {
        self.published_leader.send_if_modified(|published| std::mem::replace(published, leader) != leader);
    }

    /// Returns once another leader than `leader`, or none, is published.
    pub async fn until_not_led_by(&self, leader: NodeId) {
        let mut published = self.published_leader.subscribe();
        // The value may be older than the caller's knowledge of the leader, so only changes count.
        while published.changed().await.is_ok() && *published.borrow() == Some(leader) {}
    }

    /// Waits, at most for `limit`, until this voter has applied everything that was committed at its last
    /// contact with a leader. Returns whether it has.
    pub async fn wait_until_caught_up(&self, limit: Duration) -> bool {
        let poll = async {
            loop {
                let caught_up = match self.leader() {
                    Some(id) if id == self.id() => self.leadership.confirm().await.is_ok(),
                    Some(_) => self.registry.read().index() >= self.contact.committed_index(),
                    None => false,
                };
                if caught_up {
                    return;
                }
                sleep(Duration::from_millis(20)).await;
            }
        };
        timeout(limit, poll).await.is_ok()
    }

    /// Proposes a command. Only on the leader.
    pub async fn propose(&self, command: Command) -> Result<Answer, ProposeError> {
        self.proposals.propose(command).await
    }

    /// A linearizable read. Only on the leader.
    pub async fn get_journal(&self, id: JournalId) -> Result<Option<JournalRecord>, ProposeError> {
        self.leadership.confirm().await?;
        Ok(self.registry.read().registry.journal(id))
    }

    /// A linearizable read. Only on the leader; a new one may not have applied yet the entry that opened the
    /// session.
    pub async fn has_session(&self, no: u64) -> Result<bool, ProposeError> {
        if self.registry.read().registry.session(no).is_some() {
            return Ok(true);
        }
        self.leadership.confirm().await?;
        Ok(self.registry.read().registry.session(no).is_some())
    }

    /// The regions that have a voter, sorted by name.
    pub fn voter_regions(&self) -> Vec<RegionName> {
        let applied = self.registry.read();
        let voters: BTreeSet<u64> = applied.membership.voter_ids().map(voter_of).collect();
        let regions: BTreeSet<&RegionName> =
            self.config.peers.iter().filter(|p| voters.contains(&p.id)).map(|p| &p.region).collect();
        regions.into_iter().cloned().collect()
    }

    /// Stops raft and flushes the log.
    pub async fn shutdown(&self) {
        match timeout(STOP_DEADLINE, self.raft.shutdown()).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => tracing::warn!(%error, "raft stopped with an error"),
            Err(_) => tracing::warn!("raft did not stop in time"),
        }
        if let Err(error) = self.log.flush().await {
            tracing::warn!(%error, "the commit position was not written; the leader will send it again");
        }
    }
}
