//! Planned moves: how long a show under load cannot be sold while it moves, how many shows an operator can move per
//! second, and how long it takes to drain a region.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use common::JournalId;
use futures::future::join_all;
use futures::{StreamExt, TryStreamExt, stream};
use marquee::api::Api;
use serde_json::json;
use tokio_util::sync::CancellationToken;

use super::HOT;
use super::report::{Part, ms};
use super::test_bed::{TestBed, region, signed_in};
use crate::places::REGIONS;
use crate::progress::print_progress;

/// The number of customers of the moving show. Each reserves and cancels without a pause.
const BUYERS: usize = 32;
/// The number of moves in one round.
const MOVES: usize = 4;
/// The time from one move to the next.
const EVERY: Duration = Duration::from_secs(3);
const ORDERS_AT_ONCE: usize = 64;
const PATIENCE: Duration = Duration::from_secs(120);

pub async fn measure(bed: &TestBed, rounds: usize) -> anyhow::Result<Part> {
    bed.sign_in_again().await?;
    let mut part = Part::new("moves", "Planned moves, 80 ms between regions");
    under_load(bed, rounds, &mut part).await?;
    at_once(bed, rounds, &mut part).await?;
    drained(bed, rounds, &mut part).await?;
    Ok(part)
}

/// A successful request: when it was sent, and when its response arrived.
struct Answered {
    sent: Instant,
    at: Instant,
}

#[derive(Default)]
struct Sales {
    answered: Mutex<Vec<Answered>>,
    failed: Mutex<BTreeMap<String, usize>>,
}

async fn under_load(bed: &TestBed, rounds: usize, part: &mut Part) -> anyhow::Result<()> {
    let show = *bed.make_shows(0, 1, (26, 50)).await?.first().context("no show")?;
    let admin = signed_in(&bed.platform, &bed.gateways[0]).await?;
    let (sales, stop) = (Sales::default(), CancellationToken::new());
    let (mut pauses, mut waits, mut rates) = (Vec::new(), Vec::new(), Vec::new());
    let moves = async {
        tokio::time::sleep(EVERY).await;
        for round in 0..rounds {
            let (mut pause, mut wait) = (Vec::new(), Vec::new());
            let begun = Instant::now();
            for no in 0..MOVES {
                let to = (1 + round * MOVES + no) % REGIONS.len();
                let ordered = Instant::now();
                admin.post(&format!("/v1/shows/{show}/moves"), &json!({"to": REGIONS[to]})).await?;
                tokio::time::sleep(EVERY).await;
                let answered = sales.answered.lock().expect("no code panics while holding it");
                let around = answered.iter().filter(|sale| sale.at >= ordered);
                pause.push(longest_gap(around.clone().map(|sale| sale.at)));
                wait.push(around.map(|sale| ms(sale.at - sale.sent)).fold(0.0, f64::max));
            }
            let answered = sales.answered.lock().expect("no code panics while holding it");
            let of_round = answered.iter().filter(|sale| sale.at >= begun).count();
            rates.push(of_round as f64 / begun.elapsed().as_secs_f64());
            pauses.push(super::report::median(&pause));
            waits.push(wait.into_iter().fold(0.0, f64::max));
        }
        stop.cancel();
        anyhow::Ok(())
    };
    let buyers = join_all((0..BUYERS).map(|no| buy(bed, show, no, &sales, &stop)));
    let (moved, _) = tokio::join!(moves, buyers);
    moved?;
    let failed = sales.failed.into_inner().expect("no code panics while holding it");
    part.add(format!("pause during a move under load, median of {MOVES}"), "ms", pauses);
    part.at_most(1_000.0);
    part.add("longest response time of a request", "ms", waits);
    part.at_most(1_000.0);
    part.add("requests failed", "requests", vec![failed.values().sum::<usize>() as f64]);
    part.at_most(0.0);
    part.add(format!("load: {BUYERS} customers without a pause"), "requests/s", rates);
    for (why, count) in failed {
        part.note(format!("failed: {count} × {why}"));
    }
    Ok(())
}

