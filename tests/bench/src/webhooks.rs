//! `bench webhooks`: what one endpoint that receives every event adds to the processor time of a purchase.
//!
//! The time runs until all work behind the sales is done, because a platform at its peak rate postpones some. The receiver
//! runs in this process, and does not count.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::Context;
use bytes::Bytes;
use deadpool_postgres::Object;
use marquee::api::Api;
use marquee::launcher::{Progress, Run};
use serde_json::json;
use tokio::net::TcpListener;

use crate::processor::{TIME_UNKNOWN, is_platform};
use crate::purchase::{Outcome, Plan, purchases_and_then};
use crate::turns::median;
use crate::variants::{MAILS, in_turns};

const TARGET: f64 = 1.25;
const EVENTS_PER_PURCHASE: u64 = 2;
const DRAINED_WITHIN: Duration = Duration::from_secs(600);

const REGIONAL_WORK: &str = "
    SELECT EXISTS (SELECT FROM show_head h LEFT JOIN projected p USING (show_id) WHERE h.seq > coalesce(p.seq, 0))
        OR EXISTS (SELECT FROM event_outbox WHERE sent_at IS NULL) OR EXISTS (SELECT FROM notice_outbox)";
const GLOBAL_WORK: &str = "
    SELECT EXISTS (SELECT FROM webhook_endpoints WHERE position < (SELECT max(position) FROM events))
        OR EXISTS (SELECT FROM mail_outbox WHERE done_at IS NULL)";

/// A line for each variant with its medians, and the median of the rounds' ratios.
pub async fn compare(
    plan: Plan,
    rounds: usize,
    with_mails: bool,
    progress: &Progress,
) -> anyhow::Result<String> {
    let receiver = Receiver::start().await?;
    let turn = async |variant: usize, run: &Run| {
        measure(run, (variant == 1).then_some(&receiver), plan, progress).await
    };
    let [none, one] = in_turns([(!with_mails).then_some(MAILS); 2], rounds, progress, turn).await?;
    let ratios: Vec<f64> = one.iter().zip(&none).map(|(one, none)| total_ms(one) / total_ms(none)).collect();
    let ratio = median(ratios.clone());
    let verdict = if ratio <= TARGET { "met" } else { "MISSED" };
    Ok(format!(
        "{}\n{}\nratio {ratio:.2}, target at most {TARGET}: {verdict}   rounds: {ratios:.2?}",
        line("no endpoint", &none),
        line("one endpoint", &one)
    ))
}

fn total_ms(outcome: &Outcome) -> f64 {
    outcome.processor_ms.values().sum()
}

fn line(name: &str, rounds: &[Outcome]) -> String {
    let mut services: BTreeMap<&String, Vec<f64>> = BTreeMap::new();
    for (service, ms) in rounds.iter().flat_map(|round| &round.processor_ms) {
        services.entry(service).or_default().push(*ms);
    }
    let parts: Vec<String> =
        services.into_iter().map(|(service, ms)| format!("{service} {:.2}", median(ms))).collect();
    let rate = median(rounds.iter().map(|round| round.purchases_per_second).collect());
    let total = median(rounds.iter().map(total_ms).collect());
    format!("{name:<14}{rate:>6.0}/s {total:>6.2} ms a purchase: {}", parts.join(", "))
}

async fn measure(
    run: &Run,
    receiver: Option<&Receiver>,
    plan: Plan,
    progress: &Progress,
) -> anyhow::Result<Outcome> {
    let regional = migrations::pool(&crate::database::server(run)?, 1)?.get().await?;
    let global = migrations::pool(&run.postgres["global"], 1)?.get().await?;
    drain(&regional, &global).await?;
    if let Some(receiver) = receiver {
        receiver.subscribe(run).await?;
    }
    let mut outcome = purchases_and_then(run, plan, progress, drain(&regional, &global)).await?;
    anyhow::ensure!(outcome.purchases > 0, "every purchase failed: {:?}", outcome.errors);
    anyhow::ensure!(!outcome.processor_ms.is_empty(), "{TIME_UNKNOWN}");
    if let Some(receiver) = receiver {
        let (calls, events) =
            (receiver.calls.swap(0, Ordering::Relaxed), outcome.purchases * EVENTS_PER_PURCHASE);
        anyhow::ensure!(calls >= events, "the endpoint received {calls} of {events} events");
    }
    outcome.processor_ms.retain(|service, _| is_platform(service));
    Ok(outcome)
}

async fn drain(regional: &Object, global: &Object) -> anyhow::Result<()> {
    let began = Instant::now();
    for (db, has_work) in [(regional, REGIONAL_WORK), (global, GLOBAL_WORK)] {
        while db.query_one(has_work, &[]).await?.get::<_, bool>(0) {
            anyhow::ensure!(began.elapsed() < DRAINED_WITHIN, "the platform still has work: {has_work}");
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }
    Ok(())
}

struct Receiver {
    url: String,
    calls: Arc<AtomicU64>,
}

impl Receiver {
    async fn start() -> anyhow::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let receiver = Self { url: format!("http://{}/", listener.local_addr()?), calls: Arc::default() };
        let calls = receiver.calls.clone();
        let count = move |_: Bytes| {
            calls.fetch_add(1, Ordering::Relaxed);
            std::future::ready(())
        };
        let router = axum::Router::new().route("/", axum::routing::post(count));
        tokio::spawn(async move { axum::serve(listener, router).await });
        Ok(receiver)
    }

    async fn subscribe(&self, run: &Run) -> anyhow::Result<()> {
        let gateway = run.gateways.values().next().context("the platform has no gateway")?;
        let admin = run.account("admin").context("the platform has no admin")?;
        let api = Api::new(gateway)?.signed_in(&admin.username, &admin.password).await?;
        let company = api.get("/v1/cinemas").await?["items"][0]["company_id"].clone();
        api.post("/v1/webhook-endpoints", &json!({"company_id": company, "url": self.url})).await?;
        Ok(())
    }
}
