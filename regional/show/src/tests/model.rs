//! Compares the core with a slow, obvious model ([`slow`]) on random sequences of commands, called stories.
//!
//! After each command, a refusal must be one of the reasons that the model finds; a success requires that the
//! model finds none. Then both states must be equal, seat by seat and payment by payment. At the end of a
//! story, the stored journal must fold to the live state, and a repetition of the story must produce the same
//! journal, byte for byte.
//!
//! `MODEL_COMMANDS` sets the number of commands (`make test-long`: a million); `MODEL_SEED` repeats a run. A
//! failure is reduced to the shortest story that fails.

mod pictures;
mod slow;
mod story;

use std::time::Instant;

use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestError, TestRng, TestRunner};

use super::*;
use crate::ledger::{Fault, Ledger};
use pictures::{of_model, of_show, whole};
use slow::Slow;
use story::{Step, stories};

/// The maximum number of commands in a story. The number of stories follows from that of the commands.
const STEPS: usize = 150;

fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|text| text.parse().ok())
}

#[test]
fn random_commands_are_decided_as_the_slow_model_decides() {
    let seed = setting("MODEL_SEED").unwrap_or_else(rand::random);
    let commands = setting("MODEL_COMMANDS").unwrap_or(40_000);
    let cases = u32::try_from(commands.div_ceil(STEPS as u64 / 2)).unwrap();
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    let config = Config { cases, failure_persistence: None, max_shrink_iters: 20_000, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &bytes));
    let began = Instant::now();
    let counts = std::cell::RefCell::new([0_u64; 3]);
    let result = runner.run(&stories(STEPS), |(facts, steps)| {
        let case_counts = run_case(&facts, &steps).map_err(TestCaseError::fail)?;
        let mut counts = counts.borrow_mut();
        for (sum, more) in counts.iter_mut().zip(case_counts) {
            *sum += more;
        }
        Ok(())
    });
    let [done, refused, neither] = counts.into_inner();
    match result {
        Ok(()) => {}
        Err(TestError::Fail(why, (facts, steps))) => {
            panic!("MODEL_SEED={seed}: {why}\nthe shortest story: {facts:?}\n{steps:#?}")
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
}

/// Runs a story on both. Returns how many commands had an effect, were refused, and changed nothing.
fn run_case(facts: &story::Facts, steps: &[Step]) -> Result<[u64; 3], String> {
    let created = facts.created();
    let mut stage = Stage::of(created.clone());
    let mut slow = Slow::new(&created);
    let mut request = Vec::new();
    let mut counts = [0; 3];
    for (at, step) in steps.iter().enumerate() {
        let wrong = |why: String| format!("step {at}, {step:?}: {why}");
        let Some(command) = step.command(&mut stage) else { continue };
        let reasons = slow.reasons(&command, stage.now);
        let decision = stage.submit(command.clone());
        counts[match &decision {
            Decision::Do(_) => 0,
            Decision::Refuse(_) => 1,
            Decision::Already | Decision::Repeat { .. } => 2,
        }] += 1;
        slow.judge(&command, &decision, &reasons, stage.now).map_err(wrong)?;
        let (live, model) = (of_show(&stage.show), of_model(&slow));
        if live != model {
            return Err(wrong(format!("{decision:?} led to\n{live:#?}\ninstead of\n{model:#?}")));
        }
        request.push((command, stage.now));
    }
    let second = second_reading(&stage.journal, &stage.show);
    if !second.is_empty() {
        return Err(format!("the bookkeeping of `marquee verify` disagrees: {second:?}"));
    }
    folds_to_the_live_state(&stage)?;
    the_same_again(created, &request, &stage.journal)?;
    Ok(counts)
}

/// The errors that the bookkeeping finds in a journal and in the state folded from it.
fn second_reading(journal: &[Vec<CommandRecord>], state: &Show) -> Vec<(Fault, String)> {
    let mut ledger = Ledger::default();
    let mut found: Vec<(Fault, String)> = journal.iter().flat_map(|groups| ledger.entry(groups)).collect();
    found.extend(ledger.finish(state));
    found
}

fn folds_to_the_live_state(stage: &Stage) -> Result<(), String> {
    let mut again = None;
    for (seq, groups) in (1..).zip(&stage.journal) {
        let bytes = encode(groups);
        let stored = decode(FORMAT, &bytes).map_err(|why| format!("entry {seq}: {why}"))?;
        if &stored != groups || encode(&stored) != bytes {
            return Err(format!("entry {seq} is not what was written: {stored:?}"));
        }
        again = Show::fold(again, seq, &stored)?;
    }
    let again = again.ok_or("no show")?;
    let (again, live) = (whole(&again), whole(&stage.show));
    if again == live { Ok(()) } else { Err(format!("the fold\n{again}\nis not the live state\n{live}")) }
}

/// Only the commands and their times may determine the journal.
fn the_same_again(
    facts: Created,
    request: &[(CommandRequest, Timestamp)],
    journal: &[Vec<CommandRecord>],
) -> Result<(), String> {
    let mut stage = Stage::of(facts);
    for (request, now) in request {
        stage.now = *now;
        stage.submit(request.clone());
    }
    let bytes =
        |journal: &[Vec<CommandRecord>]| journal.iter().map(|groups| encode(groups)).collect::<Vec<_>>();
    if bytes(&stage.journal) == bytes(journal) { Ok(()) } else { Err("a replay gave another journal".into()) }
}
