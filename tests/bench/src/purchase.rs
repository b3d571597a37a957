//! `bench purchase`: the number of purchases per second through one gateway.
//!
//! A closed loop: each client waits for its response before it continues. So a slow platform receives fewer requests,
//! and the latencies are those under a load that the platform can handle. One purchase is the reservation of one seat
//! and its payment.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use hdrhistogram::Histogram;
use marquee::api::{Api, Failure};
use marquee::launcher::{Progress, Run};
use serde::Serialize;
use serde_json::json;

use super::processor::Meter;
use super::seats::Seats;

#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub clients: usize,
    pub duration: Duration,
}

/// The results.
#[derive(Debug, Serialize)]
pub struct Outcome {
    pub gateway: String,
    pub loop_kind: &'static str,
    pub clients: usize,
    pub seconds: f64,
    pub shows: usize,
    pub purchases: u64,
    pub purchases_per_second: f64,
    /// In milliseconds, for the steps `reserve` and `pay` and the whole `purchase`.
    pub latency_ms: BTreeMap<&'static str, Latency>,
    /// Processor time per purchase by service, all regions together, and that of the load generator. Empty if it is
    /// unknown, because a process exited during the measurement.
    pub processor_ms: BTreeMap<String, f64>,
    /// The number of failed steps by the problem's code.
    pub errors: BTreeMap<String, u64>,
    /// The seats were sold out before the end.
    pub sold_out: bool,
}

#[derive(Debug, Serialize)]
pub struct Latency {
    pub p50: f64,
    pub p90: f64,
    pub p99: f64,
    pub max: f64,
}

/// The measurements of one client, added up at the end.
struct ClientStats {
    reserve: Histogram<u64>,
    pay: Histogram<u64>,
    purchase: Histogram<u64>,
    errors: BTreeMap<String, u64>,
    sold_out: bool,
}

impl ClientStats {
    fn new() -> anyhow::Result<Self> {
        // Microseconds up to two minutes, with three significant digits.
        let histogram = || Histogram::new_with_bounds(1, 120_000_000, 3);
        Ok(Self {
            reserve: histogram()?,
            pay: histogram()?,
            purchase: histogram()?,
            errors: BTreeMap::new(),
            sold_out: false,
        })
    }

    fn add(&mut self, other: &Self) -> anyhow::Result<()> {
        self.reserve.add(&other.reserve)?;
        self.pay.add(&other.pay)?;
        self.purchase.add(&other.purchase)?;
        for (code, count) in &other.errors {
            *self.errors.entry(code.clone()).or_default() += count;
        }
        self.sold_out |= other.sold_out;
        Ok(())
    }

    fn failed(&mut self, failure: &Failure) {
        *self.errors.entry(failure.code().to_owned()).or_default() += 1;
    }
}

pub async fn purchases(run: &Run, plan: Plan, progress: &Progress) -> anyhow::Result<Outcome> {
    purchases_and_then(run, plan, progress, std::future::ready(Ok(()))).await
}

/// `afterwards` runs after the last purchase. It counts in the processor time, and not in the rate.
pub(crate) async fn purchases_and_then(
    run: &Run,
    plan: Plan,
    progress: &Progress,
    afterwards: impl Future<Output = anyhow::Result<()>>,
) -> anyhow::Result<Outcome> {
    let (region, gateway) = run.gateways.iter().next().context("the platform has no gateway")?;
    let api = Api::new(gateway)?;
    progress.add_total(plan.clients as u64 + plan.duration.as_secs());
    progress.message("customers sign up");
    let customers = sign_up(&api, plan.clients, progress).await?;
    progress.message("reading seat maps");
    let seats = Arc::new(Seats::free(&api).await?);
    let shows = seats.shows();
    anyhow::ensure!(shows > 0, "no show with free seats was found; start the platform with its demo data");

    progress.line(&format!("{} customers buy through {region}, seats of {shows} shows", plan.clients));
    let bought = Arc::new(AtomicU64::new(0));
    let meter = Meter::start(run);
    let started = Instant::now();
    let until = started + plan.duration;
    let clients: Vec<_> = customers
        .into_iter()
        .map(|api| tokio::spawn(client(api.without_retries(), seats.clone(), until, bought.clone())))
        .collect();
    for second in 1..=plan.duration.as_secs() {
        tokio::time::sleep_until((started + Duration::from_secs(second)).into()).await;
        progress.tick(1);
        progress.message(&format!("{} purchases", bought.load(Ordering::Relaxed)));
    }
    let mut stats = ClientStats::new()?;
    for client in clients {
        stats.add(&client.await.context("a client panicked")??)?;
    }
    let seconds = started.elapsed().as_secs_f64();
    let purchases = stats.purchase.len();
    afterwards.await?;
    let mut processor_ms = meter.used_ms().unwrap_or_default();
    for used in processor_ms.values_mut() {
        *used /= purchases.max(1) as f64;
    }
    Ok(Outcome {
        gateway: gateway.clone(),
        loop_kind: "closed",
        clients: plan.clients,
        seconds,
        shows,
        purchases,
        purchases_per_second: purchases as f64 / seconds,
        latency_ms: [
            ("reserve", latency(&stats.reserve)),
            ("pay", latency(&stats.pay)),
            ("purchase", latency(&stats.purchase)),
        ]
        .into(),
        processor_ms,
        errors: stats.errors,
        sold_out: stats.sold_out,
    })
}

