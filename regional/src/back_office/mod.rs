//! The work of managers and operators: reports, imports and repairs.

pub(crate) mod imports;
pub(crate) mod operators;
pub(crate) mod rebuild;
pub(crate) mod reports;
