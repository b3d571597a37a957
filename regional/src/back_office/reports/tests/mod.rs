mod cost;
mod figures;
mod moved_cinema;
mod past_days;
mod returns;
pub mod routes;
mod takings;
