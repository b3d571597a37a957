//! The order of this crate's modules: each imports only those before it, so there is no cycle.
//!
//! The feed, the audit log and the outbox have two ends. Every feature writes to them, so writing comes early. Reading them
//! needs the features, so `feed`, `audit_log` and `delivery` come late.

#[path = "../../tests/layers/check.rs"]
mod check;

const RUNTIME: &str =
    "problems fault metrics input language client database_contact passwords account_rules config db
    throttle platform_version audit feed publisher keys person_keys app grpc message_limits";
const FEATURES: &str = "outbox policy accounts legacy guests auth people companies access movies customers events webhooks notices health";
const READERS: &str = "delivery audit_log feed";
const TOP: &str = "master_key start upkeep routes lib";

#[test]
fn modules_import_only_modules_before_them() {
    let runtime: Vec<_> = RUNTIME.split_whitespace().map(|module| format!("runtime/{module}")).collect();
    let order = ["transport", &runtime.join(" "), FEATURES, READERS, TOP].join(" ");
    check::assert_order(concat!(env!("CARGO_MANIFEST_DIR"), "/src").as_ref(), &order);
}
