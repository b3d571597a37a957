//! Requests as programs for version 1 send them, and what that version stored for them.

use common::{ReservationId, UserId, clock};
use domain::{
    CommandRequest, Contact, Key, PlanRow, PlanSeat, Reserve, SeatSelection, SeatType, ShowCommand,
};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::runtime::commands::{digest, send_to_show};
use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::{Answer, wait_until};

async fn pay_cash(caller: &Caller<'_>, reservation: &str) -> Answer {
    let path = format!("/v1/reservations/{reservation}/payments");
    caller.send("POST", &path, &path, json!({ "method": "cash" })).await
}

async fn refund(caller: &Caller<'_>, payment: &str) -> Answer {
    let path = format!("/v1/payments/{payment}/refunds");
    caller.send("POST", &path, &path, json!({ "reason": "wrong show" })).await
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_sell_for_cash_without_naming_a_guest() {
    let office = BoxOffice::open_changed(|facts| facts.rules.max_seats_per_customer = Some(2)).await;
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    let employee = office.sign_in_from("203.0.113.9", "employee");
    let first = employee.reserve("1", &["A1", "A2"]).await;
    let paid = pay_cash(&employee, first.id()).await;
    assert_eq!((paid.status.as_u16(), &paid.body["status"]), (201, &json!("completed")), "{}", paid.body);

    let second = employee.reserve("2", &["A3"]).await;
    assert_eq!(
        second.body["customer_id"],
        json!(employee.account),
        "the sale does not use up their own limit"
    );
    let path = format!("/v1/reservations/{}", second.id());
    let changed = employee.send("PATCH", &path, "3", named(&["B1", "B2", "B3"])).await;
    assert_eq!(changed.body["waivers"][0]["rule"], "seat-limit", "{}", changed.body);
    assert_eq!(employee.send("POST", &format!("{path}/cancel"), "4", json!({})).await.status, 200);
    assert_eq!(refund(&employee, paid.id()).await.status, 201);

    let client = office.region.app.pool.get().await.unwrap();
    let select =
        "SELECT action FROM audit_outbox WHERE actor = $1 AND address = '203.0.113.9' ORDER BY action";
    let actions = async || {
        let rows = client.query(select, &[&employee.account.0]).await.unwrap();
        rows.iter().map(|row| row.get(0)).collect::<Vec<String>>()
    };
    wait_until("the audit lines", async || actions().await.len() == 4).await;
    assert_eq!(
        actions().await,
        ["payment.cash", "payment.refund", "reservation.cancel", "reservation.waive"]
    );
    stop.cancel();
    projector.await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn more_seats_than_the_limit_are_a_counter_sale_unless_staff_call_them_their_own() {
    let office = BoxOffice::open_changed(|facts| facts.rules.max_seats_per_customer = Some(2)).await;
    office.region.deliver_month_keys();
    let (employee, path) = (office.sign_in("employee"), format!("/v1/shows/{}/reservations", office.show));
    let mut body = named(&["A1", "A2", "A3"]);
    assert_eq!(office.sign_in("customer").send("POST", &path, "1", body.clone()).await.code(), "seat-limit");
    body["guest"] = json!(false);
    assert_eq!(employee.send("POST", &path, "1", body).await.code(), "seat-limit");

    let sold = employee.reserve("2", &["A1", "A2", "A3"]).await;
    assert_eq!((sold.status.as_u16(), &sold.body["customer_id"]), (201, &Value::Null), "{}", sold.body);
    let waiver = &sold.body["waivers"][0];
    assert_eq!((&waiver["rule"], &waiver["by"]), (&json!("seat-limit"), &json!(employee.account)));
    assert!(employee.reserve("2", &["A1", "A2", "A3"]).await.is_replayed());
    assert_eq!(pay_cash(&employee, sold.id()).await.body["status"], "completed");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_seller_exchanges_a_counter_sale_for_tickets_of_a_guest() {
    let office = BoxOffice::open().await;
    let employee = office.sign_in("employee");
    let sold = employee.reserve("1", &["A1"]).await;
    assert_eq!(pay_cash(&employee, sold.id()).await.status, 201);
    let path = format!("/v1/reservations/{}/exchange", sold.id());
    let exchanged = employee.send("POST", &path, "2", named(&["B1"])).await;
    let new = exchanged.body["reservation_id"].as_str().unwrap_or_else(|| panic!("{}", exchanged.body));
    let new = employee.get(&format!("/v1/reservations/{new}")).await;
    assert_eq!((new.status.as_u16(), &new.body["customer_id"]), (200, &Value::Null));
}

/// Reserves a seat under the key that a release stored for a request with an address, which it spelled `spelled`.
async fn stored(office: &BoxOffice, by: UserId, seat: &str, spelled: &str) -> String {
    let (app, show) = (&office.region.app, office.show);
    let starts_at = app.engine.leaders.get(show).await.unwrap().read(|show| show.plan.facts.starts_at);
    let id = ReservationId::new(show, clock::now(), rand::random());
    let (contact, _) = app.contacts.encrypt(Some(spelled), None, id, starts_at, None).await.unwrap();
    let body = format!(
        r#"{{"seats":[{{"seat":"{seat}","category":null}}],"best":null,"contact":{}}}"#,
        json!(contact.as_ref().map(Contact::digest))
    );
    let key = Key {
        id: digest(&[by.to_string().as_bytes(), seat.as_bytes()]),
        body: digest(&[format!("POST /v1/shows/{show}/reservations").as_bytes(), body.as_bytes()]),
    };
    let command = ShowCommand::Reserve(Reserve {
        id,
        reference: "K7QM2XPD".into(),
        customer: Some(by),
        contact,
        details: None,
        selection: SeatSelection::Seats(vec![(seat.into(), None)]),
        items: Vec::new(),
        origin: None,
        by_staff: false,
        or_for_guest: None,
    });
    let request = CommandRequest { command, by: Some(by), key: Some(key), trace: None, from: None };
    assert!(send_to_show(app, show, request).await.is_ok());
    id.to_string()
}

#[tokio::test(flavor = "multi_thread")]
async fn keys_of_both_releases_replay_with_an_international_domain() {
    let office = BoxOffice::open().await;
    office.region.deliver_month_keys();
    let (employee, customer) = (office.sign_in("employee"), office.sign_in("customer"));
    let path = format!("/v1/shows/{}/reservations", office.show);
    let body = |seat: &str, address: &str| json!({ "seats": [{ "seat": seat }], "contact_email": address });
    for (caller, seat, spelled) in [
        (&employee, "A1", "Ann@bücher.example"),
        (&employee, "A2", "Ann@xn--bcher-kva.example"),
        (&customer, "A3", "Ann@bücher.example"),
    ] {
        let id = stored(&office, caller.account, seat, spelled).await;
        let again = caller.send("POST", &path, seat, body(seat, " Ann@bücher.example")).await;
        assert_eq!((again.status.as_u16(), again.is_replayed()), (201, true), "{seat}: {}", again.body);
        assert_eq!(again.id(), id);
        let other = caller.send("POST", &path, seat, body(seat, "eve@bücher.example")).await;
        assert_eq!(other.code(), "idempotency-key-reused", "{seat}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_request_accepts_a_seat_without_its_hyphen_if_only_one_fits() {
    let office = BoxOffice::open_changed(|facts| {
        let seats = || (1..=11).map(|number| PlanSeat::new(number, SeatType::Standard)).collect();
        facts.rows =
            ["1", "11"].map(|row| PlanRow { separator: "-".into(), ..PlanRow::new(row, seats()) }).into();
        facts.rules.single_gap_rule = false;
    })
    .await;
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    assert_eq!(customer.reserve("1", &["111"]).await.code(), "unknown-seat", "1-11 or 11-1");
    assert_eq!(customer.reserve("2", &["11", "1-1"]).await.code(), "duplicate-seat");
    let held = customer.reserve("3", &["11"]).await;
    assert_eq!(held.body["seats"][0]["seat"], "1-1", "{}", held.body);
    let path = format!("/v1/reservations/{}", held.id());
    let changed = customer.send("PATCH", &path, "4", named(&["110", "112", "1111"])).await;
    let seats: Vec<&Value> = (0..3).map(|n| &changed.body["seats"][n]["seat"]).collect();
    assert_eq!(seats, ["1-10", "11-2", "11-11"]);
    assert_eq!(customer.pay("5", held.id(), "tok_ok").await.status, 201);

    let (reservation, blocks) =
        (|step: &str| format!("{path}/{step}"), format!("/v1/shows/{}/blocks", office.show));
    for (method, path, body) in [
        (
            "POST",
            reservation("moves"),
            json!({ "moves": [{ "from": "110", "to": "19" }], "reason": "broken" }),
        ),
        ("POST", reservation("cancel"), json!({ "seats": ["112"] })),
        ("POST", reservation("exchange"), json!({ "old_seats": ["19"], "seats": [{ "seat": "12" }] })),
        ("POST", blocks.clone(), json!({ "seats": ["13"], "reason": "broken" })),
    ] {
        let answer = employee.send(method, &path, &path, body).await;
        assert_eq!(answer.status, 200, "{path}: {}", answer.body);
    }
    let left = employee.send("DELETE", &blocks, "6", json!({ "seats": ["110"] })).await;
    assert_eq!(left.body["blocks"], json!([{ "seat": "1-3", "reason": "broken" }]));
}
