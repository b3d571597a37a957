//! Which events a journal gives, and their way to `global`.

use std::collections::BTreeSet;

use common::events::EventType;
use common::outbox::Outbox;
use common::proto::events::Event;
use common::{CinemaId, CompanyId, EventId, PaymentId, UserId};
use domain::testing::Stage;
use domain::{
    Aggregate, ChangeShow, CommandRecord, JournalState, Method, NamedLines, NewRefund, SalesCommand,
    ShowCommand,
};
use jiff::SignedDuration;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::sender::Sender;
use super::*;
use crate::outputs::projection::tests::messages::{messages_after, messages_of};
use crate::testing::box_office::BoxOffice;
use crate::testing::{FakeGlobal, TestRegion, wait_until};

fn data(event: &Event) -> Value {
    serde_json::from_str(&event.data).unwrap()
}

/// The events of a journal. Fails unless they are the same from whichever entry a pass starts.
fn derived(journal: &[Vec<CommandRecord>]) -> Vec<Event> {
    let entries = messages_of(journal, false);
    for skipped in 1..journal.len() {
        assert_eq!(messages_after(journal, skipped, false), entries[skipped..], "after entry {skipped}");
    }
    let all: Vec<Event> = entries.into_iter().flat_map(|entry| entry.events).collect();
    assert_eq!(all.iter().map(|event| event.id.to_vec()).collect::<BTreeSet<_>>().len(), all.len());
    assert!(all.iter().map(|event| data(event)["sequence"].as_u64().unwrap()).is_sorted_by(|a, b| a < b));
    all
}

/// Type and cause of the events after the show's creation.
fn story(stage: &Stage) -> Vec<String> {
    let line = |event: &Event| match data(event)["cause"].as_str() {
        Some(cause) => format!("{} {cause}", event.kind),
        None => event.kind.clone(),
    };
    derived(&stage.journal).iter().skip(1).map(line).collect()
}

#[test]
fn the_stored_samples_give_every_type_and_tell_how_each_order_stands() {
    let mut kinds = BTreeSet::new();
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/domain/src/tests")).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_none_or(|extension| extension != "jsonl") {
            continue;
        }
        let text = std::fs::read_to_string(&path).unwrap();
        let journal: Result<Vec<_>, _> =
            text.lines().map(|line| domain::decode(1, line.as_bytes())).collect();
        // Some samples are no journal of one show.
        let Ok(journal) = journal else { continue };
        let folded =
            (1..).zip(&journal).try_fold(None, |state, (seq, groups)| JournalState::fold(state, seq, groups));
        let Ok(Some(state)) = folded else { continue };
        let all = derived(&journal);
        for order in state.sales().into_iter().flat_map(|sales| sales.reservations.values()) {
            let id = json!(order.id);
            let count =
                |kind: &str| all.iter().filter(|e| e.kind == kind && data(e)["reservation_id"] == id).count();
            let expected = [order.was_sold(), order.was_sold() && !order.is_live()].map(usize::from);
            assert_eq!([count("order.confirmed"), count("order.canceled")], expected, "{id} in {path:?}");
        }
        kinds.extend(all.iter().map(|event| EventType::parse(&event.kind).unwrap()));
    }
    // It has a test of its own.
    kinds.insert(EventType::OrderReleased);
    assert_eq!(Vec::from_iter(kinds), EventType::ALL);
}

#[test]
fn a_purchase_is_two_events_which_later_changes_do_not_alter() {
    let mut stage = Stage::new();
    let (order, payment) = stage.buy(UserId::new(), &["A3", "A4"]);
    let sequence = stage.state.head.seq * 1_000_000;
    let total = stage.state.plan.money(stage.reservation(order).total_minor());
    let tickets: Vec<_> =
        stage.state.sales.reservations.get(&order).unwrap().tickets().map(|ticket| ticket.id).collect();
    stage.cancel(order, Some(&["A4"]), true).unwrap();
    let starts_at = stage.state.starts_at + SignedDuration::from_hours(1);
    stage
        .execute(ShowCommand::ChangeShow(ChangeShow { starts_at: Some(starts_at), ..ChangeShow::default() }));
    stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 77 });
    let expected = [
        "payment.succeeded",
        "order.confirmed",
        "order.changed seats_canceled",
        "refund.started",
        "show.changed",
        "show.canceled",
        "order.canceled show_canceled",
        "refund.started",
    ];
    assert_eq!(story(&stage), expected);
    let (all, show) = (derived(&stage.journal), order.journal());
    let paid = json!({
        "show_id": show, "sequence": sequence, "payment_id": payment, "reservation_id": order, "method": "card",
        "amount": total,
    });
    let confirmed = json!({
        "show_id": show, "sequence": sequence + 1, "reservation_id": order, "goods": "tickets", "channel": "online",
        "reference": stage.reservation(order).reference, "total": total,
        "tickets": [{"id": tickets[0], "seat": "A3"}, {"id": tickets[1], "seat": "A4"}],
    });
    assert_eq!([data(&all[1]), data(&all[2])], [paid, confirmed]);
    assert_eq!(json!([data(&all[5])["changes"], data(&all[5])["starts_at"]]), json!([["start"], starts_at]));
}

fn append(stage: &mut Stage, event: domain::Event) {
    stage.append(CommandRecord::new(stage.now, vec![event]));
}

