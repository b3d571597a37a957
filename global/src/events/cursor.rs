//! A place in the list of events: a reader's cursor, or a region's receipt.
//!
//! It names a row and not a position, because a restored database uses positions again, and may get the same event again.

use std::fmt;

use data_encoding::HEXLOWER;
use uuid::Uuid;

/// After the event with this id, which was stored at this time. The texts of cursors sort by that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    pub stored_micros: i64,
    pub id: Uuid,
}

impl Cursor {
    /// Before the first event that the platform ever stores.
    pub const START: Self = Self { stored_micros: 0, id: Uuid::nil() };

    pub fn parse(text: &str) -> Option<Self> {
        let bytes = HEXLOWER.decode(text.as_bytes()).ok()?;
        let (time, id) = bytes.split_first_chunk::<8>()?;
        Some(Self { stored_micros: i64::from_be_bytes(*time), id: Uuid::from_slice(id).ok()? })
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}{}", self.stored_micros, self.id.simple())
    }
}
