//! Audit lines of table changes made through HTTP, of a show's journal, and of commands to the registry; and their
//! delivery to `global` despite failures.

use std::collections::BTreeSet;

use common::UserId;
use common::proto::audit::Line as SentLine;
use domain::testing::{Stage, facts};
use domain::{
    Cancel, ChangeShow, CheckIn, Command, CommandRequest, Contact, Decision, MoveSeats, NewRefund, Reserve,
    SalesCommand, SeatSelection, ShowCommand,
};
use engine::leaders::{CommandResult, LeaderError};
use engine::testing::{database, owned_by, show};
use raft::client::{Refused, RegistryError};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::*;
use crate::outputs::projection::tests::messages::messages_of;
use crate::runtime::app::App;
use crate::testing::{FakeGlobal, TestRegion, process, wait_until};

/// The lines in the outbox, in order: action, target, before, after, address.
async fn waiting(app: &App) -> Vec<(String, String, Value, Value, String)> {
    let select = "SELECT action, target, before, after, address FROM audit_outbox ORDER BY id";
    let rows = app.pool.get().await.unwrap().query(select, &[]).await.unwrap();
    let json = |text: Option<&str>| text.map_or(Value::Null, |text| serde_json::from_str(text).unwrap());
    let read =
        |row: &tokio_postgres::Row| (row.get(0), row.get(1), json(row.get(2)), json(row.get(3)), row.get(4));
    rows.iter().map(read).collect()
}

/// Sends a request as a manager of `eu`, with a client address.
async fn write(test: &TestRegion, method: &str, path: &str, body: Value) -> Value {
    let token = format!("Bearer {}", test.manager("eu"));
    let headers = [("authorization", token.as_str()), ("x-real-ip", "203.0.113.9"), ("if-match", "*")];
    let answer = test.send(method, path, &headers, Some(body)).await;
    json!({ "status": answer.status.as_u16(), "id": answer.body["id"] })
}

#[tokio::test]
async fn exactly_the_changes_of_cinemas_and_halls_are_audited() {
    let test = TestRegion::start(None).await;
    let cinema = json!({"name": "Rex", "address": "Main Street 1", "latitude": 48.0, "longitude": 2.0,
        "time_zone": "Europe/Paris", "currency": "EUR"});
    let made = write(&test, "POST", "/v1/cinemas", cinema.clone()).await;
    let cinema_id = made["id"].as_str().unwrap().to_owned();
    let path = format!("/v1/cinemas/{cinema_id}");
    let hall =
        write(&test, "POST", &format!("{path}/halls"), json!({"name": "1", "grid": {"rows": 2, "seats": 3}}))
            .await;
    let hall_id = hall["id"].as_str().unwrap().to_owned();
    let layout = format!("/v1/halls/{hall_id}/layout");
    let missing = format!("/v1/cinemas/{}", common::CinemaId::new(test.app.region()));

    let facts = |name: &str, version: i64| {
        let mut facts = cinema.clone();
        (facts["name"], facts["version"]) = (json!(name), json!(version));
        facts["company_id"] = json!(common::CompanyId::FIRST);
        facts
    };
    let seats = |version: i64, seats: i64| json!({"version": version, "rows": 2, "seats": seats});
    // Method, path and body of each request, the status of its response, and the audit line that it causes.
    let table = [
        (
            "PATCH",
            path.clone(),
            json!({"name": "Le Rex"}),
            200,
            Some(("cinema.update", &cinema_id, facts("Rex", 1), facts("Le Rex", 2))),
        ),
        ("PATCH", path.clone(), json!({"name": "Le Rex"}), 200, None),
        ("PATCH", path.clone(), json!({"latitude": 91}), 422, None),
        ("PATCH", missing.clone(), json!({"name": "x"}), 404, None),
        (
            "POST",
            format!("{missing}/halls"),
            json!({"name": "1", "grid": {"rows": 2, "seats": 3}}),
            404,
            None,
        ),
        (
            "PUT",
            layout.clone(),
            json!({"grid": {"rows": 2, "seats": 4}}),
            200,
            Some(("hall.layout", &hall_id, seats(1, 6), seats(2, 8))),
        ),
        ("PUT", layout.clone(), json!({"grid": {"rows": 2, "seats": 4}}), 200, None),
        ("PUT", layout, json!({"grid": {"rows": 0, "seats": 4}}), 422, None),
        ("POST", "/v1/cinemas".into(), json!({"name": ""}), 422, None),
    ];
    let mut lines = vec![
        ("cinema.create", &cinema_id, Value::Null, facts("Rex", 1)),
        (
            "hall.create",
            &hall_id,
            Value::Null,
            json!({"cinema_id": cinema_id, "name": "1", "layout": seats(1, 6)}),
        ),
    ];
    for (method, path, body, status, line) in table {
        let answer = write(&test, method, &path, body.clone()).await;
        assert_eq!(answer["status"], status, "{method} {path} {body}");
        lines.extend(line);
    }
    let expected: Vec<_> = lines
        .into_iter()
        .map(|(action, target, before, after)| {
            (action.into(), target.clone(), before, after, "203.0.113.9".into())
        })
        .collect();
    assert_eq!(waiting(&test.app).await, expected);
}

