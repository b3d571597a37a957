//! The gateway's copy of all brands, and which of them a request gets. The copy comes from a region, so it needs no
//! `global`, and is renewed only while pages are requested.

use std::sync::Arc;
use std::time::{Duration, Instant};

use arc_swap::ArcSwapOption;
use common::brand::{Brand, BrandList, ListedBrand};
use common::{CinemaId, CompanyId, DayId};
use http::uri::Authority;
use http::{HeaderMap, Uri, header};
use tokio::sync::Mutex;

use super::preload::Api;

const LIFETIME: Duration = Duration::from_secs(2);

#[derive(Default)]
pub struct BrandCache {
    current: ArcSwapOption<Brands>,
    /// Locked during a renewal.
    asked_at: Mutex<Option<Instant>>,
}

#[derive(Default)]
pub struct Brands {
    pub all: Vec<ListedBrand>,
    /// Increases with every change. 0: no region has answered yet.
    pub edition: u64,
}

impl BrandCache {
    pub fn last(&self) -> Arc<Brands> {
        self.current.load_full().unwrap_or_default()
    }

    /// One request renews an old copy, and the others use it meanwhile. Without an answer it stays.
    pub async fn get(&self, api: &Api) -> Arc<Brands> {
        let mut asked_at = match self.asked_at.try_lock() {
            Ok(asked_at) => asked_at,
            Err(_) if self.current.load().is_some() => return self.last(),
            Err(_) => self.asked_at.lock().await,
        };
        if asked_at.is_none_or(|at| at.elapsed() >= LIFETIME) {
            self.renew(api).await;
            *asked_at = Some(Instant::now());
        }
        self.last()
    }

    async fn renew(&self, api: &Api) {
        let (list, last) = (api.get::<BrandList>("/v1/brands").await, self.last());
        let Some(BrandList { items: mut all }) = list else { return self.current.store(Some(last)) };
        // `global` does not know the gateways' own hosts, so it cannot refuse them.
        for url in api.app.directory.regions().filter_map(|region| region.gateway_url.parse::<Uri>().ok()) {
            for listed in &mut all {
                listed.brand.host.take_if(|host| host.eq_ignore_ascii_case(url.host().unwrap_or_default()));
            }
        }
        if last.edition == 0 || last.all != all {
            self.current.store(Some(Arc::new(Brands { all, edition: last.edition + 1 })));
        }
    }
}

/// The host and port that the client has called.
pub fn authority(uri: &Uri, headers: &HeaderMap) -> Option<Authority> {
    uri.authority().cloned().or_else(|| headers.get(header::HOST)?.to_str().ok()?.parse().ok())
}

impl Brands {
    pub fn of_host(&self, authority: Option<&Authority>) -> Option<&ListedBrand> {
        let host = authority?.host().trim_end_matches('.');
        self.all
            .iter()
            .find(|listed| listed.brand.host.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(host)))
    }

    pub fn of_company(&self, company: CompanyId) -> Option<&Brand> {
        self.all.iter().map(|listed| &listed.brand).find(|brand| brand.company_id == company)
    }

    pub fn of_cinema(&self, cinema: CinemaId) -> Option<&Brand> {
        self.all.iter().find(|listed| listed.cinema_ids.contains(&cinema)).map(|listed| &listed.brand)
    }

    /// The brand of an installation in which one company runs all cinemas.
    pub fn single(&self) -> Option<&Brand> {
        let mut active =
            self.all.iter().filter(|listed| self.all.len() == 1 || !listed.cinema_ids.is_empty());
        active.next().filter(|_| active.next().is_none()).map(|listed| &listed.brand)
    }

    pub fn cinema_of(&self, day: DayId) -> Option<CinemaId> {
        let date = day.date()?;
        self.all.iter().flat_map(|listed| &listed.cinema_ids).copied().find(|cinema| cinema.day(date) == day)
    }
}
