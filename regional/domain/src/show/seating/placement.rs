//! Finds seats in another hall for the reservations of a show.
//!
//! Who gets seats is decided first: paid reservations before holds, and earlier before later. Then large groups choose
//! before small ones: side by side, at about their old place in the hall, and on seats of their old type.
//!
//! Invariants: a reservation gets all its seats or none. A wheelchair place becomes a wheelchair place, and nothing else
//! does. A companion seat goes only with the wheelchair place beside it.

use std::cmp::Reverse;

use types::ReservationId;

use super::best::{IDEAL_DEPTH, distance};
use crate::{Plan, ReservationStatus, SeatType, Show, Spot};

/// The costs of a choice, as distances from the wanted place: for a seat of a lower type, for one of a higher type, and for
/// leaving a single free seat.
const LOWER_COST: f32 = 30.0;
const HIGHER_COST: f32 = 5.0;
const ORPHAN_COST: f32 = 2.0;
/// For each seat that stays free beside a group, when the hall is filled tightly.
const LEFTOVER_COST: f32 = 1_000.0;

/// The old and the new seat of each line of a reservation.
pub(super) type Moves = Vec<(u32, u32)>;

pub(super) struct Placement {
    pub placed: Vec<(ReservationId, Moves)>,
    pub unplaced: Vec<ReservationId>,
}

#[derive(Clone)]
struct Party {
    id: ReservationId,
    moves: Moves,
    /// The old seats that have no successor yet.
    rest: Vec<u32>,
}

#[derive(Clone)]
struct Room<'a> {
    /// With the new hall as the present one.
    plan: &'a Plan,
    /// By index.
    is_free: Vec<bool>,
    blocks: &'a [Vec<u32>],
}

/// `keeps_names`: reservations stay on the seats with the same names, if these exist. `closed` seats go to nobody.
pub(super) fn place(show: &Show, plan: &Plan, keeps_names: bool, closed: &[u32]) -> Placement {
    let blocks: Vec<Vec<u32>> = plan.blocks().collect();
    let is_free = (0..plan.present().end).map(|seat| plan.present().contains(&seat)).collect();
    let mut room = Room { plan, is_free, blocks: &blocks };
    closed.iter().for_each(|seat| room.is_free[*seat as usize] = false);
    let (before, after) = (Extent::of(&show.plan), Extent::of(plan));
    let aim = |seats: &[u32]| {
        if show.plan.facts.rules.free_seating {
            after.best()
        } else {
            after.like(&before, middle(plan, seats))
        }
    };

    let (mut parties, unplaced) = admit(show, &mut room, keeps_names, &aim);
    for party in &mut parties {
        if plan.facts.rules.free_seating {
            let places: Vec<u32> = room.general().take(party.rest.len()).collect();
            room.seat(party, &places);
        } else if keeps_names {
            let open = |seat: &u32| plan.namesake(*seat).filter(|new| room.is_open(*new));
            let same: Option<Vec<u32>> = party.rest.iter().map(open).collect();
            room.seat(party, &same.unwrap_or_default());
        }
    }
    // Companions first, because they must sit near a wheelchair place.
    parties.sort_by_key(|party| (party.moves.is_empty(), Reverse(party.rest.len())));
    let (mut seated, splits) = room.clone().fill(parties.clone(), false, &aim);
    if splits > 0 {
        let (tight, fewer) = room.fill(parties, true, &aim);
        if fewer < splits {
            seated = tight;
        }
    }
    seated.sort_by_key(|party| party.id);
    Placement { placed: seated.into_iter().map(|party| (party.id, party.moves)).collect(), unplaced }
}

