//! Compares the core with a slow, obvious model ([`slow`]) on random sequences of commands, called stories.
//!
//! After each command, a refusal must be one of the reasons that the model finds; a success requires that the
//! model finds none. Then both states must be equal, seat by seat and payment by payment, and the movements must add up
//! to the model's money and lines. A story ends with the cancellation of its show and the return of all money, after
//! which every sum must be zero, and no earlier movement may have changed. The stored journal must fold to the live
//! state, and a repetition of the story must produce the same journal.
//!
//! `MODEL_COMMANDS` sets the number of commands (`make test-long`: a million); `MODEL_SEED` repeats a run. A
//! failure is reduced to the shortest story that fails.

mod accounts;
mod cinema;
mod closing;
mod pictures;
mod run;
mod slow;
mod story;

use std::cell::RefCell;
use std::time::Instant;

use proptest::strategy::Strategy;
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestError, TestRng, TestRunner};

use super::*;
use run::{Run, Tally};
use story::{Facts, Step, stories, stories_of_money};

/// The maximum number of commands in a story. The number of stories follows from that of the commands.
const STEPS: usize = 150;

fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|text| text.parse().ok())
}

#[test]
fn random_commands_are_decided_as_the_slow_model_decides() {
    explore(
        65,
        &stories(STEPS),
        run_case,
        &[
            "CategoryNotOffered",
            "CategoryLimit",
            "Rescheduled",
            "TermsChanged",
            "DetailsChanged",
            "FilmChanged",
        ],
    );
}

#[test]
fn random_refunds_return_what_the_slow_model_returns_and_leave_nothing_in_the_reports() {
    let goals = [
        "Credited",
        "ItemsCanceled",
        "CashOwed",
        "HandoutReversed",
        "Reseated",
        "RefundStarted that keeps seats",
        "RefundedManually in cash",
        "UpgradeNotFinished",
        "RefundWindowClosed",
        "the payment has bought no tickets",
        "money is owed for this payment; return that first",
        "the order does not have that many of an item",
        "food and drink were handed out already; refund them instead",
        "nothing of this payment was handed out",
        "only a manager can reverse a refund that was not paid from a drawer",
    ];
    explore(25, &stories_of_money(STEPS), run_case, &goals);
}

#[test]
fn random_exchanges_vouchers_and_gift_cards_leave_nothing_in_the_reports() {
    let goals = [
        "Carried",
        "Passed",
        "Restored",
        "SaleReversed",
        "TransferReturned",
        "an exchange for the same prices",
    ];
    explore(10, &cinema::stories(STEPS), cinema::run_case, &goals);
}

#[test]
fn random_delays_and_reservations_for_the_counter_are_decided_as_the_slow_model_decides() {
    let goals = [
        "KeptForCounter",
        "Delayed",
        "Extended",
        "CounterNotOffered",
        "CounterQuotaReached",
        "the show is over",
    ];
    explore(15, &story::stories_of_the_counter(STEPS), run_case, &goals);
}

#[test]
fn random_waiting_lists_get_the_offers_that_the_slow_model_makes() {
    let goals = ["Joined", "Reduced", "Left", "Paused", "an offer", "Extended", "Lapsed"];
    explore(15, &story::stories_of_waiting(STEPS), run_case, &goals);
}