#[test]
fn of_unpaid_seats_only_those_for_the_counter_have_events() {
    let mut stage = Stage::new();
    stage.reserve(UserId::new(), &["B1"]).unwrap();
    let reservation = stage.reserve(UserId::new(), &["B2"]).unwrap();
    let expires_at = stage.now + SignedDuration::from_mins(30);
    append(&mut stage, domain::Event::KeptForCounter { reservation, expires_at });
    stage.pass(3_600);
    let reduced = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    stage.cancel(reduced, Some(&["A4"]), true).unwrap();
    stage.start_payment(reduced, Method::Cash).unwrap();
    let expected =
        ["order.reserved pay_at_counter", "order.released expired", "payment.succeeded", "order.confirmed"];
    assert_eq!(story(&stage), expected);
}

#[test]
fn neither_goodwill_nor_a_repeated_refund_ends_an_order() {
    fn pay_back(stage: &mut Stage, payment: PaymentId, amount: Option<i64>) -> common::RefundId {
        stage.pass(1);
        let (id, reason, lines) = (stage.refund_id(), "noise".into(), NamedLines::default());
        stage.execute(SalesCommand::Refund(NewRefund { id, payment, amount, reason, lines }));
        id
    }
    let mut stage = Stage::new();
    let (_, payment) = stage.buy(UserId::new(), &["A3"]);
    pay_back(&mut stage, payment, Some(100));
    let refund = pay_back(&mut stage, payment, None);
    append(&mut stage, domain::Event::RefundFailed { refund, reason: "closed".into() });
    pay_back(&mut stage, payment, None);
    let expected =
        ["refund.started", "order.canceled refunded", "refund.started", "refund.owed", "refund.started"];
    assert_eq!(story(&stage)[2..], expected);
}

async fn sql(app: &App, statements: &str) {
    app.pool.get().await.unwrap().batch_execute(statements).await.unwrap();
}

async fn add_cinema(app: &App, CinemaId(cinema): CinemaId, CompanyId(company): CompanyId) {
    let insert = format!(
        "INSERT INTO cinemas (id, name, name_key, address, search_key, latitude, longitude, time_zone, currency)
         VALUES ('{cinema}', 'Rex', '{cinema}', '', '', 0, 0, 'UTC', 'EUR');
         INSERT INTO cinema_companies (cinema_id, company_id) VALUES ('{cinema}', '{company}')"
    );
    sql(app, &insert).await;
}

/// The first round of a new sender.
async fn send(app: &App) -> anyhow::Result<()> {
    let mut sender = Sender::new(app.clone());
    sender.begin().await?;
    for _ in 0..10 {
        let due = sender.take().await?;
        if due.is_empty() {
            return sender.measure().await;
        }
        sender.deliver(due).await?;
    }
    panic!("the outbox does not get empty");
}

#[tokio::test]
async fn events_outlast_an_older_global_and_its_restore_and_wait_for_their_cinema() {
    let global = FakeGlobal::start().await;
    let region = TestRegion::start(Some(&global)).await;
    let (app, company) = (&region.app, CompanyId::new());
    let (known, late) = (CinemaId::new(app.region()), CinemaId::new(app.region()));
    add_cinema(app, known, company).await;
    sql(app, "UPDATE events_begin SET at = now() - interval '2 hours'").await;
    let event = |cinema: CinemaId, hours: i64| Event {
        id: EventId::new().0.as_bytes().to_vec().into(),
        at_micros: (common::clock::now() - SignedDuration::from_hours(hours)).as_microsecond(),
        cinema_id: cinema.0.as_bytes().to_vec().into(),
        ..Event::default()
    };
    // The second is from before the upgrade.
    let mut all = vec![event(late, 1), event(known, 3)];
    all.extend((0..2_500).map(|_| event(known, 0)));
    put(&app.pool.get().await.unwrap(), all).await.unwrap();
    let stored =
        || global.events().received.iter().map(|event| event.id.to_vec()).collect::<BTreeSet<_>>().len();

    global.events().is_older = true;
    send(app).await.unwrap_err();
    Sender::new(app.clone()).measure().await.unwrap();
    assert_eq!(app.metrics.events_waiting.get(), 2_502);
    global.events().is_older = false;
    send(app).await.unwrap();
    assert_eq!((stored(), app.metrics.events_waiting.get()), (2_500, 0));

    add_cinema(app, late, company).await;
    sql(app, "UPDATE event_outbox SET due_at = now()").await;
    send(app).await.unwrap();
    assert_eq!(stored(), 2_501);

    global.events().received.truncate(7);
    send(app).await.unwrap();
    assert_eq!(stored(), 2_501);
    assert!(global.events().received.iter().all(|event| event.company_id[..] == company.0.as_bytes()[..]));

    sql(app, "UPDATE event_outbox SET sent_at = now() - interval '8 days'").await;
    send(app).await.unwrap();
    assert_eq!(outbox::unsend(&app.pool.get().await.unwrap()).await.unwrap(), 0);
}

#[tokio::test]
async fn a_rewrite_of_read_models_gives_no_events_and_their_loss_the_same_ones() {
    let office = BoxOffice::open().await;
    let app = &office.region.app;
    let waiting = async || {
        let due = outbox::due(&app.pool.get().await.unwrap()).await.unwrap();
        due.into_iter().flat_map(|row| row.events).collect::<Vec<Event>>()
    };
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    office.sign_in("customer").buy(&["A1"]).await;
    wait_until("the events of the show and the sale", async || waiting().await.len() == 3).await;
    let first = waiting().await;
    app.projection_queue.rewrite(vec![office.show.into()]).await;
    assert_eq!(waiting().await, first);
    stop.cancel();
    projector.await.unwrap();

    sql(app, "TRUNCATE projected, event_outbox").await;
    let stop = CancellationToken::new();
    let projector = office.region.project(&stop);
    app.projection_queue.add(office.show.into());
    wait_until("the same events", async || waiting().await == first).await;
    stop.cancel();
    projector.await.unwrap();
}
