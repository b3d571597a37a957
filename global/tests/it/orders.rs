//! Mails about orders: notices from regions reach each recipient once, and invalid or outdated ones are not
//! sent.
//!
//! The SMTP test runs when `E2E_PYTHON` names a Python with aiosmtpd; `scripts/test` provides both.

use std::path::Path;

use common::config::{Config as _, Secret};
use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{Details, Notice, TellRequest, Ticket};
use common::{ReservationId, ShowId, UserId};
use global::MailConfig;
use jiff::SignedDuration;
use migrations::Schema;
use migrations::testing::TestPostgres;
use serde_json::json;

use crate::support::mails::{Smtp, mails, to};
use crate::support::{self, Service, config, eventually};

const PAID: &str = "Your tickets";
const CANCELED: &str = "Your show was canceled";
const RESCHEDULED: &str = "Your show has another time";

struct Stage {
    postgres: TestPostgres,
    service: Service,
    folder: tempfile::TempDir,
}

async fn stage(mail: impl FnOnce(&Path) -> MailConfig) -> Stage {
    let folder = tempfile::tempdir().unwrap();
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("global", Schema::Global).await;
    let mail = MailConfig { link_url: "https://tickets.example".into(), ..mail(folder.path()) };
    let config = global::Config { mail, ..config(&url) };
    assert_eq!(config.problems(), Vec::<String>::new());
    Stage { postgres, service: Service::start(config).await, folder }
}

fn into_folder(folder: &Path) -> MailConfig {
    MailConfig { folder: folder.display().to_string(), ..MailConfig::default() }
}

fn notice(user: &str, kind: &str, reference: &str) -> Notice {
    let show = ShowId::new(&"eu".parse().unwrap());
    Notice {
        id: common::clock::uuid_v7().to_string(),
        at_micros: common::clock::now().as_microsecond(),
        user_id: user.into(),
        kind: kind.into(),
        reservation_id: ReservationId::new(show, common::clock::now(), rand::random()).to_string(),
        reference: reference.into(),
        title: "Am\u{e9}lie".into(),
        starts_at_local: "2027-03-01T20:15:00+01:00".into(),
        was_starts_at_local: "2027-02-28T18:00:00+01:00".into(),
        cinema: "Lichtburg".into(),
        seats: vec!["A1".into(), "A2".into()],
        ..Notice::default()
    }
}

impl Stage {
    async fn send_notices(&self, region: &str, notices: &[Notice]) {
        let url = format!("http://{}", self.service.config.grpc_listen);
        let mut client = NoticesClient::connect(url).await.unwrap();
        client.tell(TellRequest { teller: region.into(), notices: notices.to_vec() }).await.unwrap();
    }

    /// The mails about orders to this address, with the soft line breaks of quoted-printable removed.
    fn to(&self, address: &str) -> Vec<String> {
        let all = mails(self.folder.path());
        let about = [PAID, CANCELED, RESCHEDULED].map(|subject| to(&all, address, subject));
        about.into_iter().flatten().map(|mail| mail.replace("=\n", "")).collect()
    }

    async fn sql(&self, sql: &str) -> Vec<tokio_postgres::Row> {
        let pool = migrations::pool(&self.postgres.url("global"), 1).unwrap();
        pool.get().await.unwrap().query(sql, &[]).await.unwrap()
    }