#[tokio::test]
async fn global_receives_each_line_once_despite_failures() {
    let global = FakeGlobal::start().await;
    let test = TestRegion::start(Some(&global)).await;
    let stop = CancellationToken::new();
    global.audit().away = true;
    let running = tokio::spawn(run(test.app.clone(), stop.clone()));
    let cinema = |name: &str| {
        json!({"name": name, "address": "1", "latitude": 48.0, "longitude": 2.0, "time_zone": "Europe/Paris",
            "currency": "EUR"})
    };
    let mut wanted = BTreeSet::new();
    for name in ["a", "b", "c"] {
        let made = write(&test, "POST", "/v1/cinemas", cinema(name)).await;
        wanted.insert(made["id"].as_str().unwrap().to_owned());
    }
    // The process stops. The next one sends what is in the outbox.
    stop.cancel();
    running.await.unwrap();
    assert!(global.audit().received.is_empty());
    assert_eq!(waiting(&test.app).await.len(), 3);
    global.audit().away = false;
    global.audit().lose_next_response = true;
    global.audit().refuses = "x".into();
    let odd = Line::new(test.app.region(), None, String::new(), "x", "y".into());
    put(&test.app.pool.get().await.unwrap(), &[odd]).await.unwrap();
    let stop = CancellationToken::new();
    let running = tokio::spawn(run(test.app.clone(), stop.clone()));
    wait_until("the outbox contains only the refused line", async || {
        let left = waiting(&test.app).await;
        left.len() == 1 && left[0].0 == "x"
    })
    .await;
    stop.cancel();
    running.await.unwrap();
    let audit_lines: Vec<SentLine> = global.audit().received.clone();
    assert_eq!(audit_lines.len(), 6, "the response was lost, so all were sent twice");
    let ids: BTreeSet<&str> = audit_lines.iter().map(|line| line.id.as_str()).collect();
    let targets: BTreeSet<String> = audit_lines.iter().map(|line| line.target.clone()).collect();
    assert_eq!((ids.len(), targets), (3, wanted), "the repeated lines have the same ids");
    assert!(
        audit_lines.iter().all(|line| line.actor.starts_with("usr_")
            && line.address == "203.0.113.9"
            && line.region == "eu")
    );
    assert!(
        audit_lines.iter().all(|line| line.cinema_id == line.target && line.company_id.starts_with("cmp_"))
    );
    assert_eq!(test.app.metrics.audit.refused.get(), 1);
}

