//! `bench all`: runs all benchmarks one after the other on a new platform, which is stopped and deleted afterwards.

use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use marquee::launcher::{Options, Platform, Progress, Run};

use super::core::CorePlan;
use super::cost::FlatPlan;
use super::http::booking::HttpPlan;
use super::http::children::Scratch;
use super::http::mixed::MixedPlan;
use super::http::read::ReadPlan;
use super::http::reports::ReportsPlan;
use super::http::stage::CUSTOMERS;
use super::http::watch::{WatchPlan, raise_file_limit};
use super::{Report, Schedule, core, cost, http};
use crate::designs::{Demand, Spread};
use crate::program::marquee;

#[derive(Clone, Debug)]
pub struct WholePlan {
    pace: Schedule,
    clients: Vec<usize>,
    connections: Vec<usize>,
    /// The rate of open loops. Every design can handle it, so that the latencies can be compared.
    rate: f64,
    /// Visitors per second.
    mixed_rate: f64,
    /// The number of shows, for `Spread::Even`.
    shows: u32,
    listed_shows: usize,
    customers: usize,
    /// The clients of benchmarks over HTTP.
    http_clients: usize,
    watchers: usize,
    watch_pace: Schedule,
    entries: u64,
    show_entries: u64,
    reports: ReportsPlan,
}

impl WholePlan {
    /// Takes about fifteen minutes with five rounds on two cores.
    pub fn of(rounds: usize) -> Self {
        Self {
            pace: Schedule { rounds, time: Duration::from_secs(1) },
            clients: vec![64, 256, 1_024, 4_096],
            connections: vec![4, 8, 16, 64],
            rate: 1_000.0,
            mixed_rate: 300.0,
            shows: 1_000,
            listed_shows: 200,
            customers: CUSTOMERS,
            http_clients: 64,
            watchers: 10_000,
            watch_pace: Schedule { rounds, time: Duration::from_secs(4) },
            entries: 1_000_000,
            show_entries: 10_000,
            reports: ReportsPlan {
                pace: Schedule { rounds, time: Duration::from_secs(2) },
                shows_a_day: 10,
                tickets: 100,
            },
        }
    }

    /// Only checks that everything runs.
    pub fn short() -> Self {
        let pace = Schedule { rounds: 1, time: Duration::from_millis(200) };
        Self {
            pace,
            clients: vec![4, 64],
            connections: vec![4, 64],
            rate: 50.0,
            mixed_rate: 100.0,
            shows: 60,
            listed_shows: 8,
            customers: CUSTOMERS,
            http_clients: 64,
            watchers: 50,
            watch_pace: Schedule { rounds: 1, time: Duration::from_millis(600) },
            entries: 10_000,
            show_entries: 500,
            reports: ReportsPlan { pace, shows_a_day: 2, tickets: 10 },
        }
    }

    /// Like [`Self::short`], with one load for each design and as little to set up as possible.
    pub fn smallest() -> Self {
        Self {
            pace: Schedule { rounds: 1, time: Duration::from_millis(100) },
            clients: vec![4],
            connections: vec![4],
            shows: 12,
            customers: 2,
            http_clients: 4,
            entries: 2_000,
            show_entries: 100,
            reports: ReportsPlan {
                pace: Schedule { rounds: 1, time: Duration::from_millis(50) },
                shows_a_day: 1,
                tickets: 2,
            },
            ..Self::short()
        }
    }
}

/// The benchmarks, in the order in which they run.
const PARTS: [&str; 14] = [
    // First, because it would count the work that the others leave behind.
    "lists",
    "hot",
    "hot-popular",
    "hot-open",
    "spread",
    "hot-http",
    "spread-http",
    "latency",
    "read",
    "gateway",
    "watch",
    "mixed",
    "flat",
    "reports",
];

/// Runs the benchmarks named in `only`, or all if it is empty. `keep` receives each report as soon as it is complete.
pub async fn whole(
    plan: &WholePlan,
    only: &[String],
    progress: &Progress,
    mut keep: impl FnMut(Report) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    if let Some(unknown) = only.iter().find(|wanted| !PARTS.contains(&wanted.as_str())) {
        anyhow::bail!("there is no benchmark `{unknown}`; the names are {}", PARTS.join(", "));
    }
    let (folder, platform) = start(progress).await?;
    let run = platform.run();
    let measured = async {
        for name in
            PARTS.into_iter().filter(|name| only.is_empty() || only.iter().any(|wanted| wanted == name))
        {
            progress.line(&format!("— {name}"));
            keep(part(name, plan, folder.path(), &run, progress).await.context(name)?)?;
        }
        anyhow::Ok(())
    };
    stop_after(platform, measured).await
}

