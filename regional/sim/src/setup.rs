//! The parameters of one seed: the size of the platform, the quality of the network, and the kinds of faults.
//! Each seed has a few kinds of faults only, so that they reach states that all kinds together would prevent.

use domain::{Created, Event, MenuItem, PlanRow, PlanSeat, PriceLine, RefundTier, Rules, SeatType, Terms};
use jiff::{SignedDuration, Timestamp};
use types::{CinemaId, HallId, JournalId, Money, MovieId, RegionName, ShowId};
use uuid::Uuid;

use crate::event::Ms;
use crate::random::Random;

#[derive(Clone, Debug)]
pub struct Setup {
    pub regions: u8,
    /// Processes in each region.
    pub slots: u8,
    pub shows: u8,
    pub clients: u32,
    /// The time at which faults end.
    pub chaos: Ms,
    /// The latency between regions, in one direction.
    pub latency: (Ms, Ms),
    /// How many messages of a thousand are lost, doubled or late.
    pub lose: u64,
    pub double: u64,
    pub late: u64,
    /// How many transactions of a thousand have an outcome that the process does not learn.
    pub unknown: u64,
    /// How many calls of a thousand to the provider are lost, in each direction.
    pub provider: u64,
    /// The time between two actions of a client, in milliseconds.
    pub think: (Ms, Ms),
    /// The kinds of faults as a set of bits, and the time between two faults.
    pub kinds: u32,
    pub pause: (Ms, Ms),
    pub small_messages: bool,
    /// The maximum number of entries in one answer to Fetch.
    pub page: usize,
    pub emphasis: Emphasis,
    /// How long a process keeps a request before its caller times out. None: as long as the gateway waits.
    pub patience: Option<Ms>,
    /// How long a transaction takes on a slow machine, also after everything healed.
    pub slow_machine: Option<(Ms, Ms)>,
    /// Until then, leaders decide under platform version 2.
    pub upgraded_at: Ms,
}

/// A journal, and what its first leader writes.
pub struct Opening {
    pub journal: JournalId,
    pub home: RegionName,
    pub events: Vec<Event>,
}

impl Opening {
    pub fn created(facts: &Created) -> Self {
        let events = vec![Event::Created(Box::new(facts.clone()))];
        Self { journal: facts.show.into(), home: facts.home.clone(), events }
    }
}

/// The beginning of virtual time.
pub fn epoch() -> Timestamp {
    Timestamp::from_second(1_830_000_000).unwrap_or_default()
}

const NAMES: [&str; 5] = ["eu", "us", "ap", "sa", "af"];

pub fn names(of: u8) -> Vec<RegionName> {
    NAMES.iter().take(of.into()).filter_map(|name| name.parse().ok()).collect()
}

/// Kinds of faults that together reach states that each alone does not. Their numbers are those of
/// [`crate::faults`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// Any kinds.
    Anything,
    /// Replica sets change while leaders are cut off.
    ReplicaSets,
    /// The replica set and the owner of one show change faster than a new replica can catch up. Used only on request.
    RapidChanges,
    /// Leaders replace each other quickly, and leave entries that only some regions hold.
    UncommittedTails,
    /// Stores go back in time while shows move.
    StoreLosses,
    /// A script of [`crate::scripts`]. Used only on request.
    StaleTail,
    /// Another script, also only on request.
    LateAppend,
    /// Callers time out sooner than a slow machine can begin to lead a show. Used only on request.
    Timeouts,
    /// The same with a defect, which the simulation must find: the caller that finds a show without a leader
    /// makes the attempt itself, so the attempt ends when the caller times out.
    TimeoutsCancel,
    /// Any kinds, while tills sell baskets. Used only on request.
    Tills,
    /// The same, and customers buy gift cards online.
    GiftOrders,
    /// Any kinds, while customers wait for sold-out shows. Used only on request.
    WaitingLists,
}

