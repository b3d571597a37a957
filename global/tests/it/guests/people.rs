//! Consent, export and erasure cover a person's account and all guests with the address.

use common::data_grant;
use common::personal::MonthKeys;
use serde_json::{Value, json};

use super::{EMAIL, Stage, new_order, stage};
use crate::forgetting::{months, person_keys};
use crate::support::PASSWORD;

impl Stage {
    async fn assert_in_no_table(&self, text: &str) {
        let sql = format!(
            "DO $$ DECLARE name text; hits bigint; BEGIN
                 FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP
                     EXECUTE format('SELECT count(*) FROM %I t WHERE t::text ILIKE $1', name) INTO hits USING '%{text}%';
                     ASSERT hits = 0, name;
                 END LOOP;
                 ASSERT NOT EXISTS (SELECT FROM guests JOIN users ON id = user_id WHERE deleted_at IS NOT NULL);
             END $$"
        );
        self.sql(&sql).await;
    }

    /// The accounts whose orders regions add to this export for this token.
    async fn granted(&self, data: &Value, token: &str) -> Value {
        let keys = MonthKeys::default();
        keys.set(&months(&self.service, true).await.unwrap()).unwrap();
        let claims = serde_json::from_value(self.claims(token).await).unwrap();
        json!(data_grant::open(&keys, &claims, data["grants"][0].as_str().unwrap().as_bytes()))
    }

