//! Compares the OpenAPI document with the gateway's responses. schemathesis calls every documented operation with
//! generated input, as a customer, as an employee of a region, as an admin, and as an admin with ids of existing
//! objects. It checks every response against the document.
//!
//! Skipped unless `E2E_SCHEMATHESIS` names the program; `scripts/test-tools` installs it and sets the variable.
//! `E2E_SCHEMA_CASES=100` sends more random requests per operation.

use std::ffi::OsString;
use std::fmt::Write;
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::Arc;
use std::time::{Duration, Instant};

use marquee::launcher::no_limits;
use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, list, text};
use crate::routes::operation_ids;
use crate::world::{World, step, wait_until};
use crate::{fixtures, is_long, program};

/// All checks of schemathesis except `positive_data_acceptance`, which expects that all input with the documented
/// format is accepted. Generated cursors, ids, mail tokens and signatures have the right format and are still
/// invalid, and common passwords are refused.
const CHECKS: &str = "not_a_server_error,status_code_conformance,content_type_conformance,\
    response_headers_conformance,response_schema_conformance,negative_data_rejection,missing_required_header,\
    unsupported_method,allow_header_conformance,ignored_auth,use_after_free,ensure_resource_availability,\
    object_level_authorization";

/// Excluded operations and the reasons. An operation that the document does not have fails the test.
const EXCLUDED: &[(&str, &str)] = &[
    ("logout", "ends the caller's own session: every later request would get a 401"),
    ("end_all_sessions", "ends the caller's own session too"),
    ("delete_me", "ends the caller's account"),
    ("end_session", "schemathesis reuses ids from responses, so it would end the caller's own session"),
    ("watch_seats", "its response is an endless stream"),
    (
        "cancel_show",
        "schemathesis reuses ids from responses, so it would cancel shows that other requests need",
    ),
    ("delete_hall", "schemathesis reuses ids from responses, so it would delete halls that others need"),
    ("remove_policy", "its documented example is a rule that the platform needs"),
    ("drain_region", "its documented example is a region of the platform: all its shows would move away"),
    ("declare_region_restored", "its documented example is a region, which would have to recover every show"),
    ("add_region", "it would replace the addresses of a region of the platform"),
    ("remove_region", "a region of the platform may be down for a moment, and would then be removed"),
    ("remove_voter", "the platform's own voters have small ids, and the registry would lose one"),
    (
        "give_up_region",
        "its documented example is a region, which may be down for a moment and would then be given up",
    ),
];

/// Also excluded where schemathesis chooses the ids: it would use accounts from lists, among them the platform's own.
/// Likewise it would change the companies and teams of other journeys.
const EXCLUDED_WITHOUT_OWN_IDS: &[&str] = &[
    "disable_user",
    "set_user_roles",
    "reset_second_factor",
    "update_hall",
    "update_company",
    "replace_shop",
    "create_invitation",
    "resend_invitation",
    "withdraw_invitation",
    "create_webhook_endpoint",
    "update_webhook_endpoint",
    "delete_webhook_endpoint",
    "rotate_webhook_secret",
    "test_webhook_endpoint",
    "resend_webhook_delivery",
    "set_team_roles",
    "remove_team_member",
    "reset_team_second_factor",
];

/// schemathesis cannot serialise `application/x-ndjson` by itself. The documented example is text already.
const SERIALIZER: &str = r#"
import schemathesis

@schemathesis.serializer("application/x-ndjson")
def lines(ctx, value):
    return value if isinstance(value, bytes) else str(value).encode()
"#;

/// Configuration files of schemathesis.
const GENERATED_IDS: &str = "generated.toml";
const REAL_IDS: &str = "real.toml";
/// The start of both files. The default list of refusals lacks those for size: 413 and 431.
const REFUSALS: &str = r#"[checks.negative_data_rejection]
expected-statuses = [400, 401, 403, 404, 405, 406, 409, 413, 415, 422, 428, 429, 431, "5xx"]
"#;

const CASES_PER_OPERATION: u32 = 8;
const SHORT_CASES_PER_OPERATION: u32 = 2;

/// The arguments that select the work of one run of schemathesis. Each run must end before its access token does.
type Part = &'static [&'static str];
const FUZZING: Part = &["--phases", "fuzzing"];
const EXAMPLES_AND_FUZZING: Part = &["--phases", "examples,fuzzing"];
const STATEFUL: Part = &["--phases", "stateful"];
const ALL_AT_ONCE: Part = &["--phases", "examples,coverage,fuzzing,stateful"];
const ALL_PARTS: &[Part] = &[
    EXAMPLES_AND_FUZZING,
    &["--phases", "coverage", "--exclude-method-regex", "^(?!GET)"],
    &["--phases", "coverage", "--exclude-method-regex", "^(?!POST)"],
    &["--phases", "coverage", "--exclude-method-regex", "^(GET|POST)"],
    STATEFUL,
];
/// The phase `coverage` sends the same requests for every caller. Those of an admin and of a customer, who have the most
/// and the fewest permissions, are enough.
const RANDOM_PARTS: &[Part] = &[EXAMPLES_AND_FUZZING, STATEFUL];
/// The short form calls every operation, but runs the slow phases `coverage` and `stateful` only on these paths.
const SHORT_PATHS_WITH_IDS: &str = r"^/v1/(reservations|payments|tickets)/\{id\}";