impl Emphasis {
    fn kinds(self, chance: &mut Random) -> u64 {
        let of: &[u64] = match self {
            Self::Anything | Self::Tills | Self::GiftOrders | Self::WaitingLists => {
                return chance.below(1 << 15);
            }
            Self::ReplicaSets => &[0, 1, 2, 3, 5, 11, 13, 13, 13],
            Self::RapidChanges => return 1 << 11 | 1 << 13,
            Self::UncommittedTails => &[0, 1, 2, 4, 5, 11, 14],
            Self::StoreLosses => &[0, 2, 4, 5, 6, 7, 9, 11],
            Self::StaleTail | Self::LateAppend => &[],
            Self::Timeouts | Self::TimeoutsCancel => &[4, 5, 6, 11],
        };
        of.iter().filter(|_| chance.chance(700)).fold(0, |kinds, kind| kinds | 1 << kind)
    }
}

impl Setup {
    pub fn new(chance: &mut Random, emphasis: Option<Emphasis>) -> Self {
        let calm = chance.chance(300);
        let emphases = [
            (550, Emphasis::Anything),
            (200, Emphasis::ReplicaSets),
            (150, Emphasis::UncommittedTails),
            (100, Emphasis::StoreLosses),
        ];
        let drawn = chance.weighed(&emphases).unwrap_or(Emphasis::Anything);
        let emphasis = emphasis.unwrap_or(drawn);
        let (sets, tails) =
            (matches!(emphasis, Emphasis::ReplicaSets), matches!(emphasis, Emphasis::UncommittedTails));
        let most = if sets || tails { 1_200 } else { chance.between(1_500, 6_000) };
        let mut setup = Self {
            regions: if sets {
                5
            } else if chance.chance(250) {
                4
            } else {
                3
            },
            slots: if chance.chance(300) { 2 } else { 1 },
            shows: u8::try_from(chance.between(1, if tails { 1 } else { 3 })).unwrap_or(1),
            clients: u32::try_from(chance.between(3, 6)).unwrap_or(3),
            chaos: chance.between(10_000, 30_000),
            latency: if chance.chance(500) { (5, 20) } else { (20, 90) },
            lose: if calm { 0 } else { chance.below(if tails { 200 } else { 30 }) },
            double: if calm { 0 } else { chance.below(30) },
            late: if calm { 0 } else { chance.below(if tails { 60 } else { 20 }) },
            unknown: if chance.chance(400) { chance.below(60) } else { 0 },
            provider: if chance.chance(500) { chance.below(300) } else { 0 },
            think: (20, chance.between(200, 900)),
            kinds: u32::try_from(emphasis.kinds(chance)).unwrap_or(0),
            pause: (100, most),
            small_messages: tails || chance.chance(300),
            page: usize::MAX,
            emphasis,
            patience: None,
            slow_machine: None,
            upgraded_at: if chance.chance(200) { 8_000 } else { 0 },
        };
        if setup.small_messages {
            setup.page = 2;
        }
        setup.with_script()
    }

    /// A script needs one show that all customers want, and links without random faults.
    fn with_script(mut self) -> Self {
        (self.regions, self.clients, self.think) = match self.emphasis {
            // Few entries are under way at once, so that some regions lack entries that others have.
            Emphasis::StaleTail => (3, 4, (20, 150)),
            Emphasis::LateAppend => (5, 6, (10, 60)),
            Emphasis::Timeouts | Emphasis::TimeoutsCancel => return self.timeouts(),
            Emphasis::WaitingLists => return Self { shows: 1, clients: 8, chaos: 35_000, ..self },
            Emphasis::Tills | Emphasis::GiftOrders => {
                let (shows, page) = (crate::tills::JOURNALS, usize::MAX);
                return Self {
                    regions: 3,
                    shows,
                    pause: (3_000, 12_000),
                    small_messages: false,
                    page,
                    upgraded_at: 0,
                    ..self
                };
            }
            Emphasis::RapidChanges => {
                return Self {
                    regions: 5,
                    shows: 1,
                    pause: (50, 600),
                    lose: 100,
                    small_messages: true,
                    page: 2,
                    ..self
                };
            }
            _ => return self,
        };
        Self {
            slots: 1,
            shows: 1,
            chaos: 60_000,
            latency: (5, 20),
            lose: 0,
            double: 0,
            late: 0,
            unknown: 0,
            small_messages: true,
            page: 1,
            ..self
        }
    }
}

