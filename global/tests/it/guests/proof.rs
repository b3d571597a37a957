//! Sessions that have proved nothing end when another one proves the mailbox or sets a password.

use reqwest::Method;
use serde_json::{Value, json};

use super::{EMAIL, Stage, stage};
use crate::support::{Answer, PASSWORD};

const BROWSER: &str = "Mozilla/5.0";

impl Stage {
    async fn begin_on(&self, device: &str, path: &str, body: Value) -> Answer {
        let request = self.service.request(Method::POST, path, None).header("user-agent", device);
        self.service.send(request.json(&body)).await.expect(200)
    }

    async fn open_mail_on(&self, device: &str, session: &Answer, email: &str) -> Answer {
        let user = self.service.get("/v1/me", &session.text("access_token")).await.text("id");
        let token = self.token_of_an_order_mail(&user, email).await;
        self.begin_on(device, "/v1/auth/guest/open", json!({ "token": token })).await
    }

    /// The statuses that its access token and its refresh token get.
    async fn statuses(&self, session: &Answer) -> [u16; 2] {
        let read = self.service.get("/v1/me", &session.text("access_token")).await;
        [read, self.service.refresh(&session.text("refresh_token")).await]
            .map(|answer| answer.status.as_u16())
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_ends_the_session_of_the_checkout_but_not_those_of_other_links() {
    let stage = stage().await;
    for (buyer, reader, left) in
        [(BROWSER, BROWSER, [401, 401]), ("kiosk", "app", [401, 401]), ("app", "app", [200, 401])]
    {
        let checkout = stage.begin_on(buyer, "/v1/auth/guest", json!({"email": EMAIL, "name": "Ann"})).await;
        let first = stage.open_mail_on(reader, &checkout, EMAIL).await;
        assert_eq!(stage.statuses(&checkout).await, left, "{buyer}, {reader}");
        let second = stage.open_mail_on(BROWSER, &first, EMAIL).await;
        assert_eq!(stage.statuses(&checkout).await, [401, 401]);
        assert_eq!([stage.statuses(&first).await, stage.statuses(&second).await], [[200, 200]; 2]);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_proof_of_one_address_does_not_count_for_the_next() {
    let (stage, own) = (stage().await, "eve@marquee.example");
    let eve = stage.open_mail_on(BROWSER, &stage.open(own).await, own).await;
    let (s, token) = (&stage.service, eve.text("access_token"));
    stage.guest(EMAIL).await;
    s.patch("/v1/me", &token, json!({ "email": EMAIL })).await.expect(200);
    stage.verify(EMAIL).await;
    assert_eq!(s.get("/v1/me/data", &token).await.expect(200).body["guests"], json!([]));
    stage.open_mail_on(BROWSER, &eve, EMAIL).await;
    assert_eq!(stage.statuses(&eve).await, [401, 401]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_upgrade_ends_the_weak_sessions_that_an_earlier_release_kept() {
    let stage = stage().await;
    let (s, other) = (&stage.service, "ben@marquee.example");
    let (before_password, before_link, only) =
        (stage.open(EMAIL).await, stage.open(other).await, stage.open(other).await);
    let setter = stage.open_mail_on(BROWSER, &before_password, EMAIL).await.text("access_token");
    s.post("/v1/auth/guest/password", &setter, json!({ "password": PASSWORD })).await.expect(200);
    let (signed_in, by_link) =
        (s.sign_in(EMAIL).await, stage.open_mail_on(BROWSER, &before_link, other).await);
    let as_before = "UPDATE sessions SET ended_at = NULL, expires_at = now() + interval '1 day';
                     ALTER TABLE sessions DROP COLUMN proven_address; DROP FUNCTION expire_guest_sessions CASCADE";
    stage.sql(as_before).await;
    stage.sql(include_str!("../../../../migrations/global/V39__proof_of_sessions.sql")).await;
    for (session, status) in
        [(before_password, 401), (before_link, 401), (only, 200), (signed_in, 200), (by_link, 200)]
    {
        s.refresh(&session.text("refresh_token")).await.expect(status);
    }

    // What a process of that release does during the upgrade.
    let late = stage.open("cem@marquee.example").await;
    stage.sql("UPDATE users SET guest = false WHERE email LIKE 'cem@%'").await;
    s.refresh(&late.text("refresh_token")).await.problem(401, "invalid-grant");
}
