//! Guest sessions while `global` is away. Gateways then send `POST /v1/auth/guest` to a region, which issues the tokens
//! (`common::authz::region_token`) and hands the guest over when `global` returns.
//!
//! Invariant: before the response, the guest is stored in this region and, if there are others, in a second one. Each
//! region that has the guest delivers it, and then deletes the personal data.

mod copies;
mod http;
mod of_account;
mod outbox;
mod sender;
#[cfg(test)]
mod tests;

use common::authz::Permission;

pub use self::of_account::act_for_guest;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![[http::open]],
    permissions: &[("POST", "/v1/auth/guest", Permission::Public)],
    calls: &[copies::ROUTE],
    tasks,
    ..Feature::NONE
};

fn tasks(app: &App) {
    tokio::spawn(sender::run(app.clone()));
}
