//! Remembers, for each seat, since when customers at one network address have held it without paying. Accounts are
//! free, so a limit for each account does not keep several of them from holding the same seats by turns.
//!
//! A turn continues the previous one if the seat was free for less than a hold time in between. A payment and a
//! customer at another address end the series.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use crate::journal::snapshot::packed;
use crate::{Moment, Origin};

/// By seat. Seats that were never held, or were sold, have no entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct SeatHolds(BTreeMap<u32, SeatHold>);

#[derive(Clone, Copy, Debug)]
struct SeatHold {
    origin: Origin,
    since: Moment,
    /// When the last hold ended; `None` while the seat is held.
    ended_at: Option<Moment>,
}

impl SeatHolds {
    /// A reservation from `origin` takes the seat.
    pub fn begin(&mut self, seat: u32, origin: Option<Origin>, at: Timestamp, hold: SignedDuration) {
        let Some(origin) = origin else {
            self.0.remove(&seat);
            return;
        };
        let continued = self.0.get(&seat).filter(|before| before.origin == origin && before.lasts(at, hold));
        let since = continued.map_or(at.into(), |before| before.since);
        self.0.insert(seat, SeatHold { origin, since, ended_at: None });
    }

    /// The seat is free again.
    pub fn end(&mut self, seat: u32, at: Timestamp) {
        if let Some(held) = self.0.get_mut(&seat) {
            held.ended_at = Some(at.into());
        }
    }

    pub fn moved(&mut self, from: u32, to: u32) {
        if let Some(held) = self.0.remove(&from) {
            self.0.insert(to, held);
        }
    }

    pub fn sold(&mut self, seat: u32) {
        self.0.remove(&seat);
    }

    /// For a free seat that `origin` has held for `longest` or more: when it may hold the seat again.
    pub fn barred_until(
        &self,
        seat: u32,
        origin: Origin,
        now: Timestamp,
        hold: SignedDuration,
        longest: SignedDuration,
    ) -> Option<Timestamp> {
        let held = self.0.get(&seat).filter(|held| held.origin == origin && held.lasts(now, hold))?;
        let ended_at = held.ended_at?.time();
        (now.duration_since(held.since.time()) >= longest).then(|| ended_at + hold)
    }
}

impl SeatHold {
    /// Whether the next hold continues this one.
    fn lasts(&self, now: Timestamp, hold: SignedDuration) -> bool {
        // Not `ended_at + hold`, which overflows for the timestamps of a damaged journal.
        self.ended_at.is_none_or(|ended_at| now.duration_since(ended_at.time()) < hold)
    }
}

packed!(struct SeatHolds(_));
packed!(struct SeatHold { origin, since, ended_at });
