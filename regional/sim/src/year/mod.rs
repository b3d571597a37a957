//! A year of a chain with three companies. Each day is one run of the simulation with new shows; the balances of gift
//! cards carry over. The books are compared with the provider's records after every day. Then all orders are canceled
//! on a copy of the journals, and nothing may remain in the reports.

mod companies;
mod corrections;
mod customers;
mod reports;
mod statement;
mod wind_up;

use std::collections::BTreeMap;

use history::History;
use types::PaymentId;

pub use self::companies::{COMPANIES, Company};
pub(crate) use self::companies::{UPGRADING, book_opening, company_of, journals, shows};
pub use self::statement::{Figure, Statement};
use self::wind_up::WindUp;
use crate::counts::Counts;
use crate::event::Ms;
use crate::kind::BrokenRule;
use crate::random::Random;
use crate::setup::{Emphasis, Setup};
use crate::world::World;

/// How long customers buy on one day.
const SALES: Ms = 40_000;
/// The cards that carry over at each company. They are few, so that customers compete for their balances.
const GIFT_CARDS: usize = 3;

/// What a few days must reach, in addition to [`crate::EXPECTED`].
pub const EXPECTED: &[&str] = &[
    "event: PaymentCompleted",
    "event: PaymentPending",
    "event: PaymentFailed",
    "event: PaymentUnclaimed",
    "event: PaymentDisputed",
    "event: PartPaid",
    "event: MoneyReturned",
    "event: RefundCompleted",
    "event: RefundFailed",
    "event: RefundedManually",
    "event: ItemsHandedOut",
    "event: Exchanged",
    "event: TransferReturned",
    "event: Credited",
    "event: ItemsCanceled",
    "event: CashOwed",
    "event: HandoutReversed",
    "event: SeatsMoved",
    "event: Rescheduled",
    "event: TermsChanged",
    "event: ShowCanceled",
    "book: Blocked",
    "book: SaleReversed",
    "book: Restored",
    "voucher: Reseated",
    "voucher: Carried",
    "voucher: Passed",
    "refund: names its lines",
    "refusal: CategoryNotOffered",
    "refusal: UpgradeNotFinished",
    "refusal: TooManyDeclines",
    "saga: overdue",
    "saga: refund pending",
    "bank: payment rejected",
    "bank: dispute won",
    "bank: dispute lost",
    "gift card: charged",
    "voucher: redeemed",
    "voucher: released",
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Faults {
    /// One region is lost after a third of the days, another after two thirds. Shows move, and messages are lost.
    TwoLostRegions,
    /// Each day has a random choice of all kinds of faults.
    All,
}

/// The parameters of one day.
#[derive(Clone)]
pub(crate) struct DayPlan {
    faults: Faults,
    pub lost_region: Option<u8>,
    /// Whether an upgrade is finished in the middle of the day.
    pub is_upgrade: bool,
    /// The opening balances, by company.
    pub gift_cards: [Vec<i64>; 3],
}

impl DayPlan {
    pub fn setup(&self, drawn: Setup) -> Setup {
        let setup = Setup {
            regions: 3,
            shows: companies::JOURNALS,
            clients: 12,
            chaos: SALES,
            think: (100, 900),
            small_messages: false,
            page: usize::MAX,
            upgraded_at: if self.is_upgrade { SALES / 2 } else { 0 },
            ..drawn
        };
        match self.faults {
            Faults::All => setup,
            // Moves separate shows from their book of gift cards.
            Faults::TwoLostRegions => {
                Setup { kinds: 1 << 11, pause: (3_000, 9_000), unknown: 0, provider: 20, ..setup }
            }
        }
    }
}

/// The journals and the provider's records at the end of a day.
#[derive(Clone)]
pub struct Day {
    pub history: History,
    /// What the provider has returned to customers after lost disputes.
    pub chargebacks: BTreeMap<PaymentId, i64>,
}

pub struct Year {
    chance: Random,
    faults: Faults,
    days: u64,
    day: u64,
    /// The sums of all days so far, by company.
    pub statements: [Statement; 3],
    pub counts: Counts,
}

impl Year {
    pub fn new(seed: u64, days: u64, faults: Faults) -> Self {
        Self {
            chance: Random::new(seed),
            faults,
            days,
            day: 0,
            statements: Default::default(),
            counts: Counts::default(),
        }
    }

    /// Simulates and checks the next day. The error names the first violated invariant.
    pub fn next_day(&mut self) -> Result<Day, String> {
        self.day += 1;
        self.simulate().map_err(|why| format!("day {}: {why}", self.day))
    }

    fn simulate(&mut self) -> Result<Day, String> {
        let is_lost = |region: &u8| {
            self.faults == Faults::TwoLostRegions && self.day == self.days * (u64::from(*region) + 1) / 3
        };
        let gift_cards = std::array::from_fn(|no| {
            let mut balances = self.statements[no].gift_cards.clone();
            balances.resize(GIFT_CARDS, COMPANIES[no].gift_card);
            balances
        });
        let (lost_region, is_upgrade) = ((0..2).find(is_lost), self.day.is_multiple_of(3));
        let plan = DayPlan { faults: self.faults, lost_region, is_upgrade, gift_cards };
        let mut world =
            World::new(self.chance.word(), BrokenRule(None), Some(Emphasis::Anything), Some(plan), false);
        world.run_to_end();
        let history = world.finish();
        self.counts.take_in(&world.counts);
        if let Some(violation) = &world.broken {
            return Err(format!("{} at {} ms: {}", violation.invariant, violation.at, violation.why));
        }
        let chargebacks =
            world.provider.disputes.iter().map(|(id, dispute)| (*id, dispute.charged_back)).collect();
        let day = Day { history, chargebacks };
        let journals = day.read()?;
        for (sum, statement) in self.statements.iter_mut().zip(day.statements(&journals)?) {
            sum.append(statement);
        }
        for (company, journals) in COMPANIES.iter().zip(journals) {
            let result = WindUp::new(journals, &mut self.chance).run();
            result.map_err(|why| format!("{} cancels all orders: {why}", company.name))?;
        }
        Ok(day)
    }
}
