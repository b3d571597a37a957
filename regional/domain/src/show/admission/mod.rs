//! The scans of tickets at the door.

mod commands;
mod decide;
mod events;
mod fold;
mod group;
mod reissue;
mod state;
mod used;

pub use commands::{CheckIn, Exit, UndoScan};
pub(crate) use decide::{check_in, exit, undo_scan};
pub use events::ScanPurpose;
pub(crate) use group::scan_group;
pub use group::{GroupScan, Party};
pub(crate) use reissue::reissue;
pub use reissue::{AddressCorrection, Reissue};
pub use state::Admission;
pub(crate) use used::Interventions;
pub use used::UsedCancellation;
