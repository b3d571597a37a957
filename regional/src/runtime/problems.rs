//! The error codes of the parts that the features share.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "contact-key-unavailable",
        &[503],
        "The contact address cannot be encrypted at the moment, because its key is unavailable. Nothing \
         was done.",
        "Repeat the request after `Retry-After` seconds, or leave the contact address out.",
    ),
    ProblemCode::new(
        "registry-unavailable",
        &[503],
        "The ownership registry cannot be reached or has no leader.",
        "Repeat the request after `Retry-After` seconds.",
    ),
];
