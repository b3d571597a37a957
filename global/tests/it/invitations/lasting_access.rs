//! Owners, devices, PINs and other access that outlasts a session.

use common::proto::audit::audit_log_client::AuditLogClient;
use common::proto::audit::{Line, TellRequest};
use common::proto::feed::customers_client::CustomersClient;
use common::proto::feed::{Creator, DescribeCustomersRequest, DescribedCreators};
use common::{AuditId, CinemaId, DeviceId};
use reqwest::Method;
use serde_json::{Value, json};

use super::Stage;
use crate::companies::{announce, channel, column, grant, invalid};
use crate::support::mails::{mails, to};
use crate::support::{PASSWORD, eventually};

fn cinema() -> String {
    CinemaId::new(&"us".parse().unwrap()).to_string()
}

impl Stage {
    async fn member(&self, name: &str, role: &str) -> String {
        let id = self.s.sign_up(name).await;
        let roles = json!([grant(role, &self.company)]);
        self.s.put(&format!("/v1/users/{id}/roles"), &self.root, roles).await.expect(200);
        id
    }

    fn team(&self, member: &str) -> String {
        format!("/v1/companies/{}/team/{member}", self.company)
    }

    /// Waits until the outbox is empty.
    async fn mails_to(&self, name: &str, subject: &str) -> Vec<String> {
        let waiting = "SELECT FROM mail_outbox WHERE done_at IS NULL";
        eventually("all mails", async || self.db.query(waiting, &[]).await.unwrap().is_empty()).await;
        to(&mails(self.folder.path()), &format!("{name}@marquee.example"), subject)
            .into_iter()
            .cloned()
            .collect()
    }

    fn line(&self, action: &str, target: &str, cinema: &str) -> Line {
        Line {
            id: AuditId::new().to_string(),
            at_micros: common::clock::now().as_microsecond(),
            actor: self.olga.clone(),
            action: action.into(),
            target: target.into(),
            after: json!({"name": "Side door"}).to_string(),
            region: "us".into(),
            cinema_id: cinema.into(),
            company_id: self.company.clone(),
            about: json!({"cinema": "Roxy"}).to_string(),
            ..Line::default()
        }
    }

