//! A new release adds its default rights to an existing policy, once.

use reqwest::Method;
use serde_json::{Value, json};

use crate::support::{Service, config, start};

/// Leaves the policy of release 1, which did not record the default rules that it knew.
const OF_RELEASE_1: &str = "
DELETE FROM known_default_rules;
DELETE FROM casbin_rules WHERE v0 IN ('partner', 'owner', 'reader', 'newsletter') OR v3 IN ('correct', 'delay')
    OR v2 IN ('price_card', 'gift_code', 'report', 'voter', 'cinema_audit', 'company')
    OR v2 IN ('event', 'webhook', 'api_key', 'consent')";

fn rule(role: &str, resource: &str, action: &str) -> Value {
    json!({"role": role, "region": "*", "resource": resource, "action": action})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_rights_are_added_once_and_removed_ones_stay_removed() {
    let (postgres, s) = start().await;
    let (url, root) = (postgres.url("global"), s.token("root").await);
    let pool = migrations::pool(&url, 1).unwrap();
    let restart = async |s: Service, sql: &str| {
        s.stop().await;
        pool.get().await.unwrap().batch_execute(sql).await.unwrap();
        Service::start(config(&url)).await
    };
    let policy = async |s: &Service| {
        let body = s.get("/v1/policies?limit=200", &root).await.expect(200).body;
        (json!([body["items"], body["includes"]]), body["version"].as_i64().unwrap())
    };
    let remove =
        async |s: &Service, rule| s.call(Method::DELETE, "/v1/policies", &root, rule).await.expect(204);

    remove(&s, rule("employee", "refund", "create")).await;
    let (rules, version) = policy(&s).await;
    let s = restart(s, OF_RELEASE_1).await;
    assert_eq!(policy(&s).await, (rules, version + 1));
    let lines = s.get("/v1/audit?action=policy.add", &root).await.expect(200).body;
    let lines = lines["items"].as_array().unwrap();
    assert_eq!(lines.len(), 26);
    assert!(
        lines
            .iter()
            .any(|line| line["after"] == rule("manager", "report", "read") && line["actor"].is_null())
    );

    // The second start is on data of release 2, where an admin has removed one of its new rights.
    remove(&s, rule("manager", "gift_code", "issue")).await;
    let edited = policy(&s).await;
    let s = restart(s, "").await;
    assert_eq!(policy(&s).await, edited);
    let s = restart(s, "DELETE FROM known_default_rules").await;
    assert_eq!(policy(&s).await, edited);

    // The platform had a `reader` of its own, with one of the rights of the predefined role.
    pool.get().await.unwrap().batch_execute("DELETE FROM casbin_rules WHERE v0 = 'reader'").await.unwrap();
    s.post("/v1/policies", &root, rule("reader", "report", "read")).await.expect(201);
    let own = policy(&s).await;
    let s = restart(s, "DELETE FROM known_default_rules").await;
    assert_eq!(policy(&s).await, own);
}
