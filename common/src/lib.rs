//! Types that all services share: typed ids, money, regions, access-token claims, problem+json,
//! configuration, telemetry, and every gRPC contract.
//!
//! Invariant: this crate depends on no service and opens no database connection. A type moves here when a
//! second crate needs it.

pub mod address;
pub mod authz;
pub mod boottime;
pub mod catalogue;
pub mod config;
pub mod email;
pub mod feed;
pub mod http;
pub mod ids;
pub mod language;
pub mod loopback;
pub mod metrics;
pub mod money;
pub mod ops;
pub mod personal;
pub mod problem;
pub mod problem_codes;
pub mod proto;
pub mod region;
pub mod rendezvous;
pub mod seal;
mod secret;
pub mod telemetry;
pub mod text;
pub mod timeouts;
pub mod tls;
pub mod version;
pub mod webhook_signature;

pub use boottime::BootTime;
pub use ids::*;
pub use money::{Amount, Currency, Money};
pub use problem::{FieldError, Problem};
pub use region::RegionName;
