//! Mail about accounts: which events send it, what its tokens allow, and delivery to a real SMTP server that is
//! temporarily down.
//!
//! The SMTP tests run when `E2E_PYTHON` names a Python with aiosmtpd; `scripts/test` provides both.

use std::path::Path;

use common::config::{Config as _, Secret};
use global::MailConfig;
use migrations::Schema;
use migrations::testing::TestPostgres;
use serde_json::{Value, json};

use crate::support::mails::{Smtp, mails, to};
use crate::support::{self, PASSWORD, Service, config, eventually};

/// The token of a mail, which contains it both in a link and on a line of its own.
fn token(mail: &str) -> String {
    let (_, rest) = mail.split_once("?token=").unwrap_or_else(|| panic!("no link in {mail}"));
    let token = rest.lines().next().unwrap().to_owned();
    assert!(mail.lines().any(|line| line == token), "{mail}");
    token
}

const VERIFY: &str = "Confirm your email address";
const RESET: &str = "Choose a new password";
const CHANGED: &str = "Your password was changed";

struct Stage {
    postgres: TestPostgres,
    service: Service,
    folder: tempfile::TempDir,
}

async fn stage(mail: impl FnOnce(&Path) -> MailConfig) -> Stage {
    let folder = tempfile::tempdir().unwrap();
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("global", Schema::Global).await;
    let config = global::Config { mail: mail(folder.path()), ..config(&url) };
    assert_eq!(config.problems(), Vec::<String>::new());
    Stage { postgres, service: Service::start(config).await, folder }
}

fn into_folder(folder: &Path) -> MailConfig {
    MailConfig {
        folder: folder.display().to_string(),
        link_url: "https://tickets.example".into(),
        ..MailConfig::default()
    }
}

impl Stage {
    /// Waits for `count` mails with this subject and checks that there are no more.
    async fn mails(&self, address: &str, subject: &str, count: usize) -> Vec<String> {
        let seen =
            || to(&mails(self.folder.path()), address, subject).into_iter().cloned().collect::<Vec<_>>();
        eventually(&format!("{count} × “{subject}” to {address}"), async || seen().len() >= count).await;
        let seen = seen();
        assert_eq!(seen.len(), count, "{seen:?}");
        seen
    }

    async fn sql(&self, sql: &str) -> Vec<tokio_postgres::Row> {
        let pool = migrations::pool(&self.postgres.url("global"), 1).unwrap();
        pool.get().await.unwrap().query(sql, &[]).await.unwrap()
    }

    /// Waits until the outbox has no unsent rows.
    async fn idle(&self) {
        eventually("an idle outbox", async || {
            let rows = self.sql("SELECT count(*) FROM mail_outbox WHERE done_at IS NULL").await;
            rows[0].get::<_, i64>(0) == 0
        })
        .await;
    }

    async fn forgot(&self, email: &str) {
        self.service.post("/v1/auth/password/forgot", "", json!({ "email": email })).await.expect(202);
    }

    async fn reset(&self, token: &str, password: &str) -> support::Answer {
        let body = json!({ "token": token, "password": password });
        self.service.post("/v1/auth/password/reset", "", body).await
    }

    async fn verify(&self, token: &str) -> support::Answer {
        self.service.post("/v1/auth/email/verify", "", json!({ "token": token })).await
    }

