//! The ownership registry: which region owns which journal, replicated by raft to one voter in each region.
//!
//! - [`state`]: the deterministic state machine.
//! - `store`: log, vote and snapshot on disk.
//! - `membership`, `disk`: which voters form the group, and which disk has a voter's vote.
//! - `network`, `peer`: raft's messages between voters. `service`, `watch`: the registry's own gRPC API.
//!   `access`: which process may call what.
//! - `elections`, `runtime`: adapt openraft's fixed timeouts to slow voters.
//! - `liveness`, `moves`: pure rules that decide which processes and regions are lost, and which journals move.
//!   `supervisor` executes their commands on the leader.
//! - `probes`, `exits`: detect by refused connections that a process has exited.
//! - `upgrade`: which versions the processes support, and when the platform's version may rise.
//! - `followers`: which voters the processes reach.
//! - [`client`]: for the services that use the registry.
//!
//! This crate does not depend on Postgres, and treats a journal as an opaque id; seats never reach it.

mod access;
pub mod client;
mod config;
mod disk;
mod elections;
mod exits;
mod followers;
mod leadership;
mod legacy;
mod liveness;
mod membership;
mod metrics;
mod moves;
mod network;
mod node;
mod peer;
mod probes;
mod proposals;
mod recovery;
mod run;
mod runtime;
mod service;
pub mod state;
mod store;
mod supervisor;
mod types;
mod upgrade;
mod watch;
mod wire;

pub use config::{Config, LivenessConfig, MovesConfig, Peer};
pub use recovery::{Recovered, recover_only_survivor};
pub use run::run;
