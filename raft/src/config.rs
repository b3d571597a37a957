//! A voter's configuration.
//!
//! Election timeouts: openraft 0.9 draws its election timeout once per process, so two voters with similar
//! timeouts would split the vote again and again. Therefore the group's range is divided into one slice for
//! each voter, in the order of their ids, and no two voters can draw the same timeout.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use common::RegionName;
use common::config::check;
use common::telemetry::LogFormat;
use common::tls::Certificates;
use serde::{Deserialize, Serialize};

use crate::disk::VOTER_IDS;
use crate::liveness::Timeouts;

/// One voter of the group.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Peer {
    /// Below a million, and never reused for another place. Its disks get ids of their own.
    pub id: u64,
    pub region: RegionName,
    /// The gRPC URL for the other voters and the services that use the registry.
    pub url: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    pub node_id: u64,
    pub region: String,
    /// Contains the log, the vote and the snapshot; belongs to this voter for ever.
    pub data_dir: PathBuf,
    /// The gRPC port: raft's messages, the registry's API and its watch.
    pub listen: String,
    pub ops_listen: String,
    /// The certificate that identifies this voter to the platform's other processes.
    pub peer_tls: Certificates,
    /// The places and addresses of all voters, including this one; the same list on each. Which of them form the raft group
    /// is in the group's own log.
    pub peers: Vec<Peer>,
    /// True on exactly one voter of a new group, which founds it. Has no effect later.
    pub bootstrap: bool,
    /// The platform version at which a new platform starts; the newest if absent. Has no effect later.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub initial_version: Option<u32>,
    /// After this time with a new disk, a voter gets its vote back without an operator's order.
    pub replace_disk_after_ms: u64,
    /// The heartbeat interval, and the shortest limit for a voter's response: at least a round trip and a disk flush.
    pub heartbeat_ms: u64,
    /// The group's range of election timeouts, the same on each voter; see the module documentation.
    pub election_min_ms: u64,
    pub election_max_ms: u64,
    /// The number of log entries after which a snapshot is built.
    pub snapshot_every_entries: u64,
    /// The number of entries that stay in the log after a snapshot, for voters that lag a little.
    pub keep_entries: u64,
    pub liveness: LivenessConfig,
    pub moves: MovesConfig,
    pub log_format: LogFormat,
}

/// How long heartbeats may be missing before the registry's leader acts. Processes send two per second.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LivenessConfig {
    /// For a process whose region has other processes that send heartbeats.
    pub session_timeout_ms: u64,
    /// For a region none of whose processes reports that its Postgres accepts writes; then its journals move to
    /// other regions. Counted from the new leader's election, but for the previous leader's region from that
    /// leader's last message.
    pub region_timeout_ms: u64,
    /// For the remaining regions when the whole platform starts, counted from the first region's heartbeat.
    pub boot_patience_ms: u64,
    /// How long a region that was down must be healthy without a break before it is up again.
    pub steady_ms: u64,
}

impl Default for LivenessConfig {
    fn default() -> Self {
        Self { session_timeout_ms: 1500, region_timeout_ms: 3000, boot_patience_ms: 15_000, steady_ms: 3000 }
    }
}

/// Journals that the registry moves automatically.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MovesConfig {
    /// Moves out of draining regions.
    pub drain_per_sec: u32,
    /// Moves back to home regions; 0 disables them.
    pub home_per_sec: u32,
    /// How long a region must be healthy without a break before its journals move home.
    pub home_after_ms: u64,
}

impl Default for MovesConfig {
    fn default() -> Self {
        Self { drain_per_sec: 50, home_per_sec: 10, home_after_ms: 30_000 }
    }
}

