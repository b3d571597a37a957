//! The facts of events agree with what the fold does, and the facts of commands with the rules of tills.

use std::collections::BTreeSet;

use super::samples::ALL;
use super::*;
use crate::vouchers::{Discount, DiscountType, VoucherCommand};

/// The ids of reservations, payments and refunds.
fn ids(show: &Show) -> BTreeSet<String> {
    let reservations = show.reservations.keys().map(|id| id.to_string());
    let payments = show.payments.keys().map(|id| id.to_string());
    reservations.chain(payments).chain(show.refunds.keys().map(|id| id.to_string())).collect()
}

fn own_data(show: &Show) -> impl PartialEq {
    (
        show.plan.facts.clone(),
        show.terms().cloned(),
        show.status,
        show.starts_at,
        show.delay_min,
        show.on_sale_at,
    )
}

fn if_new<Id: ToString>(touch: Option<Touch<Id>>) -> Option<String> {
    touch.filter(|touch| touch.is_new).map(|touch| touch.id.to_string())
}

#[test]
fn events_name_what_they_create_and_whether_they_change_the_show() {
    let mut checked = 0;
    for sample in ALL {
        let mut show: Option<Show> = None;
        for (seq, line) in (1..).zip(sample.lines()) {
            let groups = decode(1, line.as_bytes()).unwrap();
            let before = show.clone();
            show = Show::fold(show, seq, &groups).unwrap();
            let (Some(before), Some(after)) = (&before, &show) else { continue };
            let facts: Vec<_> = groups.iter().flat_map(|group| &group.events).map(Event::facts).collect();
            let named =
                facts.iter().flat_map(|f| [if_new(f.reservation), if_new(f.payment), if_new(f.refund)]);
            assert_eq!(named.flatten().collect::<BTreeSet<_>>(), &ids(after) - &ids(before), "{line}");
            assert_eq!(facts.iter().any(|f| f.touches_show), own_data(before) != own_data(after), "{line}");
            for facts in facts {
                let refund = facts.started_refund().map(|id| &after.refunds[&id]);
                assert_eq!(
                    facts.refunded_payment(),
                    refund.map(|refund| after.payment_of(refund).id),
                    "{line}"
                );
            }
            checked += 1;
        }
    }
    assert!(checked > 90, "only {checked} entries");
}

#[test]
fn commands_state_whether_they_replace_a_payment_and_may_move_cash() {
    let mut stage = Stage::new();
    let (reservation, payment) = stage.buy(UserId::new(), &["A3"]);
    let (refund, show, now) = (stage.refund_id(), stage.show.id(), stage.now);
    let pay = |method| {
        Command::StartPayment(StartPayment {
            id: payment,
            reservation,
            method,
            token: None,
            limit: None,
            chance: 1,
        })
    };
    let cancel = |by_staff| Command::Cancel(Cancel { reservation, seats: None, by_staff, refund });
    let (id, voucher) = (types::RedemptionId::new(show, now, 1), types::GiftCodeId::new(show, now, 1));
    let discount = Discount { kind: DiscountType::Percent, value: 10 };
    for (command, replaces_payment, cash) in [
        (pay(Method::Cash), true, Some(CashFlow::In)),
        (pay(Method::Card), true, None),
        (cancel(true), true, Some(CashFlow::Out)),
        (cancel(false), true, None),
        (
            Command::Refund(NewRefund {
                id: refund,
                payment,
                amount: None,
                reason: "x".into(),
                lines: NamedLines::default(),
            }),
            false,
            Some(CashFlow::Out),
        ),
        (Command::Voucher(VoucherCommand::Request { id, reservation, voucher, discount }), true, None),
        (Command::Voucher(VoucherCommand::Apply(id)), false, None),
        (Command::HandOutItems { reservation }, false, None),
    ] {
        assert_eq!(command.facts(), CommandFacts { replaces_payment, cash }, "{command:?}");
    }
}
