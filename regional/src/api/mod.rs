//! The routes of all features behind their permission checks, and their API document.

mod document;
mod locator;

use std::sync::Arc;

use axum::Router;
use axum::middleware::from_fn_with_state;
use common::authz::{Authority, Permission, Permissions};
use common::http::guarded;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;

use crate::runtime::app::App;
use crate::wiring::FEATURES;

/// Method, path and permission of every route.
pub fn permissions() -> Vec<(&'static str, &'static str, Permission)> {
    FEATURES.iter().flat_map(|feature| feature.permissions).copied().collect()
}

/// The document that the service serves at `/openapi.json`.
///
/// # Errors
/// If the routes and the permissions of a feature do not match.
pub fn document() -> anyhow::Result<OpenApi> {
    let permissions = Permissions::new(None, Vec::new(), &permissions());
    Ok(build(routes(), Authority::new(""), permissions)?.1)
}

/// The service's routes with their permission checks, and their API document.
pub fn router(app: &App) -> anyhow::Result<(Router, OpenApi)> {
    let permissions = Permissions::new(Some(app.region().clone()), Vec::new(), &permissions())
        .with_regions(app.engine.regions.clone())
        .with_locator(locator::Cinemas(app.clone()))
        .with_devices(crate::box_office::devices::Enrolled(app.clone()))
        .open_to_one_order(&[("GET", "/v1/reservations")]);
    let routes = routes().route_layer(from_fn_with_state(app.clone(), crate::sales::guests::act_for_guest));
    let (router, document) = build(routes, app.authority.clone(), permissions)?;
    Ok((router.with_state(app.clone()), document))
}

fn routes() -> OpenApiRouter<App> {
    FEATURES.iter().map(|feature| (feature.routes)()).reduce(OpenApiRouter::merge).unwrap_or_default()
}

fn build(
    routes: OpenApiRouter<App>,
    authority: Arc<Authority>,
    permissions: Permissions,
) -> anyhow::Result<(Router<App>, OpenApi)> {
    let (router, mut document) = guarded(routes, authority, permissions).map_err(anyhow::Error::msg)?;
    document::add_archived_shows(&mut document);
    document::split_ticket_formats(&mut document)?;
    document::split_new_reservation(&mut document)?;
    Ok((router, document))
}

#[cfg(test)]
mod tests {
    use crate::testing::TestRegion;

    #[tokio::test]
    async fn the_document_without_a_service_is_the_one_that_is_served() {
        let served = TestRegion::start(None).await.document;
        assert_eq!(super::document().unwrap().to_json().unwrap(), served.to_json().unwrap());
    }
}
