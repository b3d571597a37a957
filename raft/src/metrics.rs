//! A voter's Prometheus metrics.

use std::path::Path;

use common::metrics::{Registrar, register_computed};
use openraft::ServerState;
use prometheus::{Gauge, Histogram, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};
use rustix::fs::{StatVfs, statvfs};

use crate::proposals::ProposeError;
use crate::state::{Answer, RegionState};
use crate::types::RaftMetrics;

#[derive(Clone)]
pub struct Metrics {
    /// 1 when this voter is the leader.
    pub is_leader: IntGauge,
    /// 1 when this voter has had recent contact with a leader.
    pub has_leader: IntGauge,
    /// The current term.
    pub term: IntGauge,
    /// Changes of the leader that this voter has observed.
    pub leader_changes_total: IntCounter,
    /// The last entry in this voter's log.
    pub last_log_index: IntGauge,
    /// The last entry applied to this voter's state.
    pub applied_index: IntGauge,
    /// On the leader, the time since a quorum last responded; 0 on other voters.
    pub quorum_ack_age_seconds: Gauge,
    /// Commands by result: committed, refused, not_leader, unknown.
    pub proposals_total: IntCounterVec,
    /// The time from proposal to commit, for each log entry.
    pub commit_duration_seconds: Histogram,
    /// Journals in the registry.
    pub journals: IntGauge,
    /// On the leader: changes of a journal's owner or epoch, by reason: created, moved, replicas, drained, home,
    /// lost, store_lost, given_up, rejoined.
    pub owner_changes: IntCounterVec,
    /// 1 for each region's current state, 0 for the others.
    pub region_state: IntGaugeVec,
    /// The voters of the registry.
    pub voters: IntGauge,
    /// On the leader: how many further voters can be lost before the registry stops. 0 on other voters.
    pub losses_tolerated: IntGauge,
    /// Calls refused because the caller's certificate does not permit them.
    pub callers_refused: IntCounter,
    /// Open sessions, by region.
    pub sessions: IntGaugeVec,
    /// 1 while this program supports a newer platform version than the one in force.
    pub upgrade_unfinished: IntGauge,
}

