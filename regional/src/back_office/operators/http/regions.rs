//! Regions that join and leave a running platform.

use std::time::Duration;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Path};
use common::{Problem, RegionName};
use http::{StatusCode, Uri};
use raft::client::{RegionAddress, RegionRecord};
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};
use utoipa::ToSchema;

use super::{RegionView, begin, known, operator_name, refused};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

/// The addresses of a region.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "display_name": "South America", "gateway_url": "https://sa.marquee.example",
    "regional_url": "http://regional.sa.marquee.example:8080", "latitude": 4.7, "longitude": -74.1
})))]
pub struct NewRegion {
    #[schema(min_length = 1, max_length = 100)]
    display_name: String,
    /// Where clients reach the region's gateway: scheme, host and port.
    #[schema(max_length = 300)]
    gateway_url: String,
    /// Where gateways reach the region's service: scheme, host and port.
    #[schema(max_length = 300)]
    regional_url: String,
    /// Degrees north. Without a location, the region is never chosen by a caller's address.
    latitude: Option<f64>,
    /// Degrees east.
    longitude: Option<f64>,
}

impl NewRegion {
    fn checked(self, name: RegionName) -> Result<RegionAddress, Problem> {
        let Self { display_name, gateway_url, regional_url, latitude, longitude } = self;
        let display_name = display_name.trim().to_owned();
        if !(1..=100).contains(&display_name.chars().count()) || display_name.contains(char::is_control) {
            return Err(Problem::invalid("display_name", "must be one line of 1 to 100 characters"));
        }
        for (field, url) in [("gateway_url", &gateway_url), ("regional_url", &regional_url)] {
            if host_and_port(url).is_none() {
                return Err(Problem::invalid(field, "must be a URL such as https://host:port"));
            }
        }
        // Gateways could not route to any other URL.
        if !regional_url.starts_with("http://") {
            return Err(Problem::invalid("regional_url", "must start with http://, also with TLS"));
        }
        match (latitude, longitude) {
            (None, None) => {}
            (Some(north), Some(east)) if north.abs() <= 90.0 && east.abs() <= 180.0 => {}
            _ => return Err(Problem::invalid("latitude", "must be degrees, together with `longitude`")),
        }
        Ok(RegionAddress { name, display_name, gateway_url, regional_url, latitude, longitude })
    }
}

/// `None` unless the URL is an origin of plain characters: gateways copy it into the content security policy of pages.
fn host_and_port(url: &str) -> Option<String> {
    let is_plain = url.len() <= 300 && url.chars().all(|c| c.is_ascii_alphanumeric() || ":/.-[]".contains(c));
    let uri = url.parse::<Uri>().ok().filter(|uri| is_plain && uri.path() == "/")?;
    let default_port = match uri.scheme_str()? {
        "http" => 80,
        "https" => 443,
        _ => return None,
    };
    Some(format!("{}:{}", uri.host()?, uri.port_u16().unwrap_or(default_port)))
}

/// Add a region
///
/// The region's services must run. All gateways then list the region and route to it, and it becomes a replica of every
/// show; `shows_replicated` in `GET /v1/cluster` shows the progress. For a region of the platform, the call replaces its
/// addresses and cancels a removal that is not complete.
#[utoipa::path(
    post, path = "/v1/regions/{name}/add", tag = "operators", operation_id = "add_region",
    params(("name" = String, Path)), request_body = NewRegion,
    responses(
        (status = 202, description = "The region is part of the platform", body = RegionView),
        (status = 409, description = "`region-unreachable`; `region-removed`; `upgrade-not-finished`"),
    )
)]
pub async fn add(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
    Json(body): Json<NewRegion>,
) -> Result<Response, Problem> {
    let address = body.checked(name.parse().map_err(|_| Problem::not_found("region"))?)?;
    if app.view.is_removed(&address.name) {
        return Err(Problem::conflict(
            "region-removed",
            "a removed region had this name; choose another one",
        ));
    }
    let region = reach(&app, &address).await.map_err(|why| Problem::conflict("region-unreachable", why))?;
    tracing::warn!(region = %region.name, by = operator_name(&caller), "operator adds a region");
    let order = begin(&app, &caller, "region.add", &region.name).await?;
    let added = app.registry.add_region(address.clone()).await;
    order.record_outcome(&app, &added, |_| json!(address)).await;
    added.map_err(refused)?;
    Ok((StatusCode::ACCEPTED, Json(RegionView::of(&app, &region))).into_response())
}

