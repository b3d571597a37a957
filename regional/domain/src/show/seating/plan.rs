//! The data of a show that rarely changes after its creation: its seats, facts and prices. All copies of the show's
//! state share it, and all shows with the same hall share the hall.
//!
//! Invariant: an index names the same seat for ever. When the show moves, the new hall's seats get the next indices, so
//! earlier events and ended reservations keep their meaning.

use std::fmt;
use std::ops::Range;
use std::sync::{Arc, LazyLock, Mutex, Weak};

use hashbrown::HashTable;
use jiff::SignedDuration;
use thin_vec::ThinVec;
use types::Money;
use unicode_normalization::UnicodeNormalization;

use crate::compact::{Index, hash};
use crate::journal::snapshot::{Pack, Reader, Writer, packed};
use crate::legacy::without_hyphen;
use crate::{Created, PlanRow, SeatType, ShowHall, neighbours, seat_name};

/// The fixed properties of one seat.
#[derive(Clone, Copy, Debug)]
pub struct Place<'a> {
    /// For example `A1`.
    pub name: &'a str,
    pub kind: SeatType,
}

/// The position of a seat: `x` in seats to the right, `y` in rows from the screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub x: f32,
    pub y: f32,
}

/// One row. Rows are sorted from the screen to the back.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: Box<str>,
    /// Counted from the first seat of its hall.
    pub seats: Range<u32>,
}

#[derive(Clone)]
pub struct Plan {
    /// Without `rows`: the hall stores them in a twentieth of the memory.
    pub facts: Created,
    hall: Arc<Hall>,
    /// The index of its first seat.
    first: u32,
    /// The earlier halls, each with the index of its first seat.
    former: ThinVec<(u32, Arc<Hall>)>,
}

/// The seats of a show, as listed in its journal.
struct Hall {
    /// The names of all seats, concatenated; `ends` holds the end of each.
    names: Box<str>,
    ends: Box<[u32]>,
    kinds: Box<[SeatType]>,
    spots: Box<[Spot]>,
    /// The seats directly to the left and right of each.
    beside: Box<[[Option<u32>; 2]]>,
    rows: Box<[Row]>,
    by_name: Index<u32>,
    /// The x coordinate of the screen's middle; the least and the greatest y of a seat.
    middle: f32,
    depth: (f32, f32),
}

/// A hall with its hash.
type Hashed = (u64, Weak<Hall>);

/// All halls of the shows in memory, by content. Sharing a hall only saves memory; it has no visible effect.
static HALLS: LazyLock<Mutex<HashTable<Hashed>>> = LazyLock::new(Mutex::default);

impl fmt::Debug for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (&self.facts, &self.hall.rows).fmt(f)
    }
}

impl Hall {
    fn new(plan: Vec<PlanRow>) -> Self {
        let (mut names, mut ends, mut kinds) = (String::new(), Vec::new(), Vec::new());
        let (mut spots, mut beside) = (Vec::new(), Vec::new());
        let mut rows = Vec::with_capacity(plan.len());
        for (y, row) in (0_u16..).zip(plan) {
            let first = count(&spots);
            for (x, seat) in (0_u16..).zip(&row.seats) {
                names.push_str(&seat_name(&row.row, &row.separator, &seat.number));
                ends.push(u32::try_from(names.len()).expect("a hall's names take less than 4 GiB"));
                kinds.push(seat.kind);
                // Older journals contain no positions. The seats of a row are then placed side by side from the left.
                spots.push(Spot {
                    x: seat.x.unwrap_or_else(|| x.into()),
                    y: seat.y.or(row.y).unwrap_or_else(|| y.into()),
                });
            }
            let in_hall = |seat: usize| first + u32::try_from(seat).expect("fewer than in the hall");
            let of_row = neighbours(&spots[first as usize..]);
            beside.extend(of_row.into_iter().map(|seats| seats.map(|seat| seat.map(in_hall))));
            rows.push(Row { name: row.row.into(), seats: first..count(&spots) });
        }
        let range = |of: fn(&Spot) -> f32| {
            let values = || spots.iter().map(of);
            (values().fold(f32::INFINITY, f32::min), values().fold(f32::NEG_INFINITY, f32::max))
        };
        let (left, right) = range(|spot| spot.x);
        let depth = range(|spot| spot.y);
        let hall = Self {
            names: names.into(),
            ends: ends.into(),
            kinds: kinds.into(),
            by_name: Index::default(),
            spots: spots.into(),
            beside: beside.into(),
            rows: rows.into(),
            middle: (left + right) / 2.0,
            depth,
        };
        hall.indexed()
    }

