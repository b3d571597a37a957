//! Runs the commands of the command line.

mod archives;
pub mod backups;
mod bench;
pub mod doctor;
mod imports;
mod operators;
mod outage;
mod ready_to_lose;
mod registry;
mod sign_in;

use std::io::{Write, stderr, stdout};
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::Context;
use common::RegionName;
use common::config::Secret;
use marquee::launcher::{self, Control, Options, Platform, Progress};
use marquee::regions;
use marquee::services;
use migrations::Migrated;
use regional::runtime::config::stripe;

use crate::cli::{
    Command, Ctl, CtlCommand, Database, Databases, GlobalCommand, GlobalService, RaftCommand, RaftService,
    RegistryAccess, Up,
};

pub async fn run(command: Command) -> anyhow::Result<()> {
    match command {
        Command::Init(answers) => marquee::server::init::run(*answers).map(|report| println!("{report}")),
        Command::Serve { config, only_postgres } => {
            marquee::server::serve::run(config.as_deref(), only_postgres).await
        }
        Command::Split(plan) => marquee::server::split::run(&plan).map(|report| println!("{report}")),
        Command::Backup(options) => backups::backup(options).await,
        Command::Restore(options) => backups::restore(options).await,
        Command::Doctor(options) => doctor::run(options).await,
        Command::Up(up) => run_platform(up).await,
        Command::Ctl(ctl) => run_ctl(ctl).await,
        Command::Migrate { kind } => migrate(kind).await,
        Command::Reseal { kind, service } => reseal(kind, service.config.as_deref()).await,
        Command::Import { what } => imports::run(what).await,
        Command::Verify { databases, json, registry } => verify(databases, json, registry).await,
        Command::RebuildRegistry { databases, registry } => registry::rebuild(&databases, &registry).await,
        Command::AcceptStore { region, databases } => accept_store(&region, databases).await,
        Command::Certificates { regions, operators, out } => certificates(&regions, &operators, &out),
        Command::Archive(command) => archives::run(command).await,
        Command::Global(GlobalService { config, command: None }) => services::global(config.as_deref()).await,
        Command::Global(GlobalService {
            config,
            command: Some(GlobalCommand::RotateKeys { drop_others }),
        }) => rotate_keys(config.as_deref(), drop_others).await,
        Command::Regional(service) => services::regional(service.config.as_deref()).await,
        Command::Raft(RaftService { config, command: None }) => services::raft(config.as_deref()).await,
        Command::Raft(RaftService { config, command: Some(RaftCommand::Recover { .. }) }) => {
            recover_voter(config.as_deref()).await
        }
        Command::Gateway(service) => services::gateway(service.config.as_deref()).await,
        Command::TestProvider(service) => services::test_provider(service.config.as_deref()).await,
        Command::Completions { shell } => {
            let mut command = <crate::cli::Cli as clap::CommandFactory>::command();
            clap_complete::generate(shell, &mut command, "marquee", &mut stdout());
            Ok(())
        }
        Command::Bench { arguments } => bench::run(&arguments),
        Command::Guard { .. } => anyhow::bail!("`main` runs the guard before it starts the runtime"),
    }
}

fn certificates(regions: &[RegionName], operators: &[common::UserId], out: &Path) -> anyhow::Result<()> {
    for folder in launcher::make_certificates(regions, operators, out)? {
        println!("{}", folder.display());
    }
    Ok(())
}

fn stripe_config(up: &Up) -> anyhow::Result<stripe::StripeConfig> {
    let mut config = stripe::StripeConfig::default();
    let Some(key) = &up.stripe_key else { return Ok(config) };
    let account = stripe::Account {
        secret_key: Secret::new(key),
        webhook_secret: Secret::new(up.stripe_webhook_secret.clone().unwrap_or_default()),
        ..stripe::Account::default()
    };
    anyhow::ensure!(account.is_for_tests(), "`marquee up` accepts only a test key of Stripe (sk_test_…)");
    config.accounts.insert("main".into(), account);
    config.api_url = up.stripe_url.clone().unwrap_or(config.api_url);
    Ok(config)
}

