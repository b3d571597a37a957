//! Guests, tested through the running service: sessions without a password, links in mails about orders, and the change
//! into an account. Also refreshes that are repeated because their answer was lost.

#![allow(clippy::unwrap_used, reason = "tests may unwrap")]

mod support;

use common::config::Config as _;
use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{ConfirmationReply, ConfirmationRequest, Notice, Refusal, TellRequest};
use common::{ReservationId, ShowId};
use global::MailConfig;
use jiff::Timestamp;
use migrations::Schema;
use migrations::testing::TestPostgres;
use serde_json::{Value, json};
use support::mails::{mails, to};
use support::{Answer, PASSWORD, Service, config, eventually};

const EMAIL: &str = "ann@marquee.example";

struct Stage {
    postgres: TestPostgres,
    service: Service,
    folder: tempfile::TempDir,
}

async fn stage() -> Stage {
    let folder = tempfile::tempdir().unwrap();
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("global", Schema::Global).await;
    let mail = MailConfig {
        folder: folder.path().display().to_string(),
        link_url: "https://tickets.example".into(),
        ..MailConfig::default()
    };
    let config = global::Config { mail, ..config(&url) };
    assert_eq!(config.problems(), Vec::<String>::new());
    Stage { postgres, service: Service::start(config).await, folder }
}

impl Stage {
    async fn open(&self, email: &str) -> Answer {
        self.service.post("/v1/auth/guest", "", json!({"email": email, "name": "Ann Example"})).await
    }

    async fn sql(&self, sql: &str) {
        let pool = migrations::pool(&self.postgres.url("global"), 1).unwrap();
        pool.get().await.unwrap().batch_execute(sql).await.unwrap();
    }

    async fn claims(&self, token: &str) -> Value {
        self.service.get("/v1/auth/verify", token).await.expect(200).body
    }

    /// Reports a paid order of this user, and returns the token of the link in the mail.
    async fn token_of_an_order_mail(&self, user: &str, email: &str) -> String {
        let show = ShowId::new(&"eu".parse().unwrap());
        let reservation = ReservationId::new(show, Timestamp::now(), rand::random()).to_string();
        let notice = Notice {
            id: uuid::Uuid::now_v7().to_string(),
            at_micros: Timestamp::now().as_microsecond(),
            user_id: user.into(),
            kind: "order_confirmed".into(),
            reservation_id: reservation.clone(),
            reference: "FIRST234".into(),
            title: "Vertigo".into(),
            starts_at_local: "2027-03-01T20:15:00+01:00".into(),
            cinema: "Lichtburg".into(),
            seats: vec!["A1".into()],
            ..Notice::default()
        };
        let url = format!("http://{}", self.service.config.grpc_listen);
        let mut client = NoticesClient::connect(url).await.unwrap();
        client.tell(TellRequest { teller: "eu".into(), notices: vec![notice] }).await.unwrap();
        let link = format!("https://tickets.example/account/tickets?reservation={reservation}&token=");
        let mut token = None;
        eventually("a mail with a link", async || {
            let mails = mails(self.folder.path());
            let texts = to(&mails, email, "Your tickets").into_iter().map(|mail| plain(mail));
            token =
                texts.filter_map(|mail| Some(mail.split_once(&link)?.1.lines().next()?.to_owned())).next();
            token.is_some()
        })
        .await;
        token.unwrap()
    }
}

impl Stage {
    /// Requests a confirmation as the region `eu` does for a member of staff.
    async fn prepare_confirmation(&self, staff: &str, user: &str, address: &str) -> ConfirmationReply {
        let url = format!("http://{}", self.service.config.grpc_listen);
        let request = ConfirmationRequest {
            region: "eu".into(),
            user_id: user.into(),
            address: address.into(),
            staff_id: staff.into(),
            staff_address: "192.0.2.7".into(),
        };
        let mut client = NoticesClient::connect(url).await.unwrap();
        client.prepare_confirmation(request).await.unwrap().into_inner()
    }
}

