//! A show that begins later than planned.
//!
//! Invariant: a delay changes neither the planned start nor the booking of the hall. So tickets, prices, receipts and the
//! business day stay, and it needs no home region.

use jiff::{SignedDuration, Timestamp};

use super::decide::scheduled;
use crate::show::orders::follow_start;
use crate::{Event, Obstacle, Refusal, Show, Verdict};

pub const MAX_DELAY_MIN: u16 = 180;
/// With more notice than this, a show is rescheduled, which tells its customers.
const EARLIEST: SignedDuration = SignedDuration::from_hours(6);

impl Show {
    /// The planned start plus the delay.
    pub fn begins_at(&self) -> Timestamp {
        self.starts_at + SignedDuration::from_mins(self.delay_min.into())
    }

    /// The end of the film, with the delay.
    pub fn ends_at(&self) -> Timestamp {
        self.plan.facts.ends_at(self.begins_at())
    }
}

pub(crate) fn delay(show: &Show, minutes: u16, now: Timestamp) -> Verdict {
    scheduled(show)?;
    if minutes == show.delay_min {
        return Ok(Vec::new());
    }
    if show.starts_at.duration_since(now) > EARLIEST {
        return Err(Refusal::WrongState(Obstacle::ShowFarAway));
    }
    if now >= show.ends_at() {
        return Err(Refusal::WrongState(Obstacle::ShowOver));
    }
    let mut events = vec![Event::Delayed { minutes, was: show.delay_min }];
    events.extend(follow_start(show, show.starts_at + SignedDuration::from_mins(minutes.into()), now));
    Ok(events)
}
