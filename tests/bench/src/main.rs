//! `make bench` runs all benchmarks. `bench --help` lists them.
#![allow(clippy::print_stdout, reason = "this is where the program speaks to a person")]

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use bench::cli::{self, Bookings, Command, Figures, Flat, Mixed, Read, Show, Watch};
use bench::core::CorePlan;
use bench::cost::FlatPlan;
use bench::designs::{self, Demand, Spread};
use bench::http::booking::HttpPlan;
use bench::http::mixed::MixedPlan;
use bench::http::read::ReadPlan;
use bench::http::stage::CUSTOMERS;
use bench::http::watch::WatchPlan;
use bench::whole::WholePlan;
use bench::{Machine, Outcome, Report, Schedule, is_platform};
use clap::Parser;
use marquee::launcher::{Progress, Run};
use marquee::services;

// The same allocator as in the shipped program, because some benchmarks run in this process.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    match cli::Cli::parse().command {
        Command::Purchase { data, clients, seconds, json } => purchase(&data, clients, seconds, json).await,
        Command::Mails { rounds, seconds } => {
            let plan = bench::purchase::Plan { clients: 32, duration: Duration::from_secs(seconds) };
            let table = bench::mails::compare(plan, rounds as usize, &Progress::new(0, false)).await?;
            println!("{}\n{table}", Machine::detect());
            Ok(())
        }
        Command::Webhooks { rounds, seconds, mails } => {
            let plan = bench::purchase::Plan { clients: 32, duration: Duration::from_secs(seconds) };
            let table =
                bench::webhooks::compare(plan, rounds as usize, mails, &Progress::new(0, false)).await?;
            println!("{}\n{table}", Machine::detect());
            Ok(())
        }
        Command::NaiveServer { config } => {
            services::serve(Some(&config), |c: &regional::Config| c.log_format, designs::serve_naive).await
        }
        Command::BareServer { listen, folder } => bench::http::bare::serve(listen, &folder).await,
        Command::BareProxy { listen, upstream } => bench::http::bare_proxy::serve(listen, upstream).await,
        Command::All { out, short, smallest, rounds, only } => {
            let plan = match (short, smallest) {
                (_, true) => WholePlan::smallest(),
                (true, _) => WholePlan::short(),
                _ => WholePlan::of(rounds as usize),
            };
            all(&out, &plan, short, &only).await
        }
        Command::OnSale { people, seconds } => on_sale(people, seconds).await,
        Command::OneServer { rounds, seconds } => {
            println!("{}", Machine::detect());
            let pace = Schedule { rounds: rounds as usize, time: Duration::from_secs(seconds) };
            println!("{}", bench::whole::one_server(pace, &Progress::new(0, false)).await?.table());
            Ok(())
        }
        Command::Show { what } => show(what).await,
    }
}

async fn show(what: Show) -> anyhow::Result<()> {
    let machine = Machine::detect();
    println!("{machine}");
    let progress = Progress::new(0, false);
    let (figures, report) = match what {
        Show::Hot(args) => bookings(Spread::Hot, args, &progress).await?,
        Show::Spread(args) => bookings(Spread::Even, args, &progress).await?,
        Show::Read(Read { figures, clients }) => {
            let plan = ReadPlan { pace: pace(&figures), clients: clients as usize };
            let report = bench::http::read::read(&figures.data, &plan, &progress).await?;
            (figures, report)
        }
        Show::Gateway(Read { figures, clients }) => {
            let plan = ReadPlan { pace: pace(&figures), clients: clients as usize };
            let report = bench::http::gateway::gateway(&figures.data, &plan, &progress).await?;
            (figures, report)
        }
        Show::Watch(Watch { figures, watchers, rate }) => {
            let plan = WatchPlan { pace: pace(&figures), watchers: watchers as usize, rate };
            let report = bench::http::watch::watch(&figures.data, &plan, &progress).await?;
            (figures, report)
        }
        Show::Mixed(Mixed { figures, rate }) => {
            let plan = MixedPlan { customers: CUSTOMERS, pace: pace(&figures), rate };
            let report = bench::http::mixed::mixed(&figures.data, &plan, &progress).await?;
            (figures, report)
        }
        Show::Latency(figures) => {
            let report = bench::cost::latency(&figures.data, pace(&figures), &progress).await?;
            (figures, report)
        }
        Show::Flat(Flat { figures, entries, show_entries }) => {
            let plan = FlatPlan { pace: pace(&figures), entries, show_entries };
            let report = bench::cost::flat(&Run::read(&figures.data)?, &plan, &progress).await?;
            (figures, report)
        }
    };
    progress.finish();
    println!("{}", report.table());
    if let Some(file) = &figures.svg {
        write(file, bench::svg(&report).as_bytes())?;
    }
    write_json(figures.json.as_deref(), &serde_json::json!({"machine": machine, "reports": [report]}))
}

