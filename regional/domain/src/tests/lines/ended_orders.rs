//! A canceled show returns what the cinema kept of orders that had ended before.

use super::*;

/// Tickets of 12.00 with a fee of 1.00 that is not refundable, at a time when a cancellation refunds half.
fn late() -> Stage {
    let fee = json!({"code": "fee", "label": "Fee", "amount": {"amount": 100, "currency": "EUR"}, "per": "ticket",
                     "channels": ["online"], "refundable": false, "tax_ppm": 190_000});
    let items = [menu("beer", 500, "EUR", 190_000)];
    let mut stage =
        stage_with("EUR", 1_200, json!({"ticket_tax_ppm": 70_000, "fees": [fee], "items": items}));
    stage.pass(23 * 3_600);
    stage
}

/// Returns the number of entries that it took.
fn cancel_rest(stage: &mut Stage, limit: usize) -> usize {
    let step = |_: &usize| {
        let chance = stage.chance();
        stage.execute(ShowCommand::CancelRest { limit, chance }) == Decision::Already
    };
    let entries = (0..9).find(step).unwrap();
    assert!(!stage.state.is_being_canceled());
    entries
}

fn cancel_show(stage: &mut Stage) {
    stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
}

#[test]
fn ended_orders_get_their_fees_back_in_batches() {
    for version in [2, 3] {
        let mut stage = late();
        stage.version = version;
        let orders = [(); 3].map(|()| {
            let (id, _) = buy(&mut stage, &["B1"], &[]);
            stage.cancel(id, None, false).unwrap();
            id
        });
        assert_eq!(orders.map(|id| kept(&stage, id)), [700; 3]);
        stage.version = 3;
        cancel_show(&mut stage);
        assert!(stage.jobs().contains(&Job::CancelShow));
        assert_eq!(cancel_rest(&mut stage, 2), 2);
        let returned = [(LineKind::Fee, -1, -100, -16), (LineKind::CancellationFee, 0, -600, -39)];
        assert_eq!(last_receipt(&stage, orders[0]), returned);
        assert_eq!((orders.map(|id| kept(&stage, id)), remains(&stage)), ([0; 3], BTreeMap::new()));
    }
}

#[test]
fn so_does_an_order_whose_only_seat_was_exchanged() {
    let mut stage = late();
    let (old, payment) = buy(&mut stage, &["B1"], &[]);
    let new = exchange(&mut stage, old, "B1", "B2");
    let difference = stage.start_payment(new, Method::Card).unwrap();
    stage.settle(difference, Outcome::Completed);
    let take = ExchangeCommand::Take(stage.state.take_for(payment_id(new)).unwrap(), stage.refund_id());
    stage.execute(ShowCommand::Exchange(Box::new(take)));
    stage.settle(payment_id(new), Outcome::Completed);
    assert_eq!((kept(&stage, old), kept(&stage, new)), (700, 1_300));
    cancel_show(&mut stage);
    cancel_rest(&mut stage, 9);
    assert_eq!((stage.state.sales.payments[&payment].refunded, remains(&stage)), (700, BTreeMap::new()));
}

#[test]
fn food_that_was_handed_out_stays_paid() {
    let mut stage = late();
    let (reservation, _) = buy(&mut stage, &["B1"], &[("beer", 1)]);
    stage.execute(ShowCommand::HandOutItems { reservation });
    stage.cancel(reservation, None, false).unwrap();
    cancel_show(&mut stage);
    assert_eq!((cancel_rest(&mut stage, 9), kept(&stage, reservation)), (1, 500));
    assert!(remains(&stage).keys().all(|row| row.starts_with("Item beer")));
}

#[test]
fn an_upgrade_moves_no_money_of_a_show_that_was_canceled_before_it() {
    let mut stage = late();
    stage.version = 2;
    let (id, _) = buy(&mut stage, &["B1"], &[]);
    stage.cancel(id, None, false).unwrap();
    cancel_show(&mut stage);
    stage.version = 3;
    assert_eq!((cancel_rest(&mut stage, 9), kept(&stage, id)), (0, 700));
}
