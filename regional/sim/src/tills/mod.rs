//! An evening at the tills of one cinema. Cashiers sell baskets and repeat each until they learn its outcome, while the
//! customers of [`crate::year`] compete for the same reservations, gift cards and vouchers.

mod choice;
mod steps;

use std::collections::BTreeMap;

use domain::baskets::{Basket, PartStatus, Status};
use domain::legacy::day_facts;
use domain::movements::MovementKind;
use domain::work::{BasketStep, Job, Step};
use domain::{CommandRecord, Created, DayCommand, JournalState, Method};
use jiff::tz::Offset;
use ledger::Ledger;
use types::{BasketId, DayId, RegionName, UserId};
use uuid::Uuid;

use self::steps::STEPS;
pub use self::steps::{is_timeout, step_name};
use crate::counts::Counts;
use crate::event::{Event, Ms, ProcessPlace};
use crate::process::wall;
use crate::random::Random;
use crate::sagas::Task;
use crate::setup::{Emphasis, Opening, epoch};
use crate::truth::Truth;
use crate::world::World;
use crate::year::{book_opening, shows};

/// Two shows come first.
pub const JOURNALS: u8 = 4;
pub const BOOK: u8 = 2;
pub const DAY: u8 = 3;
/// The opening balances.
const GIFT_CARDS: [i64; 2] = [30_000, 700];
/// Takes money only for baskets.
const CASHIER: UserId = UserId(Uuid::from_u128(0x4002));

const EXPECTED: &[&str] = &[
    "basket: sold",
    "basket: not sold",
    "basket: abandoned, but sold",
    "basket: reconciled",
    "basket: timed out",
    "basket: step skipped",
    "basket: hold fails",
    "basket: take fails",
    "basket: redeem fails",
    "basket: pays a reservation",
    "basket: sold in a canceled show",
    "event: KeptForCounter",
    "event: Delayed",
    "event: CheckedIn",
    "event: ItemsCanceled",
    "event: CashOwed",
];

impl Counts {
    /// The interruptions of each step, and the other expected events of the tills, that never happened.
    pub fn missing_at_tills(&self) -> Vec<String> {
        self.missing_with_steps(&STEPS, EXPECTED)
    }
}

pub struct Tills {
    /// Each seed loses regions at one kind of step, so that rare steps get their share.
    pub fatal_step: &'static str,
    sales: BTreeMap<BasketId, Sale>,
}

impl Tills {
    pub fn new(seed: u64, emphasis: Emphasis) -> Self {
        let steps = if emphasis == Emphasis::GiftOrders { crate::gift_orders::STEPS } else { &STEPS };
        Self { fatal_step: steps[seed as usize % steps.len()], sales: BTreeMap::new() }
    }
}

struct Sale {
    /// The basket as its cashier was told.
    outcome: Option<Basket>,
    /// Until then, it cannot be committed.
    stalled_until: Ms,
}

#[derive(Clone, Copy, Debug)]
pub enum TillEvent {
    NextCustomer,
    /// The cashier sends the basket, for the first time or again.
    Send(BasketId),
}

/// The shows of one company of the year, and all journals: theirs, the book and the business day.
pub fn journals(regions: &[RegionName], chance: &mut Random) -> (Vec<Created>, Vec<Opening>) {
    let company = usize::try_from(chance.below(3)).unwrap_or(0);
    let shows: Vec<_> = shows(regions, false, chance).into_iter().skip(company).step_by(3).collect();
    let others = [book_opening(&shows[0], &GIFT_CARDS), Opening::created(&business_day(&shows[0]))];
    let openings = shows.iter().map(Opening::created).chain(others).collect();
    (shows, openings)
}

fn day_id(show: &Created) -> DayId {
    show.cinema.day(Offset::UTC.to_datetime(epoch()).date())
}

fn business_day(show: &Created) -> Created {
    let mut day = day_facts(day_id(show), show.home.clone(), show.cinema, show.currency, epoch());
    // Unpaid gift orders must expire during a run.
    day.rules.hold_secs = 5;
    day
}

impl World {
    pub fn till_event(&mut self, event: TillEvent) {
        match event {
            TillEvent::NextCustomer => self.next_customer(),
            TillEvent::Send(id) => self.send_basket(id),
        }
    }

    pub fn plan_till_event(&mut self, (from, to): (Ms, Ms), event: TillEvent) {
        let at = self.soon(from, to);
        self.queue.push(at, Event::Till(event));
    }