#[tokio::test]
async fn an_operator_order_is_audited_with_its_outcome_unless_it_is_refused() {
    let test = TestRegion::start(None).await;
    let app = &test.app;
    let line =
        |action| Line::new(app.region(), Some(UserId::new()), "203.0.113.9".into(), action, "eu".into());
    let refused = RegistryError::Refused(Refused { code: "last-region".into(), reason: "no".into() });
    let results = [
        ("region.drain", Ok(7)),
        ("region.undrain", Err(refused)),
        ("region.restored", Err(RegistryError::Unavailable("gone".into()))),
    ];
    for (action, result) in results {
        let order = RegistryCommandRecord::begin(app, line(action)).await.unwrap();
        order.record_outcome(app, &result, |n| json!({ "n": n })).await;
    }
    // A process that crashes before it receives the outcome.
    drop(RegistryCommandRecord::begin(app, line("show.move")).await.unwrap());
    let audit_lines: Vec<_> =
        waiting(app).await.into_iter().map(|(action, _, _, after, _)| (action, after)).collect();
    let unknown = json!({ "outcome": "unknown" });
    let expected =
        [("region.drain", json!({"n": 7})), ("region.restored", unknown.clone()), ("show.move", unknown)];
    assert_eq!(audit_lines, expected.map(|(action, after)| (action.to_owned(), after)));
    // Lines of unknown outcome are not due yet.
    let client = app.pool.get().await.unwrap();
    assert_eq!(outbox::due(&client, 10).await.unwrap().len(), 1);
    client.execute("UPDATE audit_outbox SET due_at = due_at - interval '1 minute'", &[]).await.unwrap();
    assert_eq!(outbox::due(&client, 10).await.unwrap().len(), 3);
}

fn audit_lines(stage: &Stage) -> Vec<Line> {
    messages_of(&stage.journal, false).into_iter().flat_map(|entry| entry.audit_lines).collect()
}

/// A command from a member of staff, with the address.
fn by_staff(staff: UserId, command: impl Into<Command>) -> CommandRequest {
    CommandRequest {
        command: command.into(),
        by: Some(staff),
        key: None,
        trace: None,
        from: Some("203.0.113.9".into()),
    }
}

