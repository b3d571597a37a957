//! Publishes a programme: creates, changes and cancels many shows of one cinema in one call.
//!
//! Each show has a journal of its own, so no transaction spans a publication. Instead everything is checked first, the halls
//! are booked in one transaction, and each step can be repeated.
//!
//! Invariant: a publication that is sent again takes effect once, without any state of its own. `ids` recognises its new shows,
//! and the idempotency keys in the journals its changes.

mod bookings;
mod http;
mod ids;
mod model;
mod plan;
mod problems;
mod publish;
mod step;
#[cfg(test)]
mod tests;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::model::{Conflict, List, MAX_ENTRIES, Outcome, Publication, ShowChange};
pub use self::publish::{check, publish};
use crate::runtime::feature::Feature;
use crate::runtime::forward;

pub const FEATURE: Feature = Feature {
    routes: || OpenApiRouter::new().routes(routes!(http::post)),
    permissions: &[("POST", "/v1/cinemas/{id}/programme", Permission::Role("show", "write"))],
    problems: problems::CODES,
    calls: &[forward::route::<step::Step>(), forward::route::<step::Exists>()],
    state: |states| states.add(publish::Turns::default()),
    ..Feature::NONE
};
