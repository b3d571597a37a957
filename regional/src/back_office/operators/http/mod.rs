//! The handlers that change the state of a region, and what all of the operators' handlers share.

pub mod cluster;
pub mod platform;
pub mod regions;
pub mod shows;
pub mod voters;

use std::time::Duration;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Path};
use common::{Problem, RegionName};
use http::StatusCode;
use raft::client::{RegionRecord, RegistryError};
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::time::timeout;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::audit::{Line, RegistryCommandRecord};
use crate::runtime::commands::CallerContext;

/// The maximum number of shows at risk in a response.
const MAX_SHOWS_AT_RISK: usize = 100;
/// How long to wait for the registry's updates after it has responded.
const UPDATE_TIMEOUT: Duration = Duration::from_secs(2);

/// The state of a region in the registry.
#[derive(Debug, Serialize, ToSchema)]
pub struct RegionView {
    #[schema(value_type = String, example = "eu")]
    name: RegionName,
    state: RegionState,
    /// The incarnation of the region's Postgres. Increases when the database has lost data, whether this was
    /// detected or declared.
    incarnation: u64,
    /// Whether the region was given up while it was down. No show is replicated there until it is up again.
    given_up: bool,
    /// The number of shows that the region owns, according to the last message that this region received.
    shows: usize,
    /// The number of shows that have their home here and another owner. While the region is up, they return
    /// at a limited rate.
    shows_elsewhere: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RegionState {
    Up,
    /// Its shows move to others, and no new ones to it.
    Draining,
    /// None of its processes reported a write to its Postgres, so its shows moved to other regions.
    Down,
}

impl From<raft::client::RegionState> for RegionState {
    fn from(state: raft::client::RegionState) -> Self {
        match state {
            raft::client::RegionState::Up => Self::Up,
            raft::client::RegionState::Draining => Self::Draining,
            raft::client::RegionState::Down => Self::Down,
        }
    }
}

impl RegionView {
    fn of(app: &App, region: &RegionRecord) -> Self {
        let counts = app.view.counts().get(&region.name).copied().unwrap_or_default();
        Self {
            name: region.name.clone(),
            state: region.state.into(),
            incarnation: region.incarnation,
            given_up: region.given_up,
            shows: counts.owned,
            shows_elsewhere: counts.elsewhere,
        }
    }
}

/// Move every show away from a region
///
/// The shows move to their other regions at a limited rate, without a failed request. No show moves to a
/// draining region. It remains draining until `undrain`, even if it goes down in the meantime. `GET
/// /v1/cluster` returns the number of shows that are left.
#[utoipa::path(
    post, path = "/v1/regions/{name}/drain", tag = "operators", operation_id = "drain_region",
    params(("name" = String, Path)),
    responses(
        (status = 202, description = "The region is draining", body = RegionView),
        (status = 409, description = "`last-region`: no other region is up; `region-not-up`: the region is down; \
                                      `another-region-drains`"),
    )
)]
pub async fn drain(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
) -> Result<Response, Problem> {
    let name = known(&app, &name)?;
    tracing::warn!(region = %name, by = operator_name(&caller), "operator drains a region");
    let order = begin(&app, &caller, "region.drain", &name).await?;
    respond(&app, order, app.registry.drain(&name).await).await
}

/// End the draining of a region
///
/// Shows with their home in this region return gradually, except those that an operator moved.
#[utoipa::path(
    post, path = "/v1/regions/{name}/undrain", tag = "operators", operation_id = "undrain_region",
    params(("name" = String, Path)),
    responses(
        (status = 202, description = "The region accepts shows again", body = RegionView),
        (status = 409, description = "`region-not-up`: the region is down; `region-removed`"),
    )
)]
pub async fn undrain(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
) -> Result<Response, Problem> {
    let name = known(&app, &name)?;
    tracing::warn!(region = %name, by = operator_name(&caller), "operator undrains a region");
    let order = begin(&app, &caller, "region.undrain", &name).await?;
    respond(&app, order, app.registry.undrain(&name).await).await
}

/// Declare that a region's Postgres was restored from a backup
///
/// A restored database may lack entries and promises. The processes of the region open new sessions, every
/// show that the region replicates gets a new epoch, and the region replicates a show again only after the
/// other regions have sent what it lacks.
#[utoipa::path(
    post, path = "/v1/regions/{name}/restored", tag = "operators", operation_id = "declare_region_restored",
    params(("name" = String, Path)),
    responses((status = 202, description = "The region's journals are in recovery", body = RegionView))
)]
pub async fn restored(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
) -> Result<Response, Problem> {
    let name = known(&app, &name)?;
    let record = app.view.regions().into_iter().find(|region| region.name == name);
    let incarnation = record.ok_or_else(|| Problem::not_found("region"))?.incarnation;
    tracing::warn!(region = %name, by = operator_name(&caller), incarnation, "operator declares a store restored");
    let order = begin(&app, &caller, "region.restored", &name).await?;
    respond(&app, order, app.registry.report_lost_store(&name, incarnation).await).await
}

/// The operator's consent to the loss of changes.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GiveUp {
    /// The number of shows that may lose acknowledged changes. Send at least the number in the error
    /// `shows-at-risk`, which a request without this field returns.
    #[serde(default)]
    at_risk: u64,
}

/// The result of giving up a region.
#[derive(Debug, Serialize, ToSchema)]
struct GivenUp {
    #[serde(flatten)]
    region: RegionView,
    /// The number of shows that may have lost acknowledged changes.
    at_risk: u64,
}

