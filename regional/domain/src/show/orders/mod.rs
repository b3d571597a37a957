//! Orders of seats: holding them until a deadline, the limits for buyers, and cancellations.

mod cancel;
mod commands;
mod confirmation;
mod counter;
mod decide;
mod limits;
mod rights;
mod seat_holds;

pub(crate) use cancel::{Canceling, cancel, cancellation, release};
pub use commands::{Cancel, ChangeSeats, ForGuest, Reserve};
pub use confirmation::check_confirmation;
pub(crate) use confirmation::request_confirmation;
pub use counter::offers_counter_online;
pub(crate) use counter::{follow_start, keep_for_counter};
pub(crate) use decide::{change_items, change_seats, reserve};
pub(crate) use limits::{
    is_unpaid, within_address_limit, within_change_limit, within_limit, within_share_of_hall,
};
pub(crate) use rights::TimeChange;
pub use rights::{Right, quote, right_to_cancel};
pub(crate) use seat_holds::SeatHolds;