/// Decodes what the link of a quoted-printable mail contains.
fn plain(mail: &str) -> String {
    mail.replace("=\n", "").replace("=3D", "=")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_guest_gets_a_separate_account_even_if_the_address_is_in_use() {
    let stage = stage().await;
    let s = &stage.service;
    let known = stage.open(EMAIL).await.expect(200);
    assert_eq!(known.headers["cache-control"], "no-store");
    let owner = s.sign_up("ann").await;
    let again = stage.open(EMAIL).await.expect(200);
    let fields = |answer: &Answer| answer.body.as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    assert_eq!(fields(&known), fields(&again), "the answer does not depend on other accounts");

    let access = again.text("access_token");
    let claims = stage.claims(&access).await;
    assert_eq!((&claims["guest"], &claims["roles"]), (&json!(true), &json!([{"role": "customer"}])));
    assert_ne!(claims["sub"], owner.as_str());
    let me = s.get("/v1/me", &access).await.expect(200).body;
    assert_eq!(
        (&me["email"], &me["email_verified"], &me["guest"]),
        (&json!(EMAIL), &json!(false), &json!(true))
    );

    // The address signs the owner in, who is not affected by the guests.
    let signed_in = s.sign_in(EMAIL).await.expect(200).text("access_token");
    let claims = stage.claims(&signed_in).await;
    assert_eq!((claims["sub"].as_str(), claims.get("guest")), (Some(owner.as_str()), None));
    s.delete("/v1/me", &access).await.expect(204);
    s.get("/v1/me", &signed_in).await.expect(200);

    let invalid = s.post("/v1/auth/guest", "", json!({"email": "ann", "name": ""})).await;
    assert_eq!(invalid.problem(422, "invalid-request").body["errors"].as_array().unwrap().len(), 2);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_link_in_an_order_mail_opens_the_session_until_the_guest_has_a_password() {
    let stage = stage().await;
    let s = &stage.service;
    let access = stage.open(EMAIL).await.expect(200).text("access_token");
    let user = stage.claims(&access).await["sub"].as_str().unwrap().to_owned();
    let token = stage.token_of_an_order_mail(&user, EMAIL).await;
    for _ in 0..2 {
        let opened = s.post("/v1/auth/guest/open", "", json!({"token": token})).await.expect(200);
        assert_eq!(stage.claims(&opened.text("access_token")).await["sub"], user.as_str());
    }
    assert_eq!(s.get("/v1/me", &access).await.body["email_verified"], true);
    // The token has no other purpose.
    s.post("/v1/auth/email/verify", "", json!({"token": token})).await.problem(422, "invalid-mail-token");

    let password = |username: Option<&str>| json!({"password": PASSWORD, "username": username});
    let weak = json!({"password": "ann"});
    s.post("/v1/auth/guest/password", &access, weak).await.problem(422, "invalid-request");
    let account = s.post("/v1/auth/guest/password", &access, password(Some("ann"))).await.expect(200).body;
    assert_eq!((&account["id"], &account["guest"]), (&json!(user), &json!(false)));
    assert_eq!(account["email_verified"], false, "whoever opened the link may not be who set the password");
    let signed_in = s.sign_in(EMAIL).await.expect(200).text("access_token");
    assert_eq!(stage.claims(&signed_in).await["sub"], user.as_str());
    s.post("/v1/auth/guest/password", &access, password(None)).await.problem(409, "not-a-guest");
    s.post("/v1/auth/guest/open", "", json!({"token": token})).await.problem(422, "invalid-mail-token");

    let other = stage.open(EMAIL).await.expect(200).text("access_token");
    s.post("/v1/auth/guest/password", &other, password(None)).await.problem(409, "email-taken");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn guests_are_limited_by_network_and_by_verified_address() {
    let stage = stage().await;
    for _ in 0..3 {
        stage.open(EMAIL).await.expect(200);
    }
    // 300 guests of this network.
    let copies = "INSERT INTO users (id, email, username, name, guest)
                  SELECT gen_random_uuid(), 'ann@marquee.example', 'copy-' || n, '', true FROM generate_series(1, 297) n;
                  INSERT INTO guests (user_id, network, contact, check_at)
                  SELECT u.id, g.network, g.contact, now() + interval '1 day'
                  FROM users u, (SELECT * FROM guests LIMIT 1) g WHERE u.username LIKE 'copy-%'";
    stage.sql(copies).await;
    let refused = stage.open("bob@marquee.example").await.problem(429, "too-many-attempts");
    assert!(refused.headers.contains_key("retry-after"));
    // Once their addresses are verified, they count only for these.
    stage.sql("UPDATE users SET email_verified = true WHERE guest").await;
    stage.open("bob@marquee.example").await.expect(200);
    stage.open(EMAIL).await.problem(429, "too-many-attempts");
    stage.sql("UPDATE guests SET opened_at = now() - interval '2 hours'").await;
    stage.open(EMAIL).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_answer_can_be_requested_again_for_some_seconds() {
    let stage = stage().await;
    let s = &stage.service;
    let first = stage.open(EMAIL).await.expect(200).text("refresh_token");
    let lost = s.refresh(&first).await.expect(200);
    let repeated = s.refresh(&first).await.expect(200);
    assert_eq!(lost.text("refresh_token"), repeated.text("refresh_token"));
    s.get("/v1/me", &repeated.text("access_token")).await.expect(200);

    stage.sql("UPDATE sessions SET last_seen_at = now() - interval '11 seconds'").await;
    s.refresh(&first).await.problem(401, "invalid-grant");
    s.refresh(&repeated.text("refresh_token")).await.problem(401, "invalid-grant");
    s.get("/v1/me", &repeated.text("access_token")).await.problem(401, "invalid-token");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn staff_correct_a_mistyped_address_and_links_to_the_old_one_stop_working() {
    let stage = stage().await;
    let s = &stage.service;
    let root = s.token("root").await;
    let staff = stage.claims(&root).await["sub"].as_str().unwrap().to_owned();
    let access = stage.open("anm@marquee.example").await.expect(200).text("access_token");
    let user = stage.claims(&access).await["sub"].as_str().unwrap().to_owned();
    let old = stage.token_of_an_order_mail(&user, "anm@marquee.example").await;
    // The owner of the mistyped address opens the link.
    s.post("/v1/auth/guest/open", "", json!({"token": old})).await.expect(200);

    assert_eq!(stage.prepare_confirmation(&staff, &user, EMAIL).await.refusal(), Refusal::Unspecified);
    s.post("/v1/auth/guest/open", "", json!({"token": old})).await.problem(422, "invalid-mail-token");
    s.get("/v1/me", &access).await.problem(401, "invalid-token");
    let new = stage.token_of_an_order_mail(&user, EMAIL).await;
    let opened = s.post("/v1/auth/guest/open", "", json!({"token": new})).await.expect(200);
    let me = s.get("/v1/me", &opened.text("access_token")).await.expect(200).body;
    assert_eq!((&me["id"], &me["email"]), (&json!(user), &json!(EMAIL)));
    let line = s.get("/v1/audit?action=user.correct_email", &root).await.expect(200).body["items"][0].clone();
    assert_eq!((&line["actor"], &line["target"]), (&json!(staff), &json!(user)));
    assert!(!line.to_string().contains("marquee.example"), "the audit log outlives the address: {line}");

    // An account with a password belongs to its owner. The mail to its present address can be sent again.
    let owner = s.sign_up("bob").await;
    let refused = stage.prepare_confirmation(&staff, &owner, "eve@marquee.example").await;
    assert_eq!(refused.refusal(), Refusal::NotAGuest);
    assert_eq!(stage.prepare_confirmation(&staff, &owner, "").await.refusal(), Refusal::Unspecified);
    let bad = stage.prepare_confirmation(&staff, "", "a@b.example, c@d.example").await;
    assert_eq!(bad.refusal(), Refusal::InvalidAddress);

    let mut sent = 0;
    let limited = loop {
        let reply = stage.prepare_confirmation(&staff, "", "victim@marquee.example").await;
        if reply.refusal() != Refusal::Unspecified {
            break reply;
        }
        sent += 1;
        assert!(sent < 20, "there is no limit");
    };
    assert_eq!((limited.refusal(), sent), (Refusal::TooManyMessages, 5));
    assert!(limited.retry_after_secs > 60);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_guest_who_lost_the_mails_gets_new_links() {
    let stage = stage().await;
    let s = &stage.service;
    let buy = async |email: &str| {
        let access = stage.open(email).await.expect(200).text("access_token");
        let user = stage.claims(&access).await["sub"].as_str().unwrap().to_owned();
        stage.token_of_an_order_mail(&user, email).await;
        user
    };
    let mut buyers = [buy(EMAIL).await, buy(EMAIL).await];
    buyers.sort();
    stage.open(EMAIL).await.expect(200);
    let request = |email: &str| s.post("/v1/auth/guest/links", "", json!({ "email": email }));
    let mails_to = |email: &str| {
        let mails = mails(stage.folder.path());
        to(&mails, email, "The links to your tickets").into_iter().map(|mail| plain(mail)).collect::<Vec<_>>()
    };

    let (unknown, known) = (request("nobody@marquee.example").await, request(EMAIL).await);
    assert_eq!((unknown.status, &unknown.body), (known.status, &known.body));
    known.expect(202);
    eventually("a mail with links", async || !mails_to(EMAIL).is_empty()).await;
    let mail = mails_to(EMAIL).remove(0);
    let links =
        mail.lines().filter_map(|line| line.strip_prefix("https://tickets.example/account/tickets?token="));
    let mut opened = Vec::new();
    for token in links {
        let session = s.post("/v1/auth/guest/open", "", json!({ "token": token })).await.expect(200);
        opened.push(stage.claims(&session.text("access_token")).await["sub"].as_str().unwrap().to_owned());
    }
    opened.sort();
    assert_eq!(opened, buyers, "one link for each guest with tickets");

    for _ in 0..8 {
        request(EMAIL).await.expect(202);
    }
    // Mails are sent in their order, so these are all.
    buy("bob@marquee.example").await;
    request("bob@marquee.example").await.expect(202);
    eventually("the last mail", async || !mails_to("bob@marquee.example").is_empty()).await;
    assert_eq!((mails_to(EMAIL).len(), mails_to("nobody@marquee.example").len()), (5, 0));
}