/// Connects to the region's port for gateways and to its port for replication. Returns its record.
async fn reach(app: &App, address: &RegionAddress) -> Result<RegionRecord, String> {
    let name = &address.name;
    let region = app.view.regions().into_iter().find(|region| region.name == *name);
    let region =
        region.ok_or_else(|| format!("no process of `{name}` has reached the registry; start one first"))?;
    let target = host_and_port(&address.regional_url).unwrap_or_default();
    if !matches!(timeout(CONNECT_TIMEOUT, TcpStream::connect(target.as_str())).await, Ok(Ok(_))) {
        return Err(format!("{target} accepts no connection; check `regional_url` and the network"));
    }
    let connected = async {
        while name != app.region() && !app.engine.leaders.is_reachable(name) {
            app.engine.leaders.connect(name);
            sleep(Duration::from_millis(50)).await;
        }
    };
    match timeout(CONNECT_TIMEOUT, connected).await {
        Ok(()) => Ok(region),
        Err(_) => {
            Err(format!("`{name}` accepts no replication; check `replication.advertise` and its certificate"))
        }
    }
}

/// The operator's consent to the loss of cinemas.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveRegion {
    /// Required if the region is the home of shows: their cinemas and halls leave the platform with it.
    #[serde(default)]
    abandon_cinemas: bool,
}

/// The progress of a region's removal.
#[derive(Debug, Serialize, ToSchema)]
pub struct RegionRemoval {
    /// Whether the removal is complete, so that the region can be switched off.
    removed: bool,
    /// The number of shows that the region still replicates.
    shows_replicated: usize,
}

/// Remove a region
///
/// The region must be draining or down. It leaves the replicas of one show after the other; repeat the call until
/// `removed` is true. Other regions continue to sell its shows, and their tickets remain valid. Its cinemas and halls are
/// no longer available, and its name cannot be used again.
#[utoipa::path(
    post, path = "/v1/regions/{name}/remove", tag = "operators", operation_id = "remove_region",
    params(("name" = String, Path)), request_body = RemoveRegion,
    responses(
        (status = 202, description = "The region is leaving, or is removed", body = RegionRemoval),
        (status = 409, description = "`region-has-cinemas`; `region-not-drained`; `too-few-regions`; `upgrade-not-finished`"),
    )
)]
pub async fn remove(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
    Json(body): Json<RemoveRegion>,
) -> Result<Response, Problem> {
    let name = known(&app, &name)?;
    let counts = app.view.counts().get(&name).copied().unwrap_or_default();
    if counts.owned + counts.elsewhere > 0 && !body.abandon_cinemas {
        let detail = "its cinemas and halls leave the platform with it; create them in another region, and confirm with `abandon_cinemas`";
        return Err(Problem::conflict("region-has-cinemas", detail));
    }
    let shows_replicated = app.view.replica_counts(&name).replicated;
    let mut removal = RegionRemoval { removed: false, shows_replicated };
    // Only the first and the last call change something, and belong in the audit log.
    if shows_replicated == 0 || !app.view.platform().leaving.contains(&name) {
        tracing::warn!(region = %name, by = operator_name(&caller), "operator removes a region");
        let order = begin(&app, &caller, "region.remove", &name).await?;
        let removed = app.registry.remove_region(&name).await;
        order.record_outcome(&app, &removed, |removed| json!({ "removed": removed })).await;
        removal.removed = removed.map_err(refused)?;
    }
    Ok((StatusCode::ACCEPTED, Json(removal)).into_response())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_regional_url_that_gateways_reject_is_invalid() {
        for (url, is_valid) in [("http://sa.example", true), ("https://sa.example", false)] {
            let body = json!({"display_name": "South", "gateway_url": url, "regional_url": url});
            let region: NewRegion = serde_json::from_value(body).unwrap();
            assert_eq!(region.checked("sa".parse().unwrap()).is_ok(), is_valid, "{url}");
        }
    }

    #[test]
    fn only_origins_are_addresses() {
        assert_eq!(host_and_port("https://sa.example").as_deref(), Some("sa.example:443"));
        assert_eq!(host_and_port("http://[::1]:8080/").as_deref(), Some("[::1]:8080"));
        for url in ["", "sa.example", "ftp://sa.example", "https://sa.example/v1", "https://a;script-src"] {
            assert_eq!(host_and_port(url), None, "{url}");
        }
    }
}
