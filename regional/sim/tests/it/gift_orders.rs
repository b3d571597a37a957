//! The short form of `make sim GIFTS=1`.

use simulation::{Counts, Emphasis, run_with};

const MOST_SEEDS: u64 = 300;

#[test]
fn gift_orders_end_right_after_every_outcome_and_every_interruption() {
    let (mut counts, mut seed) = (Counts::default(), 0);
    while seed < crate::size(10, MOST_SEEDS)
        || (seed < MOST_SEEDS && !counts.missing_in_gift_orders().is_empty())
    {
        seed += 1;
        let run = run_with(seed, None, Some(Emphasis::GiftOrders), false);
        assert!(run.broken.is_none(), "make sim GIFTS=1 SEED={seed}: {:?}", run.broken);
        counts.take_in(&run.counts);
    }
    println!("{}\n{seed} seeds", counts.lines().join("\n"));
    assert_eq!(counts.missing_in_gift_orders(), Vec::<String>::new(), "never reached");
}
