//! What customers and staff see of a show's waiting list.

use common::{ReservationId, ShowId, UserId, clock};
use domain::waiting::{Entry, Progress, check_open};
use domain::{ReservationStatus, Show};
use jiff::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

use crate::catalogue::shows::view::local_text;

/// `missed`: the offer was refused, or has lapsed. `closed`: the show has begun, or is not on sale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum WaitingStatus {
    Waiting,
    Offered,
    Bought,
    Missed,
    Left,
    Closed,
}

impl WaitingStatus {
    fn of(show: &Show, entry: &Entry) -> Self {
        match entry.progress {
            Progress::Waiting if check_open(show, clock::now()).is_ok() => Self::Waiting,
            Progress::Waiting => Self::Closed,
            Progress::Left => Self::Left,
            Progress::Offered(id) => match show.sales.reservations.get(&id) {
                Some(offer) if offer.status == ReservationStatus::Reserved => Self::Offered,
                Some(offer) if offer.has_tickets() => Self::Bought,
                _ => Self::Missed,
            },
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
pub struct WaitingEntry {
    show_id: ShowId,
    status: WaitingStatus,
    seats: u8,
    wheelchair: bool,
    joined_at: Timestamp,
    /// While `waiting`. The first place is 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<usize>,
    /// The cinema makes no offers at present.
    paused: bool,
    /// The offer. Pay for it to accept it, and cancel it to refuse.
    #[serde(skip_serializing_if = "Option::is_none")]
    reservation_id: Option<ReservationId>,
    /// While `offered`.
    #[serde(skip_serializing_if = "Option::is_none")]
    expires_at: Option<Timestamp>,
    /// The same, in the cinema's time zone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2027-03-01T18:00:00+01:00")]
    expires_at_local: Option<String>,
}

/// The entry of a person with these accounts: an open one, or else the latest.
pub(super) fn entry_of<'a>(show: &'a Show, accounts: &[UserId]) -> Option<&'a Entry> {
    let entries = accounts.iter().filter_map(|account| show.waiting.of(*account));
    entries.max_by_key(|entry| (is_open(show, entry), entry.joined_at))
}

pub(super) fn is_open(show: &Show, entry: &Entry) -> bool {
    matches!(WaitingStatus::of(show, entry), WaitingStatus::Waiting | WaitingStatus::Offered)
}

impl WaitingEntry {
    pub(super) fn of(show: &Show, entry: &Entry) -> Self {
        let (status, application) = (WaitingStatus::of(show, entry), &entry.application);
        let ahead = show.waiting.queue().position(|other| other.application.customer == application.customer);
        let reservation_id = if let Progress::Offered(id) = entry.progress { Some(id) } else { None };
        let offer = reservation_id.filter(|_| status == WaitingStatus::Offered);
        let expires_at =
            offer.and_then(|id| show.sales.reservations.get(&id)).map(|offer| offer.expires_at.time());
        Self {
            show_id: show.id(),
            status,
            seats: application.wish.seats,
            wheelchair: application.wish.wheelchair,
            joined_at: entry.joined_at,
            place: ahead.filter(|_| status == WaitingStatus::Waiting).map(|ahead| ahead + 1),
            paused: show.waiting.is_paused,
            reservation_id,
            expires_at,
            expires_at_local: expires_at.map(|at| local_text(at, &show.plan.facts.time_zone)),
        }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
pub struct WaitingCount {
    pub(super) entries: i64,
    /// The seats that they asked for.
    pub(super) seats: i64,
}

#[derive(Debug, Default, Serialize, ToSchema)]
pub struct WaitingDemand {
    paused: bool,
    /// After the show's start: those who got no offer.
    waiting: WaitingCount,
    offered: WaitingCount,
    bought: WaitingCount,
    missed: WaitingCount,
}

impl WaitingDemand {
    pub(super) fn of(show: &Show) -> Self {
        let mut demand = Self { paused: show.waiting.is_paused, ..Self::default() };
        for entry in &show.waiting.entries {
            let count = match WaitingStatus::of(show, entry) {
                WaitingStatus::Waiting | WaitingStatus::Closed => &mut demand.waiting,
                WaitingStatus::Offered => &mut demand.offered,
                WaitingStatus::Bought => &mut demand.bought,
                WaitingStatus::Missed => &mut demand.missed,
                WaitingStatus::Left => continue,
            };
            count.entries += 1;
            count.seats += i64::from(entry.application.wish.seats);
        }
        demand
    }
}
