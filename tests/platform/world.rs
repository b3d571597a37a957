//! The platform under test, as the journeys use it: HTTP clients for its gateways and services, its accounts, and
//! functions that create accounts and kill or start processes. Addresses and accounts come from `run.json`, as they
//! would for any script.

use std::collections::BTreeMap;
use std::future::Future;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use common::tls::names;
use marquee::launcher::{Place, Platform, Service, certificates_in};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::client::{Client, Request, Response, list, text};
use crate::tunnel;

/// The content of `run.json`. Scripts read this file too, so its format is repeated here instead of using the
/// launcher's types: an incompatible change of the format fails the tests.
#[derive(Clone, Debug, Deserialize)]
pub struct RunFile {
    pub gateways: BTreeMap<String, String>,
    /// Region (or `global`) → service → URL of its operations port.
    pub operations: BTreeMap<String, BTreeMap<String, String>>,
    pub postgres: BTreeMap<String, String>,
    pub redis: BTreeMap<String, String>,
    pub processes: Vec<Process>,
    pub accounts: Vec<Account>,
    #[serde(default)]
    pub provider: Option<Provider>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct Process {
    pub name: String,
    /// A region, or `global`.
    pub region: String,
    pub pid: u32,
}

#[derive(Clone, Debug, Deserialize)]
pub struct Account {
    pub username: String,
    pub password: String,
    pub role: String,
    pub region: Option<String>,
}

/// The test payment provider. Tests compare its charges with the platform's payments.
#[derive(Clone, Debug, Deserialize)]
pub struct Provider {
    pub url: String,
    pub api_key: String,
}

/// A user account created by a test.
#[derive(Clone)]
pub struct Person {
    pub id: String,
    pub username: String,
    pub password: String,
    /// Signed in as this user, at the gateway where the account was created.
    pub client: Client,
}

pub struct World {
    pub platform: Platform,
    pub data: PathBuf,
    /// Determines the random choices; `E2E_SEED` sets it.
    pub seed: u64,
    http: reqwest::Client,
    counter: AtomicU64,
    services: OnceLock<BTreeMap<String, Client>>,
}

impl World {
    pub fn new(platform: Platform, data: &Path, seed: u64) -> Self {
        let http = common::https::client()
            // A gateway closes a connection after 15 idle seconds, and a request sent at that moment gets no response.
            .pool_idle_timeout(Duration::from_secs(10))
            .timeout(Duration::from_secs(60))
            .pool_max_idle_per_host(128)
            .build()
            .expect("the HTTP client has no options that can fail");
        Self {
            platform,
            data: data.to_owned(),
            seed,
            http,
            counter: AtomicU64::new(0),
            services: OnceLock::new(),
        }
    }

