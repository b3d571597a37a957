//! What only stored shapes and platform versions of earlier releases need.

mod blank_show;
mod early_versions;

pub(crate) use blank_show::open_day;
pub use blank_show::{day_as_show, day_facts, day_of};
pub(crate) use early_versions::without_hyphen;
