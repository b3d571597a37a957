//! The detector with probes: examples, and a simulation that compares it with timeouts alone.

use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

use super::{HEALTHY, Simulation, ms, region};
use crate::exits::Probe::{self, Accepted, Failed, Refused};
use crate::liveness::HeartbeatReport;
use crate::state::{Command, RegionState};

type Process = (u64, &'static str, HeartbeatReport);

const EXIT: [Probe; 3] = [Accepted, Refused, Refused];

/// One process for each name. All have been healthy for longer than a region needs to be up again.
fn running(regions: &[&'static str]) -> (Simulation, Vec<Process>) {
    let (mut sim, mut processes) = (Simulation::new(), Vec::new());
    for (i, name) in regions.iter().enumerate() {
        processes.push((sim.open(name, &format!("http://{name}-{i}")), *name, HEALTHY));
    }
    sim.execute_due();
    assert!(sim.pass(4_000, &processes).is_empty());
    (sim, processes)
}

fn record(sim: &mut Simulation, process: Process, probes: &[Probe]) {
    for probe in probes {
        sim.liveness.exits().record_probe(process.0, *probe, ms(sim.now));
    }
}

#[test]
fn a_region_is_down_when_its_last_process_has_exited_and_until_a_new_one_is_steady() {
    let (mut sim, all) = running(&["eu", "eu", "us"]);
    record(&mut sim, all[0], &EXIT);
    assert_eq!(sim.pass(500, &all[1..]), [Command::CloseSession { no: all[0].0 }]);
    record(&mut sim, all[1], &EXIT);
    let lost = [Command::CloseSession { no: all[1].0 }, Command::RegionDown { region: region("eu") }];
    assert_eq!(sim.pass(500, &all[2..]), lost);
    let restarted = [(sim.open("eu", "http://eu-0"), "eu", HEALTHY), all[2]];
    assert!(sim.pass(2_500, &restarted).is_empty());
    assert_eq!(sim.pass(1_000, &restarted), [Command::RegionUp { region: region("eu") }]);
}

#[test]
fn a_new_leader_uses_the_probes_that_it_made_as_a_follower() {
    let (mut sim, all) = running(&["eu", "us"]);
    record(&mut sim, all[0], &EXIT);
    sim.liveness.reset(None);
    sim.execute_due();
    sim.pass(300, &all[1..]);
    assert_eq!(sim.state("eu"), RegionState::Down);
}

#[test]
fn other_results_of_probes_do_not_shorten_the_timeout() {
    for probes in [
        [Refused; 4],
        [Accepted, Failed, Failed, Failed],
        [Accepted, Refused, Accepted, Refused],
        [Accepted, Refused, Refused, Accepted],
    ] {
        let (mut sim, all) = running(&["eu", "us"]);
        record(&mut sim, all[0], &probes);
        assert!(sim.pass(2_000, &all[1..]).is_empty(), "{probes:?}");
    }
}

#[test]
fn refusals_do_not_count_with_heartbeats_without_a_survivor_or_during_a_drain() {
    for (sending, drains) in [(0..2, false), (2..2, false), (1..2, true)] {
        let (mut sim, all) = running(&["eu", "us"]);
        if drains {
            sim.apply(&Command::Drain { region: region("eu") });
        }
        record(&mut sim, all[0], &EXIT);
        assert!(sim.pass(2_000, &all[sending.clone()]).is_empty(), "{sending:?}");
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Fault {
    Kill,
    Pause,
    BusyDisk,
}

/// Simulates a fault of `eu`, with 2 % of all packets lost. Returns the milliseconds from the fault to the registry's first
/// command. The events depend only on `seed` and `fault`.
fn first_alarm(seed: u64, fault: Fault, with_probes: bool) -> Option<u64> {
    let mut rng = StdRng::seed_from_u64(seed);
    let (mut sim, all) = running(&["eu", "us", "ap"]);
    let start = sim.now;
    let begins = rng.random_range(1_000..1_500_u64);
    let ends = if fault == Fault::Kill { u64::MAX } else { begins + rng.random_range(100..4_000_u64) };
    let mut next_heartbeats: [u64; 3] = std::array::from_fn(|_| rng.random_range(0..500_u64));
    let (mut next_probe, mut last_probe) = (0_u64, Failed);
    if with_probes {
        record(&mut sim, all[0], &[Accepted]);
    }
    for time in (0..6_000_u64).step_by(50) {
        sim.now = start + time;
        let active = (begins..ends).contains(&time).then_some(fault);
        for (&(no, name, _), next) in all.iter().zip(&mut next_heartbeats) {
            let own = active.filter(|_| name == "eu");
            if time >= *next && !matches!(own, Some(Fault::Kill | Fault::Pause)) {
                let beat = HeartbeatReport { healthy: own.is_none(), caught_up: true };
                sim.liveness.record(no, &region(name), beat, ms(sim.now));
                // TCP sends a lost heartbeat again.
                *next = time + if rng.random_bool(0.02) { 800 } else { 500 };
            }
        }
        if time >= next_probe {
            // A probe needs two packets. Now and then a load balancer refuses a single connection.
            last_probe = if rng.random_bool(0.04) {
                Failed
            } else if active == Some(Fault::Kill) || (last_probe == Accepted && rng.random_bool(0.02)) {
                Refused
            } else {
                Accepted
            };
            next_probe = time + if last_probe == Failed { 1_000 } else { 150 };
            if with_probes {
                record(&mut sim, all[0], &[last_probe]);
            }
        }
        sim.execute_due();
        if !sim.executed.is_empty() {
            assert!(time >= begins, "seed {seed}: an alarm without a fault");
            return Some(time - begins);
        }
    }
    None
}

fn seeds() -> u64 {
    std::env::var("DETECTOR_SEEDS").map_or(200, |seeds| seeds.parse().expect("DETECTOR_SEEDS: a number"))
}

#[test]
fn a_slow_region_causes_the_same_alarms_as_with_timeouts_alone() {
    let mut alarms = 0_u64;
    for seed in 0..seeds() {
        let fault = if seed < seeds() / 2 { Fault::Pause } else { Fault::BusyDisk };
        let alarm = first_alarm(seed, fault, true);
        assert_eq!(alarm, first_alarm(seed, fault, false), "seed {seed}");
        assert!(alarm.is_none_or(|after| after > 2_000), "seed {seed}: {alarm:?}");
        alarms += u64::from(alarm.is_some());
    }
    assert!((1..seeds()).contains(&alarms), "some faults outlast the timeout, and some do not: {alarms}");
}

#[test]
fn a_killed_region_is_detected_earlier_than_with_timeouts_alone() {
    let mut times = Vec::new();
    for seed in 0..seeds() {
        let after = first_alarm(seed, Fault::Kill, true).unwrap();
        assert!(after <= first_alarm(seed, Fault::Kill, false).unwrap(), "seed {seed}");
        times.push(after);
    }
    times.sort_unstable();
    let (median, p90) = (times[times.len() / 2], times[times.len() * 9 / 10]);
    assert!(median <= 700 && p90 <= 1_600, "median {median} ms, 90th percentile {p90} ms");
}
