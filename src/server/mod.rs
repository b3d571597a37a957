//! An installation on one server: `marquee init` writes one file, and `marquee serve` runs all services from it.
//!
//! Invariant: the services are those of a larger platform, with settings derived from that file. So their data can be
//! handed to separate processes at any time.

pub mod backup;
pub mod certificates;
mod configs;
mod disk;
mod folder;
pub mod health;
pub mod init;
mod installation;
mod ports;
pub mod postgres;
pub mod serve;
mod settings;
pub mod split;

pub use configs::Configs;
pub use folder::Folder;
pub use installation::{Databases, Installation};
pub use serve::Context;
pub use settings::Settings;
