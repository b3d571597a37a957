//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "hall-busy",
    &[409],
    "Another show occupies the hall at that time, including its advertising, interval and cleaning.",
    "Choose another time or hall.",
)];
