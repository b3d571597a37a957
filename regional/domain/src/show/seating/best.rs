//! Finds the best available seats: in one row, side by side, near the middle of the screen, and without
//! leaving a single free seat. If no such seats remain, the search relaxes one condition after the other.
//!
//! The search is part of the decision, so no other buyer can take the seats between suggestion and
//! reservation. A request that names no seat type never gets accessible or companion seats.

use crate::{Plan, SeatType, Sells, Show, ShowStatus, Spot};

/// The preferred depth in the hall, from 0 at the first row to 1 at the last.
pub(super) const IDEAL_DEPTH: f32 = 0.65;
/// A distance of one row counts as much as this many seats to the side, because people prefer a seat further
/// to the side to one nearer to the screen.
const ROW_WEIGHT: f32 = 1.5;
/// The cost of leaving a single free seat, as a distance from the best place.
const ORPHAN_COST: f32 = 1_000.0;

/// The best `count` free seats that have a price in `category`; `None` if fewer are free. Without `kind`:
/// standard seats or, if the hall has none, any except accessible and companion seats.
pub fn best_seats(show: &Show, count: usize, kind: Option<SeatType>, category: &str) -> Option<Vec<u32>> {
    best_seats_except(show, count, kind, &[category], |_| false)
}

/// As [`best_seats`], with a price in all `categories`, and without the seats that are `excluded`.
pub(crate) fn best_seats_except(
    show: &Show,
    count: usize,
    kind: Option<SeatType>,
    categories: &[&str],
    excluded: impl Fn(u32) -> bool,
) -> Option<Vec<u32>> {
    if count == 0 {
        return None;
    }
    let open = (0..).zip(open_seats(show, kind, categories));
    let open: Vec<bool> = open.map(|(seat, is_open)| is_open && !excluded(seat)).collect();
    best_among(show, &open, count)
}

/// `open` says of each seat whether it may be chosen. `count` is at least 1.
pub(crate) fn best_among(show: &Show, open: &[bool], count: usize) -> Option<Vec<u32>> {
    side_by_side(show, open, count).or_else(|| near_each_other(show, open, count))
}

/// The number of seats from which such a request could choose.
pub fn free_of(show: &Show, kind: Option<SeatType>, categories: &[&str]) -> usize {
    open_seats(show, kind, categories).into_iter().filter(|open| *open).count()
}

/// For each seat, whether the request may get it.
fn open_seats(show: &Show, kind: Option<SeatType>, categories: &[&str]) -> Vec<bool> {
    let kind = kind.or_else(|| general_kind(&show.plan));
    let open = (0..show.plan.present().end).map(|seat| {
        let place = show.plan.place(seat);
        let wanted = kind.map_or_else(|| place.kind.is_general(), |kind| place.kind == kind);
        let is_free = show.is_available(seat) && show.status == ShowStatus::Scheduled;
        is_free && wanted && categories.iter().all(|category| show.plan.price(seat, category).is_some())
    });
    open.collect()
}

fn general_kind(plan: &Plan) -> Option<SeatType> {
    plan.places().any(|place| place.kind == SeatType::Standard).then_some(SeatType::Standard)
}

/// The adjacent seats with the lowest cost. The work does not depend on `count`.
fn side_by_side(show: &Show, open: &[bool], count: usize) -> Option<Vec<u32>> {
    let discomfort = |seat: &u32| f64::from(show.plan.discomfort(*seat));
    let mut best: Option<(f32, Vec<u32>)> = None;
    for block in show.plan.blocks() {
        for run in block.split(|seat| !open[*seat as usize]).filter(|run| run.len() >= count) {
            // With twice the precision of its terms, the running sum collects no error.
            let mut sum: f64 = run[..count - 1].iter().map(discomfort).sum();
            for seats in run.windows(count) {
                sum += discomfort(&seats[count - 1]);
                let cost = (sum / count as f64) as f32 + ORPHAN_COST * orphans(show, seats) as f32;
                sum -= discomfort(&seats[0]);
                if best.as_ref().is_none_or(|(least, _)| cost < *least) {
                    best = Some((cost, seats.to_vec()));
                }
            }
        }
    }
    best.map(|(_, seats)| seats)
}

/// The number of single free seats that taking these adjacent seats would leave beside them.
fn orphans(show: &Show, seats: &[u32]) -> usize {
    let left = seats.first().and_then(|first| show.plan.beside(*first)[0]);
    let right = seats.last().and_then(|last| show.plan.beside(*last)[1]);
    // Only the two ends have free neighbours.
    let taken = |seat: u32| [seats.first(), seats.last()].contains(&Some(&seat));
    left.into_iter().chain(right).filter(|seat| show.is_single_gap(*seat, &taken, true)).count()
}

/// A free seat in the search of [`near_each_other`].
struct Candidate {
    seat: u32,
    at: Spot,
    discomfort: f32,
    /// The distance from the nearest chosen seat.
    near: f32,
}

/// For halls without enough adjacent seats: chooses one seat after the other, each the nearest to those
/// already chosen. Each choice takes one pass over the free seats.
fn near_each_other(show: &Show, open: &[bool], count: usize) -> Option<Vec<u32>> {
    let plan = &show.plan;
    let candidate =
        |seat| Candidate { seat, at: plan.at(seat), discomfort: plan.discomfort(seat), near: f32::INFINITY };
    let mut left: Vec<Candidate> =
        (0..).zip(open).filter(|(_, open)| **open).map(|(seat, _)| candidate(seat)).collect();
    if left.len() < count {
        return None;
    }
    let (mut next, _) =
        left.iter().enumerate().min_by(|(_, a), (_, b)| a.discomfort.total_cmp(&b.discomfort))?;
    let mut chosen: Vec<u32> = Vec::with_capacity(count);
    while chosen.len() < count {
        let last = left.swap_remove(next);
        chosen.push(last.seat);
        let mut least = f32::INFINITY;
        next = 0;
        for (index, free) in left.iter_mut().enumerate() {
            free.near = free.near.min(distance(free.at, last.at));
            let cost = free.near + free.discomfort / 1_000.0;
            if cost < least {
                (next, least) = (index, cost);
            }
        }
    }
    chosen.sort_unstable();
    Some(chosen)
}

pub(super) fn distance(a: Spot, b: Spot) -> f32 {
    (a.x - b.x).abs() + ROW_WEIGHT * (a.y - b.y).abs()
}

impl Plan {
    /// The distance of a seat from the best place of the hall, where it is 0.
    fn discomfort(&self, seat: u32) -> f32 {
        let at = self.at(seat);
        let (low, high) = self.depth();
        let ideal = low + (high - low) * IDEAL_DEPTH;
        (at.x - self.middle()).abs() + ROW_WEIGHT * (at.y - ideal).abs()
    }
}
