//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "wrong-show",
    &[409],
    "The ticket is valid for another show, or for one that does not admit now; `show_id` names it.",
    "Send the customer to the right hall or time.",
)];
