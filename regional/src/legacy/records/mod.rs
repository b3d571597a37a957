//! Before platform version 3, only the tables of its home region had a cinema.

pub mod adoption;
pub mod direct;
