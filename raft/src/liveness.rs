//! Decides from heartbeats which processes and regions are lost or healthy again, and returns the commands
//! that follow. Pure: the time is an argument. Only the registry's leader calls it and executes the commands.
//!
//! Clocks decide only *when* a journal changes its owner, never whether a write counts. A wrong decision costs a
//! pause and no ticket: a region that is declared down while it runs finds its ballots refused. So the rules
//! aim at few changes:
//! - While no region at all sends heartbeats, none is declared down: either this voter is cut off, or the
//!   whole platform was restarted and its regions return one after the other.
//! - A voter that was suspended itself (a paused machine, SIGSTOP) ignores the time that passed meanwhile.
//! - Where a region's heartbeats were far apart shortly before, as on an overloaded machine, its timeouts are longer
//!   ([`SilenceLimit`]).
//! - Only a process that has exited ([`Exits`]) is lost before its timeout.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use common::timeouts::SilenceLimit;
use common::{BootTime, RegionName};

use crate::exits::Exits;
use crate::state::{Command, RegionRecord, RegionState, Registry};

/// How long heartbeats may be missing before a process or region is lost.
#[derive(Clone, Debug)]
pub struct Timeouts {
    /// For a process whose region has other processes that send heartbeats.
    pub session: Duration,
    /// For a region none of whose processes reports that its store accepts writes.
    pub region: Duration,
    /// For the region of the previous leader, counted from the first heartbeat after the election. That
    /// region's voter has been silent since before the election; its processes, if they run, need this time
    /// to find the new leader.
    pub previous_leader: Duration,
    /// For the remaining regions when the platform starts, counted from the first region's heartbeat.
    pub boot: Duration,
    /// How long a region that was down must be healthy without a break before it is up again.
    pub steady: Duration,
}

/// A process's report about itself, sent with each heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatReport {
    /// The process's store has committed a write since the previous heartbeat.
    pub healthy: bool,
    /// The region's journals contain all entries that are known to be committed.
    pub caught_up: bool,
}

/// The leader before this voter's election.
#[derive(Clone, Debug)]
pub struct PreviousLeader {
    pub region: RegionName,
    /// When this voter last received a message from that leader.
    pub last_contact: BootTime,
}

#[derive(Clone, Copy, Debug)]
struct RegionHealth {
    /// When the region last sent a healthy heartbeat, or when this leader began to wait for one.
    last_contact: BootTime,
    /// False: this leader is still waiting for the region's first healthy heartbeat.
    received_any: bool,
    /// Since when the region has been healthy without a break, with its journals caught up.
    healthy_since: Option<BootTime>,
}

/// The longest time between two calls of [`LivenessTracker::due`]. After a longer one this voter was
/// suspended itself.
pub const CHECK_PAUSE_MAX: Duration = Duration::from_secs(1);

/// How much longer than configured a timeout becomes for a slow region.
const TIMEOUT_FACTOR_MAX: u32 = 3;

#[derive(Debug)]
pub struct LivenessTracker {
    timeouts: Timeouts,
    /// The pauses between the heartbeats of each region's processes.
    pauses: BTreeMap<RegionName, SilenceLimit>,
    sessions: BTreeMap<u64, BootTime>,
    regions: BTreeMap<RegionName, RegionHealth>,
    checked_at: Option<BootTime>,
    silence: TotalSilence,
    /// The previous leader, until a process of its region sends a heartbeat.
    previous_leader: Option<PreviousLeader>,
    exits: Exits,
    /// Regions whose last process has exited, until their next healthy heartbeat.
    exited_regions: BTreeSet<RegionName>,
}

/// A period in which no region sends heartbeats.
#[derive(Clone, Copy, Debug, Default)]
struct TotalSilence {
    /// Whether the period lasts: at the last check no region was healthy.
    ongoing: bool,
    /// The newest session when the period began; `None` before the first check.
    newest_session: Option<u64>,
    /// Whether a process that was running before the period has sent a heartbeat since. If so, this voter was
    /// cut off, and the other regions' heartbeats will arrive soon. Otherwise the platform is starting.
    processes_survived: bool,
}

impl LivenessTracker {
    pub fn new(timeouts: Timeouts) -> Self {
        let (pauses, sessions, regions) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let silence = TotalSilence { ongoing: true, ..TotalSilence::default() };
        Self {
            timeouts,
            pauses,
            sessions,
            regions,
            checked_at: None,
            silence,
            previous_leader: None,
            exits: Exits::default(),
            exited_regions: BTreeSet::new(),
        }
    }

