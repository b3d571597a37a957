//! A refund for some portions of an item belongs to those portions.

use super::*;

/// What each cancellation of one beer returns, until none is left.
fn cancel_one_by_one(stage: &mut Stage, id: ReservationId) -> Vec<i64> {
    let mut returned = Vec::new();
    while !stage.reservation(id).order.as_ref().unwrap().items.is_empty() {
        let before = kept(stage, id);
        cancel_items(stage, id, &[("beer", 1)]).unwrap();
        returned.push(before - kept(stage, id));
    }
    stage.cancel(id, None, true).unwrap();
    assert_eq!(remains(stage), BTreeMap::new());
    returned
}

#[test]
fn the_refunded_portion_is_canceled_first() {
    // A refund names this many portions, or is goodwill with 0.
    for (beers, refunds, returned) in [
        (2, &[(1, None)][..], &[0, 500][..]),
        (3, &[(1, None)], &[0, 500, 500]),
        (3, &[(1, None), (1, None)], &[0, 0, 500]),
        (3, &[(1, Some(200))], &[300, 500, 500]),
        (3, &[(2, Some(400))], &[300, 300, 500]),
        (3, &[(1, Some(200)), (1, None)], &[0, 300, 500]),
        (2, &[(0, Some(400))], &[400, 400]),
        (2, &[(0, Some(400)), (1, None)], &[0, 400]),
        (2, &[(1, None), (0, Some(300))], &[0, 400]),
    ] {
        let mut stage = bar();
        let (id, payment) = buy(&mut stage, &["B1"], &[("beer", beers)]);
        for &(portions, amount) in refunds {
            let lines = if portions == 0 { named(&[], &[]) } else { named(&[], &[("beer", portions)]) };
            stage.refund(payment, amount, lines).unwrap();
        }
        assert_eq!(cancel_one_by_one(&mut stage, id), returned, "{refunds:?}");
    }
}

#[test]
fn with_added_tax_the_other_portion_keeps_its_price_and_its_tax() {
    let mut stage = new_york(1_500);
    let (id, payment) = buy(&mut stage, &["B1"], &[("popcorn", 2)]);
    stage.refund(payment, None, named(&[], &[("popcorn", 1)])).unwrap();
    cancel_items(&mut stage, id, &[("popcorn", 1)]).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Item, -1, 0, 0)]);
    assert_eq!([kept(&stage, id), stage.reservation(id).total_minor()], [1_633 + 544; 2]);
    cancel_items(&mut stage, id, &[("popcorn", 1)]).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Item, -1, -544, -44)]);
}

#[test]
fn the_stored_form_of_a_credit_names_its_portions() {
    let stored = json!({"line": {"item": {"code": "beer"}}, "quantity": 0, "portions": 1, "gross": 500});
    let credit: Credit = serde_json::from_value(stored.clone()).unwrap();
    assert_eq!((credit.portions, json!(credit)), (Some(1), stored));
}
