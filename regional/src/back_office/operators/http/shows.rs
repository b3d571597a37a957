//! The ownership of shows, and planned moves.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Path};
use common::{JournalId, Problem, RegionName};
use engine::headers::SHOW_EPOCH;
use engine::journal::Led;
use http::{HeaderValue, StatusCode, header};
use jiff::Timestamp;
use raft::client::RegistryError;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::{RegionState, operator_name, refused};
use crate::runtime::app::App;
use crate::runtime::audit::RegistryCommandRecord;
use crate::runtime::commands::CallerContext;
use crate::runtime::outage::db_failed;

/// The maximum number of leader changes in a response. The newest are listed first.
const HISTORY: i64 = 50;

/// The region that owns a show.
#[derive(Debug, Serialize, ToSchema)]
pub struct Ownership {
    #[schema(value_type = String)]
    show_id: JournalId,
    #[schema(value_type = String, example = "eu")]
    home: RegionName,
    #[schema(value_type = String, example = "us")]
    owner: RegionName,
    /// Increases with every change of the owner or of the replicas.
    epoch: u64,
    state: OwnershipState,
    /// The regions that replicate the show.
    replicas: Vec<Replica>,
    /// The previous replica set, while a change is not settled.
    #[schema(value_type = Vec<String>)]
    prior: Vec<RegionName>,
    /// The leaders of the show's journal, the latest first.
    history: Vec<Reign>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum OwnershipState {
    /// The owner leads the show.
    Led,
    /// A change of the replicas is in progress.
    Changing,
    /// A planned move is in progress.
    Moving,
}

#[derive(Debug, Serialize, ToSchema)]
struct Replica {
    #[schema(value_type = String)]
    region: RegionName,
    /// `null` if the registry does not know the region.
    state: Option<RegionState>,
    /// The number of the last entry known to be committed. `null` if this region does not know it.
    position: Option<u64>,
}

#[derive(Debug, Serialize, ToSchema)]
struct Reign {
    epoch: u64,
    /// The session of the process.
    session: u64,
    /// `null` if the process has ended.
    #[schema(value_type = Option<String>)]
    region: Option<RegionName>,
    /// The number of the first entry of this leadership.
    seq: u64,
    #[schema(value_type = String, format = DateTime)]
    since: Timestamp,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"to": "eu"})))]
pub struct NewMove {
    /// A region that replicates the show and is up.
    #[schema(example = "us")]
    to: String,
    /// Move the show only if it still has this epoch.
    if_epoch: Option<u64>,
}

/// A planned move that has begun. Requests for the show wait until the new owner leads it.
#[derive(Debug, Serialize, ToSchema)]
pub struct Move {
    #[schema(value_type = String)]
    show_id: JournalId,
    #[schema(value_type = String)]
    from: RegionName,
    #[schema(value_type = String)]
    to: RegionName,
    /// The move has ended when `ownership` has this epoch or a later one, and `led` is true.
    epoch: u64,
    #[schema(example = "/v1/shows/shw_…/ownership")]
    ownership: String,
}

