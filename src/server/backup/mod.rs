//! Backups of an installation on one server: one encrypted file with its settings, keys, certificates and both databases.
//!
//! Invariant: a file with a backup's name is complete, and has everything that was acknowledged before its time.

mod archive;
pub mod history;
pub mod key;
mod load;
mod nightly;
mod output;
mod owner;
pub mod restore;
mod settings;
mod take;
mod tools;

pub use self::archive::Manifest;
pub use self::load::{compare, load};
pub use self::nightly::nightly;
pub use self::settings::{Settings, directory};
pub use self::take::{to_file, to_stdout};
