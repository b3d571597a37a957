//! Price cards: the prices and terms of a cinema, as one record of its journal. A show copies what applies to it, so that
//! selling never reads a card. `shows::updater` applies later changes to the coming shows.

mod http;
mod model;
mod prices;
mod store;
mod tax_changes;
#[cfg(test)]
mod tests;
mod unstated;

use common::authz::Permission;

pub use model::PriceCard;
pub use prices::{NewPrice, check_prices};
pub use store::{get, of_cinema};

use crate::runtime::feature::{Feature, router};
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes: router![[http::read, http::replace]],
    permissions: PERMISSIONS,
    calls: &[crate::legacy::remote_cinemas::ROUTE],
    records: &[kind::<PriceCard>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/price-card", Permission::Public),
    ("PUT", "/v1/cinemas/{id}/price-card", Permission::Role("price_card", "write")),
];
