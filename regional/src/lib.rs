//! The service of one region: cinemas, halls, shows, reservations, payments, tickets and check-in.
//!
//! A reservation passes through `reservations` (HTTP) and `engine`, which responds after its journal entry is
//! committed. `projection` folds the journals into read models, and `reconciler` finishes the work that a request
//! has left open.
//!
//! The modules form one order, which `layers.rs` lists and tests: six groups, then what starts them. `wiring`
//! lists the features, and `feature` says what each one states about itself.
//!
//! Invariant: this crate accesses no other region's database and does not depend on the gateway.

mod api;
mod back_office;
mod box_office;
pub mod catalogue;
#[cfg(test)]
mod layers;
mod legacy;
mod master_key;
pub mod outputs;
pub mod runtime;
pub mod sales;
mod service;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
mod wiring;

pub use api::{document, permissions};
pub use master_key::reseal;
pub use runtime::config::Config;
pub use service::run;
pub use wiring::problem_codes;
