//! What only platform version 1 and old log entries need.

/// The snapshot format at platform version 1, whose voters read no later one. They would ignore `platform` in the head, so
/// they must reject the snapshots that have it.
pub const SNAPSHOT_WITHOUT_PLATFORM: u16 = 2;

/// The journals that a `GiveUp` of format 4 may put at risk.
pub fn no_limit() -> u64 {
    u64::MAX
}
