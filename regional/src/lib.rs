//! The service of one region: cinemas, halls, shows, reservations, payments, tickets and check-in.
//!
//! A reservation passes through `reservations` (HTTP) and `engine`, which responds after its journal entry is
//! committed. `projection` folds the journals into read models, and `payments` settles payments whose outcome is
//! still unknown.
//!
//! The modules form one order, which `layers.rs` lists and tests: shared parts, features, and what starts them. `wiring`
//! lists the features, and `feature` says what each one states about itself.
//!
//! Invariant: this crate accesses no other region's database and does not depend on the gateway.

mod api;
pub mod app;
pub mod audit;
mod baskets;
pub mod brands;
mod cashiers;
pub mod cinemas;
mod commands;
pub mod companies;
pub mod config;
mod contacts;
mod creators;
mod devices;
mod door;
mod events;
mod exchanges;
pub mod feature;
pub mod forward;
mod gift_codes;
mod gift_orders;
pub mod global_feed;
mod guests;
mod hall_removal;
pub mod halls;
mod imports;
pub mod journals;
#[cfg(test)]
mod layers;
mod master_key;
mod means;
pub mod metrics;
pub mod movies;
pub mod notices;
mod operators;
mod origin;
pub mod outage;
mod own_data;
pub mod payments;
mod price_cards;
mod problems;
mod programme;
pub mod projection;
pub mod projection_queue;
pub mod providers;
mod rebuild;
pub mod record_kinds;
pub mod records;
mod reports;
pub mod reservations;
pub mod restores;
mod rights;
mod sales;
mod search_keys;
mod seating;
mod service;
mod shifts;
pub mod shows;
mod stand_in;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod tickets;
mod waiting;
mod wiring;

pub use api::{document, permissions};
pub use config::Config;
pub use master_key::reseal;
pub use service::run;
pub use wiring::problem_codes;
