//! Webhooks: posts the stored events to the endpoints of companies and cinemas.
//!
//! Invariant: an endpoint's position passes an event only in the transaction that logs the event's first attempt, and a
//! failed attempt stays due until it is given up. So a crash repeats deliveries and loses none.

mod call;
pub mod deliveries;
mod endpoints;
pub mod manage;
mod outcome;
mod queue;
mod schedule;
mod secrets;
pub mod sender;
pub mod upkeep;

use common::ProblemCode;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio_postgres::Row;

pub use secrets::SEAL_CONTEXT_PREFIX;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "too-many-endpoints",
        &[409],
        "The company has 20 webhook endpoints.",
        "Delete one. An endpoint without `cinema_id` receives the events of all cinemas.",
    ),
    ProblemCode::new(
        "endpoint-disabled",
        &[409],
        "The webhook endpoint is disabled, so nothing is sent to it.",
        "Enable it, and repeat the request.",
    ),
];

/// Variants are stored under their names in the API.
fn name_of(variant: impl Serialize) -> Option<String> {
    serde_json::to_value(variant).ok()?.as_str().map(str::to_owned)
}

fn variant_in<T: DeserializeOwned>(row: &Row, column: &str) -> Option<T> {
    serde_json::from_value(row.get::<_, Option<String>>(column)?.into()).ok()
}
