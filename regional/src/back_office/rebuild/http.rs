//! The progress of an upgrade. Each region counts in its own database, and the called one asks the others.

use axum::extract::State;
use common::RegionName;
use common::http::Json;
use common::version::NEWEST;
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tonic::Status;
use utoipa::ToSchema;

use crate::legacy::records::adoption;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Route};

pub const ROUTE: Route = Route {
    name: "rebuild.progress",
    answer: |app, _| {
        Box::pin(async move {
            forward::encode(&here(app).await.map_err(|error| Status::unavailable(error.to_string()))?)
        })
    },
};

#[derive(Serialize, ToSchema)]
pub struct UpgradeProgress {
    /// The version in force.
    platform_version: u32,
    /// The version that finishing the upgrade sets.
    newest_version: u32,
    /// Every region has the newest version, has rebuilt its read models, and has replicated its cinemas.
    complete: bool,
    /// Without regions that were given up or removed.
    regions: Vec<RegionProgress>,
}

#[derive(Serialize, ToSchema)]
struct RegionProgress {
    name: String,
    /// The number of shows whose read models remain to be rebuilt. `null` if the region does not respond, or runs an
    /// older release.
    shows_outdated: Option<u64>,
    /// The number of its cinemas that no other region has yet; its posters count as one. `null` like `shows_outdated`.
    cinemas_unreplicated: Option<u64>,
}

/// What a region answers. Processes of two releases exchange it.
#[derive(Serialize, Deserialize)]
struct Report {
    platform_version: u32,
    shows_outdated: u64,
    cinemas_unreplicated: u64,
}

/// Read the progress of an upgrade
///
/// A region rebuilds its read models as soon as it runs the new release, while it sells.
#[utoipa::path(
    get, path = "/v1/cluster/upgrade", tag = "operators", operation_id = "get_upgrade",
    responses((status = 200, description = "What remains to be done in each region", body = UpgradeProgress))
)]
pub async fn upgrade(State(app): State<App>) -> Json<UpgradeProgress> {
    let mut regions = app.view.regions();
    regions.retain(|region| !region.given_up && !app.view.is_removed(&region.name));
    let asked: Vec<_> = regions.iter().map(|region| report(&app, &region.name)).collect();
    let reports = join_all(asked).await;
    let is_done = |report: &Report| {
        report.platform_version >= NEWEST && report.shows_outdated == 0 && report.cinemas_unreplicated == 0
    };
    let complete = !reports.is_empty() && reports.iter().all(|report| report.as_ref().is_some_and(is_done));
    let regions = regions.iter().zip(reports).map(|(region, report)| RegionProgress {
        name: region.name.to_string(),
        shows_outdated: report.as_ref().map(|report| report.shows_outdated),
        cinemas_unreplicated: report.map(|report| report.cinemas_unreplicated),
    });
    Json(UpgradeProgress {
        platform_version: app.view.version(),
        newest_version: NEWEST,
        complete,
        regions: regions.collect(),
    })
}

async fn here(app: &App) -> anyhow::Result<Report> {
    Ok(Report {
        platform_version: app.view.version(),
        shows_outdated: super::count_outdated(app).await?,
        cinemas_unreplicated: adoption::count_unadopted(app).await?,
    })
}

async fn report(app: &App, region: &RegionName) -> Option<Report> {
    if region == app.region() {
        return here(app).await.ok();
    }
    forward::ask(app, region, &json!({ "name": ROUTE.name })).await
}
