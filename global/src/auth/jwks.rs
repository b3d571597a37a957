//! The endpoint that publishes the public signing keys.

use axum::extract::State;
use common::authz::jwt::JwkSet;
use common::http::Json;

use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::keys::published_keys;

/// The public keys that verify access tokens.
#[utoipa::path(get, path = "/.well-known/jwks.json", tag = "auth", operation_id = "get_jwks",
    responses((status = 200, description = "Current and previous signing keys (RFC 7517)", body = JwkSet)))]
pub async fn jwks(State(app): State<App>) -> Result<Json<JwkSet>> {
    let db = app.db().await?;
    Ok(Json(published_keys(&db).await?))
}
