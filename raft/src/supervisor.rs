//! Supervises processes, regions and journals on the registry's leader: records heartbeats, and executes the
//! commands that [`crate::liveness`] and [`crate::moves`] find due.
//!
//! Invariant: only the registry's leader acts, and after its election it discards the heartbeats recorded
//! before.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::{BootTime, RegionName};
use futures::future::join_all;
use tokio::time::{MissedTickBehavior, interval};

use crate::config::MovesConfig;
use crate::exits::Probe;
use crate::liveness::{CHECK_PAUSE_MAX, HeartbeatReport, LivenessTracker, PreviousLeader, Timeouts};
use crate::metrics::Metrics;
use crate::moves::{Due, Limits, Search};
use crate::node::Node;
use crate::state::{Answer, Command, RegionRecord};

const TICK: Duration = Duration::from_millis(100);
/// The pause after a search of all journals found nothing to move.
const SEARCH_PAUSE: Duration = Duration::from_secs(1);

/// The position of a region's Postgres server, as its processes report it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StorePosition {
    pub system: u64,
    pub timeline: u32,
    pub flushed: u64,
}

/// The heartbeats received from regional processes.
pub struct Heartbeats {
    liveness: Mutex<LivenessTracker>,
    /// The highest position reported for each region's store, with the store's incarnation.
    highest: Mutex<BTreeMap<RegionName, (u64, StorePosition)>>,
}

impl Heartbeats {
    pub fn new(timeouts: Timeouts) -> Self {
        Self { liveness: Mutex::new(LivenessTracker::new(timeouts)), highest: Mutex::default() }
    }

    pub fn record(&self, session: u64, region: &RegionName, beat: HeartbeatReport) {
        self.liveness().record(session, region, beat, BootTime::now());
    }

    /// Records a heartbeat of a process whose session has ended.
    pub fn record_ended(&self, region: &RegionName) {
        self.liveness().record_ended(region, BootTime::now());
    }

    pub fn record_probe(&self, session: u64, probe: Probe) {
        self.liveness().exits().record_probe(session, probe, BootTime::now());
    }

    /// Discards the evidence about sessions that have ended.
    pub fn retain_evidence(&self, is_open: impl Fn(u64) -> bool) {
        self.liveness().exits().retain(is_open);
    }

    /// Whether the region is healthy, and for how long without a break, with its journals caught up.
    pub fn health(&self, region: &RegionName) -> (bool, Option<Duration>) {
        let (liveness, now) = (self.liveness(), BootTime::now());
        (liveness.is_healthy(region, now), liveness.healthy_for(region, now))
    }

    /// Records a reported position, and returns the highest one reported for the region's store. Heartbeats
    /// of several processes may arrive out of order, so a lower position proves nothing here. But a process
    /// that reads its store's position *after* it received this one must not find a lower one.
    pub fn highest_position(
        &self,
        region: &RegionRecord,
        mark: Option<StorePosition>,
    ) -> Option<StorePosition> {
        let mut highest = self.highest.lock().expect("no code panics while holding it");
        let known = highest.get(&region.name).filter(|(incarnation, _)| *incarnation == region.incarnation);
        let known = known.map(|(_, mark)| *mark);
        let next = match (known, mark) {
            (Some(known), Some(mark)) if known.system == mark.system => {
                if (mark.timeline, mark.flushed) > (known.timeline, known.flushed) { mark } else { known }
            }
            // A position of another Postgres system is ignored: the process itself detects that its store was
            // replaced.
            (Some(known), _) => known,
            (None, mark) => mark?,
        };
        highest.insert(region.name.clone(), (region.incarnation, next));
        Some(next)
    }

    fn liveness(&self) -> MutexGuard<'_, LivenessTracker> {
        self.liveness.lock().expect("no code panics while holding it")
    }
}

/// A token bucket. It is filled by the time that has passed, since a tick that waits for commits takes long.
#[derive(Default)]
struct TokenBucket {
    tokens: f64,
    filled_at: Option<BootTime>,
}

impl TokenBucket {
    fn fill(&mut self, per_sec: u32, now: BootTime) -> usize {
        let per_sec = f64::from(per_sec);
        let passed = self.filled_at.replace(now).map_or(TICK, |at| now.since(at));
        self.tokens = (self.tokens + per_sec * passed.as_secs_f64()).min(per_sec.max(1.0));
        self.tokens as usize
    }

    fn take(&mut self, count: usize) {
        self.tokens -= count as f64;
    }
}

/// Runs until dropped.
pub async fn run(node: Arc<Node>, moves: MovesConfig, metrics: Metrics) -> std::convert::Infallible {
    let mut tick = interval(common::solo::relaxed(TICK));
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (mut leading_term, mut previous_leader, mut ticked_at) = (None, None, BootTime::now());
    let mut rebalancer = Rebalancer::new(moves);
    loop {
        tick.tick().await;
        if ticked_at.elapsed() > CHECK_PAUSE_MAX {
            // Suspended, this voter received no messages, so it cannot tell how long the previous leader has
            // been silent.
            previous_leader = None;
        }
        ticked_at = BootTime::now();
        let term = node.metrics().current_term;
        let now = (node.leader() == Some(node.id())).then_some(term);
        if now != leading_term {
            leading_term = now;
            node.heartbeats().liveness().reset(previous_leader.take());
        }
        if leading_term.is_none() {
            // Kept while there is no leader: the silence of the previous leader's region begins with its last
            // message.
            previous_leader = last_leader(&node).or(previous_leader);
            continue;
        }
        let due = {
            let applied = node.registry().read();
            node.heartbeats().liveness().due(&applied.registry, BootTime::now())
        };
        join_all(due.into_iter().map(|command| execute(&node, &metrics, command, "lost"))).await;
        rebalancer.run_once(&node, &metrics).await;
    }
}

