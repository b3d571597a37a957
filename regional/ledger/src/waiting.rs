//! The waiting list is served in its order, and in the entry in which seats come back. That no seat is offered twice
//! follows from `seats.rs`, because an offer is a reservation.

use std::collections::{BTreeMap, BTreeSet};

use domain::waiting::{WaitingEvent, Wish};
use domain::{
    CommandRecord, Event, Origin, PlanRow, PriceLine, ReservationStatus, SalesChannel, SeatType, Show,
};
use jiff::Timestamp;
use types::{ReservationId, UserId};

use crate::{Fault, Ledger};

#[derive(Default)]
pub(crate) struct Waiting {
    queue: Vec<(UserId, Wish)>,
    is_paused: bool,
    /// Of the present hall's seats.
    types: Vec<SeatType>,
    prices: Vec<PriceLine>,
    seat_limit: Option<u32>,
    bookings: BTreeMap<UserId, Vec<ReservationId>>,
    /// All accounts of the person, for each linked account.
    persons: BTreeMap<UserId, BTreeSet<UserId>>,
    /// From where each customer has joined last.
    origins: BTreeMap<UserId, Option<Origin>>,
    of_origin: BTreeMap<Origin, Vec<(UserId, ReservationId)>>,
    on_sale_at: Option<Timestamp>,
    starts_at: Timestamp,
    delay_min: u16,
    sale_ends_min: Option<i16>,
}

impl Waiting {
    /// Follows the facts that decide who can be served.
    pub fn read(&mut self, event: &Event) {
        let types = |rows: &[PlanRow]| rows.iter().flat_map(|row| &row.seats).map(|seat| seat.kind).collect();
        match event {
            Event::Created(facts) => {
                (self.types, self.prices) = (types(&facts.rows), facts.prices.clone());
                (self.starts_at, self.on_sale_at) = (facts.starts_at, facts.on_sale_at);
                self.seat_limit = facts.rules.max_seats_per_customer;
                self.sale_ends_min = facts.details.sale_ends_min.online;
            }
            Event::HallChanged(change) => self.types = types(&change.rows),
            Event::PricesChanged { prices, .. } => self.prices.clone_from(prices),
            Event::SeatLimitChanged { limit, .. } => self.seat_limit = *limit,
            Event::OnSaleChanged { on_sale_at, .. } => self.on_sale_at = *on_sale_at,
            Event::Rescheduled { starts_at, .. } => (self.starts_at, self.delay_min) = (*starts_at, 0),
            Event::Delayed { minutes, .. } => self.delay_min = *minutes,
            Event::DetailsChanged(change) => self.sale_ends_min = change.details.sale_ends_min.online,
            Event::Reserved { reservation, customer: Some(customer), origin, .. } => {
                self.bookings.entry(*customer).or_default().push(*reservation);
                if let Some(origin) = origin {
                    self.of_origin.entry(*origin).or_default().push((*customer, *reservation));
                }
            }
            Event::AccountsLinked { account, other } => {
                let all = &self.accounts(*account) | &self.accounts(*other);
                self.persons.extend(all.iter().map(|one| (*one, all.clone())));
            }
            _ => {}
        }
    }

    pub fn agrees_with(&self, show: &Show) -> bool {
        let folded = show.waiting.queue().map(|entry| (entry.application.customer, entry.application.wish));
        folded.eq(self.queue.iter().copied()) && show.waiting.is_paused == self.is_paused
    }

    fn accounts(&self, customer: UserId) -> BTreeSet<UserId> {
        self.persons.get(&customer).cloned().unwrap_or_else(|| [customer].into())
    }

    fn place(&self, customer: UserId) -> Option<usize> {
        self.queue.iter().position(|(other, _)| *other == customer)
    }
}

fn offered_to(record: &CommandRecord) -> Option<UserId> {
    let Event::Waiting(event) = record.events.last()? else { return None };
    if let WaitingEvent::Offered { customer, .. } = **event { Some(customer) } else { None }
}

impl Ledger {
    pub(crate) fn waiting_event(&mut self, event: &WaitingEvent) {
        let list = &mut self.waiting;
        let is_possible = match *event {
            WaitingEvent::Joined(ref new) => {
                list.origins.insert(new.customer, new.origin);
                list.queue.push((new.customer, new.wish));
                list.place(new.customer) == Some(list.queue.len() - 1)
            }
            WaitingEvent::Reduced { customer, seats } => list
                .place(customer)
                .is_some_and(|place| std::mem::replace(&mut list.queue[place].1.seats, seats) > seats),
            WaitingEvent::Left { customer } => {
                list.place(customer).map(|place| list.queue.remove(place)).is_some()
            }
            WaitingEvent::Offered { customer, reservation } => list.place(customer).is_some_and(|place| {
                let (_, wish) = list.queue.remove(place);
                list.bookings.get(&customer).and_then(|own| own.last()) == Some(&reservation)
                    && self.bookings.get(&reservation).map(|offer| offer.seats.len())
                        == Some(wish.seats.into())
            }),
            WaitingEvent::Paused { paused } => std::mem::replace(&mut list.is_paused, paused) != paused,
        };
        if !is_possible {
            self.wrong(Fault::Waiting, format!("{event:?} does not match the waiting list"));
        }
    }

