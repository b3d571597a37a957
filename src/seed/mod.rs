//! Demo data: accounts, films, nine cinemas, a week of shows and their sales, all created through the public API. Running it
//! again creates no duplicates and adds shows for the days that have none yet.

mod accounts;
mod cinemas;
pub mod data;
mod films;
pub mod plan;
mod sales;
mod shows;

use std::path::Path;

use anyhow::Context;
use common::RegionName;
use futures::future::try_join_all;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::SignedDuration;
use serde_json::Value;

use self::cinemas::Venue;
use self::shows::Show;
use crate::api::Api;
use crate::launcher::{Account, Options, Past, Progress, Run};

/// File in the data folder with the digest of the imported film list.
pub(crate) const IMPORTED_FILE: &str = "films-imported";
/// Two weeks, so that reports can compare one with the other.
pub(crate) const PAST_DAYS: u32 = 14;
/// Maximum number of concurrent requests.
const PARALLEL: usize = 16;
/// All cinemas publish at the same time, and on a busy machine their whole weeks would outlast the gateway's deadline.
const SHOWS_AT_ONCE: usize = 12;
/// The coming shows within this time have sales.
const SOLD_AHEAD: SignedDuration = SignedDuration::from_hours(24);

/// A cinema, with the films and the clients of its region.
struct Site {
    venue: Venue,
    films: Vec<plan::Film>,
    staff: Api,
    /// Empty if nothing is to be sold.
    visitors: Vec<Api>,
}

/// Creates the demo data and returns the created accounts, without the admin's. With `past`, which only a new platform has,
/// it also creates companies and sales.
pub(crate) async fn demo(
    run: &Run,
    options: &Options,
    folder: &Path,
    past: Option<&Past>,
    progress: &Progress,
) -> anyhow::Result<Vec<Account>> {
    let admin = run.account("admin").context("there is no admin account")?;
    let (_, first) = run.gateways.iter().next().context("there is no gateway")?;
    let regions: Vec<RegionName> = run.gateways.keys().map(|r| r.parse()).collect::<Result<_, _>>()?;
    let wanted = accounts::wanted(&regions, options.demo_business, folder)?;
    let api = match Api::new(first)?.signed_in(&admin.username, &admin.password).await {
        // The platform must start all the same, or nobody could turn the factor off.
        Err(failure) if failure.code() == "second-factor-required" => {
            progress.alarm("the admin has a second factor, so no demo data is added");
            return Ok(wanted);
        }
        other => other.context("the admin cannot sign in")?,
    };
    let demo = data::demo();

    let (companies, visitors) = match past {
        Some(_) => {
            futures::try_join!(cinemas::create_companies(&api, &demo.companies), accounts::visitors(&api))
                .context("cannot create the demo's companies and customers")?
        }
        None => Default::default(),
    };
    let each = stream::iter(&wanted).map(|account| accounts::ensure(&api, account));
    futures::try_join!(each.buffer_unordered(4).try_collect::<()>(), films::ensure_shown(&api, &demo.films))
        .context("cannot create the demo's accounts and films")?;
    progress.line("the demo accounts exist");

    let mut sites = Vec::new();
    for (region, assigned) in data::distribute(&demo.cinemas, &regions) {
        let there = |api: &Api| api.at(&run.gateways[region.as_str()]).in_region(&region);
        let staff = there(&api);
        let films =
            films::shown(&staff, &demo.films).await.with_context(|| format!("{region} lacks films"))?;
        let venues = try_join_all(assigned.iter().map(|cinema| cinemas::ensure(&staff, cinema, &companies)));
        for venue in venues.await.with_context(|| format!("cannot create the cinemas of {region}"))? {
            let visitors = visitors.iter().map(there).collect();
            sites.push(Site { venue, films: films.clone(), staff: staff.clone(), visitors });
        }
    }

    // The films that are shown exist now; all others are imported while the shows are created.
    let catalogue = async {
        if options.demo_catalogue { films::import_all(&api, run, folder, progress).await } else { Ok(()) }
    };
    let programme = async {
        if let Some(past) = past {
            live_through(past, &sites, progress).await.context("cannot create the demo's past days")?;
        }
        let now = common::clock::now();
        let week = |site: &Site| shows::coming(&site.venue, &site.films, now, options.demo_days);
        let added = try_join_all(sites.iter().map(|site| site.open(week(site), now + SOLD_AHEAD)));
        added.await.context("cannot create the demo's shows")
    };
    let ((), added) = futures::try_join!(catalogue, programme)?;
    let added: usize = added.into_iter().sum();
    progress.line(&format!("{} demo cinemas exist; {added} shows were added", sites.len()));
    Ok(wanted)
}

/// Plans and sells one past day after the other, and arrives in the present.
async fn live_through(past: &Past, sites: &[Site], progress: &Progress) -> anyhow::Result<()> {
    progress.add_total(PAST_DAYS.into());
    progress.message("sales of past days");
    for days_ago in (1..=PAST_DAYS).rev() {
        let now = past.go_to(days_ago)?;
        let day = |site: &Site| shows::of_past_day(&site.venue, &site.films, now);
        try_join_all(sites.iter().map(|site| site.open(day(site), jiff::Timestamp::MAX))).await?;
        progress.tick(1);
    }
    past.end()?;
    try_join_all(sites.iter().map(|site| cinemas::schedule_return(&site.staff, &site.venue))).await?;
    Ok(())
}

impl Site {
    /// Publishes the shows, and sells tickets for those that start before `sold_until`. Returns the number of new shows.
    async fn open(&self, shows: Vec<Show>, sold_until: jiff::Timestamp) -> anyhow::Result<usize> {
        let (mut shows, mut published) = (shows.into_iter().peekable(), Vec::new());
        while shows.peek().is_some() {
            let some = shows.by_ref().take(SHOWS_AT_ONCE).collect();
            published.extend(shows::publish(&self.staff, &self.venue, some).await?);
        }
        for (id, show) in &published {
            if !self.visitors.is_empty() && !show.is_draft && show.starts_at < sold_until {
                sales::sell(&self.staff, &self.visitors, &self.venue, id, show).await?;
            }
        }
        Ok(published.len())
    }
}

fn id_of(response: &Value) -> anyhow::Result<String> {
    response["id"]
        .as_str()
        .map(str::to_owned)
        .with_context(|| format!("a response without an id: {response}"))
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