pub async fn walk(world: Arc<World>) {
    let Some(program) = std::env::var_os("E2E_SCHEMATHESIS") else {
        step("SKIPPED: E2E_SCHEMATHESIS is not set");
        return;
    };
    let world = &*world;
    let document = world.gateway("eu").get("/v1/openapi.json").await.ok(200);
    let known = operation_ids(&document);
    for operation in EXCLUDED.iter().map(|(name, _)| name).chain(EXCLUDED_WITHOUT_OWN_IDS) {
        assert!(
            known.iter().any(|k| k == operation),
            "the excluded operation `{operation}` is not among {known:?}"
        );
    }
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join(GENERATED_IDS), REFUSALS).unwrap();
    std::fs::write(folder.path().join("serializer.py"), SERIALIZER).unwrap();
    // A new admin instead of the platform's own, so that changes to the account do not affect later journeys.
    let new_admin = || async { world.new_staff("eu", json!([{"role": "admin"}])).await.client };
    let admin = new_admin().await;
    std::fs::write(folder.path().join(REAL_IDS), real_ids(world, &admin).await).unwrap();
    let new_employee =
        || async { world.new_staff("eu", json!([{"role": "employee", "region": "eu"}])).await.client };
    let new_customer = || async { world.customer("eu").await.client };

    let before = rules(&admin).await;
    let cases = std::env::var("E2E_SCHEMA_CASES").ok();
    let default_cases = if is_long() { CASES_PER_OPERATION } else { SHORT_CASES_PER_OPERATION };
    let [for_admin, for_employee, for_customer, for_real_ids]: [&[Part]; 4] = if is_long() {
        [ALL_PARTS, RANDOM_PARTS, ALL_PARTS, ALL_PARTS]
    } else {
        [&[EXAMPLES_AND_FUZZING], &[FUZZING], &[FUZZING], &[ALL_AT_ONCE]]
    };
    let gateway = UnlimitedGateway::start(world).await;
    let schemathesis = Schemathesis {
        program,
        folder: folder.path().to_owned(),
        url: gateway.url.clone(),
        seed: world.seed & 0xffff_ffff,
        cases: cases.map_or(default_cases, |n| n.parse().expect("E2E_SCHEMA_CASES: a number")),
    };
    // Each run is a single thread, so there are two at a time.
    let (first, second) = tokio::join!(
        async {
            [
                schemathesis.run_parts("an admin", new_admin, GENERATED_IDS, for_admin).await,
                schemathesis.run_parts("an employee", new_employee, GENERATED_IDS, for_employee).await,
            ]
        },
        async {
            [
                schemathesis.run_parts("a customer", new_customer, GENERATED_IDS, for_customer).await,
                schemathesis.run_parts("an admin with existing ids", new_admin, REAL_IDS, for_real_ids).await,
            ]
        },
    );
    let failed: Vec<String> = first.into_iter().chain(second).flatten().collect();
    let admin = new_admin().await;
    // Policy rules that schemathesis created would affect later journeys, for example allow customers to check in.
    for rule in rules(&admin).await.iter().filter(|rule| !before.contains(rule)) {
        step(&format!("removes a policy rule that schemathesis created: {rule}"));
        let response = admin.request(Method::DELETE, "/v1/policies").json(rule.clone()).await;
        assert!(response.status.is_success(), "{response}");
    }
    assert!(failed.is_empty(), "the responses do not match the document\n{}", failed.join("\n"));
}

struct Schemathesis {
    program: OsString,
    folder: PathBuf,
    url: String,
    seed: u64,
    cases: u32,
}

impl Schemathesis {
    /// Runs each part with a new account, and returns the names of the runs that failed.
    async fn run_parts<F: Future<Output = Client>>(
        &self,
        caller: &str,
        new_account: impl Fn() -> F,
        config: &str,
        parts: &[Part],
    ) -> Vec<String> {
        let mut faults = Vec::new();
        for part in parts {
            let caller = format!("{caller} ({})", part.join(" "));
            faults.extend(self.run(&caller, &new_account().await, config, part).await);
        }
        faults
    }