impl Metrics {
    pub fn new(registry: &Registry) -> prometheus::Result<Self> {
        let new = Registrar(registry);
        let buckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0];
        let commit_duration_seconds = new.histogram(
            "marquee_raft_commit_duration_seconds",
            "Time from the proposal of a log entry to its commit, on the leader.",
            &buckets,
        )?;
        let proposals_total = new.counters(
            "marquee_raft_proposals_total",
            "Commands proposed here, by result: committed, refused, not_leader, unknown.",
            &["result"],
        )?;
        let owner_changes = new.counters(
            "marquee_registry_owner_changes_total",
            "Changes of a show's owner or epoch, by reason; counted on the leader.",
            &["reason"],
        )?;
        // A rate over a counter misses the event that creates it, and these are rare.
        for reason in ["lost", "store_lost", "given_up"] {
            owner_changes.with_label_values(&[reason]);
        }
        Ok(Self {
            is_leader: new.gauge("marquee_raft_is_leader", "1 when this voter is the leader.")?,
            has_leader: new.gauge(
                "marquee_raft_has_leader",
                "1 when this voter has had recent contact with a leader.",
            )?,
            term: new.gauge("marquee_raft_term", "The current raft term.")?,
            leader_changes_total: new.counter(
                "marquee_raft_leader_changes_total",
                "Changes of the raft leader observed by this voter.",
            )?,
            last_log_index: new.gauge(
                "marquee_raft_last_log_index",
                "The index of the last entry in the log.",
            )?,
            applied_index: new.gauge(
                "marquee_raft_applied_index",
                "The index of the last applied entry.",
            )?,
            quorum_ack_age_seconds: new.register(Gauge::new(
                "marquee_raft_quorum_ack_age_seconds",
                "On the leader, the time since a quorum last responded; 0 on other voters.",
            )?)?,
            proposals_total,
            commit_duration_seconds,
            journals: new.gauge("marquee_registry_shows", "Shows in the ownership registry.")?,
            owner_changes,
            upgrade_unfinished: new.gauge(
                "marquee_registry_upgrade_unfinished",
                "1 while this voter supports a newer platform version than the one in force.",
            )?,
            voters: new.gauge("marquee_raft_voters", "The voters of the registry.")?,
            losses_tolerated: new.gauge(
                "marquee_raft_losses_tolerated",
                "On the leader, how many further voters can be lost before the registry stops; 0 on other voters.",
            )?,
            callers_refused: new.counter(
                "marquee_registry_refused_callers_total",
                "Calls refused because the caller's certificate does not permit them.",
            )?,
            region_state: new.gauges("marquee_registry_region_state",
                    "1 for each region's current state, 0 for the others.",
                &["target_region", "state"],
            )?,
            sessions: new.gauges("marquee_registry_sessions", "Open sessions, by region.",
                &["target_region"],
            )?,
        })
    }

    pub fn proposed(&self, outcome: &Result<Answer, ProposeError>) {
        let result = match outcome {
            Ok(Answer::Refused { .. }) => "refused",
            Ok(_) => "committed",
            Err(ProposeError::NotLeader) => "not_leader",
            Err(ProposeError::Unknown(_)) => "unknown",
        };
        self.proposals_total.with_label_values(&[result]).inc();
    }

    pub fn set(&self, raft: &RaftMetrics, has_leader: bool, journals: usize) {
        self.is_leader.set((raft.state == ServerState::Leader).into());
        self.has_leader.set(has_leader.into());
        self.term.set(gauge(raft.current_term));
        self.last_log_index.set(gauge(raft.last_log_index.unwrap_or(0)));
        self.applied_index.set(gauge(raft.last_applied.map_or(0, |id| id.index)));
        self.quorum_ack_age_seconds.set(raft.millis_since_quorum_ack.unwrap_or(0) as f64 / 1000.0);
        self.journals.set(gauge(journals as u64));
    }
}

/// Exports the space on the disk of a voter's data directory. A voter stops when the disk is full.
pub fn export_disk_space(registry: &Registry, data_dir: &Path) -> prometheus::Result<()> {
    let export = |name: &str, help: &str, blocks: fn(&StatVfs) -> u64| -> prometheus::Result<()> {
        let dir = data_dir.to_owned();
        register_computed(registry, Gauge::new(name, help)?, move |gauge| {
            let bytes = |disk: StatVfs| blocks(&disk) as f64 * disk.f_frsize as f64;
            gauge.set(statvfs(dir.as_path()).map_or(f64::NAN, bytes));
        });
        Ok(())
    };
    export("marquee_raft_disk_free_bytes", "Free space on the voter's disk.", |disk| disk.f_bavail)?;
    export("marquee_raft_disk_size_bytes", "Size of the voter's disk.", |disk| disk.f_blocks)
}

impl Metrics {
    pub fn set_regions(&self, known: &crate::state::Registry) {
        for region in known.regions() {
            let name = region.name.as_str();
            if known.is_removed(&region.name) {
                // Otherwise it would raise alerts as a region that is down. The calls fail once the series are gone.
                for state in [RegionState::Up, RegionState::Draining, RegionState::Down] {
                    let _ = self.region_state.remove_label_values(&[name, state.as_str()]);
                }
                let _ = self.sessions.remove_label_values(&[name]);
                continue;
            }
            for state in [RegionState::Up, RegionState::Draining, RegionState::Down] {
                let is = i64::from(region.state == state);
                self.region_state.with_label_values(&[name, state.as_str()]).set(is);
            }
            let open = known.sessions().filter(|session| session.region == region.name).count();
            self.sessions.with_label_values(&[name]).set(gauge(open as u64));
        }
    }
}

fn gauge(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}
