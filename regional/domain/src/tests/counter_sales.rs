//! Sales that staff made under their own account.

use super::*;

/// Appends a command's events as if the reservation's own account had sent it, which version 1 allowed for staff.
fn as_stored_by(stage: &mut Stage, seller: UserId, command: Command) {
    let request = CommandRequest { command, by: Some(UserId::new()), key: None, trace: None, from: None };
    let Decision::Do(events) = decide(&stage.state, &request, stage.now) else { panic!("refused") };
    stage.append(CommandRecord {
        at: stage.now,
        by: Some(seller),
        key: None,
        trace: None,
        from: None,
        events,
    });
}

fn refund(stage: &mut Stage, by: UserId, payment: PaymentId) -> Result<(), Refusal> {
    let refund = NewRefund {
        id: stage.refund_id(),
        payment,
        amount: None,
        reason: "wrong show".into(),
        lines: NamedLines::default(),
    };
    let command = SalesCommand::Refund(refund).into();
    refused(stage.submit(CommandRequest { command, by: Some(by), key: None, trace: None, from: None }))
}

#[test]
fn sellers_refund_stored_sales_for_which_they_took_cash() {
    let (mut stage, seller) = (Stage::new(), UserId::new());
    let reservation = stage.reserve(seller, &["A3"]).unwrap();
    let id = PaymentId::new(stage.state.id(), stage.now, 1);
    let cash = StartPayment { id, reservation, method: Method::Cash, token: None, limit: None, chance: 1 };
    as_stored_by(&mut stage, seller, SalesCommand::StartPayment(cash).into());
    let (_, by_card) = stage.buy(seller, &["B1"]);
    assert_eq!(stage.state.sales.seats_of(Some(seller)), 1);
    assert_eq!(refund(&mut stage, seller, id), Ok(()));
    assert_eq!(refund(&mut stage, seller, by_card), Err(Refusal::OwnOrder));
    assert_eq!(faults(&stage), []);
}

#[test]
fn sellers_refund_stored_sales_in_which_they_waived_a_rule() {
    let (mut stage, seller) = (Stage::new(), UserId::new());
    let id = ReservationId::new(stage.state.id(), stage.now, 1);
    let seats = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"].map(|seat| (seat.to_owned(), None));
    let group = Reserve {
        id,
        reference: "REF".into(),
        customer: Some(seller),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(seats.into()),
        items: Vec::new(),
        origin: None,
        by_staff: true,
        or_for_guest: None,
    };
    as_stored_by(&mut stage, seller, ShowCommand::Reserve(group).into());
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    assert_eq!(refund(&mut stage, seller, payment), Ok(()));
}
