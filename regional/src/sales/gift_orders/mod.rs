//! Gift cards that customers buy online. `domain::gift_orders` has the rules, and the order is paid like any reservation.
//!
//! Invariant: the code, the recipient and the message are stored only under the buyer's key, and staff never get them.

mod order;
#[cfg(test)]
mod tests;
mod view;
mod work;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::view::{GiftOrderView, view_as};
pub use self::work::reconcile;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature =
    Feature { routes, permissions: PERMISSIONS, calls: &[route::<work::Execute>()], ..Feature::NONE };

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/gift-card-offer", Permission::Public),
    ("POST", "/v1/cinemas/{id}/gift-card-orders", Permission::Role("reservation", "create")),
    ("GET", "/v1/reservations/{id}/gift-card", Permission::OwnerOr("reservation", "read")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(order::offer))
        .routes(routes!(order::place))
        .routes(routes!(view::read))
}
