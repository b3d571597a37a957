//! Writes to the catalogue. Regions serve the reads, from the copy that the feed replicates.

pub mod copies;
mod details;
pub mod handlers;
pub mod import;
mod import_run;
mod matching;
mod owners;
mod parse;
pub mod problems;
mod ratings;
mod release;
mod rules;
pub mod store;
mod text;
