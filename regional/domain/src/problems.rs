//! The error codes of the rules of selling.

use types::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "address-limit",
        &[409],
        "The customers behind one network address together hold the most seats of this show that an \
         address may have; `limit` names the number.",
        "Pay for or cancel seats that are already held, or choose another show.",
    ),
    ProblemCode::new(
        "already-admitted",
        &[409],
        "Someone has already entered with this ticket; `admitted_at` and `admitted_by` name the scan, and \
         `recorded_at` is its time by the server's clock.",
        "Refuse the entry, or let staff check who holds the ticket.",
    ),
    ProblemCode::new(
        "bookings-do-not-fit",
        &[409],
        "The hall to which the show would move has too few seats or wheelchair places for the `reservations`.",
        "Choose another hall, or list these reservations in `cancel`.",
    ),
    ProblemCode::new(
        "canceled",
        &[409],
        "The ticket was canceled and is no longer valid.",
        "Refuse the entry.",
    ),
    ProblemCode::new(
        "category-limit",
        &[409],
        "The order has more tickets of `category` than the cinema's `limit` for one order.",
        "Choose fewer tickets of this category.",
    ),
    ProblemCode::new(
        "category-not-offered",
        &[409],
        "The cinema sells tickets of `category` only in other channels, such as the counter.",
        "Choose another category.",
    ),
    ProblemCode::new(
        "companion-alone",
        &[409],
        "A companion seat is sold only together with the accessible seat beside it; `seats` names the seats.",
        "Choose the accessible seat as well, or other seats.",
    ),
    ProblemCode::new(
        "counter-not-offered",
        &[409],
        "The seats cannot wait for payment at the counter: the cinema does not offer that online, the show \
         begins too soon, or they are part of an exchange.",
        "Pay for the seats now.",
    ),
    ProblemCode::new(
        "counter-quota-reached",
        &[409],
        "The show's quota for payment at the counter has only `left` more seats. Its last fifth is for staff.",
        "Pay now, choose fewer seats, or let a manager raise the show's `counter_quota`.",
    ),
    ProblemCode::new(
        "duplicate-seat",
        &[422],
        "The request names a seat twice; `errors` names it.",
        "Name each seat once.",
    ),
    ProblemCode::new(
        "hold-limit",
        &[409],
        "The caller, or customers at the same network address, hold seats of this show or have held them \
         repeatedly without paying; `until` says when this ends, and `seats` names the seats if it applies only \
         to some.",
        "Choose other seats if `seats` names some. Otherwise wait until then, or pay for the seats that are held.",
    ),
    ProblemCode::new(
        "idempotency-key-reused",
        &[422],
        "The idempotency key belongs to an earlier request with different content.",
        "Use a new key for a new request.",
    ),
    ProblemCode::new(
        "nonce-reused",
        &[409],
        "The scan's nonce was already used for another scan.",
        "Generate a new nonce for each scan.",
    ),
    ProblemCode::new(
        "not-a-ticket",
        &[422],
        "The scanned text is not a ticket of this platform, or its signature is invalid.",
        "Scan the code again; if the error remains, refuse the entry.",
    ),
    ProblemCode::new(
        "not-on-sale",
        &[409],
        "The show does not sell at the moment; `detail` names the reason.",
        "Choose another show.",
    ),
    ProblemCode::new(
        "payment-under-way",
        &[409],
        "Another payment for this reservation is being processed, and could not be canceled; `payment_id` \
         names it.",
        "Read that payment until its outcome is known, or repeat the request later.",
    ),
    ProblemCode::new(
        "refund-exceeds-payment",
        &[409],
        "The refund is larger than what is left of the payment; `remainder` names the rest.",
        "Refund at most that amount.",
    ),
    ProblemCode::new(
        "refund-window-closed",
        &[409],
        "The show starts too soon, or has started, for a cancellation with a refund.",
        "Contact the cinema.",
    ),
    ProblemCode::new(
        "refunded",
        &[409],
        "The ticket was refunded and is no longer valid.",
        "Refuse the entry.",
    ),
    ProblemCode::new(
        "reservation-expired",
        &[409],
        "The time to pay has passed, and the seats are free again.",
        "Reserve the seats again.",
    ),
    ProblemCode::new(
        "seat-limit",
        &[409],
        "A customer may have only a limited number of seats of one show or, if the show sets no limit, hold only a \
         limited number without paying; `limit` names the number.",
        "Choose fewer seats, or pay for those that are held.",
    ),
    ProblemCode::new(
        "seats-unavailable",
        &[409],
        "Some of the seats are held or sold, or too few are free; `seats` or `free` names them.",
        "Read the seat map again and choose free seats.",
    ),
    ProblemCode::new(
        "show-changed",
        &[409],
        "Somebody has changed the show since the caller read it; `revision` is its present one.",
        "Read the show again, and repeat the change if it is still wanted.",
    ),
    ProblemCode::new(
        "single-seat-gap",
        &[409],
        "The selection would leave single free seats between taken ones; `seats` names them.",
        "Choose seats that leave no gap of one seat.",
    ),
    ProblemCode::new(
        "too-many-changes",
        &[429],
        "The unpaid reservation was changed 100 times, 20 of its payments were abandoned, or 200 have failed.",
        "Do not repeat the request. Cancel the reservation and reserve again.",
    ),
    ProblemCode::new(
        "too-many-declines",
        &[429],
        "The payment provider has declined five payments of this reservation or, within an hour, 10 of the account \
         or 30 from the network address.",
        "Do not repeat the request. Pay in cash at the counter, or reserve again later.",
    ),
    ProblemCode::new(
        "unknown-category",
        &[422],
        "A seat has no price for the requested category; `errors` names both.",
        "Choose a category that the seat map lists for the seat.",
    ),
    ProblemCode::new(
        "unknown-seat",
        &[422],
        "The hall has no such seat; `errors` names it.",
        "Choose seats from the show's seat map.",
    ),
    ProblemCode::new(
        "upgrade-not-finished",
        &[409],
        "The request needs a feature of the new release, and the platform can still return to the previous one.",
        "Repeat the request after an operator has run `marquee ctl finish-upgrade`.",
    ),
    ProblemCode::new(
        "wrong-state",
        &[409],
        "The reservation, payment or ticket is not in a state that allows this; `reason` names the state for programs, and `detail` for people.",
        "Read the resource again.",
    ),
];
