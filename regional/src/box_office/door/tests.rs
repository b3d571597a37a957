//! Check-in, in one region with a real Postgres.

use common::clock;
use domain::imports::{Barcode, OldSale, OldTicket};
use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;
use crate::testing::Answer;
use crate::testing::box_office::{BoxOffice, Caller};

/// The tokens of a reservation's tickets.
async fn tokens(customer: &Caller<'_>, reservation: &str) -> Vec<String> {
    let reservation = customer.get(reservation).await.body;
    let mut tokens = Vec::new();
    for ticket in reservation["tickets"].as_array().unwrap() {
        let ticket = customer.get(&format!("/v1/tickets/{}", ticket["id"].as_str().unwrap())).await;
        tokens.push(ticket.body["token"].as_str().unwrap().to_owned());
    }
    tokens
}

async fn scan(office: &BoxOffice, scanner: &Caller<'_>, ticket: &str, nonce: &str) -> Answer {
    let path = format!("/v1/shows/{}/check-ins", office.show);
    scanner.send("POST", &path, nonce, json!({ "ticket": ticket, "nonce": nonce })).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_ticket_admits_once() {
    let office = BoxOffice::open().await;
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let tokens = tokens(&customer, &customer.buy(&["A1", "A2"]).await).await;
    assert_eq!(scan(&office, &customer, &tokens[0], "1").await.code(), "forbidden");
    for replayed in [false, true] {
        let admitted = scan(&office, &scanner, &tokens[0], "1").await;
        assert_eq!((&admitted.body["result"], &admitted.body["seat"]), (&json!("admitted"), &json!("A1")));
        assert_eq!(admitted.is_replayed(), replayed, "a repeated nonce gets the same response");
    }
    let second = scan(&office, &scanner, &tokens[0], "2").await;
    assert_eq!((second.status.as_u16(), second.code()), (409, "already-admitted"));
    assert!(second.body["admitted_at"].is_string(), "{}", second.body);
    assert_eq!(second.body["admitted_where"]["hall_name"], "1");
    let other_ticket = scan(&office, &scanner, &tokens[1], "1").await;
    assert_eq!((other_ticket.status.as_u16(), other_ticket.code()), (409, "nonce-reused"));
    assert_eq!(scan(&office, &scanner, &tokens[1], "3").await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn canceled_and_forged_tickets_are_refused() {
    let office = BoxOffice::open().await;
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let reservation = customer.buy(&["A1"]).await;
    let token = tokens(&customer, &reservation).await.remove(0);
    for forged in ["", "a.b.c", &token[..token.len() - 4]] {
        let answer = scan(&office, &scanner, forged, "1").await;
        assert_eq!((answer.status.as_u16(), answer.code()), (422, "not-a-ticket"), "{forged}");
    }
    let other_show = engine::testing::show(&office.region.app.engine).await;
    let body = json!({ "ticket": token, "nonce": "1" });
    let wrong = scanner.send("POST", &format!("/v1/shows/{other_show}/check-ins"), "1", body).await;
    assert_eq!((wrong.code(), &wrong.body["show_id"]), ("wrong-show", &Value::from(office.show.to_string())));

    assert_eq!(customer.send("POST", &format!("{reservation}/cancel"), "2", json!({})).await.status, 200);
    let refused = scan(&office, &scanner, &token, "2").await;
    assert_eq!(refused.status, 409);
    assert!(["canceled", "refunded"].contains(&refused.code()), "{}", refused.body);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_scanner_may_add_what_is_not_part_of_the_ticket() {
    let office = BoxOffice::open().await;
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let token = tokens(&customer, &customer.buy(&["A1"]).await).await.remove(0);
    let (first, rest) = token.split_at(20);
    for (nonce, text) in [
        format!("{token}\r\n"),
        format!("\t {token}\u{a0}"),
        format!("\u{feff}{token}\u{200b}"),
        format!("\u{2}{token}\u{3}\u{1d}\0"),
        format!("{first}\r\n{rest}"),
        format!("]Q1{token}\r"),
    ]
    .iter()
    .enumerate()
    {
        let answer = scan(&office, &scanner, text, &nonce.to_string()).await;
        let expected = if nonce == 0 { "" } else { "already-admitted" };
        assert_eq!(answer.code(), expected, "{text:?}: {}", answer.body);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn visitors_leave_and_return_and_a_mistaken_scan_is_undone() {
    let office = BoxOffice::open_changed(|facts| facts.rules.re_entry = true).await;
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let reservation = customer.buy(&["A1"]).await;
    let token = tokens(&customer, &reservation).await.remove(0);
    let path = format!("/v1/shows/{}/check-ins", office.show);
    let send = async |nonce: &str, more: Value| {
        let mut body = json!({ "ticket": token, "nonce": nonce });
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        scanner.send("POST", &path, nonce, body).await
    };
    let undo = json!({ "purpose": "undo", "reason": "the next visitor's ticket" });
    for (nonce, more, result, outside) in [
        ("1", json!({}), "admitted", false),
        ("2", undo.clone(), "undone", false),
        ("3", json!({ "purpose": "entry", "at": "1970-01-01T00:00:00Z" }), "admitted", false),
        ("4", json!({ "purpose": "exit" }), "left", true),
    ] {
        for replayed in [false, true] {
            let answer = send(nonce, more.clone()).await;
            assert_eq!((&answer.body["result"], answer.is_replayed()), (&json!(result), replayed), "{more}");
        }
        assert_eq!(customer.get(&reservation).await.body["tickets"][0]["outside"], outside, "{more}");
    }
    let back = send("5", json!({})).await;
    assert_eq!((back.status.as_u16(), &back.body["admitted_at"]), (200, &back.body["recorded_at"]));
    assert!(back.body["admitted_at"].as_str().unwrap() > "2026", "{}", back.body);
    assert_eq!(send("6", json!({})).await.code(), "already-admitted");
    assert_eq!(send("5", undo).await.code(), "nonce-reused", "the nonce belongs to an entry");
    for (more, field) in [
        (json!({ "purpose": "undo" }), "reason"),
        (json!({ "purpose": "undo", "reason": " " }), "reason"),
        (json!({ "purpose": "exit", "reason": "cold" }), "reason"),
        (json!({ "purpose": "exit", "force": true }), "force"),
    ] {
        assert_eq!(send("7", more).await.fields(), [field]);
    }
}

/// The seats that have passed, or the code of the refusal.
async fn pass(scanner: &Caller<'_>, path: &str, scan: Value) -> String {
    let answer = scanner.send("POST", path, "", scan).await;
    let Some(tickets) = answer.body["tickets"].as_array() else { return answer.code().to_owned() };
    tickets.iter().map(|ticket| ticket["seat"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
}

/// Imports one order with one barcode, and returns its reservation.
async fn import(office: &BoxOffice, show: common::ShowId, barcode: &str, seats: &[&str]) -> String {
    let barcode = Barcode::new(barcode).unwrap();
    let ticket =
        |seat: &&str| OldTicket { barcode: barcode.clone(), seat: Some((*seat).into()), category: None };
    let (id, tickets) =
        (common::ReservationId::new(show, clock::now(), 1), seats.iter().map(ticket).collect());
    let sale = OldSale { id, reference: "OLD".into(), contact: None, details: None, tickets };
    let command = domain::ShowCommand::ImportTickets { sales: [sale].into(), chance: 1 };
    let request = domain::CommandRequest::new(command);
    office.region.app.engine.leaders.execute(show, request).await.unwrap();
    id.to_string()
}

#[tokio::test(flavor = "multi_thread")]
async fn forced_scans_of_one_barcode_at_once_use_different_tickets() {
    let (office, seats) = (BoxOffice::open().await, ["A1", "A2", "A3", "A4", "B1", "B2", "B3", "B4"]);
    import(&office, office.show, "CLASS", &seats).await;
    let (scanner, path) = (office.sign_in("employee"), format!("/v1/shows/{}/check-ins", office.show));
    let scan = |nonce| pass(&scanner, &path, json!({"ticket": "CLASS", "nonce": nonce, "force": true}));
    let mut used = futures::future::join_all(seats.map(scan)).await;
    used.sort();
    assert_eq!(used, seats);
}

#[tokio::test(flavor = "multi_thread")]
async fn one_code_admits_a_group_or_some_of_it() {
    let office = BoxOffice::open().await;
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let reservation = customer.buy(&["A1", "A2", "A3", "A4", "B1", "B2"]).await;
    let address = format!("{reservation}/group-code");
    let code = customer.get(&address).await.body["code"].take();
    assert_eq!(office.sign_in("customer").get(&address).await.status, 404);
    let unpaid = format!("/v1/reservations/{}/group-code", customer.reserve("h", &["B3", "B4"]).await.id());
    assert_eq!(customer.get(&unpaid).await.code(), "wrong-state");
    let cancel = format!("{reservation}/cancel");
    assert_eq!(customer.send("POST", &cancel, "c", json!({"seats": ["A1"]})).await.status, 200);
    assert_eq!(customer.get(&address).await.body["tickets"], 5);

    let list = format!("/v1/shows/{}/door-list?limit=4", office.show);
    assert_eq!(customer.get(&list).await.code(), "forbidden");
    let first = scanner.get(&list).await.body;
    let rest = scanner.get(&format!("{list}&cursor={}", first["next_cursor"].as_str().unwrap())).await.body;
    assert_eq!((&rest["items"][0]["seat"], &rest["next_cursor"]), (&json!("B1"), &Value::Null));
    let (b1, b2) = (&rest["items"][0]["id"], rest["items"][1]["id"].as_str().unwrap());
    let short =
        customer.get(&format!("/v1/tickets/{b2}")).await.body["code"].as_str().unwrap().to_lowercase();

    let path = format!("/v1/shows/{}/check-ins", office.show);
    for (scan, result) in [
        (json!({"nonce": "1"}), "invalid-request"),
        (json!({"nonce": "1", "ticket_ids": []}), "invalid-request"),
        (json!({"nonce": "1", "ticket": code, "count": 0}), "invalid-request"),
        (json!({"nonce": "1", "ticket": code, "all": true, "force": true}), "invalid-request"),
        (json!({"nonce": "1", "ticket": format!("]Q1{short}\r\n")}), "B2"),
        (json!({"nonce": "2", "ticket": code, "ticket_ids": [b1]}), "B1"),
        (json!({"nonce": "3", "ticket": code}), "A2"),
        (json!({"nonce": "4", "ticket": code, "all": true}), "A3 A4"),
        (json!({"nonce": "4", "ticket": code, "all": true}), "A3 A4"),
        (json!({"nonce": "5", "ticket": code, "all": true}), "already-admitted"),
        (json!({"nonce": "6", "ticket_ids": [b1, b2], "purpose": "undo", "reason": "not here"}), "B1 B2"),
        (json!({"nonce": "7", "ticket": code, "count": 3}), "B1 B2"),
    ] {
        assert_eq!(pass(&scanner, &path, scan.clone()).await, result, "{scan}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_door_of_a_cinema_admits_its_shows_that_start_soon() {
    let soon = clock::now() + SignedDuration::from_mins(50);
    let books = Books::of(BoxOffice::open_changed(|facts| facts.starts_at = soon).await).await;
    let (office, cinema) = (&books.office, books.cinema);
    let (customer, scanner) = (office.sign_in("customer"), office.sign_in("employee"));
    let other = async |cinema, starts_at, barcode| {
        let place = |facts: &mut domain::Created| (facts.cinema, facts.starts_at) = (cinema, starts_at);
        let show = engine::testing::show_with(&office.region.app.engine, place).await;
        let id = import(office, show, barcode, &["B1", "B2"]).await;
        books.show_projected(show).await;
        (scanner.get(&format!("/v1/reservations/{id}/group-code")).await.body["code"].take(), json!(id))
    };
    let (_, next_door) = other(cinema, soon, "47\"11").await;
    let (early, later) = other(cinema, soon + SignedDuration::from_hours(1), "4712").await;
    let (foreign, _) = other(common::CinemaId::new(office.region.app.region()), soon, "4713").await;
    let reservation = customer.buy(&["A1"]).await;
    let token = json!(tokens(&customer, &reservation).await[0]);
    books.projected().await;

    let [path, lookup] = ["check-ins", "ticket-lookup"].map(|call| format!("/v1/cinemas/{cinema}/{call}"));
    for (nonce, ticket, booking, result) in [
        ("1", &token, &json!(reservation.rsplit('/').next()), "A1"),
        ("2", &json!("47\"-11"), &next_door, "B1 B2"),
        ("3", &json!("47\"11"), &next_door, "already-admitted"),
        ("4", &early, &later, "wrong-show"),
        ("5", &json!("004712"), &later, "wrong-show"),
        ("6", &foreign, &Value::Null, "wrong-show"),
        ("7", &json!("4713"), &Value::Null, "not-a-ticket"),
        ("8", &json!("B1"), &Value::Null, "not-a-ticket"),
    ] {
        let found = scanner.send("POST", &lookup, "", json!({"ticket": ticket})).await;
        assert_eq!(
            (found.status.as_u16(), &found.body["items"][0]["reservation_id"]),
            (200, booking),
            "{nonce}"
        );
        let scan = json!({"ticket": ticket, "nonce": nonce, "all": true});
        assert_eq!(pass(&scanner, &path, scan).await, result, "{nonce}");
    }
    for (ticket, result) in [(early, "B1"), (foreign, "wrong-show")] {
        assert_eq!(
            pass(&scanner, &path, json!({"ticket": ticket, "nonce": "f", "force": true})).await,
            result
        );
    }
}