/// Give up a region that is down
///
/// Use this if a lost region prevents sales because too few replicas of a show are left. The registry removes
/// the region from the replicas of every show, so that the remaining regions form a majority. Changes that
/// only lost regions had stored are lost, even if such a region returns: its journals are then replaced by
/// those of the others. After its return, it replicates again, one show after the other. Make sure that the
/// region is switched off: whatever it sells in the meantime is void.
#[utoipa::path(
    post, path = "/v1/regions/{name}/give-up", tag = "operators", operation_id = "give_up_region",
    params(("name" = String, Path)), request_body = GiveUp,
    responses(
        (status = 202, description = "The region was removed from all replica sets", body = GivenUp),
        (status = 409, description = "`region-not-down`; `shows-at-risk`: of `at_risk` shows, the first of which are \
                                      in `shows`, something acknowledged may be lost, and the request did not say so"),
    )
)]
pub async fn give_up(
    State(app): State<App>,
    caller: CallerContext,
    Path(name): Path<String>,
    Json(body): Json<GiveUp>,
) -> Result<Response, Problem> {
    let name = known(&app, &name)?;
    require_int64("at_risk", body.at_risk)?;
    tracing::warn!(region = %name, by = operator_name(&caller), at_risk = body.at_risk, "operator gives up a region");
    let order = begin(&app, &caller, "region.give_up", &name).await?;
    let given_up = app.registry.give_up(&name, body.at_risk).await;
    let outcome = |(region, at_risk): &(RegionRecord, u64)| json!({ "state": RegionState::from(region.state), "incarnation": region.incarnation, "at_risk": at_risk });
    order.record_outcome(&app, &given_up, outcome).await;
    let (region, at_risk) = match given_up {
        Err(RegistryError::Refused(refused)) if refused.code == "shows-at-risk" => {
            return Err(at_risk(&app, &name, body.at_risk, refused.reason).await);
        }
        given_up => given_up.map_err(refused)?,
    };
    let given_up = GivenUp { region: RegionView::of(&app, &region), at_risk };
    Ok((StatusCode::ACCEPTED, Json(given_up)).into_response())
}

/// The 409 `shows-at-risk`: more shows are at risk than the operator accepted. It lists them, once this process has
/// received the registry's update.
async fn at_risk(app: &App, name: &RegionName, accepted: u64, why: String) -> Problem {
    let mut changes = app.view.changes();
    let known = async {
        loop {
            changes.mark_unchanged();
            let known = app.view.at_risk_without(name, MAX_SHOWS_AT_RISK);
            if known.1 > accepted || changes.changed().await.is_err() {
                return known;
            }
        }
    };
    let problem = Problem::conflict("shows-at-risk", why);
    match timeout(UPDATE_TIMEOUT, known).await {
        Ok((shows, at_risk)) => problem.with("at_risk", at_risk).with("shows", shows),
        Err(_) => problem,
    }
}

/// Checks that the platform has this region; 404 otherwise.
fn known(app: &App, name: &str) -> Result<RegionName, Problem> {
    let found = app.regions().iter().find(|region| region.as_str() == name).cloned();
    found.ok_or_else(|| Problem::not_found("region"))
}

/// The fields of a region that the audit log records.
fn audited(region: &RegionRecord) -> serde_json::Value {
    json!({ "state": RegionState::from(region.state), "incarnation": region.incarnation })
}

/// 409 with the registry's own code, or 503 if the registry did not respond.
pub fn refused(error: RegistryError) -> Problem {
    match error {
        RegistryError::Unavailable(why) => {
            tracing::warn!(why, "the registry did not respond to an operator's command");
            let detail =
                "the registry does not answer; whether this was done is not known, and it may be repeated";
            Problem::unavailable("registry-unavailable", detail, 2)
        }
        RegistryError::Refused(refused) => {
            let code = match refused.code.as_str() {
                "unknown-region" => "unknown-region",
                "unknown-show" => return Problem::not_found("show"),
                "region-not-up" => "region-not-up",
                "region-not-down" => "region-not-down",
                "not-a-replica" => "not-a-replica",
                "last-region" => "last-region",
                "epoch-passed" => "epoch-passed",
                "change-under-way" => "change-under-way",
                "unknown-voter" => "unknown-voter",
                "voter-unreachable" => "voter-unreachable",
                "voter-has-data" => "voter-has-data",
                "voter-leads" => "voter-leads",
                "too-few-voters" => "too-few-voters",
                "another-region-drains" => "another-region-drains",
                "outdated-process" => "outdated-process",
                "region-not-drained" => "region-not-drained",
                "region-removed" => "region-removed",
                "region-unreachable" => "region-unreachable",
                "too-few-regions" => "too-few-regions",
                "upgrade-not-finished" => "upgrade-not-finished",
                _ => "refused",
            };
            Problem::conflict(code, refused.reason)
        }
    }
}

/// The API document declares integers as 64-bit signed ones.
fn require_int64(field: &str, value: u64) -> Result<(), Problem> {
    let checked = i64::try_from(value).map(|_| ());
    checked.map_err(|_| Problem::invalid(field, "must be less than 2^63"))
}

async fn respond(
    app: &App,
    order: RegistryCommandRecord,
    changed: Result<RegionRecord, RegistryError>,
) -> Result<Response, Problem> {
    order.record_outcome(app, &changed, audited).await;
    Ok((StatusCode::ACCEPTED, Json(RegionView::of(app, &changed.map_err(refused)?))).into_response())
}

fn operator_name(caller: &CallerContext) -> String {
    caller.by.map_or_else(|| "nobody".to_owned(), |user| user.to_string())
}

/// Records a command about a region, with its present state.
async fn begin(
    app: &App,
    caller: &CallerContext,
    action: &'static str,
    name: &RegionName,
) -> Result<RegistryCommandRecord, Problem> {
    let before = app.view.regions().iter().find(|region| region.name == *name).map(audited);
    RegistryCommandRecord::begin(app, Line { before, ..caller.line(app.region(), action, name) }).await
}
