//! An API key never has more rights than its creator has at present, and never outlives the key that made it.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::companies::{announce, column, grant, new_company};
use crate::support::{Answer, PASSWORD, Service, start};

const KEYS: &str = "/v1/auth/api-keys";

async fn create(s: &Service, token: &str, roles: Value) -> Answer {
    s.post(KEYS, token, json!({"name": "Key", "roles": roles})).await
}

async fn exchange(s: &Service, key: &Answer) -> Answer {
    let body = json!({"grant_type": "client_credentials", "client_secret": key.text("key")});
    s.post("/v1/auth/token", "", body).await
}

async fn token_of(s: &Service, key: &Answer) -> String {
    exchange(s, key).await.expect(200).text("access_token")
}

async fn roles_of(s: &Service, key: &Answer) -> Value {
    s.get("/v1/auth/verify", &token_of(s, key).await).await.expect(200).body["roles"].take()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_and_the_keys_that_it_made_follow_the_rights_of_their_creator() {
    let (_postgres, s) = start().await;
    let (root, ann) = (s.token("root").await, format!("/v1/users/{}", s.sign_up("ann").await));
    let set_roles = async |roles: Value| s.put(&format!("{ann}/roles"), &root, roles).await.expect(200);
    let (admin, in_eu) = (json!({"role": "admin"}), json!({"role": "employee", "region": "eu"}));
    let all = json!([admin, in_eu, {"role": "employee", "region": "us"}]);
    set_roles(json!([admin])).await;
    let key = create(&s, &s.token("ann").await, all.clone()).await.expect(201);
    let child = create(&s, &token_of(&s, &key).await, all.clone()).await.expect(201);
    let of_root = token_of(&s, &create(&s, &root, json!([admin])).await.expect(201)).await;
    let earlier = [token_of(&s, &key).await, token_of(&s, &child).await];

    set_roles(json!([{"role": "manager", "region": "eu"}])).await;
    for (key, earlier) in [&key, &child].into_iter().zip(earlier) {
        s.get("/v1/users", &earlier).await.problem(401, "invalid-token");
        assert_eq!(roles_of(&s, key).await, json!([in_eu]));
        s.put(&format!("{ann}/roles"), &token_of(&s, key).await, json!([admin]))
            .await
            .problem(403, "forbidden");
    }
    set_roles(json!([admin])).await;
    assert_eq!(roles_of(&s, &child).await, all);

    let earlier = token_of(&s, &child).await;
    s.post(&format!("{ann}/disable"), &root, json!({})).await.expect(200);
    s.post(&format!("{ann}/enable"), &earlier, json!({})).await.problem(401, "invalid-token");
    exchange(&s, &child).await.problem(401, "invalid-client");
    s.post(&format!("{ann}/enable"), &of_root, json!({})).await.expect(200);
    let earlier = token_of(&s, &key).await;
    s.delete("/v1/me", &s.token("ann").await).await.expect(204);
    s.get("/v1/users", &earlier).await.problem(401, "invalid-token");
    exchange(&s, &key).await.problem(401, "invalid-client");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_loses_a_role_that_the_policy_extends_beyond_its_creator() {
    let (postgres, s) = start().await;
    let (root, ann) = (s.token("root").await, s.sign_up("ann").await);
    let allow = async |role: &str, resource: &str| {
        let rule = json!({"role": role, "region": "*", "resource": resource, "action": "*"});
        s.post("/v1/policies", &root, rule).await.expect(201)
    };
    for (role, resource) in [("keeper", "api_key"), ("keeper", "audit"), ("auditor", "audit")] {
        allow(role, resource).await;
    }
    s.put(&format!("/v1/users/{ann}/roles"), &root, json!([{"role": "keeper"}])).await.expect(200);
    let key = create(&s, &s.token("ann").await, json!([{"role": "auditor"}])).await.expect(201);
    let token = token_of(&s, &key).await;
    allow("keeper", "movie").await;
    s.get("/v1/audit", &token).await.expect(200);
    allow("auditor", "user").await;
    s.get("/v1/users", &token).await.problem(401, "invalid-token");
    exchange(&s, &key).await.problem(401, "invalid-client");

    let listed = async || {
        let key = s.get(KEYS, &root).await.expect(200).body["items"][0].take();
        json!([key["status"], key["roles_in_force"]])
    };
    assert_eq!(listed().await, json!(["suspended", []]));
    allow("keeper", "user").await;
    assert_eq!(listed().await, json!(["active", [{"role": "auditor"}]]));
    let db = migrations::pool(&postgres.url("global"), 1).unwrap().get().await.unwrap();
    db.batch_execute("UPDATE api_keys SET expires_at = now()").await.unwrap();
    assert_eq!(listed().await, json!(["expired", []]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn keys_and_tokens_end_with_the_key_that_made_them() {
    let (_postgres, s) = start().await;
    let (root, admin) = (s.token("root").await, json!([{"role": "admin"}]));
    let end =
        Timestamp::from_second((common::clock::now() + SignedDuration::from_mins(5)).as_second()).unwrap();
    let key =
        s.post(KEYS, &root, json!({"name": "Short", "roles": admin, "expires_at": end})).await.expect(201);
    let tokens = exchange(&s, &key).await.expect(200);
    assert!(tokens.body["expires_in"].as_u64().unwrap() <= 300, "{}", tokens.body);
    let child = create(&s, &tokens.text("access_token"), admin.clone()).await.expect(201);
    assert_eq!(child.body["expires_at"], json!(end));
    let grandchild = create(&s, &token_of(&s, &child).await, admin).await.expect(201);
    let token = token_of(&s, &grandchild).await;
    assert_eq!(s.get("/v1/auth/verify", &token).await.body["exp"], end.as_second());

    s.delete(&format!("{KEYS}/{}", key.text("id")), &root).await.expect(204);
    s.get("/v1/users", &token).await.problem(401, "invalid-token");
    exchange(&s, &grandchild).await.problem(401, "invalid-client");
    assert_eq!(s.get(KEYS, &root).await.expect(200).body["items"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_session_creates_a_key_only_with_the_password() {
    let (postgres, s) = start().await;
    let root = s.token("root").await;
    let db = migrations::pool(&postgres.url("global"), 1).unwrap().get().await.unwrap();
    db.batch_execute("UPDATE sessions SET created_at = now() - interval '6 minutes'").await.unwrap();
    let with = |password: Option<&str>| {
        s.post(
            KEYS,
            &root,
            json!({"name": "Key", "roles": [{"role": "admin"}], "current_password": password}),
        )
    };
    with(None).await.problem(403, "password-required");
    with(Some("a wrong guess")).await.problem(401, "invalid-credentials");
    with(Some(PASSWORD)).await.expect(201);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_manager_has_only_the_keys_of_the_company_and_none_above_the_own_rights() {
    let (postgres, s) = start().await;
    let (root, ann) = (s.token("root").await, s.sign_up("ann").await);
    announce(&s, 3, &[]).await;
    let (ours, theirs) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let ann_as = async |roles: Value| {
        s.put(&format!("/v1/users/{ann}/roles"), &root, roles).await.expect(200);
        s.token("ann").await
    };
    let (reader, customer) = (grant("reader", &ours), json!({"role": "customer"}));
    let cinema = common::CinemaId::new(&"eu".parse().unwrap());
    let in_cinema = json!({"role": "manager", "company_id": ours, "cinema_id": cinema});
    let token = ann_as(json!([in_cinema, {"role": "manager", "region": "eu"}])).await;
    s.get(KEYS, &token).await.problem(403, "forbidden");
    create(&s, &token, json!([in_cinema])).await.problem(403, "forbidden");

    let token = ann_as(json!([customer, grant("manager", &ours), grant("reader", &theirs)])).await;
    let revoke = async |key: &Answer| s.delete(&format!("{KEYS}/{}", key.text("id")), &token).await;
    for (role, status) in [(customer, 404), (grant("reader", &theirs), 404), (grant("owner", &ours), 403)] {
        create(&s, &token, json!([reader, role])).await.problem(403, "exceeds-own-rights");
        revoke(&create(&s, &root, json!([reader, role])).await.expect(201)).await.expect(status);
    }
    let key = create(&s, &token, json!([reader])).await.expect(201);
    let listed = column(s.get(KEYS, &token).await, "roles");
    assert_eq!(listed, [json!([reader]), json!([reader, grant("owner", &ours)])]);

    // A logout ends the key's tokens, and not the key.
    let of_key = token_of(&s, &key).await;
    s.post("/v1/auth/logout", &of_key, json!({})).await.expect(204);
    s.get("/v1/auth/verify", &of_key).await.problem(401, "invalid-token");
    assert_eq!(roles_of(&s, &key).await, json!([reader]));

    let db = migrations::pool(&postgres.url("global"), 1).unwrap().get().await.unwrap();
    let sql = "INSERT INTO api_keys (id, name, hash, roles, company_roles, created_by)
               SELECT gen_random_uuid(), 'Key', int4send(n), '[]', $1, gen_random_uuid() FROM generate_series(5, 100) n";
    db.execute(sql, &[&json!([reader])]).await.unwrap();
    create(&s, &token, json!([reader])).await.problem(409, "too-many-keys");
    revoke(&key).await.expect(204);
    exchange(&s, &key).await.problem(401, "invalid-client");
    create(&s, &token, json!([reader])).await.expect(201);
    assert_eq!(column(s.get("/v1/audit?action=api_key.revoke", &root).await, "company_id"), [json!(ours)]);
}
