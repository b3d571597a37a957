//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "catalogue-unavailable",
    &[503],
    "The region cannot reach the global catalogue to read a new film, or to copy those of a cinema that moves. Nothing was done.",
    "Repeat the request after `Retry-After` seconds.",
)];