    pub fn exits(&mut self) -> &mut Exits {
        &mut self.exits
    }

    /// Resets all timers after this voter's election, as earlier heartbeats went to the previous leader.
    /// [`Self::due`] must be called right after.
    pub fn reset(&mut self, previous: Option<PreviousLeader>) {
        let (pauses, exits) = (std::mem::take(&mut self.pauses), std::mem::take(&mut self.exits));
        *self = Self { pauses, exits, previous_leader: previous, ..Self::new(self.timeouts.clone()) };
    }

    pub fn record(&mut self, session: u64, region: &RegionName, beat: HeartbeatReport, now: BootTime) {
        if let Some(before) = self.sessions.insert(session, now) {
            self.record_pause(region, now.since(before), now);
        }
        self.exits.record_heartbeat(session, now);
        if !beat.healthy {
            return;
        }
        self.previous_leader.take_if(|leader| leader.region == *region);
        self.silence.processes_survived |=
            self.silence.newest_session.is_some_and(|newest| session <= newest);
        let present = self.regions.get(region).filter(|_| self.is_healthy(region, now));
        let healthy_since = present.and_then(|present| present.healthy_since).unwrap_or(now);
        let health = RegionHealth {
            last_contact: now,
            received_any: true,
            healthy_since: beat.caught_up.then_some(healthy_since),
        };
        self.regions.insert(region.clone(), health);
        self.exited_regions.remove(region);
    }

    /// Records a heartbeat of a process whose session has ended. If it ended for silence, the process was slow and not lost,
    /// and its next session needs longer timeouts.
    pub fn record_ended(&mut self, region: &RegionName, now: BootTime) {
        if let Some(health) = self.regions.get(region) {
            self.record_pause(region, now.since(health.last_contact), now);
        }
    }

    fn record_pause(&mut self, region: &RegionName, pause: Duration, now: BootTime) {
        self.pauses.entry(region.clone()).or_default().record_pause(pause, now);
    }

    /// The timeout for a region whose configured one is `configured`.
    fn timeout(&self, region: &RegionName, configured: Duration, now: BootTime) -> Duration {
        let longest = TIMEOUT_FACTOR_MAX * configured;
        self.pauses.get(region).map_or(configured, |pauses| pauses.get(configured, longest, now))
    }

    /// Whether one of the region's processes has recently reported that its store accepts writes.
    pub fn is_healthy(&self, region: &RegionName, now: BootTime) -> bool {
        self.regions.get(region).is_some_and(|health| {
            let timeout = self.timeout(region, self.timeouts.region, now);
            health.received_any
                && now.since(health.last_contact) <= timeout
                && !self.exited_regions.contains(region)
        })
    }

    /// How long the region has been healthy without a break, with its journals caught up.
    pub fn healthy_for(&self, region: &RegionName, now: BootTime) -> Option<Duration> {
        let health = self.regions.get(region).filter(|_| self.is_healthy(region, now))?;
        health.healthy_since.map(|since| now.since(since))
    }

    /// Returns the commands that are due now. Must be called several times per second.
    pub fn due(&mut self, registry: &Registry, now: BootTime) -> Vec<Command> {
        let was_suspended = self.checked_at.is_some_and(|at| now.since(at) > CHECK_PAUSE_MAX);
        if was_suspended {
            self.reset(None);
        }
        self.checked_at = Some(now);
        self.sessions.retain(|no, _| registry.session(*no).is_some());
        for session in registry.sessions() {
            self.sessions.entry(session.no).or_insert(now);
        }
        for region in registry.regions() {
            let waiting = RegionHealth { last_contact: now, received_any: false, healthy_since: None };
            self.regions.entry(region.name.clone()).or_insert(waiting);
        }
        self.update_total_silence(registry, now);
        if self.silence.ongoing {
            return Vec::new();
        }
        let exited = self.detect_exits(registry, now);
        let mut commands = self.lost_sessions(registry, &exited, now);
        commands.extend(self.region_changes(registry, now));
        commands
    }

