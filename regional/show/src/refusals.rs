//! Maps the show core's refusals to problem responses. All error codes of selling are defined here.

use common::{FieldError, Problem};

use crate::Refusal;

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::SeatsUnavailable(seats) => {
                Self::conflict("seats-unavailable", "some of the seats are not free").with("seats", seats)
            }
            Refusal::UnknownSeats(seats) => {
                let fault = |seat: &String| FieldError {
                    field: "seats".into(),
                    message: format!("there is no seat {seat}"),
                };
                let mut problem = Self::unprocessable("unknown-seat", "some of the seats do not exist");
                problem.errors = seats.iter().map(fault).collect();
                problem.with("seats", seats)
            }
            Refusal::UnknownCategory { seat, category } => {
                Self::unprocessable("unknown-category", format!("seat {seat} has no price for `{category}`"))
                    .field("seats", format!("`{category}` is not a category of {seat}"))
            }
            Refusal::CategoryLimit { category, limit } => {
                Self::conflict("category-limit", format!("an order can have at most {limit} tickets of `{category}`"))
                    .with("category", category)
                    .with("limit", limit)
            }
            Refusal::UnknownItem(code) => Self::invalid("items", format!("`{code}` is not on offer for this order")),
            Refusal::NotEnoughSeats { free } => {
                Self::conflict("seats-unavailable", "not enough seats of this type are free").with("free", free)
            }
            Refusal::SingleSeatGap(seats) => Self::conflict(
                "single-seat-gap",
                "this choice would leave a single free seat between taken ones; choose seats next to the taken ones",
            )
            .with("seats", seats),
            Refusal::CompanionAlone(seats) => {
                Self::conflict("companion-alone", "a companion seat can only be reserved together with the accessible seat beside it")
                    .with("seats", seats)
            }
            Refusal::NoSeats => Self::invalid("seats", "must contain at least one seat"),
            Refusal::DuplicateSeat(seat) => Self::unprocessable("duplicate-seat", "a seat is listed twice")
                .field("seats", format!("{seat} is listed twice")),
            Refusal::SeatLimit { limit } => {
                Self::conflict("seat-limit", format!("a customer can have at most {limit} seats for this show"))
                    .with("limit", limit)
            }
            Refusal::AddressLimit { limit } => Self::conflict(
                "address-limit",
                format!("customers at one network address together can have at most {limit} seats for this show"),
            )
            .with("limit", limit),
            Refusal::HoldLimit { until, seats } if seats.is_empty() => Self::conflict(
                "hold-limit",
                "you, or others at your network address, hold too many seats without paying; try again later",
            )
            .with("until", until),
            Refusal::HoldLimit { until, seats } => Self::conflict(
                "hold-limit",
                "customers at your network address have held these seats repeatedly without paying; choose others",
            )
            .with("until", until)
            .with("seats", seats),
            Refusal::NotOnSale(why) => Self::conflict("not-on-sale", why),
            Refusal::UnknownReservation => Self::not_found("reservation"),
            Refusal::UnknownPayment => Self::not_found("payment"),
            Refusal::UnknownTicket => Self::unprocessable("not-a-ticket", "this is not a ticket of this platform")
                .field("ticket", "has an invalid signature, or was never issued"),
            Refusal::OwnOrder => {
                let detail = "this is your own order, in which you are a customer; ask a colleague".to_owned();
                Self { detail, ..Self::forbidden() }
            }
            Refusal::NoToken => {
                Self::invalid("token", "is required, except for cash and if there is nothing to pay")
            }
            Refusal::TooManyDeclines { hold_secs } => {
                Self::too_many("too-many-declines", "too many payments of this reservation were declined", hold_secs)
            }
            Refusal::ReservationExpired => {
                Self::conflict("reservation-expired", "the time to pay has expired, and the seats are free again")
            }
            Refusal::WrongState(why) => Self::conflict("wrong-state", why),
            Refusal::PaymentUnderWay(payment) => {
                Self::conflict("payment-under-way", "a payment of this reservation is in progress")
                    .with("payment_id", payment)
            }
            Refusal::RefundWindowClosed => {
                Self::conflict("refund-window-closed", "the period for a refund has ended")
            }
            Refusal::RefundTooLarge { remainder } => {
                Self::conflict("refund-exceeds-payment", "the refund exceeds the remaining amount of the payment")
                    .with("remainder", remainder)
            }
            Refusal::AlreadyAdmitted { at, recorded_at, by } => {
                Self::conflict("already-admitted", "this ticket has already been used")
                    .with("admitted_at", at)
                    .with("recorded_at", recorded_at)
                    .with("admitted_by", by)
            }
            Refusal::TicketCanceled => Self::conflict("canceled", "this ticket was canceled"),
            Refusal::TicketRefunded => Self::conflict("refunded", "this ticket was refunded"),
            Refusal::NonceReused => {
                Self::conflict("nonce-reused", "this nonce was used for another scan")
            }
            Refusal::UpgradeNotFinished => Self::conflict(
                "upgrade-not-finished",
                "this feature is available once an operator has finished the platform's upgrade",
            ),
            Refusal::KeyReused => Self::unprocessable(
                "idempotency-key-reused",
                "this idempotency key was used for another request",
            ),
        }
    }
}