async fn run_platform(up: Up) -> anyhow::Result<()> {
    let options = Options {
        stripe: stripe_config(&up)?,
        regions: up.regions,
        spare_regions: up.spare_regions,
        data: up.data,
        port_base: up.port_base,
        demo: !up.empty,
        reset: up.reset,
        hold_secs: up.hold_secs,
        no_limits: up.no_limits,
        tls: up.tls,
        quiet: false,
        log_format: up.logs.into(),
        ..Options::default()
    };
    let stop = options.stop.clone();
    tokio::spawn(async move {
        common::http::stop_signal().await;
        stop.cancel();
        common::http::stop_signal().await;
        // A second signal exits at once; the child processes die with this process.
        std::process::exit(130);
    });
    let (stop, started) = (options.stop.clone(), Instant::now());
    let platform = match Platform::start(options).await {
        Err(_) if stop.is_cancelled() => {
            eprintln!("stopped before the platform was ready");
            return Ok(());
        }
        started => started?,
    };
    eprintln!("ready after {:.1} s", started.elapsed().as_secs_f64());
    launcher::print_report(&platform.run(), platform.data());
    // A script that has read the address may have closed its pipe, which must not end the platform.
    let _ = match stop.run_until_cancelled(platform.complete_demo()).await {
        Some(Ok(true)) => writeln!(stdout(), "\nThe demo is complete, with a week of shows and all films."),
        // The user may be trying out the loss of a region, so the platform keeps running.
        Some(Err(error)) => {
            writeln!(stderr(), "the demo is incomplete; the next start adds its shows and films: {error:#}")
        }
        Some(Ok(false)) | None => Ok(()),
    };
    stop.cancelled().await;
    eprintln!("stopping …");
    platform.stop().await;
    eprintln!("stopped");
    Ok(())
}

async fn run_ctl(ctl: Ctl) -> anyhow::Result<()> {
    let local = || Control::of(&ctl.data);
    let (verb, parts) = match &ctl.command {
        CtlCommand::Status => {
            for state in local()?.status().await? {
                let pid = state.pid.map_or_else(|| "not running".to_owned(), |pid| pid.to_string());
                println!("{:<17} {:<9} {pid}", state.region, state.service);
            }
            return Ok(());
        }
        CtlCommand::Kill(target) => {
            ("killed", local()?.kill(&target.place, target.service.as_deref()).await?)
        }
        CtlCommand::Start(target) => {
            ("started", local()?.start(&target.place, target.service.as_deref()).await?)
        }
        CtlCommand::Retire { region } => ("retired", local()?.retire(region.as_str()).await?),
        CtlCommand::DemoOutage { region, end: false } => return outage::begin(&ctl.data, region).await,
        CtlCommand::DemoOutage { region, end: true } => return outage::end(&ctl.data, region).await,
        CtlCommand::Move { .. }
        | CtlCommand::Drain { .. }
        | CtlCommand::ReadyToLose { .. }
        | CtlCommand::FinishUpgrade
        | CtlCommand::AddRegion { .. }
        | CtlCommand::RemoveRegion { .. }
        | CtlCommand::Undrain { .. }
        | CtlCommand::Restored { .. }
        | CtlCommand::GiveUp { .. }
        | CtlCommand::Ownership { .. }
        | CtlCommand::Voters
        | CtlCommand::ReplaceVoter { .. }
        | CtlCommand::AddVoter { .. }
        | CtlCommand::RemoveVoter { .. }
        | CtlCommand::Cluster => return operators::run(&ctl).await,
    };
    if parts.is_empty() {
        println!("nothing to do");
    }
    for part in parts {
        println!("{verb} {part}");
    }
    Ok(())
}

async fn migrate(kind: Database) -> anyhow::Result<()> {
    let url = std::env::var("MARQUEE_POSTGRES_URL")
        .context("set MARQUEE_POSTGRES_URL; the URL is not an option because it contains a password")?;
    let schema = match kind {
        Database::Global => migrations::Schema::Global,
        Database::Regional => migrations::Schema::Regional,
    };
    match schema.migrate(&url).await.map_err(|error| anyhow::anyhow!(migrations::describe(error.as_ref())))? {
        Migrated::Applied(0) => println!("the schema is up to date"),
        Migrated::Applied(count) => println!("{count} migrations applied"),
        Migrated::Newer { found, known } => println!(
            "the schema has version {found}, and this program knows version {known}; it can run on it, and nothing was changed"
        ),
    }
    Ok(())
}

