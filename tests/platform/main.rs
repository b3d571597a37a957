//! End-to-end tests of whole platforms, through their public interfaces. Each test starts a platform with the launcher that
//! `marquee up` uses, and runs its journeys (test scenarios) in order. A platform has no more regions and demo data than its
//! journeys need.
//!
//! `make test ARGS='--test platform NAME'` builds the program and runs one test. A new test is part of `make test` unless a
//! group in `scripts/checks/tiers.py` names it.
//!
//! - `E2E_JOURNEYS=tokens,roles` runs only these journeys.
//! - `TEST_LONG=1` selects the long forms: all demo data wherever there is any, and more requests of schemathesis.
//! - `E2E_SEED=n` makes other random choices.
//! - `E2E_KEEP=dir` keeps the data in `dir` and continues with the data of an earlier run.
//! - `UPDATE_SNAPSHOTS=1` rewrites the snapshots.
//! - `E2E_PROGRAM=file` tests this program instead of `target/debug/marquee`.
//! - `E2E_PREVIOUS=file` is the program of the previous release, from which the journey `upgrade` then starts.
//!
//! (Variables named `MARQUEE_…` configure the services.)
#![allow(clippy::unwrap_used, reason = "a test may")]

mod audit;
mod bad_input;
mod bad_values;
mod books;
mod browser;
mod catalogue;
mod check_in;
mod client;
mod clients;
mod contention;
mod contract;
mod counter_away;
mod demo;
mod erasure;
mod examples;
mod exchange;
mod expiry;
mod fixtures;
mod gift_codes;
mod gift_orders;
mod given_up;
mod global_away;
mod journals;
mod keys;
mod limits;
mod logs;
mod one_region_upgrade;
mod operations;
mod orders;
mod package;
mod patroni;
mod payments;
mod prices;
mod purchase;
mod readme;
mod refunds;
mod releases;
mod restore;
mod roles;
mod routes;
mod schema;
mod selling;
mod server;
mod services;
#[path = "../api/snapshot.rs"]
mod snapshot;
mod stranger;
mod tills;
mod tokens;
mod traces;
mod tunnel;
mod upgrade;
mod wallets;
mod webhooks;
mod world;

use std::future::Future;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use marquee::launcher::{Options, Platform};
use world::{World, step, wait_for_all_regions, wait_until};

/// The root of the repository.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

type Journey = fn(Arc<World>) -> Pin<Box<dyn Future<Output = ()> + Send>>;

macro_rules! journeys {
    ($($name:literal => $walk:path),* $(,)?) => {
        &[$(($name, |world| Box::pin($walk(world)))),*]
    };
}

/// The order matters: `services`, `operations`, `tills` and `webhooks` kill processes, and `journals` then verifies the data.
const JOURNEYS: &[(&str, Journey)] = journeys! {
    "selling" => selling::walk,
    "prices" => prices::walk,
    "check-in" => check_in::walk,
    "refunds" => refunds::walk,
    "exchange" => exchange::walk,
    "payments" => payments::walk,
    "books" => books::walk,
    "roles" => roles::walk,
    "keys" => keys::walk,
    "gift-codes" => gift_codes::walk,
    "contention" => contention::walk,
    "tokens" => tokens::walk,
    "traces" => traces::walk,
    "audit" => audit::walk,
    "orders" => orders::walk,
    "wallets" => wallets::walk,
    "bad-input" => bad_input::walk,
    "erasure" => erasure::walk,
    "services" => services::walk,
    "operations" => operations::walk,
    "tills" => tills::walk,
    "webhooks" => webhooks::walk,
    "journals" => journals::walk,
};

/// The core promise and the table of permissions, for `make test`.
const ESSENTIAL_JOURNEYS: &[(&str, Journey)] = journeys! {
    "lost-region" => operations::lose_a_region,
    "journals" => journals::walk,
    "routes" => routes::walk,
};

/// These need the whole demo. Only `opening` runs before it is complete.
const DEMO_JOURNEYS: &[(&str, Journey)] = journeys! {
    "opening" => demo::opening,
    "catalogue" => catalogue::walk,
    "demo" => demo::walk,
    "purchase" => purchase::walk,
    "readme" => readme::walk,
};