    fn indexed(self) -> Self {
        let mut by_name = Index::with_capacity(self.spots.len());
        for seat in 0..count(&self.spots) {
            let name = |seat: u32| self.place(seat).name;
            // If two seats have the same name, the name refers to the last one.
            by_name.replace(hash(name(seat)), seat, |s| name(s) == name(seat), |s| hash(name(s)));
        }
        Self { by_name, ..self }
    }

    /// Returns an equal hall that is already in memory, or stores this one.
    fn shared(self) -> Arc<Self> {
        let hashed = hash((&self.names, &self.ends));
        let mut halls = HALLS.lock().expect("no code panics while holding it");
        let present = halls.iter_hash(hashed).filter_map(|(_, hall)| hall.upgrade());
        if let Some(same) = present.into_iter().find(|hall| hall.is_like(&self)) {
            return same;
        }
        let hall = Arc::new(self);
        if halls.len() == halls.capacity() {
            halls.retain(|(_, hall)| hall.strong_count() > 0);
        }
        halls.insert_unique(hashed, (hashed, Arc::downgrade(&hall)), |(hashed, _)| *hashed);
        hall
    }

    fn is_like(&self, other: &Self) -> bool {
        self.names == other.names
            && self.ends == other.ends
            && self.kinds == other.kinds
            && self.spots == other.spots
            && self.rows == other.rows
    }

    fn place(&self, seat: u32) -> Place<'_> {
        let at = seat as usize;
        let begin = at.checked_sub(1).map_or(0, |before| self.ends[before]);
        Place { name: &self.names[begin as usize..self.ends[at] as usize], kind: self.kinds[at] }
    }
}

impl Plan {
    pub(crate) fn new(mut facts: Created) -> Self {
        let hall = Hall::new(std::mem::take(&mut facts.rows)).shared();
        Self { facts, hall, first: 0, former: ThinVec::new() }
    }

    pub(crate) fn move_to(&mut self, hall: &ShowHall, rows: Vec<PlanRow>) {
        let first = self.present().end;
        let old = std::mem::replace(&mut self.hall, Hall::new(rows).shared());
        self.former.push((std::mem::replace(&mut self.first, first), old));
        let facts = &mut self.facts;
        (facts.hall, facts.layout_version) = (hall.id, hall.layout_version);
        (facts.hall_name, facts.rules.free_seating) = (hall.name.clone(), hall.free_seating);
    }

    pub fn hall(&self) -> ShowHall {
        let facts = &self.facts;
        ShowHall {
            id: facts.hall,
            name: facts.hall_name.clone(),
            layout_version: facts.layout_version,
            free_seating: facts.rules.free_seating,
        }
    }

    /// The number of halls that the show has had, with the present one.
    pub fn halls(&self) -> usize {
        self.former.len() + 1
    }

    /// The indices of the present hall's seats.
    pub fn present(&self) -> Range<u32> {
        self.first..self.first + self.seats()
    }

    /// The plan without the earlier halls, so that its indices begin at 0.
    pub fn without_past(self: &Arc<Self>) -> Arc<Self> {
        if self.former.is_empty() {
            return self.clone();
        }
        Arc::new(Self { first: 0, former: ThinVec::new(), ..Self::clone(self) })
    }

