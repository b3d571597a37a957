//! What every feature stands on: settings, the app, commands, calls between processes, and records.

pub mod app;
pub mod audit;
pub(crate) mod commands;
pub mod config;
pub(crate) mod contacts;
pub(crate) mod creators;
pub mod feature;
pub mod forward;
pub(crate) mod global;
pub mod journals;
pub mod messages;
pub mod metrics;
pub(crate) mod origin;
pub mod outage;
pub(crate) mod problems;
pub mod projection_queue;
pub mod providers;
pub mod record_kinds;
pub mod records;
pub mod sagas;
pub(crate) mod sql;
pub(crate) mod stand_in;
