//! This region's replicas of journals, around the pure rules of [`replication`]: the messages ([`wire`]), the
//! server for other regions' leaders ([`server`]), the replicas in Postgres ([`store`]), their [`recovery`], and
//! read-only [`copies`]. It also has the leaders' connections to other regions ([`peers`]).
//!
//! Invariant: a replica answers only after the transaction behind the answer is durable, and never when the
//! transaction's outcome is unknown.

pub mod commits;
pub mod comparison;
pub mod copies;
pub mod link;
pub mod peers;
pub mod recovery;
mod recovery_queue;
pub mod server;
pub mod store;
#[cfg(test)]
mod tests;
pub mod wire;

pub use crate::journal::{Answer, Append, Entry, Head, Mark, Payload, Regional, Reply, Request};
pub use store::{MarkedReply, Membership, ReplicaStore, Standings};

#[allow(clippy::all, reason = "generated code; the lints that it violates differ by version")]
pub mod proto {
    include!("../../proto/generated/marquee.replication.v1.rs");
}
