//! Moves a show to another hall, to its hall's present layout, or between numbered and free seating.
//!
//! Invariant: the new hall is booked before the show's journal has the move, and the old one is freed afterwards. So a crash
//! in between leaves both booked, until the reconciler of bookings frees the one that the show does not have.

mod http;
mod prepare;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;

pub(crate) use self::prepare::{HallRequest, prepare_move};
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature =
    Feature { routes: router![[http::change_hall]], permissions: PERMISSIONS, ..Feature::NONE };

const PERMISSIONS: &[(&str, &str, Permission)] =
    &[("POST", "/v1/shows/{id}/change-hall", Permission::Role("show", "write"))];
