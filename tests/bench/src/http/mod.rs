//! Benchmarks of a running platform over HTTP. They use a minimal HTTP client ([`wire`]), the same for everything
//! that is compared.

pub mod bare;
pub mod bare_proxy;
pub mod booking;
pub(super) mod children;
mod connection;
mod events;
pub mod gateway;
pub mod lists;
pub mod mixed;
mod naive;
mod nginx;
pub mod on_sale;
pub mod read;
pub mod reports;
pub mod stage;
pub mod watch;