    /// Returns the sessions whose processes have exited, and records the regions that have no other session.
    fn detect_exits(&mut self, registry: &Registry, now: BootTime) -> Vec<u64> {
        let mut all_exited = Vec::new();
        // The processes of a draining region are restarted on purpose.
        for region in registry.regions().filter(|region| region.state != RegionState::Draining) {
            let sessions = registry.sessions().filter(|session| session.region == region.name);
            let (exited, others): (Vec<u64>, Vec<u64>) =
                sessions.map(|session| session.no).partition(|no| self.exits.has_exited(*no, now));
            if !exited.is_empty() && others.is_empty() {
                self.exited_regions.insert(region.name.clone());
            }
            all_exited.extend(exited);
        }
        all_exited
    }

    fn lost_sessions(&self, registry: &Registry, exited: &[u64], now: BootTime) -> Vec<Command> {
        let silence = |no: u64| self.sessions.get(&no).map_or(Duration::ZERO, |at| now.since(*at));
        let is_lost = |no: u64, region: &RegionName| {
            let timeout = self.timeout(region, self.timeouts.session, now);
            let mut others = registry.sessions().filter(|other| other.no != no && other.region == *region);
            let has_live_process = others.any(|other| silence(other.no) < timeout);
            silence(no)
                > if has_live_process { timeout } else { self.timeout(region, self.timeouts.region, now) }
        };
        let lost = registry
            .sessions()
            .filter(|session| exited.contains(&session.no) || is_lost(session.no, &session.region));
        lost.map(|session| Command::CloseSession { no: session.no }).collect()
    }

    fn region_changes(&self, registry: &Registry, now: BootTime) -> Vec<Command> {
        let is_healthy = |region: &RegionName| self.is_healthy(region, now);
        // Regions catch up from those that are up. When the last of those is lost, waiting for that would never end.
        // The new leader of each journal fetches what it lacks from a majority.
        let mut up = registry.regions().filter(|region| region.state == RegionState::Up).peekable();
        let all_up_are_lost = up.peek().is_some() && up.all(|region| self.is_region_lost(&region.name, now));
        let change = |region: &RegionRecord| {
            let name = region.name.clone();
            if region.state == RegionState::Down {
                let steady =
                    self.healthy_for(&name, now).is_some_and(|healthy| healthy >= self.timeouts.steady);
                let is_needed = all_up_are_lost && !region.given_up && is_healthy(&name);
                return (steady || is_needed).then_some(Command::RegionUp { region: name });
            }
            // Without a healthy region to take over, the journals stay where they are.
            let mut others_up = registry.regions().filter(|r| r.name != name && r.state == RegionState::Up);
            let lost = self.is_region_lost(&name, now) && others_up.any(|other| is_healthy(&other.name));
            lost.then_some(Command::RegionDown { region: name })
        };
        registry.regions().filter_map(change).collect()
    }

    /// Detects when all regions stop sending heartbeats, and when the first one resumes. Then the timers of
    /// all others restart.
    fn update_total_silence(&mut self, registry: &Registry, now: BootTime) {
        let silent = !self.regions.keys().any(|region| self.is_healthy(region, now));
        if silent && (!self.silence.ongoing || self.silence.newest_session.is_none()) {
            let newest = registry.sessions().map(|session| session.no).max().unwrap_or(0);
            self.silence =
                TotalSilence { ongoing: true, newest_session: Some(newest), processes_survived: false };
        }
        if !silent && self.silence.ongoing {
            self.silence.ongoing = false;
            let waiting: Vec<RegionName> =
                self.regions.keys().filter(|region| !self.is_healthy(region, now)).cloned().collect();
            for region in waiting {
                self.regions.insert(
                    region,
                    RegionHealth { last_contact: now, received_any: false, healthy_since: None },
                );
            }
            for at in self.sessions.values_mut() {
                *at = now;
            }
        }
    }

    fn is_region_lost(&self, region: &RegionName, now: BootTime) -> bool {
        if self.exited_regions.contains(region) {
            return true;
        }
        let Some(health) = self.regions.get(region) else { return false };
        let waited = now.since(health.last_contact);
        if !health.received_any && !self.silence.processes_survived {
            return waited > self.timeouts.boot;
        }
        let previous = self.previous_leader.as_ref().filter(|leader| leader.region == *region);
        let silent = previous.map_or(waited, |leader| now.since(leader.last_contact));
        let timeout = self.timeout(region, self.timeouts.region, now);
        let slowness = timeout.as_secs_f64() / self.timeouts.region.as_secs_f64();
        waited > timeout || (silent > timeout && waited > self.timeouts.previous_leader.mul_f64(slowness))
    }
}