async fn all(out: &Path, plan: &WholePlan, short: bool, only: &[String]) -> anyhow::Result<()> {
    std::fs::create_dir_all(out).with_context(|| format!("cannot create {}", out.display()))?;
    let machine = Machine::detect();
    println!("{machine}");
    let progress = Progress::new(0, false);
    let mut reports: Vec<Report> = Vec::new();
    // The figures are written after each benchmark, so that a later failure does not lose them.
    let finished = bench::whole::whole(plan, only, &progress, |report| {
        progress.line(&report.table());
        write(&out.join(format!("{}.svg", report.name)), bench::svg(&report).as_bytes())?;
        reports.push(report);
        write_json(
            Some(&out.join("figures.json")),
            &serde_json::json!({"machine": machine, "short": short, "reports": reports}),
        )
    })
    .await;
    progress.finish();
    finished?;
    println!("figures and plots are in {}", out.display());
    Ok(())
}

async fn on_sale(people: u32, seconds: u64) -> anyhow::Result<()> {
    println!("{}", Machine::detect());
    let progress = Progress::new(0, false);
    let report = bench::whole::on_sale(people as usize, Duration::from_secs(seconds), &progress).await;
    progress.finish();
    println!("{}", report?.table());
    Ok(())
}

fn pace(figures: &Figures) -> Schedule {
    Schedule { rounds: figures.rounds as usize, time: Duration::from_secs_f64(figures.seconds) }
}

async fn bookings(spread: Spread, args: Bookings, progress: &Progress) -> anyhow::Result<(Figures, Report)> {
    let all = |numbers: &[u32]| numbers.iter().map(|n| *n as usize).collect();
    let plan = CorePlan {
        spread,
        demand: match args.demand {
            cli::Demand::Distinct => Demand::Distinct,
            cli::Demand::Popular => Demand::Popular,
        },
        shows: args.shows,
        pace: pace(&args.figures),
        clients: all(&args.clients),
        connections: all(&args.connections),
        rates: args.rate.iter().map(|rate| f64::from(*rate)).collect(),
    };
    if args.http {
        let CorePlan { spread, demand, shows, pace, clients, rates, .. } = plan;
        let plan = HttpPlan { spread, demand, shows, pace, customers: CUSTOMERS, clients, rates };
        let report = bench::http::booking::booking(&args.figures.data, &plan, progress).await?;
        return Ok((args.figures, report));
    }
    let platform = Run::read(&args.figures.data)?;
    let report = bench::core::core(&platform, &plan, progress).await?;
    Ok((args.figures, report))
}

async fn purchase(data: &Path, clients: u32, seconds: u64, json: Option<PathBuf>) -> anyhow::Result<()> {
    let run = Run::read(data)?;
    let plan = bench::Plan { clients: clients as usize, duration: Duration::from_secs(seconds) };
    let progress = Progress::new(0, false);
    let outcome = bench::purchases(&run, plan, &progress).await;
    progress.finish();
    let outcome = outcome?;
    print(&outcome);
    write_json(json.as_deref(), &outcome)
}

fn write_json(file: Option<&Path>, figures: &impl serde::Serialize) -> anyhow::Result<()> {
    file.map_or(Ok(()), |file| write(file, &serde_json::to_vec_pretty(figures)?))
}

fn write(file: &Path, content: &[u8]) -> anyhow::Result<()> {
    std::fs::write(file, content).with_context(|| format!("cannot write {}", file.display()))
}

fn print(outcome: &Outcome) {
    println!(
        "\n{} purchases in {:.1} s: {:.1} purchases/s",
        outcome.purchases, outcome.seconds, outcome.purchases_per_second
    );
    println!(
        "closed loop: {} clients wait for their responses; one seat a purchase, from {} shows, through {}\n",
        outcome.clients, outcome.shows, outcome.gateway
    );
    println!("{:<10} {:>9} {:>9} {:>9} {:>9}", "ms", "p50", "p90", "p99", "max");
    for (step, latency) in &outcome.latency_ms {
        println!(
            "{step:<10} {:>9.1} {:>9.1} {:>9.1} {:>9.1}",
            latency.p50, latency.p90, latency.p99, latency.max
        );
    }
    print_processor_time(outcome);
    if outcome.errors.is_empty() {
        println!("\nno errors");
    } else {
        println!("\nerrors by code:");
        for (code, count) in &outcome.errors {
            println!("{code:<30} {count:>7}");
        }
    }
    if outcome.sold_out {
        println!("all seats were sold before the end; `up --reset` creates new ones");
    }
}

fn print_processor_time(outcome: &Outcome) {
    if outcome.processor_ms.is_empty() {
        return println!("\n{}", bench::TIME_UNKNOWN);
    }
    let platform: f64 =
        outcome.processor_ms.iter().filter(|(service, _)| is_platform(service)).map(|(_, ms)| ms).sum();
    println!("\nprocessor time of one purchase, ms:\n{:<15} {platform:>6.2}, of which", "platform");
    for apart in [false, true] {
        for (service, ms) in outcome.processor_ms.iter().filter(|(service, _)| is_platform(service) != apart)
        {
            let name = if apart { service.clone() } else { format!("  {service}") };
            println!("{name:<15} {ms:>6.2}");
        }
    }
}
