//! Guests, tested through the running service: sessions without a password, links in mails about orders, and the change
//! into an account. Also refreshes that are repeated because their answer was lost.

mod address_claims;
mod corrections;
mod of_regions;
mod people;
mod proof;

use common::config::Config as _;
use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{ConfirmationReply, ConfirmationRequest, Notice, Refusal, TellRequest};
use common::{ReservationId, ShowId};
use global::MailConfig;
use migrations::Schema;
use migrations::testing::TestPostgres;
use serde_json::{Value, json};

use crate::companies::{announce, new_company};
use crate::support::mails::{mails, to};
use crate::support::{Answer, PASSWORD, Service, config, eventually};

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
        self.token_of_a_mail_about(&new_order(), user, email, "Lichtburg").await
    }

    async fn token_of_a_mail_about(
        &self,
        reservation: &str,
        user: &str,
        email: &str,
        cinema: &str,
    ) -> String {
        let notice = Notice {
            id: common::clock::uuid_v7().to_string(),
            at_micros: common::clock::now().as_microsecond(),
            user_id: user.into(),
            kind: "order_confirmed".into(),
            reservation_id: reservation.into(),
            reference: "FIRST234".into(),
            title: "Vertigo".into(),
            starts_at_local: "2027-03-01T20:15:00+01:00".into(),
            cinema: cinema.into(),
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
        self.correct(&new_order(), staff, user, address).await
    }

    async fn open_link(&self, token: &str) -> Answer {
        self.service.post("/v1/auth/guest/open", "", json!({ "token": token })).await
    }

    /// The token of the first link to this page in a mail to this address.
    async fn mailed_token(&self, email: &str, page: &str) -> String {
        let (recipient, link) = (format!("To: {email}\n"), format!("/account/{page}?token="));
        let token_in = |mail: &String| Some(mail.split_once(&link)?.1.lines().next()?.to_owned());
        let find =
            || mails(self.folder.path()).iter().filter(|mail| mail.contains(&recipient)).find_map(token_in);
        eventually("a mail with a link", async || find().is_some()).await;
        find().unwrap()
    }

    async fn verify(&self, email: &str) {
        let token = self.mailed_token(email, "verify").await;
        self.service.post("/v1/auth/email/verify", "", json!({ "token": token })).await.expect(204);
    }

    /// Invites the address to a new company. Returns the company and the token.
    async fn invite(&self, email: &str) -> (String, String) {
        let (s, root) = (&self.service, self.service.token("root").await);
        announce(s, 4, &[]).await;
        let (company, body) =
            (new_company(s, &root).await, json!({"email": email, "roles": [{"role": "employee"}]}));
        s.post(&format!("/v1/companies/{company}/invitations"), &root, body).await.expect(201);
        (company, self.mailed_token(email, "invitation").await)
    }

    /// The access token of a new guest who has opened the link to the tickets.
    async fn proven_guest(&self, email: &str) -> String {
        let link = self.token_of_an_order_mail(&self.guest(email).await.1, email).await;
        self.open_link(&link).await.expect(200).text("access_token")
    }

    /// Returns the guest's access token and id.
    async fn guest(&self, email: &str) -> (String, String) {
        let access = self.open(email).await.expect(200).text("access_token");
        let id = self.claims(&access).await["sub"].as_str().unwrap().to_owned();
        (access, id)
    }

    async fn correct(&self, order: &str, staff: &str, user: &str, address: &str) -> ConfirmationReply {
        let url = format!("http://{}", self.service.config.grpc_listen);
        let request = ConfirmationRequest {
            region: "eu".into(),
            user_id: user.into(),
            address: address.into(),
            staff_id: staff.into(),
            staff_address: "192.0.2.7".into(),
            reservation_id: order.into(),
        };
        let mut client = NoticesClient::connect(url).await.unwrap();
        client.prepare_confirmation(request).await.unwrap().into_inner()
    }
}

