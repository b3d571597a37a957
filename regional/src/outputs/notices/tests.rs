//! Which customers get which notices, and the delivery of notices to `global`.

mod changes;

use common::UserId;
use domain::testing::{Stage, Wanted};
use domain::{Cancel, ChangeShow, CommandRequest, Contact, CorrectableFacts, Method, MoveSeats, ShowCommand};
use engine::testing::database;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::*;
use crate::outputs::projection::tests::messages::messages_after;
use crate::testing::{FakeGlobal, TestRegion, wait_until};

fn derive_notices(stage: &Stage, notices_wanted: bool) -> Vec<Notice> {
    notices_after(stage, 0, notices_wanted)
}

fn notices_after(stage: &Stage, read: usize, notices_wanted: bool) -> Vec<Notice> {
    messages_after(&stage.journal, read, notices_wanted).into_iter().flat_map(|entry| entry.notices).collect()
}

/// The kind, recipient and seats of each notice.
fn seen(notices: &[Notice]) -> Vec<(&'static str, Recipient, Value)> {
    notices.iter().map(|n| (n.kind, n.recipient.clone(), json!(n.seats))).collect()
}

#[test]
fn a_customer_gets_notices_of_the_payment_and_of_the_shows_cancellation() {
    let (ann, bob, eve) = (UserId::new(), UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (first, _) = stage.buy(ann, &["A3", "A4"]);
    // Canceled by the customer, before the show was canceled.
    let (second, _) = stage.buy(bob, &["B1"]);
    let refund = common::RefundId::new(second.journal(), stage.now, 1);
    let command = ShowCommand::Cancel(Cancel { reservation: second, seats: None, by_staff: false, refund });
    stage.submit(CommandRequest { by: Some(bob), ..CommandRequest::new(command.into()) });
    assert!(stage.reservation(second).seats.is_empty());
    // Reservations that were never paid, one of them without an account.
    stage.reserve(eve, &["B2"]).unwrap();
    stage
        .reserve_with(Wanted { contact: Some(Contact::counted("x@example.org")), ..Wanted::seats(&["B3"]) })
        .unwrap();
    let reference = stage.reservation(first).reference.to_string();
    stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 77 });
    let notices = derive_notices(&stage, true);
    let expected = [
        ("order_confirmed", Recipient::Customer(ann), json!(["A3", "A4"])),
        ("order_confirmed", Recipient::Customer(bob), json!(["B1"])),
        ("order_canceled", Recipient::Customer(bob), json!(["B1"])),
        ("show_canceled", Recipient::Customer(ann), json!(["A3", "A4"])),
    ];
    assert_eq!(seen(&notices), expected);
    let notice = &notices[0];
    assert_eq!(notice.reservation, first);
    assert_eq!((&notice.reference, notice.title.as_str()), (&reference, "The Wizard of Oz"));
    assert_eq!(
        (notice.starts_at.as_str(), notice.cinema.as_str()),
        ("2027-03-02T13:00:00+01:00", "Lichtburg")
    );
    assert_eq!(derive_notices(&stage, true), notices, "deriving them again results in the same ids");
    let ids: std::collections::BTreeSet<_> = notices.iter().map(|notice| notice.id).collect();
    assert_eq!(ids.len(), 4);
    assert!(derive_notices(&stage, false).is_empty(), "notices are switched off");
}

