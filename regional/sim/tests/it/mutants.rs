//! Each rule of the protocol is needed: without it some seed breaks an invariant.

use replication::Rule;
use simulation::{Emphasis, run_with};

/// The maximum number of seeds for each rule; most need a few. `MOST=n` sets another maximum.
const MOST: u64 = 1_000;
const STORIES: u64 = 100;
const SHORT_STORIES: u64 = 15;

/// Second fences: other rules prevent the same violations. `docs/internals/simulation.md` has the argument.
const NOT_FOUND: &[Rule] = &[Rule::FetchedHead, Rule::IncarnationCounts];

/// The faults that show soonest that a rule is needed.
fn emphasis(rule: Rule) -> Option<Emphasis> {
    match rule {
        Rule::PriorMajority => Some(Emphasis::ReplicaSets),
        Rule::SettledAfterLed => Some(Emphasis::RapidChanges),
        Rule::ChooseByBallot => Some(Emphasis::UncommittedTails),
        Rule::UptoOfMessage => Some(Emphasis::StaleTail),
        Rule::RecoverFirst | Rule::RecoveryMajority => Some(Emphasis::StoreLosses),
        Rule::ReportsPromise => Some(Emphasis::LateAppend),
        _ => None,
    }
}

/// The seed that is tried first, for rules whose search is long. If a change of the simulation outdates it, the test only
/// takes longer, and prints the new one.
fn known_seed(rule: Rule) -> Option<u64> {
    match rule {
        Rule::UptoOfMessage => Some(145),
        Rule::ChooseByBallot => Some(103),
        Rule::OwnBallotOnly => Some(223),
        Rule::OwnResult => Some(51),
        Rule::PriorMajority => Some(64),
        Rule::RecoverFirst => Some(50),
        Rule::RecoveryMajority => Some(91),
        Rule::PromiseDurable => Some(43),
        _ => None,
    }
}

#[test]
fn the_simulation_notices_when_a_rule_is_broken() {
    let most = std::env::var("MOST").ok().and_then(|text| text.parse().ok());
    // A given maximum applies to all rules, including these.
    let tried = |rule: &Rule| most.is_some() || !NOT_FOUND.contains(rule);
    let most = most.unwrap_or(MOST);
    let mut survived = Vec::new();
    let only = std::env::var("RULE").ok();
    let wanted = |rule: &Rule| only.as_ref().is_none_or(|only| format!("{rule:?}") == *only);
    for rule in Rule::ALL.into_iter().filter(tried).filter(wanted) {
        let run = |seed| run_with(seed, Some(rule), emphasis(rule), false);
        match known_seed(rule).into_iter().chain(1..=most).find_map(|seed| Some((seed, run(seed).broken?))) {
            Some((seed, violation)) => {
                println!("without {rule:?}: {} with seed {seed}", violation.invariant);
            }
            None => {
                println!("without {rule:?}: nothing within {most} seeds");
                survived.push(rule);
            }
        }
    }
    survived.retain(|rule| !NOT_FOUND.contains(rule));
    assert!(survived.is_empty(), "not noticed within {most} seeds: {survived:?}");
}

/// Callers that time out must not keep a show without a leader: the attempt to lead it outlives them.
#[test]
fn the_simulation_notices_when_attempts_end_with_their_callers() {
    let found =
        (1..=STORIES).find_map(|seed| run_with(seed, None, Some(Emphasis::TimeoutsCancel), false).broken);
    let violation = found.expect("no show was left without a leader");
    assert_eq!(violation.invariant, "liveness", "{violation:?}");
}

/// The scripts that show that a rule is needed must not break anything while all rules hold.
#[test]
fn scripts_break_no_invariant_while_all_rules_are_enabled() {
    for emphasis in [Emphasis::RapidChanges, Emphasis::StaleTail, Emphasis::LateAppend, Emphasis::Timeouts] {
        for seed in 1..=crate::size(SHORT_STORIES, STORIES) {
            if let Some(violation) = run_with(seed, None, Some(emphasis), false).broken {
                panic!("seed {seed} of {emphasis:?} breaks {violation:?}");
            }
        }
    }
}