fn latency(histogram: &Histogram<u64>) -> Latency {
    let ms = |micros: u64| micros as f64 / 1000.0;
    Latency {
        p50: ms(histogram.value_at_quantile(0.5)),
        p90: ms(histogram.value_at_quantile(0.9)),
        p99: ms(histogram.value_at_quantile(0.99)),
        max: ms(histogram.max()),
    }
}

/// Creates a customer, and returns the username and the password.
pub(super) async fn new_account(api: &Api) -> Result<(String, String), Failure> {
    let username = format!("bench-{:012x}", rand::random::<u64>() >> 16);
    let password = format!("{:032x}", rand::random::<u128>());
    let body = json!({
        "email": format!("{username}@marquee.example"), "username": username, "name": "Bench",
        "password": password,
    });
    api.post("/v1/auth/signup", &body).await?;
    Ok((username, password))
}

pub(super) async fn sign_up(api: &Api, clients: usize, progress: &Progress) -> anyhow::Result<Vec<Api>> {
    stream::iter(0..clients)
        .map(|_| async move {
            let (username, password) = new_account(api).await?;
            let customer = api.signed_in(&username, &password).await?;
            progress.tick(1);
            Ok::<_, Failure>(customer)
        })
        .buffered(8)
        .try_collect()
        .await
        .context("cannot create customers")
}

async fn client(
    api: Api,
    seats: Arc<Seats>,
    until: Instant,
    bought: Arc<AtomicU64>,
) -> anyhow::Result<ClientStats> {
    let mut stats = ClientStats::new()?;
    while Instant::now() < until {
        let Some((show, seat)) = seats.take() else {
            stats.sold_out = true;
            break;
        };
        match purchase(&api, &show, &seat, &mut stats).await {
            Ok(()) => {
                bought.fetch_add(1, Ordering::Relaxed);
            }
            Err(failure) => stats.failed(&failure),
        }
    }
    Ok(stats)
}

async fn purchase(api: &Api, show: &str, seat: &str, stats: &mut ClientStats) -> Result<(), Failure> {
    let started = Instant::now();
    let seats = json!({"seats": [{"seat": seat, "category": "adult"}]});
    let reservation = api.post(&format!("/v1/shows/{show}/reservations"), &seats).await?;
    stats.reserve.saturating_record(micros(started));
    let id = reservation["id"].as_str().unwrap_or_default();
    let paying = Instant::now();
    let card = json!({"method": "card", "token": "tok_ok"});
    let payment = api.post(&format!("/v1/reservations/{id}/payments"), &card).await?;
    stats.pay.saturating_record(micros(paying));
    if payment["status"] == "completed" {
        stats.purchase.saturating_record(micros(started));
    } else {
        let status = payment["status"].as_str().unwrap_or("unknown");
        *stats.errors.entry(format!("payment-{status}")).or_default() += 1;
    }
    Ok(())
}

fn micros(since: Instant) -> u64 {
    u64::try_from(since.elapsed().as_micros()).unwrap_or(u64::MAX)
}