    async fn tell(&self, line: Line) {
        let request = TellRequest { teller: "eu".into(), lines: vec![line] };
        AuditLogClient::new(channel(&self.s)).tell(request).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_access_token_alone_neither_makes_nor_removes_an_owner() {
    let stage = Stage::start().await;
    let Stage { s, owner, root, company, .. } = &stage;
    let rule = json!({"role": "deputy", "region": "*", "resource": "team", "action": "write"});
    assert!(s.post("/v1/policies", root, rule).await.status.is_success());
    let (ann, bob) = (stage.member("ann", "employee").await, stage.member("bob", "owner").await);
    let open = stage.invite(owner, "kim", "owner").await.expect(201).text("id");
    let key = json!({"name": "Staff list", "roles": [grant("owner", company)]});
    let key = s.post("/v1/auth/api-keys", owner, key).await.expect(201);
    let exchange = json!({"grant_type": "client_credentials", "client_secret": key.text("key")});
    let program = s.post("/v1/auth/token", "", exchange).await.expect(200).text("access_token");
    stage.db.batch_execute("UPDATE sessions SET created_at = now() - interval '6 minutes'").await.unwrap();

    let roles = |role: &str| json!({"roles": [{"role": role}]});
    stage.invite(&program, "lee", "owner").await.expect(201);
    stage.invite(owner, "max", "manager").await.expect(201);
    s.put(&stage.team(&ann), owner, roles("manager")).await.expect(200);
    s.put(&stage.team(&bob), owner, json!({"roles": [{"role": "owner"}, {"role": "partner"}]}))
        .await
        .expect(200);
    for (user, role, status) in [(&ann, "owner", 403), (&bob, "employee", 403), (&ann, "employee", 200)] {
        s.put(&format!("/v1/users/{user}/roles"), root, json!([grant(role, company)])).await.expect(status);
    }
    s.delete(&stage.team(&bob), owner).await.problem(403, "password-required");
    for (method, path, mut body, status) in [
        (
            Method::POST,
            stage.path(""),
            json!({"email": "eve@marquee.example", "roles": [{"role": "owner"}]}),
            201,
        ),
        (Method::POST, stage.path(&format!("/{open}/resend")), json!({}), 200),
        (Method::PUT, stage.team(&ann), roles("deputy"), 200),
        (Method::PUT, stage.team(&ann), roles("manager"), 200),
        (Method::PUT, stage.team(&ann), roles("owner"), 200),
        (Method::DELETE, stage.team(&bob), json!({}), 204),
        (Method::DELETE, format!("/v1/me/teams/{company}"), json!({}), 204),
    ] {
        s.call(method.clone(), &path, owner, body.clone()).await.problem(403, "password-required");
        body["current_password"] = json!("not the password");
        s.call(method.clone(), &path, owner, body.clone()).await.problem(401, "invalid-credentials");
        body["current_password"] = json!(PASSWORD);
        s.call(method, &path, owner, body).await.expect(status);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn owners_are_told_once_of_each_owner_and_device() {
    let stage = Stage::start().await;
    let Stage { s, owner, .. } = &stage;
    let (ann, bob) = (stage.member("ann", "manager").await, stage.member("bob", "owner").await);
    let line = stage.line("device.add", &DeviceId::new().to_string(), &cinema());
    stage.tell(Line { cinema_id: String::new(), ..line.clone() }).await;
    tokio::join!(stage.tell(line.clone()), stage.tell(line));
    stage.invite(owner, "kim", "owner").await.expect(201);
    stage.sign_up(&stage.token("kim", 1).await, "kim", PASSWORD).await.expect(201);
    s.delete(&stage.team(&bob), owner).await.expect(204);
    s.put(&stage.team(&ann), owner, json!({"roles": [{"role": "owner"}]})).await.expect(200);
    for (subject, counts, text) in [
        ("Your company has a new owner", [3, 1, 1, 0], "New Body (kim@marquee.example)"),
        ("Your company has lost an owner", [1, 1, 1, 0], "(bob@marquee.example)"),
        ("A device was added to your cinema", [1, 1, 0, 0], "Device: Side door"),
    ] {
        for (name, count) in ["olga", "bob", "kim", "ann"].into_iter().zip(counts) {
            assert_eq!(stage.mails_to(name, subject).await.len(), count, "{name}: {subject}");
        }
        let mail = &stage.mails_to("bob", subject).await[0];
        assert!(mail.contains(text) && mail.contains("A chain"), "{mail}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whatever_ends_all_sessions_ends_the_pins() {
    let stage = Stage::start().await;
    let Stage { s, olga, owner, root, .. } = &stage;
    let ended_at = async || {
        let request = DescribeCustomersRequest { user_ids: vec![olga.clone()] };
        CustomersClient::new(channel(s)).cashiers(request).await.unwrap().get_ref().cashiers[0]
            .pins_ended_at_ms
    };
    s.post("/v1/auth/logout", &s.token("olga").await, json!({})).await.expect(204);
    assert_eq!(ended_at().await, 0);
    s.post("/v1/auth/password/forgot", "", json!({"email": "olga@marquee.example"})).await.expect(202);
    let token = || {
        let link =
            |mail: &String| Some(mail.split_once("/account/reset?token=")?.1.lines().next()?.to_owned());
        mails(stage.folder.path()).iter().find_map(link)
    };
    eventually("the mail", async || token().is_some()).await;
    let ends = async |method: Method, path: &str, caller: &str, body: Value| {
        let before = ended_at().await;
        assert!(s.call(method, path, caller, body).await.status.is_success(), "{path}");
        let (after, pins) = (ended_at().await, common::authz::device::pins_of(olga.parse().unwrap()));
        assert!(after > before, "{path}");
        let sql = "SELECT FROM revocations WHERE user_id = $1 AND min_version = $2";
        assert_eq!(stage.db.query(sql, &[&pins.0, &after]).await.unwrap().len(), 1, "{path}");
    };
    ends(Method::DELETE, "/v1/auth/sessions", owner, json!({})).await;
    ends(Method::POST, "/v1/auth/password/reset", "", json!({"token": token(), "password": PASSWORD})).await;
    let change = json!({"current_password": PASSWORD, "new_password": "seven green lamps"});
    let staying = s.token("olga").await;
    ends(Method::PUT, "/v1/auth/password", &staying, change).await;
    s.get("/v1/me", &staying).await.expect(200);
    ends(Method::POST, &format!("/v1/users/{olga}/disable"), root, json!({})).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn credentials_name_their_creator_also_after_the_dismissal() {
    let stage = Stage::start().await;
    let Stage { s, owner, company, .. } = &stage;
    let (max, token) = (stage.member("max", "manager").await, s.token("max").await);
    let name = s.get("/v1/me", &token).await.text("name");
    let key = json!({"name": "Export", "roles": [grant("reader", company)]});
    let key = s.post("/v1/auth/api-keys", &token, key).await.expect(201).text("id");
    let endpoint = json!({"company_id": company, "url": "https://shop.example/hooks"});
    let endpoint = s.post("/v1/webhook-endpoints", &token, endpoint).await.expect(201);
    assert_eq!(endpoint.text("created_by"), max);
    let path = format!("/v1/webhook-endpoints/{}", endpoint.text("id"));
    for (url, by) in [("https://shop.example/hooks", None), ("https://shop.example/new", Some(&stage.olga))] {
        assert_eq!(
            s.patch(&path, owner, json!({"url": url})).await.expect(200).body["redirected_by"],
            json!(by)
        );
    }
    s.delete(&stage.team(&max), owner).await.expect(204);
    for list in ["/v1/auth/api-keys", "/v1/webhook-endpoints"] {
        assert_eq!(column(s.get(list, owner).await, "created_by"), [json!(max)]);
        assert_eq!(column(s.get(list, owner).await, "created_by_name"), [json!(name)]);
    }

    stage.tell(Line { actor: max.clone(), ..stage.line("device.add", "old", &cinema()) }).await;
    let asked = [("old", None), ("new", Some(key)), ("lost", None)];
    let creators =
        asked.map(|(target, user_id)| Creator { target: target.into(), user_id, name: None }).into();
    let found = CustomersClient::new(channel(s)).creators(DescribedCreators { creators }).await.unwrap();
    let found = found.into_inner().creators;
    let names: Vec<_> = found.iter().map(|one| one.name.as_deref()).collect();
    assert_eq!((names, &found[0].user_id), (vec![Some(name.as_str()), Some("Export"), None], &Some(max)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_grants_and_endpoints_need_a_cinema_that_exists() {
    let stage = Stage::start().await;
    let Stage { s, owner, root, company, .. } = &stage;
    let ann = stage.member("ann", "employee").await;
    let (team, users, invitations) = (stage.team(&ann), format!("/v1/users/{ann}/roles"), stage.path(""));
    let all = async |cinema: &str| {
        let roles = json!([{"role": "employee", "cinema_id": cinema}]);
        let grants = json!([{"role": "employee", "company_id": company, "cinema_id": cinema}]);
        let endpoint =
            json!({"company_id": company, "cinema_id": cinema, "url": "https://shop.example/hooks"});
        <[_; 5]>::from(tokio::join!(
            s.put(&team, owner, json!({"roles": roles})),
            s.put(&users, root, grants.clone()),
            s.post(
                &invitations,
                owner,
                json!({"email": format!("{cinema}@marquee.example"), "roles": roles})
            ),
            s.post("/v1/auth/api-keys", owner, json!({"name": "Kiosk", "roles": grants})),
            s.post("/v1/webhook-endpoints", owner, endpoint),
        ))
    };
    let held = json!({"roles": [{"role": "employee", "cinema_id": cinema()}]});
    s.put(&team, owner, held.clone()).await.expect(200);
    announce(s, 4, &[]).await;
    let (missing, new, restored) = (cinema(), cinema(), cinema());
    let (refused, kept) = tokio::join!(all(&missing), s.put(&team, owner, held));
    kept.expect(200);
    for (answer, place) in refused.into_iter().zip(["roles[0].", "[0].", "roles[0].", "roles[0].", ""]) {
        invalid(answer, &format!("{place}cinema_id"));
    }
    // The lines arrive with the requests, and not from the cinema's own region.
    for (cinema, line) in [
        (&new, stage.line("cinema.create", &new, "")),
        (&restored, stage.line("hall.create", "hall", &restored)),
    ] {
        let (answers, ()) = tokio::join!(all(cinema), stage.tell(line));
        assert_eq!(answers.map(|answer| answer.status.as_u16()), [200, 200, 201, 201, 201]);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_claims_an_address_does_not_keep_its_holder_out_of_the_team() {
    let stage = Stage::start().await;
    let Stage { s, owner, .. } = &stage;
    stage.member("ann", "employee").await;
    stage.invite(owner, "ann", "manager").await.problem(409, "already-in-team");
    s.patch("/v1/me", &s.token("ann").await, json!({"email": "kim@marquee.example"})).await.expect(200);
    stage.invite(owner, "kim", "manager").await.expect(201);
    stage.sign_up(&stage.token("kim", 1).await, "kim", PASSWORD).await.expect(201);
    stage.invite(owner, "kim", "manager").await.problem(409, "already-in-team");
}
