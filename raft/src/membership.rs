//! Changes which voters form the raft group. Only the leader does.
//!
//! A voter's new disk first receives the whole log, without a vote, and then takes the place of the voter's old disk. So the
//! group never counts on a vote that was forgotten. Changes that would lose data or stop the registry are refused.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::Context;
use common::BootTime;
use common::tasks::Task;
use openraft::{ChangeMembers, EmptyNode};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::disk::{number_of, voter_of};
use crate::node::Node;
use crate::types::NodeId;

/// How long an order waits for its completion. Then the change continues, and `status` journals its progress.
const ORDER_DEADLINE: Duration = Duration::from_millis(1500);
/// How long a new disk may take to receive the log.
const CATCH_UP_DEADLINE: Duration = Duration::from_secs(600);
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
const POLL: Duration = Duration::from_millis(50);

/// Why a change was refused. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
pub struct MembershipRefusal {
    pub code: &'static str,
    pub reason: String,
}

fn refuse<T>(code: &'static str, reason: String) -> Result<T, MembershipRefusal> {
    Err(MembershipRefusal { code, reason })
}

/// The part of a voter in the group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterState {
    Voter,
    /// Receives the log, and has no vote yet.
    Joining,
    /// Runs with a disk that is not in the group: a new one, or that of a voter that was never added.
    NotAdmitted,
    Unreachable,
}

impl VoterState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Voter => "voter",
            Self::Joining => "joining",
            Self::NotAdmitted => "not_admitted",
            Self::Unreachable => "unreachable",
        }
    }
}

/// The voter whose change is under way.
pub type ChangeUnderWay = Arc<Mutex<Option<u64>>>;

/// Ends the change when its task ends, however it does.
struct Change(ChangeUnderWay);

impl Drop for Change {
    fn drop(&mut self) {
        *self.0.lock().expect("no code panics while holding it") = None;
    }
}

/// The nodes in raft's membership.
#[derive(Clone, Debug)]
struct Members {
    voters: BTreeSet<NodeId>,
    /// Nodes that receive the log without a vote.
    learners: BTreeSet<NodeId>,
    /// The voters after a change that was begun and is not complete.
    target: Option<BTreeSet<NodeId>>,
}

impl Members {
    fn of(node: &Node) -> Self {
        let metrics = node.metrics();
        let membership = metrics.membership_config.membership();
        let voters: BTreeSet<NodeId> = membership.voter_ids().collect();
        let learners = membership.nodes().map(|(id, _)| *id).filter(|id| !voters.contains(id)).collect();
        let configs = membership.get_joint_config();
        let target = configs.last().filter(|_| configs.len() > 1).cloned();
        Self { voters, learners, target }
    }

    fn disks_of(&self, voter: u64) -> BTreeSet<NodeId> {
        self.voters.iter().copied().filter(|id| voter_of(*id) == voter).collect()
    }
}

impl Node {
    /// Whether this node's disk has a vote.
    pub fn is_voter(&self) -> bool {
        self.metrics().membership_config.voter_ids().any(|id| id == self.id())
    }

    /// Whether this node belongs to a group at all. A new disk does not.
    pub fn has_group(&self) -> bool {
        self.had_log() || self.metrics().membership_config.nodes().next().is_some()
    }

    /// The number of voters, and how many of them can be lost before the registry stops. The latter is known to the
    /// leader only, and 0 on other voters.
    pub fn redundancy(&self) -> (usize, usize) {
        let voters = Members::of(self).voters;
        if self.leader() != Some(self.id()) {
            return (voters.len(), 0);
        }
        let reached = voters.iter().filter(|id| self.is_reached(**id)).count();
        (voters.len(), reached.saturating_sub(voters.len() / 2 + 1))
    }

    fn is_reached(&self, node: NodeId) -> bool {
        node == self.id() || self.network().is_reached(node)
    }

    /// The voter's part in the group, and the node id of its disk.
    pub fn voter_state(&self, voter: u64) -> (VoterState, Option<NodeId>) {
        let members = Members::of(self);
        let present = self.disk_now(voter);
        let node = present.map(|disk| disk.node_id).or_else(|| members.disks_of(voter).last().copied());
        let state = match present {
            None => VoterState::Unreachable,
            Some(disk) if members.voters.contains(&disk.node_id) => VoterState::Voter,
            Some(disk) if members.learners.contains(&disk.node_id) => VoterState::Joining,
            Some(_) => VoterState::NotAdmitted,
        };
        (state, node)
    }

    fn disk_now(&self, voter: u64) -> Option<Disk> {
        if voter == voter_of(self.id()) {
            return Some(Disk {
                node_id: self.id(),
                is_new: !self.has_group(),
                version: common::version::NEWEST,
            });
        }
        self.network().disk(voter)
    }

