//! The plain types that all crates share: typed ids, money, regions, versions, the wall clock, and errors as values.
//!
//! Invariant: no I/O and no server library, so that the rules of selling compile without them. `common` re-exports
//! everything for the services.

mod age_rating;
pub mod clock;
pub mod ids;
pub mod money;
pub mod places;
pub mod problem;
pub mod problem_codes;
pub mod problems;
pub mod region;
pub mod text;
pub mod version;

pub use age_rating::AgeRating;
pub use ids::*;
pub use money::{Amount, Currency, Money};
pub use problem::{FieldError, Problem};
pub use problem_codes::ProblemCode;
pub use region::RegionName;
