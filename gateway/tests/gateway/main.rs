//! The gateway between real sockets and fake services. `memory.rs` and `service.rs` are programs of their own, because
//! they measure the memory and the metrics of a whole process.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

mod api_keys;
mod brands;
mod connecting;
mod edge;
mod encryption;
mod fairness;
mod feeds;
mod global_processes;
mod guests;
mod http2;
mod lag;
mod limiting;
mod lists;
mod nearest;
mod owner_change;
mod owners;
mod pages;
mod proxying;
mod redis_setups;
mod stand_ins;
#[path = "../support/mod.rs"]
mod support;
