//! `make sim`: runs many seeds on all cores, or prints all events of a single seed. The simulation itself
//! uses no threads and no clock; only this file does. `JOURNALS=folder` writes the journals of a single seed to files.
#![expect(clippy::print_stdout, reason = "the results are for people")]

use std::path::Path;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use indicatif::{ProgressBar, ProgressStyle};
use simulation::{Counts, Emphasis, Run, run_with, write_journals};

/// The number of last lines that are printed of a failing seed's trace.
const TAIL: usize = 60;

fn main() -> ExitCode {
    let number = |name: &str| std::env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
    if let Some(folder) = std::env::var_os("JOURNALS").filter(|folder| !folder.is_empty()) {
        return export(number("SEED"), Path::new(&folder)).unwrap_or_else(|why| {
            eprintln!("simulation: {why}");
            ExitCode::FAILURE
        });
    }
    if let Some(seed) = number("SEED") {
        return replay(seed);
    }
    many(number("FIRST").unwrap_or(1), number("SEEDS").unwrap_or(2_000))
}

/// The scenario that a variable selects, with the variable's name.
fn scenario() -> Option<(&'static str, Emphasis)> {
    let all =
        [("TILLS", Emphasis::Tills), ("GIFTS", Emphasis::GiftOrders), ("WAITING", Emphasis::WaitingLists)];
    all.into_iter().find(|(name, _)| std::env::var(name).is_ok_and(|value| value == "1"))
}

fn run(seed: u64, in_words: bool) -> Run {
    run_with(seed, None, scenario().map(|(_, emphasis)| emphasis), in_words)
}

fn replay(seed: u64) -> ExitCode {
    let run = run(seed, true);
    for line in &run.words {
        println!("{line}");
    }
    println!("{} events, trace {:016x}", run.events, run.trace);
    print_result(&run)
}

fn export(seed: Option<u64>, folder: &Path) -> Result<ExitCode, String> {
    let run = run(seed.ok_or("JOURNALS needs a number in SEED")?, false);
    write_journals(&run.history, folder)?;
    Ok(print_result(&run))
}

fn print_result(run: &Run) -> ExitCode {
    match &run.broken {
        None => {
            println!("seed {}: sound; every show served {:?} ms after healing", run.seed, run.served_after);
            ExitCode::SUCCESS
        }
        Some(violation) => {
            println!(
                "seed {}: {} broken at {} ms: {}",
                run.seed, violation.invariant, violation.at, violation.why
            );
            ExitCode::FAILURE
        }
    }
}

/// The results of all seeds.
#[derive(Default)]
struct Found {
    counts: Counts,
    failed: Vec<(u64, String)>,
    slowest: u64,
}

fn many(first: u64, seeds: u64) -> ExitCode {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let style = ProgressStyle::with_template("{bar:40} {pos}/{len} seeds, {per_sec}, {eta} left");
    let bar = ProgressBar::new(seeds).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    let (next, events) = (AtomicU64::new(first), AtomicU64::new(0));
    let found: Mutex<Found> = Mutex::default();
    let began = Instant::now();
    std::thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= first + seeds {
                        return;
                    }
                    let run = run(seed, false);
                    events.fetch_add(run.events, Ordering::Relaxed);
                    bar.inc(1);
                    let Ok(mut found) = found.lock() else { return };
                    found.counts.take_in(&run.counts);
                    found.slowest = found.slowest.max(run.served_after.unwrap_or(0));
                    if let Some(violation) = &run.broken {
                        let why =
                            format!("{} at {} ms: {}", violation.invariant, violation.at, violation.why);
                        found.failed.push((seed, why));
                    }
                }
            });
        }
    });
    bar.finish_and_clear();
    let took = began.elapsed().as_secs_f64();
    let Found { counts, mut failed, slowest } = found.into_inner().unwrap_or_default();
    for line in counts.lines() {
        println!("{line}");
    }
    let never = match scenario() {
        Some((_, Emphasis::Tills)) => counts.missing_at_tills(),
        Some((_, Emphasis::GiftOrders)) => counts.missing_in_gift_orders(),
        Some((_, Emphasis::WaitingLists)) => counts.missing_in_waiting_lists(),
        _ => counts.missing().into_iter().map(Into::into).collect(),
    };
    for missing in never {
        println!("   never: {missing}");
    }
    let (rate, events) = (seeds as f64 / took, events.into_inner());
    println!("{seeds} seeds, {events} events in {took:.0} s: {rate:.0} seeds/s on {cores} cores");
    println!("after healing, every show served within {slowest} ms");
    failed.sort_unstable();
    let Some((seed, _)) = failed.first() else { return ExitCode::SUCCESS };
    for (seed, why) in &failed {
        println!("seed {seed}: {why}");
    }
    println!("{} seeds failed; the end of the first one:", failed.len());
    let run = run(*seed, true);
    for line in run.words.iter().skip(run.words.len().saturating_sub(TAIL)) {
        println!("{line}");
    }
    print_result(&run);
    println!(
        "replay: make sim SEED={seed}{}",
        scenario().map_or_else(String::new, |(name, _)| format!(" {name}=1"))
    );
    ExitCode::FAILURE
}