    fn next_customer(&mut self) {
        if self.healed_at.is_some() {
            return;
        }
        let id = BasketId::new(day_id(&self.facts[0]), wall(self.now, 0), self.chance32());
        let stalled_until = if self.chance.chance(30) { self.now + 35_000 } else { 0 };
        self.tills.sales.insert(id, Sale { outcome: None, stalled_until });
        self.send_basket(id);
        self.plan_till_event((100, 1_500), TillEvent::NextCustomer);
    }

    /// Every request has its own quote, of which the day keeps the first.
    fn send_basket(&mut self, basket: BasketId) {
        if self.tills.sales[&basket].outcome.is_some() {
            return;
        }
        // A double tap, a repetition, or a till that is switched off until the reconciler has come.
        let pause = self.chance.weighed(&[(2, (0, 100)), (6, (1_000, 4_000)), (2, (12_000, 16_000))]);
        self.plan_till_event(pause.unwrap_or_default(), TillEvent::Send(basket));
        let command = if self.chance.chance(80) {
            Some(DayCommand::Abort { basket, failure: None })
        } else {
            self.choose_basket(basket)
        };
        let at = ProcessPlace { region: u8::try_from(self.chance.below(3)).unwrap_or(0), slot: 0 };
        if let Some(command) = command {
            let task =
                Task { job: Job::Basket(basket), journal: DAY, runner: None, has_cashier: true, step: None };
            let step = Step::Basket(basket, BasketStep::new(basket.day(), command, None));
            self.begin_step(self.processes[&at].run_id(), task, step);
        }
    }

    /// A cashier learns an outcome. If it is "sold", the customer leaves with everything.
    pub fn tell_cashier(&mut self, basket: &Basket) {
        let (id, status) = (basket.id, basket.status);
        // A request that cannot undo the basket tells the outcome too.
        if !basket.is_finished && status != Status::Aborted {
            return;
        }
        self.counts.add(if status == Status::Committed { "basket: sold" } else { "basket: not sold" });
        let is_whole = basket.intent.iter().flat_map(|intent| &intent.parts).all(|part| {
            let found = self
                .acknowledged(part.reservation.journal())
                .and_then(|state| state.sales()?.parts.get(&(id, part.reservation)));
            (found == Some(&PartStatus::Sold)) == (status == Status::Committed)
        });
        let before = self.tills.sales.get_mut(&id).and_then(|sale| sale.outcome.replace(basket.clone()));
        if !is_whole || before.is_some_and(|before| before.status != status) {
            self.fail(
                "S5",
                format!(
                    "the cashier is told that {id} is {status:?}, contrary to a part or an earlier answer"
                ),
            );
        }
    }

    pub fn unsettled_basket(&self) -> Option<BasketId> {
        let untold = self.tills.sales.iter().filter(|(_, sale)| sale.outcome.is_none()).map(|(id, _)| *id);
        let days = self.truths.iter().filter_map(|truth| truth.state.as_ref()?.as_day());
        let unfinished = days.flat_map(|day| day.baskets.unfinished());
        untold.chain(unfinished.map(|basket| basket.id)).next()
    }

    /// The journals have booked exactly the money that the cashier took, and their folds agree with the ledger.
    pub fn check_tills(&mut self) {
        for method in [Method::Cash, Method::Terminal] {
            let told = self.tills.sales.values().filter_map(|sale| sale.outcome.as_ref());
            let sold =
                told.filter(|basket| basket.status == Status::Committed).flat_map(|basket| &basket.intent);
            let taken: i64 = sold
                .map(|sold| if method == Method::Cash { sold.cash() } else { sold.paid_by(method) })
                .sum();
            let booked: i64 = self
                .truths
                .iter()
                .filter_map(|truth| truth.state.as_deref())
                .map(|state| received(state, method))
                .sum();
            if taken != booked {
                self.fail("S5", format!("the cashier took {taken} by {method:?}, but {booked} is booked"));
            }
        }
        if let Some(why) = self.truths.iter().find_map(ledger_error) {
            self.fail("S5", why);
        }
    }
}

fn received(journal: &JournalState, method: Method) -> i64 {
    let own = journal
        .movements(0)
        .into_iter()
        .filter(|moved| (moved.cashier, moved.method) == (Some(CASHIER), method));
    let sales = own.filter(|moved| matches!(moved.kind, MovementKind::Payment | MovementKind::GiftCardSale));
    sales.map(|moved| moved.amount.amount).sum()
}

fn ledger_error(truth: &Truth) -> Option<String> {
    let mut ledger = Ledger::default();
    let mut records = truth.entries.iter().flat_map(|(_, entry)| entry.payload.groups());
    let first = records
        .find_map(|record| ledger.entry(std::slice::from_ref::<CommandRecord>(record)).into_iter().next());
    Some(first.or_else(|| ledger.finish(truth.state.as_ref()?).pop())?.1)
}
