//! Delays this voter's elections while the leader is slow and not lost, and advances them when it has exited.
//!
//! openraft starts an election after a fixed time without a message from the leader. On an overloaded machine, messages can
//! be further apart than that. Each election then replaces a leader that works, and the next one begins before the votes
//! have arrived. So this module turns openraft's elections off until the silence is long for the present leader, and while a
//! candidate waits for late votes. With fast responses, elections begin as early as openraft alone would begin
//! them. They begin earlier only if the leader's port refuses connections.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use common::BootTime;
use common::backoff::Backoff;
use openraft::ServerState;
use tokio::time::{MissedTickBehavior, interval, sleep};

use crate::disk::voter_of;
use crate::exits::Probe;
use crate::node::Node;
use crate::probes;
use crate::types::NodeId;

/// Shorter than openraft's own interval for checking the election timeout.
const TICK: Duration = Duration::from_millis(100);
/// The longest delay of an election.
const LONGEST_DELAY: Duration = Duration::from_secs(5);
/// Another follower may have processed the leader's last message a little later than this one.
const LEASE_MARGIN: Duration = Duration::from_millis(20);

/// This voter's elections since the group last had a leader.
#[derive(Debug, Default)]
struct Candidacy {
    /// How many there were, with the term and the time of the last one.
    count: u32,
    last: Option<(u64, BootTime)>,
}

impl Candidacy {
    /// `candidate_in`: the term in which this voter is a candidate now. `has_leader`: the group has a leader.
    fn observe(&mut self, candidate_in: Option<u64>, has_leader: bool, now: BootTime) {
        match candidate_in {
            Some(term) if self.last.is_none_or(|(last, _)| last != term) => {
                self.count += 1;
                self.last = Some((term, now));
            }
            None if has_leader => *self = Self::default(),
            _ => {}
        }
    }

    /// Whether this voter may begin another election though it waits for votes. The second election follows as openraft is
    /// configured: a voter that does not respond may be lost, and the first election may have failed for another reason. Each
    /// further one gives the votes twice as much time as the one before.
    fn may_repeat(&self, election_timeout: Duration, now: BootTime) -> bool {
        let delay = match self.count {
            0 | 1 => Duration::ZERO,
            count => Backoff::new(election_timeout, LONGEST_DELAY).pause(count),
        };
        self.last.is_none_or(|(_, begun)| now.since(begun) >= delay)
    }
}

/// Applies the rules above, and publishes the leader to the calls that wait for it. Runs until dropped.
pub async fn run(node: Arc<Node>, election_timeout: Duration) -> Infallible {
    let mut tick = interval(common::solo::relaxed(TICK));
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    // The time since a quorum responded to this leader, at the last tick.
    let (mut candidacy, mut unacknowledged) = (Candidacy::default(), None);
    loop {
        tick.tick().await;
        let now = BootTime::now();
        let (state, term, leader, since_ack) = {
            let metrics = node.raft().metrics();
            let metrics = metrics.borrow();
            (metrics.state, metrics.current_term, metrics.current_leader, metrics.millis_since_quorum_ack)
        };
        node.publish_leader(leader);
        if let (Some(before), Some(since)) = (unacknowledged, since_ack)
            && since < before
        {
            // A quorum has responded again.
            node.contact().record_pause(Duration::from_millis(before));
        }
        unacknowledged = since_ack;
        candidacy.observe((state == ServerState::Candidate).then_some(term), leader.is_some(), now);
        let is_over = !node.network().waits_for_votes() || candidacy.may_repeat(election_timeout, now);
        node.raft().runtime_config().elect(is_over && node.contact().is_silent_for_long(LONGEST_DELAY));
    }
}

/// Starts an election when the leader is silent and its port refuses connections. Voters reject candidates during the
/// leader's lease, so this waits until the other followers' leases have ended; openraft would wait for this voter's own lease
/// and an election timeout on top of it. Runs until dropped.
pub async fn replace_exited_leaders(node: Arc<Node>, longest_lease: Duration) -> Infallible {
    // The beginning of the last silence in which the leader was probed.
    let mut probed: Option<BootTime> = None;
    loop {
        sleep(TICK).await;
        let Some(contact) = node.contact().last_contact() else { continue };
        if probed == Some(contact) || contact.elapsed() < longest_lease / 2 {
            continue;
        }
        probed = Some(contact);
        let Some((url, lease)) = leader_to_succeed(&node) else { continue };
        let (probe, _) = probes::connect(&url).await;
        if probe != Probe::Refused {
            continue;
        }
        sleep((lease + LEASE_MARGIN).saturating_sub(contact.elapsed())).await;
        if node.contact().last_contact() == Some(contact) && leader_to_succeed(&node) == Some((url, lease)) {
            tracing::info!("the registry's leader refuses connections; starting an election");
            // Fails only if raft has stopped, which ends the process.
            let _ = node.raft().trigger().elect().await;
        }
    }
}

/// The leader's URL and the longest lease of the other followers, if this voter is the last follower. Two candidates at once
/// would split the vote. The last follower has the longest lease, and a candidate need not wait for its own.
fn leader_to_succeed(node: &Node) -> Option<(String, Duration)> {
    let metrics = node.metrics();
    let leader = metrics.current_leader?;
    let mut followers: Vec<NodeId> =
        metrics.membership_config.voter_ids().filter(|id| *id != leader).collect();
    followers.sort_by_key(|id| voter_of(*id));
    if followers.pop() != Some(node.id()) {
        return None;
    }
    let lease = followers.last().map_or(Duration::ZERO, |id| node.lease_of(*id));
    node.peer(leader).map(|peer| (peer.url.clone(), lease))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(ms: u64) -> BootTime {
        BootTime::default() + Duration::from_millis(ms)
    }

    #[test]
    fn a_candidate_waits_longer_after_each_failed_election_until_there_is_a_leader() {
        let timeout = Duration::from_millis(600);
        let mut candidacy = Candidacy::default();
        assert!(candidacy.may_repeat(timeout, ms(0)));
        // The time from each election until the next one may begin.
        let mut delays = Vec::new();
        let mut now = 0;
        for term in 5..11 {
            candidacy.observe(Some(term), false, ms(now));
            candidacy.observe(Some(term), false, ms(now + 50));
            let begun = now;
            while !candidacy.may_repeat(timeout, ms(now)) {
                now += 100;
            }
            delays.push(now - begun);
        }
        assert_eq!(delays, [0, 1_200, 2_400, 4_800, 5_000, 5_000]);
        // Another candidate's election does not reset the count, only a leader does.
        candidacy.observe(None, false, ms(now));
        candidacy.observe(Some(12), false, ms(now));
        assert!(!candidacy.may_repeat(timeout, ms(now)));
        candidacy.observe(None, true, ms(now));
        assert!(candidacy.may_repeat(timeout, ms(now)));
    }
}