    async fn erase(&self, email: &str) -> Value {
        let root = self.service.token("root").await;
        self.service.post("/v1/people/erase", &root, json!({ "email": email })).await.expect(200).body
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_with_a_verified_address_exports_and_erases_all_its_guests() {
    let stage = stage().await;
    let s = &stage.service;
    stage.invite(EMAIL).await;
    let mut guests = Vec::new();
    for email in [EMAIL, "ANN@Marquee.example"].repeat(6) {
        guests.push(stage.guest(email).await);
    }
    stage.token_of_an_order_mail(&guests[0].1, EMAIL).await;
    let (neighbour, _) = stage.guest("anna@marquee.example").await;
    let (id, ann) = (s.sign_up("ann").await, s.token("ann").await);
    stage.verify(EMAIL).await;

    let data = s.get("/v1/me/data", &ann).await.expect(200).body;
    assert_eq!(
        ["guests", "sessions", "invitations"].map(|list| data[list].as_array().unwrap().len()),
        [12, 13, 1]
    );
    let all: Vec<&str> =
        [id.as_str()].into_iter().chain(guests.iter().map(|guest| guest.1.as_str())).collect();
    assert_eq!(stage.granted(&data, &ann).await, json!(all));
    assert_eq!(stage.granted(&data, &neighbour).await, Value::Null);

    s.delete("/v1/me", &ann).await.expect(204);
    stage.assert_in_no_table(EMAIL).await;
    assert!(person_keys(s, &all).await.is_empty());
    s.get("/v1/auth/verify", &guests[11].0).await.problem(401, "invalid-token");
    s.get("/v1/me", &neighbour).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_session_that_has_proved_the_address_acts_for_the_person() {
    let stage = stage().await;
    let s = &stage.service;
    let ((company, invitation), (earlier, earlier_id)) =
        (stage.invite(EMAIL).await, stage.guest(EMAIL).await);
    s.sign_up("ann").await;
    for stranger in [s.token("ann").await, stage.guest(EMAIL).await.0] {
        let data = s.get("/v1/me/data", &stranger).await.expect(200).body;
        assert_eq!(json!([data["guests"], data["invitations"], data["grants"]]), json!([[], [], null]));
        s.delete("/v1/me", &stranger).await.expect(204);
    }
    s.sign_up("ann").await;
    let (ann, proven) = (s.token("ann").await, stage.proven_guest(EMAIL).await);
    let consent = format!("/v1/me/consents/{company}");
    for giver in [&ann, &earlier] {
        s.send(s.request(reqwest::Method::PUT, &consent, Some(giver))).await.expect(204);
    }
    s.delete(&consent, &proven).await.expect(204);
    let news = s.get(&format!("/v1/companies/{company}/consents"), &s.token("root").await).await;
    assert_eq!(news.body["items"], json!([]));

    let data = s.get("/v1/me/data", &proven).await.expect(200).body;
    assert_eq!(stage.granted(&data, &proven).await, json!([data["account"]["id"], earlier_id]));
    s.delete("/v1/me", &proven).await.expect(204);
    s.get("/v1/me", &earlier).await.expect(401);
    s.post("/v1/auth/invitations/accept", &ann, json!({ "token": invitation })).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_admin_exports_and_erases_a_person_by_address() {
    let stage = stage().await;
    let (s, root) = (&stage.service, stage.service.token("root").await);
    let person = json!({"email": " Ann@MARQUEE.example"});
    s.post("/v1/people/export", &root, person.clone()).await.problem(409, "upgrade-not-finished");
    stage.invite(EMAIL).await;
    let (account, (token, guest)) = (s.sign_up("ann").await, stage.guest(EMAIL).await);
    stage.sql("UPDATE sessions SET created_at = now() - interval '1 hour'").await;
    for path in ["/v1/people/export", "/v1/people/erase"] {
        s.post(path, &token, person.clone()).await.problem(403, "forbidden");
        s.post(path, &root, person.clone()).await.problem(403, "password-required");
        s.post(path, &root, json!({"email": "ann"})).await.problem(422, "invalid-request");
    }
    let confirmed = |email: &str| json!({"email": email, "current_password": PASSWORD});
    let data = s.post("/v1/people/export", &root, confirmed(EMAIL)).await.expect(200).body;
    assert_eq!(json!([data["account"]["id"], data["guests"][0]["id"]]), json!([account, guest]));
    assert_eq!(stage.granted(&data, &root).await, json!([account, guest]));
    s.post("/v1/people/erase", &root, confirmed("root@marquee.example"))
        .await
        .problem(409, "person-is-staff");

    for count in [1, 0] {
        let erased = stage.erase(" Ann@MARQUEE.example").await;
        assert_eq!(erased, json!({"accounts": count, "guests": count, "invitations": count}));
    }
    stage.assert_in_no_table(EMAIL).await;
    let data = s.post("/v1/people/export", &root, confirmed(EMAIL)).await.expect(200).body;
    assert_eq!(json!([data["account"], data["grants"]]), json!([null, []]));
    for action in ["user.export", "user.erase", "user.delete"] {
        let lines = s.get(&format!("/v1/audit?action={action}"), &root).await.expect(200).body;
        assert_eq!(lines["items"].as_array().unwrap().len(), 2, "{action}");
    }
    stage.guest("ÖZ@marquee.example").await;
    assert_eq!(stage.erase("öz@marquee.example").await["guests"], 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_guest_belongs_to_the_address_that_gets_its_orders() {
    let stage = stage().await;
    let (s, staff) = (&stage.service, stage.service.sign_up("staff").await);
    let redirect = async |from: &str, to: &str| {
        let (order, (_, guest)) = (new_order(), stage.guest(from).await);
        stage.token_of_a_mail_about(&order, &guest, from, "Rex").await;
        stage.correct(&order, &staff, &guest, to).await;
        let link = stage.token_of_a_mail_about(&order, &guest, to, "Rex").await;
        (guest, link)
    };
    redirect("anm@marquee.example", EMAIL).await;
    assert_eq!(stage.erase("anm@marquee.example").await["guests"], 0);

    // Ben has bought for himself too.
    let (ben, link) = redirect("ben@marquee.example", EMAIL).await;
    let own_link = stage.token_of_an_order_mail(&ben, "ben@marquee.example").await;
    let session = stage.open_link(&link).await.expect(200).text("access_token");
    assert_eq!(stage.erase(EMAIL).await["guests"], 1);
    stage.assert_in_no_table(EMAIL).await;
    stage.open_link(&link).await.problem(422, "invalid-mail-token");
    s.get("/v1/me", &session).await.expect(401);
    stage.open_link(&own_link).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_forwarded_link_reveals_no_later_checkouts() {
    let stage = stage().await;
    let s = &stage.service;
    stage.invite(EMAIL).await;
    let forwarded = stage.proven_guest(EMAIL).await;
    stage.guest(EMAIL).await;
    stage.sql("UPDATE users SET created_at = created_at - interval '25 hours'").await;
    let newest = stage.proven_guest(EMAIL).await;
    let accounts_read_by = async |token: &str| {
        let data = s.get("/v1/me/data", token).await.expect(200).body;
        stage.granted(&data, token).await.as_array().unwrap().len()
    };
    assert_eq!([accounts_read_by(&forwarded).await, accounts_read_by(&newest).await], [2, 3]);
    s.post("/v1/auth/guest/password", &forwarded, json!({ "password": PASSWORD })).await.expect(200);
    assert_eq!(accounts_read_by(&forwarded).await, 2);
    stage.verify(EMAIL).await;
    assert_eq!(accounts_read_by(&forwarded).await, 3);
}