    pub fn run(&self) -> RunFile {
        let path = self.data.join("run.json");
        let bytes = std::fs::read(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        serde_json::from_slice(&bytes)
            .unwrap_or_else(|e| panic!("{} has an unexpected format: {e}", path.display()))
    }

    /// An anonymous client of a region's gateway.
    pub fn gateway(&self, region: &str) -> Client {
        let run = self.run();
        let url = run.gateways.get(region).unwrap_or_else(|| panic!("no gateway in {region}"));
        Client::new(self.http.clone(), url)
    }

    /// A client of a service's operations port.
    pub fn operations(&self, region: &str, service: &str) -> Client {
        let run = self.run();
        let url = run.operations.get(region).and_then(|services| services.get(service));
        Client::new(
            self.http.clone(),
            url.unwrap_or_else(|| panic!("no operations port: {region} {service}")),
        )
    }

    /// A client for each service that checks access tokens, connected to the service itself instead of a gateway.
    /// The keys are `global`, `regional-eu` and so on.
    pub fn services(&self) -> BTreeMap<String, Client> {
        self.services.get_or_init(|| self.connect_to_services()).clone()
    }

    fn connect_to_services(&self) -> BTreeMap<String, Client> {
        let region = self.run().gateways.into_keys().next().expect("at least one gateway");
        let tls = certificates_in(&self.data.join(format!("servers/gateway-{region}"))).load().unwrap();
        let of = |name: String| {
            let server = if name == "global" { names::GLOBAL } else { names::REGIONAL };
            let client =
                Client::new(self.http.clone(), &tunnel::open(tls.clone(), self.address(&name), server));
            (name, client)
        };
        let regions = self.run().gateways.into_keys();
        std::iter::once("global".to_owned()).chain(regions.map(|r| format!("regional-{r}"))).map(of).collect()
    }

    /// The address of a service's HTTP port.
    pub fn address(&self, name: &str) -> String {
        let ports = std::fs::read(self.data.join("ports.json")).expect("ports.json");
        let ports: BTreeMap<String, u16> = serde_json::from_slice(&ports).expect("names and ports");
        format!("127.0.0.1:{}", ports[name])
    }

    /// A secret from the platform's `secrets.json`.
    pub fn secret(&self, name: &str) -> String {
        let secrets = std::fs::read(self.data.join("secrets.json")).expect("secrets.json");
        let secrets: BTreeMap<String, String> = serde_json::from_slice(&secrets).expect("names and secrets");
        secrets[name].clone()
    }

    /// A client of the test payment provider; `None` if `run.json` has no address for it.
    pub fn provider(&self) -> Option<Client> {
        let provider = self.run().provider?;
        Some(Client::new(self.http.clone(), &provider.url).with_token(&provider.api_key))
    }

    /// A name that is unique within this run.
    pub fn unique_name(&self, prefix: &str) -> String {
        format!("{prefix}{:06x}n{}", self.seed & 0xff_ffff, self.counter.fetch_add(1, Ordering::Relaxed))
    }

    /// Creates a customer and signs in at the region's gateway.
    pub async fn customer(&self, region: &str) -> Person {
        let gateway = self.gateway(region);
        let username = self.unique_name("guest");
        let (email, password) = (format!("{username}@example.org"), format!("a film a day, {username}"));
        let account = json!({"email": email, "username": username, "name": "Guest", "password": password});
        let user = send_to_global(gateway.post("/v1/auth/signup", account)).await.ok(201);
        let client = self.sign_in(region, &username, &password).await;
        Person { id: text(&user, "id"), username, password, client }
    }

    pub async fn sign_in(&self, region: &str, username: &str, password: &str) -> Client {
        let gateway = self.gateway(region);
        let form = json!({"grant_type": "password", "username": username, "password": password});
        let tokens = send_to_global(gateway.post("/v1/auth/token", form)).await.ok(200);
        gateway.with_token(&text(&tokens, "access_token"))
    }

    /// Signs in with one of the accounts from `run.json`, at the gateway of `region`, or else at the first gateway.
    pub async fn staff(&self, role: &str, region: Option<&str>) -> Client {
        let run = self.run();
        let account = run
            .accounts
            .iter()
            .find(|a| a.role == role && (region.is_none() || a.region.as_deref() == region))
            .unwrap_or_else(|| panic!("run.json has no account of role {role} in {region:?}"));
        let near = region.unwrap_or_else(|| run.gateways.keys().next().expect("at least one gateway"));
        self.sign_in(near, &account.username, &account.password).await
    }

    /// Creates an account, gives it these roles as the admin, and signs in afterwards, so that the token has the roles.
    pub async fn new_staff(&self, region: &str, roles: Value) -> Person {
        let mut person = self.customer(region).await;
        let admin = self.staff("admin", None).await;
        let path = format!("/v1/users/{}/roles", person.id);
        let response = admin.request(reqwest::Method::PUT, &path).json(roles).await;
        assert!(response.status.is_success(), "{response}");
        person.client = self.sign_in(region, &person.username, &person.password).await;
        person
    }
}

/// Repeats the request after a 503, which means that nothing was done. After `global` was unreachable, a gateway responds
/// with 503 for a moment before it calls `global` again.
async fn send_to_global(request: Request) -> Response {
    wait_until(&format!("a response other than 503 to {request}"), Duration::from_secs(15), async || {
        request.attempt().await.ok().filter(|response| response.code() != 503)
    })
    .await
}

/// Calls `look` until it returns a value, with pauses of 50 ms. Panics after as many calls as fit into `within`, naming
/// `what` it waited for. On a busy machine each call takes longer, and then so does the whole wait.
pub async fn wait_until<T, F: Future<Output = Option<T>>>(
    what: &str,
    within: Duration,
    mut look: impl FnMut() -> F,
) -> T {
    const PAUSE: Duration = Duration::from_millis(50);
    let (started, mut left) = (Instant::now(), within);
    loop {
        if let Some(seen) = look().await {
            return seen;
        }
        assert!(
            !left.is_zero() && started.elapsed() < 5 * within,
            "waited {:?} for {what}",
            started.elapsed()
        );
        tokio::time::sleep(PAUSE).await;
        left = left.saturating_sub(PAUSE);
    }
}

/// Prints a line of progress. It bypasses the test harness's capture, since a run takes minutes.
pub fn step(line: &str) {
    use std::io::Write;
    // A closed standard error must not fail the test.
    let _ = writeln!(std::io::stderr(), "      · {line}");
}

/// Waits until every region is up. A region that returns is ready before it has caught up, and a fault during that time
/// would be the second of two.
pub async fn wait_for_all_regions(world: &World) {
    let admin = world.staff("admin", None).await;
    wait_for_regions(&admin, "every region to be up", Duration::from_secs(300), |regions| {
        regions.iter().all(|region| region["state"] == "up")
    })
    .await;
}

/// Waits until the regions in `GET /v1/cluster` meet a condition. The call reaches every voter, so it is repeated only
/// twice a second: it takes processor time from the recovery that the test waits for.
pub async fn wait_for_regions(
    operator: &Client,
    what: &str,
    within: Duration,
    mut condition: impl FnMut(&[Value]) -> bool,
) {
    let started = Instant::now();
    loop {
        let cluster = operator.get("/v1/cluster").await;
        if cluster.code() < 500 && condition(&list(&cluster.ok(200), "regions")) {
            return;
        }
        assert!(started.elapsed() < within, "waited {:?} for {what}: {cluster}", started.elapsed());
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
}

/// Kills a service, or all processes of a region or of `global`, with SIGKILL.
pub async fn kill(world: &World, place: &str, service: Option<&str>) {
    let (place, service) = part(place, service);
    let killed = world.platform.kill(&place, service).await;
    let killed = killed.unwrap_or_else(|e| panic!("{place} {service:?} cannot be killed: {e:#}"));
    assert!(!killed.is_empty(), "{place} {service:?} was not running");
}

/// Starts the killed processes and waits until they are ready.
pub async fn start(world: &World, place: &str, service: Option<&str>) {
    let (place, service) = part(place, service);
    let started = world.platform.start_part(&place, service).await;
    started.unwrap_or_else(|e| panic!("{place} {service:?} does not start again: {e:#}"));
}

fn part(place: &str, service: Option<&str>) -> (Place, Option<Service>) {
    let place = place.parse().expect("a region or global");
    (place, service.map(|s| s.parse().expect("a service's name")))
}
