//! What the journal stores about scans.

use serde::{Deserialize, Serialize};

use crate::journal::snapshot::packed;

/// The purpose of a scan at the door.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ScanPurpose {
    #[default]
    Entry,
    /// The visitor left and may enter again.
    Exit,
    /// The last scan of the ticket was a mistake.
    Undo,
}

impl ScanPurpose {
    pub(crate) fn is_entry(&self) -> bool {
        *self == Self::Entry
    }
}

packed!(enum ScanPurpose);
