//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "unknown-enrolment-code",
        &[404],
        "The code is wrong, has been used, or is older than an hour.",
        "Check the code. A manager gets a new one with `POST /v1/cinemas/{id}/devices`.",
    ),
    ProblemCode::new(
        "unknown-device",
        &[401],
        "No device of this cinema has the secret. It was revoked, or the cinema has changed its company.",
        "Enrol the device again.",
    ),
    ProblemCode::new(
        "wrong-pin",
        &[403],
        "The PIN is wrong. After `attempts_left` further wrong ones, it is paused.",
        "Enter it again, or choose a new one with `PUT /v1/cinemas/{id}/pin`.",
    ),
];
