//! The description of a feature: all that the service must know to offer it. A feature's `mod.rs` has it as `FEATURE`,
//! and `wiring` lists them.

use common::ProblemCode;
use common::authz::Permission;
use utoipa_axum::router::OpenApiRouter;

use crate::runtime::app::{App, States};
use crate::runtime::forward::Route;
use crate::runtime::record_kinds::Kind;

pub struct Feature {
    pub routes: fn() -> OpenApiRouter<App>,
    /// Method, path and permission of each route. The service does not start if one is missing.
    pub permissions: &'static [(&'static str, &'static str, Permission)],
    /// The error codes that only this feature returns.
    pub problems: &'static [ProblemCode],
    /// The calls of other processes that it answers.
    pub calls: &'static [Route],
    /// The kinds of record that it stores with `records::change`. Their rows may refer to those of earlier kinds and features.
    pub records: &'static [Kind],
    /// Adds the values that it reads with [`App::state`].
    pub state: fn(&mut States),
    /// Starts its background tasks, which end with `app.stop`. Tests start those that they need themselves.
    pub tasks: fn(&App),
}

impl Feature {
    /// The defaults of all fields.
    pub const NONE: Self = Self {
        routes: OpenApiRouter::new,
        permissions: &[],
        problems: &[],
        calls: &[],
        records: &[],
        state: |_| {},
        tasks: |_| {},
    };
}

/// The value of [`Feature::routes`], from a list of handlers for each path.
macro_rules! router {
    ($([$($handlers:tt)+]),+ $(,)?) => {
        || utoipa_axum::router::OpenApiRouter::new()$(.routes(common::routes!($($handlers)+)))+
    };
}
pub(crate) use router;
