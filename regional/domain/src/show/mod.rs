//! The journal of a show: sales, and the seats, admission, waiting list, vouchers and exchanges around them. Each feature
//! has a folder with the contents of its commands and events, its decisions, its fold and its part of the state.

pub(crate) mod admission;
mod appraisal;
mod commands;
mod decide;
pub mod exchange;
mod fold;
pub mod imports;
pub(crate) mod life_cycle;
pub(crate) mod orders;
pub(crate) mod prices;
pub(crate) mod seating;
mod state;
pub mod vouchers;
pub mod waiting;

pub use commands::ShowCommand;
pub use state::{Show, ShowStatus};
