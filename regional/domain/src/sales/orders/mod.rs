//! Orders of any kind: their state, buyers, tickets and items, and their deadlines.

mod buyers;
mod categories;
mod checks;
mod contact;
mod deadlines;
mod events;
mod fold;
mod items;
mod persons;
mod state;
mod tickets;

pub(crate) use buyers::Buyers;
pub(crate) use categories::Categories;
pub use categories::Category;
pub(crate) use checks::{IN_BASKET, ended, is_same, no_payment_under_way, not_own_order, numbers, unpaid};
pub use checks::{acts_as_staff, chosen};
pub use contact::{Contact, ContactDigest};
pub use deadlines::PartStatus;
pub use events::{Before, Cancellation, Origin, Rule, SeatLine};
pub use items::{CancelItems, quote_items};
pub(crate) use items::{cancel_items, hand_out, replace_items};
pub(crate) use persons::{Persons, link_accounts};
pub use state::{Goods, Line, Purpose, Reservation, ReservationStatus, TITLE, Waiver};
pub use tickets::{Ticket, TicketStatus};
