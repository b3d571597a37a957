//! Snapshots of a state. The model's stories continue from them; these are the cases that the stories do not check.

use super::*;

#[test]
fn a_restored_show_knows_its_keys_and_shares_its_terms() {
    let mut stage = Stage::of(Created { terms: Some(Box::new(terms())), ..facts() });
    let orders = ["A3", "A4"].map(|seat| stage.buy(UserId::new(), &[seat]).0);
    let key = Key { id: [1; 16], body: [2; 16] };
    let command = ShowCommand::Block { seats: vec!["B4".into()], reason: "broken".into() }.into();
    stage.submit(CommandRequest { command, by: None, key: Some(key), trace: None, from: None });
    stage.restore_from_snapshot();
    assert!(stage.equals_replay() && stage.state.head.has_executed(key));
    let own = stage.state.sales.terms().unwrap();
    assert!(orders.iter().all(|id| std::ptr::eq(stage.state.sales.reservations[id].terms().unwrap(), own)));
}

#[test]
fn a_snapshot_of_another_length_is_rejected() {
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["A3"]);
    let mut bytes = stage.state.snapshot();
    assert!((0..bytes.len()).all(|length| Show::restored(&bytes[..length]).is_none()));
    bytes.push(0);
    assert!(Show::restored(&bytes).is_none());
}