    /// Whether the present halls of both have the same layout.
    pub fn has_seats_of(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.hall, &other.hall)
    }

    /// The hall of a seat, and the index of that hall's first seat.
    fn hall_of(&self, seat: u32) -> (&Hall, u32) {
        if seat >= self.first {
            return (&self.hall, self.first);
        }
        let (first, hall) = self.former.iter().rfind(|(first, _)| *first <= seat).expect("one begins at 0");
        (hall, *first)
    }

    /// The seat of the present hall that has the name of this one.
    pub(crate) fn namesake(&self, seat: u32) -> Option<u32> {
        let name = self.place(seat).name;
        self.seat(name).filter(|found| self.place(*found).name == name)
    }

    /// How long an unpaid reservation keeps its seats.
    pub fn hold(&self) -> SignedDuration {
        SignedDuration::from_secs(self.facts.rules.hold_secs.into())
    }

    /// The number of seats in the present hall.
    pub fn seats(&self) -> u32 {
        count(&self.hall.spots)
    }

    pub fn rows(&self) -> &[Row] {
        &self.hall.rows
    }

    pub fn at(&self, seat: u32) -> Spot {
        let (hall, first) = self.hall_of(seat);
        hall.spots[(seat - first) as usize]
    }

    pub(crate) fn middle(&self) -> f32 {
        self.hall.middle
    }

    pub(crate) fn depth(&self) -> (f32, f32) {
        self.hall.depth
    }

    /// The seats directly to the left and right of this one: in the same row, with no aisle between them.
    pub(crate) fn beside(&self, seat: u32) -> [Option<u32>; 2] {
        let (hall, first) = self.hall_of(seat);
        hall.beside[(seat - first) as usize].map(|beside| beside.map(|beside| first + beside))
    }

    /// The seats that stand side by side, from the left: each list ends at an aisle, a gap or a wall.
    pub(crate) fn blocks(&self) -> impl Iterator<Item = Vec<u32>> {
        let first = self.present().filter(|seat| self.beside(*seat)[0].is_none());
        first.map(|first| std::iter::successors(Some(first), |seat| self.beside(*seat)[1]).collect())
    }

    /// The index of the present hall's seat with this name. The hyphen after the row may be missing if only one seat fits.
    pub fn seat(&self, name: &str) -> Option<u32> {
        let exact =
            |name: &str| self.hall.by_name.find(hash(name), |seat| self.hall.place(seat).name == name);
        let find = |name: &str| exact(name).or_else(|| without_hyphen(name, self.rows(), exact));
        // Halls store composed letters, and some keyboards send `Ä` as two characters.
        let composed = || (!name.is_ascii()).then(|| find(&name.nfc().collect::<String>())).flatten();
        find(name).or_else(composed).map(|seat| self.first + seat)
    }

    pub fn place(&self, seat: u32) -> Place<'_> {
        let (hall, first) = self.hall_of(seat);
        hall.place(seat - first)
    }

    /// The seats of the present hall, in their order.
    pub fn places(&self) -> impl Iterator<Item = Place<'_>> {
        (0..self.seats()).map(|seat| self.hall.place(seat))
    }

    /// The price of a seat for a category of visitor, in minor units.
    pub fn price(&self, seat: u32, category: &str) -> Option<i64> {
        let (hall, first) = self.hall_of(seat);
        let kind = hall.kinds[(seat - first) as usize];
        let line = self.facts.prices.iter().find(|p| p.seat_type == kind && p.category == category);
        line.map(|p| p.amount)
    }

    pub fn money(&self, amount: i64) -> Money {
        Money::new(amount, self.facts.currency)
    }
}

fn count(spots: &[Spot]) -> u32 {
    u32::try_from(spots.len()).expect("a hall has less than four billion seats")
}

packed!(struct Plan { facts, hall, first, former });
packed!(struct Hall { names, ends, kinds, spots, beside, rows, middle, depth } without { by_name } then indexed);
packed!(struct Spot { x, y });
packed!(struct Row { name, seats });

impl Pack for Arc<Hall> {
    fn pack(&self, writer: &mut Writer) {
        Hall::pack(self, writer);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        Hall::unpack(reader).map(Hall::shared)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::facts;

    #[test]
    fn only_shows_of_the_same_hall_share_a_plan() {
        let (first, second) = (Plan::new(facts()), Plan::new(facts()));
        assert!(Arc::ptr_eq(&first.hall, &second.hall));
        let mut other = facts();
        other.rows[0].seats[0].x = Some(9.0);
        let other = Plan::new(other);
        assert!(!Arc::ptr_eq(&first.hall, &other.hall));
        assert_eq!((first.at(0).x, other.at(0).x), (second.at(0).x, 9.0));
    }
}
