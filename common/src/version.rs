//! Platform versions. A version names everything that one process may write and another must then read: events in
//! journals, commands in the registry's log, and messages. The registry stores the version in force.
//!
//! | version | adds |
//! | --- | --- |
//! | 1 | |
//! | 2 | terms of sale, exchanges, gift cards and vouchers; regions that join and leave |

/// The oldest version at which this program runs.
pub const OLDEST: u32 = 1;
/// The newest version that this program reads.
pub const NEWEST: u32 = 2;

/// The version in a field of a message. Programs of version 1 omit the field, which reads as 0.
pub fn announced(field: u32) -> u32 {
    field.max(1)
}