    /// Gives the vote of a voter to the disk that it has now, or adds a voter that had none. Repeating it is harmless.
    pub async fn admit_voter(self: &Arc<Self>, voter: u64) -> Result<(), MembershipRefusal> {
        let Some(peer) = self.peer(voter) else {
            let reason = format!(
                "voter {voter} is not in `peers`; add it to the configuration of every voter, restart them one after the \
                 other, and repeat this"
            );
            return refuse("unknown-voter", reason);
        };
        // The last periodic report may call a disk new that has voted since.
        let is_own = voter == voter_of(self.id());
        let disk = if is_own { self.disk_now(voter) } else { self.network().request_disk(voter).await };
        let Some(disk) = disk else {
            return refuse("voter-unreachable", format!("no voter answers at {}; start it first", peer.url));
        };
        if disk.version < self.platform_version() {
            let reason =
                format!("voter {voter} runs an older release, which cannot read the log; upgrade it first");
            return refuse(crate::upgrade::OUTDATED, reason);
        }
        let members = Members::of(self);
        if members.disks_of(voter) == BTreeSet::from([disk.node_id]) && members.target.is_none() {
            return Ok(());
        }
        if !disk.is_new
            && !members.voters.contains(&disk.node_id)
            && !members.learners.contains(&disk.node_id)
        {
            let reason = format!(
                "the disk of voter {voter} contains another registry, or was removed from this one; stop the voter, empty \
                 its disk, and start it again"
            );
            return refuse("voter-has-data", reason);
        }
        let node = Arc::clone(self);
        self.execute(voter, async move { node.replace_disk(voter, disk.node_id).await }).await
    }

    /// Removes a voter from the group. Repeating it is harmless.
    pub async fn remove_voter(self: &Arc<Self>, voter: u64) -> Result<(), MembershipRefusal> {
        let members = Members::of(self);
        let removed = members.disks_of(voter);
        if removed.is_empty() && self.peer(voter).is_none() {
            return refuse(
                "unknown-voter",
                format!("there is no voter {voter}; `marquee ctl voters` lists them"),
            );
        }
        if removed.is_empty() && members.target.is_none() {
            return Ok(());
        }
        if removed.contains(&self.id()) {
            let reason =
                format!("voter {voter} is the leader; restart it, and repeat this when another voter leads");
            return refuse("voter-leads", reason);
        }
        let remaining: BTreeSet<NodeId> = members.voters.difference(&removed).copied().collect();
        let reached = remaining.iter().filter(|id| self.is_reached(**id)).count();
        if remaining.len() < 2 {
            return refuse(
                "too-few-voters",
                "only one voter would remain; add another voter first".to_owned(),
            );
        }
        if reached <= remaining.len() / 2 {
            let reason = format!(
                "only {reached} of the {} remaining voters answer, which is no majority; start the others first",
                remaining.len()
            );
            return refuse("too-few-voters", reason);
        }
        let node = Arc::clone(self);
        self.execute(voter, async move { node.set_voters(remaining).await }).await
    }

    /// Runs a change to its end, even if the caller disconnects. One change at a time.
    async fn execute(
        &self,
        voter: u64,
        change: impl Future<Output = anyhow::Result<()>> + Send + 'static,
    ) -> Result<(), MembershipRefusal> {
        {
            let mut under_way = self.change_under_way().lock().expect("no code panics while holding it");
            match *under_way {
                Some(other) if other == voter => return Ok(()),
                Some(other) => {
                    return refuse(
                        "change-under-way",
                        format!("the change of voter {other} is not complete yet"),
                    );
                }
                None => *under_way = Some(voter),
            }
        }
        let guard = Change(Arc::clone(self.change_under_way()));
        let task = tokio::spawn(async move {
            let _guard = guard;
            match change.await {
                Ok(()) => tracing::warn!(voter, "the registry's voters have changed"),
                Err(error) => {
                    tracing::warn!(voter, error = %format!("{error:#}"), "the change of a voter failed")
                }
            }
        });
        let _ = timeout(ORDER_DEADLINE, task).await;
        Ok(())
    }

    /// Lets a new disk receive the log, then gives it the vote of the voter's other disks.
    async fn replace_disk(&self, voter: u64, disk: NodeId) -> anyhow::Result<()> {
        tracing::warn!(voter, disk = number_of(disk), "a voter's new disk receives the registry's log");
        timeout(CATCH_UP_DEADLINE, self.send_log_to(voter, disk)).await??;
        let members = Members::of(self);
        let others = members.voters.iter().copied().filter(|id| voter_of(*id) != voter);
        self.set_voters(others.chain([disk]).collect()).await?;
        // Disks that were lost while they joined.
        let lost: BTreeSet<NodeId> = members.learners.into_iter().filter(|id| *id != disk).collect();
        if !lost.is_empty() {
            self.raft().change_membership(ChangeMembers::RemoveNodes(lost), true).await?;
        }
        Ok(())
    }

