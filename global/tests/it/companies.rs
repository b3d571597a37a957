//! Companies, roles for one company or cinema, and owners. `second_factor.rs` has a company's requirement.

use common::authz::Permission::{Public, SignedIn};
use common::proto::feed::companies_client::CompaniesClient;
use common::proto::feed::feed_client::FeedClient;
use common::proto::feed::update::Update as Kind;
use common::proto::feed::{AnnounceRequest, CompanySet, FollowRequest, GetCompanyRequest, Update};
use common::tls::Tls;
use common::{CinemaId, CompanyId};
use reqwest::Method;
use serde_json::{Value, json};
use tonic::Streaming;
use tonic::transport::Channel;

use crate::support::{Answer, DEADLINE, PASSWORD, Service, eventually, start};

pub fn channel(s: &Service) -> Channel {
    Tls::plain().channel(&format!("http://{}", s.config.grpc_listen), "").unwrap()
}

/// Reports as a region does.
pub async fn announce(s: &Service, platform_version: u32, accounts: &[&str]) {
    let accounts = accounts.iter().map(|name| (*name).to_owned()).collect();
    let request = AnnounceRequest { region: "eu".into(), platform_version, accounts };
    CompaniesClient::new(channel(s)).announce(request).await.unwrap();
}

pub async fn new_company(s: &Service, root: &str) -> String {
    s.post("/v1/companies", root, json!({"name": "A chain"})).await.expect(201).text("id")
}

pub fn grant(role: &str, company: &str) -> Value {
    json!({"role": role, "company_id": company})
}

pub async fn claims(s: &Service, token: &str) -> Value {
    s.get("/v1/auth/verify", token).await.expect(200).body
}

fn cinema() -> CinemaId {
    CinemaId::new(&"eu".parse().unwrap())
}

pub fn column(page: Answer, field: &str) -> Vec<Value> {
    page.expect(200).body["items"].as_array().unwrap().iter().map(|item| item[field].clone()).collect()
}

#[track_caller]
pub fn invalid(answer: Answer, field: &str) {
    assert_eq!(answer.problem(422, "invalid-request").body["errors"][0]["field"], field);
}

async fn follow(s: &Service, after: i64, companies: bool) -> Streaming<Update> {
    let request = FollowRequest { follower: "test".into(), after, companies, ..Default::default() };
    FeedClient::new(channel(s)).follow(request).await.unwrap().into_inner()
}

async fn next(feed: &mut Streaming<Update>) -> Update {
    tokio::time::timeout(DEADLINE, feed.message()).await.unwrap().unwrap().unwrap()
}

