//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "programme-conflicts",
    &[409],
    "Entries of the publication overlap, are invalid, or are about shows that have changed. `publication` lists them.",
    "Correct or remove these entries, leave out those that `publication` lists as done, and publish again.",
)];
