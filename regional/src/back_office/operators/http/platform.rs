//! Changes of the platform as a whole.

use axum::extract::State;
use common::Problem;
use common::http::Json;
use serde_json::json;

use super::cluster::{RegistryView, registry_view};
use super::{operator_name, refused};
use crate::runtime::app::App;
use crate::runtime::audit::RegistryCommandRecord;
use crate::runtime::commands::CallerContext;

/// Finish an upgrade
///
/// Raises the platform version to that of the new release, which enables its features. Afterwards processes of the
/// previous release cannot run any more.
#[utoipa::path(
    post, path = "/v1/cluster/finish-upgrade", tag = "operators", operation_id = "finish_upgrade",
    responses(
        (status = 200, description = "The platform is at the newest version", body = RegistryView),
        (status = 409, description = "`outdated-process`: a process runs an older release, or does not run"),
    )
)]
pub async fn finish_upgrade(
    State(app): State<App>,
    caller: CallerContext,
) -> Result<Json<RegistryView>, Problem> {
    tracing::warn!(by = operator_name(&caller), "operator finishes an upgrade");
    let (action, target) = ("platform.finish_upgrade", common::version::NEWEST.to_string());
    let line = caller.line(app.region(), action, target);
    let line = line.before(json!({ "version": app.view.version() }));
    let order = RegistryCommandRecord::begin(&app, line).await?;
    let finished = app.registry.finish_upgrade().await;
    order.record_outcome(&app, &finished, |status| json!({ "version": status.platform_version })).await;
    let status = finished.map_err(refused)?;
    app.view.note_version(status.platform_version);
    Ok(Json(registry_view(&status)))
}
