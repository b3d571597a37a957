//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "gift-code-unusable",
        &[404],
        "The gift card or voucher is unknown, used up, blocked, or not valid now or in this cinema.",
        "Check the code, or pay in another way.",
    ),
    ProblemCode::new(
        "gift-codes-unavailable",
        &[503],
        "A journal that may have the gift card or voucher cannot be reached.",
        "Repeat the request with the same key after `Retry-After` seconds, or pay in another way.",
    ),
    ProblemCode::new(
        "too-many-codes",
        &[429],
        "The account has entered ten unusable codes of gift cards or vouchers in a minute, or a limit on the codes of imported cards is reached.",
        "Check the code, and wait `Retry-After` seconds. The counter still accepts imported cards.",
    ),
];
