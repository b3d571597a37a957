//! Decides who may join the waiting list.

use jiff::Timestamp;
use types::UserId;

use super::offers::{Supply, may_hold, open_offers};
use super::{Application, Entry, MAX_SEATS, Progress, WaitingEvent};
use crate::show::life_cycle::on_sale;
use crate::show::orders::{is_unpaid, within_address_limit};
use crate::{Event, Obstacle, Refusal, SalesChannel, Show, Verdict};

/// Offers to all of them fit into one entry of the journal.
pub const MAX_WAITING: usize = 500;
const MAX_WAITING_AT_ADDRESS: usize = 10;
/// Ended entries stay in the state. With them, the list, an address and a customer may have this many times the entries
/// that may wait.
const TURNS: usize = 5;

#[derive(Clone, Debug)]
pub enum WaitingCommand {
    /// The sender has checked the customer's address. Replaces the wish of a customer who waits.
    Join(Application),
    Leave(UserId),
    Pause(bool),
}

pub(crate) fn decide(show: &Show, command: &WaitingCommand, now: Timestamp) -> Verdict {
    let events = match *command {
        WaitingCommand::Join(ref application) => join(show, application, now)?,
        WaitingCommand::Leave(customer) => {
            waiting(show, customer).map(|_| WaitingEvent::Left { customer }).into_iter().collect()
        }
        WaitingCommand::Pause(paused) if paused == show.waiting.is_paused => Vec::new(),
        WaitingCommand::Pause(paused) => vec![WaitingEvent::Paused { paused }],
    };
    Ok(events.into_iter().map(|event| Event::Waiting(Box::new(event))).collect())
}

/// The list is open while the show is on sale online, but not after its start: an offer would keep seats from latecomers.
pub fn check_open(show: &Show, now: Timestamp) -> Result<(), Refusal> {
    on_sale(show, SalesChannel::Online, now)?;
    if now >= show.begins_at() { Err(Refusal::NotOnSale("the show has begun")) } else { Ok(()) }
}

fn waiting(show: &Show, customer: UserId) -> Option<&Entry> {
    show.waiting.of(customer).filter(|entry| entry.progress == Progress::Waiting)
}

fn join(show: &Show, application: &Application, now: Timestamp) -> Result<Vec<WaitingEvent>, Refusal> {
    let &Application { customer, wish, .. } = application;
    if wish.seats == 0 {
        return Err(Refusal::NoSeats);
    }
    if wish.seats > MAX_SEATS {
        return Err(Refusal::SeatLimit { limit: MAX_SEATS.into() });
    }
    check_open(show, now)?;
    // A repetition must not put somebody on the list again whom the first request has got an offer.
    if open_offers(show).any(|offer| offer.customer == Some(customer)) {
        return Ok(Vec::new());
    }
    let mut events = match waiting(show, customer).map(|entry| entry.application.wish) {
        Some(had) if had == wish => return Ok(Vec::new()),
        Some(had) if had.wheelchair == wish.wheelchair && wish.seats < had.seats => {
            return Ok(vec![WaitingEvent::Reduced { customer, seats: wish.seats }]);
        }
        Some(_) => vec![WaitingEvent::Left { customer }],
        None => Vec::new(),
    };
    if show.waiting.is_paused {
        return Err(Refusal::WrongState(Obstacle::WaitingListPaused));
    }
    if !Supply::of(show, |_| true).serves(wish) {
        return Err(Refusal::WrongState(Obstacle::NoSuchSeats));
    }
    if Supply::free(show).serves(wish) {
        return Err(Refusal::WrongState(Obstacle::SeatsAvailable));
    }
    within_limits(show, application, now)?;
    events.push(WaitingEvent::Joined(application.clone()));
    Ok(events)
}

fn within_limits(show: &Show, new: &Application, now: Timestamp) -> Result<(), Refusal> {
    let others =
        || show.waiting.queue().map(|entry| &entry.application).filter(|it| it.customer != new.customer);
    let is_full = |limit: usize, counts: &dyn Fn(&Application) -> bool| {
        let ever = show.waiting.entries.iter().filter(|entry| counts(&entry.application)).count();
        others().filter(|other| counts(other)).count() >= limit || ever >= limit * TURNS
    };
    let is_at_address = |other: &Application| new.origin.is_some() && other.origin == new.origin;
    let is_own = |other: &Application| show.sales.persons.are_one(new.customer, other.customer);
    // Otherwise a customer could turn a hold into an offer, and each offer into the next one.
    if show.sales.of_customer(Some(new.customer)).any(|order| is_unpaid(&order)) {
        return Err(Refusal::WrongState(Obstacle::HoldsSeats));
    }
    if others().any(is_own) {
        return Err(Refusal::WrongState(Obstacle::AlreadyWaiting));
    }
    if is_full(MAX_WAITING, &|_| true) {
        return Err(Refusal::WrongState(Obstacle::WaitingListFull));
    }
    if is_full(MAX_WAITING_AT_ADDRESS, &is_at_address) || is_full(1, &is_own) {
        return Err(Refusal::WrongState(Obstacle::JoinedTooOften));
    }
    may_hold(show, new, now)?;
    let wanted =
        others().filter(|other| is_at_address(other)).chain([new]).map(|it| usize::from(it.wish.seats));
    within_address_limit(show, Some(new.customer), new.origin, wanted.sum())
}
