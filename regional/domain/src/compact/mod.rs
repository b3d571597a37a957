//! Containers and times that keep the state of a journal small. They know no rule of selling.

mod index;
mod moment;
mod slab;

pub(crate) use index::{Index, hash};
pub use moment::Moment;
pub(crate) use slab::push;
pub use slab::{Named, Owned, Slab, Slot, WithId};
