//! The parts that all services share: HTTP servers and clients, TLS, authorisation, configuration, telemetry, background
//! tasks, and every gRPC contract. It re-exports the plain types of the crate `types`.
//!
//! Invariant: this crate depends on no service and opens no database connection. A part moves here when a
//! second crate needs it.

pub mod address;
pub mod authz;
pub mod backoff;
pub mod boottime;
pub mod brand;
pub mod catalogue;
pub mod config;
pub mod data_grant;
pub mod email;
pub mod events;
pub mod feed;
pub mod guests;
pub mod http;
pub mod https;
pub mod language;
pub mod loopback;
pub mod metrics;
mod opaque;
pub mod ops;
pub mod outbox;
pub mod person_fields;
pub mod personal;
pub mod proto;
pub mod qr;
pub mod rendezvous;
pub mod seal;
pub mod search_terms;
mod secret;
pub mod solo;
pub mod tasks;
pub mod telemetry;
pub mod timeouts;
pub mod tls;
pub mod webhook_signature;

pub use boottime::BootTime;
pub use opaque::Opaque;
pub use types::ids::*;
pub use types::{Amount, Currency, FieldError, Money, Problem, ProblemCode, RegionName};
pub use types::{clock, ids, money, places, problem, problem_codes, region, text, version};

/// The error codes that any service may return.
pub fn shared_problem_codes() -> Vec<ProblemCode> {
    [types::problems::CODES, http::problems::CODES].concat()
}
