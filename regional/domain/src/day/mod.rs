//! The journal of a cinema's business day. It decides baskets, and sells what needs no show: food and drink, and gift cards.

mod decide;
pub mod gift_orders;
mod state;

pub use decide::DayCommand;
pub use state::Day;
