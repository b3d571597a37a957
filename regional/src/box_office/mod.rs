//! The work in the cinema itself: shifts, baskets, the door and its devices.

pub(crate) mod baskets;
pub(crate) mod cashiers;
pub(crate) mod devices;
pub(crate) mod door;
pub(crate) mod shifts;