/// Runs stories with this percentage of `MODEL_COMMANDS`. They must reach the events and refusals in `goals`.
fn explore<S: std::fmt::Debug>(
    percent: u64,
    stories: &impl Strategy<Value = (Facts, Vec<S>)>,
    run: fn(&Facts, &[S], &mut Tally) -> Result<(), String>,
    goals: &[&str],
) {
    let seed = setting("MODEL_SEED").unwrap_or(1);
    let commands = setting("MODEL_COMMANDS").unwrap_or(40_000) * percent / 100;
    let cases = u32::try_from(commands.div_ceil(STEPS as u64 / 2)).unwrap();
    // Without optimisation, ChaCha would take a fifth of the time. XorShift needs a seed with many bits set.
    let bytes = (u128::from(seed) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835).to_le_bytes();
    let config = Config { cases, failure_persistence: None, max_shrink_iters: 20_000, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::XorShift, &bytes));
    let began = Instant::now();
    let tally = RefCell::new(Tally::default());
    let result = runner.run(stories, |(facts, steps)| {
        run(&facts, &steps, &mut tally.borrow_mut()).map_err(TestCaseError::fail)
    });
    let Tally { counts: [done, refused, neither], reached } = tally.into_inner();
    match result {
        Ok(()) => {}
        Err(TestError::Fail(why, (facts, steps))) => {
            let steps: Vec<String> = steps.iter().map(|step| format!("{step:?}")).collect();
            panic!("MODEL_SEED={seed}: {why}\nthe shortest story: {facts:?}\n{}", steps.join("\n"))
        }
        Err(other) => panic!("MODEL_SEED={seed}: {other}"),
    }
    let all = done + refused + neither;
    eprintln!(
        "{all} commands in {:.1} s: {done} done, {refused} refused, {neither} changed nothing (MODEL_SEED={seed})",
        began.elapsed().as_secs_f64()
    );
    assert!(all * 2 > commands, "{all} of {commands}");
    assert!(done > all / 8 && refused > all / 8, "one-sided: {done} done, {refused} refused of {all}");
    let missed: Vec<_> = goals.iter().filter(|goal| !reached.contains(**goal)).collect();
    assert!(missed.is_empty(), "MODEL_SEED={seed} never reached {missed:?}");
}

fn run_case(facts: &Facts, steps: &[Step], tally: &mut Tally) -> Result<(), String> {
    let created = facts.created();
    let mut run = Run::new(&created, facts.version, tally);
    for (at, step) in steps.iter().enumerate() {
        let Some(request) = step.command(&mut run.stage) else { continue };
        run.submit(request).map_err(|why| format!("step {at}: {why}"))?;
    }
    run.close().map_err(|why| format!("at the end: {why}"))?;
    is_sound(&run.stage)?;
    the_same_again(created, &run.requests, &run.stage.journal)
}

/// The independent reader finds no fault in the journal, and it folds to the live state.
fn is_sound<A: Staged>(stage: &Stage<A>) -> Result<(), String> {
    let stored: Vec<_> = stage.journal.iter().map(|groups| encode(groups)).collect();
    let second = ledger::check_stored(stored.iter().cloned());
    if !second.is_empty() {
        return Err(format!("the bookkeeping of `marquee verify` disagrees: {second:?}"));
    }
    folds_to_the_live_state(stage, &stored)
}

fn folds_to_the_live_state<A: Staged>(stage: &Stage<A>, entries: &[Vec<u8>]) -> Result<(), String> {
    let mut again = None;
    for (seq, (groups, bytes)) in (1..).zip(stage.journal.iter().zip(entries)) {
        let stored = decode(FORMAT, bytes).map_err(|why| format!("entry {seq}: {why}"))?;
        if &stored != groups || encode(&stored) != *bytes {
            return Err(format!("entry {seq} is not what was written: {stored:?}"));
        }
        again = A::fold(again, seq, &stored)?;
    }
    let again = again.ok_or("no show")?;
    let (again, live) = (format!("{again:?}"), format!("{:?}", stage.state));
    if again == live { Ok(()) } else { Err(format!("the fold\n{again}\nis not the live state\n{live}")) }
}

/// Only the commands, their times and the platform version may determine the journal.
fn the_same_again(
    facts: Created,
    request: &[(CommandRequest, Timestamp, u32)],
    journal: &[Vec<CommandRecord>],
) -> Result<(), String> {
    let mut stage = Stage::of(facts);
    for (request, now, version) in request {
        (stage.now, stage.version) = (*now, *version);
        stage.submit(request.clone());
    }
    if stage.journal == journal { Ok(()) } else { Err("a replay gave another journal".into()) }
}
