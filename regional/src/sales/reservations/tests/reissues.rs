//! After a corrected address, the codes in the old mail stop admitting.

use common::proto::notices::Details;
use prost::Message;
use serde_json::{Value, json};

use super::keeping::Cinema;
use crate::testing::box_office::Caller;

/// The group's code, and that of the newest ticket.
async fn codes(guest: &Caller<'_>, order: &str) -> [Value; 2] {
    let tickets = guest.get(order).await.body["tickets"].clone();
    let ticket =
        format!("/v1/tickets/{}", tickets.as_array().unwrap().last().unwrap()["id"].as_str().unwrap());
    let group = guest.get(&format!("{order}/group-code")).await;
    [group.body["code"].clone(), guest.get(&ticket).await.body["code"].clone()]
}

#[tokio::test(flavor = "multi_thread")]
async fn a_correction_by_the_guest_or_by_staff_voids_the_mailed_codes() {
    let cinema = Cinema::open().await;
    cinema.office.region.deliver_month_keys();
    let db = cinema.office.region.app.pool.get().await.unwrap();
    db.batch_execute("INSERT INTO detailed_notices (since) VALUES ('epoch') ON CONFLICT DO NOTHING")
        .await
        .unwrap();
    let (guest, staff) = (cinema.guest("anm@example.org"), cinema.office.sign_in("employee"));
    let order = guest.buy(&["A1", "A2"]).await;
    let first = codes(&guest, &order).await;
    cinema.global.correct_address(guest.account, "an@example.org");
    for _ in 0..2 {
        cinema.hear_of(guest.account).await;
    }
    let second = codes(&guest, &order).await;
    let send_to = async |address: &str| {
        cinema.projected().await;
        let body = json!({ "contact_email": address });
        assert_eq!(staff.send("POST", &format!("{order}/confirmation"), address, body).await.status, 200);
        codes(&guest, &order).await
    };
    assert_eq!(send_to("An@example.org").await, second);
    let third = send_to("ann@example.org").await;
    assert_eq!(send_to("ann@example.org").await, third);

    let show = format!("/v1/shows/{}", cinema.office.show);
    for (n, code) in [first, second, third].concat().into_iter().enumerate() {
        let scan = json!({"ticket": code, "nonce": n.to_string()});
        let body = staff.send("POST", &format!("{show}/check-ins"), "scan", scan).await.body;
        assert!(if n < 4 { body["code"] == "canceled" } else { body["result"] == "admitted" }, "{n}: {body}");
    }
    assert_eq!(staff.get(&format!("{show}/door-list")).await.body["items"][0]["edition"], 2);

    cinema.projected().await;
    let mails = db.query("SELECT details FROM notice_outbox ORDER BY at", &[]).await.unwrap();
    let tickets = mails.iter().map(|mail| Details::decode(mail.get::<_, &[u8]>(0)).unwrap().ticket.unwrap());
    assert_eq!(Vec::from_iter(tickets.map(|ticket| ticket.edition)), [0, 1, 1, 2]);
}
