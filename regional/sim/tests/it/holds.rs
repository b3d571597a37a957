//! No seed breaks an invariant, every expected event happens, and a seed always replays to the same run.

use simulation::{HEALED_WITHIN, run};

/// For more seeds: `make sim SEEDS=100000`.
const SEEDS: u64 = 2_000;
/// The short form ends after these, as soon as every event has occurred.
const SHORT_SEEDS: u64 = 400;
/// Reaches the rarest event, `AddressLimit`. If a change outdates it, the short form runs on, and ends with the new one.
const RARE_SEED: u64 = 1_526;

#[test]
fn no_seed_breaks_an_invariant_and_every_event_occurs() {
    let began = std::time::Instant::now();
    let rare = run(RARE_SEED, None, false);
    assert_eq!(rare.broken, None, "replay: make sim SEED={RARE_SEED}");
    let (mut counts, mut events, mut slowest) = (rare.counts, 0, 0);
    let (least, mut seed) = (crate::size(SHORT_SEEDS, SEEDS), 0);
    while seed < least || (seed < SEEDS && !counts.missing().is_empty()) {
        seed += 1;
        let run = run(seed, None, false);
        if let Some(violation) = run.broken {
            panic!("seed {seed} breaks {violation:?}; replay: make sim SEED={seed}");
        }
        counts.take_in(&run.counts);
        events += run.events;
        slowest = slowest.max(run.served_after.unwrap_or(HEALED_WITHIN));
    }
    for line in counts.lines() {
        println!("{line}");
    }
    let took = began.elapsed().as_secs_f64();
    println!("{seed} seeds, {events} events in {took:.0} s; all served within {slowest} ms of healing");
    assert!(slowest < HEALED_WITHIN, "{slowest} ms");
    assert_eq!(counts.missing(), Vec::<&str>::new(), "never reached");
}

#[test]
fn a_seed_replays_to_the_same_trace() {
    for seed in [7, 42, 1_234] {
        let (first, again) = (run(seed, None, true), run(seed, None, false));
        assert_eq!((first.trace, first.events), (again.trace, again.events), "seed {seed}");
        assert_eq!(first.history.operations.len(), again.history.operations.len());
        assert_ne!(first.trace, run(seed + 1, None, false).trace);
    }
}
