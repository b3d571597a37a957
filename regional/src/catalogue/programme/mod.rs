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
mod publish;
mod step;
#[cfg(test)]
mod tests;

use common::ProblemCode;
use common::authz::Permission;

pub use self::model::{Conflict, List, MAX_ENTRIES, Publication, ShowChange};
pub use self::publish::{dry_run, publish};
use crate::runtime::feature::{Feature, router};
use crate::runtime::forward;

pub const FEATURE: Feature = Feature {
    routes: router![[http::post]],
    permissions: &[("POST", "/v1/cinemas/{id}/programme", Permission::Role("show", "write"))],
    problems: &[ProblemCode::new(
        "programme-conflicts",
        &[409],
        "Entries of the publication overlap, are invalid, or are about shows that have changed. `publication` lists them.",
        "Correct or remove these entries, leave out those that `publication` lists as done, and publish again.",
    )],
    calls: &[forward::route::<step::Step>(), forward::route::<step::Exists>()],
    state: |states| states.add(publish::Turns::default()),
    ..Feature::NONE
};
