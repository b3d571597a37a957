//! What only earlier platform versions, and the data that they stored, need.

pub mod archived_shows;
pub mod days;
pub mod gift_cards;
pub mod records;
pub mod remote_cinemas;
pub mod reservation_keys;
pub mod show_views;
