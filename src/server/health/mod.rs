//! The checks of an installation on one server, for `marquee doctor`, the back office and the mails to admins.
//!
//! `probes` finds facts, `rules` judges them, and `alerts` decides on mails. Invariant: a check that is not in order has a remedy.

mod alerts;
mod monitor;
mod probes;
mod rules;

pub use self::monitor::watch;
pub use self::probes::Probes;
