//! Invitations to a team, and leaving it.

mod lasting_access;

use deadpool_postgres::Object;
use global::MailConfig;
use migrations::Schema;
use migrations::testing::TestPostgres;
use serde_json::{Value, json};

use crate::companies::{announce, claims, column, grant, invalid, new_company};
use crate::support::mails::{mails, to};
use crate::support::{Answer, PASSWORD, Service, config, eventually};

/// A company with its owner `olga`.
struct Stage {
    _postgres: TestPostgres,
    s: Service,
    db: Object,
    folder: tempfile::TempDir,
    root: String,
    company: String,
    olga: String,
    owner: String,
}

impl Stage {
    async fn start() -> Self {
        let (folder, postgres) = (tempfile::tempdir().unwrap(), TestPostgres::shared());
        let url = postgres.create_migrated("global", Schema::Global).await;
        let (path, link_url) = (folder.path().display().to_string(), "https://tickets.example".into());
        let mail = MailConfig { folder: path, link_url, ..MailConfig::default() };
        let s = Service::start(global::Config { mail, ..config(&url) }).await;
        announce(&s, 3, &[]).await;
        let (root, olga) = (s.token("root").await, s.sign_up("olga").await);
        let company = new_company(&s, &root).await;
        s.put(&format!("/v1/users/{olga}/roles"), &root, json!([grant("owner", &company)])).await.expect(200);
        let (db, owner) = (migrations::pool(&url, 1).unwrap().get().await.unwrap(), s.token("olga").await);
        Self { _postgres: postgres, s, db, folder, root, company, olga, owner }
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/companies/{}/invitations{rest}", self.company)
    }

    async fn invite(&self, sender: &str, name: &str, role: &str) -> Answer {
        let body = json!({"email": format!("{name}@marquee.example"), "roles": [{"role": role}]});
        self.s.post(&self.path(""), sender, body).await
    }

    /// The token of the `nth` invitation to this person, counted from 1.
    async fn token(&self, name: &str, nth: usize) -> String {
        let address = format!("{name}@marquee.example");
        let find = || {
            let all = mails(self.folder.path());
            to(&all, &address, "You are invited to join a team").get(nth - 1).map(|mail| (*mail).clone())
        };
        eventually("the invitation's mail", async || find().is_some()).await;
        let mail = find().unwrap();
        assert!(mail.contains("\nA chain\n"), "{mail}");
        mail.split_once("/account/invitation?token=").unwrap().1.lines().next().unwrap().to_owned()
    }

    async fn use_token(&self, call: &str, caller: &str, token: &str) -> Answer {
        self.s.post(&format!("/v1/auth/invitations/{call}"), caller, json!({"token": token})).await
    }

    async fn sign_up(&self, token: &str, username: &str, password: &str) -> Answer {
        let body = json!({"token": token, "username": username, "name": "New Body", "password": password});
        self.s.post("/v1/auth/invitations/sign-up", "", body).await
    }

    async fn is_dead(&self, token: &str) {
        self.use_token("read", "", token).await.problem(422, "invalid-mail-token");
        self.sign_up(token, "late", PASSWORD).await.problem(422, "invalid-mail-token");
    }

