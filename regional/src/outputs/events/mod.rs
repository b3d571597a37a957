//! Tells other systems what happens to orders, payments, refunds, admissions and shows. Every region derives the events of
//! the journals that it replicates, in the projector's transaction, and sends them to `global`, which stores each once.
//!
//! Invariant: an event has the same id and data in every region and at any time, and contains no personal data.

mod data;
mod format;
mod outbox;
mod sender;
#[cfg(test)]
mod tests;

use utoipa::OpenApi;
use utoipa_axum::router::OpenApiRouter;

pub use format::append;
pub use outbox::put;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;

pub const FEATURE: Feature = Feature { routes, tasks, ..Feature::NONE };

/// Only schemas, with which the gateway describes the webhooks.
fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::with_openapi(data::Schemas::openapi())
}

fn tasks(app: &App) {
    tokio::spawn(sender::run(app.clone()));
}
