//! The simulation: a whole platform under one virtual clock, where one seed determines one run. The cores are
//! the real ones: the rules (`domain`), replica, leader and recovery (`replication`), the registry's state
//! machine (`raft::state`), and the saga runner (`domain::work`). Around them are small shells
//! without I/O, tasks or clocks, and a network, stores and a provider that fail in every way that
//! `docs/internals/protocol.md` names. `docs/internals/simulation.md` describes what is simulated and what is not.

mod bank;
mod client;
mod counts;
mod database;
mod deciding;
mod event;
mod export;
mod faults;
mod fold;
mod forward;
mod gateway;
mod gift_orders;
mod kind;
mod leaders;
mod process;
mod provider;
mod random;
mod records;
mod registry;
mod replica;
mod request_choice;
mod run;
mod sagas;
mod scripts;
mod setup;
mod steps;
mod tills;
mod trace;
mod truth;
mod view;
mod waiting;
mod world;
pub mod year;

pub use counts::{Counts, EXPECTED};
pub use export::write_journals;
pub use run::{HEALED_WITHIN, Run, run, run_with};
pub use setup::Emphasis;
pub use world::Violation;