impl Default for Config {
    fn default() -> Self {
        Self {
            node_id: 0,
            region: String::new(),
            data_dir: PathBuf::new(),
            listen: "127.0.0.1:7400".into(),
            ops_listen: "127.0.0.1:7401".into(),
            peer_tls: Certificates::default(),
            peers: Vec::new(),
            bootstrap: false,
            initial_version: None,
            replace_disk_after_ms: 600_000,
            heartbeat_ms: 200,
            election_min_ms: 500,
            election_max_ms: 1000,
            snapshot_every_entries: 5000,
            keep_entries: 1000,
            liveness: LivenessConfig::default(),
            moves: MovesConfig::default(),
            log_format: LogFormat::default(),
        }
    }
}

/// Processes send two heartbeats per second.
const TWO_HEARTBEATS_MS: u64 = 1000;
/// Narrower slices of the election range would not separate the voters' timeouts.
const SLICE_MIN_MS: u64 = 10;

impl common::config::Config for Config {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        check::socket(&mut problems, "listen", &self.listen);
        check::socket(&mut problems, "ops_listen", &self.ops_listen);
        self.peer_tls.problems(&mut problems, &[("listen", &self.listen)]);
        if self.data_dir.as_os_str().is_empty() {
            problems.push("`data_dir` is required".into());
        }
        if self.region.parse::<RegionName>().is_err() {
            problems.push(format!("`region`: {}", common::region::BadRegionName));
        }
        for (i, peer) in self.peers.iter().enumerate() {
            check::url(&mut problems, &format!("peers[{i}].url"), &peer.url);
        }
        if self.peers.iter().map(|p| p.id).collect::<BTreeSet<_>>().len() != self.peers.len() {
            problems.push("`peers`: two voters have the same id".into());
        }
        if self.peers.iter().any(|p| p.id >= VOTER_IDS) {
            problems.push(format!("`peers`: an id must be below {VOTER_IDS}"));
        }
        match self.peers.iter().find(|p| p.id == self.node_id) {
            None => problems.push("`node_id` is not the id of one of the `peers`".into()),
            Some(own) if own.region.as_str() != self.region => {
                problems
                    .push("`region` differs from the region that `peers` lists for this `node_id`".into());
            }
            Some(_) => {}
        }
        if self.heartbeat_ms == 0 || self.election_min_ms < 2 * self.heartbeat_ms {
            problems
                .push("`heartbeat_ms` must be above 0, and `election_min_ms` at least twice as long".into());
        }
        let voters = self.peers.len().max(1) as u64;
        if self.election_max_ms < self.election_min_ms + voters * SLICE_MIN_MS {
            problems.push(format!(
                "`election_max_ms` must exceed `election_min_ms` by at least {SLICE_MIN_MS} for each peer"
            ));
        }
        // So that the first candidate finds every other voter released from its promise to the lost leader: a
        // candidate waits at least 2 * min, and no promise lasts longer than max.
        if self.election_max_ms > 2 * self.election_min_ms {
            problems.push("`election_max_ms` must be at most twice `election_min_ms`".into());
        }
        let LivenessConfig { session_timeout_ms, region_timeout_ms, boot_patience_ms, steady_ms: _ } =
            self.liveness;
        if session_timeout_ms < TWO_HEARTBEATS_MS {
            problems.push(
                "`liveness.session_timeout_ms` must be at least 1000, the time of two heartbeats".into(),
            );
        }
        if region_timeout_ms < session_timeout_ms || boot_patience_ms < region_timeout_ms {
            problems.push(
                "`liveness`: `region_timeout_ms` must be at least `session_timeout_ms`, and `boot_patience_ms` \
                 at least that"
                    .into(),
            );
        }
        if self.moves.drain_per_sec == 0 {
            problems.push("`moves.drain_per_sec` must be above 0".into());
        }
        if self.snapshot_every_entries == 0 {
            problems.push("`snapshot_every_entries` must be above 0".into());
        }
        problems
    }
}

impl Config {
    /// This voter's slice of the group's range, in milliseconds. The slices of two voters do not overlap.
    pub fn election_slice_ms(&self) -> (u64, u64) {
        self.election_slice_ms_of(self.node_id)
    }

