//! The short form of `make sim WAITING=1`.

use simulation::{Counts, Emphasis, run_with};

#[test]
fn across_failovers_no_seat_is_offered_twice_and_nobody_is_skipped() {
    let mut counts = Counts::default();
    for seed in 1..=crate::size(100, 3_000) {
        let run = run_with(seed, None, Some(Emphasis::WaitingLists), false);
        assert!(run.broken.is_none(), "make sim WAITING=1 SEED={seed}: {:?}", run.broken);
        counts.take_in(&run.counts);
    }
    println!("{}", counts.lines().join("\n"));
    assert_eq!(counts.missing_in_waiting_lists(), Vec::<String>::new(), "never reached");
}
