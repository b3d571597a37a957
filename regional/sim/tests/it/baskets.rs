//! The short form of `make sim TILLS=1`.

use simulation::{Counts, Emphasis, run_with};

const MOST_SEEDS: u64 = 1_000;

#[test]
fn baskets_stay_whole_and_every_step_is_interrupted_in_every_way() {
    let (mut counts, mut seed, mut broken) = (Counts::default(), 0, Vec::new());
    while seed < crate::size(13, MOST_SEEDS) || (seed < MOST_SEEDS && !counts.missing_at_tills().is_empty()) {
        seed += 1;
        let run = run_with(seed, None, Some(Emphasis::Tills), false);
        broken.extend(run.broken.map(|violation| format!("make sim TILLS=1 SEED={seed}: {violation:?}")));
        assert!(broken.len() < 8, "{broken:#?}");
        counts.take_in(&run.counts);
    }
    println!("{}\n{seed} seeds", counts.lines().join("\n"));
    assert!(broken.is_empty(), "{broken:#?}");
    assert_eq!(counts.missing_at_tills(), Vec::<String>::new(), "never reached");
}