/// In the long form, recovery has to cope with the shows of the whole demo.
const RECOVERY_JOURNEYS: &[(&str, Journey)] = journeys! {
    "given-up" => given_up::walk,
    "journals" => journals::walk,
};

/// `schema` is last, because schemathesis changes and deletes films at random and uses up the limits on mails.
const API_JOURNEYS: &[(&str, Journey)] = journeys! {
    "routes" => routes::walk,
    "contract" => contract::walk,
    "schema" => schema::walk,
};

/// A process runs one platform at a time; `make test` runs as many processes as the machine has room for.
static PLATFORM_LOCK: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());

fn options(regions: &[&str], data: &Path, demo: bool, hold_secs: Option<u64>) -> Options {
    Options {
        regions: regions.iter().map(|r| r.parse().unwrap()).collect(),
        demo,
        hold_secs,
        // By default the shows of a region that was lost return for a minute.
        home_per_sec: Some(50),
        data: data.to_owned(),
        program: program(),
        tls: true,
        ..Options::default()
    }
}

/// With the demo's accounts and cinemas, the films that it shows, and its shows of this many days. It has one company and no
/// sales, also in the long form.
fn small_demo(regions: &[&str], data: &Path, days: u32) -> Options {
    let whole = Options { demo_business: false, ..options(regions, data, true, None) };
    if is_long() { whole } else { Options { demo_days: days, demo_catalogue: false, ..whole } }
}

fn is_long() -> bool {
    std::env::var_os("TEST_LONG").is_some()
}

/// The program under test: the one built with the tests, or `E2E_PROGRAM`, such as a release build to be measured.
fn program() -> PathBuf {
    // This test program is in `deps`, below the folder of the programs.
    let built = || std::env::current_exe().unwrap().parent().unwrap().with_file_name("marquee");
    std::env::var_os("E2E_PROGRAM").map_or_else(built, PathBuf::from)
}

fn is_selected(journey: &str) -> bool {
    std::env::var("E2E_JOURNEYS").ok().is_none_or(|selected| selected.split(',').any(|name| name == journey))
}

fn selected<'a>(journeys: &[(&'a str, Journey)]) -> Vec<(&'a str, Journey)> {
    journeys.iter().copied().filter(|(name, _)| is_selected(name)).collect()
}

fn seed() -> u64 {
    // Names are derived from the seed, and kept data has those of the earlier runs.
    let default = || if std::env::var_os("E2E_KEEP").is_some() { rand::random() } else { 1 };
    std::env::var("E2E_SEED").ok().map_or_else(default, |s| s.parse().expect("E2E_SEED: a number"))
}

async fn start(options: Options, seed: u64) -> World {
    let data = options.data.clone();
    let started = Instant::now();
    let platform =
        Platform::start(options).await.unwrap_or_else(|e| panic!("the platform did not start: {e:#}"));
    step(&format!("platform started in {:?}, seed {seed}", started.elapsed()));
    World::new(platform, &data, seed)
}

/// Stops the platform and checks that every one of its processes has ended.
async fn stop(world: &World) {
    let pids: Vec<_> =
        world.run().processes.into_iter().map(|p| (format!("{} of {}", p.name, p.region), p.pid)).collect();
    assert!(!pids.is_empty(), "run.json lists no processes");
    world.platform.stop().await;
    for (name, pid) in pids {
        wait_until(&format!("the end of {name} ({pid})"), Duration::from_secs(10), async || {
            (!is_running(pid)).then_some(())
        })
        .await;
    }
    step("platform stopped; all of its processes have ended");
}

/// Whether a process with this id is running. A zombie is not.
fn is_running(pid: u32) -> bool {
    match std::fs::read_to_string(format!("/proc/{pid}/stat")) {
        Ok(stat) => !stat.rsplit(')').next().unwrap_or_default().trim_start().starts_with('Z'),
        Err(_) if cfg!(target_os = "linux") => false,
        Err(_) => rustix::process::Pid::from_raw(pid.cast_signed())
            .is_some_and(|pid| rustix::process::test_kill_process(pid).is_ok()),
    }
}