/// Read the owner of a show
///
/// The owner handles the request, and becomes the leader of the show if there is none.
#[utoipa::path(
    get, path = "/v1/shows/{id}/ownership", tag = "operators", operation_id = "get_ownership",
    params(("id" = JournalId, Path)),
    responses((status = 200, description = "The present state in the registry", body = Ownership))
)]
pub async fn ownership(State(app): State<App>, Path(id): Path<JournalId>) -> Result<Response, Problem> {
    let led = app.engine.leaders.position(id).await?;
    let record = app.registry.get_journal(id).await.map_err(refused)?;
    let record = record.ok_or_else(|| Problem::not_found("show"))?;
    let (regions, sessions) = (app.view.regions(), app.view.sessions());
    let replica = |name: &RegionName| Replica {
        state: regions.iter().find(|region| region.name == *name).map(|region| region.state.into()),
        position: (name == app.region()).then_some(led.seq),
        region: name.clone(),
    };
    let leadership = |Led { ballot, seq, at }: Led| Reign {
        epoch: ballot.epoch,
        session: ballot.session,
        region: sessions.iter().find(|s| s.no == ballot.session).map(|s| s.region.clone()),
        seq,
        since: at,
    };
    let leaderships = app.engine.store.leaderships(id, HISTORY).await.map_err(db_failed)?;
    let state = match () {
        () if led.ballot.epoch != record.epoch => OwnershipState::Moving,
        () if !record.prior.is_empty() => OwnershipState::Changing,
        () => OwnershipState::Led,
    };
    let ownership = Ownership {
        show_id: id,
        home: record.home,
        owner: record.owner,
        epoch: record.epoch,
        state,
        replicas: record.replicas.iter().map(replica).collect(),
        prior: record.prior,
        history: leaderships.into_iter().map(leadership).collect(),
    };
    Ok(with_epoch(Json(ownership).into_response(), record.epoch))
}

/// Move a show to another region
///
/// No reservation is lost and no request fails: requests that arrive during the move wait for the new owner.
/// The show stays there until it is moved again, or until its region drains or is lost. A repeated call
/// returns the same move.
#[utoipa::path(
    post, path = "/v1/shows/{id}/moves", tag = "operators", operation_id = "move_show",
    params(("id" = JournalId, Path)), request_body = NewMove,
    responses(
        (status = 202, description = "The move has begun; read `Location` to see when it has ended", body = Move),
        (status = 409, description = "`unknown-region`, `region-not-up`, `not-a-replica`; `epoch-passed`, \
                                      `move-under-way`: somebody else moves it"),
    )
)]
pub async fn start_move(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<JournalId>,
    Json(NewMove { to, if_epoch }): Json<NewMove>,
) -> Result<Response, Problem> {
    if let Some(epoch) = if_epoch {
        super::require_int64("if_epoch", epoch)?;
    }
    // This process leads the show, so every earlier move has finished.
    let led_epoch = app.engine.leaders.position(id).await?.ballot.epoch;
    let Some(to) = app.regions().iter().find(|region| region.as_str() == to).cloned() else {
        return Err(Problem::conflict("unknown-region", "there is no region of that name; see /v1/regions"));
    };
    let expected_epoch = if_epoch.unwrap_or(led_epoch);
    tracing::warn!(show = %id, %to, epoch = expected_epoch, by = operator_name(&caller), "operator moves a show");
    let line = caller.line(app.region(), "show.move", id);
    let order =
        RegistryCommandRecord::begin(&app, line.before(json!({ "owner": app.region(), "epoch": led_epoch })))
            .await?;
    let moved = app.registry.move_journal(id, &to, expected_epoch).await;
    order
        .record_outcome(&app, &moved, |record| json!({ "owner": record.owner, "epoch": record.epoch }))
        .await;
    let record = moved.map_err(|error| match error {
        RegistryError::Refused(why) if why.code == "epoch-passed" && if_epoch.is_none() => {
            Problem::conflict("move-under-way", "another move of this show is under way")
        }
        other => refused(other),
    })?;
    app.view.note(record.clone());
    let ownership = format!("/v1/shows/{id}/ownership");
    let epoch = record.epoch;
    let moved = Move {
        show_id: id,
        from: app.region().clone(),
        to: record.owner,
        epoch,
        ownership: ownership.clone(),
    };
    let mut response = (StatusCode::ACCEPTED, Json(moved)).into_response();
    if let Ok(location) = HeaderValue::try_from(ownership) {
        response.headers_mut().insert(header::LOCATION, location);
    }
    Ok(with_epoch(response, epoch))
}

fn with_epoch(mut response: Response, epoch: u64) -> Response {
    response.headers_mut().insert(SHOW_EPOCH, epoch.into());
    response
}
