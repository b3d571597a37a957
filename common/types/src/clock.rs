//! The one wall clock: the system's time plus an offset, with which tests choose the date and the hour.
//!
//! Invariant: whatever decides validity, or is stored or shown, takes its time from here. The offset is read once and
//! is inherited by child processes, so all processes of a platform agree. The crate `migrations` applies it to SQL.
//!
//! While the launcher creates the demo's past days, the clock of the processes that sell also [lags](LAG_VARIABLE).

use std::ffi::OsStr;
use std::path::PathBuf;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};

use jiff::{SignedDuration, Timestamp};
use uuid::Uuid;

/// The environment variable with the offset, in whole seconds. It is not set in production.
pub const OFFSET_VARIABLE: &str = "MARQUEE_CLOCK_OFFSET_SECS";

/// The environment variable that names a file with the seconds by which [`now`] lags. The writer only ever lowers the
/// number, so time never runs backwards. Once the file is missing, the process does not read it again. SQL and
/// [`uuid_v7`] do not lag.
pub const LAG_VARIABLE: &str = "MARQUEE_CLOCK_LAG_FILE";

/// Fifty years, so that the time stays after 1970, which an id cannot precede.
const MAX_OFFSET_SECS: i64 = 50 * 365 * 86_400;

static OFFSET_SECS: LazyLock<Result<i64, InvalidOffset>> =
    LazyLock::new(|| parse(&std::env::var_os(OFFSET_VARIABLE).unwrap_or_default()));

static LAG: LazyLock<Option<Lag>> =
    LazyLock::new(|| std::env::var_os(LAG_VARIABLE).map(|file| Lag::new(file.into())));

struct Lag {
    file: PathBuf,
    is_over: AtomicBool,
}

impl Lag {
    fn new(file: PathBuf) -> Self {
        Self { file, is_over: AtomicBool::new(false) }
    }

    fn secs(&self) -> u32 {
        if self.is_over.load(Ordering::Relaxed) {
            return 0;
        }
        let secs = std::fs::read_to_string(&self.file).ok().and_then(|text| text.parse().ok());
        secs.unwrap_or_else(|| {
            self.is_over.store(true, Ordering::Relaxed);
            0
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{OFFSET_VARIABLE} must be a whole number of seconds, at most fifty years in either direction")]
pub struct InvalidOffset;

fn parse(value: &OsStr) -> Result<i64, InvalidOffset> {
    if value.is_empty() {
        return Ok(0);
    }
    let secs = value.to_str().and_then(|text| text.parse().ok());
    secs.filter(|secs| (-MAX_OFFSET_SECS..=MAX_OFFSET_SECS).contains(secs)).ok_or(InvalidOffset)
}

/// Returns the offset in seconds. A program calls it first, since the other functions panic on an invalid one.
pub fn check() -> Result<i64, InvalidOffset> {
    *OFFSET_SECS
}

/// How far [`present`] is ahead of the system's clock.
pub fn offset_secs() -> i64 {
    check().unwrap_or_else(|error| panic!("{error}"))
}

pub fn now() -> Timestamp {
    present() - SignedDuration::from_secs(LAG.as_ref().map_or(0, Lag::secs).into())
}

/// [`now`] without the lag, for comparing with the times of `global`, whose clock never lags.
pub fn present() -> Timestamp {
    system_now() + SignedDuration::from_secs(offset_secs())
}

/// The time without the offset, for what other software compares with its own clock: certificates, logs, traces and
/// metrics.
#[expect(clippy::disallowed_methods, reason = "this is the clock")]
pub fn system_now() -> Timestamp {
    Timestamp::now()
}

/// A UUIDv7 with the time of [`present`]. Those of one process are ordered.
#[expect(clippy::disallowed_methods, reason = "this is the clock")]
pub fn uuid_v7() -> Uuid {
    shifted(Uuid::now_v7(), offset_secs())
}

/// The first 48 bits are Unix milliseconds (RFC 9562, section 5.7).
fn shifted(id: Uuid, secs: i64) -> Uuid {
    Uuid::from_u128(id.as_u128().wrapping_add_signed((i128::from(secs) * 1_000) << 80))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn second_of(id: Uuid) -> i64 {
        id.get_timestamp().unwrap().to_unix().0.try_into().unwrap()
    }

    #[test]
    fn an_offset_is_whole_seconds_within_fifty_years() {
        for (text, secs) in [("", 0), ("0", 0), ("86400", 86_400), ("-31536000", -31_536_000)] {
            assert_eq!(parse(text.as_ref()), Ok(secs));
        }
        for text in ["1.5", "1h", " 1", "1576800001", "-9223372036854775808"] {
            assert_eq!(parse(text.as_ref()), Err(InvalidOffset), "{text}");
        }
    }

    #[test]
    fn a_lag_follows_its_file_and_ends_for_good_with_it() {
        let lag = Lag::new(std::env::temp_dir().join(format!("marquee-lag-{}", uuid_v7())));
        for secs in [172_800, 86_400] {
            std::fs::write(&lag.file, secs.to_string()).unwrap();
            assert_eq!(lag.secs(), secs);
        }
        std::fs::remove_file(&lag.file).unwrap();
        assert_eq!(lag.secs(), 0);
        std::fs::write(&lag.file, "86400").unwrap();
        let later = lag.secs();
        std::fs::remove_file(&lag.file).unwrap();
        assert_eq!(later, 0);
    }

    #[test]
    fn shifting_an_id_changes_only_its_time() {
        let id = uuid_v7();
        for secs in [0, 1, -1, 40_000_000, -40_000_000] {
            assert_eq!(second_of(shifted(id, secs)), second_of(id) + secs);
            assert_eq!(shifted(id, secs).as_bytes()[6..], id.as_bytes()[6..]);
        }
    }

    #[test]
    fn times_and_ids_follow_the_offset() {
        let shifted_second = || system_now().as_second() + offset_secs();
        let (before, time, id, after) = (shifted_second(), now(), uuid_v7(), shifted_second());
        assert!((before..=after).contains(&time.as_second()));
        assert!((before..=after).contains(&second_of(id)));
    }
}
