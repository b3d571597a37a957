//! Exchanges of paid tickets for other seats. The value of the old tickets is a means of payment of the new reservation.

mod http;
#[cfg(test)]
mod tests;
mod transfer;

use common::authz::Permission;
use common::routes;
use domain::exchange::{PutBack, Take};
use utoipa_axum::router::OpenApiRouter;

use self::http::StartExchange;
pub use self::transfer::OldTickets;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    calls: &[route::<StartExchange>(), route::<Take>(), route::<PutBack>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] =
    &[("POST", "/v1/reservations/{id}/exchange", Permission::OwnerOr("reservation", "cancel"))];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new().routes(routes!(http::exchange))
}
