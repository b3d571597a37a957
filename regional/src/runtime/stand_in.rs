//! While a region is away, gateways ask another one for its lists of cinemas, shows and films.

use axum::extract::FromRequestParts;
use common::http::STANDS_IN_FOR;
use common::{Problem, RegionName};
use engine::headers::AS_OF;
use http::request::Parts;
use http::{HeaderMap, HeaderValue};

use crate::runtime::app::App;

/// The region whose data a request lists: the one that this region stands in for, else this one.
pub struct ServedRegion(pub RegionName);

impl ServedRegion {
    /// In another region's place, adds `X-As-Of`: the read models have all that this region had received at that time.
    pub fn state_age(&self, app: &App, headers: &mut HeaderMap) {
        if self.0 == *app.region() {
            return;
        }
        let as_of = common::clock::now().checked_sub(app.projection_queue.lag()).ok();
        headers.extend(as_of.and_then(|at| Some((AS_OF, HeaderValue::try_from(at.to_string()).ok()?))));
    }
}

impl FromRequestParts<App> for ServedRegion {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let Some(name) = parts.headers.get(STANDS_IN_FOR) else { return Ok(Self(app.region().clone())) };
        let region = app.present_regions().into_iter().find(|region| name == region.as_str());
        region.map(Self).ok_or_else(|| Problem::not_found("region"))
    }
}