/// Runs `bench on-sale` on a new platform. It takes too long to be a part of [`whole`].
pub async fn on_sale(people: usize, time: Duration, progress: &Progress) -> anyhow::Result<Report> {
    let (folder, platform) = start(progress).await?;
    stop_after(platform, http::on_sale::on_sale(folder.path(), people, time, progress)).await
}

/// Runs the comparison with `marquee serve` on a new platform.
pub async fn one_server(pace: Schedule, progress: &Progress) -> anyhow::Result<Report> {
    let (folder, platform) = start(progress).await?;
    stop_after(platform.clone(), crate::one_server::compare(&platform, folder.path(), pace, progress)).await
}

async fn start(progress: &Progress) -> anyhow::Result<(Scratch, Platform)> {
    start_with(Options::default(), progress).await
}

pub(crate) async fn start_with(options: Options, progress: &Progress) -> anyhow::Result<(Scratch, Platform)> {
    raise_file_limit();
    let folder = Scratch::new()?;
    // Servers may run as other users, which need access to this folder.
    let options = Options {
        regions: vec!["eu".parse()?],
        data: folder.path().to_path_buf(),
        program: marquee()?,
        no_limits: true,
        ..options
    };
    progress.line("starting a platform of one region");
    let platform = Platform::start(options).await?;
    Ok((folder, platform))
}

pub(crate) async fn stop_after<T>(
    platform: Platform,
    measured: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    let measured = tokio::select! {
        measured = measured => measured,
        () = common::http::stop_signal() => Err(anyhow::anyhow!("interrupted")),
    };
    platform.stop().await;
    measured
}

async fn part(
    name: &str,
    plan: &WholePlan,
    data: &Path,
    run: &Run,
    progress: &Progress,
) -> anyhow::Result<Report> {
    let (shows, pace) = (plan.shows, plan.pace);
    let core = async |spread, demand, rates| {
        let (clients, connections) = match (spread, demand) {
            (Spread::Hot, Demand::Distinct) => (plan.clients.clone(), plan.connections.clone()),
            _ => (plan.clients[..plan.clients.len().min(2)].to_vec(), ends(&plan.connections)),
        };
        core::core(run, &CorePlan { spread, demand, shows, pace, clients, connections, rates }, progress)
            .await
    };
    let by_http = async |spread| {
        let plan = HttpPlan {
            spread,
            demand: Demand::Distinct,
            shows,
            pace,
            customers: plan.customers,
            clients: vec![plan.http_clients],
            rates: Vec::new(),
        };
        http::booking::booking(data, &plan, progress).await
    };
    let reads = ReadPlan { pace, clients: plan.http_clients };
    match name {
        "lists" => http::lists::lists(data, plan.listed_shows, pace, progress).await,
        "hot" => core(Spread::Hot, Demand::Distinct, Vec::new()).await,
        "hot-popular" => core(Spread::Hot, Demand::Popular, Vec::new()).await,
        "hot-open" => core(Spread::Hot, Demand::Distinct, vec![plan.rate]).await,
        "spread" => core(Spread::Even, Demand::Distinct, Vec::new()).await,
        "hot-http" => by_http(Spread::Hot).await,
        "spread-http" => by_http(Spread::Even).await,
        "latency" => cost::latency(data, pace, progress).await,
        "read" => http::read::read(data, &reads, progress).await,
        "gateway" => http::gateway::gateway(data, &reads, progress).await,
        "watch" => {
            let plan = WatchPlan { pace: plan.watch_pace, watchers: plan.watchers, rate: 5.0 };
            http::watch::watch(data, &plan, progress).await
        }
        "mixed" => {
            http::mixed::mixed(
                data,
                &MixedPlan { customers: plan.customers, pace: plan.watch_pace, rate: plan.mixed_rate },
                progress,
            )
            .await
        }
        "flat" => {
            let plan = FlatPlan { pace, entries: plan.entries, show_entries: plan.show_entries };
            cost::flat(run, &plan, progress).await
        }
        "reports" => http::reports::reports(data, &plan.reports, progress).await,
        _ => anyhow::bail!("there is no such benchmark"),
    }
}

fn ends(numbers: &[usize]) -> Vec<usize> {
    let mut ends: Vec<usize> = numbers.first().into_iter().chain(numbers.last()).copied().collect();
    ends.dedup();
    ends
}
