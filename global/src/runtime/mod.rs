//! What every feature stands on: settings, the app, the database, keys, limits, and writing to the feed and the audit log.

pub mod account_rules;
pub mod app;
pub mod audit;
pub mod client;
pub mod config;
pub mod database_contact;
pub mod db;
pub mod fault;
pub mod feed;
pub mod grpc;
pub mod input;
pub mod keys;
pub mod language;
pub mod message_limits;
pub mod metrics;
pub mod passwords;
pub mod person_keys;
pub mod platform_version;
pub mod problems;
mod publisher;
pub mod throttle;
