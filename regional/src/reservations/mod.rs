//! The HTTP API for reservations: creating, changing, canceling and listing them.

pub(crate) mod access;
#[cfg(test)]
mod attack_tests;
pub mod breakdown;
#[cfg(test)]
mod correction_tests;
mod corrections;
pub(crate) mod details;
pub(crate) mod exchange;
#[cfg(test)]
mod exchange_tests;
#[cfg(test)]
mod export_tests;
pub(crate) mod filter;
mod http;
mod items;
pub(crate) mod list;
#[cfg(test)]
mod order_tests;
pub(crate) mod receipts;
pub mod requests;
#[cfg(test)]
mod route_tests;
pub mod view;

pub use http::{PERMISSIONS, routes};
pub(crate) use http::{load_authorized, respond_with_state};