    /// Prints what it found, and returns the name of the run if that is a fault.
    async fn run(&self, caller: &str, client: &Client, config: &str, part: Part) -> Option<String> {
        let Self { url, seed, .. } = self;
        let mut command = tokio::process::Command::new(&self.program);
        command
            .args(["--config-file", config, "run", &format!("{url}/v1/openapi.json"), "--url", url])
            .args(["--header", &format!("Authorization: Bearer {}", client.token())])
            .args(["--checks", CHECKS])
            .args(part)
            .args(["--max-examples", &self.cases.to_string(), "--seed", &seed.to_string()])
            // One worker: ast.parse of CPython 3.11 fails at random when threads call it at once.
            .args(["--workers", "1", "--request-timeout", "40"])
            .args(["--continue-on-failure", "--generation-database", "none", "--no-shrink"])
            .args(["--suppress-health-check", "all", "--warnings", "off", "--no-color"])
            .current_dir(&self.folder)
            .env("PYTHONUTF8", "1")
            .env("PYTHONPATH", &self.folder)
            .env("SCHEMATHESIS_HOOKS", "serializer")
            .stdin(Stdio::null())
            .kill_on_drop(true);
        let others: &[&str] = if config == REAL_IDS { &[] } else { EXCLUDED_WITHOUT_OWN_IDS };
        if config == REAL_IDS {
            command.args(["--include-path-regex", if is_long() { r"\{id\}" } else { SHORT_PATHS_WITH_IDS }]);
        }
        for operation in EXCLUDED.iter().map(|(name, _)| name).chain(others) {
            command.args(["--exclude-operation-id", operation]);
        }
        let started = Instant::now();
        // Only ends a run that hangs: the time grows with the API, and each request has its own timeout.
        let limit = Duration::from_secs(440 + 15 * u64::from(self.cases));
        let output = tokio::time::timeout(limit, command.output()).await;
        let output =
            output.unwrap_or_else(|_| panic!("schemathesis as {caller} took more than {limit:?}")).unwrap();
        let stdout = String::from_utf8_lossy(&output.stdout);
        let cases = stdout.lines().find(|l| l.contains(" generated, ")).unwrap_or("no cases").trim();
        let seconds = started.elapsed().as_secs();
        step(&format!("schemathesis as {caller}, seed {seed}: {cases}, {} after {seconds} s", output.status));
        // If the token had been revoked, schemathesis would have tested only 401 responses.
        client.get("/v1/me").await.ok(200);
        let stderr = String::from_utf8_lossy(&output.stderr);
        if output.status.success() {
            return None;
        }
        // At once, because a later run may end the journey.
        step(&format!("{stdout}\n{stderr}"));
        Some(format!("as {caller}"))
    }
}

/// Another gateway of `eu`, without rate limits: schemathesis sends more requests than one caller may. It also rejects
/// nothing when the machine is overloaded, because a 503 counts as a fault.
struct UnlimitedGateway {
    url: String,
    _process: tokio::process::Child,
}

impl UnlimitedGateway {
    async fn start(world: &World) -> Self {
        let [address, operations] = [(); 2].map(|()| common::loopback::unused_address().unwrap().to_string());
        let mut command = tokio::process::Command::new(program());
        command.arg("gateway").arg("--config").arg(world.data.join("servers/gateway-eu/config.toml"));
        command.env("MARQUEE_LISTEN", &address).env("MARQUEE_OPS_LISTEN", &operations);
        command.env("MARQUEE_SERVER__MAX_LAG_MS", "60000");
        for (name, rate) in no_limits().as_object().unwrap() {
            for (part, value) in rate.as_object().unwrap() {
                let variable = format!("MARQUEE_LIMITS__{name}__{part}").to_uppercase();
                command.env(variable, value.to_string());
            }
        }
        let log = std::fs::File::create(world.data.join("unlimited-gateway.log")).unwrap();
        command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log).kill_on_drop(true);
        let process = command.spawn().unwrap();
        let http = common::https::client().build().unwrap();
        wait_until("the gateway without rate limits", Duration::from_secs(30), async || {
            let ready = http.get(format!("http://{operations}/readyz")).send().await;
            ready.is_ok_and(|response| response.status().is_success()).then_some(())
        })
        .await;
        Self { url: format!("http://{address}"), _process: process }
    }
}

async fn rules(admin: &Client) -> Vec<Value> {
    let all = admin.get("/v1/policies?limit=200").await.ok(200);
    assert!(all["next_cursor"].is_null(), "the rules fit on one page");
    list(&all, "items")
}

/// A schemathesis configuration that sets path parameters to ids of existing objects, so that successful responses are
/// checked too.
async fn real_ids(world: &World, admin: &Client) -> String {
    let show = fixtures::new_show(world, "eu", 10, 10).await;
    let (paid, payment) = fixtures::buy(admin, &show.id, &["A1"]).await;
    let ids = [
        ("shows", show.id),
        ("halls", show.hall),
        ("cinemas", show.cinema),
        ("movies", show.movie),
        ("reservations", text(&paid, "id")),
        ("payments", text(&payment, "id")),
        ("tickets", text(&list(&paid, "tickets")[0], "id")),
        ("users", world.customer("eu").await.id),
        ("companies", crate::roles::new_company(world, admin).await),
    ];
    let mut config = REFUSALS.to_owned();
    for (kind, id) in ids {
        writeln!(config, "[[operations]]\ninclude-path-regex = '^/v1/{kind}/\\{{id\\}}'").unwrap();
        writeln!(config, "parameters = {{ \"path.id\" = \"{id}\" }}\n").unwrap();
    }
    config
}