#[cfg(test)]
mod tests {
    mod probes;

    use super::*;
    use crate::state::OpenSession;

    fn region(name: &str) -> RegionName {
        name.parse().unwrap()
    }

    fn ms(ms: u64) -> BootTime {
        BootTime::default() + Duration::from_millis(ms)
    }

    const HEALTHY: HeartbeatReport = HeartbeatReport { healthy: true, caught_up: true };
    const UNHEALTHY: HeartbeatReport = HeartbeatReport { healthy: false, caught_up: true };

    /// A registry, the leader's liveness tracker and a clock. Every due command is applied at once.
    struct Simulation {
        registry: Registry,
        liveness: LivenessTracker,
        now: u64,
        executed: Vec<Command>,
    }

    impl Simulation {
        fn new() -> Self {
            let timeouts = Timeouts {
                session: Duration::from_millis(1500),
                region: Duration::from_secs(3),
                previous_leader: Duration::from_secs(1),
                boot: Duration::from_secs(15),
                steady: Duration::from_secs(3),
            };
            let liveness = LivenessTracker::new(timeouts);
            Self { registry: Registry::default(), liveness, now: 1_000_000, executed: Vec::new() }
        }

        fn apply(&mut self, command: &Command) -> crate::state::Answer {
            self.registry.apply(self.now, command, &mut Vec::new())
        }

        fn open(&mut self, name: &str, url: &str) -> u64 {
            let open = OpenSession {
                region: region(name),
                http_url: url.into(),
                grpc_url: String::new(),
                ticket_keys: vec![],
                attempt: self.now.to_string(),
            };
            match self.apply(&Command::OpenSession(open)) {
                crate::state::Answer::Session { no } => no,
                other => panic!("{other:?}"),
            }
        }

        /// Advances the clock while the processes in `heartbeats` send heartbeats. Returns the commands
        /// executed meanwhile.
        fn pass(&mut self, for_ms: u64, heartbeats: &[(u64, &str, HeartbeatReport)]) -> Vec<Command> {
            self.executed.clear();
            for step in 0..for_ms / 100 {
                self.now += 100;
                if step % 5 == 0 {
                    for (no, name, beat) in heartbeats {
                        self.liveness.record(*no, &region(name), *beat, ms(self.now));
                    }
                }
                self.execute_due();
            }
            self.executed.clone()
        }

        fn execute_due(&mut self) {
            let due = self.liveness.due(&self.registry, ms(self.now));
            for command in due {
                self.apply(&command);
                self.executed.push(command);
            }
        }

        fn state(&self, name: &str) -> RegionState {
            self.registry.region(&region(name)).unwrap().state
        }
    }

    /// Three regions with one process each.
    fn three_regions() -> (Simulation, [u64; 3]) {
        let mut simulation = Simulation::new();
        let sessions = ["ap", "eu", "us"].map(|name| {
            simulation.now += 1;
            simulation.open(name, &format!("http://{name}"))
        });
        let all = all(sessions, HEALTHY);
        assert_eq!(simulation.pass(5_000, &all), []);
        (simulation, sessions)
    }

    fn all(sessions: [u64; 3], beat: HeartbeatReport) -> Vec<(u64, &'static str, HeartbeatReport)> {
        sessions.into_iter().zip(["ap", "eu", "us"]).map(|(no, name)| (no, name, beat)).collect()
    }

    #[test]
    fn a_silent_region_goes_down_and_comes_up_after_a_healthy_period() {
        let (mut simulation, sessions) = three_regions();
        let alive = all(sessions, HEALTHY);
        assert_eq!(simulation.pass(2_000, &alive[1..]), []);
        let executed = simulation.pass(1_500, &alive[1..]);
        assert!(executed.contains(&Command::RegionDown { region: region("ap") }), "{executed:?}");
        assert!(executed.contains(&Command::CloseSession { no: sessions[0] }));
        assert_eq!(executed.len(), 2, "each only once: {executed:?}");

        let back = simulation.open("ap", "http://ap");
        let mut sending = alive[1..].to_vec();
        sending.push((back, "ap", HeartbeatReport { healthy: true, caught_up: false }));
        assert_eq!(simulation.pass(10_000, &sending), [], "its journals are not caught up");
        sending[2].2 = HEALTHY;
        assert_eq!(simulation.pass(2_000, &sending), []);
        sending[2].2 = UNHEALTHY;
        simulation.pass(4_000, &sending);
        sending[2].2 = HEALTHY;
        assert_eq!(simulation.pass(2_500, &sending), [], "a break restarts the healthy period");
        assert_eq!(simulation.pass(1_500, &sending), [Command::RegionUp { region: region("ap") }]);
    }

