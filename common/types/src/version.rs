//! Platform versions. A version names everything that one process may write and another must then read: events in
//! journals, commands in the registry's log, and messages. The registry stores the version in force.
//!
//! | version | adds |
//! | --- | --- |
//! | 1 | |
//! | 2 | terms of sale, exchanges, gift cards and vouchers; regions that join and leave |
//! | 3 | rebuilding a lost registry; refunds by line, owed cash, vouchers that follow their order, more terms of sale |
//! | 4 | limits on unpaid seats for each person; sealed ticket codes in waiting mails; void tickets in imports; new codes after a corrected address; copies of films and paused schedules when a cinema changes company |

/// The oldest version at which this program runs.
pub const OLDEST: u32 = 1;
/// The newest version that this program reads.
pub const NEWEST: u32 = 4;

/// The revision of the regions' read models. Raise it whenever the same journal must give other rows: each region then
/// rebuilds those of all shows by itself. 1 has receipts, sellers and owed money; 2 has movements.
pub const READ_MODELS: i16 = 2;

/// The version in a field of a message. Programs of version 1 omit the field, which reads as 0.
pub fn announced(field: u32) -> u32 {
    field.max(1)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_release_number_names_the_newest_platform_version() {
        assert_eq!(env!("CARGO_PKG_VERSION_MINOR"), super::NEWEST.to_string());
    }
}
