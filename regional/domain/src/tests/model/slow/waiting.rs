//! The model of the waiting list.

use super::*;
use crate::waiting::{Application, WaitingCommand, Wish};

#[derive(Default)]
pub struct List {
    pub queue: Vec<Application>,
    joins: Vec<UserId>,
    /// The accounts of each person who has several.
    persons: Vec<Vec<UserId>>,
    is_paused: bool,
    /// With their numbers of seats.
    pub offers: BTreeMap<ReservationId, usize>,
}

impl Slow {
    pub(super) fn are_one(&self, one: UserId, other: UserId) -> bool {
        one == other || self.list.persons.iter().any(|all| all.contains(&one) && all.contains(&other))
    }

    pub(super) fn against_linking(&self, account: UserId, others: &[UserId], reasons: &mut Reasons) {
        reasons.already = others.iter().all(|other| self.are_one(account, *other));
        if !reasons.already && self.version < 4 {
            reasons.refusals.push(Refusal::UpgradeNotFinished);
        }
    }

    pub(super) fn links(&mut self, account: UserId, others: &[UserId]) {
        let named = [&[account][..], others].concat();
        let (joined, mut rest): (Vec<_>, Vec<_>) =
            self.list.persons.drain(..).partition(|all| all.iter().any(|one| named.contains(one)));
        rest.push([joined.concat(), named].concat());
        self.list.persons = rest;
    }

    fn wish_of(&self, customer: UserId) -> Option<Wish> {
        self.list.queue.iter().find(|it| it.customer == customer).map(|it| it.wish)
    }

    fn is_reduction(&self, new: &Application) -> bool {
        self.wish_of(new.customer)
            .is_some_and(|had| had.wheelchair == new.wish.wheelchair && had.seats > new.wish.seats)
    }

    pub(super) fn open_offers(&self) -> Vec<ReservationId> {
        let is_open = |b: &Booking| b.status == ReservationStatus::Reserved && !b.is_kept;
        self.list.offers.keys().copied().filter(|id| is_open(&self.bookings[id])).collect()
    }

    fn against_the_list(&self, now: Timestamp) -> Vec<Refusal> {
        let mut reasons = Reasons::default();
        self.against_the_time(SalesChannel::Online, now, &mut reasons);
        reasons
            .refusals
            .extend((now >= self.begins_at()).then_some(Refusal::NotOnSale("the show has begun")));
        reasons.refusals
    }

    fn against_the_party(&self, it: &Application) -> Option<Refusal> {
        let had: usize = self.of_customer(Some(it.customer)).iter().map(|b| b.seats.len()).sum();
        let limit = self.facts.rules.max_seats_per_customer?;
        (had + usize::from(it.wish.seats) > limit as usize).then_some(Refusal::SeatLimit { limit })
    }

    /// The category and price at which a seat is offered.
    fn offer_price(&self, name: &str, wish: Wish) -> Option<(String, i64)> {
        let mut prices: Vec<_> =
            self.facts.prices.iter().filter(|p| p.seat_type == self.kind(name)).collect();
        for rule in self.facts.terms.iter().flat_map(|terms| &terms.categories) {
            let is_offline = !rule.channels.is_empty() && !rule.channels.contains(&SalesChannel::Online);
            if is_offline || rule.max_per_order.unwrap_or(u32::MAX) < u32::from(wish.seats) {
                prices.retain(|price| price.category != rule.code);
            }
        }
        prices.sort_by_key(|price| price.amount);
        let price = prices.iter().find(|price| price.category == "adult").or(prices.last())?;
        Some((price.category.clone(), price.amount))
    }

    fn suffice(&self, names: &[String], wish: Wish) -> bool {
        let of =
            |kind| names.iter().filter(move |n| self.kind(n) == kind && self.offer_price(n, wish).is_some());
        let general = of(SeatType::Standard).chain(of(SeatType::Premium)).count();
        if !wish.wheelchair {
            return general >= wish.seats.into();
        }
        of(SeatType::Accessible).any(|place| {
            let beside = [-1, 1].map(|step| self.beside(place, step));
            let has_companion = of(SeatType::Companion).any(|seat| beside.contains(&Some(seat.clone())));
            1 + usize::from(has_companion) + general >= wish.seats.into()
        })
    }

    fn free_names(&self) -> Vec<String> {
        self.names.iter().filter(|name| self.can_have(name, None)).cloned().collect()
    }

