//! Price cards: the prices and terms of a cinema, as one record of its journal. A show copies what applies to it, so that
//! selling never reads a card. `shows::updater` applies later changes to the coming shows.

mod http;
mod model;
mod prices;
mod remote;
mod store;
mod tax_changes;
#[cfg(test)]
mod tests;
mod unstated;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use model::PriceCard;
pub use prices::{NewPrice, check_prices};
pub use remote::{of_cinema, read_from_home};
pub use store::get;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    calls: &[remote::ROUTE],
    records: &[kind::<PriceCard>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/price-card", Permission::Public),
    ("PUT", "/v1/cinemas/{id}/price-card", Permission::Role("price_card", "write")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new().routes(routes!(http::read, http::replace))
}