/// The reservations for which there is room, with their wheelchair places and companion seats, and the others.
fn admit(
    show: &Show,
    room: &mut Room<'_>,
    keeps_names: bool,
    aim: &impl Fn(&[u32]) -> Spot,
) -> (Vec<Party>, Vec<ReservationId>) {
    let plan = room.plan;
    let mut live: Vec<_> = show.sales.reservations.values().filter(|order| order.is_live()).collect();
    live.sort_by_key(|order| {
        let is_paying = show.sales.payments_of(order).any(|payment| payment.is_open());
        (order.status != ReservationStatus::Paid, !is_paying, order.created_at)
    });
    let mut left = room.general().count();
    let (mut parties, mut unplaced) = (Vec::new(), Vec::new());
    for order in live {
        let mut seats: Vec<u32> = order.seats.iter().map(|line| line.seat).collect();
        seats.sort_by_key(|seat| (plan.place(*seat).kind != SeatType::Companion, *seat));
        let (wheelchairs, rest): (Vec<u32>, Vec<u32>) =
            seats.into_iter().partition(|seat| plan.place(*seat).kind == SeatType::Accessible);
        let mut party = Party { id: order.id, moves: Vec::new(), rest };
        let has_places =
            wheelchairs.iter().all(|old| room.seat_wheelchair(&mut party, *old, keeps_names, aim));
        if has_places && party.rest.len() <= left {
            left -= party.rest.len();
            parties.push(party);
        } else {
            party.moves.iter().for_each(|(_, new)| room.is_free[*new as usize] = true);
            unplaced.push(order.id);
        }
    }
    (parties, unplaced)
}

impl Room<'_> {
    fn has(&self, seat: u32, kind: SeatType) -> bool {
        self.is_free[seat as usize] && self.plan.place(seat).kind == kind
    }

    /// Whether the seat is free for anybody.
    fn is_open(&self, seat: u32) -> bool {
        self.is_free[seat as usize] && self.plan.place(seat).kind.is_general()
    }

    fn general(&self) -> impl Iterator<Item = u32> {
        self.plan.present().filter(|seat| self.is_open(*seat))
    }

    /// Gives these seats to the first of the party who have none.
    fn seat(&mut self, party: &mut Party, seats: &[u32]) {
        seats.iter().for_each(|seat| self.is_free[*seat as usize] = false);
        party.moves.extend(party.rest.drain(..seats.len()).zip(seats.iter().copied()));
    }

    /// False if no wheelchair place is left.
    fn seat_wheelchair(
        &mut self,
        party: &mut Party,
        old: u32,
        keeps_names: bool,
        aim: &impl Fn(&[u32]) -> Spot,
    ) -> bool {
        let plan = self.plan;
        let wanted = party.moves.first().map_or_else(|| aim(&[old]), |(_, new)| plan.at(*new));
        let namesake = plan.namesake(old).filter(|_| keeps_names);
        let cost = |seat: &u32| {
            let has_companion =
                plan.beside(*seat).into_iter().flatten().any(|b| self.has(b, SeatType::Companion));
            let misfit = if has_companion == party.rest.is_empty() { LOWER_COST } else { 0.0 };
            if namesake == Some(*seat) { -1.0 } else { misfit + distance(plan.at(*seat), wanted) }
        };
        let places = plan.present().filter(|seat| self.has(*seat, SeatType::Accessible));
        let Some(new) = places.min_by(|a, b| cost(a).total_cmp(&cost(b))) else { return false };
        self.is_free[new as usize] = false;
        party.moves.push((old, new));
        for beside in plan.beside(new).into_iter().flatten() {
            let may_move = |seat: &u32| {
                !keeps_names
                    || plan.place(*seat).kind == SeatType::Companion
                    || plan.namesake(*seat).is_none()
            };
            if self.has(beside, SeatType::Companion) && party.rest.first().is_some_and(may_move) {
                self.seat(party, &[beside]);
            }
        }
        true
    }

    /// Seats everybody, and counts how often a group was divided. `is_tight`: leaves as few gaps as possible, wherever the
    /// groups sat before.
    fn fill(
        mut self,
        mut parties: Vec<Party>,
        is_tight: bool,
        aim: &impl Fn(&[u32]) -> Spot,
    ) -> (Vec<Party>, usize) {
        let mut splits = 0;
        for party in &mut parties {
            while !party.rest.is_empty() {
                let wanted =
                    party.moves.last().map_or_else(|| aim(&party.rest), |(_, new)| self.plan.at(*new));
                let ranks = party.rest.iter().map(|seat| self.plan.place(*seat).kind.rank());
                let seats = self.best(party.rest.len(), wanted, ranks.max().unwrap_or(0), is_tight);
                assert!(!seats.is_empty(), "only as many were admitted as there are seats");
                self.seat(party, &seats);
                splits += usize::from(!party.rest.is_empty());
            }
        }
        (parties, splits)
    }

    /// The best `count` adjacent seats, or as many as there are side by side.
    fn best(&self, count: usize, wanted: Spot, rank: u8, is_tight: bool) -> Vec<u32> {
        let runs = self.blocks.iter().flat_map(|block| block.split(|seat| !self.is_open(*seat)));
        let runs: Vec<&[u32]> = runs.filter(|run| !run.is_empty()).collect();
        let count = runs.iter().map(|run| run.len()).max().unwrap_or(1).min(count);
        let misfit = |seat: &u32| match self.plan.place(*seat).kind.rank() {
            own if own < rank => LOWER_COST,
            own if own > rank => HIGHER_COST,
            _ => 0.0,
        };
        let mut best: (f32, &[u32]) = (f32::INFINITY, &[]);
        for run in runs {
            for (left, seats) in run.windows(count).enumerate() {
                let (right, ends) = (run.len() - count - left, [seats[0], seats[count - 1]]);
                let gaps = match (is_tight, left.min(right)) {
                    (false, _) => ORPHAN_COST * f32::from(u8::from(left == 1) + u8::from(right == 1)),
                    (true, 0) => LEFTOVER_COST * (left + right) as f32,
                    (true, _) => continue,
                };
                let cost =
                    gaps + distance(middle(self.plan, &ends), wanted) + ends.iter().map(misfit).sum::<f32>();
                if best.1.is_empty() || cost < best.0 {
                    best = (cost, seats);
                }
            }
        }
        best.1.to_vec()
    }
}