#[test]
fn staff_actions_on_a_show_are_audited_and_customer_actions_are_not() {
    let (staff, customer) = (UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (first, payment) = stage.buy(customer, &["A3", "A4"]);
    let (second, _) = stage.buy(customer, &["B1"]);
    stage.cancel(second, None, false).unwrap();
    let lapses = stage.reserve(customer, &["B2"]).unwrap();
    let ticket = stage.ticket(first);
    let id = stage.state.plan.facts.show;
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    let later = stage.state.starts_at + jiff::SignedDuration::from_hours(1);
    let was = stage.state.starts_at;
    let waived = common::ReservationId::new(id, stage.now, 1);
    let [refund, second_refund] = [2, 3].map(|chance| common::RefundId::new(id, stage.now, chance));
    let reserve = Reserve {
        id: waived,
        reference: "REF".into(),
        customer: None,
        contact: Some(Contact::new([1; 6], b"somebody@example.org")),
        details: None,
        selection: SeatSelection::Best { count: 3, kind: Some(domain::SeatType::Premium), category: None },
        origin: None,
        by_staff: true,
        items: Vec::new(),
        or_for_guest: None,
    };
    // A show with a rule to waive: a customer may have one seat at most.
    let strict = domain::testing::facts_with(|rules| rules.max_seats_per_customer = Some(1));
    let mut strict = Stage::of(domain::Created { show: id, ..strict });
    let mut cheaper = facts().prices;
    cheaper[0].amount = 900;

    let table: Vec<(Command, &str, String, Value, Value)> = vec![
        (
            ShowCommand::Block { seats: names(&["B3", "B4"]), reason: "bro\0ken".into() }.into(),
            "show.block",
            id.to_string(),
            json!({"status": "free"}),
            json!({"seats": ["B3", "B4"], "status": "blocked", "reason": "bro ken"}),
        ),
        (
            ShowCommand::Unblock { seats: names(&["B4"]) }.into(),
            "show.unblock",
            id.to_string(),
            json!({"status": "blocked"}),
            json!({"seats": ["B4"], "status": "free"}),
        ),
        (
            ShowCommand::ChangeShow(ChangeShow { starts_at: Some(later), ..ChangeShow::default() }).into(),
            "show.reschedule",
            id.to_string(),
            json!({"starts_at": was}),
            json!({"starts_at": later}),
        ),
        (
            ShowCommand::ChangeShow(ChangeShow { on_sale_at: Some(None), ..ChangeShow::default() }).into(),
            "show.on_sale",
            id.to_string(),
            json!({"on_sale_at": stage.state.on_sale_at}),
            json!({"on_sale_at": null}),
        ),
        (
            ShowCommand::CheckIn(CheckIn { ticket, nonce: "1".into(), at: None, force: true }).into(),
            "ticket.force_check_in",
            ticket.to_string(),
            Value::Null,
            json!({"admitted_at": stage.now}),
        ),
        (
            SalesCommand::Refund(NewRefund {
                id: refund,
                payment,
                amount: Some(500),
                reason: "Mr. Smith was ill".into(),
                lines: domain::NamedLines::default(),
            })
            .into(),
            "payment.refund",
            payment.to_string(),
            json!({"refunded": {"amount": 0, "currency": "EUR"}}),
            json!({"refund_id": refund, "amount": {"amount": 500, "currency": "EUR"}, "frees_seats": false}),
        ),
        (
            SalesCommand::Refund(NewRefund {
                id: second_refund,
                payment,
                amount: Some(1),
                reason: "more".into(),
                lines: domain::NamedLines::default(),
            })
            .into(),
            "payment.refund",
            payment.to_string(),
            json!({"refunded": {"amount": 500, "currency": "EUR"}}),
            json!({"refund_id": second_refund, "amount": {"amount": 1, "currency": "EUR"}, "frees_seats": false}),
        ),
        (
            ShowCommand::Cancel(Cancel { reservation: lapses, seats: None, by_staff: true, refund }).into(),
            "reservation.cancel",
            lapses.to_string(),
            json!({"status": "reserved", "seats": ["B2"]}),
            json!({"seats_given_up": ["B2"], "refund": null}),
        ),
        (
            ShowCommand::MoveSeats(MoveSeats {
                reservation: first,
                moves: vec![("A4".into(), "B4".into())],
                reason: "broken".into(),
                blocks_old: false,
                by_staff: true,
                chance: 9,
            })
            .into(),
            "reservation.move",
            first.to_string(),
            json!({"seats": ["A4"]}),
            json!({"seats": ["B4"], "reason": "broken"}),
        ),
        (
            ShowCommand::RequestConfirmation {
                reservation: first,
                contact: Some(Contact::new([1; 6], b"x")),
            }
            .into(),
            "reservation.confirm",
            first.to_string(),
            Value::Null,
            json!({"address_corrected": true}),
        ),
        (
            ShowCommand::ChangeShow(ChangeShow { prices: Some(cheaper.clone()), ..ChangeShow::default() })
                .into(),
            "show.prices",
            id.to_string(),
            json!({"prices": facts().prices}),
            json!({"prices": cheaper}),
        ),
        (
            ShowCommand::ChangeShow(ChangeShow {
                max_seats_per_customer: Some(None),
                ..ChangeShow::default()
            })
            .into(),
            "show.seat_limit",
            id.to_string(),
            json!({"max_seats_per_customer": 6}),
            json!({"max_seats_per_customer": null}),
        ),
        (
            ShowCommand::CancelShow { reason: "flood".into() }.into(),
            "show.cancel",
            id.to_string(),
            json!({"status": "scheduled"}),
            json!({"status": "canceled", "reason": "flood"}),
        ),
    ];
    let mut expected = Vec::new();
    for (command, action, target, before, after) in table {
        let decision = stage.submit(by_staff(staff, command.clone()));
        assert!(matches!(decision, Decision::Do(_)), "{command:?}: {decision:?}");
        expected.push((action, target, before, after));
    }
    // The system cancels the remaining reservations, because the show was canceled.
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 77 });
    let decision = strict.submit(by_staff(staff, ShowCommand::Reserve(reserve)));
    assert!(matches!(decision, Decision::Do(_)), "{decision:?}");

    let lines = audit_lines(&stage);
    let seen: Vec<_> =
        lines.iter().map(|l| (l.action, l.target.clone(), json!(l.before), json!(l.after))).collect();
    assert_eq!(seen, expected);
    assert!(lines.iter().all(|line| line.actor == Some(staff) && line.at == stage.now));
    let text = format!("{lines:?}");
    assert!(!text.contains("Smith"), "{text}");
    let ids: BTreeSet<_> = lines.iter().map(|line| line.id.0).collect();
    assert_eq!(ids.len(), lines.len());
    assert_eq!(audit_lines(&stage), lines, "every reader of the journal derives the same lines and ids");

    let waived_lines = audit_lines(&strict);
    assert_eq!(waived_lines.len(), 1, "{waived_lines:?}");
    assert_eq!((waived_lines[0].action, &waived_lines[0].target), ("reservation.waive", &waived.to_string()));
    assert_eq!(waived_lines[0].after.as_ref().unwrap()["waived"], json!(["seat-limit"]));
    assert!(!format!("{waived_lines:?}").contains("example.org"));
}

