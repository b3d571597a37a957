//! `bench`: measures a platform's throughput and latency.
//!
//! `core` compares the show core in process with other designs, `http` measures whole platforms, `cost` shows whether
//! the cost of a booking grows with the journal, and `whole` runs everything on a new platform. In each round the
//! designs take turns in a rotating order, so that other load on the machine affects all of them alike. Figures are
//! medians over the rounds, and only their ratios are meaningful.

pub mod cli;
pub mod core;
pub mod cost;
mod database;
pub mod designs;
pub mod http;
pub mod mails;
mod one_server;
mod plot;
mod processor;
pub mod program;
pub mod purchase;
mod report;
mod seats;
mod turns;
mod variants;
pub mod webhooks;
pub mod whole;

pub use plot::svg;
pub use processor::{TIME_UNKNOWN, is_platform};
pub use purchase::{Outcome, Plan, purchases};
pub use report::{Machine, Report, Target};
pub use turns::{Line, Turn, Work, take_turns};

/// The number of rounds and the duration of each measurement.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    pub rounds: usize,
    /// The duration of one turn.
    pub time: std::time::Duration,
}

impl Schedule {
    /// The time before each measurement in which connections are opened, statements prepared and caches filled.
    pub fn warm_up(self) -> std::time::Duration {
        self.time.mul_f64(0.25).min(std::time::Duration::from_millis(500))
    }
}
