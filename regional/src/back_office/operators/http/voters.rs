//! The registry's voters: a lost disk replaced, a voter added or removed.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::Problem;
use common::http::{Json, Path};
use common::proto::registry::StatusReply;
use http::StatusCode;
use raft::client::RegistryError;
use serde_json::json;

use super::cluster::{RegistryView, registry_view};
use super::{operator_name, refused};
use crate::runtime::app::App;
use crate::runtime::audit::RegistryCommandRecord;
use crate::runtime::commands::CallerContext;

/// Let a voter vote with the disk that it has now
///
/// For a voter that lost its disk, and for a new one. Its disk first receives the registry's log; until then its state is
/// `joining`. A voter with a new disk gets its vote back without this call after ten minutes.
#[utoipa::path(
    put, path = "/v1/voters/{id}", tag = "operators", operation_id = "admit_voter",
    params(("id" = u64, Path, description = "The voter's id in the configuration of the voters")),
    responses(
        (status = 202, description = "The voter votes, or receives the log", body = RegistryView),
        (status = 409, description = "`unknown-voter`; `voter-unreachable`; `voter-has-data`: its disk is not empty; \
                                      `change-under-way`: another voter is being changed"),
    )
)]
pub async fn admit(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<u64>,
) -> Result<Response, Problem> {
    tracing::warn!(voter = id, by = operator_name(&caller), "operator admits a voter");
    let order = RegistryCommandRecord::begin(&app, caller.line(app.region(), "voter.admit", id)).await?;
    let changed = app.registry.admit_voter(id).await;
    respond(&app, order, changed).await
}

/// Remove a voter
///
/// For one whose region leaves the platform. Its disk must be emptied before the voter can be admitted again.
#[utoipa::path(
    delete, path = "/v1/voters/{id}", tag = "operators", operation_id = "remove_voter",
    params(("id" = u64, Path, description = "The voter's id in the configuration of the voters")),
    responses(
        (status = 202, description = "It has no vote any more", body = RegistryView),
        (status = 409, description = "`too-few-voters`: the others could not survive a loss; `voter-leads`; \
                                      `change-under-way`: another voter is being changed"),
    )
)]
pub async fn remove(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<u64>,
) -> Result<Response, Problem> {
    tracing::warn!(voter = id, by = operator_name(&caller), "operator removes a voter");
    let order = RegistryCommandRecord::begin(&app, caller.line(app.region(), "voter.remove", id)).await?;
    let changed = app.registry.remove_voter(id).await;
    respond(&app, order, changed).await
}

async fn respond(
    app: &App,
    order: RegistryCommandRecord,
    changed: Result<StatusReply, RegistryError>,
) -> Result<Response, Problem> {
    let votes = |status: &StatusReply| {
        let voters = status.members.iter().filter(|member| member.state == "voter");
        json!({ "voters": voters.map(|member| member.voter).collect::<Vec<_>>() })
    };
    order.record_outcome(app, &changed, votes).await;
    let status = changed.map_err(refused)?;
    Ok((StatusCode::ACCEPTED, Json(registry_view(&status))).into_response())
}
