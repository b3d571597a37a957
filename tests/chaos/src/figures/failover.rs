//! How long the shows of a region cannot be sold after the whole region was killed. For each of a thousand shows, a
//! customer sends a request through another region's gateway within the first second, and repeats it until it
//! succeeds.

use std::time::{Duration, Instant};

use anyhow::ensure;
use futures::future::join_all;

use super::HOT;
use super::report::{Part, percentile};
use super::test_bed::TestBed;
use crate::places::REGIONS;
use crate::progress::print_progress;
use crate::wan::{Links, Wan};

/// The targets for the first show and for 99 % of the shows: if ports refuse connections, and if the region is silent.
const TARGET_SECS: (f64, f64) = (1.5, 2.5);
const SILENT_TARGET_SECS: (f64, f64) = (5.0, 5.0);
const PATIENCE: Duration = Duration::from_secs(90);
const AGAIN_AFTER: Duration = Duration::from_millis(50);

/// With `cut`, the region is also cut off in that network, so that it sends no packet, as after a power failure.
pub async fn measure(bed: &TestBed, rounds: usize, cut: Option<&Wan>) -> anyhow::Result<Part> {
    let known = bed.view.len();
    let (mut first, mut nearly_all, mut all, mut refused) = (vec![], vec![], vec![], vec![]);
    // If the registry's leader is lost as well, an election comes first.
    let (mut with_leader, mut without) = (Vec::<usize>::new(), Vec::<usize>::new());
    for round in 0..rounds {
        // A different region in each round, so that the shows that are only registered remain spread over the
        // regions.
        let lost = round % REGIONS.len();
        bed.sign_in_again().await?;
        bed.give_all_to(lost).await?;
        bed.warm(lost).await?;
        bed.rest().await?;
        let owned = bed.view.counts().get(&super::test_bed::region(lost)).map_or(0, |counts| counts.owned);
        let leads = bed.registry.leader_status().await?.leader == REGIONS[lost];
        if let Some(wan) = cut {
            wan.cut_off(lost);
        }
        let began = bed.lose(lost).await?;
        let served = join_all((0..bed.shows.len()).map(|no| until_served(bed, no, lost, began))).await;
        let failed: usize = served.iter().map(|(_, failed)| failed).sum();
        let after: Vec<f64> = served.iter().filter_map(|(after, _)| *after).collect();
        ensure!(after.len() == bed.shows.len(), "{} shows do not serve", bed.shows.len() - after.len());
        first.push(after.iter().copied().fold(f64::INFINITY, f64::min));
        nearly_all.push(percentile(&after, 99));
        all.push(after.iter().copied().fold(0.0, f64::max));
        refused.push(failed as f64);
        if leads { &mut with_leader } else { &mut without }.push(round);
        print_progress(&format!(
            "{}{} lost with {owned} shows: first success after {:.2} s, 99 % {:.2} s, all {:.2} s",
            REGIONS[lost],
            if leads { ", which led the registry," } else { "" },
            first[round],
            nearly_all[round],
            all[round]
        ));
        if let Some(wan) = cut {
            wan.change(Links::heal);
        }
        bed.bring_back(lost).await?;
        // After the last round there is no need to wait while the region's many other shows move back for minutes.
        if round + 1 < rounds {
            bed.rest().await?;
        }
    }
    let (name, shows) = if cut.is_some() {
        ("failover-silent".to_owned(), format!("{HOT} shows, its network cut"))
    } else if known > HOT {
        (format!("failover-{}", known - HOT), format!("{HOT} shows, {} more registered", known - HOT))
    } else {
        ("failover".to_owned(), format!("{HOT} shows"))
    };
    let mut part = Part::new(name, format!("kill -9 of a whole region: {shows}, 80 ms between regions"));
    let targets = if cut.is_some() { SILENT_TARGET_SECS } else { TARGET_SECS };
    part.add("until the first of its shows sells", "s", first.clone());
    part.at_most(targets.0);
    part.add("until 99 % of them sell", "s", nearly_all.clone());
    part.at_most(targets.1);
    part.add("until all of them sell", "s", all);
    for (of, led) in [(without, "did not lead"), (with_leader, "led")] {
        if !of.is_empty() {
            for (what, secs) in [("the first", &first), ("99 %", &nearly_all)] {
                let secs: Vec<f64> = of.iter().map(|round| secs[*round]).collect();
                part.add(format!("{what}, where the region {led} the registry"), "s", secs);
            }
        }
    }
    part.add("requests that failed meanwhile and were repeated", "requests", refused);
    Ok(part)
}

/// The seconds from the loss of the region to the first success, and the number of failed attempts before it.
async fn until_served(bed: &TestBed, no: usize, lost: usize, began: Instant) -> (Option<f64>, usize) {
    tokio::time::sleep(Duration::from_millis(no as u64)).await;
    // Half of the customers use the gateway of each remaining region.
    let place = (lost + 1 + no % (REGIONS.len() - 1)) % REGIONS.len();
    let (key, mut failed) = (bed.key(), 0);
    loop {
        if bed.reserve(place, no, bed.shows[no], &key).await.ok {
            return (Some(began.elapsed().as_secs_f64()), failed);
        }
        failed += 1;
        if began.elapsed() > PATIENCE {
            return (None, failed);
        }
        tokio::time::sleep(AGAIN_AFTER).await;
    }
}
