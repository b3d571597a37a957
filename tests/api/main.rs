//! The contracts of the platform, checked without starting a service: the API document, the error codes and the code
//! that is generated from the gRPC contracts. `UPDATE_SNAPSHOTS=1` rewrites the files that they are compared with.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

mod document;
mod journal_kinds;
mod problem_codes;
mod protobuf;
mod releases;
mod snapshot;

/// The root of the repository.
const ROOT: &str = env!("CARGO_MANIFEST_DIR");
