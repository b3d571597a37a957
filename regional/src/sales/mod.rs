//! Orders and their money: reservations, payments, exchanges, gift cards and tickets.

pub(crate) mod access;
pub(crate) mod business_day;
pub(crate) mod exchanges;
pub(crate) mod filter;
pub(crate) mod gift_codes;
pub(crate) mod gift_orders;
pub(crate) mod guests;
pub(crate) mod items;
pub(crate) mod list;
pub(crate) mod own_data;
pub mod payments;
pub(crate) mod reconciler;
pub mod reservations;
pub mod tickets;
pub(crate) mod till;
pub(crate) mod vouchers;
pub(crate) mod waiting;
