//! Cash that is put in and taken out, the card terminal, and the figures of a closing.

use engine::testing::wait_until;
use serde_json::{Value, json};

use super::{close, open, sell, set_cash};
use crate::back_office::reports::tests::routes::Books;
use crate::testing::Answer;
use crate::testing::box_office::Caller;

async fn sell_on_terminal(cashier: &Caller<'_>, seat: &str) -> Answer {
    let path = format!("/v1/reservations/{}/payments", cashier.reserve_for_guest(seat, None).await.id());
    cashier.send("POST", &path, seat, json!({ "method": "terminal" })).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_closing_accounts_for_every_movement() {
    let books = Books::open(Value::Null).await;
    let (ann, bob) = (books.office.sign_in("employee"), books.office.sign_in("employee"));
    set_cash(&books, "off").await;
    assert_eq!(sell_on_terminal(&ann, "B1").await.status, 201);
    set_cash(&books, "shifts").await;
    assert_eq!(sell_on_terminal(&ann, "B2").await.code(), "no-open-shift");
    let shift = open(&books, &ann, 5000).await;
    let path = format!("/v1/shifts/{}", shift.id());
    let moves = format!("{path}/cash-movements");
    let out = |amount: i64| json!({ "kind": "taken_out", "amount": amount, "note": " Safe " });
    for amount in [0, -1, i64::MAX] {
        assert_eq!(ann.send("POST", &moves, "1", out(amount)).await.fields(), ["amount"]);
    }
    let first = ann.send("POST", &moves, "1", out(4000)).await;
    assert_eq!(first.body["note"], "Safe", "{}", first.body);
    assert_eq!(ann.send("POST", &moves, "1", out(4000)).await.body, first.body);
    assert_eq!(ann.send("POST", &moves, "1", out(1)).await.code(), "idempotency-key-reused");
    assert_eq!(
        ann.send("POST", &moves, "2", json!({ "kind": "put_in", "amount": 750 })).await.body["number"],
        2
    );
    assert_eq!(bob.send("POST", &moves, "3", out(1)).await.status, 404);
    assert_eq!(bob.get(&path).await.status, 404);

    for (paid, amount) in [(sell(&ann, "A1").await, 300), (sell_on_terminal(&ann, "B2").await, 120)] {
        let refund = json!({ "amount": amount, "reason": "noise" });
        assert_eq!(
            ann.send("POST", &format!("/v1/payments/{}/refunds", paid.id()), paid.id(), refund).await.status,
            201
        );
    }
    let owed = format!("/v1/payments/{}", sell(&ann, "A2").await.id());
    ann.send("POST", &format!("/v1/shows/{}/cancel", books.office.show), "4", json!({ "reason": "fire" }))
        .await;
    wait_until("the owed cash", || async { ann.get(&owed).await.body["owed"]["amount"] == 1000 }).await;
    ann.send("POST", &format!("{owed}/manual-refunds"), "5", json!({ "reason": "cash" })).await;
    let blind = ann.get(&path).await.body;
    assert_eq!([&blind["cash_sales"], &blind["cash_movements"][0]], [&Value::Null, &first.body]);

    for _ in 0..2 {
        let counts = json!({ "counted": 2440, "terminal_counted": 900 });
        assert_eq!(ann.send("POST", &format!("{path}/close"), "6", counts).await.status, 200);
    }
    assert_eq!(close(&ann, &shift, 2440).await.code(), "wrong-state");
    assert_eq!(ann.send("POST", &moves, "7", out(1)).await.code(), "wrong-state");
    assert!(ann.send("POST", &moves, "1", out(4000)).await.is_replayed());
    let report = books.report("shifts", 0);
    let cash = "cash_sales cash_refunds owed_cash_handed_out put_in taken_out expected difference late";
    assert_eq!(books.rows(&report, cash).await, json!([[2000, 300, 1000, 750, 4000, 2450, -10, 0]]));
    let terminal = "terminal_sales terminal_refunds terminal_expected terminal_difference cancellations";
    assert_eq!(books.rows(&report, terminal).await, json!([[1000, 120, 880, 20, 2]]));
    assert_eq!(
        ann.get(&format!("/v1/cinemas/{}/till", books.cinema)).await.body["last_shift_id"],
        shift.id()
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn taking_out_more_than_the_drawer_has_is_questioned_on_request_and_noted() {
    let books = Books::open(Value::Null).await;
    let ann = books.office.sign_in("employee");
    let shift = open(&books, &ann, 5000).await;
    assert_eq!([sell(&ann, "A1").await.status, sell_on_terminal(&ann, "A2").await.status], [201, 201]);
    let path = format!("/v1/shifts/{}/cash-movements", shift.id());
    let asks = "more-than-in-drawer";
    for (key, amount, confirmed, code) in [
        ("1", 6001, false, asks),
        ("1", 6000, false, ""),
        ("1", 6000, false, ""),
        ("2", 1, false, asks),
        ("2", 1, true, ""),
    ] {
        let mut body = json!({ "kind": "taken_out", "amount": amount });
        if !confirmed {
            body["check_drawer"] = true.into();
        }
        assert_eq!(ann.send("POST", &path, key, body).await.code(), code, "{amount}");
    }
    assert_eq!(close(&ann, &shift, 0).await.body["expected"]["amount"], -1);
    let noted = "SELECT FROM audit_outbox WHERE after LIKE '%more_than_in_drawer%'";
    assert_eq!(books.office.region.app.db().await.unwrap().query(noted, &[]).await.unwrap().len(), 1);
}
