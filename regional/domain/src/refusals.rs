//! The refusals of commands, and the problem response of each. [`crate::problems`] explains their error codes.

use jiff::Timestamp;
use types::{FieldError, PaymentId, Problem, UserId};

use crate::Obstacle;

/// The reasons for which a journal refuses a command. Each has a stable code in the API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    SeatsUnavailable(Vec<String>),
    UnknownSeats(Vec<String>),
    UnknownCategory {
        seat: String,
        category: String,
    },
    /// The order has more tickets of a category than the terms allow.
    CategoryLimit {
        category: String,
        limit: u32,
    },
    /// The category is sold only in other channels.
    CategoryNotOffered {
        category: String,
    },
    /// The terms have no food or drink with this code.
    UnknownItem(String),
    NoSeats,
    /// The request is for any place, but the show has numbered seats.
    SeatNotNamed,
    /// Fewer seats are free than [`crate::SeatSelection::Best`] requests.
    NotEnoughSeats {
        free: usize,
    },
    /// The request would leave these single seats free between taken ones.
    SingleSeatGap(Vec<String>),
    /// A companion seat can only be taken together with the accessible seat beside it.
    CompanionAlone(Vec<String>),
    DuplicateSeat(String),
    /// The new hall has no room for these reservations.
    DoNotFit(Vec<types::ReservationId>),
    SeatLimit {
        limit: u32,
    },
    /// The limit for all customers behind one IP address together.
    AddressLimit {
        limit: u32,
    },
    /// The buyer, or customers at the same network address, held seats repeatedly without paying. They must wait
    /// until then, so that others can buy.
    HoldLimit {
        until: Timestamp,
        /// The seats that this applies to; empty: all.
        seats: Vec<String>,
    },
    NotOnSale(&'static str),
    CounterNotOffered(&'static str),
    /// Only this many more seats can wait for payment at the counter.
    CounterQuotaReached {
        left: usize,
    },
    /// Somebody else has changed the show since the caller read it.
    ShowChanged {
        revision: u32,
    },
    UnknownReservation,
    UnknownPayment,
    UnknownTicket,
    /// Staff act as ordinary customers in their own orders, and this needs staff.
    OwnOrder,
    /// The payment needs the provider's token for a card or account.
    NoToken,
    /// The provider has declined too many payments of the reservation, its account or its network address.
    TooManyDeclines {
        retry_after_secs: u32,
    },
    /// The reservation was changed too often, or has too many failed payments.
    TooManyChanges {
        retry_after_secs: u32,
    },
    ReservationExpired,
    /// The present state does not allow the command: already paid, canceled, …
    WrongState(Obstacle),
    PaymentUnderWay(PaymentId),
    RefundWindowClosed,
    RefundTooLarge {
        remainder: i64,
    },
    AlreadyAdmitted {
        at: Timestamp,
        recorded_at: Timestamp,
        by: Option<UserId>,
    },
    TicketCanceled,
    TicketRefunded,
    NonceReused,
    KeyReused,
    /// The command needs a higher platform version than the one in force.
    UpgradeNotFinished,
}

impl Refusal {
    /// The memory that its texts take.
    pub fn heap_bytes(&self) -> usize {
        match self {
            Self::SeatsUnavailable(seats)
            | Self::UnknownSeats(seats)
            | Self::SingleSeatGap(seats)
            | Self::CompanionAlone(seats)
            | Self::HoldLimit { seats, .. } => {
                seats.iter().map(|seat| size_of::<String>() + seat.len()).sum()
            }
            Self::DoNotFit(reservations) => size_of_val(reservations.as_slice()),
            Self::UnknownCategory { seat, category } => seat.len() + category.len(),
            Self::CategoryLimit { category: text, .. }
            | Self::CategoryNotOffered { category: text }
            | Self::UnknownItem(text)
            | Self::DuplicateSeat(text) => text.len(),
            _ => 0,
        }
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::SeatsUnavailable(seats) => {
                Self::conflict("seats-unavailable", "some of the seats are not free").with("seats", seats)
            }
            Refusal::UnknownSeats(mut seats) => {
                seats.truncate(types::problem::MAX_ERRORS);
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
            Refusal::CategoryNotOffered { category } => {
                Self::conflict("category-not-offered", format!("`{category}` is not sold in this channel"))
                    .with("category", category)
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
            Refusal::DoNotFit(reservations) => {
                Self::conflict("bookings-do-not-fit", "the hall has no room for some of the show's bookings")
                    .with("reservations", reservations)
            }
            Refusal::SeatNotNamed => Self::invalid("seats", "each needs its `seat`, because the show has numbered seats"),
            Refusal::NoSeats => Self::invalid("seats", "must contain at least one seat"),
            Refusal::DuplicateSeat(seat) => Self::unprocessable("duplicate-seat", "a seat is listed twice")
                .field("seats", format!("{seat} is listed twice")),
            Refusal::SeatLimit { limit } => {
                Self::conflict("seat-limit", format!("a customer can have at most {limit} seats for this show; if the show has no `max_seats_per_customer`, only unpaid ones count"))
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
            Refusal::CounterNotOffered(why) => Self::conflict("counter-not-offered", why),
            Refusal::CounterQuotaReached { left } => {
                Self::conflict("counter-quota-reached", "too many seats of this show wait for payment at the counter")
                    .with("left", left)
            }
            Refusal::ShowChanged { revision } => {
                Self::conflict("show-changed", "somebody else has changed this show").with("revision", revision)
            }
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
            Refusal::TooManyDeclines { retry_after_secs } => {
                Self::too_many("too-many-declines", "too many payments were declined", retry_after_secs)
            }
            Refusal::TooManyChanges { retry_after_secs } => Self::too_many(
                "too-many-changes",
                "this reservation has had too many changes or attempts to pay; cancel it and reserve again",
                retry_after_secs,
            ),
            Refusal::ReservationExpired => {
                Self::conflict("reservation-expired", "the time to pay has expired, and the seats are free again")
            }
            Refusal::WrongState(obstacle) => Self::wrong_state(obstacle.reason(), obstacle.detail()),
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
