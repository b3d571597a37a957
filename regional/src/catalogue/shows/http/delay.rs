//! The API for a show that begins late.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Problem, ShowId};
use domain::{MAX_DELAY_MIN, ShowCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::catalogue::shows::view::ShowView;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, send_to_show, with_show_headers};

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowDelay {
    /// Counted from `starts_at`, so it replaces an earlier delay. 0 takes that back.
    #[schema(maximum = 180, example = 10)]
    minutes: u16,
}

/// Delay a show
///
/// Possible from six hours before the start until the film ends, also while the cinema's home region is away. `ends_at`, the
/// ends of sale and the deadlines for payment at the counter move. `starts_at`, tickets and the hall's next show stay, and
/// nobody gets a mail.
#[utoipa::path(
    put, path = "/v1/shows/{id}/delay", tag = "shows", operation_id = "delay_show",
    params(("id" = ShowId, Path)), request_body = ShowDelay,
    responses(
        (status = 200, description = "The show", body = ShowView),
        (status = 409, description = "`wrong-state`, `upgrade-not-finished`"),
    )
)]
pub async fn put(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<ShowId>,
    Json(body): Json<ShowDelay>,
) -> Result<Response, ErrorResponse> {
    if body.minutes > MAX_DELAY_MIN {
        return Err(Problem::invalid("minutes", format!("must be between 0 and {MAX_DELAY_MIN}")).into());
    }
    // The response would show a draft to staff who may not read it.
    let visibility = app.engine.leaders.get(id).await?.read(|show| show.plan.facts.details.visibility);
    if visibility == domain::Visibility::Draft && !authorized.may_here("show", "write") {
        return Err(Problem::not_found("show").into());
    }
    let command = ShowCommand::Delay { minutes: body.minutes };
    let request = caller.unkeyed(command);
    let handle = send_to_show(&app, id, request).await?.handle;
    Ok(with_show_headers(&handle, Json(handle.read(ShowView::of))))
}