impl Setup {
    fn timeouts(self) -> Self {
        Self {
            regions: 3,
            slots: 1,
            clients: 6,
            latency: (5, 20),
            unknown: 0,
            patience: Some(1_000),
            slow_machine: Some((300, 600)),
            ..self
        }
    }

    pub fn has_tills(&self) -> bool {
        matches!(self.emphasis, Emphasis::Tills | Emphasis::GiftOrders)
    }

    /// Whether an attempt to lead ends with the request that started it.
    pub fn callers_cancel(&self) -> bool {
        self.emphasis == Emphasis::TimeoutsCancel
    }
}

/// A show of four rows of four seats, of which A1 is accessible and A2 its companion.
pub fn facts(no: u8, home: &RegionName, chance: &mut Random) -> Created {
    let id = |kind: u8| {
        let mut bytes = [kind; 16];
        bytes[0] = no;
        bytes[14..].copy_from_slice(&home.tag());
        Uuid::from_bytes(bytes)
    };
    let row = |name: &str, kinds: [SeatType; 4]| {
        PlanRow::new(name, (1..).zip(kinds).map(|(number, kind)| PlanSeat::new(number, kind)).collect())
    };
    let price =
        |seat_type, category: &str, amount| PriceLine { seat_type, category: category.into(), amount };
    use SeatType::{Accessible, Companion, Premium, Standard};
    // Some shows start so soon that refunds are no longer possible.
    let starts_in = if chance.chance(150) { 20 } else { 48 * 3_600 };
    let on_sale_in = if chance.chance(200) { Some(5) } else { None };
    let limited = chance.chance(600);
    #[allow(clippy::needless_update, reason = "later rules keep their defaults")]
    let rules = Rules {
        max_seats_per_customer: limited.then(|| u32::try_from(chance.between(1, 4)).unwrap_or(1)),
        single_gap_rule: chance.chance(400),
        re_entry: true,
        refund_tiers: vec![
            RefundTier { until_secs_before_start: 7_200, percent: 100, fee_per_ticket: None },
            RefundTier { until_secs_before_start: 15, percent: 50, fee_per_ticket: None },
        ],
        hold_secs: u32::try_from(chance.between(3, 20)).unwrap_or(10),
        ..Rules::default()
    };
    let currency = "EUR".parse().unwrap_or_else(|_| unreachable!("a currency"));
    let starts_at = epoch() + SignedDuration::from_secs(starts_in);
    let (code, label, price_of_item) = ("popcorn".into(), "Popcorn".into(), Money::new(549, currency));
    let items = vec![MenuItem { code, label, price: price_of_item, tax_ppm: 190_000, taxes: Vec::new() }];
    Created {
        terms: Terms { items, ..Terms::default() }.stored().filter(|_| chance.chance(250)),
        hall: HallId(id(3)),
        cinema_name: "Odeon".into(),
        hall_name: "1".into(),
        layout_version: 1,
        movie: MovieId(id(4)),
        title: "Safety Last!".into(),
        runtime_min: 73,
        on_sale_at: on_sale_in.map(|secs| epoch() + SignedDuration::from_secs(secs)),
        rows: vec![
            row("A", [Accessible, Companion, Standard, Standard]),
            row("B", [Premium; 4]),
            row("C", [Standard; 4]),
            row("D", [Standard; 4]),
        ],
        prices: vec![
            price(Standard, "adult", 1_000),
            price(Standard, "free", 0),
            price(Accessible, "adult", 1_000),
            price(Companion, "adult", 0),
            price(Premium, "adult", 1_500),
        ],
        rules,
        ..Created::blank(ShowId(id(1)), home.clone(), CinemaId(id(2)), currency, starts_at)
    }
}