    async fn sign_in(&self, username: &str, password: &str) -> support::Answer {
        let body = json!({"grant_type": "password", "username": username, "password": password});
        self.service.post("/v1/auth/token", "", body).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_manager_sends_a_test_mail_and_learns_its_outcome() {
    let working = stage(into_folder).await;
    let s = &working.service;
    let (ann, root) = (s.sign_up("ann").await, s.token("root").await);
    s.post("/v1/mail/test", &s.token("ann").await, json!({})).await.problem(403, "forbidden");
    let manager = json!([{"role": "manager", "region": "eu"}]);
    s.put(&format!("/v1/users/{ann}/roles"), &root, manager).await.expect(200);
    let token = s.token("ann").await;
    assert_eq!(s.get("/v1/mail", &token).await.expect(200).body["delivery"], "folder");
    for _ in 0..5 {
        assert_eq!(s.post("/v1/mail/test", &token, json!({})).await.expect(200).body["outcome"], "sent");
    }
    s.post("/v1/mail/test", &token, json!({})).await.problem(429, "too-many-messages");
    working.mails("ann@marquee.example", "Test mail", 5).await;

    let smtp_url = Secret::new(format!("smtp://{}", common::loopback::unused_address().unwrap()));
    let mail = MailConfig { smtp_url, ..MailConfig::default() };
    let down = Service::start(global::Config { mail, ..config(&working.postgres.url("global")) }).await;
    let failed = down.post("/v1/mail/test", &down.token("root").await, json!({})).await.expect(200).body;
    assert_eq!((&failed["outcome"], failed["reason"].is_string()), (&json!("unreachable"), true));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_mailed_token_confirms_the_address() {
    let stage = stage(into_folder).await;
    let s = &stage.service;
    s.sign_up("ann").await;
    let access = s.token("ann").await;
    assert_eq!(s.get("/v1/me", &access).await.body["email_verified"], false);
    let mail = stage.mails("ann@marquee.example", VERIFY, 1).await.remove(0);
    let first = token(&mail);
    assert!(!mail.contains("Some Body"), "mails contain no text typed by a user");
    for bad in
        ["", "x", "mt_never-given", "mt_\u{0}", &first[..first.len() - 1], &first.replace("mt_", "MT_")]
    {
        let refused = stage.verify(bad).await.problem(422, "invalid-mail-token");
        assert_eq!(refused.body["errors"][0]["field"], "token");
    }
    // A token is valid for one purpose only.
    stage.reset(&first, "quite a new one").await.problem(422, "invalid-mail-token");

    // After a change of address the first token is invalid.
    s.patch("/v1/me", &access, json!({"email": "ann@new.example"})).await.expect(200);
    let second = token(&stage.mails("ann@new.example", VERIFY, 1).await[0]);
    stage.verify(&first).await.problem(422, "invalid-mail-token");
    assert_eq!(s.get("/v1/me", &access).await.body["email_verified"], false);

    // Of several concurrent uses, one succeeds.
    let all = futures::future::join_all((0..5).map(|_| stage.verify(&second))).await;
    assert_eq!(all.iter().filter(|a| a.status == 204).count(), 1);
    assert_eq!(s.get("/v1/me", &access).await.body["email_verified"], true);
    s.post("/v1/auth/email/resend", &access, json!({})).await.expect(202);

    // The same for a third address, whose token expires. The old address receives the news, unless it was never
    // verified: then it may belong to a stranger.
    s.patch("/v1/me", &access, json!({"email": "ann@third.example"})).await.expect(200);
    stage.mails("ann@new.example", "Your email address was changed", 1).await;
    stage.mails("ann@marquee.example", "Your email address was changed", 0).await;
    let third = token(&stage.mails("ann@third.example", VERIFY, 1).await[0]);
    s.post("/v1/auth/email/resend", &access, json!({})).await.expect(202);
    stage.idle().await;
    stage.mails("ann@third.example", VERIFY, 1).await;
    stage.sql("UPDATE mail_tokens SET expires_at = now(), created_at = now() - interval '2 days'").await;
    stage.verify(&third).await.problem(422, "invalid-mail-token");
    s.post("/v1/auth/email/resend", &access, json!({})).await.expect(202);
    let again = stage.mails("ann@third.example", VERIFY, 2).await;
    let fresh = again.iter().map(|m| token(m)).find(|t| *t != third).unwrap();
    stage.verify(&fresh).await.expect(204);
    stage.mails("ann@new.example", VERIFY, 1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_password_reset_works_once_and_ends_all_sessions() {
    let stage = stage(into_folder).await;
    let s = &stage.service;
    s.sign_up("ann").await;
    let bob = s.sign_up("bob").await;
    let root = s.token("root").await;
    s.post(&format!("/v1/users/{bob}/disable"), &root, json!({})).await.expect(200);
    let tokens = s.sign_in("ann").await.expect(200);
    let (access, refresh) = (tokens.text("access_token"), tokens.text("refresh_token"));

    // The answer is the same for every address; only active accounts get a mail.
    let emails = ["Ann@Marquee.example", "nobody@marquee.example", "bob@marquee.example"];
    for email in emails {
        let body = json!({ "email": email });
        let answer = s.post("/v1/auth/password/forgot", "", body).await.expect(202);
        assert_eq!(answer.body, Value::Null);
    }
    stage.forgot("ann@marquee.example").await;
    let invalid = s.post("/v1/auth/password/forgot", "", json!({"email": "nothing"})).await;
    invalid.problem(422, "invalid-request");
    let mail = stage.mails("ann@marquee.example", RESET, 1).await.remove(0);
    stage.idle().await;
    let all = mails(stage.folder.path());
    let resets = all.iter().filter(|m| m.contains(RESET)).count();
    assert_eq!(resets, 1, "two requests within a minute result in one mail, other addresses in none");
    let token = token(&mail);

    for weak in ["short", "Password123", "s o m e  Body", "ann@marquee.example"] {
        let refused = stage.reset(&token, weak).await.problem(422, "invalid-request");
        assert_eq!(refused.body["errors"][0]["field"], "password", "{weak}");
    }
    let all = futures::future::join_all(
        (0..5).map(async |i| stage.reset(&token, &format!("row {i} by the door")).await),
    )
    .await;
    let won = all.iter().position(|a| a.status == 204).unwrap();
    assert_eq!(all.iter().filter(|a| a.status == 204).count(), 1);
    stage.reset(&token, "row 9 by the door").await.problem(422, "invalid-mail-token");
    s.get("/v1/me", &access).await.problem(401, "invalid-token");
    s.refresh(&refresh).await.problem(401, "invalid-grant");
    stage.sign_in("ann", PASSWORD).await.problem(401, "invalid-credentials");
    let password = format!("row {won} by the door");
    let access = stage.sign_in("ann", &password).await.expect(200).text("access_token");
    assert_eq!(
        s.get("/v1/me", &access).await.body["email_verified"],
        true,
        "a reset also verifies the address"
    );
    stage.mails("ann@marquee.example", CHANGED, 1).await;

    // A new request sends a new mail, whose token expires after half an hour.
    stage.forgot("ann@marquee.example").await;
    let again = stage.mails("ann@marquee.example", RESET, 2).await;
    let late = again.iter().map(|m| self::token(m)).find(|t| *t != token).unwrap();
    let lived = "SELECT extract(epoch FROM expires_at - created_at)::float8 FROM mail_tokens
                 WHERE purpose = 'reset' AND used_at IS NULL";
    let secs: f64 = stage.sql(lived).await[0].get(0);
    assert!((1790.0..=1810.0).contains(&secs), "{secs}");
    stage.sql("UPDATE mail_tokens SET expires_at = now()").await;
    stage.reset(&late, "row 9 by the door").await.problem(422, "invalid-mail-token");

    // The database contains no usable token, and no address without an account.
    stage.idle().await;
    let rows =
        stage.sql("SELECT t::text FROM mail_tokens t UNION ALL SELECT o::text FROM mail_outbox o").await;
    let dump: Vec<String> = rows.iter().map(|r| r.get(0)).collect();
    assert!(!dump.iter().any(|row| row.contains(&late) || row.contains(&token)), "{dump:?}");
    assert!(!dump.iter().any(|row| row.contains("nobody@")), "{dump:?}");
    stage.forgot("ann@marquee.example").await;
    s.delete("/v1/me", &access).await.expect(204);
    stage.idle().await;
    let rows = stage.sql("SELECT count(*) FROM mail_tokens t WHERE t.address ILIKE 'ann%'").await;
    assert_eq!(rows[0].get::<_, i64>(0), 0);
    let lines = s.get("/v1/audit?action=user.reset_password", &root).await.expect(200);
    assert_eq!(lines.body["items"].as_array().unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_reset_requests_are_throttled_whether_or_not_the_account_exists() {
    let stage = stage(into_folder).await;
    stage.service.sign_up("ann").await;
    let mut seen = Vec::new();
    for email in ["ann@marquee.example", "nobody@marquee.example"] {
        let mut statuses = Vec::new();
        for _ in 0..12 {
            let answer = stage.service.post("/v1/auth/password/forgot", "", json!({ "email": email })).await;
            statuses.push((answer.status.as_u16(), answer.headers.contains_key("retry-after")));
        }
        seen.push(statuses);
    }
    assert_eq!(seen[0], seen[1]);
    assert_eq!((seen[0][0], seen[0][11]), ((202, false), (429, true)));
    // The owner can still sign in.
    stage.service.sign_in("ann").await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_event_results_in_one_mail_even_if_its_completion_was_not_recorded() {
    let stage = stage(into_folder).await;
    stage.service.sign_up("ann").await;
    let first = stage.mails("ann@marquee.example", VERIFY, 1).await;
    stage.idle().await;
    // The state after a process was killed between sending the mail and recording it.
    stage
        .sql(
            "UPDATE mail_outbox SET done_at = NULL, outcome = NULL, address = 'ann@marquee.example', due_at = now()",
        )
        .await;
    stage.idle().await;
    assert_eq!(stage.mails("ann@marquee.example", VERIFY, 1).await, first);
    let metrics = stage.service.client.get(format!("http://{}/metrics", stage.service.config.ops_listen));
    let metrics = metrics.send().await.unwrap().text().await.unwrap();
    for name in ["marquee_mails_total{kind=\"verify\",result=\"sent\"}", "marquee_mail_waiting"] {
        assert!(metrics.contains(name), "{name}");
    }
}

fn free_port() -> u16 {
    common::loopback::unused_address().unwrap().port()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_smtp_server_receives_every_mail_once_after_an_outage() {
    let Some(python) = Smtp::python() else { return };
    let port = free_port();
    let stage = stage(|_| MailConfig {
        smtp_url: Secret::new(format!("smtp://127.0.0.1:{port}")),
        link_url: "https://tickets.example".into(),
        ..MailConfig::default()
    })
    .await;
    let s = &stage.service;
    // The SMTP server is down; signing up works as usual.
    for name in ["ann", "bob", "refused", "later"] {
        s.sign_up(name).await;
    }
    let state = async |name: &str| {
        let sql = format!(
            "SELECT attempts, outcome FROM mail_outbox o JOIN users u ON u.id = o.user_id
             WHERE u.username = '{name}'"
        );
        let rows = stage.sql(&sql).await;
        (rows[0].get::<_, i32>(0), rows[0].get::<_, Option<String>>(1))
    };
    eventually("an attempt that failed", async || state("ann").await.0 > 0).await;
    assert_eq!(mails(stage.folder.path()), Vec::<String>::new());

    let up = Smtp::start(&python, port, stage.folder.path(), 1);
    let mail = stage.mails("ann@marquee.example", VERIFY, 1).await.remove(0);
    assert!(mail.contains("\nMessage-ID: <") || mail.starts_with("Message-ID: <"), "{mail}");
    stage.mails("bob@marquee.example", VERIFY, 1).await;
    stage.verify(&token(&mail)).await.expect(204);
    eventually("the refused mail is finished", async || state("refused").await.1.is_some()).await;
    assert_eq!(state("refused").await.1.as_deref(), Some("refused"));
    eventually("the greylisted mail is retried", async || state("later").await.0 > 1).await;

    // A second outage.
    drop(up);
    stage.forgot("ann@marquee.example").await;
    stage.forgot("bob@marquee.example").await;
    let failing = "SELECT count(*) FROM mail_outbox WHERE kind = 'reset' AND attempts > 0";
    eventually("an attempt", async || stage.sql(failing).await[0].get::<_, i64>(0) > 0).await;
    let _up = Smtp::start(&python, port, stage.folder.path(), 2);
    let mail = stage.mails("ann@marquee.example", RESET, 1).await.remove(0);
    stage.mails("bob@marquee.example", RESET, 1).await;
    stage.reset(&token(&mail), "row 9 by the door").await.expect(204);
    stage.mails("ann@marquee.example", CHANGED, 1).await;

    let all = mails(stage.folder.path());
    let mut ids: Vec<&str> =
        all.iter().map(|m| m.lines().find(|l| l.starts_with("Message-ID")).unwrap()).collect();
    let sent = ids.len();
    ids.sort();
    ids.dedup();
    assert_eq!(ids.len(), sent, "every event results in one mail");
    assert_eq!(sent, 5);
}
