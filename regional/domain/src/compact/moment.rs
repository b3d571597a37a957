//! A timestamp in eight bytes, with or without an `Option` around it; jiff's takes 16, and 24 in an `Option`.
//! Its precision is a microsecond, like that of the leaders' clocks, the tables and the API.

use std::fmt;
use std::num::NonZeroI64;

use jiff::Timestamp;

use crate::journal::snapshot::packed;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment(NonZeroI64);

/// More than the number of microseconds from any timestamp to 1970, so that no shifted value is zero.
const SHIFT: i64 = 1 << 60;

impl From<Timestamp> for Moment {
    fn from(at: Timestamp) -> Self {
        let shifted = NonZeroI64::new(at.as_microsecond() + SHIFT);
        Self(shifted.expect("the shift exceeds every timestamp before 1970"))
    }
}

impl Moment {
    pub fn time(self) -> Timestamp {
        // Fails only in the last second that jiff can represent: jiff accepts it only without a fraction.
        Timestamp::from_microsecond(self.0.get() - SHIFT).unwrap_or(Timestamp::MAX)
    }
}

impl fmt::Debug for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.time().fmt(f)
    }
}

packed!(struct Moment(_));

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_round_trip_and_keep_their_order() {
        let times = [Timestamp::MIN, "1969-12-31T23:59:59.999999Z".parse().unwrap(), Timestamp::UNIX_EPOCH];
        let more = ["2026-11-20T19:30:00.123456Z".parse().unwrap(), Timestamp::MAX];
        let moments: Vec<Moment> = times.into_iter().chain(more).map(Moment::from).collect();
        assert!(moments.is_sorted_by(|a, b| a < b));
        for (moment, time) in moments.iter().zip(times.into_iter().chain(more)) {
            assert_eq!(moment.time().as_microsecond(), time.as_microsecond());
        }
        assert_eq!(std::mem::size_of::<Option<Moment>>(), 8);
    }
}