    #[test]
    fn a_process_whose_store_takes_no_writes_keeps_its_session_but_its_region_goes_down() {
        let (mut simulation, sessions) = three_regions();
        let mut alive = all(sessions, HEALTHY);
        alive[1].2 = UNHEALTHY;
        let executed = simulation.pass(4_000, &alive);
        assert_eq!(executed, [Command::RegionDown { region: region("eu") }], "no session ends");

        let (mut simulation, sessions) = three_regions();
        let second = simulation.open("eu", "http://eu-2");
        let mut alive = all(sessions, HEALTHY);
        alive.push((second, "eu", UNHEALTHY));
        assert_eq!(simulation.pass(10_000, &alive), [], "its other process can write");
    }

    #[test]
    fn a_dead_process_loses_its_session_sooner_when_its_region_has_others() {
        let (mut simulation, sessions) = three_regions();
        let second = simulation.open("eu", "http://eu-2");
        let mut alive = all(sessions, HEALTHY);
        alive.push((second, "eu", HEALTHY));
        simulation.pass(1_000, &alive);
        alive.remove(1);
        assert_eq!(simulation.pass(1_700, &alive), [Command::CloseSession { no: sessions[1] }]);
        assert_eq!(simulation.pass(10_000, &alive), []);
    }

    #[test]
    fn an_election_restarts_all_timers() {
        let (mut simulation, sessions) = three_regions();
        let alive = all(sessions, HEALTHY);
        simulation.pass(2_300, &alive[1..]);
        simulation.liveness.reset(None);
        simulation.execute_due();
        assert_eq!(simulation.pass(2_900, &alive[1..]), []);
        let executed = simulation.pass(700, &alive[1..]);
        assert!(executed.contains(&Command::RegionDown { region: region("ap") }), "{executed:?}");
    }

    /// As after an election, with the previous leader, in `ap`, silent for this long.
    fn elected_after(silence_ms: u64) -> (Simulation, [u64; 3]) {
        let (mut simulation, sessions) = three_regions();
        let last_contact = ms(simulation.now - silence_ms);
        simulation.liveness.reset(Some(PreviousLeader { region: region("ap"), last_contact }));
        simulation.execute_due();
        (simulation, sessions)
    }

    #[test]
    fn the_previous_leaders_region_is_timed_from_its_last_message() {
        let (mut simulation, sessions) = elected_after(1_500);
        let alive = all(sessions, HEALTHY);
        assert_eq!(simulation.pass(1_500, &alive[1..]), []);
        assert_eq!(simulation.pass(200, &alive[1..]), [Command::RegionDown { region: region("ap") }]);

        // However long the silence was, the region's processes need time to find the new leader.
        let (mut simulation, sessions) = elected_after(2_900);
        let alive = all(sessions, HEALTHY);
        assert_eq!(simulation.pass(1_000, &alive[1..]), []);
        assert_eq!(simulation.pass(300, &alive[1..]), [Command::RegionDown { region: region("ap") }]);

        let (mut simulation, sessions) = elected_after(1_500);
        let alive = all(sessions, HEALTHY);
        // Only the voter was lost; the region's processes are running.
        simulation.pass(1_000, &alive);
        assert_eq!(simulation.pass(2_500, &alive[1..]), []);
    }

    #[test]
    fn without_any_heartbeat_no_region_goes_down() {
        let (mut simulation, sessions) = three_regions();
        assert_eq!(simulation.pass(60_000, &[]), []);
        // The regions' processes open new sessions one after the other, and get the time that starting takes.
        let eu = simulation.open("eu", "http://eu");
        let executed = simulation.pass(10_000, &[(eu, "eu", HEALTHY)]);
        assert!(executed.iter().all(|c| matches!(c, Command::CloseSession { .. })), "{executed:?}");
        let us = simulation.open("us", "http://us");
        assert_eq!(simulation.pass(4_000, &[(eu, "eu", HEALTHY), (us, "us", HEALTHY)]), []);
        let executed = simulation.pass(2_000, &[(eu, "eu", HEALTHY), (us, "us", HEALTHY)]);
        assert_eq!(executed, [Command::RegionDown { region: region("ap") }]);
        assert_eq!(simulation.state("us"), RegionState::Up);
        assert!(simulation.registry.session(sessions[0]).is_none());
    }