#[test]
fn rescheduling_creates_one_notice_for_each_paid_reservation() {
    let (ann, bob, eve, late) = (UserId::new(), UserId::new(), UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (first, _) = stage.buy(ann, &["A3", "A4"]);
    let (second, _) = stage.buy(ann, &["B1"]);
    let (canceled, _) = stage.buy(bob, &["B2"]);
    stage.cancel(canceled, None, true).unwrap();
    stage.reserve(eve, &["B3"]).unwrap();
    // After a partial cancellation the notice names the remaining seats.
    stage.cancel(first, Some(&["A4"]), true).unwrap();
    let was = stage.state.starts_at;
    let at = was + SignedDuration::from_hours(1);
    let reschedule = |starts_at| {
        ShowCommand::ChangeShow(ChangeShow { starts_at: Some(starts_at), ..ChangeShow::default() })
    };
    stage.execute(reschedule(at));
    stage.now += SignedDuration::from_secs(1);
    stage.buy(late, &["B4"]);
    stage.now += SignedDuration::from_secs(1);
    stage.execute(reschedule(was));

    let all = derive_notices(&stage, true);
    let times: Vec<&Notice> = all.iter().filter(|notice| notice.kind == "show_rescheduled").collect();
    let (to_ann, to_late) = (Recipient::Customer(ann), Recipient::Customer(late));
    let recipients: Vec<_> =
        times.iter().map(|n| (n.recipient.clone(), n.reservation, json!(n.seats))).collect();
    let third = times.last().unwrap().reservation;
    let expected = [
        (to_ann.clone(), first, json!(["A3"])),
        (to_ann.clone(), second, json!(["B1"])),
        (to_ann.clone(), first, json!(["A3"])),
        (to_ann, second, json!(["B1"])),
        (to_late, third, json!(["B4"])),
    ];
    assert_eq!(recipients, expected);
    // Each notice has the times of its own event, whatever happened later.
    let (old, new) = ("2027-03-02T13:00:00+01:00", "2027-03-02T14:00:00+01:00");
    let notice_times: Vec<_> =
        times.iter().map(|n| (n.was_starts_at.as_deref().unwrap(), &*n.starts_at)).collect();
    assert_eq!(notice_times, [(old, new), (old, new), (new, old), (new, old), (new, old)]);
    let ids: std::collections::BTreeSet<_> = all.iter().map(|notice| notice.id).collect();
    assert_eq!(ids.len(), all.len(), "one notice for each event and reservation");
    assert_eq!(derive_notices(&stage, true), all, "deriving them again results in the same ids");
}

#[test]
fn ticket_holders_get_a_notice_if_another_time_zone_changes_the_local_time() {
    let (ann, eve) = (UserId::new(), UserId::new());
    let mut stage = Stage::new();
    let (paid, _) = stage.buy(ann, &["A3"]);
    stage.reserve(eve, &["B3"]).unwrap();
    let mut correct = |facts: CorrectableFacts| stage.execute(ShowCommand::CorrectFacts(facts));
    let zone = |name: &str| CorrectableFacts { time_zone: Some(name.into()), ..CorrectableFacts::default() };
    correct(CorrectableFacts { title: Some("Oz".into()), ..CorrectableFacts::default() });
    // The clocks of both cities show the same time.
    correct(zone("Europe/Paris"));
    correct(zone("Europe/London"));
    stage.execute(ShowCommand::ChangeShow(ChangeShow {
        starts_at: Some(stage.state.starts_at + SignedDuration::from_hours(1)),
        ..ChangeShow::default()
    }));
    let all = derive_notices(&stage, true);
    let times: Vec<_> = all[1..]
        .iter()
        .map(|n| (n.kind, n.reservation, n.was_starts_at.as_deref().unwrap(), &*n.starts_at))
        .collect();
    let [berlin, london, later] =
        ["2027-03-02T13:00:00+01:00", "2027-03-02T12:00:00+00:00", "2027-03-02T13:00:00+00:00"];
    let kind = "show_rescheduled";
    assert_eq!(times, [(kind, paid, berlin, london), (kind, paid, london, later)]);
    assert_eq!(Vec::from_iter(all.iter().map(|notice| &notice.title)), ["The Wizard of Oz", "Oz", "Oz"]);
    assert!(all.iter().all(|notice| notice.recipient == Recipient::Customer(ann)));
}

#[test]
fn corrections_of_a_paid_order_create_notices_for_its_customer() {
    let mut stage = Stage::new();
    let old = Some(Contact::new([7; 6], b"old"));
    let reservation = stage.reserve_with(Wanted { contact: old, ..Wanted::seats(&["B3", "B4"]) }).unwrap();
    stage.start_payment(reservation, Method::Cash).unwrap();
    let moves = vec![("B4".into(), "A4".into())];
    let reason = "broken".into();
    stage.execute(ShowCommand::MoveSeats(MoveSeats {
        reservation,
        moves,
        reason,
        blocks_old: true,
        by_staff: true,
        chance: 9,
    }));
    let new = Contact::new([8; 6], b"new");
    stage.execute(ShowCommand::RequestConfirmation { reservation, contact: Some(new.clone()) });
    let all = derive_notices(&stage, true);
    let [_, moved, confirmed] = &all[..] else { panic!("{all:?}") };
    assert_eq!(
        (moved.kind, json!(moved.seats), json!(moved.was_seats)),
        ("seats_moved", json!(["B3", "A4"]), json!(["B4"]))
    );
    assert_eq!((confirmed.kind, json!(confirmed.seats)), ("order_confirmed", json!(["B3", "A4"])));
    assert_eq!(confirmed.recipient, Recipient::Guest(new));
}

#[test]
fn a_move_to_another_hall_and_time_is_one_notice_for_each_buyer() {
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["B3", "B4"]);
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    let hall = domain::ShowHall { name: "Loft".into(), free_seating: true, ..stage.state.plan.hall() };
    let also = domain::ChangeShow {
        starts_at: Some(stage.now + jiff::SignedDuration::from_hours(30)),
        ..Default::default()
    };
    let rows = domain::anonymous_rows(&domain::testing::facts().rows);
    let change = domain::ChangeHall { hall, rows, cancel: Vec::new(), also, chance: 9 };
    stage.execute(ShowCommand::ChangeHall(Box::new(change)));
    let all = derive_notices(&stage, true);
    let [confirmed, moved] = &all[..] else { panic!("{all:?}") };
    assert_eq!(confirmed.seats, ["B3", "B4"]);
    assert_eq!((moved.kind, moved.seats.len(), &*moved.details.hall), ("hall_changed", 2, "Loft"));
    assert!(moved.was_starts_at.is_some() && !moved.details.full_refund_until_local.is_empty());
}