/// Reserves and cancels until `stop` is cancelled. The customers are spread over all gateways.
async fn buy(bed: &TestBed, show: JournalId, no: usize, sales: &Sales, stop: &CancellationToken) {
    let place = no % REGIONS.len();
    let note = |sent: Instant, why: Option<String>| match why {
        None => {
            let answered = Answered { sent, at: Instant::now() };
            sales.answered.lock().expect("no code panics while holding it").push(answered);
        }
        Some(why) => {
            let mut failed = sales.failed.lock().expect("no code panics while holding it");
            *failed.entry(why).or_default() += 1;
        }
    };
    while !stop.is_cancelled() {
        let sent = Instant::now();
        let reserved = bed.reserve(place, no, show, &bed.key()).await;
        note(sent, (!reserved.ok).then_some(reserved.why));
        if reserved.id.is_empty() {
            continue;
        }
        let (sent, path) = (Instant::now(), format!("/v1/reservations/{}/cancel", reserved.id));
        let canceled = bed.send_request(place, no, &path, &json!({}), &bed.key()).await;
        note(sent, (!canceled.ok).then_some(canceled.why));
    }
}

/// The longest time between consecutive responses, in milliseconds. `times` must be sorted.
fn longest_gap(times: impl Iterator<Item = Instant>) -> f64 {
    let (mut last, mut longest) = (None, 0.0_f64);
    for time in times {
        if let Some(last) = last.replace(time) {
            longest = longest.max(ms(time - last));
        }
    }
    longest
}

/// Moves all shows to one region with a request for each show, and waits until the region leads them all.
async fn at_once(bed: &TestBed, rounds: usize, part: &mut Part) -> anyhow::Result<()> {
    let mut rates = Vec::new();
    bed.give_all_to(0).await?;
    for round in 0..rounds {
        bed.rest().await?;
        let (from, to) = (round % REGIONS.len(), (round + 1) % REGIONS.len());
        let admin = signed_in(&bed.platform, &bed.gateways[from]).await?;
        let began = Instant::now();
        let orders = stream::iter(bed.shows.iter().copied()).map(|show| order(&admin, show, REGIONS[to]));
        let epochs: Vec<(JournalId, u64)> = orders.buffer_unordered(ORDERS_AT_ONCE).try_collect().await?;
        bed.led(to, &epochs).await?;
        rates.push(HOT as f64 / began.elapsed().as_secs_f64());
        print_progress(&format!(
            "{HOT} shows moved to {} after {:.1} s",
            REGIONS[to],
            began.elapsed().as_secs_f64()
        ));
    }
    part.add(format!("moves a second: {HOT} shows, {ORDERS_AT_ONCE} requests at once"), "moves/s", rates);
    Ok(())
}

async fn order(admin: &Api, show: JournalId, to: &str) -> anyhow::Result<(JournalId, u64)> {
    let moved = admin.post(&format!("/v1/shows/{show}/moves"), &json!({ "to": to })).await?;
    Ok((show, moved["epoch"].as_u64().context("a move without an epoch")?))
}

/// Drains a region, and waits until other regions lead all its shows.
async fn drained(bed: &TestBed, rounds: usize, part: &mut Part) -> anyhow::Result<()> {
    let mut rates = Vec::new();
    for round in 0..rounds {
        let from = round % REGIONS.len();
        bed.give_all_to(from).await?;
        bed.rest().await?;
        let (name, elsewhere) = (region(from), &bed.gateways[(from + 1) % REGIONS.len()]);
        let admin = signed_in(&bed.platform, elsewhere).await?;
        // Some shows may have moved back to their homes meanwhile.
        let owned = bed.view.owned_by(&name).len();
        ensure!(owned > HOT / 4, "{name} owns only {owned} shows");
        let began = Instant::now();
        admin.post(&format!("/v1/regions/{name}/drain"), &json!({})).await?;
        while !bed.view.owned_by(&name).is_empty() {
            ensure!(began.elapsed() < PATIENCE, "{name} is not drained");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        for to in (0..REGIONS.len()).filter(|to| *to != from) {
            let theirs: Vec<(JournalId, u64)> = bed.view.owned_by(&region(to));
            bed.led(to, &theirs).await?;
        }
        rates.push(owned as f64 / began.elapsed().as_secs_f64());
        print_progress(&format!(
            "{name} was drained of {owned} shows after {:.1} s",
            began.elapsed().as_secs_f64()
        ));
        admin.post(&format!("/v1/regions/{name}/undrain"), &json!({})).await?;
    }
    part.add("drain of a region, by default 50 shows a second", "moves/s", rates);
    Ok(())
}
