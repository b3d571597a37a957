//! The running service, tested through its public interfaces. One program, because each takes long to link.

#![allow(clippy::unwrap_used, reason = "tests may unwrap")]

mod accounts;
mod api_keys;
mod attacks;
mod audit_of_cinemas;
mod authority;
mod companies;
mod consents;
mod customers;
mod default_rights;
mod events;
mod feed;
mod film_copies;
mod forgetting;
mod guests;
mod invitations;
mod mail;
mod movies;
mod oauth;
mod orders;
mod postgres;
mod processes;
mod second_factor;
mod shops;
mod sms;
mod smtp;
mod subscribers;
mod support;
mod text;
mod throttle;
mod timing;
mod webhooks;
