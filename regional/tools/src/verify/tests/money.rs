//! A show with every setting of a price card and every step that moves money is no breach, and can be archived.

use common::{PaymentId, ReservationId, UserId};
use domain::testing::{Stage, Wanted, facts, terms};
use domain::{
    Cancel, CancelItems, ChangeShow, CheckIn, Command, CommandRequest, Created, Decision, ManualRefund,
    Method, NamedLines, NewRefund, OrderedItem, Outcome, RefundStatus, ReverseHandout, SalesCommand,
    ShowCommand, Terms,
};
use serde_json::json;

use super::*;
use crate::archive::{Plan, archive};

fn all_settings() -> Terms {
    let taxes = json!([{"label": "GST", "tax_ppm": 50_000}, {"label": "QST", "tax_ppm": 99_750}]);
    let mut terms = json!(terms());
    (terms["ticket_tax_ppm"], terms["ticket_taxes"]) = (json!(149_750), taxes.clone());
    for list in ["fees", "items"] {
        (terms[list][0]["tax_ppm"], terms[list][0]["taxes"]) = (json!(149_750), taxes.clone());
    }
    terms["categories"][0]["channels"] = json!(["counter"]);
    let fee = json!({"amount": 100, "currency": "EUR"});
    terms["refund_tiers"] = json!([{"until_secs_before_start": 0, "percent": 50, "fee_per_ticket": fee}]);
    (terms["cash_rounding"], terms["prices_exclude_tax"]) = (json!(5), json!(true));
    serde_json::from_value(terms).unwrap()
}

fn send(stage: &mut Stage, by: UserId, command: impl Into<Command>) {
    let command = command.into();
    let decision = stage.submit(CommandRequest { command, by: Some(by), key: None, trace: None, from: None });
    assert!(matches!(decision, Decision::Do(_)), "{decision:?}");
}

fn cancel(stage: &mut Stage, by: UserId, by_staff: bool, reservation: ReservationId, seat: &str) {
    let (seats, refund) = (Some(vec![seat.to_owned()]), stage.refund_id());
    send(stage, by, ShowCommand::Cancel(Cancel { reservation, seats, by_staff, refund }));
}

fn pay_out(payment: PaymentId) -> SalesCommand {
    SalesCommand::RefundManually(ManualRefund {
        payment,
        amount: None,
        reason: "fetched".into(),
        in_cash: true,
    })
}

/// `is_settled`: the owed cash is paid out in the end.
fn journal(is_settled: bool) -> Vec<Draft> {
    let mut stage = Stage::of(Created { terms: Some(Box::new(all_settings())), ..facts() });
    let (stage, ann, staff) = (&mut stage, UserId::new(), UserId::new());
    let one = |code: &str| vec![OrderedItem { code: code.into(), quantity: 1 }];

    let reservation = stage.reserve(ann, &["A3", "A4"]).unwrap();
    stage.order_items(reservation, &[("popcorn", 2), ("cola", 1)]).unwrap();
    let payment = stage.start_payment(reservation, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    let (id, lines) = (stage.refund_id(), NamedLines { seats: vec!["A3".into()], items: one("cola") });
    send(
        stage,
        staff,
        SalesCommand::Refund(NewRefund { id, payment, amount: Some(333), reason: "noise".into(), lines }),
    );
    let refund = stage.refund_id();
    send(stage, staff, SalesCommand::CancelItems(CancelItems { reservation, items: one("popcorn"), refund }));
    cancel(stage, ann, false, reservation, "A4");

    let ticket_tax = Some(Some(domain::TaxRate { tax_ppm: 81_000, taxes: Vec::new() }));
    send(stage, staff, ShowCommand::ChangeShow(ChangeShow { ticket_tax, ..ChangeShow::default() }));
    let online = stage.reserve(ann, &["B1", "B2"]).unwrap();
    let cash = stage.start_payment(online, Method::Cash).unwrap();
    let starts_at = Some(stage.state.starts_at + SignedDuration::from_hours(1));
    send(stage, staff, ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
    cancel(stage, ann, false, online, "B1");
    send(stage, staff, pay_out(cash));
    send(stage, staff, SalesCommand::ReverseHandout(ReverseHandout { payment: cash, by_manager: true }));
    assert!(stage.state.sales.payments[&cash].outstanding() > 0);
    if is_settled {
        send(stage, staff, pay_out(cash));
    }

    let sold = stage.reserve_with(Wanted { staff: Some(staff), ..Wanted::seats(&["B3", "B4"]) }).unwrap();
    stage.start_payment(sold, Method::Cash).unwrap();
    let scan = CheckIn { ticket: stage.ticket(sold), nonce: "1".into(), at: None, force: true };
    send(stage, staff, ShowCommand::CheckIn(scan));
    cancel(stage, staff, true, sold, "B3");
    assert_eq!(stage.state.used_cancellations(stage.reservation(sold)).len(), 1);

    let pending = stage.state.sales.refunds.values().filter(|r| r.status == RefundStatus::Pending);
    for refund in pending.map(|refund| refund.id).collect::<Vec<_>>() {
        stage.execute(SalesCommand::SettleRefund { refund, failed: None });
    }
    let draft = |groups: &Vec<domain::CommandRecord>| Draft {
        ballot: (1, 1, 1),
        at: groups[0].at,
        format: FORMAT,
        groups: groups.clone(),
    };
    stage.journal.iter().map(draft).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_show_with_all_settings_and_steps_is_verified_and_archived() {
    let region = TestRegion::start(None).await;
    let (pool, stores) = (&region.app.pool, [store("eu", &region.app.pool)]);
    let (owing, settled) = (write(pool, &journal(false)).await, write(pool, &journal(true)).await);
    project(&region, &[owing, settled]).await;
    assert_eq!(verify(&stores, |_| ()).await.unwrap().breaches, []);

    let folder = tempfile::tempdir().unwrap();
    let before = domain::testing::start() + SignedDuration::from_hours(72);
    let plan = Plan { before, folder: folder.path().to_owned(), dry_run: false, forget_lists: false };
    let outcome = archive(&stores[0], &plan, &mut |_| Ok(())).await.unwrap();
    let left = format!("{:?}", outcome.left);
    assert!(outcome.archived == 1 && left.contains("is owed to the customer"), "{left}");
    assert_eq!(verify(&stores, |_| ()).await.unwrap().breaches, []);

    for (damage, found) in [
        ("reservations SET rest = replace(rest, '\"percent\":50', '\"percent\":5')", ".rest is"),
        ("reservations SET receipts = NULL", ".receipts is"),
        ("used_cancellations SET refunded = 0", ".refunded is"),
    ] {
        let update = format!("UPDATE {damage} WHERE show_id = $1");
        pool.get().await.unwrap().execute(&update, &[&owing.0]).await.unwrap();
        let (breaches, _) = one_journal(&stores[0], owing).await.unwrap().unwrap();
        assert!(breaches.iter().any(|breach| breach.detail.contains(found)), "{damage}: {breaches:#?}");
    }
}
