//! Chooses the region that answers for the cinemas of a home region that is away. Every region has their read models.
//!
//! Invariant: the home is asked first, unless the registry lists it as down. A probe that fails on a busy machine must not
//! cost a client the answer that contains its own last change.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use common::http::STANDS_IN_FOR;
use common::{CinemaId, RegionName};
use http::{HeaderMap, HeaderValue, Response};
use tokio::time::Instant;

use crate::app::Gateway;
use crate::directory::Region;
use crate::upstream::{CallError, OutgoingRequest, ResponseBody, Upstream};

/// The platform version from which cinemas are replicated.
pub const VERSION: u32 = 3;
/// A read waits this long for a region that does not answer its probes either.
const PATIENCE: Duration = Duration::from_millis(700);
const CHECK_EVERY: Duration = Duration::from_millis(100);

pub fn is_possible(app: &Gateway) -> bool {
    app.ownership.version() >= VERSION
}

/// Marks the response to a read that a stand-in has answered.
pub fn mark_stale(headers: &mut HeaderMap) {
    headers.insert("x-may-be-stale", HeaderValue::from_static("true"));
}

/// The home region of what one request concerns, and the regions that have failed this request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Home {
    pub name: RegionName,
    /// Ids of halls and shifts do not contain their cinema.
    cinema: Option<CinemaId>,
    failed: Vec<RegionName>,
}

impl Home {
    pub fn new(name: RegionName, cinema: Option<CinemaId>) -> Self {
        Self { name, cinema, failed: Vec::new() }
    }

    /// The region to ask now. Without a stand-in it is the home, whose error the caller then gets.
    pub fn serving<'a>(&self, app: &'a Gateway) -> &'a Region {
        let home = app.directory.by_name(self.name.as_str()).unwrap_or(app.directory.own_region());
        if !home.is_down() && !self.failed.contains(&self.name) {
            return home;
        }
        self.stand_in(app, &self.name).unwrap_or(home)
    }

    /// Records that `region` has failed the request. Returns whether a stand-in is left.
    pub fn pass_over(&mut self, app: &Gateway, region: &RegionName) -> bool {
        self.failed.push(region.clone());
        self.stand_in(app, region).is_some()
    }

    /// The value of `X-Stands-In-For` in a request to `region`.
    pub fn header_for(&self, region: &RegionName) -> Option<HeaderValue> {
        (*region != self.name).then(|| HeaderValue::from_str(self.name.as_str()).ok()).flatten()
    }

    /// Calls the home or its stand-in. A read is abandoned when that region is lost.
    pub async fn call(
        &self,
        app: &Gateway,
        upstream: &Arc<Upstream>,
        request: &OutgoingRequest,
        body: Body,
        deadline: Instant,
    ) -> Result<Response<ResponseBody>, CallError> {
        let region = upstream.region.as_ref().unwrap_or(&self.name);
        let for_stand_in =
            self.header_for(region).map(|name| request.clone().with_header(STANDS_IN_FOR, name));
        let request = for_stand_in.as_ref().unwrap_or(request);
        let mut response = tokio::select! {
            biased;
            response = app.client.send(upstream, request, body, deadline) => response?,
            () = self.lost(app, region), if request.is_safe() => {
                return Err(CallError::ConnectionBroken("abandoned, because the region is lost".into()));
            }
        };
        if for_stand_in.is_some() && request.is_safe() {
            mark_stale(response.headers_mut());
        }
        Ok(response)
    }

    /// Returns once a read should not wait for `asked` any longer, because it is lost and another region can answer.
    async fn lost(&self, app: &Gateway, asked: &RegionName) {
        tokio::time::sleep(PATIENCE).await;
        let is_lost = || app.directory.by_name(asked.as_str()).is_none_or(Region::is_lost);
        while !(is_lost() && self.stand_in(app, asked).is_some()) {
            tokio::time::sleep(CHECK_EVERY).await;
        }
    }

    /// The gateway's own region, else the first in the operator's order; those that lack copies come last. The order is
    /// fixed, so that a client reads from the region in which its last write has waited for the read models.
    fn stand_in<'a>(&self, app: &'a Gateway, except: &RegionName) -> Option<&'a Region> {
        if !is_possible(app) {
            return None;
        }
        // A cinema without a journal has no replicas: they would call it unknown.
        let replicas = self.cinema.map(|cinema| app.ownership.replicas(cinema.records().into()));
        let regions = [app.directory.own_region()].into_iter().chain(app.directory.regions());
        let able = regions.filter(|region| {
            let name = &region.name;
            ![&self.name, except].contains(&name)
                && !self.failed.contains(name)
                && !region.is_lost()
                && replicas.as_ref().is_none_or(|replicas| replicas.contains(name))
        });
        able.min_by_key(|region| region.lacks_copies())
    }
}
