//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "movie-exists",
        &[409],
        "The catalogue already has a film with this title and release date.",
        "Change the existing film instead.",
    ),
    ProblemCode::new(
        "too-many-films",
        &[409],
        "The company has 10,000 films of its own.",
        "Delete films that it no longer shows.",
    ),
];
