//! The ways out of the platform, with their settings: mail servers, providers of text messages, and the addresses that
//! webhooks may reach. Nothing here knows the database.

pub mod failure;
mod folder;
pub mod mail;
pub mod mail_config;
pub mod sms;
mod smtp;
mod smtp_reply;
pub mod webhook_addresses;
