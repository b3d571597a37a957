//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "amount-too-small",
        &[422],
        "The total is below the minimum that the payment provider charges. The seats stay held.",
        "Add seats, or pay in cash at the counter.",
    ),
    ProblemCode::new(
        "idempotency-key-in-flight",
        &[409],
        "The first request with this idempotency key is still being processed.",
        "Repeat the request with the same key after a second.",
    ),
    ProblemCode::new(
        "payment-declined",
        &[402],
        "The payment provider declined the payment; `reason` names the provider's reason. The seats \
         stay held until their deadline.",
        "Pay with another card or method.",
    ),
    ProblemCode::new(
        "payment-unavailable",
        &[503],
        "This method of payment is not available for the cinema at present. No payment was started.",
        "Pay with another method, such as cash at the counter.",
    ),
    ProblemCode::new(
        "provider-unavailable",
        &[503],
        "The payment provider cannot be reached.",
        "Repeat the request after `Retry-After` seconds.",
    ),
    ProblemCode::new(
        "webhook-signature-invalid",
        &[400],
        "The signature of the payment provider's message is invalid or too old.",
        "Check the webhook secret and the clock of the sender.",
    ),
];