    pub(super) fn against_waiting(&self, command: &WaitingCommand, now: Timestamp, reasons: &mut Reasons) {
        match command {
            WaitingCommand::Leave(customer) => reasons.already = self.wish_of(*customer).is_none(),
            WaitingCommand::Pause(paused) => reasons.already = *paused == self.list.is_paused,
            WaitingCommand::Join(new) => {
                reasons.refusals.extend(self.against_the_list(now));
                reasons.already = self.wish_of(new.customer) == Some(new.wish)
                    || self.open_offers().iter().any(|id| self.bookings[id].customer == Some(new.customer));
                if reasons.already || self.is_reduction(new) {
                    return;
                }
                let joins =
                    self.list.joins.iter().filter(|customer| self.are_one(**customer, new.customer)).count();
                let holds = self
                    .of_customer(Some(new.customer))
                    .iter()
                    .any(|b| b.status == ReservationStatus::Reserved);
                let is_twin =
                    |it: &Application| it.customer != new.customer && self.are_one(it.customer, new.customer);
                for (applies, obstacle) in [
                    (self.list.is_paused, Obstacle::WaitingListPaused),
                    (!self.suffice(&self.names, new.wish), Obstacle::NoSuchSeats),
                    (self.suffice(&self.free_names(), new.wish), Obstacle::SeatsAvailable),
                    (holds, Obstacle::HoldsSeats),
                    (self.list.queue.iter().any(is_twin), Obstacle::AlreadyWaiting),
                    (joins >= 5, Obstacle::JoinedTooOften),
                ] {
                    reasons.refusals.extend(applies.then_some(Refusal::WrongState(obstacle)));
                }
                reasons.refusals.extend(self.against_the_party(new));
            }
        }
        if !reasons.already {
            self.against_the_version(reasons);
        }
    }

    pub(super) fn waits(&mut self, command: &WaitingCommand) {
        match command {
            WaitingCommand::Leave(customer) => self.list.queue.retain(|it| it.customer != *customer),
            WaitingCommand::Pause(paused) => self.list.is_paused = *paused,
            WaitingCommand::Join(new) if self.is_reduction(new) => {
                self.list.queue.iter_mut().find(|it| it.customer == new.customer).unwrap().wish = new.wish;
            }
            WaitingCommand::Join(new) => {
                self.list.queue.retain(|it| it.customer != new.customer);
                self.list.queue.push(new.clone());
                self.list.joins.push(new.customer);
            }
        }
    }

    fn end_of_offer(&self, now: Timestamp) -> Timestamp {
        let quarter = self.begins_at().duration_since(now).as_secs() / 4;
        now + SignedDuration::from_secs(quarter.clamp(600, 12 * 3_600))
    }

    pub(super) fn shortens_offers(&mut self, now: Timestamp) {
        let end = self.end_of_offer(now);
        for id in self.open_offers() {
            self.booking(id).expires_at = self.bookings[&id].expires_at.min(end);
        }
    }

    /// Makes the offers that are due. Only their ids and the choice of seats come from the core's `records`.
    pub fn offers(&mut self, records: &[CommandRecord], now: Timestamp) -> Result<(), String> {
        let mut records = records.iter();
        let is_open = !self.list.is_paused && self.against_the_list(now).is_empty();
        while let Some(place) = self.list.queue.iter().position(|it| {
            is_open && self.suffice(&self.free_names(), it.wish) && self.against_the_party(it).is_none()
        }) {
            let Application { customer, wish, origin, reference, .. } = self.list.queue.remove(place);
            let first = records.next().and_then(|record| record.events.first());
            let Some(&Event::Reserved { reservation: id, ref seats, customer: to, .. }) = first else {
                return Err(format!("{customer} gets no offer"));
            };
            let names: Vec<String> =
                seats.iter().map(|line| self.names[line.seat as usize].clone()).collect();
            let are_free = names.iter().all(|name| self.can_have(name, None));
            if to != Some(customer)
                || names.len() != usize::from(wish.seats)
                || !are_free
                || !self.suffice(&names, wish)
            {
                return Err(format!("{customer} waits for {wish:?}, but the offer is {first:?}"));
            }
            let wanted =
                names.iter().map(|name| (name.clone(), self.offer_price(name, wish).map(|price| price.0)));
            let command = ShowCommand::Reserve(Reserve {
                id,
                reference,
                customer: to,
                contact: None,
                details: None,
                selection: SeatSelection::Seats(wanted.collect()),
                items: Vec::new(),
                origin,
                by_staff: false,
                or_for_guest: None,
            })
            .into();
            let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
            self.take_effect(&request, &[], Vec::new(), now)?;
            self.booking(id).expires_at = self.end_of_offer(now);
            self.list.offers.insert(id, names.len());
        }
        records.next().map_or(Ok(()), |record| Err(format!("an offer that is not due: {record:?}")))
    }
}
