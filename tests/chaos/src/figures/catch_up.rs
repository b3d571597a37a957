//! How long a region that was down takes to receive the entries written meanwhile.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::ensure;
use common::JournalId;
use futures::future::join_all;
use marquee::launcher::Place;
use serde_json::json;

use super::report::Part;
use super::test_bed::{TestBed, region};
use crate::places::REGIONS;
use crate::progress::print_progress;

/// The number of entries written while the region is down.
const ENTRIES: usize = 10_000;
/// The number of shows that sell, each to one customer, so that every command becomes an entry of its own.
const SHOWS: usize = 200;
const OWNER: usize = 0;
const AWAY: usize = 1;
const PATIENCE: Duration = Duration::from_secs(120);
const POLL: Duration = Duration::from_millis(10);

pub async fn measure(bed: &TestBed, rounds: usize) -> anyhow::Result<Part> {
    let shows = bed.make_shows(OWNER, SHOWS, (10, 10)).await?;
    let (mut whole, mut ready, mut behind) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..rounds {
        bed.sign_in_again().await?;
        bed.rest().await?;
        let before = held(bed, OWNER, &shows).await?;
        bed.lose(AWAY).await?;
        write(bed, &shows).await?;
        let wanted = held(bed, OWNER, &shows).await?;
        bed.rest().await?;
        let (began, away) = (Instant::now(), Place::Region(region(AWAY)));
        let started = bed.platform.start_part(&away, None);
        let caught_up = async {
            while held(bed, AWAY, &shows).await.unwrap_or(0) < wanted {
                ensure!(began.elapsed() < PATIENCE, "{} does not catch up", REGIONS[AWAY]);
                tokio::time::sleep(POLL).await;
            }
            Ok(began.elapsed())
        };
        let started = async {
            started.await?;
            anyhow::Ok(began.elapsed())
        };
        let (up, caught_up) = tokio::join!(started, caught_up);
        let (up, caught_up) = (up?, caught_up?);
        print_progress(&format!(
            "{} entries: ready after {up:.1?}, caught up after {caught_up:.1?}",
            wanted - before
        ));
        behind.push((wanted - before) as f64);
        whole.push(caught_up.as_secs_f64());
        ready.push(up.as_secs_f64());
        bed.bring_back(AWAY).await?;
    }
    let mut part =
        Part::new("catch-up", format!("A region restarts that lacks {ENTRIES} entries of {SHOWS} shows"));
    part.add("missing entries", "entries", behind);
    part.add("from its start until it has them all", "s", whole);
    part.add("from its start until all its processes are ready", "s", ready);
    Ok(part)
}

/// The number of entries of these shows in a region's store.
async fn held(bed: &TestBed, place: usize, shows: &[JournalId]) -> anyhow::Result<u64> {
    let ids: Vec<uuid::Uuid> = shows.iter().map(|show| show.0).collect();
    let select = "SELECT coalesce(sum(seq), 0)::bigint FROM show_head WHERE show_id = ANY($1)";
    let held: i64 = bed.stores[place].pool.get().await?.query_one(select, &[&ids]).await?.get(0);
    Ok(u64::try_from(held)?)
}

/// Reserves and cancels seats until there are enough entries.
async fn write(bed: &TestBed, shows: &[JournalId]) -> anyhow::Result<()> {
    let (begun, failed) = (AtomicUsize::new(0), AtomicUsize::new(0));
    let customer = async |no: usize, show: JournalId| {
        while begun.fetch_add(2, Ordering::Relaxed) < ENTRIES {
            let reserved = bed.reserve(OWNER, no, show, &bed.key()).await;
            let path = format!("/v1/reservations/{}/cancel", reserved.id);
            if !reserved.ok || !bed.send_request(OWNER, no, &path, &json!({}), &bed.key()).await.ok {
                failed.fetch_add(1, Ordering::Relaxed);
            }
        }
    };
    join_all(shows.iter().enumerate().map(|(no, show)| customer(no, *show))).await;
    let failed = failed.into_inner();
    ensure!(failed < ENTRIES / 20, "{failed} commands failed while the region was away");
    Ok(())
}