    pub(crate) fn election_slice_ms_of(&self, voter: u64) -> (u64, u64) {
        let before = self.peers.iter().filter(|p| p.id < voter).count() as u64;
        let width =
            self.election_max_ms.saturating_sub(self.election_min_ms) / self.peers.len().max(1) as u64;
        let min = self.election_min_ms + before * width;
        (min, min + width)
    }

    /// Without a message from a leader for this long, there is none.
    pub(crate) fn leader_timeout(&self) -> Duration {
        Duration::from_millis(2 * self.election_max_ms)
    }

    pub(crate) fn liveness_timeouts(&self) -> Timeouts {
        let ms = Duration::from_millis;
        Timeouts {
            session: ms(self.liveness.session_timeout_ms),
            region: ms(self.liveness.region_timeout_ms),
            previous_leader: ms(TWO_HEARTBEATS_MS),
            boot: ms(self.liveness.boot_patience_ms),
            steady: ms(self.liveness.steady_ms),
        }
    }

    pub(crate) fn raft(&self) -> anyhow::Result<openraft::Config> {
        let (election_timeout_min, election_timeout_max) = self.election_slice_ms();
        let config = openraft::Config {
            cluster_name: "marquee-registry".into(),
            heartbeat_interval: self.heartbeat_ms,
            election_timeout_min,
            election_timeout_max,
            snapshot_policy: openraft::SnapshotPolicy::LogsSinceLast(self.snapshot_every_entries),
            max_in_snapshot_log_to_keep: self.keep_entries,
            // Above the greatest distance between a snapshot and the end of the log; else a voter could still
            // lag after it has installed one.
            replication_lag_threshold: 2 * (self.snapshot_every_entries + self.keep_entries),
            purge_batch_size: (self.keep_entries / 4).max(1),
            snapshot_max_chunk_size: 1 << 20,
            // The response to the last chunk is sent after the receiver has written the whole snapshot to
            // disk.
            install_snapshot_timeout: 20_000,
            ..Default::default()
        };
        Ok(config.validate()?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use common::config::Config as _;

    fn config(node_id: u64) -> Config {
        let peers = [(1, "eu"), (2, "us"), (3, "ap")].map(|(id, region)| Peer {
            id,
            region: region.parse().unwrap(),
            url: format!("http://127.0.0.1:{}", 7000 + id),
        });
        let region = peers.iter().find(|p| p.id == node_id).map_or("eu", |p| p.region.as_str()).to_owned();
        let data_dir = "data".into();
        Config { node_id, region, data_dir, peers: peers.to_vec(), ..Default::default() }
    }

    #[test]
    fn election_slices_do_not_overlap() {
        let slices = [1, 2, 3].map(|id| config(id).election_slice_ms());
        assert_eq!(slices, [(500, 666), (666, 832), (832, 998)]);
        assert_eq!([1, 2, 3].map(|id| config(1).election_slice_ms_of(id)), slices);
        for id in [1, 2, 3] {
            assert_eq!(config(id).problems(), Vec::<String>::new());
            config(id).raft().unwrap();
        }
    }

    #[test]
    fn invalid_settings_are_named() {
        let problems = |change: fn(&mut Config)| {
            let mut config = config(1);
            change(&mut config);
            config.problems().join("\n")
        };
        assert!(problems(|c| c.node_id = 9).contains("`node_id`"));
        assert!(problems(|c| c.region = "us".into()).contains("`region`"));
        assert!(problems(|c| c.peers[1].id = 1).contains("`peers`"));
        assert!(problems(|c| c.peers[1].id = VOTER_IDS).contains("`peers`"));
        assert!(problems(|c| c.peers[2].url = "nowhere".into()).contains("peers[2].url"));
        assert!(problems(|c| c.election_max_ms = 501).contains("`election_max_ms`"));
        assert!(problems(|c| c.election_max_ms = 5000).contains("at most twice"));
        assert!(problems(|c| c.heartbeat_ms = 500).contains("`heartbeat_ms`"));
        assert!(problems(|c| c.data_dir = PathBuf::new()).contains("`data_dir`"));
    }
}
