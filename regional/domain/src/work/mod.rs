//! Work that takes more than one command. [`pending`] lists what a journal has open, and a [`Runner`] takes one job
//! through its saga. Requests, the reconciler and the simulation only carry out the runner's [`Step`]s.
//!
//! Invariant: a job is committed before its first step, and stays pending until its last step is committed. Every step
//! is idempotent. So a runner can be dropped at any point, and several can work on the same job at once.

mod basket;
mod charge_steps;
mod gift_order;
mod payment;
pub mod pending;
mod refund;
mod refund_steps;
mod runner;
mod show;
mod sources;
mod step;

pub use basket::{Action, BasketStep};
pub use charge_steps::{Call, Charge, ChargeStatus, ProviderError, payment_deadline};
pub use pending::{Job, started_jobs};
pub use refund_steps::{RefundCall, Refunded};
pub use runner::{Env, Runner, Source, Trigger};
pub use step::{
    Fault, GiftStep, Pace, Prepared, ProviderRefund, Reply, Step, StepResult, debit_after, is_granted,
};
