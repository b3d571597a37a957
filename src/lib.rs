//! The `marquee` command as a library: the launcher for platforms of several regions, which tests use too; the test
//! payment provider; and tools that use the public API of a running platform (import, demo data, benchmarks).
//!
//! Invariant: there are no business rules here. These tools change a platform only through its public API, as any
//! client could.

pub mod api;
mod contract;
pub mod import;
pub mod launcher;
pub mod provider;
pub mod regions;
pub mod seed;
pub mod server;
pub mod services;
pub mod upgrade;

pub use contract::{api_document, problem_codes};
