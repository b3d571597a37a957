//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "cash-not-accepted",
        &[409],
        "The cinema does not accept cash.",
        "Use another method of payment. A manager can change the setting with `PUT /v1/cinemas/{id}/till`.",
    ),
    ProblemCode::new(
        "more-than-in-drawer",
        &[409],
        "More cash is to be taken out than the shift's drawer should have. Nothing was recorded.",
        "Check the amount. If it is right, repeat the request without `check_drawer`.",
    ),
    ProblemCode::new(
        "no-open-shift",
        &[409],
        "The cinema requires an open shift for cash payments and their refunds, and the caller has none.",
        "Open a shift with `POST /v1/cinemas/{id}/shifts`, and repeat the request.",
    ),
];