fn middle(plan: &Plan, seats: &[u32]) -> Spot {
    let mean =
        |of: fn(Spot) -> f32| seats.iter().map(|seat| of(plan.at(*seat))).sum::<f32>() / seats.len() as f32;
    Spot { x: mean(|spot| spot.x), y: mean(|spot| spot.y) }
}

/// The least and the greatest coordinates of a hall's seats.
struct Extent {
    x: (f32, f32),
    y: (f32, f32),
}

impl Extent {
    fn of(plan: &Plan) -> Self {
        let left = plan.present().map(|seat| plan.at(seat).x).fold(f32::INFINITY, f32::min);
        Self { x: (left, 2.0 * plan.middle() - left), y: plan.depth() }
    }

    fn at(&self, across: f32, deep: f32) -> Spot {
        Spot { x: self.x.0 + across * (self.x.1 - self.x.0), y: self.y.0 + deep * (self.y.1 - self.y.0) }
    }

    fn best(&self) -> Spot {
        self.at(0.5, IDEAL_DEPTH)
    }

    /// The place in this hall that corresponds to `spot` in the other.
    fn like(&self, other: &Self, spot: Spot) -> Spot {
        let share =
            |value: f32, (low, high): (f32, f32)| if high > low { (value - low) / (high - low) } else { 0.5 };
        self.at(share(spot.x, other.x), share(spot.y, other.y))
    }
}

impl Plan {
    /// Whether the seats are side by side, without a gap or an aisle.
    pub fn are_together(&self, seats: &[u32]) -> bool {
        let is_first = |seat: &&u32| self.beside(**seat)[0].is_none_or(|left| !seats.contains(&left));
        seats.iter().filter(is_first).count() <= 1
    }
}
