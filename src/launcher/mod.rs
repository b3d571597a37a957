//! Runs a whole platform of several regions on one machine, for `marquee up` and for the tests, so that the tests cover
//! exactly what users start.
//!
//! A platform has one `global` process with its own Postgres, a test payment provider, and for each region a
//! `regional` process, a `raft` voter, a `gateway`, a Postgres and a Redis. All processes listen on loopback. Each
//! data folder has its own ports and secrets.
//!
//! Invariant: however the launcher ends, every process that it started ends too, and no other process is affected.

mod boot;
pub(crate) mod certificates;
mod changes;
mod configs;
mod control;
pub(crate) mod files;
mod folder;
pub mod guard;
mod options;
mod parts;
mod past;
mod platform;
mod ports;
mod postgres;
mod prepare;
mod progress;
mod redis;
mod report;
mod run;
pub(crate) mod secrets;
mod site;
mod spawn;
pub(crate) mod tools;
mod upgrade;
pub(crate) mod users;

pub use certificates::{make_certificates, setting as certificates_in};
pub use configs::no_limits;
pub use control::{Control, State};
pub use folder::remove;
pub use options::{DEFAULT_REGIONS, Options};
pub use parts::{Part, Place, Service};
pub(crate) use past::Past;
pub use platform::Platform;
pub use progress::Progress;
pub use report::print as print_report;
pub use run::{Account, Process, Provider, Run};
pub(crate) use secrets::Secrets;
pub use site::{Site, Sites, forwarded_address};
