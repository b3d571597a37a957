//! Attacks on the rules of selling that once worked, each performed through the region's API.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::wait_until;

fn text<'a>(body: &'a Value, pointer: &str) -> &'a str {
    body.pointer(pointer).and_then(Value::as_str).unwrap_or_else(|| panic!("no {pointer} in {body}"))
}

/// An employee buys a ticket by card, enters, and takes the money back; or states that a colleague got cash.
#[tokio::test(flavor = "multi_thread")]
async fn an_employee_cannot_obtain_free_admission() {
    let office = BoxOffice::open().await;
    let (employee, colleague) = (office.sign_in("employee"), office.sign_in("employee"));
    let path = employee.buy(&["A1"]).await;
    let bought = employee.get(&path).await.body;
    let ticket = employee.get(&format!("/v1/tickets/{}", text(&bought, "/tickets/0/id"))).await.body;
    let scans = format!("/v1/shows/{}/check-ins", office.show);
    let scan = json!({ "ticket": ticket["token"], "nonce": "1" });
    assert_eq!(colleague.send("POST", &scans, "1", scan).await.status, 200);

    let cancel = employee.send("POST", &format!("{path}/cancel"), "2", json!({})).await;
    assert_eq!((cancel.status.as_u16(), cancel.code()), (409, "wrong-state"), "{}", cancel.body);
    let undo = json!({ "ticket": ticket["token"], "nonce": "2", "purpose": "undo", "reason": "mistake" });
    let refunds = format!("/v1/payments/{}/refunds", text(&bought, "/payments/0"));
    let own = json!({ "seats": [{ "seat": "A2" }], "guest": false });
    let held = employee.send("POST", &format!("/v1/shows/{}/reservations", office.show), "3", own).await;
    let payments = format!("/v1/reservations/{}/payments", held.id());
    let cash = json!({ "method": "cash" });
    for (path, body) in
        [(&scans, undo), (&refunds, json!({ "reason": "bad film" })), (&payments, cash.clone())]
    {
        let refused = employee.send("POST", path, path, body).await;
        assert_eq!((refused.status.as_u16(), refused.code()), (403, "forbidden"), "{path}");
    }
    assert_eq!(office.provider.totals(), (1000, 0));
    assert_eq!(colleague.send("POST", &payments, "4", cash).await.body["status"], "completed");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_audit_log_has_what_staff_do_to_orders_and_money() {
    let office = BoxOffice::open().await;
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    let (customer, employee) = (office.sign_in("customer"), office.sign_in_from("203.0.113.9", "employee"));
    let held = customer.reserve("1", &["A1"]).await;
    let path = format!("/v1/reservations/{}", held.id());
    assert_eq!(customer.send("PATCH", &path, "2", named(&["A3"])).await.status, 200);
    assert_eq!(employee.send("PATCH", &path, "3", named(&["A2"])).await.status, 200);
    let paid = employee.send("POST", &format!("{path}/payments"), "4", json!({ "method": "cash" })).await;
    assert_eq!(paid.status, 201, "{}", paid.body);
    assert_eq!(employee.send("POST", &format!("{path}/cancel"), "5", json!({})).await.status, 200);
    // The customer's own cancellation of another order is not audited.
    let own = customer.reserve("6", &["B1"]).await;
    let own = format!("/v1/reservations/{}/cancel", own.id());
    assert_eq!(customer.send("POST", &own, "7", json!({})).await.status, 200);

    let client = office.region.app.pool.get().await.unwrap();
    let select =
        "SELECT action FROM audit_outbox WHERE actor = $1 AND address = '203.0.113.9' ORDER BY action";
    let actions = async || {
        let rows = client.query(select, &[&employee.account.0]).await.unwrap();
        rows.iter().map(|row| row.get(0)).collect::<Vec<String>>()
    };
    wait_until("the audit lines", async || actions().await.len() == 3).await;
    assert_eq!(actions().await, ["payment.cash", "reservation.cancel", "reservation.change"]);
    let all = client.query_one("SELECT count(*) FROM audit_outbox", &[]).await.unwrap();
    assert_eq!(all.get::<_, i64>(0), 3);
    stop.cancel();
    projector.await.unwrap();
}

/// Each turn has a new account and another address of the same IPv6 network.
#[tokio::test(flavor = "multi_thread")]
async fn accounts_at_one_address_cannot_hold_the_same_seats_by_turns() {
    let office = BoxOffice::open_changed(|facts| facts.rules.hold_secs = 1).await;
    let deadline = Instant::now() + Duration::from_secs(20);
    let mut turns = 0;
    let refused = loop {
        assert!(Instant::now() < deadline, "the seats are never free: {turns} turns");
        let address = format!("2001:db8:1:2::{turns:x}");
        let answer = office.sign_in_from(&address, "customer").reserve("1", &["A1", "A2"]).await;
        match answer.code() {
            "" => turns += 1,
            "seats-unavailable" => tokio::time::sleep(Duration::from_millis(10)).await,
            _ => break answer,
        }
    };
    assert_eq!((refused.status.as_u16(), refused.code()), (409, "hold-limit"), "{}", refused.body);
    assert_eq!((turns, &refused.body["seats"]), (2, &json!(["A1", "A2"])));
    assert!(refused.body["until"].is_string());
    // Neighbours behind the same address can buy other seats, and everyone else these.
    let neighbour = office.sign_in_from("2001:db8:1:2::ffff", "customer");
    assert_eq!(neighbour.reserve("1", &["A3"]).await.status, 201);
    assert_eq!(office.sign_in_from("203.0.113.9", "customer").reserve("1", &["A1", "A2"]).await.status, 201);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_address_of_another_person_reveals_nothing_and_blocks_no_purchase() {
    let office = BoxOffice::open_changed(|facts| facts.rules.max_seats_per_customer = Some(2)).await;
    office.region.deliver_month_keys();
    let [ada, eve] = [(); 2].map(|()| office.sign_in("customer"));
    assert_eq!(ada.reserve("1", &["A1"]).await.status, 201);
    let path = format!("/v1/shows/{}/reservations", office.show);
    for (seat, guest) in [("A3", Value::Null), ("A4", json!(false))] {
        let mut body = named(&[seat]);
        (body["contact_email"], body["guest"]) = (json!("ada@example.org"), guest);
        let own = eve.send("POST", &path, seat, body).await;
        assert_eq!((own.status.as_u16(), &own.body["contact_email"]), (201, &Value::Null));
        assert_eq!(own.body["customer_id"], json!(eve.account));
    }
    assert_eq!(eve.reserve_for_guest("B1", Some("ada@example.org")).await.code(), "forbidden");
    // A partner's shop accepts any address.
    let shop = office.sign_in("partner");
    for seat in ["B1", "B2", "B3"] {
        let held = shop.reserve_for_guest(seat, Some("Ada@example.org")).await;
        assert_eq!((held.status.as_u16(), &held.body["contact_email"]), (201, &json!("Ada@example.org")));
    }
    assert_eq!(ada.reserve("2", &["A2"]).await.status, 201, "her limit is unaffected");
}

/// The statuses of reading, changing, canceling and paying for a reservation.
async fn attempts(caller: &Caller<'_>, reservation: &str) -> [u16; 5] {
    let path = format!("/v1/reservations/{reservation}");
    let send = async |method: &str, path: &str, body: Value| {
        caller.send(method, path, &body.to_string(), body.clone()).await.status.as_u16()
    };
    [
        caller.get(&path).await.status.as_u16(),
        send("PATCH", &path, named(&["B4"])).await,
        send("POST", &format!("{path}/payments"), json!({ "method": "cash" })).await,
        send("POST", &format!("{path}/payments"), json!({ "method": "card", "token": "tok_ok" })).await,
        send("POST", &format!("{path}/cancel"), json!({})).await,
    ]
}

#[tokio::test(flavor = "multi_thread")]
async fn a_partner_has_access_to_its_own_sales_only() {
    let office = BoxOffice::open().await;
    office.region.deliver_month_keys();
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    let [shop, other_shop] = [(); 2].map(|()| office.sign_in("partner"));
    // It may also take cash.
    let kiosk = office.sign_in("kiosk");
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let sold = shop.reserve_for_guest("A1", Some("ann@example.org")).await;
    assert_eq!((sold.status.as_u16(), &sold.body["customer_id"]), (201, &Value::Null), "{}", sold.body);
    let of_others = [
        customer.reserve("1", &["A2"]).await,
        employee.reserve_for_guest("A3", None).await,
        other_shop.reserve_for_guest("A4", None).await,
    ];
    for other in of_others {
        assert_eq!(attempts(&shop, other.id()).await, [404; 5]);
        assert_eq!(attempts(&kiosk, other.id()).await, [404; 5]);
    }
    let all = format!("/v1/shows/{}/reservations", office.show);
    assert_eq!(shop.get(&all).await.code(), "forbidden");

    let path = format!("/v1/reservations/{}", sold.id());
    let cash = shop.send("POST", &format!("{path}/payments"), "1", json!({ "method": "cash" })).await;
    assert_eq!((cash.status.as_u16(), cash.code()), (403, "forbidden"));
    assert_eq!(shop.pay("2", sold.id(), "tok_ok").await.body["status"], "completed");
    let paid = shop.get(&path).await.body;
    assert_eq!(shop.get(&format!("/v1/tickets/{}", text(&paid, "/tickets/0/id"))).await.status, 200);
    for (list, expected) in [("/v1/reservations", sold.id()), ("/v1/payments", text(&paid, "/payments/0"))] {
        assert_eq!(shop.get(list).await.column("id"), [expected], "{list}");
        assert_eq!(kiosk.get(list).await.column("id"), Vec::<&str>::new(), "{list}");
    }
    assert_eq!(shop.send("POST", &format!("{path}/cancel"), "3", json!({})).await.status, 200);
    assert_eq!(office.provider.totals(), (1000, 1000));

    let own = kiosk.reserve_for_guest("B1", None).await;
    assert_eq!(
        attempts(&kiosk, own.id()).await,
        [200, 200, 201, 409, 200],
        "read, change, cash, paid, cancel"
    );
    assert_eq!(kiosk.reserve("1", &["B2"]).await.code(), "forbidden", "it sells to guests only");
    stop.cancel();
    projector.await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_manager_cannot_stop_the_audit_of_a_show_with_a_time_that_postgres_rejects() {
    let office = BoxOffice::open().await;
    let (path, body) =
        (format!("/v1/shows/{}", office.show), json!({ "on_sale_at": "-009000-01-01T00:00:00Z" }));
    assert_eq!(office.sign_in("manager").send("PATCH", &path, "1", body).await.fields(), ["on_sale_at"]);
}