    /// Waits until the outbox has no unsent rows.
    async fn idle(&self) {
        let waits = "SELECT count(*) FROM mail_outbox WHERE done_at IS NULL";
        eventually("an idle outbox", async || self.sql(waits).await[0].get::<_, i64>(0) == 0).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_event_of_an_order_results_in_one_mail_to_its_customer() {
    let stage = stage(into_folder).await;
    let s = &stage.service;
    let root = s.token("root").await;
    let (ann, gone, off) = (s.sign_up("ann").await, s.sign_up("gone").await, s.sign_up("off").await);
    s.delete("/v1/me", &s.token("gone").await).await.expect(204);
    s.post(&format!("/v1/users/{off}/disable"), &root, json!({})).await.expect(200);
    let guest =
        |address: &str| Notice { address: address.into(), ..notice("", "order_confirmed", "GUEST234") };
    let valid = [
        notice(&ann, "order_confirmed", "FIRST234"),
        notice(&ann, "order_confirmed", "OTHER234"),
        notice(&ann, "show_rescheduled", "FIRST234"),
        notice(&ann, "show_canceled", "OTHER234"),
        guest("guest@marquee.example"),
    ];
    let old = (common::clock::now() - SignedDuration::from_hours(73)).as_microsecond();
    let ignored = [
        notice(&gone, "show_canceled", "GONE2345"),
        notice(&off, "order_confirmed", "DISABLED"),
        notice(&UserId::new().to_string(), "order_confirmed", "UNKNOWN2"),
        notice(&ann, "lottery_won", "LOTTERY2"),
        Notice { at_micros: old, ..notice(&ann, "order_confirmed", "OLDNEWS2") },
        guest("guest@marquee.example, second@marquee.example"),
    ];
    // Each region that replicates the journal sends all notices, one of them twice.
    for region in ["eu", "us", "ap", "us"] {
        stage.send_notices(region, &valid).await;
        stage.send_notices(region, &ignored).await;
    }
    stage.idle().await;
    let anns = stage.to("ann@marquee.example");
    assert_eq!(anns.len(), 4, "{anns:?}");
    let one = |subject: &str, reference: &str| {
        let of: Vec<_> = anns
            .iter()
            .filter(|m| m.contains(&format!("Subject: {subject}\n")) && m.contains(reference))
            .collect();
        assert_eq!(of.len(), 1, "{subject} {reference}: {anns:?}");
        of[0].clone()
    };
    let first = one(PAID, "FIRST234");
    for fact in ["Am=C3=A9lie", "2027-03-01 20:15", "Lichtburg", "Seats: A1 A2"] {
        assert!(first.contains(fact), "{fact} in {first}");
    }
    // The mail is quoted-printable because of the title, so `=` is encoded.
    let link = format!("https://tickets.example/account/tickets?reservation=3D{}\n", valid[0].reservation_id);
    assert!(first.contains(&link), "{first}");
    one(PAID, "OTHER234");
    assert!(one(RESCHEDULED, "FIRST234").contains("it was 2027-02-28 18:00"));
    assert!(one(CANCELED, "OTHER234").contains("goes back"));
    let guests = stage.to("guest@marquee.example");
    assert!(guests.len() == 1 && guests[0].contains("GUEST234") && !guests[0].contains("http"), "{guests:?}");
    let all = mails(stage.folder.path()).join("\n");
    for reference in ["GONE2345", "DISABLED", "UNKNOWN2", "LOTTERY2", "OLDNEWS2"] {
        assert!(!all.contains(reference), "{reference}");
    }

    // The outbox deletes address and text of sent mails but remembers their ids, so a late repeat sends
    // nothing.
    stage.send_notices("eu", &valid).await;
    let kept =
        stage.sql("SELECT count(*) FROM mail_outbox WHERE address IS NOT NULL OR text IS NOT NULL").await;
    assert_eq!(kept[0].get::<_, i64>(0), 0);
    assert_eq!(stage.to("ann@marquee.example").len(), 4);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_customer_without_an_account_gets_the_tickets_as_attachments() {
    let stage = stage(into_folder).await;
    let order = json!({"reference": "GUEST234", "starts_at_local": "2027-03-01T20:15:00+01:00"}).to_string();
    let ticket = Some(Ticket { order, code: "GROUP".into(), ..Ticket::default() });
    let details = Some(Details { ticket, ..Details::default() });
    let address = "guest@marquee.example";
    let sale = Notice { address: address.into(), details, ..notice("", "order_confirmed", "GUEST234") };
    stage.send_notices("eu", &[sale]).await;
    stage.idle().await;
    let [mail] = &stage.to(address)[..] else { panic!("not one mail") };
    let whole = mails(stage.folder.path()).concat().replace('\n', "");
    assert!(mail.contains("Your tickets are attached"), "{mail}");
    let image = papers::picture::code_png(&common::qr::modules("GROUP").unwrap()).unwrap();
    for part in
        ["filename=\"GUEST234.pdf\"", "filename=\"GUEST234.ics\"", &data_encoding::BASE64.encode(&image)]
    {
        assert!(whole.contains(part), "{part} in {mail}");
    }
    assert!(stage.sql("SELECT FROM mail_outbox WHERE tickets IS NOT NULL").await.is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ticket_codes_wait_encrypted_once_the_upgrade_has_finished() {
    const CODE: &str = "ADMIT-ONE";
    let mut stage = stage(into_folder).await;
    stage.sql("ALTER TABLE mail_outbox ALTER due_at SET DEFAULT 'infinity'").await;
    let readable = format!("SELECT FROM mail_outbox m WHERE m::text LIKE '%{CODE}%'");
    for version in [3, 4] {
        crate::companies::announce(&stage.service, version, &[]).await;
        let order =
            json!({"reference": "GUEST234", "starts_at_local": "2027-03-01T20:15:00+01:00"}).to_string();
        let ticket = Some(Ticket { order, code: CODE.into(), ..Ticket::default() });
        let (address, details) =
            ("guest@marquee.example".into(), Some(Details { ticket, ..Details::default() }));
        stage
            .send_notices("eu", &[Notice { address, details, ..notice("", "order_confirmed", "GUEST234") }])
            .await;
        assert_eq!(stage.sql(&readable).await.len(), 1, "only the mail that release 3 may have to send");
    }
    let config = stage.service.config.clone();
    stage.service.stop().await;
    stage.service = Service::start(config).await;
    assert!(stage.sql(&readable).await.is_empty());

    stage.sql("UPDATE mail_outbox SET due_at = now()").await;
    stage.idle().await;
    let image = papers::picture::code_png(&common::qr::modules(CODE).unwrap()).unwrap();
    let whole = mails(stage.folder.path()).concat().replace('\n', "");
    assert_eq!(whole.matches(&data_encoding::BASE64.encode(&image)).count(), 2);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_an_smtp_outage_each_mail_arrives_except_those_to_deleted_accounts() {
    let Some(python) = Smtp::python() else { return };
    let port = common::loopback::unused_address().unwrap().port();
    let smtp_url = Secret::new(format!("smtp://127.0.0.1:{port}"));
    let stage = stage(|_| MailConfig { smtp_url, ..MailConfig::default() }).await;
    let s = &stage.service;
    let (ann, gone) = (s.sign_up("ann").await, s.sign_up("gone").await);
    let guest =
        Notice { address: "guest@marquee.example".into(), ..notice("", "show_rescheduled", "GUEST234") };
    stage.send_notices("eu", &[notice(&ann, "order_confirmed", "FIRST234"), guest.clone()]).await;
    stage.send_notices("us", &[notice(&gone, "order_confirmed", "GONE2345"), guest]).await;
    let tried = "SELECT count(*) FROM mail_outbox WHERE kind = 'order_confirmed' AND attempts > 0";
    eventually("an attempt that failed", async || stage.sql(tried).await[0].get::<_, i64>(0) > 0).await;
    let token = s.token("ann").await;
    s.delete("/v1/me", &s.token("gone").await).await.expect(204);
    // The mail must go to the address that the account has when the mail is sent.
    s.patch("/v1/me", &token, json!({"email": "ann@new.example"})).await.expect(200);
    stage.sql("UPDATE mail_outbox SET due_at = now() WHERE done_at IS NULL").await;

    let _up = Smtp::start(&python, port, stage.folder.path(), 1);
    stage.idle().await;
    let (anns, guests) = (stage.to("ann@new.example"), stage.to("guest@marquee.example"));
    assert_eq!((anns.len(), guests.len()), (1, 1), "{anns:?} {guests:?}");
    assert!(anns[0].contains("Am=C3=A9lie") && guests[0].contains("2027-02-28 18:00"));
    let id = anns[0].lines().find(|line| line.starts_with("Message-ID: <")).unwrap();
    assert_eq!(mails(stage.folder.path()).iter().filter(|m| m.contains(id)).count(), 1);
    assert!(stage.to("ann@marquee.example").is_empty() && stage.to("gone@marquee.example").is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mail_that_fails_does_not_hold_back_the_rest_of_its_batch() {
    let stage = stage(into_folder).await;
    let ann = stage.service.sign_up("ann").await;
    stage.idle().await;
    // The oldest mail is of a kind that this release cannot send.
    let insert = format!(
        "INSERT INTO mail_outbox (id, channel, kind, user_id, address, text, created_at)
         SELECT gen_random_uuid(), 'order', CASE n WHEN 1 THEN 'unknown' ELSE 'order_confirmed' END, '{}', '', 'text',
                now() + n * interval '1 microsecond' - interval '1 second'
           FROM generate_series(1, 20) n",
        ann.parse::<UserId>().unwrap().0
    );
    stage.sql(&insert).await;
    let sent =
        "SELECT count(*) FROM mail_outbox WHERE channel = 'order' AND outcome = 'sent' AND attempts = 1";
    eventually("19 mails at their first attempt", async || stage.sql(sent).await[0].get::<_, i64>(0) == 19)
        .await;
    assert_eq!(stage.to("ann@marquee.example").len(), 19);
    assert_eq!(stage.sql("SELECT FROM mail_outbox WHERE done_at IS NULL").await.len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rush_of_orders_does_not_delay_a_password_reset() {
    let stage = stage(into_folder).await;
    let ann = stage.service.sign_up("ann").await;
    stage.idle().await;
    let rush: Vec<Notice> = (0..1_000).map(|_| notice(&ann, "order_confirmed", "RUSH2345")).collect();
    for _ in 0..5 {
        let rush: Vec<_> =
            rush.iter().map(|n| Notice { id: common::clock::uuid_v7().to_string(), ..n.clone() }).collect();
        stage.send_notices("eu", &rush).await;
    }
    let forgot = json!({"email": "ann@marquee.example"});
    stage.service.post("/v1/auth/password/forgot", "", forgot).await.expect(202);
    let reset = "Choose a new password";
    eventually("the password reset mail", async || {
        to(&mails(stage.folder.path()), "ann@marquee.example", reset).len() == 1
    })
    .await;
    let left =
        stage.sql("SELECT count(*) FROM mail_outbox WHERE done_at IS NULL AND channel = 'order'").await;
    assert!(
        left[0].get::<_, i64>(0) > 0,
        "all order mails were sent before the reset, so the test proves nothing"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_mail_configuration_notices_do_not_accumulate() {
    let (postgres, service) = support::start().await;
    let ann = service.sign_up("ann").await;
    let url = format!("http://{}", service.config.grpc_listen);
    let mut client = NoticesClient::connect(url).await.unwrap();
    let notices = vec![notice(&ann, "order_confirmed", "FIRST234")];
    client.tell(TellRequest { teller: "eu".into(), notices }).await.unwrap();
    let pool = migrations::pool(&postgres.url("global"), 1).unwrap();
    let select = "SELECT count(*) FROM mail_outbox WHERE kind = 'order_confirmed'";
    let count: i64 = pool.get().await.unwrap().query_one(select, &[]).await.unwrap().get(0);
    assert_eq!(count, 0);
}
