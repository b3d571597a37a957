mod cost;
mod figures;
mod past_days;
mod returns;
pub mod routes;
mod takings;
