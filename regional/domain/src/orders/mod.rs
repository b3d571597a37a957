//! Reservations: holding seats until a deadline, the limits for buyers, food and drink, and cancellations.

mod buyers;
mod cancel;
mod commands;
mod confirmation;
mod contact;
mod counter;
mod decide;
mod events;
mod fold;
mod items;
mod limits;
mod persons;
mod rights;
mod seat_holds;
mod state;

pub(crate) use buyers::Buyers;
pub(crate) use cancel::{Canceling, cancel, cancellation, release};
pub use commands::{Cancel, CancelItems, ChangeSeats, ForGuest, Reserve};
pub use confirmation::check_confirmation;
pub(crate) use confirmation::request_confirmation;
pub use contact::{Contact, ContactDigest};
pub use counter::{PayAtCounter, offers_counter_online};
pub(crate) use counter::{follow_start, keep_for_counter};
pub(crate) use decide::{IN_BASKET, change_seats, ended, is_same, no_payment_under_way, reserve, unpaid};
pub use decide::{acts_as_staff, chosen, due};
pub use events::{Before, Cancellation, Origin, Rule, SeatLine};
pub use items::quote_items;
pub(crate) use items::{cancel_items, change_items, hand_out, order_items};
pub(crate) use limits::{
    is_unpaid, within_address_limit, within_change_limit, within_limit, within_share_of_hall,
};
pub(crate) use persons::{Persons, link_accounts};
pub(crate) use rights::TimeChange;
pub use rights::{Right, right_to_cancel};
pub(crate) use seat_holds::SeatHolds;
pub use state::{Line, Purpose, Reservation, ReservationStatus, Waiver};
