//! Several payments for one reservation.

use super::*;

/// Two seats for 2000, of which a gift card has paid 1200.
fn partly_paid() -> (Stage, ReservationId) {
    let mut stage = Stage::new();
    let reservation = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    let chance = stage.chance();
    let id = PaymentId::new(stage.state.id(), stage.now, chance);
    let (method, token) = (Method::GiftCard, Some("card".to_owned()));
    stage.execute(SalesCommand::StartPayment(StartPayment {
        id,
        reservation,
        method,
        token,
        limit: Some(1_200),
        chance,
    }));
    stage.settle(id, Outcome::Completed);
    (stage, reservation)
}

/// The amount of each payment, and what is refunded of it.
fn amounts(stage: &Stage) -> Vec<(i64, i64)> {
    stage.state.sales.payments.values().map(|payment| (payment.amount, payment.refunded)).collect()
}

#[test]
fn the_last_payment_issues_the_tickets_and_is_refunded_first() {
    let (mut stage, id) = partly_paid();
    assert_eq!(
        (stage.seat("A3"), stage.state.sales.due_minor(stage.reservation(id))),
        (SeatStatus::Held, 800)
    );
    let rest = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(rest, Outcome::Completed);
    assert_eq!(stage.seat("A3"), SeatStatus::Sold);
    stage.cancel(id, Some(&["A3"]), false).unwrap();
    assert_eq!(amounts(&stage), [(1_200, 200), (800, 800)]);
}

#[test]
fn a_partial_payment_that_is_not_needed_is_refunded() {
    let (mut stage, _) = partly_paid();
    stage.pass(600);
    assert_eq!((stage.seat("A3"), amounts(&stage)), (SeatStatus::Free, vec![(1_200, 1_200)]));

    let (mut stage, id) = partly_paid();
    stage.cancel(id, None, false).unwrap();
    assert_eq!(amounts(&stage), [(1_200, 1_200)]);

    let (mut stage, id) = partly_paid();
    stage.change(id, &["A3"]).unwrap();
    stage.start_payment(id, Method::Card).unwrap();
    assert_eq!((stage.seat("A3"), amounts(&stage)), (SeatStatus::Sold, vec![(1_200, 200), (0, 0)]));
}

#[test]
fn a_rest_below_the_minimum_is_raised_once_from_the_partial_payments() {
    for (minimum, refunded) in [(800, 0), (820, 20), (2_000, 1_200), (2_001, 0)] {
        let (mut stage, reservation) = partly_paid();
        for _ in 0..2 {
            let refund = stage.refund_id();
            stage.execute(ShowCommand::RaiseDue { reservation, minimum, refund });
        }
        let rest = stage.start_payment(reservation, Method::Card).unwrap();
        stage.settle(rest, Outcome::Completed);
        let refund = stage.refund_id();
        assert!(refused(stage.execute(ShowCommand::RaiseDue { reservation, minimum, refund })).is_err());
        assert_eq!(amounts(&stage), [(1_200, refunded), (800 + refunded, 0)]);
        assert_eq!((stage.seat("A3"), faults(&stage)), (SeatStatus::Sold, vec![]));
    }
}