    /// Before a record is read.
    pub(crate) fn nobody_is_skipped(&mut self, record: &CommandRecord) {
        let Some(customer) = offered_to(record) else { return };
        if !self.list_is_open(record.at) {
            self.wrong(Fault::Waiting, format!("{customer} gets an offer while the waiting list is closed"));
        }
        let earlier = |first: &UserId| self.waiting.place(*first) < self.waiting.place(customer);
        if let Some(first) = self.first_to_serve(record.at).filter(earlier) {
            self.wrong(Fault::Waiting, format!("{customer} gets an offer, and {first} is skipped"));
        }
    }

    /// After a record is read. `next` follows it in the same entry. The first entry of a leader decides nothing.
    pub(crate) fn nobody_is_left_waiting(&mut self, record: &CommandRecord, next: Option<&CommandRecord>) {
        if next.and_then(offered_to).is_none()
            && !matches!(record.events[..], [Event::Led { .. }])
            && let Some(first) = self.first_to_serve(record.at)
        {
            self.wrong(Fault::Waiting, format!("seats are on sale for which {first} waits"));
        }
    }

    fn list_is_open(&self, at: Timestamp) -> bool {
        let list = &self.waiting;
        let closes_min = i64::from(list.delay_min) + i64::from(list.sale_ends_min.unwrap_or(0).min(0));
        !(self.canceled || self.is_draft || list.is_paused)
            && list.on_sale_at.is_none_or(|from| from <= at)
            && at.duration_since(list.starts_at) < jiff::SignedDuration::from_mins(closes_min)
    }

    /// The first customer for whom the free seats certainly suffice. Companion seats do not count, because the ledger
    /// does not know where a seat is.
    fn first_to_serve(&self, at: Timestamp) -> Option<UserId> {
        let list = &self.waiting;
        if list.queue.is_empty() || !self.list_is_open(at) {
            return None;
        }
        let mut free = BTreeMap::<SeatType, usize>::new();
        for (_, kind) in
            self.hall.clone().zip(&list.types).filter(|(seat, _)| !self.holders.contains_key(seat))
        {
            *free.entry(*kind).or_default() += 1;
        }
        let fits = |(customer, wish): &&(UserId, Wish)| {
            let count = |kind| free.get(&kind).copied().filter(|_| self.sells(kind, wish.seats)).unwrap_or(0);
            let general = count(SeatType::Standard) + count(SeatType::Premium) + count(SeatType::Vip);
            let own = list.accounts(*customer).into_iter().filter_map(|account| list.bookings.get(&account));
            let own = own.flatten().filter_map(|id| self.bookings.get(id));
            let (seats, places) = (usize::from(wish.seats), usize::from(wish.wheelchair));
            count(SeatType::Accessible) >= places
                && general + places >= seats
                && self.network_has_room(*customer, seats)
                && list.seat_limit.is_none_or(|limit| {
                    own.map(|had| had.seats.len()).sum::<usize>() + seats <= limit as usize
                })
        };
        list.queue.iter().find(fits).map(|(customer, _)| *customer)
    }

    /// Several customers at one network address have at most half of the hall unpaid.
    fn network_has_room(&self, customer: UserId, seats: usize) -> bool {
        let origin = self.waiting.origins.get(&customer).copied().flatten();
        let all = origin.and_then(|origin| self.waiting.of_origin.get(&origin)).into_iter().flatten();
        let unpaid = all
            .filter_map(|(holder, id)| Some((*holder, self.bookings.get(id)?)))
            .filter(|(_, booking)| booking.status == ReservationStatus::Reserved);
        unpaid.clone().all(|(holder, _)| holder == customer)
            || unpaid.map(|(_, booking)| booking.seats.len()).sum::<usize>() + seats <= self.hall.len() / 2
    }

    /// Whether a party can buy seats of this type online, all in one category.
    fn sells(&self, kind: SeatType, party: u8) -> bool {
        self.waiting.prices.iter().filter(|line| line.seat_type == kind).any(|line| {
            !self.orders.terms.categories.iter().any(|rule| {
                let is_offline = !rule.channels.is_empty() && !rule.channels.contains(&SalesChannel::Online);
                rule.code == line.category
                    && (is_offline || rule.max_per_order.is_some_and(|most| most < u32::from(party)))
            })
        })
    }
}