/// The platform's data folder: a temporary one, removed after the test, or one below `E2E_KEEP`.
struct DataFolder {
    path: PathBuf,
    _temporary: Option<tempfile::TempDir>,
}

impl DataFolder {
    fn new(name: &str) -> Self {
        if let Some(kept) = std::env::var_os("E2E_KEEP") {
            return Self { path: Path::new(&kept).join(name), _temporary: None };
        }
        let temporary = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        Self { path: temporary.path().to_owned(), _temporary: Some(temporary) }
    }
}

/// Starts a platform, runs the journeys in order, also after one has failed, and stops the platform.
async fn run(options: Options, journeys: &[(&str, Journey)]) {
    let _lock = PLATFORM_LOCK.lock().await;
    let world = Arc::new(start(options, seed()).await);
    let mut failures = Vec::new();
    for &(name, walk) in journeys {
        if name != "opening" {
            world.platform.complete_demo().await.unwrap();
        }
        step(&format!("journey: {name}"));
        let (started, shared) = (Instant::now(), world.clone());
        // In a task of its own, so that a panic ends only this journey.
        let result = tokio::spawn(async move {
            wait_for_all_regions(&shared).await;
            walk(shared).await;
        });
        let failure = result.await.err().map(|panic| format!("journey {name}: {panic}"));
        let verdict = if failure.is_some() { "FAILED" } else { "passed" };
        step(&format!("journey: {name} {verdict} in {:?}", started.elapsed()));
        failures.extend(failure);
    }
    let retried = client::RETRIED.swap(0, Ordering::Relaxed);
    step(&format!("{retried} requests were repeated after a rate limit or overload"));
    if !failures.is_empty() {
        print_error_logs(&world.data);
    }
    stop(&world).await;
    // The test harness prints the panics only after the other platforms have run, hundreds of lines later.
    failures.iter().for_each(|failure| step(failure));
    assert!(failures.is_empty(), "{} journeys failed (seed {})", failures.len(), world.seed);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions() {
    let journeys = selected(JOURNEYS);
    if !journeys.is_empty() {
        let folder = DataFolder::new("three-regions");
        let mut options = small_demo(&upgrade::REGIONS, &folder.path, 0);
        options.otlp_url = Some(traces::start_collector().await);
        options.regional_environment = wallets::environment();
        run(options, &journeys).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_lose_one() {
    let journeys = selected(ESSENTIAL_JOURNEYS);
    if !journeys.is_empty() {
        let folder = DataFolder::new("lost-region");
        run(small_demo(&upgrade::REGIONS, &folder.path, 0), &journeys).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_with_the_demo() {
    let journeys = selected(DEMO_JOURNEYS);
    if !journeys.is_empty() {
        let folder = DataFolder::new("demo");
        run(options(&upgrade::REGIONS, &folder.path, true, None), &journeys).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_that_recover() {
    let journeys = selected(RECOVERY_JOURNEYS);
    if !journeys.is_empty() {
        let folder = DataFolder::new("recovery");
        run(small_demo(&upgrade::REGIONS, &folder.path, 0), &journeys).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn every_route() {
    let journeys = selected(API_JOURNEYS);
    if !journeys.is_empty() {
        let folder = DataFolder::new("routes");
        // The table of routes has a column for an employee of another region.
        let options = small_demo(if is_long() { &upgrade::REGIONS } else { &["eu", "us"] }, &folder.path, 0);
        run(options, &journeys).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_with_expiring_reservations() {
    if is_selected("expiry") {
        let folder = DataFolder::new("one-region");
        run(options(&["solo"], &folder.path, false, Some(2)), journeys! { "expiry" => expiry::walk }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_without_secrets_in_logs() {
    let _lock = PLATFORM_LOCK.lock().await;
    if is_selected("logs") {
        let folder = DataFolder::new("logs");
        logs::walk(&folder.path).await;
    }
}

/// The examples create accounts and cinemas with fixed names, so they need a new platform even with `E2E_KEEP`.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_for_integrators() {
    if is_selected("integrators") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let options = options(&["eu"], folder.path(), false, None);
        run(options, journeys! { "examples" => examples::walk, "clients" => clients::walk }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_in_a_browser() {
    if is_selected("essential-pages") {
        let folder = DataFolder::new("essential-pages");
        run(small_demo(&["eu"], &folder.path, 0), journeys! { "essential-pages" => browser::essential })
            .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_in_a_browser() {
    if is_selected("browser") {
        let folder = DataFolder::new("browser");
        let options = small_demo(&upgrade::REGIONS, &folder.path, 1);
        run(options, journeys! { "browser" => browser::walk }).await;
    }
}

/// It begins without a cinema, so it needs a new platform even with `E2E_KEEP`.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_on_its_first_day() {
    if is_selected("first-day") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let options = options(&["eu"], folder.path(), false, None);
        run(options, journeys! { "first-day" => browser::first_day }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_server_from_its_package() {
    let _lock = PLATFORM_LOCK.lock().await;
    if is_selected("package") {
        package::walk().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_of_each_release() {
    let _lock = PLATFORM_LOCK.lock().await;
    if is_selected("releases") {
        releases::walk().await;
    }
}

/// Neither an upgrade nor a removal can be undone, so this needs a new platform even with `E2E_KEEP`.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_that_change() {
    if is_selected("upgrade") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let mut options = options(&upgrade::REGIONS, folder.path(), false, None);
        options.spare_regions = vec![upgrade::JOINING.parse().unwrap()];
        match upgrade::previous_program() {
            Some(previous) => options.program = previous,
            None => options.initial_version = Some(common::version::OLDEST),
        }
        run(options, journeys! { "upgrade" => upgrade::walk }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_upgraded_by_its_operator() {
    if is_selected("one-region-upgrade") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let mut options = options(&["eu"], folder.path(), false, None);
        options.initial_version = Some(common::version::NEWEST - 1);
        run(options, journeys! { "one-region-upgrade" => one_region_upgrade::walk }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_upgraded_by_the_launcher() {
    let _lock = PLATFORM_LOCK.lock().await;
    if is_selected("up-upgrade") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        one_region_upgrade::with_the_launcher(folder.path()).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn one_region_from_its_backup() {
    if is_selected("restore") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        run(options(&["eu"], folder.path(), false, None), journeys! { "restore" => restore::one_region })
            .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_without_their_registry() {
    if is_selected("lost-registry") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let options = options(&upgrade::REGIONS, folder.path(), false, None);
        run(options, journeys! { "lost-registry" => restore::three_regions }).await;
    }
}

/// A separate platform, because the restored backup discards data.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_regions_without_global() {
    if is_selected("global-away") {
        let folder = tempfile::Builder::new().prefix("marquee-test-").tempdir().unwrap();
        let options = options(&upgrade::REGIONS, folder.path(), false, None);
        run(options, journeys! { "global-away" => global_away::walk }).await;
    }
}

/// Only in the long form: Patroni needs at least 20 s to replace a primary.
#[tokio::test]
#[ignore = "long form"]
async fn global_under_patroni() {
    let _lock = PLATFORM_LOCK.lock().await;
    if is_selected("patroni") {
        patroni::walk().await;
    }
}

/// Prints the errors that the services logged, since the logs are removed with the data folder.
fn print_error_logs(data: &Path) {
    let mut folders = vec![data.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.is_dir() && !path.is_symlink() {
                folders.push(path);
            } else if path.extension().is_some_and(|e| e == "log") {
                let log = std::fs::read_to_string(&path).unwrap_or_default();
                let errors: Vec<&str> =
                    log.lines().filter(|l| l.contains("\"ERROR\"") || l.contains("panicked")).collect();
                for line in errors.iter().rev().take(20).rev() {
                    step(&format!("{}: {line}", path.strip_prefix(data).unwrap_or(&path).display()));
                }
            }
        }
    }
}
