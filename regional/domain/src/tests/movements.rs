//! The movements that the fold books.

use super::*;
use crate::movements::MovementKind::{Chargeback, Payment, Refund, RefundFailed};

fn money(stage: &Stage, after: u64) -> Vec<(crate::movements::MovementKind, i64)> {
    stage.state.sales.movements(after).map(|moved| (moved.kind, moved.amount.amount)).collect()
}

#[test]
fn a_correction_is_a_further_movement() {
    let mut stage = Stage::new();
    let (order, payment) = stage.buy(UserId::new(), &["B1", "B2"]);
    stage.cancel(order, Some(&["B1"]), true).unwrap();
    let (seq, before): (_, Vec<_>) = (stage.state.head.seq, stage.state.sales.movements(0).collect());
    assert_eq!(money(&stage, 0), [(Payment, 3000), (Refund, -1500)]);

    let refund = stage.state.sales.refunds.keys().next().unwrap();
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("card_closed".into()) });
    for (status, charged_back) in
        [(DisputeStatus::Open, 0), (DisputeStatus::Open, 1000), (DisputeStatus::Lost, 3000)]
    {
        stage.settle(payment, Outcome::Disputed(Dispute { status, charged_back }));
    }
    assert_eq!(money(&stage, seq), [(RefundFailed, 1500), (Chargeback, -1000), (Chargeback, -2000)]);
    assert_eq!(stage.state.sales.movements(0).take(2).collect::<Vec<_>>(), before);
    assert_eq!(stage.state.sales.movements(seq).map(|moved| moved.number).collect::<Vec<_>>(), [3, 4, 5]);
    assert_eq!(stage.state.sales.line_movements(seq).count(), 0);
    let lines: Vec<_> =
        stage.state.sales.line_movements(0).map(|l| (l.receipt, l.part, l.quantity, l.gross)).collect();
    assert_eq!(lines, [(1, 1, 2, 3000), (2, 1, -1, -1500)]);
}

#[test]
fn a_movement_has_the_channel_of_its_order() {
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["B1"]);
    for (seat, origin) in [("B2", None), ("B3", Some(Origin(7)))] {
        let order = stage.reserve_with(Wanted { origin, ..Wanted::seats(&[seat]) }).unwrap();
        let payment = stage.start_payment(order, Method::Card).unwrap();
        stage.settle(payment, Outcome::Completed);
    }
    let channels = [SalesChannel::Online, SalesChannel::Counter, SalesChannel::Partner];
    assert_eq!(
        stage.state.sales.movements(0).filter_map(|moved| moved.channel).collect::<Vec<_>>(),
        channels
    );
    assert_eq!(stage.state.sales.line_movements(0).map(|line| line.channel).collect::<Vec<_>>(), channels);
}