    /// Adds a disk as a learner, and waits until it has the log. openraft's own wait ends when the learner lacks less than
    /// `replication_lag_threshold`, which is more than most logs contain.
    async fn send_log_to(&self, voter: u64, disk: NodeId) -> anyhow::Result<()> {
        let added = self.raft().add_learner(disk, EmptyNode {}, false).await?.log_id;
        loop {
            let replication = self.metrics().replication.context("this voter no longer leads")?;
            if replication.get(&disk).is_some_and(|matched| *matched >= Some(added)) {
                return Ok(());
            }
            anyhow::ensure!(
                self.disk_now(voter).is_some_and(|now| now.node_id == disk),
                "the voter has stopped, or has another disk now"
            );
            sleep(POLL).await;
        }
    }

    async fn set_voters(&self, voters: BTreeSet<NodeId>) -> anyhow::Result<()> {
        self.raft().change_membership(voters, false).await?;
        Ok(())
    }

    /// Founds the raft group, if no voter has data. Returns at once on a voter that belongs to a group.
    ///
    /// All voters must answer: an empty disk alone does not show whether the group is new or this disk was replaced.
    pub async fn found(&self) {
        while !self.has_group() {
            let disks: Option<Vec<Disk>> = self.peers().iter().map(|peer| self.disk_now(peer.id)).collect();
            match disks {
                Some(disks) if disks.iter().all(|disk| disk.is_new) => {
                    let voters: BTreeMap<NodeId, EmptyNode> =
                        disks.iter().map(|disk| (disk.node_id, EmptyNode {})).collect();
                    let count = voters.len();
                    match timeout(CHECK_INTERVAL, self.raft().initialize(voters)).await {
                        Ok(Ok(())) => {
                            tracing::info!(voters = count, "founded the registry's raft group");
                            return;
                        }
                        Ok(Err(error)) => tracing::warn!(%error, "cannot found the raft group yet"),
                        Err(_) => tracing::warn!("founding the raft group timed out"),
                    }
                }
                Some(_) => {
                    tracing::warn!(
                        "other voters have data, so this voter has a new disk and founds no group"
                    );
                    return;
                }
                None => {}
            }
            sleep(POLL).await;
        }
    }

    /// Replaces a voter's lost disk by its new one, if the voter has run with the new one for `after`. Completes changes that
    /// an earlier leader began. Runs until `stop` is cancelled.
    pub async fn replace_lost_disks(self: Arc<Self>, after: Duration, stop: CancellationToken) {
        let task = Task::every("lost_disks", CHECK_INTERVAL);
        let mut state = (self, BTreeMap::new());
        task.run_on(&stop, &mut state, |(node, new_since)| {
            Box::pin(node.replace_due_disks(after, new_since))
        })
        .await;
    }

    /// `new_since`: the new disk of each voter, and when this leader first saw it.
    async fn replace_due_disks(
        self: &Arc<Self>,
        after: Duration,
        new_since: &mut BTreeMap<u64, (NodeId, BootTime)>,
    ) -> anyhow::Result<()> {
        if self.leader() != Some(self.id()) {
            new_since.clear();
            return Ok(());
        }
        let members = Members::of(self);
        if let Some(target) = members.target.clone() {
            let node = Arc::clone(self);
            // Refused while this leader's own change is under way.
            let _ = self.execute(0, async move { node.set_voters(target).await }).await;
            return Ok(());
        }
        let mut result = Ok(());
        for peer in self.peers() {
            let disk = self.disk_now(peer.id).filter(|disk| !members.voters.contains(&disk.node_id));
            // A voter that never was in the group joins it only by an operator's order.
            let Some(disk) = disk.filter(|_| !members.disks_of(peer.id).is_empty()) else {
                new_since.remove(&peer.id);
                continue;
            };
            let since = new_since.entry(peer.id).or_insert((disk.node_id, BootTime::now()));
            if since.0 != disk.node_id {
                *since = (disk.node_id, BootTime::now());
            }
            if since.1.elapsed() >= after
                && let Err(refusal) = self.admit_voter(peer.id).await
            {
                result =
                    Err(refusal).context(format!("cannot replace the lost disk of voter {} yet", peer.id));
            }
        }
        result
    }
}

/// The disk with which a voter runs now, as it reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disk {
    pub node_id: NodeId,
    /// It contains no log and no vote.
    pub is_new: bool,
    /// The newest platform version that the voter's program supports.
    pub version: u32,
}