#[test]
fn whoever_will_pay_at_the_counter_learns_of_the_deadline_of_changes_and_of_the_end() {
    let mut stage = Stage::new();
    let reservation = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.execute(ShowCommand::KeepForCounter { reservation, by_staff: true, is_only_way: false });
    let hall = domain::ShowHall { id: domain::testing::facts().hall, ..stage.state.plan.hall() };
    let starts_at = Some(stage.now + jiff::SignedDuration::from_hours(5));
    let (rows, also) = (domain::testing::facts().rows, ChangeShow { starts_at, ..ChangeShow::default() });
    stage.execute(ShowCommand::ChangeHall(Box::new(domain::ChangeHall {
        hall,
        rows,
        cancel: Vec::new(),
        also,
        chance: 9,
    })));
    stage.execute(ShowCommand::Delay { minutes: 10 });
    stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 77 });
    let gist = |n: &Notice| format!("{} {} {}", n.kind, n.seats.join(" "), n.details.pay_by_local);
    assert_eq!(
        derive_notices(&stage, true).iter().map(gist).collect::<Vec<_>>(),
        [
            "seats_kept A3 2027-03-02T12:30:00+01:00",
            "seats_kept A3 2027-03-01T17:30:00+01:00",
            "seats_released A3 "
        ]
    );
}

#[test]
fn an_offer_of_the_waiting_list_is_told_with_its_deadline_its_changes_and_its_end() {
    use domain::waiting::{Application, WaitingCommand, Wish};
    let mut stage = Stage::new();
    let held = stage.reserve(UserId::new(), &["A3", "A4", "B1", "B2", "B3", "B4"]).unwrap();
    let (customer, wish) = (UserId::new(), Wish { seats: 2, wheelchair: false });
    let application = Application { customer, wish, origin: None, reference: "W".into(), chance: 1 };
    stage.execute(ShowCommand::Waiting(WaitingCommand::Join(application)));
    stage.cancel(held, None, false).unwrap();
    let starts_at = Some(stage.now + jiff::SignedDuration::from_hours(4));
    stage.execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
    stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 77 });
    let gist = |n: &Notice| format!("{} {} {}", n.kind, n.seats.join(" "), n.details.pay_by_local);
    assert_eq!(
        derive_notices(&stage, true).iter().map(gist).collect::<Vec<_>>(),
        [
            "seats_offered A3 A4 2027-03-01T19:00:00+01:00",
            "seats_offered A3 A4 2027-03-01T14:00:00+01:00",
            "seats_released A3 A4 "
        ]
    );
}

#[test]
fn a_guest_gets_notices_only_if_an_address_was_given() {
    let mut stage = Stage::new();
    let contact = Contact::new([7; 6], &[2, 0, 0, 1]);
    for (seat, contact) in [("B3", Some(contact.clone())), ("B4", None)] {
        let held = stage.reserve_with(Wanted { contact, ..Wanted::seats(&[seat]) }).unwrap();
        stage.start_payment(held, Method::Cash).unwrap();
    }
    let expected = [("order_confirmed", Recipient::Guest(contact), json!(["B3"]))];
    assert_eq!(seen(&derive_notices(&stage, true)), expected);
}

