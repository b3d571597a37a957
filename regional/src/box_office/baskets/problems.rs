//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "basket-changed",
        &[409],
        "The basket costs another `total` than the request states, or its quote is from an earlier business day. Nothing is sold.",
        "Request a new quote, and sell the basket under its id.",
    ),
    ProblemCode::new(
        "basket-not-sold",
        &[409],
        "The basket was abandoned, or was interrupted for 30 seconds. Nothing is sold.",
        "Request a new quote, and sell the basket under its id.",
    ),
    ProblemCode::new(
        "basket-pending",
        &[503],
        "The sale has begun, and a part of it cannot be reached at the moment.",
        "Repeat the same request until it tells the outcome.",
    ),
    ProblemCode::new(
        "item-sold-out",
        &[409],
        "Staff have marked the `item` as sold out for this business day.",
        "Leave it out, or remove the mark with `PUT /v1/cinemas/{id}/menu/{code}`.",
    ),
    ProblemCode::new(
        "payment-mismatch",
        &[409],
        "The cash does not cover the rest of the basket, or the terminal's amount is more than is due. Nothing is sold.",
        "Request a new quote, which states what is due.",
    ),
];
