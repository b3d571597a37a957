//! The processor time of a stranger's lists of shows, against the cheapest request that reaches Postgres.

use std::path::Path;
use std::sync::{Arc, Mutex};

use anyhow::{Context, ensure};
use marquee::api::Api;
use marquee::launcher::Progress;

use super::stage::Stage;
use crate::processor::Meter;
use crate::turns::{Turn, Work, median, repeat, take_turns};
use crate::{Report, Schedule, TIME_UNKNOWN, is_platform};

const SEATS: u32 = 100;

/// `shows` is the length of the long list. The short one has a quarter of it.
pub async fn lists(data: &Path, shows: usize, pace: Schedule, progress: &Progress) -> anyhow::Result<Report> {
    let stage = Stage::open(data, 0, progress).await?;
    stage.shows(SEATS, shows, progress).await?;
    let stranger = Api::new(&format!("http://{}", stage.gateway))?;
    let list = |count: usize| {
        (format!("{count} shows"), format!("/v1/shows?cinema_id={}&limit={count}", stage.cinema), Some(count))
    };
    let cinema = ("one cinema".to_owned(), format!("/v1/cinemas/{}", stage.cinema), None);

    let (mut turns, mut costs) = (Vec::new(), Vec::new());
    for (design, path, count) in [cinema, list(shows / 4), list(shows)] {
        let body = stranger.get(&path).await?;
        let listed = body["items"].as_array().map(Vec::len);
        ensure!(listed == count, "{path} lists {listed:?} shows");
        let rounds_ms = Arc::new(Mutex::new(Vec::new()));
        costs.push((format!("{design}, {} KiB", body.to_string().len().div_ceil(1024)), rounds_ms.clone()));
        let (api, run) = (stranger.clone(), stage.run.clone());
        turns.push(Turn::new(design, Work::Alone, move || {
            let (api, path, rounds_ms, meter) =
                (api.clone(), path.clone(), rounds_ms.clone(), Meter::start(&run));
            async move {
                let read = || async { api.get(&path).await.map(drop).with_context(|| path.clone()) };
                let measured = repeat(pace, read).await?;
                if let Some(used) = meter.used_ms() {
                    let ms: f64 =
                        used.iter().filter(|(service, _)| is_platform(service)).map(|(_, ms)| ms).sum();
                    rounds_ms.lock().expect("no holder panics").push(ms / measured.done as f64);
                }
                Ok(measured)
            }
        }));
    }

    let mut report =
        Report::new("lists", "lists of shows for a stranger, through a gateway", "requests", pace);
    report.lines = take_turns(&turns, pace, progress).await?;
    for (what, rounds_ms) in costs {
        report.notes.push(match median(rounds_ms.lock().expect("no holder panics").clone()) {
            ms if ms.is_nan() => format!("{what}: {TIME_UNKNOWN}"),
            ms => format!("{what}: {ms:.2} ms of processor time"),
        });
    }
    Ok(report)
}
