//! The replication protocol of one journal as pure state machines: the rules of a replica ([`replica`]), an
//! attempt to lead ([`Leader`]), and the recovery of a store that lost its tail ([`Recovery`]).
//! `docs/internals/protocol.md` is the specification; each check here cites the number (R1 to R12) or the name
//! ([`Rule`]) of its rule.
//!
//! Invariant: no I/O, no clock, no randomness, no async code (a test reads the source files and checks this).
//! The caller, called the shell, passes in messages and times, and executes the returned effects in their
//! order. It sends a reply only after the write that the reply depends on is durable.
//!
//! The shell also multiplexes many journals over one stream and one transaction.

mod ballots;
mod entry;
mod leader;
mod lease;
pub mod memory;
mod messages;
mod progress;
mod quorum;
mod recovery;
pub mod replica;
mod rules;
#[cfg(test)]
mod tests;

pub use ballots::{Ballot, Ballots};
pub use entry::{Entry, Head, Kind, Mark};
pub use leader::{Effect, Leader, Limits, NotLeading, Term, Why};
pub use messages::{Answer, Append, Reply, Request, Restore, Unable};
pub use recovery::{Alone, Recovery, RecoveryEffect};
pub use rules::{Rule, Rules, Strict};
