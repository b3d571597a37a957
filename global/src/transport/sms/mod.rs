//! The providers of text messages.

pub mod api;
mod config;
mod https;
pub mod provider;

pub use config::{ProviderName, SmsConfig};