async fn next_set(feed: &mut Streaming<Update>) -> (i64, CompanySet) {
    let found = async {
        loop {
            if let Update { position, update: Some(Kind::Companies(set)) } = next(feed).await {
                return (position, set);
            }
        }
    };
    tokio::time::timeout(DEADLINE, found).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn companies_are_created_changed_announced_and_sent_to_regions() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    assert_eq!(column(s.get("/v1/companies", &root).await, "id"), [json!(CompanyId::FIRST)]);
    for (body, field) in [
        (json!({"name": " "}), "name"),
        (json!({"name": "x", "address": "two\nlines"}), "address"),
        (json!({"name": "x", "tax_number": "1".repeat(41)}), "tax_number"),
        (json!({"name": "x", "contact_email": "nobody"}), "contact_email"),
    ] {
        invalid(s.post("/v1/companies", &root, body).await, field);
    }
    let created =
        s.post("/v1/companies", &root, json!({"name": " North ", "tax_number": "DE1"})).await.expect(201);
    let path = format!("/v1/companies/{}", created.text("id"));
    assert_eq!(s.get(&path, &root).await.expect(200).etag(), created.etag());
    for _ in 0..2 {
        announce(&s, 3, &["south"]).await;
    }
    let first = s.get("/v1/companies?limit=2", &root).await.expect(200);
    let rest = s.get(&format!("/v1/companies?cursor={}", first.text("next_cursor")), &root).await;
    let mut names = [column(first, "name"), column(rest, "name")].concat();
    names.sort_by_key(Value::to_string);
    assert_eq!(names, ["First company", "North", "south"]);
    let ask = async |id: CompanyId| {
        CompaniesClient::new(channel(&s)).get_company(GetCompanyRequest { company_id: id.to_string() }).await
    };
    assert_eq!(ask(CompanyId::of_account("south")).await.unwrap().get_ref().name, "south");
    assert_eq!(ask(CompanyId::new()).await.unwrap_err().code(), tonic::Code::NotFound);

    let (mut subscribed, mut of_release_2) = (follow(&s, 0, true).await, follow(&s, 0, false).await);
    let (_, before) = next_set(&mut subscribed).await;
    let change = || {
        let request = s.request(Method::PATCH, &path, Some(&root)).header("if-match", created.etag());
        s.send(request.json(&json!({"legal_name": "North Ltd", "tax_number": null})))
    };
    let changed = change().await.expect(200).body;
    assert_eq!((&changed["name"], &changed["tax_number"]), (&json!("North"), &Value::Null));
    change().await.problem(412, "precondition-failed");
    let lines = column(s.get("/v1/audit?action=company.update", &root).await, "after");
    assert_eq!(lines[0]["changed"], json!(["legal_name", "tax_number"]));
    let (position, set) = loop {
        let (position, set) = next_set(&mut subscribed).await;
        if set.version > before.version {
            break (position, set);
        }
    };
    assert!(set.companies.iter().any(|company| company.legal_name.as_deref() == Some("North Ltd")));

    // A region that has skipped the companies gets them when it subscribes, and again after a restore of `global`.
    loop {
        let update = next(&mut of_release_2).await;
        assert!(!matches!(update.update, Some(Kind::Companies(_))));
        if update.position >= position {
            break;
        }
    }
    assert_eq!(next_set(&mut follow(&s, position, true).await).await.1, set);
    let (_, restored) = next_set(&mut follow(&s, position + 100, true).await).await;
    assert!(restored.version > set.version + 100 && restored.companies == set.companies);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn scoped_grants_wait_for_the_upgrade_and_are_never_widened() {
    let (postgres, s) = start().await;
    let (root, ann, first) = (s.token("root").await, s.sign_up("ann").await, CompanyId::FIRST.to_string());
    let put = async |roles: Value| s.put(&format!("/v1/users/{ann}/roles"), &root, roles).await;
    let in_cinema = json!({"role": "partner", "cinema_id": cinema()});
    announce(&s, 2, &[]).await;
    put(json!([in_cinema])).await.problem(409, "upgrade-not-finished");
    announce(&s, 3, &[]).await;
    announce(&s, 2, &[]).await;
    let roles = put(json!([in_cinema, in_cinema])).await.expect(200).body["roles"].take();
    assert_eq!(roles, json!([{"role": "partner", "company_id": first, "cinema_id": in_cinema["cinema_id"]}]));
    assert_eq!(claims(&s, &s.token("ann").await).await["roles"], roles);
    assert_eq!(column(s.get("/v1/users?role=partner", &root).await, "id"), [json!(ann)]);
    invalid(put(json!([{"role": "partner"}])).await, "[0].company_id");
    let other = new_company(&s, &root).await;
    invalid(put(json!([in_cinema])).await, "[0].company_id");

    // A key has no wider scope than its creator, also later.
    let keeper = json!({"role": "keeper", "region": "*", "resource": "api_key", "action": "write"});
    s.post("/v1/policies", &root, keeper).await.expect(201);
    put(json!([{"role": "keeper"}, grant("manager", &first)])).await.expect(200);
    let token = s.token("ann").await;
    let create = async |role: &Value| {
        let key = json!({"name": "Till", "roles": [role], "current_password": PASSWORD});
        s.post("/v1/auth/api-keys", &token, key).await
    };
    for role in
        [grant("employee", &other), grant("owner", &first), json!({"role": "employee", "region": "eu"})]
    {
        create(&role).await.problem(403, "exceeds-own-rights");
    }
    let role = json!({"role": "employee", "company_id": first, "cinema_id": cinema()});
    let key = create(&role).await.expect(201);
    let exchange = json!({"grant_type": "client_credentials", "client_secret": key.text("key")});
    let of_key = s.post("/v1/auth/token", "", exchange.clone()).await.expect(200).text("access_token");
    assert_eq!((&claims(&s, &of_key).await["roles"], &key.body["roles"]), (&json!([role]), &json!([role])));

    // What release 2 reads has no scoped grant.
    let db = migrations::pool(&postgres.url("global"), 1).unwrap().get().await.unwrap();
    let sql =
        "SELECT (SELECT string_agg(role, ' ' ORDER BY role) FROM user_roles), roles::text FROM api_keys";
    let row = db.query_one(sql, &[]).await.unwrap();
    assert_eq!((row.get::<_, &str>(0), row.get::<_, &str>(1)), ("admin keeper", "[]"));

    let many = |count| {
        let one = |_| json!({"role": "manager", "company_id": other, "cinema_id": cinema()});
        Value::from_iter((0..count).map(one))
    };
    invalid(put(many(16)).await, "body");
    put(many(15)).await.expect(200);
    let token = s.token("ann").await;
    assert!(token.len() < 3_400, "a cookie must have room for guests and a long name: {}", token.len());
    s.post("/v1/auth/token", "", exchange).await.problem(401, "invalid-client");
    eventually("the key's token is void", async || s.get("/v1/auth/verify", &of_key).await.status == 401)
        .await;

    s.call(Method::DELETE, "/v1/me", &token, json!({"current_password": PASSWORD})).await.expect(204);
    assert!(db.query("SELECT FROM company_roles", &[]).await.unwrap().is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_owner_manages_the_team_and_reaches_nothing_else() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    announce(&s, 3, &[]).await;
    let (north, south) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let (olga, ann, bob) = (s.sign_up("olga").await, s.sign_up("ann").await, s.sign_up("bob").await);
    let elsewhere = json!([{"role": "customer"}, grant("manager", &south)]);
    s.put(&format!("/v1/users/{olga}/roles"), &root, json!([grant("owner", &north)])).await.expect(200);
    s.put(&format!("/v1/users/{ann}/roles"), &root, elsewhere.clone()).await.expect(200);
    let (owner, team) = (s.token("olga").await, format!("/v1/companies/{north}/team"));
    let rex = cinema();
    let in_north = json!({"role": "employee", "company_id": north, "cinema_id": rex});
    s.put(&format!("/v1/users/{ann}/roles"), &root, json!([elsewhere[0], elsewhere[1], in_north]))
        .await
        .expect(200);
    let member = s.get(&team, &owner).await.expect(200).body["items"][1].take();
    let expected = json!({"id": ann, "username": "ann", "name": "Some Body", "email": "ann@marquee.example",
        "roles": [{"role": "employee", "cinema_id": rex}], "second_factor": false, "disabled": false,
        "version": member["version"]});
    assert_eq!(member, expected);
    assert_eq!(column(s.get(&team, &owner).await, "username"), ["olga", "ann"]);
    let token = s.token("ann").await;
    assert_eq!(column(s.get("/v1/companies", &token).await, "id").len(), 2);
    s.get(&team, &token).await.problem(403, "forbidden");

    let of = |user: &str| format!("{team}/{user}");
    let only = |role: &str| json!({"roles": [{"role": role}]});
    invalid(s.put(&of(&ann), &owner, only("admin")).await, "roles[0].role");
    invalid(s.put(&of(&ann), &owner, json!({"roles": []})).await, "roles");
    s.put(&of(&bob), &owner, only("employee")).await.problem(404, "not-found");
    let if_unchanged = |method: Method| {
        let request = s.request(method, &of(&ann), Some(&owner));
        s.send(request.header("if-match", format!("\"{}\"", member["version"])).json(&only("partner")))
    };
    if_unchanged(Method::PUT).await.expect(200);
    for method in [Method::PUT, Method::DELETE] {
        if_unchanged(method).await.problem(412, "precondition-failed");
    }
    eventually("the member's token is void", async || s.get("/v1/me", &token).await.status == 401).await;
    s.delete(&of(&olga), &owner).await.problem(409, "last-owner");

    // A role that manages the team can neither grant nor remove more than it has.
    let rule = json!({"role": "recruiter", "region": "*", "resource": "team", "action": "write"});
    s.post("/v1/policies", &root, rule).await.expect(201);
    s.put(&format!("/v1/users/{bob}/roles"), &root, json!([grant("recruiter", &north)])).await.expect(200);
    let recruiter = s.token("bob").await;
    eventually("the recruiter has the right", async || {
        s.put(&of(&bob), &recruiter, only("owner")).await.body["code"] == "exceeds-own-rights"
    })
    .await;
    s.delete(&of(&olga), &recruiter).await.problem(403, "exceeds-own-rights");

    s.delete(&of(&ann), &owner).await.expect(204);
    assert_eq!(s.get(&format!("/v1/users/{ann}"), &root).await.body["roles"], elsewhere);

    // Every route that needs a role is closed to the owner, unless it is about the own company.
    assert_eq!(column(s.get("/v1/companies", &owner).await, "id"), [json!(north)]);
    for (method, route, _) in global::ROUTES.iter().filter(|(.., needs)| ![Public, SignedIn].contains(needs))
    {
        let expected = match (*method, *route) {
            ("GET", "/v1/companies" | "/v1/audit") => continue,
            // An owner keeps the company's own films; the tests of films check whose.
            (_, route) if route.starts_with("/v1/movies") => continue,
            // The same holds for its keys, events and webhooks.
            (_, "/v1/auth/api-keys" | "/v1/events") => continue,
            (_, route) if route.starts_with("/v1/webhook-endpoints") => continue,
            ("GET", "/v1/companies/{id}") | ("DELETE", "/v1/auth/api-keys/{id}") => 404,
            _ => 403,
        };
        for id in if route.starts_with("/v1/companies") { vec![&south] } else { vec![&bob, &north] } {
            let path = route.replace("{id}", id).replace("{user}", &ann);
            let answer = s.call(method.parse().unwrap(), &path, &owner, json!({})).await;
            assert_eq!(answer.status, expected, "{method} {path}: {}", answer.body);
        }
    }
}
