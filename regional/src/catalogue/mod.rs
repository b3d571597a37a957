//! What a cinema offers: its halls, films, prices and shows.

pub mod brands;
pub mod cinemas;
pub mod companies;
pub mod global_feed;
pub(crate) mod hall_removal;
pub mod halls;
pub mod movies;
pub(crate) mod price_cards;
pub(crate) mod programme;
pub mod restores;
pub(crate) mod rights;
pub(crate) mod search_keys;
pub(crate) mod seating;
pub mod shows;