fn last_leader(node: &Node) -> Option<PreviousLeader> {
    let region = node.peer(node.leader()?)?.region.clone();
    Some(PreviousLeader { region, last_contact: node.contact().last_contact()? })
}

async fn execute(node: &Node, metrics: &Metrics, command: Command, reason: &str) {
    let logged = command.clone();
    match node.propose(command).await {
        Ok(Answer::Refused { reason, .. }) => {
            tracing::info!(command = ?logged, reason, "an automatic command is no longer needed")
        }
        Ok(Answer::Region { region, journals }) => {
            tracing::warn!(region = %region.name, state = %region.state, shows = journals, "a region's state has changed");
            metrics.owner_changes.with_label_values(&[reason]).inc_by(journals);
        }
        Ok(Answer::Session { no }) => {
            tracing::warn!(session = no, "a process sent no heartbeats; its session has ended")
        }
        Ok(Answer::Journal(journal)) => {
            tracing::info!(show = %journal.id, owner = %journal.owner, epoch = journal.epoch, reason, "moved a show");
            metrics.owner_changes.with_label_values(&[reason]).inc();
        }
        Ok(_) => {}
        Err(error) => {
            tracing::warn!(command = ?logged, %error, "an automatic command failed and will be retried")
        }
    }
}

struct Rebalancer {
    moves: MovesConfig,
    search: Search,
    drain: TokenBucket,
    home: TokenBucket,
    /// No search before this time: the last one covered all journals and found nothing.
    paused_until: BootTime,
    found: bool,
}

impl Rebalancer {
    fn new(moves: MovesConfig) -> Self {
        let (drain, home) = (TokenBucket::default(), TokenBucket::default());
        let paused_until = BootTime::default();
        Self { moves, search: Search::default(), drain, home, paused_until, found: false }
    }

    async fn run_once(&mut self, node: &Node, metrics: &Metrics) {
        let now = BootTime::now();
        let limits = Limits {
            drain: self.drain.fill(self.moves.drain_per_sec, now),
            home: self.home.fill(self.moves.home_per_sec, now),
        };
        if now < self.paused_until {
            return;
        }
        let Due { away, home, rejoins, complete } = {
            let applied = node.registry().read();
            let liveness = node.heartbeats().liveness();
            let home_after = Duration::from_millis(self.moves.home_after_ms);
            let is_healthy = |region: &RegionName| liveness.is_healthy(region, now);
            let is_stable = |region: &RegionName| {
                liveness.healthy_for(region, now).is_some_and(|healthy| healthy >= home_after)
            };
            self.search.due(&applied.registry, limits, is_healthy, is_stable)
        };
        self.drain.take(away.len());
        self.home.take(home.len());
        self.found |= !(away.is_empty() && home.is_empty() && rejoins.is_empty());
        if complete && !std::mem::take(&mut self.found) {
            self.paused_until = now + SEARCH_PAUSE;
        }
        let away = away.into_iter().map(|command| execute(node, metrics, command, "drained"));
        let home = home.into_iter().map(|command| execute(node, metrics, command, "home"));
        let rejoins = rejoins.into_iter().map(|command| execute(node, metrics, command, "rejoined"));
        futures::future::join3(join_all(away), join_all(home), join_all(rejoins)).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_highest_position_is_kept_until_the_store_has_a_new_incarnation() {
        let heartbeats = Heartbeats::new(crate::config::Config::default().liveness_timeouts());
        let mut region = RegionRecord::up("eu".parse().unwrap());
        let mark = |timeline, flushed| Some(StorePosition { system: 7, timeline, flushed });
        assert_eq!(heartbeats.highest_position(&region, None), None);
        assert_eq!(heartbeats.highest_position(&region, mark(1, 100)), mark(1, 100));
        assert_eq!(heartbeats.highest_position(&region, mark(1, 90)), mark(1, 100));
        assert_eq!(heartbeats.highest_position(&region, None), mark(1, 100));
        assert_eq!(heartbeats.highest_position(&region, mark(2, 50)), mark(2, 50), "a later timeline");
        region.incarnation += 1;
        assert_eq!(
            heartbeats.highest_position(&region, mark(1, 10)),
            mark(1, 10),
            "positions of the lost incarnation are ignored"
        );
    }

    #[test]
    fn a_token_bucket_allows_its_rate() {
        // Milliseconds between calls: on time, late, and irregular.
        for pauses in [&[100][..], &[180], &[100, 900, 30]] {
            let (mut bucket, mut now, mut taken) = (TokenBucket::default(), BootTime::default(), 0);
            let start = now;
            for pause in pauses.iter().cycle() {
                let available = bucket.fill(7, now);
                bucket.take(available);
                taken += available;
                if now.since(start) >= Duration::from_secs(10) {
                    break;
                }
                now = now + Duration::from_millis(*pause);
            }
            assert!((69..=72).contains(&taken), "{taken} with {pauses:?}");
        }
        assert_eq!(TokenBucket::default().fill(0, BootTime::default()), 0);
        let mut idle = TokenBucket::default();
        idle.fill(7, BootTime::default());
        assert_eq!(
            idle.fill(7, BootTime::default() + Duration::from_secs(60)),
            7,
            "at most one second's tokens accumulate"
        );
    }
}
