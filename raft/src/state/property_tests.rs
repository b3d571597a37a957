//! Property tests: applies random commands, and checks the registry's invariants after each.

use std::collections::BTreeMap;

use proptest::prelude::*;

use super::*;

const NAMES: [&str; 4] = ["ap", "eu", "sa", "us"];
const JOURNALS: usize = 4;

fn region() -> impl Strategy<Value = RegionName> {
    (0..NAMES.len()).prop_map(|n| NAMES[n].parse().unwrap())
}

fn journal() -> impl Strategy<Value = JournalId> {
    (0..JOURNALS).prop_map(|n| JournalId(uuid::Uuid::from_u128(n as u128 + 1)))
}

fn regions() -> impl Strategy<Value = Vec<RegionName>> {
    proptest::collection::vec(region(), 0..4)
}

/// Uses low numbers, so that epochs and incarnations often match the present ones.
fn command() -> impl Strategy<Value = Command> {
    let low = 0_u64..8;
    prop_oneof![
        (region(), 0..3_u8, 0..4_u8).prop_map(|(region, url, attempt)| {
            Command::OpenSession(OpenSession {
                http_url: format!("http://{region}-{url}"),
                grpc_url: String::new(),
                ticket_keys: vec![],
                attempt: format!("{attempt}"),
                region,
            })
        }),
        (journal(), region(), regions()).prop_map(|(id, home, replicas)| Command::CreateJournal {
            id,
            home,
            replicas
        }),
        region().prop_map(|region| Command::RegionDown { region }),
        region().prop_map(|region| Command::RegionUp { region }),
        region().prop_map(|region| Command::Drain { region }),
        region().prop_map(|region| Command::Undrain { region }),
        (journal(), region(), low.clone()).prop_map(|(journal, to, if_epoch)| Command::Move {
            journal,
            to,
            if_epoch
        }),
        (journal(), region(), low.clone()).prop_map(|(journal, to, if_epoch)| Command::Relocate {
            journal,
            to,
            if_epoch
        }),
        (1_u64..20).prop_map(|no| Command::CloseSession { no }),
        (journal(), regions(), low.clone()).prop_map(|(journal, replicas, if_epoch)| {
            Command::ChangeReplicas { journal, replicas, if_epoch }
        }),
        (journal(), low.clone()).prop_map(|(journal, epoch)| Command::Settled { journal, epoch }),
        (region(), 0_u64..3).prop_map(|(region, incarnation)| Command::StoreLost { region, incarnation }),
        (region(), 0_u64..3).prop_map(|(region, at_risk)| Command::GiveUp { region, at_risk }),
        (journal(), region(), low).prop_map(|(journal, region, if_epoch)| Command::Rejoin {
            journal,
            region,
            if_epoch
        }),
    ]
}

fn records(registry: &Registry) -> BTreeMap<JournalId, JournalRecord> {
    registry.journals_after(None, 100).into_iter().map(|journal| (journal.id, journal)).collect()
}

/// Applies changes to a watcher's copy.
fn follow(copy: &mut BTreeMap<JournalId, JournalRecord>, changes: &[Change]) {
    for change in changes {
        if let Change::Journal(journal) = change {
            copy.insert(journal.id, journal.clone());
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn invariants_hold_after_any_sequence_of_commands(commands in proptest::collection::vec(command(), 1..80)) {
        let mut registry = Registry::default();
        let mut watcher = BTreeMap::new();
        let mut numbers = Vec::new();
        for (index, command) in (1_u64..).zip(&commands) {
            let before = registry.clone();
            let mut changes = Vec::new();
            let answer = registry.apply(index, command, &mut changes);
            if matches!(answer, Answer::Refused { .. }) {
                prop_assert!(registry == before && changes.is_empty(), "a refusal changes nothing");
            }
            // The number of a new session is higher than all earlier ones.
            if let (Answer::Session { no }, true) = (&answer, changes.iter().any(|c| matches!(c, Change::Session(_)))) {
                prop_assert!(numbers.iter().all(|earlier| earlier < no));
                numbers.push(*no);
            }
            if let (Command::GiveUp { at_risk: accepted, .. }, Answer::GivenUp { at_risk, .. }) = (command, &answer) {
                prop_assert!(at_risk <= accepted);
            }
            let (old, new) = (records(&before), records(&registry));
            for (id, journal) in &new {
                prop_assert!(journal.replicas.contains(&journal.owner), "{command:?} {journal:?}");
                let Some(was) = old.get(id) else { continue };
                let same = (&was.owner, &was.replicas) == (&journal.owner, &journal.replicas);
                prop_assert!(journal.epoch == was.epoch || journal.epoch == was.epoch + 1);
                prop_assert!(same || journal.epoch == was.epoch + 1, "{command:?} {was:?} {journal:?}");
                if matches!(command, Command::GiveUp { .. }) {
                    let settled = if was.prior.is_empty() { &was.replicas } else { &was.prior };
                    prop_assert!(journal.replicas.iter().all(|r| was.replicas.contains(r)));
                    prop_assert!(journal.prior.iter().all(|r| settled.contains(r)));
                } else if !was.prior.is_empty() {
                    prop_assert_eq!(&journal.replicas, &was.replicas, "a second change before the first is settled");
                    prop_assert!(journal.prior == was.prior || journal.prior.is_empty() && journal.epoch == was.epoch);
                } else if !journal.prior.is_empty() {
                    prop_assert_eq!(&journal.prior, &was.replicas);
                }
            }
            if let (Command::StoreLost { region, .. }, false) = (command, changes.is_empty()) {
                let held = |journal: &&JournalRecord| journal.replicas.contains(region) || journal.prior.contains(region);
                for journal in old.values().filter(held) {
                    prop_assert_eq!(new[&journal.id].epoch, journal.epoch + 1);
                }
                prop_assert!(registry.sessions().all(|session| session.region != *region));
            }
            // A watcher that applies the changes has all journals, and a snapshot restores the same state.
            follow(&mut watcher, &changes);
            prop_assert_eq!(&watcher, &new);
            prop_assert!(Registry::from_bytes(&registry.to_bytes()).unwrap() == registry);
            // Repeating a command that contains its expected epoch or state changes nothing.
            if matches!(command, Command::Move { .. } | Command::Relocate { .. } | Command::CloseSession { .. } | Command::ChangeReplicas { .. } | Command::Settled { .. }
                | Command::RegionDown { .. } | Command::Drain { .. } | Command::StoreLost { .. } | Command::GiveUp { .. } | Command::Rejoin { .. }) {
                let mut again = registry.clone();
                again.apply(index, command, &mut Vec::new());
                prop_assert!(again == registry, "{command:?} repeated");
            }
            let mut other = before.clone();
            prop_assert_eq!(other.apply(index, command, &mut Vec::new()), answer);
            prop_assert!(other == registry, "the same command leads to the same state");
        }
    }
}
