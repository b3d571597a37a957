//! Demo data: accounts, films, nine cinemas, a week of shows and their sales, all created through the public API. Running it
//! again creates no duplicates and adds shows for the days that have none yet.
//!
//! It has two steps, so that `marquee up` can print its address early. The first puts the next shows on sale. The past days are
//! part of it, because the clock cannot go back once the platform is open.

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
/// The coming shows within this time are published in the first step, and have sales.
const SOLD_AHEAD: SignedDuration = SignedDuration::from_hours(24);

/// A cinema, with the films and the clients of its region.
struct Site {
    venue: Venue,
    films: Vec<plan::Film>,
    staff: Api,
    /// Empty if nothing is to be sold.
    visitors: Vec<Api>,
}

/// The second step: the sales of the next shows, the later days of the week, and the films that are not shown.
pub(crate) struct Remainder {
    admin: Api,
    sites: Vec<OpenSite>,
}

struct OpenSite {
    site: Site,
    /// The shows that the first step has published, with their ids.
    on_sale: Vec<(String, Show)>,
    later: Vec<Show>,
}

/// The first step. Returns the created accounts, without the admin's, and the second step. With `past`, which only a new
/// platform has, it also creates companies and sales.
pub(crate) async fn demo(
    run: &Run,
    options: &Options,
    folder: &Path,
    past: Option<&Past>,
    progress: &Progress,
) -> anyhow::Result<(Vec<Account>, Option<Remainder>)> {
    let admin = run.account("admin").context("there is no admin account")?;
    let (_, first) = run.gateways.iter().next().context("there is no gateway")?;
    let regions: Vec<RegionName> = run.gateways.keys().map(|r| r.parse()).collect::<Result<_, _>>()?;
    let wanted = accounts::wanted(&regions, options.demo_business, folder)?;
    let api = match Api::new(first)?.signed_in(&admin.username, &admin.password).await {
        // The platform must start all the same, or nobody could turn the factor off.
        Err(failure) if failure.code() == "second-factor-required" => {
            progress.alarm("the admin has a second factor, so no demo data is added");
            return Ok((wanted, None));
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

    if let Some(past) = past {
        live_through(past, &sites, progress).await.context("cannot create the demo's past days")?;
    }
    let now = common::clock::now();
    let opened = sites.into_iter().map(|site| async move {
        let week = shows::coming(&site.venue, &site.films, now, options.demo_days);
        let (soon, later) = week.into_iter().partition(|show| show.starts_at < now + SOLD_AHEAD);
        let on_sale = site.publish(soon).await?;
        shows::wait_until_listed(&site.staff, &site.venue, &on_sale).await?;
        anyhow::Ok(OpenSite { site, on_sale, later })
    });
    let sites = try_join_all(opened).await.context("cannot create the demo's shows")?;
    progress.line(&format!("{} demo cinemas exist", sites.len()));
    Ok((wanted, Some(Remainder { admin: api, sites })))
}

impl Remainder {
    pub(crate) async fn create(self, run: &Run, options: &Options, folder: &Path) -> anyhow::Result<()> {
        let completed = self.sites.into_iter().map(|OpenSite { site, on_sale, later }| async move {
            site.sell(&on_sale).await?;
            site.publish(later).await
        });
        try_join_all(completed).await.context("cannot create the demo's sales and shows")?;
        if options.demo_catalogue {
            films::import_all(&self.admin, run, folder).await?;
        }
        Ok(())
    }
}

/// Plans and sells one past day after the other, and arrives in the present.
async fn live_through(past: &Past, sites: &[Site], progress: &Progress) -> anyhow::Result<()> {
    progress.add_total(PAST_DAYS.into());
    progress.message("sales of past days");
    for days_ago in (1..=PAST_DAYS).rev() {
        let now = past.go_to(days_ago)?;
        let day = |site: &Site| shows::of_past_day(&site.venue, &site.films, now);
        try_join_all(
            sites.iter().map(|site| async move { site.sell(&site.publish(day(site)).await?).await }),
        )
        .await?;
        progress.tick(1);
    }
    past.end()?;
    try_join_all(sites.iter().map(|site| cinemas::schedule_return(&site.staff, &site.venue))).await?;
    Ok(())
}

impl Site {
    /// Returns the new shows with their ids.
    async fn publish(&self, shows: Vec<Show>) -> anyhow::Result<Vec<(String, Show)>> {
        let (mut shows, mut published) = (shows.into_iter().peekable(), Vec::new());
        while shows.peek().is_some() {
            let some = shows.by_ref().take(SHOWS_AT_ONCE).collect();
            published.extend(shows::publish(&self.staff, &self.venue, some).await?);
        }
        Ok(published)
    }

    async fn sell(&self, shows: &[(String, Show)]) -> anyhow::Result<()> {
        for (id, show) in shows {
            if !self.visitors.is_empty() && !show.is_draft {
                sales::sell(&self.staff, &self.visitors, &self.venue, id, show).await?;
            }
        }
        Ok(())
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
