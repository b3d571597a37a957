//! Journals of records.

use serde_json::{Value, json};

use super::*;
use crate::records::{MAX_BYTES, MAX_RECORDS, REMEMBERED, Record, Store, StoreId, StoreOutcome};

const SAMPLE: &str = include_str!("format_1_records.jsonl");

fn fold(sample: &str) -> Result<JournalState, String> {
    let folded = (1..).zip(sample.lines()).try_fold(None, |state, (seq, line)| {
        let groups = decode(1, line.as_bytes())?;
        assert_eq!(encode(&groups), line.as_bytes());
        JournalState::fold(state, seq, &groups)
    });
    folded.map(Option::unwrap)
}

fn store(id: u64, after: u64, value: Value) -> Store {
    let records = vec![Record { kind: "till".into(), key: "a".into(), value }];
    Store { id: StoreId(u128::from(id).to_be_bytes()), after, records, audit: Vec::new() }
}

fn request(command: Command) -> CommandRequest {
    CommandRequest { command, by: None, key: None, trace: None, from: None }
}

fn decision(state: &JournalState, store: &Store, version: u32) -> Decision {
    state.decide_request(&request(Command::Store(Box::new(store.clone()))), state.last_at(), version)
}

fn send(state: &mut JournalState, store: &Store) -> StoreOutcome {
    if let Decision::Do(events) = decision(state, store, types::version::NEWEST) {
        let group =
            CommandRecord { at: state.last_at(), by: None, key: None, trace: None, from: None, events };
        state.apply(state.seq() + 1, &[group]).unwrap();
    }
    state.as_records().unwrap().outcome(store.id, store.after)
}

#[test]
fn records_in_format_1_still_fold_and_a_gap_does_not() {
    let state = fold(SAMPLE).unwrap();
    assert!(matches!(state.id().kind(), types::JournalKind::Records(_)));
    assert_eq!((state.seq(), state.as_records().unwrap().revision), (4, 2));
    let stored = |sample: &str| ledger::check_stored(sample.lines().map(|line| line.as_bytes().to_vec()));
    assert_eq!(stored(SAMPLE), []);
    for wrong in [r#""after":0,"#, r#""after":2,"#] {
        let damaged = SAMPLE.replace(r#""after":1,"#, wrong);
        assert!(fold(&damaged).is_err());
        assert_eq!(stored(&damaged).len(), 2, "the ledger and the fold each find it");
    }
    assert_eq!(stored(&SAMPLE.replace(&"02".repeat(16), &"01".repeat(16)))[0].0, ledger::Fault::KeyTwice);
}

#[test]
fn a_store_takes_effect_once_and_only_after_its_revision() {
    let mut state = fold(SAMPLE).unwrap();
    let (first, rival) = (store(1, 2, json!(1)), store(2, 2, json!(2)));
    assert_eq!(send(&mut state, &store(3, 3, json!(3))), StoreOutcome::Conflict);
    assert_eq!(send(&mut state, &first), StoreOutcome::Stored);
    for after in (3..).take(REMEMBERED) {
        assert_eq!(send(&mut state, &first), StoreOutcome::Stored);
        assert_eq!(send(&mut state, &rival), StoreOutcome::Conflict);
        assert_eq!(state.as_records().unwrap().revision, after);
        assert_eq!(send(&mut state, &store(100 + after, after, json!(0))), StoreOutcome::Stored);
        state = JournalState::from_snapshot(&state.to_snapshot()).unwrap();
    }
    assert_eq!(send(&mut state, &first), StoreOutcome::Forgotten);
    assert!(state.to_snapshot().len() < 64 + 16 * REMEMBERED);
}

#[test]
fn a_store_needs_its_version_and_keeps_its_limits() {
    let state = fold(SAMPLE).unwrap();
    let plain = store(1, 2, json!(1));
    assert_eq!(decision(&state, &plain, 2), Decision::Refuse(Refusal::UpgradeNotFinished));
    let nested = |levels| (0..levels).fold(json!(1), |inner, _| json!([inner]));
    assert!(matches!(decision(&state, &store(1, 2, nested(32)), 3), Decision::Do(_)));
    let record = plain.records[0].clone();
    for beyond in [
        store(1, 2, nested(33)),
        store(1, 2, json!("x".repeat(MAX_BYTES))),
        Store { records: vec![record.clone(); MAX_RECORDS + 1], ..plain.clone() },
        Store { records: vec![Record { key: "k".repeat(129), ..record }], ..plain },
    ] {
        assert!(matches!(decision(&state, &beyond, 3), Decision::Refuse(Refusal::WrongState(_))));
    }
}

#[test]
fn each_kind_of_state_refuses_the_commands_of_the_other() {
    let (records, show) = (fold(SAMPLE).unwrap(), JournalState::from(Stage::new().state));
    assert!(matches!(decision(&show, &store(1, 0, json!(1)), 3), Decision::Refuse(_)));
    assert!(matches!(
        records.decide_request(&request(Command::Sales(SalesCommand::ExpireDue)), start(), 3),
        Decision::Refuse(_)
    ));
}
