//! A request for a page: whose host it has reached, and how the gateway calls the API for it.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use common::brand::{Brand, ListedBrand};
use common::{Problem, RegionName};
use http::HeaderMap;
use http::request::Parts;
use http::uri::Authority;

use super::brands::{self, Brands};
use super::preload::{Api, TIMEOUT};
use super::{Key, Pages};
use crate::app::App;
use crate::{browser, nearest};

/// Their pages keep the platform's look, and wait for no brand.
const WORKPLACES: [&str; 2] = ["/staff", "/operator"];

pub struct Visit {
    pub pages: Arc<Pages>,
    pub api: Api,
    pub brands: Arc<Brands>,
    authority: Option<Authority>,
}

fn extension<T: Clone + Send + Sync + 'static>(parts: &Parts) -> Result<T, Problem> {
    parts.extensions.get().cloned().ok_or_else(|| Problem::internal("a page lacks a layer"))
}

impl FromRequestParts<App> for Visit {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let pages: Arc<Pages> = extension(parts)?;
        let api = Api {
            app: app.clone(),
            patterns: pages.patterns.clone(),
            caller: extension(parts)?,
            request_id: extension(parts)?,
            trace: extension(parts)?,
            region: app.directory.own_region().name.clone(),
            timeout: TIMEOUT,
        };
        let is_workplace = WORKPLACES.iter().any(|start| parts.uri.path().starts_with(start));
        let brands = if is_workplace { Arc::default() } else { pages.brands.get(&api).await };
        let mut visit = Self { pages, api, brands, authority: brands::authority(&parts.uri, &parts.headers) };
        visit.api.region = visit.listed_region();
        Ok(visit)
    }
}

impl Visit {
    /// The company on whose own host the visitor is.
    pub fn host(&self) -> Option<&ListedBrand> {
        self.brands.of_host(self.authority.as_ref())
    }

    /// The start of absolute links to pages with this brand. The request's host counts only if the region has no URL.
    pub fn origin(&self, brand: Option<&Brand>) -> String {
        let configured = browser::origin(&self.api.app.directory.own_region().gateway_url);
        let called = || self.authority.as_ref().map(|authority| format!("https://{authority}"));
        let platform = configured.or_else(called).unwrap_or_default();
        brand.map(|brand| brand.origin(&platform)).unwrap_or(platform)
    }

    pub fn own_origin(&self) -> String {
        self.origin(self.host().map(|listed| &listed.brand))
    }

    pub(super) fn key(&self, address: &str, id: &str, file: &'static str) -> Key {
        Key {
            address: address.into(),
            id: id.into(),
            file,
            region: self.api.region.to_string(),
            origin: self.own_origin(),
            brands: self.brands.edition,
        }
    }

    /// The nearest region, unless the host's company has cinemas only in others.
    fn listed_region(&self) -> RegionName {
        let Api { app, caller, .. } = &self.api;
        // Pages send no token and no region with a navigation, so only the address selects the region.
        let choice = nearest::choose(app, &HeaderMap::new(), caller);
        let nearest = choice.map_or(app.directory.own_region(), |choice| choice.listed);
        let cinemas = self.host().into_iter().flat_map(|listed| &listed.cinema_ids);
        let homes = cinemas.filter_map(|cinema| app.directory.by_tag(cinema.home_tag()));
        homes.min_by_key(|home| home.name != nearest.name).unwrap_or(nearest).name.clone()
    }
}