#[test]
fn a_move_is_audited_unless_the_customer_made_it() {
    let (customer, other) = (UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (reservation, _) = stage.buy(customer, &["B1"]);
    for (by, from, to) in [(customer, "B1", "B2"), (other, "B2", "B3")] {
        let (moves, reason, chance) = (vec![(from.to_owned(), to.to_owned())], String::new(), stage.chance());
        let command = ShowCommand::MoveSeats(MoveSeats {
            reservation,
            moves,
            reason,
            blocks_old: false,
            by_staff: false,
            chance,
        });
        let decision = stage.submit(CommandRequest { by: Some(by), ..CommandRequest::new(command.into()) });
        assert!(matches!(decision, Decision::Do(_)), "{decision:?}");
    }
    let actors: Vec<_> = audit_lines(&stage).into_iter().map(|line| line.actor).collect();
    assert_eq!(actors, [Some(other)]);
}

#[test]
fn a_cancellation_by_staff_is_audited_with_the_state_at_that_time() {
    let (staff, customer) = (UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (paid, payment) = stage.buy(customer, &["A3", "A4"]);
    let id = stage.state.plan.facts.show;
    for (seat, chance) in [("A4", 1), ("A3", 2)] {
        let refund = common::RefundId::new(id, stage.now, chance);
        let seats = Some(vec![seat.to_owned()]);
        let decision = stage.submit(by_staff(
            staff,
            ShowCommand::Cancel(Cancel { reservation: paid, seats, by_staff: true, refund }),
        ));
        assert!(matches!(decision, Decision::Do(_)), "{decision:?}");
    }
    let lines: Vec<Line> = audit_lines(&stage);
    let before: Vec<Value> = lines.iter().map(|line| json!(line.before)).collect();
    assert_eq!(
        before,
        [json!({"status": "paid", "seats": ["A3", "A4"]}), json!({"status": "paid", "seats": ["A3"]})]
    );
    let refund = &lines[0].after.as_ref().unwrap()["refund"];
    assert_eq!(refund["payment_id"], json!(payment));
}

#[test]
fn a_refund_for_lines_and_a_cancellation_of_items_are_audited_with_their_lines() {
    let mut stage =
        Stage::of(domain::Created { terms: domain::testing::terms().stored(), ..domain::testing::facts() });
    let reservation = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.order_items(reservation, &[("cola", 1)]).unwrap();
    let payment = stage.start_payment(reservation, domain::Method::Card).unwrap();
    stage.settle(payment, domain::Outcome::Completed);
    let named = domain::NamedLines { seats: vec!["A3".into()], items: Vec::new() };
    let refund = NewRefund { id: stage.refund_id(), payment, amount: None, reason: "x".into(), lines: named };
    let items = vec![domain::OrderedItem { code: "cola".into(), quantity: 1 }];
    let cancel = domain::CancelItems { reservation, items, refund: stage.refund_id() };
    for command in [SalesCommand::Refund(refund), SalesCommand::CancelItems(cancel)] {
        stage.submit(by_staff(UserId::new(), command));
    }
    let lines = audit_lines(&stage).into_iter();
    let found: Value = lines.map(|line| json!([line.action, line.after.unwrap()["lines"]])).collect();
    let euro = |amount: i64| json!({"amount": amount, "currency": "EUR"});
    let seat =
        json!([{"seat": "A3", "amount": euro(1_000)}, {"fee": "booking", "seat": "A3", "amount": euro(50)}]);
    let cola = json!([{"item": "cola", "amount": euro(390)}]);
    assert_eq!(found, json!([["payment.refund", seat], ["reservation.cancel_items", cola]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn audit_lines_are_written_with_the_read_models_and_survive_their_loss() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let id = show(&app.engine).await;
    let stop = CancellationToken::new();
    let projector = tokio::spawn(crate::outputs::projection::Projector::of(&app).run(stop.clone()));
    let staff = UserId::new();
    let block = |seat: &str| ShowCommand::Block { seats: vec![seat.into()], reason: "broken".into() };
    let done = |answer: Result<(_, CommandResult), LeaderError>| {
        assert!(matches!(answer.unwrap().1, CommandResult::Done { .. }))
    };
    done(app.engine.leaders.dispatch(id.into(), by_staff(staff, block("A3"))).await);
    let taken = app
        .engine
        .leaders
        .dispatch(id.into(), engine::testing::reserve_seat(id, "A4", None).map(Into::into))
        .await;
    done(taken);
    // Refused, because the seat is held.
    let refused = app.engine.leaders.dispatch(id.into(), by_staff(staff, block("A4"))).await.unwrap().1;
    assert!(matches!(refused, CommandResult::Refused { .. }), "{refused:?}");
    wait_until("the first line", async || waiting(&app).await.len() == 1).await;
    assert_eq!(waiting(&app).await[0].4, "203.0.113.9");

    // The process stops before it folds the next entry. A process that never led the show reads that entry from the
    // journal.
    stop.cancel();
    projector.await.unwrap();
    done(
        app.engine
            .leaders
            .dispatch(id.into(), by_staff(staff, ShowCommand::Unblock { seats: vec!["A3".into()] }))
            .await,
    );
    let next = process(&url, 2);
    owned_by(&next.engine, id, "us", 2);
    let stop = CancellationToken::new();
    let projector = tokio::spawn(crate::outputs::projection::Projector::of(&next).run(stop.clone()));
    next.projection_queue.add(id.into());
    wait_until("the second line", async || waiting(&app).await.len() == 2).await;
    let ids = "SELECT array_agg(id ORDER BY id) FROM audit_outbox";
    let client = app.pool.get().await.unwrap();
    let before: Vec<uuid::Uuid> = client.query_one(ids, &[]).await.unwrap().get(0);

    // Lost read models are rebuilt and result in the same lines.
    stop.cancel();
    projector.await.unwrap();
    client.batch_execute("TRUNCATE projected; DELETE FROM audit_outbox").await.unwrap();
    let stop = CancellationToken::new();
    let again = process(&url, 3);
    owned_by(&again.engine, id, "eu", 1);
    again.engine.leaders.get(id).await.unwrap();
    let projector = tokio::spawn(crate::outputs::projection::Projector::of(&again).run(stop.clone()));
    again.projection_queue.add(id.into());
    wait_until("both lines again", async || waiting(&app).await.len() == 2).await;
    let after: Vec<uuid::Uuid> = client.query_one(ids, &[]).await.unwrap().get(0);
    assert_eq!(before, after);
    stop.cancel();
    projector.await.unwrap();
}