async fn reseal(kind: Database, config: Option<&Path>) -> anyhow::Result<()> {
    let resealed = match kind {
        Database::Global => global::reseal(&common::config::load(config)?).await?,
        Database::Regional => regional::reseal(&common::config::load(config)?).await?,
    };
    println!("{resealed} keys are now encrypted with the first value of the master key");
    Ok(())
}

async fn accept_store(region: &RegionName, databases: Databases) -> anyhow::Result<()> {
    let stores = regions::stores(&databases.data, databases.databases.as_deref())?;
    let store = stores.iter().find(|store| store.region == region.as_str());
    let store = store.with_context(|| format!("there is no database for the region `{region}`"))?;
    engine::replica_store::recovery::accept(&store.pool).await?;
    println!("accepted; the region's processes apply it within seconds");
    Ok(())
}

fn write_json(file: Option<&Path>, report: &impl serde::Serialize) -> anyhow::Result<()> {
    let Some(file) = file else { return Ok(()) };
    std::fs::write(file, serde_json::to_vec_pretty(report)?)
        .with_context(|| format!("{} cannot be written", file.display()))
}

/// Maximum number of breaches printed; the file of `--json` has all of them.
const MAX_PRINTED_BREACHES: usize = 200;

async fn verify(databases: Databases, json: Option<PathBuf>, access: RegistryAccess) -> anyhow::Result<()> {
    let stores = regions::stores(&databases.data, databases.databases.as_deref())?;
    let progress = Progress::new(regional_tools::verify::size(&stores).await?, false);
    let report = regional_tools::verify::verify(&stores, |breaches| {
        progress.tick(1);
        for breach in breaches {
            progress.message(&format!("{} {} {}", breach.region, breach.journal, breach.rule));
        }
    })
    .await;
    progress.finish();
    let mut report = report?;
    registry::compare(&mut report, &stores, &databases, &access).await?;
    write_json(json.as_deref(), &report)?;
    let columns = ["region", "shows", "archived", "entries", "behind", "breaches"];
    println!("{}", columns.map(|column| format!("{column:>10}")).join(" "));
    for (region, of) in &report.regions {
        let counts = [of.journals, of.archived, of.entries, of.behind, of.breaches];
        println!("{region:>10} {}", counts.map(|count| format!("{count:>10}")).join(" "));
    }
    println!("\n{} shows compared between regions", report.compared);
    if report.regions.values().any(|region| region.behind > 0) {
        println!("behind: projections that have not caught up with the journal yet, and were not compared");
    }
    for breach in report.breaches.iter().take(MAX_PRINTED_BREACHES) {
        let seq = breach.seq.map_or_else(|| "-".to_owned(), |seq| seq.to_string());
        let invariant = breach.rule.invariant().unwrap_or("--");
        println!(
            "{invariant} {:<12} {} {} {seq}: {}",
            breach.rule, breach.region, breach.journal, breach.detail
        );
    }
    match report.breaches.len() {
        0 => Ok(()),
        count => anyhow::bail!("{count} breaches"),
    }
}

async fn rotate_keys(config: Option<&Path>, drop_others: bool) -> anyhow::Result<()> {
    let kid = global::rotate_keys(&common::config::load(config)?, drop_others).await?;
    println!("{kid}");
    Ok(())
}

async fn recover_voter(config: Option<&Path>) -> anyhow::Result<()> {
    let raft::Recovered { journals, last_log_index } =
        raft::recover_only_survivor(&common::config::load(config)?).await?;
    println!("this voter is now the whole registry, with {journals} shows and log entry {last_log_index}");
    println!(
        "start it, then start the other voters with empty disks, and run `marquee ctl add-voter` for each"
    );
    Ok(())
}