    async fn listed(&self, field: &str) -> Vec<Value> {
        column(self.s.get(&self.path(""), &self.root).await, field)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_and_existing_accounts_join_once_and_can_leave() {
    let stage = Stage::start().await;
    let Stage { s, owner, company, .. } = &stage;
    for name in ["ann", "eve"] {
        s.sign_up(name).await;
    }
    let mut responses = Vec::new();
    for name in ["ann", "kim"] {
        let mut body = stage.invite(owner, name, "employee").await.expect(201).body;
        for own in ["id", "email", "sent_at", "expires_at"] {
            body[own].take();
        }
        responses.push(body);
    }
    assert_eq!(responses[0], responses[1], "nothing tells that only one of them has an account");
    let team = format!("/v1/companies/{company}/team");
    assert_eq!(column(s.get(&team, owner).await, "username"), ["olga"]);
    stage.invite(owner, "Kim", "manager").await.problem(409, "already-invited");
    stage.invite(owner, "olga", "manager").await.problem(409, "already-in-team");
    invalid(stage.invite(owner, "a b", "employee").await, "email");
    invalid(stage.invite(owner, "bob", "admin").await, "roles[0].role");

    let (of_ann, of_kim) = (stage.token("ann", 1).await, stage.token("kim", 1).await);
    eventually("both mails count as sent", async || stage.listed("delivery").await == ["sent", "sent"]).await;
    let offer = stage.use_token("read", "", &of_kim).await.expect(200);
    assert_eq!([offer.text("company_name"), offer.text("email")], ["A chain", "kim@marquee.example"]);
    invalid(stage.sign_up(&of_kim, "kim", "short").await, "password");
    stage.sign_up(&of_kim, "ann", PASSWORD).await.problem(409, "username-taken");
    let twice =
        tokio::join!(stage.sign_up(&of_kim, "kim", PASSWORD), stage.sign_up(&of_kim, "kim", PASSWORD));
    let mut statuses = [twice.0.status.as_u16(), twice.1.status.as_u16()];
    statuses.sort_unstable();
    assert_eq!(statuses, [201, 422]);
    let roles = json!([{"role": "customer"}, grant("employee", company)]);
    let kim = s.get("/v1/me", &s.token("kim").await).await.expect(200).body;
    assert_eq!((&kim["roles"], &kim["email_verified"]), (&roles, &json!(true)));

    stage.sign_up(&of_ann, "ann2", PASSWORD).await.problem(409, "email-taken");
    let guest = s.post("/v1/auth/guest", "", json!({"email": "ann@marquee.example", "name": "Ann"})).await;
    for other in [s.token("eve").await, guest.text("access_token")] {
        stage.use_token("accept", &other, &of_ann).await.problem(409, "invitation-for-another-address");
    }
    stage.use_token("accept", &s.token("ann").await, &of_ann).await.expect(200);
    let ann = s.token("ann").await;
    assert_eq!(claims(s, &ann).await["roles"], roles);
    assert_eq!(column(s.get("/v1/me/teams", &ann).await, "company_name"), ["A chain"]);
    assert!(stage.listed("id").await.is_empty());

    let own_team = format!("/v1/me/teams/{company}");
    s.delete(&own_team, owner).await.problem(409, "last-owner");
    s.delete(&own_team, &ann).await.expect(204);
    let ann = s.token("ann").await;
    s.delete(&own_team, &ann).await.problem(404, "not-found");
    stage.use_token("accept", &ann, &of_ann).await.problem(422, "invalid-mail-token");
    assert_eq!(column(s.get(&team, owner).await, "username"), ["olga", "kim"]);
    let log = s.get("/v1/audit?kinds=team,invitation", owner).await;
    assert!(!log.body.to_string().contains('@'), "the log has no addresses");
    let expected =
        ["team.leave", "team.join", "team.join", "invitation.create", "invitation.create", "team.join"];
    assert_eq!(column(log, "action"), expected);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitation_ends_by_time_withdrawal_a_later_mail_or_its_senders_loss_of_rights() {
    let stage = Stage::start().await;
    let Stage { s, root, owner, company, olga, .. } = &stage;
    let id = stage.invite(owner, "kim", "manager").await.expect(201).text("id");
    let resend = async |caller: &str| s.post(&stage.path(&format!("/{id}/resend")), caller, json!({})).await;
    let first = stage.token("kim", 1).await;
    stage.db.batch_execute("UPDATE invitations SET expires_at = now()").await.unwrap();
    assert_eq!(stage.listed("status").await, ["expired"]);
    stage.is_dead(&first).await;
    resend(owner).await.expect(200);
    let second = stage.token("kim", 2).await;
    stage.use_token("read", "", &second).await.expect(200);
    stage.is_dead(&first).await;

    // She keeps the right to invite, but not that to make managers.
    let rule = json!({"role": "recruiter", "region": "*", "resource": "team", "action": "write"});
    s.post("/v1/policies", root, rule).await.expect(201);
    let lesser = json!([grant("recruiter", company), grant("employee", company)]);
    s.put(&format!("/v1/users/{olga}/roles"), root, lesser).await.expect(200);
    assert_eq!(stage.listed("status").await, ["void"]);
    stage.is_dead(&second).await;
    let recruiter = s.token("olga").await;
    resend(&recruiter).await.problem(403, "exceeds-own-rights");
    stage.invite(&recruiter, "bob", "owner").await.problem(403, "exceeds-own-rights");
    assert_eq!(resend(root).await.expect(200).body["status"], "open");
    let third = stage.token("kim", 3).await;

    let elsewhere = format!("/v1/companies/{}/invitations/{id}", common::CompanyId::FIRST);
    s.delete(&elsewhere, root).await.problem(404, "not-found");
    s.delete(&stage.path(&format!("/{id}")), root).await.expect(204);
    stage.is_dead(&third).await;
    resend(root).await.problem(404, "not-found");

    // Withdrawing gives no further mails to the same mailbox, and a refused invitation leaves nothing behind.
    for alias in ["kim+1", "kim+2"] {
        stage.invite(root, alias, "employee").await.expect(201);
    }
    let refused = stage.invite(root, "kim+3", "employee").await.problem(429, "too-many-messages");
    assert!(refused.headers.contains_key("retry-after"));
    assert_eq!(stage.listed("id").await.len(), 2);

    // An invitation from before a member's removal does not bring the member back.
    stage.invite(root, "ann", "employee").await.expect(201);
    let (token, ann) = (stage.token("ann", 1).await, s.sign_up("ann").await);
    s.put(&format!("/v1/users/{ann}/roles"), root, json!([grant("employee", company)])).await.expect(200);
    s.delete(&format!("/v1/companies/{company}/team/{ann}"), root).await.expect(204);
    stage.is_dead(&token).await;
}
