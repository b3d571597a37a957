//! Who gets free seats, which ones, and for how long.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::ReservationId;

use super::{Application, WaitingEvent, Wish, check_open};
use crate::show::orders::{within_limit, within_share_of_hall};
use crate::show::seating::{DEFAULT_CATEGORY, best_among};
use crate::{
    CommandRecord, Event, PriceLine, Refusal, Reservation, ReservationStatus, SalesChannel, SeatLine,
    SeatType, Show, WithId,
};

/// An offer takes this part of the time until the show, so that those behind it get their turn.
const PART_OF_TIME_LEFT: i32 = 4;
/// In ordinary holds. Twelve hours by default, so that an offer outlasts a night.
const LONGEST: i32 = 72;

/// The offer to the first entry that the free seats serve completely. Entries before it keep their places.
pub fn next_offer(show: &Show, now: Timestamp) -> Option<CommandRecord> {
    if show.waiting.queue().next().is_none() || show.waiting.is_paused || check_open(show, now).is_err() {
        return None;
    }
    let (supply, mut served) = (Supply::free(show), BTreeMap::new());
    let first = show.waiting.queue().map(|entry| &entry.application).find(|it| {
        *served.entry(it.wish).or_insert_with(|| supply.serves(it.wish)) && may_hold(show, it, now).is_ok()
    })?;
    let mut ids = (0..=u32::MAX).map(|n| ReservationId::new(show.id(), now, first.chance.wrapping_add(n)));
    let reservation = ids.find(|id| !show.sales.reservations.contains_key(id))?;
    let (seats, until) = (supply.lines(first.wish)?, deadline(show, show.begins_at(), now));
    let reserved = Event::reserved(
        reservation,
        first.reference.clone(),
        Some(first.customer),
        first.origin,
        seats,
        until,
    );
    let offered = Event::Waiting(Box::new(WaitingEvent::Offered { customer: first.customer, reservation }));
    Some(CommandRecord::new(now, vec![reserved, offered]))
}

/// An offer has the limits of a hold. They apply on joining, and again when it is the entry's turn.
pub(super) fn may_hold(show: &Show, application: &Application, now: Timestamp) -> Result<(), Refusal> {
    let (customer, seats) = (Some(application.customer), usize::from(application.wish.seats));
    within_limit(show, show.sales.seats_of(customer) + seats)?;
    within_share_of_hall(show, customer, application.origin, seats, now)
}

fn deadline(show: &Show, begins_at: Timestamp, now: Timestamp) -> Timestamp {
    let hold = show.plan.hold();
    let secs = (begins_at.duration_since(now) / PART_OF_TIME_LEFT).as_secs();
    now + jiff::SignedDuration::from_secs(secs).clamp(hold, hold * LONGEST)
}

/// The offers that are neither accepted nor over.
pub(super) fn open_offers(show: &Show) -> impl Iterator<Item = WithId<'_, Reservation>> {
    let all = show.waiting.offers.keys().filter_map(|id| show.sales.reservations.get(id));
    all.filter(|offer| offer.status == ReservationStatus::Reserved && !offer.pays_at_counter)
}

/// Shortens open offers if the show begins earlier. Each gets an event, which tells its customer of the new time.
pub(crate) fn follow_start(show: &Show, begins_at: Timestamp, now: Timestamp) -> impl Iterator<Item = Event> {
    open_offers(show).map(move |offer| Event::Extended {
        reservation: offer.id,
        expires_at: offer.expires_at.time().min(deadline(show, begins_at, now)),
    })
}

/// Seats from which wishes are served.
pub(super) struct Supply<'a> {
    show: &'a Show,
    by_type: BTreeMap<SeatType, Vec<u32>>,
}

impl<'a> Supply<'a> {
    pub fn free(show: &'a Show) -> Self {
        Self::of(show, |seat| show.seats[seat as usize].is_free())
    }

    pub fn of(show: &'a Show, counts: impl Fn(u32) -> bool) -> Self {
        let mut by_type = BTreeMap::<_, Vec<_>>::new();
        for seat in show.plan.present().filter(|seat| counts(*seat)) {
            by_type.entry(show.plan.place(seat).kind).or_default().push(seat);
        }
        Self { show, by_type }
    }

    pub fn serves(&self, wish: Wish) -> bool {
        self.for_wheelchair(wish)
            .is_some_and(|seats| seats.len() + self.general(wish).count() >= wish.seats.into())
    }

    fn lines(&self, wish: Wish) -> Option<Vec<SeatLine>> {
        let (plan, mut seats) = (&self.show.plan, self.for_wheelchair(wish)?);
        let missing = usize::from(wish.seats).saturating_sub(seats.len());
        if missing > 0 {
            // Dearer seats only if the standard ones are too few.
            let standard = self.priced(SeatType::Standard, wish);
            let choice =
                if standard.len() >= missing { standard.to_vec() } else { self.general(wish).collect() };
            let mut open = vec![false; plan.present().end as usize];
            for seat in choice {
                open[seat as usize] = true;
            }
            seats.extend(best_among(self.show, &open, missing)?);
        }
        let line = |seat: u32| {
            let price = self.price(plan.place(seat).kind, wish)?;
            Some(SeatLine { seat, category: price.category.clone(), amount: price.amount, discount: 0 })
        };
        seats.into_iter().map(line).collect()
    }

    /// The wheelchair place of a wish, if possible with a companion seat. `None` if it needs one and there is none.
    fn for_wheelchair(&self, wish: Wish) -> Option<Vec<u32>> {
        if !wish.wheelchair {
            return Some(Vec::new());
        }
        let (places, companions) =
            (self.priced(SeatType::Accessible, wish), self.priced(SeatType::Companion, wish));
        let pair = |place: &u32| {
            let mut beside = self.show.plan.beside(*place).into_iter().flatten();
            Some(vec![*place, beside.find(|seat| wish.seats > 1 && companions.binary_search(seat).is_ok())?])
        };
        places.iter().find_map(pair).or_else(|| places.first().map(|place| vec![*place]))
    }

    fn general(&self, wish: Wish) -> impl Iterator<Item = u32> {
        let types = SeatType::ALL.into_iter().filter(|kind| kind.is_general());
        types.flat_map(move |kind| self.priced(kind, wish)).copied()
    }

    fn priced(&self, kind: SeatType, wish: Wish) -> &[u32] {
        self.by_type.get(&kind).filter(|_| self.price(kind, wish).is_some()).map_or(&[], Vec::as_slice)
    }

    /// The default category or else the dearest, of those that the whole party could buy online.
    fn price(&self, kind: SeatType, wish: Wish) -> Option<&'a PriceLine> {
        let is_allowed = |line: &PriceLine| {
            let categories = self.show.sales.terms().into_iter().flat_map(|terms| &terms.categories);
            categories.filter(|category| category.code == line.category).all(|category| {
                (category.channels.is_empty() || category.channels.contains(&SalesChannel::Online))
                    && category.max_per_order.is_none_or(|limit| limit >= u32::from(wish.seats))
            })
        };
        let lines =
            self.show.plan.facts.prices.iter().filter(|line| line.seat_type == kind && is_allowed(line));
        lines.max_by_key(|line| (line.category == DEFAULT_CATEGORY, line.amount))
    }
}
