//! Notices about orders. Every customer gets mails; customers with a verified phone number who opted in get text
//! messages too. Each notice is sent once, although all three regions report the event to `global`.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, text};
use crate::fixtures::{self, adults};
use crate::world::{Person, World, step, wait_until};

/// The region reports events within seconds; other regions that replicate the journal report them less often.
const NOTICE_DEADLINE: Duration = Duration::from_secs(30);

const PAID: &str = "Your tickets";
const RESCHEDULED: &str = "Your show has another time";
const CANCELED: &str = "Your show was canceled";
const GIVEN_BACK: &str = "Your tickets were canceled";

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let show = fixtures::new_show(world, "us", 3, 5).await;
    let (person, other) = (world.customer("eu").await, world.customer("ap").await);
    let number = verified_number(world, &person).await;

    step(
        "a customer gets a mail for each paid reservation, and a text message if the phone number is verified",
    );
    let (first, _) = fixtures::buy(&person.client, &show.id, &["A1", "A2"]).await;
    let (second, _) = fixtures::buy(&person.client, &show.id, &["B1"]).await;
    let (others, _) = fixtures::buy(&other.client, &show.id, &["A3"]).await;
    let guest = format!("{}@example.org", world.unique_name("walk-in"));
    let guests = paid_at_the_desk(world, &show.id, "C1", &guest).await;
    let [own, their] = [&person, &other].map(|who| format!("{}@example.org", who.username));
    let tickets = wait_for_mails(world, &own, PAID, 2).await;
    for (reservation, seats) in [(&first, "A1 A2"), (&second, "B1")] {
        let mail = mail_about(&tickets, reservation);
        assert!(mail.contains(&format!("Seats: {seats}\n")), "{mail}");
        open_ticket_link(world, mail, reservation).await;
    }
    mail_about(&wait_for_mails(world, &their, PAID, 1).await, &others);
    let guest_mails = wait_for_mails(world, &guest, PAID, 1).await;
    assert!(
        !mail_about(&guest_mails, &guests).contains("/account/"),
        "a mail to a guest without an account has a sign-in link: {guest_mails:?}"
    );
    assert!(
        guest_mails[0].contains("Content-Type: application/pdf"),
        "the mail has no ticket: {guest_mails:?}"
    );
    let texts = wait_for_texts(world, &number, "Paid: ", 2).await;
    assert!(
        texts.iter().any(|m| m.contains("Paid: A1 A2.") && m.contains(&text(&first, "reference"))),
        "{texts:?}"
    );

    step("after a reschedule every ticket holder is notified of the new and the old time");
    let manager = world.staff("manager", Some("us")).await;
    let path = format!("/v1/shows/{}", show.id);
    let before = manager.get(&path).await.ok(200);
    let after = manager
        .request(Method::PATCH, &path)
        .json(json!({"starts_at": fixtures::in_hours(50)}))
        .await
        .ok(200);
    let [before, after] = [&before, &after].map(|show| text(show, "starts_at_local")[..16].replace('T', " "));
    let [old, new] = [&before, &after].map(|time| {
        time.parse::<jiff::civil::DateTime>().unwrap().strftime("%A %-d %B %Y, %H:%M").to_string()
    });
    for (address, count) in [(&own, 2), (&their, 1), (&guest, 1)] {
        for mail in wait_for_mails(world, address, RESCHEDULED, count).await {
            assert!(
                mail.contains(&format!("(it was {old})")) && mail.contains(&format!("\n{new}\n")),
                "{mail}"
            );
            assert!(mail.contains("get a full refund, with all fees"), "{mail}");
        }
    }
    let texts = wait_for_texts(world, &number, "new time: ", 2).await;
    assert!(texts.iter().all(|m| m.contains(&after) && m.contains(&format!("not {before}"))), "{texts:?}");

    step("a customer who cancels a seat is told what goes back, and what remains");
    let cancel = format!("/v1/reservations/{}/cancel", text(&first, "id"));
    person.client.post_once(&cancel, json!({"seats": ["A2"]})).await.ok(200);
    let mail = wait_for_mails(world, &own, GIVEN_BACK, 1).await.remove(0);
    for fact in ["Seats: A2\n", " goes back to the card ", "Your tickets for A1 stay valid."] {
        assert!(mail.contains(fact), "{fact} in {mail}");
    }

    step("after a cancellation every ticket holder is notified, except one whose account was deleted");
    assert_eq!(other.client.request(Method::DELETE, "/v1/me").await.code(), 204);
    manager.post_once(&format!("{path}/cancel"), json!({"reason": "flood"})).await.ok(200);
    let canceled = wait_for_mails(world, &own, CANCELED, 2).await;
    mail_about(&canceled, &first);
    mail_about(&canceled, &second);
    let of_cash = wait_for_mails(world, &guest, CANCELED, 1).await.remove(0);
    assert!(of_cash.contains("fetch it at the counter"), "{of_cash}");
    wait_for_texts(world, &number, "canceled by the cinema", 2).await;

    step("all three regions have reported every event, and each notice was sent once");
    wait_until("the regions to report every event", NOTICE_DEADLINE, async || {
        all_notices_sent(world, &show.id).await.then_some(())
    })
    .await;
    for (address, counts) in [(&own, [2, 2, 1, 2]), (&their, [1, 1, 0, 0]), (&guest, [1, 1, 0, 1])] {
        let seen =
            [PAID, RESCHEDULED, GIVEN_BACK, CANCELED].map(|subject| mails_to(world, address, subject).len());
        assert_eq!(seen, counts, "{address}");
    }
    let texts = texts_to(world, &number);
    assert_eq!(texts.iter().filter(|m| !m.contains("is the code")).count(), 7, "{texts:?}");
}

