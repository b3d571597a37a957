//! The data of cinemas, and the posters of regions: the one way to change them, and the way from their journals to the tables.
//!
//! A handler in any region passes its decision to [`change`]. Plain reads use the local tables, and wait for no leader.
//! Until the platform version that has these journals is in force, the same records go straight to the home region's tables
//! and afterwards the rows become the first records of a journal (`legacy::records`).
//!
//! Invariant: once a journal is complete, only its records change the owner's rows, in every region and in the same order.

mod change;
mod home;
mod new_ids;
#[cfg(test)]
mod tests;

use common::ProblemCode;

pub(crate) use self::change::Turns;
pub use self::change::{Change, change, create};
pub use self::home::{audit_line, catch_up, elsewhere, find, home_away, home_of, read};
pub use self::new_ids::NewId;
use crate::legacy::records::{adoption, direct};
use crate::runtime::app::{App, States};
use crate::runtime::feature::Feature;
use crate::runtime::journals;
pub use crate::runtime::record_kinds::{Owner, Record, Tables, kind};

pub const FEATURE: Feature = Feature { problems: PROBLEMS, state, tasks, ..Feature::NONE };

const PROBLEMS: &[ProblemCode] = &[
    ProblemCode::new(
        "cinema-unavailable",
        &[503],
        "The journal of this cinema, or of this region's posters, cannot be reached, or too many changes are under way. \
         Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "home-region-away",
        &[503],
        "The request needs the cinema's home region, which is lost or still recovers. Planning shows does; selling does not. \
         Nothing was done.",
        "Repeat the request when that region is back.",
    ),
];

/// Whether records are kept in journals, so that every region has the cinemas of the others.
pub fn are_replicated(app: &App) -> bool {
    app.view.version() >= journals::VERSION
}

fn state(states: &mut States) {
    states.add(Turns::default());
    states.add(direct::Permits::default());
}

fn tasks(app: &App) {
    tokio::spawn(adoption::run(app.clone()));
}
