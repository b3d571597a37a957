//! `make figures`: the cost of the protocol with 80 ms between regions. The platform runs in the same namespaces and
//! network as under `make chaos`, and the only faults are those that are measured. Each part measures several rounds,
//! and the median counts. The results are a table, `figures.json` and a plot for each part.
//!
//! Invariant: a figure that could not be measured is an error, never a number.

mod catch_up;
mod failover;
mod latency;
mod moves;
mod plot;
mod report;
mod test_bed;
mod throughput;

use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use bench::Machine;
use marquee::launcher::{Options, Platform, Sites};
use tokio_util::sync::CancellationToken;

use crate::arguments::Arguments;
use crate::namespaces::{Places, RoundTrips, Separation};
use crate::places::{GLOBAL, REGIONS};
use crate::progress::print_progress;
use crate::run::data_folder;
use report::{Part, Results};
use test_bed::TestBed;

/// 80 ms between any two regions. `global` is near the first region.
const ROUND_TRIPS: RoundTrips =
    [(0, 1, 80), (1, 2, 80), (0, 2, 80), (0, GLOBAL, 10), (1, GLOBAL, 80), (2, GLOBAL, 80)];
/// The number of shows with requests while their region is lost.
const HOT: usize = 1_000;
/// The number of shows that are only registered.
const REGISTERED: usize = 100_000;
/// The maximum time for which seats can be held, so that no reservation expires during a measurement.
const HOLD_SECS: u64 = 3_600;

const PARTS: [&str; 7] =
    ["latency", "moves", "catch-up", "failover", "failover-silent", "failover-100000", "throughput"];

pub fn run(marquee: &Path, arguments: &Arguments, apart: Separation, rounds: usize) -> anyhow::Result<()> {
    anyhow::ensure!(
        apart == Separation::Namespaces,
        "figures need network namespaces, because proxies add latency of their own"
    );
    // Must run before other threads exist, because it enters other namespaces.
    let places = Places::open(apart, ROUND_TRIPS)?;
    bench::http::watch::raise_file_limit();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let done = runtime.block_on(async {
        tokio::select! {
            done = all(marquee, arguments, rounds, &places) => done,
            () = common::http::stop_signal() => Err(anyhow::anyhow!("interrupted")),
        }
    });
    runtime.shutdown_timeout(Duration::from_secs(1));
    done
}

async fn all(marquee: &Path, arguments: &Arguments, rounds: usize, places: &Places) -> anyhow::Result<()> {
    let mut machine = Machine::detect();
    // `Machine::detect` has checked this program, but the platform may use another one.
    machine.optimised = marquee.parent().is_some_and(|folder| folder.ends_with("release"));
    print_progress(&machine.to_string());
    let mut results = Results::new(machine, &arguments.out);
    let wanted = |part: &str| arguments.only.as_deref().is_none_or(|only| only.split(',').any(|o| o == part));
    let mut parts: Vec<&str> = PARTS.into_iter().filter(|part| wanted(part)).collect();
    anyhow::ensure!(!parts.is_empty(), "unknown parts; known are, separated by commas: {}", PARTS.join(", "));
    // This part starts two platforms of its own, without separate regions.
    let throughput = parts.pop_if(|part| *part == "throughput").is_some();
    if !parts.is_empty() {
        let (_temporary, data) = data_folder(arguments.keep.as_deref())?;
        let platform = start(marquee, &data, &REGIONS, places.sites.clone()).await?;
        let measured = apart(&platform, places, &parts, rounds, &mut results).await;
        platform.stop().await;
        measured?;
    }
    if throughput {
        print_progress("— throughput");
        results.add(throughput::measure(marquee, rounds).await.context("throughput")?)?;
    }
    print_progress(&format!("figures and plots are in {}", arguments.out.display()));
    Ok(())
}

/// The parts that need separated regions.
async fn apart(
    platform: &Platform,
    places: &Places,
    parts: &[&str],
    rounds: usize,
    results: &mut Results,
) -> anyhow::Result<()> {
    let bed = TestBed::prepare(platform, places).await.context("cannot prepare the platform")?;
    for part in parts {
        print_progress(&format!("— {part}"));
        let measured: anyhow::Result<Part> = match *part {
            "latency" => latency::measure(&bed, rounds).await,
            "moves" => moves::measure(&bed, rounds).await,
            "catch-up" => catch_up::measure(&bed, rounds).await,
            "failover" => failover::measure(&bed, rounds, None).await,
            "failover-silent" => failover::measure(&bed, rounds, Some(&places.wan)).await,
            _ => {
                bed.register(REGISTERED).await?;
                failover::measure(&bed, rounds, None).await
            }
        };
        results.add(measured.context((*part).to_owned())?)?;
    }
    Ok(())
}

/// Starts a platform with these regions and without rate limits.
async fn start(marquee: &Path, data: &Path, regions: &[&str], sites: Sites) -> anyhow::Result<Platform> {
    let options = Options {
        regions: regions.iter().map(|region| region.parse()).collect::<Result<_, _>>()?,
        data: data.to_owned(),
        program: marquee.to_owned(),
        hold_secs: Some(HOLD_SECS),
        no_limits: true,
        home_per_sec: Some(0),
        sites,
        start_timeout: Duration::from_secs(180),
        stop: CancellationToken::new(),
        ..Options::default()
    };
    Platform::start(options).await
}