#[tokio::test]
async fn pending_notices_reach_global_with_the_addresses_that_can_be_decrypted() {
    let global = FakeGlobal::start().await;
    let test = TestRegion::start(Some(&global)).await;
    let client = test.app.pool.get().await.unwrap();
    let mut stage = Stage::new();
    let ann = UserId::new();
    stage.buy(ann, &["A3"]);
    let paid = Notice { at: common::clock::now(), ..derive_notices(&stage, true).remove(0) };
    let unopened = Contact::new([7; 6], &[2, 0, 0, 1]);
    let guest =
        Notice { id: common::clock::uuid_v7(), recipient: Recipient::Guest(unopened), ..paid.clone() };
    put(&client, std::slice::from_ref(&paid)).await.unwrap();
    let stop = CancellationToken::new();
    let running = tokio::spawn(run(test.app.clone(), stop.clone()));
    wait_until("the notice", async || !global.notices().is_empty()).await;
    // No month key has been received yet, so the contact may still become readable and the notice stays.
    put(&client, std::slice::from_ref(&guest)).await.unwrap();
    wait_until("only the guest's notice", async || outbox::waiting(&client, 10).await.unwrap().len() == 1)
        .await;
    test.deliver_month_keys();
    wait_until("an empty outbox", async || outbox::waiting(&client, 10).await.unwrap().is_empty()).await;
    let contacts = &test.app.contacts;
    let sealed = contacts.encrypt(Some("ada@example.org"), None, guest.reservation, guest.at, None).await;
    let sealed = sealed.unwrap().0.unwrap();
    let guest = Notice { id: common::clock::uuid_v7(), recipient: Recipient::Guest(sealed), ..guest };
    put(&client, std::slice::from_ref(&guest)).await.unwrap();
    wait_until("the guest's notice", async || global.notices().len() == 2).await;
    stop.cancel();
    running.await.unwrap();
    let delivered = global.notices();
    let facts: Vec<_> = delivered.iter().map(|n| (n.user_id.as_str(), n.address.as_str())).collect();
    assert_eq!(facts, [(ann.to_string().as_str(), ""), ("", "ada@example.org")]);
    assert!(delivered.iter().all(|n| n.reservation_id == paid.reservation.to_string() && n.seats == ["A3"]));
}

#[tokio::test]
async fn deferred_notices_stay_and_let_others_pass() {
    let global = FakeGlobal::start().await;
    let test = TestRegion::start(Some(&global)).await;
    let client = test.app.db().await.unwrap();
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["A3"]);
    let paid = Notice { at: common::clock::now(), ..derive_notices(&stage, true).remove(0) };
    let awaited = |_| Notice {
        id: common::clock::uuid_v7(),
        at: paid.at - MAX_AGE / 2,
        recipient: Recipient::Customer(common::authz::region_token::new_guest(test.app.region())),
        ..paid.clone()
    };
    // More than a batch, and all of them older.
    let notices: Vec<Notice> = (0..250).map(awaited).chain([paid.clone()]).collect();
    put(&client, &notices).await.unwrap();
    let stop = CancellationToken::new();
    let running = tokio::spawn(run(test.app.clone(), stop.clone()));
    wait_until("the last notice", async || global.notices().len() == 1).await;
    stop.cancel();
    running.await.unwrap();
    client
        .execute("UPDATE notice_outbox SET deferred_until = deferred_until - interval '1 min'", &[])
        .await
        .unwrap();
    assert_eq!(outbox::waiting(&client, 1000).await.unwrap().len(), 250);
}

#[tokio::test]
async fn old_and_duplicate_notices_are_not_written() {
    let (_server, url) = database(false).await;
    let pool = migrations::pool(&url, 1).unwrap();
    let client = pool.get().await.unwrap();
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["A3"]);
    let mut notice = derive_notices(&stage, true).remove(0);
    notice.at = common::clock::now();
    notice.seats = ["Loge, \"links\" 1", "{\\}", "NULL", "か1"].map(str::to_owned).into();
    let old = Notice { id: common::clock::uuid_v7(), at: notice.at - MAX_AGE, ..notice.clone() };
    for _ in 0..2 {
        put(&client, &[notice.clone(), old.clone()]).await.unwrap();
    }
    let waiting = outbox::waiting(&client, 10).await.unwrap();
    assert_eq!(waiting.iter().map(|row| row.get::<_, Uuid>("id")).collect::<Vec<_>>(), [notice.id]);
    let seats = ["seats", "was_seats"].map(|column| waiting[0].get::<_, Vec<String>>(column));
    assert_eq!(seats, [notice.seats, Vec::new()]);
    client.execute("UPDATE notice_outbox SET at = at - interval '73 hours'", &[]).await.unwrap();
    outbox::delete_old(&client).await.unwrap();
    assert!(outbox::waiting(&client, 10).await.unwrap().is_empty());
}
