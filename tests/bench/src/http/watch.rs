//! `bench show watch`: the time from a booking's response until each watcher of the seat map has received the change,
//! through one regional process, while bookings arrive at a fixed rate. Also the memory of a watcher, there and in a gateway.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::Context;
use futures::stream::{self, StreamExt};
use marquee::launcher::Progress;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::task::JoinSet;

use super::booking::two_seats;
use super::connection::{ConnectionPool, HttpConnection, get, post};
use super::events::{changed_seats, read_events};
use super::stage::{Stage, seat_name};
use crate::designs::Measurement;
use crate::turns::{Work, line_of};
use crate::{Report, Schedule, Target};

const SEATS: u32 = 5_000;
/// The number of watchers that connect at the same time.
const PARALLEL: usize = 64;
/// How long to wait for the events after the last booking.
const PATIENCE: Duration = Duration::from_secs(5);
/// Open files other than the connections.
const OTHER_FILES: u64 = 300;
/// Below a gateway's default limit of event streams for one address.
const MAX_WATCHERS_AT_GATEWAY: usize = 10_000;
/// The number of vectors that watchers write to. Several of them reduce lock contention.
const SHELVES: usize = 64;

#[derive(Clone, Debug)]
pub struct WatchPlan {
    pub pace: Schedule,
    pub watchers: usize,
    /// Bookings per second.
    pub rate: f64,
}

/// The changes that watchers have received: the booking, and the time.
struct ReceivedChanges {
    started: Instant,
    bookings: HashMap<Vec<u8>, u32>,
    shelves: Vec<Mutex<Vec<(u32, Duration)>>>,
    arrived: AtomicUsize,
    listening: AtomicUsize,
}

/// Raises the limit on open files to the hard limit, for this process and for those that it starts later.
pub fn raise_file_limit() {
    let limit = getrlimit(Resource::Nofile);
    // If the limit cannot be raised, [`enough_files`] reports it.
    let _ = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, maximum: limit.maximum });
}

/// Fails if the limits on open files of this process or of the server are too low.
fn enough_files(pid: u32, watchers: usize) -> anyhow::Result<()> {
    let needed = watchers as u64 + OTHER_FILES;
    let own = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
    let limits = std::fs::read_to_string(format!("/proc/{pid}/limits")).unwrap_or_default();
    let line = limits.lines().find(|line| line.starts_with("Max open files"));
    let server = line.and_then(|line| line.split_whitespace().nth(3)?.parse().ok()).unwrap_or(u64::MAX);
    anyhow::ensure!(
        own.min(server) >= needed,
        "{watchers} watchers need {needed} open files here and in the server; the limits are {own} here and \
         {server} there: run `ulimit -n {needed}` before starting both"
    );
    Ok(())
}

pub async fn watch(data: &Path, plan: &WatchPlan, progress: &Progress) -> anyhow::Result<Report> {
    raise_file_limit();
    let stage = Stage::open(data, 4, progress).await?;
    let show = stage.shows(SEATS, 1, progress).await?.remove(0);
    let received = Arc::new(ReceivedChanges {
        started: Instant::now(),
        bookings: (0..SEATS / 2).map(|n| (seat_name(2 * n).into_bytes(), n)).collect(),
        shelves: (0..SHELVES).map(|_| Mutex::default()).collect(),
        arrived: AtomicUsize::new(0),
        listening: AtomicUsize::new(0),
    });
    let watch_at = async |address, pid, count: usize| {
        enough_files(pid, count)?;
        let (before, started) = (resident_kib(pid), Instant::now());
        let watchers = connect(address, &show, count, &received, progress).await?;
        let connecting = started.elapsed();
        tokio::time::sleep(Duration::from_secs(1)).await;
        anyhow::Ok((watchers, connecting, (resident_kib(pid) - before) as f64 / count as f64))
    };
    let (mut watchers, connecting, regional_kib) =
        watch_at(stage.regional, stage.regional_pid, plan.watchers).await?;

    let buyer = Buyer {
        wires: ConnectionPool::to(stage.regional),
        show: show.clone(),
        tokens: stage.tokens.clone(),
        next: AtomicU32::new(0),
    };
    let buyer = Arc::new(buyer);
    progress.add_total(plan.pace.rounds as u64);
    buyer.buy(plan.rate, plan.pace.warm_up(), received.started).await?;
    let mut rounds = Vec::new();
    for round in 0..plan.pace.rounds {
        let seen = one_round(&buyer, &received, plan).await?;
        progress.done(&format!("round {}: {} changes received", round + 1, seen.done));
        rounds.push(seen);
    }
    let dropped = plan.watchers - received.listening.load(Ordering::Relaxed);
    watchers.shutdown().await;
    let at_gateway = plan.watchers.min(MAX_WATCHERS_AT_GATEWAY);
    let (_, _, gateway_kib) = watch_at(stage.gateway, stage.gateway_pid, at_gateway).await?;

    let title = format!(
        "{} watchers of one show of 5,000 seats, {} bookings a second; from the response to each watcher",
        plan.watchers, plan.rate
    );
    let mut report = Report::new("watch", title, "received", plan.pace);
    report.lines = vec![line_of("marquee", Work::Clients(plan.watchers), &rounds)?];
    let line = &report.lines[0];
    let (p99, failed) = (line.p99_ms, line.failed);
    report.targets.push(Target::at_most("p99 until a watcher has the change, ms", 250.0, p99));
    report.targets.push(Target::at_most("watchers dropped", 0.0, dropped as f64));
    report.targets.push(Target::at_most("changes that did not arrive", 0.0, failed as f64));
    report.notes.push(format!(
        "memory of a watcher: {regional_kib:.1} KiB in `regional`, or {gateway_kib:.1} KiB in a gateway"
    ));
    report.notes.push(format!("all were connected after {:.1} s", connecting.as_secs_f64()));
    Ok(report)
}

