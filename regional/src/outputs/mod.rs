//! What is derived from journals: read models, notices and events.

pub(crate) mod events;
pub mod notices;
pub mod projection;