    #[test]
    fn after_being_cut_off_the_normal_region_timeout_applies() {
        let (mut simulation, sessions) = three_regions();
        assert_eq!(simulation.pass(30_000, &[]), []);
        // The same processes send heartbeats again, so the platform was not restarted.
        let alive = all(sessions, HEALTHY);
        let eu_us = &alive[1..];
        assert_eq!(simulation.state("ap"), RegionState::Up);
        simulation.pass(2_500, eu_us);
        assert_eq!(simulation.state("ap"), RegionState::Up);
        simulation.pass(1_500, eu_us);
        assert_eq!(simulation.state("ap"), RegionState::Down);
    }

    #[test]
    fn a_region_whose_heartbeats_are_far_apart_gets_more_time_until_they_are_regular_again() {
        let (mut simulation, sessions) = three_regions();
        let alive = all(sessions, HEALTHY);
        let beat = |simulation: &mut Simulation| {
            simulation.liveness.record(sessions[0], &region("ap"), HEALTHY, ms(simulation.now));
        };
        beat(&mut simulation);
        for pause in [2_900, 2_900, 4_500] {
            assert_eq!(simulation.pass(pause, &alive[1..]), []);
            beat(&mut simulation);
        }
        // After a minute of regular heartbeats its loss is detected as early as before.
        assert_eq!(simulation.pass(61_000, &alive), []);
        let executed = simulation.pass(3_300, &alive[1..]);
        assert!(executed.contains(&Command::RegionDown { region: region("ap") }), "{executed:?}");
    }

    #[test]
    fn a_process_that_lost_its_session_by_slowness_keeps_the_next_one() {
        let (mut simulation, sessions) = three_regions();
        let alive = all(sessions, HEALTHY);
        let executed = simulation.pass(3_800, &alive[1..]);
        assert!(executed.contains(&Command::CloseSession { no: sessions[0] }), "{executed:?}");
        // Its late heartbeat is refused, and it opens another session.
        simulation.liveness.record_ended(&region("ap"), ms(simulation.now));
        let next = simulation.open("ap", "http://ap");
        for _ in 0..5 {
            simulation.liveness.record(next, &region("ap"), HEALTHY, ms(simulation.now));
            let executed = simulation.pass(3_800, &alive[1..]);
            assert!(!executed.contains(&Command::CloseSession { no: next }), "{executed:?}");
        }
    }

    #[test]
    fn time_while_suspended_does_not_count() {
        let (mut simulation, sessions) = three_regions();
        simulation.executed.clear();
        simulation.now += 30_000;
        simulation.execute_due();
        assert_eq!(simulation.executed, []);
        assert_eq!(simulation.pass(2_000, &all(sessions, HEALTHY)), []);
    }

    #[test]
    fn regions_that_are_catching_up_take_over_when_the_last_region_is_lost() {
        let (mut simulation, sessions) = three_regions();
        let states = |simulation: &Simulation| ["ap", "eu", "us"].map(|name| simulation.state(name));
        let mut failing = all(sessions, UNHEALTHY);
        failing[0] = all(sessions, HEALTHY)[0];
        simulation.pass(8_000, &failing);
        let behind = all(sessions, HeartbeatReport { healthy: true, caught_up: false });
        simulation.pass(8_000, &behind);
        assert_eq!(states(&simulation), [RegionState::Up, RegionState::Down, RegionState::Down]);
        simulation.pass(4_000, &behind[1..]);
        assert_eq!(states(&simulation), [RegionState::Down, RegionState::Up, RegionState::Up]);
    }

    #[test]
    fn the_last_healthy_region_keeps_its_journals() {
        let (mut simulation, sessions) = three_regions();
        let alive = all(sessions, HEALTHY);
        simulation.pass(8_000, &alive[..1]);
        assert_eq!(
            ["ap", "eu", "us"].map(|name| simulation.state(name)),
            [RegionState::Up, RegionState::Down, RegionState::Down]
        );
        simulation.pass(8_000, &[]);
        assert_eq!(simulation.state("ap"), RegionState::Up);
    }
}
