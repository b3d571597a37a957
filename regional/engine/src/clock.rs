//! The process's monotonic clock, used only to measure durations.

use common::BootTime;

/// Milliseconds on a clock that continues while the machine sleeps (R12).
pub fn boot_ms() -> u64 {
    let since = BootTime::now().since(BootTime::default());
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
