//! The HTTP API for shows: creating, changing and listing them, and their seat maps. `corrections` keeps the data that
//! shows copied from their cinema and their film up to date.

mod booking;
#[cfg(test)]
mod correction_tests;
mod corrections;
mod create;
mod events;
mod http;
mod manage;
#[cfg(test)]
mod tests;
pub mod view;

pub use booking::reconcile_bookings;
pub use corrections::Corrector;
pub(crate) use corrections::taken_over;
pub(crate) use create::{NewPrice, check_prices};
pub use http::{PERMISSIONS, rendered_maps, routes};
pub(crate) use manage::reason;