fn new_order() -> String {
    ReservationId::new(ShowId::new(&"eu".parse().unwrap()), common::clock::now(), rand::random()).to_string()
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
async fn the_first_password_ends_all_other_sessions() {
    let stage = stage().await;
    let s = &stage.service;
    for (setter, email) in [(0, EMAIL), (1, "ben@marquee.example")] {
        let checkout = stage.open(email).await.expect(200);
        let user = stage.claims(&checkout.text("access_token")).await["sub"].take();
        let link = stage.token_of_an_order_mail(user.as_str().unwrap(), email).await;
        let sessions =
            [checkout, stage.open_link(&link).await.expect(200), stage.open_link(&link).await.expect(200)];
        let password = json!({ "password": PASSWORD });
        s.post("/v1/auth/guest/password", &sessions[setter].text("access_token"), password).await.expect(200);
        for (index, session) in sessions.iter().enumerate() {
            let status = if index == setter { 200 } else { 401 };
            s.get("/v1/me", &session.text("access_token")).await.expect(status);
            s.refresh(&session.text("refresh_token")).await.expect(status);
        }
    }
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
async fn a_guest_cannot_become_staff() {
    let stage = stage().await;
    let s = &stage.service;
    let token = stage.open(EMAIL).await.expect(200).text("access_token");
    let path = format!("/v1/users/{}/roles", s.get("/v1/me", &token).await.text("id"));
    let (root, roles) =
        (s.token("root").await, json!([{"role": "customer"}, {"role": "employee", "region": "eu"}]));
    let refused = s.put(&path, &root, roles.clone()).await.problem(422, "invalid-request");
    assert_eq!(refused.body["errors"][0]["field"], "[1].role");
    s.post("/v1/auth/guest/password", &token, json!({ "password": PASSWORD })).await.expect(200);
    s.put(&path, &root, roles).await.expect(200);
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
    let order = new_order();
    let old = stage.token_of_a_mail_about(&order, &user, "anm@marquee.example", "Rex").await;
    // The owner of the mistyped address opens the link.
    s.post("/v1/auth/guest/open", "", json!({"token": old})).await.expect(200);

    assert_eq!(stage.correct(&order, &staff, &user, EMAIL).await.refusal(), Refusal::Unspecified);
    s.post("/v1/auth/guest/open", "", json!({"token": old})).await.problem(422, "invalid-mail-token");
    s.get("/v1/me", &access).await.problem(401, "invalid-token");
    let new = stage.token_of_a_mail_about(&order, &user, EMAIL, "Rex").await;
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
async fn a_guest_who_corrects_the_address_after_paying_gets_the_tickets_there() {
    let stage = stage().await;
    let (s, mistyped) = (&stage.service, "ann@marquee.exmaple");
    let (session, user) = stage.guest(mistyped).await;
    stage.token_of_an_order_mail(&user, mistyped).await;
    s.patch("/v1/me", &session, json!({"email": EMAIL})).await.expect(200);
    s.post("/v1/auth/guest/links", "", json!({"email": EMAIL})).await.expect(202);

    let sent =
        || to(&mails(stage.folder.path()), EMAIL, "The links to your tickets").pop().map(|mail| plain(mail));
    eventually("a mail with links", async || sent().is_some()).await;
    let mail = sent().unwrap();
    let link = mail.lines().find_map(|line| Some(line.split_once("?token=")?.1)).unwrap();
    let token = stage.open_link(link).await.expect(200).text("access_token");
    assert_eq!(stage.claims(&token).await["sub"], user);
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_link_to_a_corrected_address_opens_that_order_and_not_the_account() {
    const EVE: &str = "eve@marquee.example";
    let stage = stage().await;
    let (s, staff) = (&stage.service, stage.service.sign_up("staff").await);
    let (own_session, user) = stage.guest(EMAIL).await;
    let (corrected, other) = (new_order(), new_order());
    let of_other = stage.token_of_a_mail_about(&other, &user, EMAIL, "Rex").await;
    stage.token_of_a_mail_about(&corrected, &user, EMAIL, "Rex").await;
    assert_eq!(stage.correct(&corrected, &staff, &user, EVE).await.refusal(), Refusal::Unspecified);
    let link = stage.token_of_a_mail_about(&corrected, &user, EVE, "Rex").await;

    let opened = stage.open_link(&link).await.expect(200);
    let refreshed = s.refresh(&opened.text("refresh_token")).await.expect(200);
    for token in [opened.text("access_token"), refreshed.text("access_token")] {
        let claims = stage.claims(&token).await;
        assert_eq!((&claims["reservation_id"], &claims["roles"]), (&json!(corrected), &json!([])));
        s.post("/v1/auth/guest/password", &token, json!({"password": PASSWORD}))
            .await
            .problem(403, "forbidden");
        s.patch("/v1/me", &token, json!({"email": EVE})).await.problem(403, "forbidden");
        s.delete("/v1/me", &token).await.problem(403, "forbidden");
        s.get("/v1/auth/sessions", &token).await.problem(403, "forbidden");
        assert_eq!(s.get("/v1/me", &token).await.expect(200).body["email"], EVE);
    }
    // The guest keeps the account, the other order's link, and the mails about further orders.
    assert_eq!(s.get("/v1/me", &own_session).await.expect(200).body["email"], EMAIL);
    let order_of = async |link: &str| {
        let token = stage.open_link(link).await.expect(200).text("access_token");
        stage.claims(&token).await["reservation_id"].as_str().unwrap().to_owned()
    };
    assert_eq!(order_of(&of_other).await, other);

    // New links are no way around this, for either address.
    for (email, order) in [(EVE, &corrected), (EMAIL, &other)] {
        s.post("/v1/auth/guest/links", "", json!({ "email": email })).await.expect(202);
        let sent = || {
            to(&mails(stage.folder.path()), email, "The links to your tickets").pop().map(|mail| plain(mail))
        };
        eventually("a mail with links", async || sent().is_some()).await;
        let mail = sent().unwrap();
        let links: Vec<&str> = mail.lines().filter_map(|line| Some(line.split_once("?token=")?.1)).collect();
        assert_eq!((links.len(), &order_of(links[0]).await), (1, order));
    }
    // A second correction takes the order from the first address.
    stage.correct(&corrected, &staff, &user, "bob@marquee.example").await;
    stage.open_link(&link).await.problem(422, "invalid-mail-token");
    s.get("/v1/me", &refreshed.text("access_token")).await.problem(401, "invalid-token");
    s.delete("/v1/me", &own_session).await.expect(204);
    stage.sql("DO $$ BEGIN ASSERT NOT EXISTS (SELECT FROM corrected_orders); END $$").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_name_that_looks_like_a_link_gets_no_token() {
    let stage = stage().await;
    let (_, user) = stage.guest(EMAIL).await;
    let names = [
        "Rex https://rex.example/account/tickets?reservation=1",
        "https://rex.example/account/tickets?reservation={order}",
        "https://rex.example/?https://tickets.example/account/tickets?reservation={order}",
    ];
    for name in names {
        let order = new_order();
        let token = stage.token_of_a_mail_about(&order, &user, EMAIL, &name.replace("{order}", &order)).await;
        stage.open_link(&token).await.expect(200);
    }
    let all = plain(&mails(stage.folder.path()).join("\n"));
    let with_token: Vec<&str> = all.lines().filter(|line| line.contains("token=")).collect();
    assert_eq!(with_token.len(), names.len());
    assert!(with_token.iter().all(|line| line.starts_with("https://tickets.example/")), "{with_token:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_gets_the_guests_of_its_address_while_it_is_verified_and_theirs() {
    let stage = stage().await;
    let (s, staff) = (&stage.service, stage.service.sign_up("staff").await);
    s.sign_up("ann").await;
    let (order, (_, buyer)) = (new_order(), stage.guest("Ann@marquee.example").await);
    stage.token_of_a_mail_about(&order, &buyer, "Ann@marquee.example", "Rex").await;
    let (erased_session, erased) = stage.guest(EMAIL).await;
    stage.token_of_an_order_mail(&erased, EMAIL).await;
    let (without_order, _) = stage.guest(EMAIL).await;
    let guests = async |token: &str| stage.claims(token).await["guests"].take();
    assert_eq!(guests(&s.token("ann").await).await, Value::Null, "the address is not verified");

    stage.sql("UPDATE users SET email_verified = true").await;
    assert_eq!(guests(&s.token("ann").await).await, json!([erased, buyer]));
    assert_eq!(guests(&s.token("staff").await).await, Value::Null);
    assert_eq!(guests(&without_order).await, Value::Null);
    s.delete("/v1/me", &erased_session).await.expect(204);
    let session = s.sign_in("ann").await.expect(200);
    assert_eq!(guests(&session.text("access_token")).await, json!([buyer]));

    // The guest had mistyped the address.
    stage.correct(&order, &staff, &buyer, "anna@marquee.example").await;
    s.get("/v1/me", &session.text("access_token")).await.problem(401, "invalid-token");
    let renewed = s.refresh(&session.text("refresh_token")).await.expect(200);
    assert_eq!(guests(&renewed.text("access_token")).await, Value::Null);
}
