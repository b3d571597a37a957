//! The casbin policy: stored in Postgres through an adapter, initialized from a readable file, edited in
//! `access::policies`, and versioned. `common::authz` enforces it.

pub mod adapter;
mod defaults;
pub mod problems;
pub mod rights;
pub mod seed;
pub mod store;

#[cfg(test)]
mod adapter_tests;
