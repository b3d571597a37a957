//! An evening at the tills of one cinema. Cashiers sell baskets and repeat each until they learn its outcome, while the
//! customers of [`crate::year`] compete for the same reservations, gift cards and vouchers.

mod attempts;
mod choice;

use std::collections::BTreeMap;

use domain::baskets::{Basket, BasketCommand, PartStatus, Status, Step, day_facts};
use domain::movements::MovementKind;
use domain::{CommandRecord, Created, Method, Show};
use jiff::tz::Offset;
use ledger::Ledger;
use types::{BasketId, RegionName, UserId};
use uuid::Uuid;

use self::attempts::{Attempt, INTERRUPTIONS, STEPS};
use crate::counts::Counts;
use crate::event::{Event, Ms, ProcessPlace};
use crate::process::wall;
use crate::random::Random;
use crate::setup::epoch;
use crate::truth::Truth;
use crate::world::World;

/// Two shows come first.
pub const JOURNALS: u8 = 4;
const BOOK: u8 = 2;
const DAY: u8 = 3;
/// The opening balances.
pub const GIFT_CARDS: [i64; 2] = [30_000, 700];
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
        let interrupted =
            STEPS.iter().flat_map(|step| INTERRUPTIONS.map(|how| format!("basket: {step} {how:?}")));
        interrupted
            .chain(EXPECTED.iter().map(|what| (*what).to_owned()))
            .filter(|what| self.of(what) == 0)
            .collect()
    }
}

pub struct Tills {
    /// Each seed loses regions at one kind of step, so that rare steps get their share.
    fatal_step: &'static str,
    sales: BTreeMap<BasketId, Sale>,
    attempts: BTreeMap<u64, Attempt>,
}

impl Tills {
    pub fn new(seed: u64) -> Self {
        Self {
            fatal_step: STEPS[seed as usize % STEPS.len()],
            sales: BTreeMap::new(),
            attempts: BTreeMap::new(),
        }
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
    StepArrives(u64),
    StepTimesOut(u64),
}

/// Those of one company of the year, and its business day.
pub fn journals(regions: &[RegionName], chance: &mut Random) -> Vec<Created> {
    let company = usize::try_from(chance.below(3)).unwrap_or(0);
    let mut all: Vec<_> =
        crate::year::journals(regions, false, chance).into_iter().skip(company).step_by(3).collect();
    let Created { cinema, home, currency, .. } = all[0].clone();
    all.push(day_facts(cinema.day(Offset::UTC.to_datetime(epoch()).date()), home, cinema, currency, epoch()));
    all
}

impl World {
    pub fn till_event(&mut self, event: TillEvent) {
        match event {
            TillEvent::NextCustomer => self.next_customer(),
            TillEvent::Send(id) => self.send_basket(id),
            TillEvent::StepArrives(attempt) => self.step_arrives(attempt),
            TillEvent::StepTimesOut(attempt) => drop(self.tills.attempts.remove(&attempt)),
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
        let id = BasketId::new(self.names.shows[usize::from(DAY)], wall(self.now, 0), self.chance32());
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
            Some(BasketCommand::Abort { basket, failure: None })
        } else {
            self.choose_basket(basket)
        };
        let at = ProcessPlace { region: u8::try_from(self.chance.below(3)).unwrap_or(0), slot: 0 };
        if let Some(command) = command {
            self.request_basket(
                self.processes[&at].run_id(),
                basket,
                Step::new(basket.show(), command, None),
            );
        }
    }

    /// A cashier learns an outcome. If it is "sold", the customer leaves with everything.
    fn tell_cashier(&mut self, basket: Basket) {
        let (id, status) = (basket.id, basket.status);
        self.counts.add(if status == Status::Committed { "basket: sold" } else { "basket: not sold" });
        let is_whole = basket.intent.iter().flat_map(|intent| &intent.parts).all(|part| {
            let found = self
                .acknowledged(part.reservation.show())
                .and_then(|show| show.baskets().parts.get(&(id, part.reservation)));
            (found == Some(&PartStatus::Sold)) == (status == Status::Committed)
        });
        let before = self.tills.sales.get_mut(&id).and_then(|sale| sale.outcome.replace(basket));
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
        let unfinished =
            self.truths.iter().filter_map(Truth::show).flat_map(|day| day.baskets().unfinished());
        let under_way = self.tills.attempts.values().map(|attempt| attempt.id);
        untold.chain(unfinished.map(|basket| basket.id)).chain(under_way).next()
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
            let booked: i64 =
                self.truths.iter().filter_map(Truth::show).map(|show| received(show, method)).sum();
            if taken != booked {
                self.fail("S5", format!("the cashier took {taken} by {method:?}, but {booked} is booked"));
            }
        }
        if let Some(why) = self.truths.iter().find_map(ledger_error) {
            self.fail("S5", why);
        }
    }
}

fn received(journal: &Show, method: Method) -> i64 {
    let own = journal.movements(0).filter(|moved| (moved.cashier, moved.method) == (Some(CASHIER), method));
    let sales = own.filter(|moved| matches!(moved.kind, MovementKind::Payment | MovementKind::GiftCardSale));
    sales.map(|moved| moved.amount.amount).sum()
}

fn ledger_error(truth: &Truth) -> Option<String> {
    let mut ledger = Ledger::default();
    let mut records = truth.entries.iter().flat_map(|(_, entry)| entry.payload.groups());
    let first = records
        .find_map(|record| ledger.entry(std::slice::from_ref::<CommandRecord>(record)).into_iter().next());
    Some(first.or_else(|| ledger.finish(truth.show()?).pop())?.1)
}