async fn connect(
    address: SocketAddr,
    show: &str,
    watchers: usize,
    received: &Arc<ReceivedChanges>,
    progress: &Progress,
) -> anyhow::Result<JoinSet<()>> {
    progress.add_total(watchers as u64);
    progress.message(&format!("{watchers} watchers connect"));
    let path = format!("/v1/shows/{show}/seats/events?format=compact");
    let request = get(address, &path, "accept: text/event-stream\r\n");
    let mut connected = stream::iter(0..watchers)
        .map(|_| async { HttpConnection::connect(address).await?.stream(&request).await })
        .buffer_unordered(PARALLEL);
    let (mut tasks, mut number) = (JoinSet::new(), 0);
    while let Some(stream) = connected.next().await {
        let (stream, first) = stream.context("a watcher cannot connect")?;
        progress.tick(1);
        received.listening.fetch_add(1, Ordering::Relaxed);
        let received = received.clone();
        tasks.spawn(async move {
            let shelf = &received.shelves[number % SHELVES];
            let _ended = read_events(stream, first, |event| {
                let at = received.started.elapsed();
                for booking in changed_seats(event).filter_map(|seat| received.bookings.get(seat)) {
                    shelf.lock().expect("no code panics while holding it").push((*booking, at));
                    received.arrived.fetch_add(1, Ordering::Relaxed);
                }
            })
            .await;
            received.listening.fetch_sub(1, Ordering::Relaxed);
        });
        number += 1;
    }
    Ok(tasks)
}

async fn one_round(
    buyer: &Arc<Buyer>,
    received: &ReceivedChanges,
    plan: &WatchPlan,
) -> anyhow::Result<Measurement> {
    // Changes that are still being delivered belong to the previous round.
    tokio::time::sleep(Duration::from_millis(300)).await;
    received.take();
    let started = Instant::now();
    let answered = buyer.buy(plan.rate, plan.pace.time, received.started).await?;
    let expected = answered.len() * received.listening.load(Ordering::Relaxed);
    let deadline = Instant::now() + PATIENCE;
    while received.arrived.load(Ordering::Relaxed) < expected && Instant::now() < deadline {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let arrivals = received.take();
    let mut seen = Measurement { seconds: started.elapsed().as_secs_f64(), ..Measurement::default() };
    for (booking, at) in arrivals {
        let Some(answered) = answered.get(&booking) else { continue };
        // Some watchers receive the change before the customer receives the response.
        let late = at.saturating_sub(*answered).as_micros();
        seen.latencies_us.push(u32::try_from(late).unwrap_or(u32::MAX));
    }
    seen.done = seen.latencies_us.len() as u64;
    seen.failed = (expected as u64).saturating_sub(seen.done);
    Ok(seen)
}

impl ReceivedChanges {
    fn take(&self) -> Vec<(u32, Duration)> {
        self.arrived.store(0, Ordering::Relaxed);
        let take = |shelf: &Mutex<Vec<_>>| {
            std::mem::take(&mut *shelf.lock().expect("no code panics while holding it"))
        };
        self.shelves.iter().flat_map(take).collect()
    }
}

struct Buyer {
    wires: ConnectionPool,
    show: String,
    tokens: Vec<String>,
    next: AtomicU32,
}

impl Buyer {
    /// Books at a fixed rate for the duration `time`. Returns the time of each booking's response, since `epoch`.
    async fn buy(
        self: &Arc<Self>,
        rate: f64,
        time: Duration,
        epoch: Instant,
    ) -> anyhow::Result<HashMap<u32, Duration>> {
        let (started, mut tasks) = (Instant::now(), JoinSet::new());
        for n in 0..(rate * time.as_secs_f64()).ceil() as u64 {
            let at = started + Duration::from_secs_f64(n as f64 / rate);
            tokio::time::sleep_until(at.into()).await;
            let buyer = self.clone();
            tasks.spawn(async move { buyer.book().await.map(|number| (number, epoch.elapsed())) });
        }
        let mut answered = HashMap::new();
        while let Some(booking) = tasks.join_next().await {
            answered.extend([booking??]);
        }
        Ok(answered)
    }

    async fn book(&self) -> anyhow::Result<u32> {
        let number = self.next.fetch_add(1, Ordering::Relaxed);
        anyhow::ensure!(
            number < SEATS / 2,
            "the show is sold out: fewer rounds, seconds or bookings a second"
        );
        let token = &self.tokens[number as usize % self.tokens.len()];
        let path = format!("/v1/shows/{}/reservations", self.show);
        let (status, body) =
            self.wires.send(&post(self.wires.address, &path, token, &two_seats(2 * number))).await?;
        anyhow::ensure!(status == 201, "{status}: {}", String::from_utf8_lossy(&body));
        Ok(number)
    }
}

/// The resident memory of a process.
fn resident_kib(pid: u32) -> i64 {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
    line.and_then(|line| line.split_whitespace().next()?.parse().ok()).unwrap_or(0)
}
