//! The API for publishing a programme.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, OptionalIdempotencyKey, Path, Query};
use common::{CinemaId, Problem};
use serde::Deserialize;

use super::model::{Outcome, Publication};
use super::publish::{dry_run, publish};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

#[derive(Clone, Copy, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct Mode {
    /// Only list the conflicts.
    dry_run: Option<bool>,
}

/// Publish a programme
///
/// Creates, changes and cancels many shows of the cinema. Shows can swap places, and a new show can take the place of one
/// that is moved or canceled. If an entry has a conflict, nothing is published. Only a show that changes during the call can
/// stop it midway; the error then lists what was done.
///
/// After a 503 or 504, send the same body with the same `Idempotency-Key`: each entry takes effect once. The same key with
/// another body is another publication. The call needs the cinema's home region.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/programme", tag = "shows", operation_id = "publish_programme",
    params(("id" = CinemaId, Path), Mode, ("Idempotency-Key" = Option<String>, Header, description = "honoured where sent")),
    request_body = Publication,
    responses(
        (status = 200, description = "The shows; of a dry run, the conflicts", body = Outcome),
        (status = 409, description = "`programme-conflicts` with `publication`"),
        (status = 421, description = "`not-owner`: the cinema's home region is unavailable"),
    )
)]
pub(super) async fn post(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Query(mode): Query<Mode>,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Json(publication): Json<Publication>,
) -> Result<Json<Outcome>, Problem> {
    if !publication.cancel.is_empty() && !authorized.may_here("show", "cancel") {
        return Err(Problem::forbidden());
    }
    let key = key.unwrap_or_else(|| common::clock::uuid_v7().to_string());
    if mode.dry_run == Some(true) {
        return dry_run(&app, cinema, caller, &key, &publication).await.map(Json);
    }
    let outcome = publish(&app, cinema, caller, &key, publication).await?;
    if outcome.conflicts.is_empty() {
        return Ok(Json(outcome));
    }
    let detail = format!("{} of the entries cannot be published", outcome.conflicts.len());
    Err(Problem::conflict("programme-conflicts", detail).with("publication", outcome))
}
