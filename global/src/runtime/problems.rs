//! The error codes of the parts that the features share.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "busy",
    &[503],
    "More sign-ins are under way than the service can process at once. Nothing was done.",
    "Repeat the request after `Retry-After` seconds.",
)];