/// Sets a phone number for the account and verifies it with the code from the text message.
async fn verified_number(world: &World, person: &Person) -> String {
    let number = format!("+4930{:08}", rand::random_range(0..100_000_000_u32));
    let settings = json!({"phone": number, "sms": true});
    let given = person.client.request(Method::PATCH, "/v1/me").json(settings).await.ok(200);
    assert_eq!(given["phone_verified"], false, "{given}");
    let texts = wait_for_texts(world, &number, "is the code for your phone number", 1).await;
    let code =
        texts[0].split_whitespace().find(|word| word.len() == 6 && word.parse::<u32>().is_ok()).unwrap();
    let code = json!({"code": code});
    assert_eq!(person.client.post("/v1/me/phone/verify", code).await.code(), 204);
    number
}

/// Staff sell a ticket to a guest without an account.
async fn paid_at_the_desk(world: &World, show: &str, seat: &str, contact: &str) -> Value {
    let desk: Client = world.staff("employee", Some("us")).await;
    let mut body = adults(&[seat]);
    body["contact_email"] = contact.into();
    let held = desk.post_once(&format!("/v1/shows/{show}/reservations"), body).await.ok(201);
    let pay = format!("/v1/reservations/{}/payments", text(&held, "id"));
    assert_eq!(desk.post_once(&pay, json!({"method": "cash"})).await.ok(201)["status"], "completed");
    held
}

/// The only mail that contains the reservation's reference.
fn mail_about<'a>(mails: &'a [String], reservation: &Value) -> &'a str {
    let reference = text(reservation, "reference");
    let mut found = mails.iter().filter(|mail| mail.contains(&reference));
    let mail = found.next().unwrap_or_else(|| panic!("no mail about {reference} in {mails:?}"));
    assert!(found.next().is_none(), "two mails about {reference} in {mails:?}");
    mail
}

async fn open_ticket_link(world: &World, mail: &str, reservation: &Value) {
    let link = mail.lines().find(|line| line.contains("/account/tickets?")).unwrap();
    assert!(link.ends_with(&format!("?reservation={}", text(reservation, "id"))), "{link}");
    let (base, _) = link.split_once("/account/").unwrap();
    let page = world.gateway("eu").at(base).get(link.strip_prefix(base).unwrap()).await;
    assert_eq!((page.code(), page.header("cache-control")), (200, "no-store"), "{page}");
    assert!(page.header("content-type").starts_with("text/html"));
}

/// Waits until at least `count` mails with this subject were sent to the address, and returns them, decoded.
pub async fn wait_for_mails(world: &World, address: &str, subject: &str, count: usize) -> Vec<String> {
    wait_until(&format!("{count} × “{subject}” to {address}"), NOTICE_DEADLINE, async || {
        Some(mails_to(world, address, subject)).filter(|mails| mails.len() >= count)
    })
    .await
}

fn mails_to(world: &World, address: &str, subject: &str) -> Vec<String> {
    let files = std::fs::read_dir(world.data.join("mail")).into_iter().flatten().flatten();
    let mails = files.filter_map(|file| std::fs::read_to_string(file.path()).ok());
    let mails = mails.map(|mail| mail.replace("\r\n", "\n").replace("=\n", "").replace("=3D", "="));
    let wanted = [format!("To: {address}\n"), format!("Subject: {subject}\n")];
    mails.filter(|mail| wanted.iter().all(|line| mail.contains(line.as_str()))).collect()
}

/// Waits until at least `count` text messages containing `part` were sent to the number, and returns them.
async fn wait_for_texts(world: &World, number: &str, part: &str, count: usize) -> Vec<String> {
    wait_until(&format!("{count} × “{part}” to {number}"), NOTICE_DEADLINE, async || {
        let texts =
            texts_to(world, number).into_iter().filter(|text| text.contains(part)).collect::<Vec<_>>();
        Some(texts).filter(|texts| texts.len() >= count)
    })
    .await
}

fn texts_to(world: &World, number: &str) -> Vec<String> {
    let files = std::fs::read_dir(world.data.join("sms")).into_iter().flatten().flatten();
    let sent = files.filter_map(|file| serde_json::from_slice(&std::fs::read(file.path()).ok()?).ok());
    let to = sent.filter(|message: &Value| message["to"] == number && message["from"] == "Marquee");
    to.map(|message| text(&message, "text")).collect()
}

/// Whether every region has projected all committed entries of the show and has an empty notice outbox.
async fn all_notices_sent(world: &World, show: &str) -> bool {
    let id: common::ShowId = show.parse().unwrap();
    let select = "SELECT (SELECT count(*) FROM notice_outbox) + (
                      SELECT count(*) FROM show_head h LEFT JOIN projected p USING (show_id)
                       WHERE h.show_id = $1 AND h.committed > coalesce(p.seq, 0))";
    for (place, url) in &world.run().postgres {
        if place == "global" {
            continue;
        }
        let db = migrations::pool(url, 1).unwrap().get().await.unwrap();
        if db.query_one(select, &[&id.0]).await.unwrap().get::<_, i64>(0) > 0 {
            return false;
        }
    }
    true
}
