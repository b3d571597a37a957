//! Generates random stories: a show, and steps that refer to its objects by small numbers, so that a
//! shortened story stays meaningful.

mod money;
mod tariffs;
mod waiting;

use proptest::prelude::*;

use super::super::*;
use crate::versions::{MONEY, ORDERS};
pub use money::seats_of;
use money::{MoneyStep, amount_of, items, money_step, purchase};
use tariffs::{CURRENCIES, Tariff, Taxes, tariffs, taxes};
pub use waiting::stories_of_waiting;

/// As `which`: the newest object.
pub const LATEST: u16 = u16::MAX - 1;
/// As `category`: a child on the first seat, and adults on the others.
const MIXED: u8 = 8;

/// The properties in which the shows of the stories differ.
#[derive(Clone, Debug)]
pub struct Facts {
    pub limit: Option<u32>,
    pub single_gap_rule: bool,
    pub re_entry: bool,
    /// Seats may be free of charge.
    pub free: bool,
    pub currency: &'static str,
    pub tariff: Tariff,
    /// The platform version at the beginning.
    pub version: u32,
}

impl Facts {
    /// A hall of three rows of seven seats, with an aisle in the last row. It has accessible, companion,
    /// standard and premium seats.
    pub fn created(&self) -> Created {
        use SeatType::{Accessible, Companion, Premium, Standard};
        let mut facts = facts();
        let row = |name: &str, kinds: [SeatType; 7], aisle: bool| {
            let seat = |(number, kind): (u16, SeatType)| PlanSeat {
                x: aisle.then_some(f32::from(number) + if number > 3 { 1.0 } else { 0.0 }),
                ..PlanSeat::new(number, kind)
            };
            PlanRow::new(name, (1..).zip(kinds).map(seat).collect())
        };
        let front = [Companion, Accessible, Companion, Standard, Standard, Accessible, Companion];
        facts.rows =
            vec![row("A", front, false), row("B", [Standard; 7], false), row("C", [Premium; 7], true)];
        facts.rules.max_seats_per_customer = self.limit;
        facts.rules.single_gap_rule = self.single_gap_rule;
        facts.rules.re_entry = self.re_entry;
        facts.currency = self.currency.parse().unwrap();
        facts.prices = self.tariff.prices();
        facts.terms = self.tariff.terms(facts.currency, self.version);
        if self.free {
            facts.prices.iter_mut().for_each(|price| price.amount = 0);
        }
        facts
    }
}

const NAMES: [&str; 23] = [
    "A1", "A2", "A3", "A4", "A5", "A6", "A7", "B1", "B2", "B3", "B4", "B5", "B6", "B7", "C1", "C2", "C3",
    "C4", "C5", "C6", "C7", "Z1", "Z2",
];

#[derive(Clone, Debug)]
pub enum Step {
    Wait(crate::waiting::WaitingCommand),
    Link(u8, u8),
    Reserve {
        buyer: u8,
        seats: Vec<u8>,
        category: u8,
        staff: bool,
        key: Option<(u8, u8)>,
    },
    Best {
        buyer: u8,
        count: u8,
        kind: u8,
        staff: bool,
    },
    Change {
        which: u16,
        seats: Vec<u8>,
        staff: bool,
    },
    Items {
        which: u16,
        quantities: [u32; 2],
    },
    HandOut {
        which: u16,
    },
    Pay {
        which: u16,
        cash: bool,
        token: bool,
        limit: Option<u16>,
    },
    Settle {
        which: u16,
        outcome: u8,
    },
    Cancel {
        which: u16,
        seats: Option<Vec<u8>>,
        staff: bool,
    },
    Refund {
        which: u16,
        amount: Option<u16>,
    },
    SettleRefund {
        which: u16,
        failed: bool,
    },
    RefundManually {
        which: u16,
        amount: Option<u16>,
        in_cash: bool,
    },
    Money {
        which: u16,
        step: MoneyStep,
    },
    ReturnStray {
        which: u16,
    },
    /// `late`: the time that the scanner reports, in minutes before the present.
    CheckIn {
        which: u16,
        nonce: u8,
        force: bool,
        late: Option<i16>,
    },
    Exit {
        which: u16,
        nonce: u8,
    },
    UndoScan {
        which: u16,
        nonce: u8,
    },
    Block {
        seats: Vec<u8>,
        key: Option<(u8, u8)>,
    },
    Unblock {
        seats: Vec<u8>,
    },
    Move {
        hours: u8,
        on_sale: u8,
    },
    /// Other prices, terms of sale and seat limit.
    Terms {
        tariff: Option<Box<Tariff>>,
        limit: u8,
    },
    /// Sets or removes the show's own rate for tickets.
    TicketTax(Option<Taxes>),
    /// Changes one of the show's details, its length or its film.
    Programme {
        what: u8,
        minutes: i16,
    },
    CorrectFacts {
        film: u8,
    },
    /// Moves the first `count` seats of a reservation.
    MoveSeats {
        which: u16,
        count: u8,
        to: Vec<u8>,
        blocks_old: bool,
        staff: bool,
    },
    Confirm {
        which: u16,
        contact: Option<u8>,
    },
    /// Keeps the newest reservation for the counter.
    Keep {
        staff: bool,
    },
    CounterTerms(PayAtCounter),
    Delay {
        minutes: u16,
    },
    CancelShow,
    CancelRest,
    Pass {
        secs: u32,
    },
    /// Waits until this long before the start.
    Approach {
        minutes: i16,
    },
    /// Finishes the upgrade to the newest platform version.
    Upgrade,
}

fn any_facts() -> impl Strategy<Value = Facts> {
    let limit = prop_oneof![Just(None), Just(Some(1)), Just(Some(3)), Just(Some(6))];
    let currency = prop::sample::select(&CURRENCIES[..]);
    let version = prop_oneof![3 => Just(types::version::NEWEST), 1 => Just(MONEY), 1 => Just(ORDERS)];
    (limit, any::<bool>(), any::<bool>(), prop::bool::weighted(0.1), currency, tariffs(), version).prop_map(
        |(limit, single_gap_rule, re_entry, free, currency, tariff, version)| Facts {
            limit,
            single_gap_rule,
            re_entry,
            free,
            currency,
            tariff,
            version,
        },
    )
}

/// Stories of all commands.
pub fn stories(steps: usize) -> impl Strategy<Value = (Facts, Vec<Step>)> {
    (any_facts(), prop::collection::vec(step(), 1..steps))
}

/// Stories in which most orders are paid, and then get their money back in several steps.
pub fn stories_of_money(steps: usize) -> impl Strategy<Value = (Facts, Vec<Step>)> {
    (
        unlimited_facts(),
        prop::collection::vec(parts_about_money(), 1..steps * 2 / 3).prop_map(|parts| parts.concat()),
    )
}

/// Stories of the last hours before a show that may begin late, in which many seats wait for the counter.
pub fn stories_of_the_counter(steps: usize) -> impl Strategy<Value = (Facts, Vec<Step>)> {
    let step = prop_oneof![
        30 => step(),
        6 => (0..9_u8, 1..4_u8).prop_map(|(buyer, count)| Step::Best { buyer, count, kind: buyer % 2, staff: false }),
        10 => any::<bool>().prop_map(|staff| Step::Keep { staff }),
        2 => (any::<bool>(), 0..90_u16, 0..=100_u8).prop_map(|(online, release_min, quota_percent)| {
            Step::CounterTerms(PayAtCounter { online, release_min, quota_percent })
        }),
        4 => (0..=6_u16).prop_map(|halves| Step::Delay { minutes: halves * 30 }),
        2 => (-20..400_i16).prop_map(|minutes| Step::Approach { minutes }),
        1 => (1..30_u8).prop_map(|hours| Step::Move { hours, on_sale: 0 }),
    ];
    (unlimited_facts(), prop::collection::vec(step, 1..steps))
}

/// Shows whose rules refuse few purchases.
pub fn unlimited_facts() -> impl Strategy<Value = Facts> {
    any_facts().prop_map(|facts| Facts { limit: None, single_gap_rule: false, ..facts })
}

/// A purchase, or a single step.
pub fn parts_about_money() -> BoxedStrategy<Vec<Step>> {
    let which = any::<u16>;
    let single = prop_oneof![
        40 => money_step(),
        12 => step(),
        6 => (which(), prop::bool::weighted(0.5)).prop_map(|(which, failed)| Step::SettleRefund { which, failed }),
        6 => manual_refund(),
        3 => which().prop_map(|which| Step::HandOut { which }),
        3 => (which(), 7..21_u8)
            .prop_map(|(which, to)| Step::MoveSeats { which, count: 1, to: vec![to], blocks_old: false, staff: true }),
        2 => (-20..400_i16).prop_map(|minutes| Step::Approach { minutes }),
        1 => (1..30_u8).prop_map(|hours| Step::Move { hours, on_sale: 0 }),
        1 => Just(Step::Upgrade),
    ];
    prop_oneof![5 => single.prop_map(|step| vec![step]).boxed(), 1 => purchase().boxed()].boxed()
}

fn manual_refund() -> impl Strategy<Value = Step> {
    (any::<u16>(), prop::option::weighted(0.3, 0..2_500_u16), prop::bool::weighted(0.3))
        .prop_map(|(which, amount, in_cash)| Step::RefundManually { which, amount, in_cash })
}

/// Boxed like the other large strategies, whose values would otherwise fill the stack of a test.
fn step() -> BoxedStrategy<Step> {
    let seats = || {
        prop_oneof![
            // Either a run of adjacent seats or random ones, some of them repeated or unknown.
            6 => (0..20_u8, 1..5_u8).prop_map(|(first, count)| (first..(first + count).min(21)).collect()),
            3 => prop::collection::vec(0..21_u8, 1..4),
            1 => prop::collection::vec(0..23_u8, 0..4),
        ]
    };
    let key = || prop::option::weighted(0.2, (0..4_u8, 0..2_u8));
    let staff = || prop::bool::weighted(0.15);
    let which = any::<u16>;
    prop_oneof![
        16 => (0..9_u8, seats(), 0..8_u8, staff(), key())
            .prop_map(|(buyer, seats, category, staff, key)| Step::Reserve { buyer, seats, category, staff, key }),
        5 => (0..9_u8, 0..6_u8, 0..4_u8, staff())
            .prop_map(|(buyer, count, kind, staff)| Step::Best { buyer, count, kind, staff }),
        6 => (which(), seats(), staff()).prop_map(|(which, seats, staff)| Step::Change { which, seats, staff }),
        4 => (which(), 0..3_u32, 0..3_u32).prop_map(|(which, a, b)| Step::Items { which, quantities: [a, b] }),
        2 => which().prop_map(|which| Step::HandOut { which }),
        10 => (which(), prop::bool::weighted(0.2), prop::bool::weighted(0.95), prop::option::weighted(0.33, 0..2_500_u16))
            .prop_map(|(which, cash, token, limit)| Step::Pay { which, cash, token, limit }),
        18 => (which(), 0..9_u8).prop_map(|(which, outcome)| Step::Settle { which, outcome }),
        7 => (which(), prop::option::weighted(0.4, seats()), staff())
            .prop_map(|(which, seats, staff)| Step::Cancel { which, seats, staff }),
        4 => (which(), prop::option::of(0..2_500_u16)).prop_map(|(which, amount)| Step::Refund { which, amount }),
        4 => (which(), prop::bool::weighted(0.4)).prop_map(|(which, failed)| Step::SettleRefund { which, failed }),
        2 => manual_refund(),
        6 => money_step(),
        1 => which().prop_map(|which| Step::ReturnStray { which }),
        4 => (which(), 0..40_u8, prop::bool::weighted(0.2), prop::option::weighted(0.3, -99..999_i16))
            .prop_map(|(which, nonce, force, late)| Step::CheckIn { which, nonce, force, late }),
        2 => (which(), 0..40_u8).prop_map(|(which, nonce)| Step::Exit { which, nonce }),
        2 => (which(), 0..40_u8).prop_map(|(which, nonce)| Step::UndoScan { which, nonce }),
        2 => (seats(), key()).prop_map(|(seats, key)| Step::Block { seats, key }),
        2 => seats().prop_map(|seats| Step::Unblock { seats }),
        1 => (0..40_u8, 0..4_u8).prop_map(|(hours, on_sale)| Step::Move { hours, on_sale }),
        2 => (prop::option::of(tariffs().prop_map(Box::new)), 0..6_u8)
            .prop_map(|(tariff, limit)| Step::Terms { tariff, limit }),
        1 => prop_oneof![prop::option::of(taxes()).prop_map(Step::TicketTax), Just(Step::Upgrade)],
        1 => (0..5_u8).prop_map(|film| Step::CorrectFacts { film }),
        2 => (0..10_u8, -200..200_i16).prop_map(|(what, minutes)| Step::Programme { what, minutes }),
        8 => (which(), 0..3_u8, prop::collection::vec(0..22_u8, 0..3), any::<bool>(), any::<bool>())
            .prop_map(|(which, count, to, blocks_old, staff)| Step::MoveSeats { which, count, to, blocks_old, staff }),
        2 => (which(), prop::option::of(0..3_u8)).prop_map(|(which, contact)| Step::Confirm { which, contact }),
        1 => prop::bool::weighted(0.1).prop_map(|yes| if yes { Step::CancelShow } else { Step::CancelRest }),
        1 => Just(Step::CancelRest),
        12 => prop_oneof![8 => 1..350_u32, 2 => 350..4_000_u32, 1 => 4_000..40_000_u32]
            .prop_map(|secs| Step::Pass { secs }),
    ].boxed()
}

fn programme(what: u8, minutes: i16) -> ChangeShow {
    let mut change = ChangeShow::default();
    let (details, end) = (&mut change.details, Some(minutes));
    match what {
        0 => details.advertising_min = Some(minutes.unsigned_abs() / 2),
        1 => details.sale_ends_min = Some(SaleEnds { online: end, ..SaleEnds::default() }),
        2 => details.sale_ends_min = Some(SaleEnds { online: None, counter: end, partner: Some(-minutes) }),
        3 => change.own_runtime_min = Some(i32::from(minutes).abs() + 1),
        4 | 5 => {
            let (movie, title) = (types::MovieId(uuid::Uuid::from_u128(what.into())), format!("Film {what}"));
            let film = ShowFilm { movie, title, runtime_min: 95, has_own_runtime: false, age_rating: None };
            change.film = Some(Box::new(film));
        }
        6 => details.visibility = Some(Visibility::Draft),
        7 => details.visibility = Some(Visibility::Private),
        _ => details.visibility = Some(Visibility::Public),
    }
    change
}

fn names(seats: &[u8]) -> Vec<String> {
    seats.iter().map(|at| NAMES[usize::from(*at)].to_owned()).collect()
}

/// The elements whose bit is set.
pub fn by_bits<T>(bits: u8, all: impl IntoIterator<Item = T>) -> Vec<T> {
    (0..u8::BITS).zip(all).filter(|(n, _)| bits >> n & 1 == 1).map(|(_, element)| element).collect()
}

/// The person with number `n`. Some have an account, some a contact, some both; others are staff.
fn person(n: u8) -> UserId {
    UserId(uuid::Uuid::from_u128(n.into()))
}

/// Usually one of the existing objects, otherwise one that does not exist.
fn pick<T: Copy>(which: u16, there: &[T]) -> Option<T> {
    if which == LATEST {
        return there.last().copied();
    }
    let at = usize::from(which) % (there.len() + 1 + there.len() / 8);
    there.get(at).copied()
}

impl Step {
    /// The command with its ids. Advances the clock of `stage`; the expiry of reservations is a command too.
    pub fn command(&self, stage: &mut Stage) -> Option<CommandRequest> {
        let show = stage.state.id();
        let now = stage.now;
        let chance = stage.chance();
        let (mut by, mut key) = (Some(person(9)), None);
        // Some callers are the customers themselves, whatever their rights are.
        let caller = |which: u16, id: ReservationId, stage: &Stage| {
            let own = stage.state.sales.reservations.get(&id).and_then(|r| r.customer);
            own.filter(|_| which.is_multiple_of(3)).or(Some(person(9)))
        };
        let reservation = |which: u16, stage: &Stage| {
            let there: Vec<ReservationId> = stage.state.sales.reservations.keys().collect();
            pick(which, &there).unwrap_or_else(|| ReservationId::new(show, now, chance))
        };
        let payment = |which: u16, stage: &Stage| {
            let there: Vec<PaymentId> = stage.state.sales.payments.keys().collect();
            pick(which, &there).unwrap_or_else(|| PaymentId::new(show, now, chance))
        };
        let ticket = |which: u16, stage: &Stage| {
            let there: Vec<_> =
                stage.state.sales.reservations.values().flat_map(|r| r.tickets().map(|t| t.id)).collect();
            pick(which, &there).unwrap_or_else(|| types::TicketId::new(show, now, chance))
        };
        let refund = RefundId::new(show, now, chance.wrapping_add(500));
        let keyed = |key: &Option<(u8, u8)>| key.map(|(id, body)| Key { id: [id; 16], body: [body; 16] });
        let wanted = |buyer: u8, selection: SeatSelection, staff: bool| {
            ShowCommand::Reserve(Reserve {
                id: ReservationId::new(show, now, chance),
                reference: "R".into(),
                customer: (buyer % 3 != 2).then(|| person(buyer)),
                contact: (!buyer.is_multiple_of(3))
                    .then(|| Contact::counted(&format!("{}@EXAMPLE.org", buyer / 6))),
                details: None,
                selection,
                origin: (buyer % 4 != 3).then_some(Origin(u64::from(buyer % 4 / 2))),
                by_staff: staff,
                items: Vec::new(),
                or_for_guest: None,
            })
            .into()
        };
        let command = match self {
            Self::Reserve { buyer, seats, category, staff, key: used } => {
                by = if buyer.is_multiple_of(2) { Some(person(*buyer)) } else { by };
                key = keyed(used);
                let category = |at: usize| match *category {
                    0 => Some("child".to_owned()),
                    MIXED if at == 0 => Some("child".to_owned()),
                    1 => Some("dog".to_owned()),
                    2 => Some("student".to_owned()),
                    _ => None,
                };
                let seats =
                    names(seats).into_iter().enumerate().map(|(at, name)| (name, category(at))).collect();
                wanted(*buyer, SeatSelection::Seats(seats), *staff)
            }
            Self::Best { buyer, count, kind, staff } => {
                let kinds =
                    [None, Some(SeatType::Premium), Some(SeatType::Accessible), Some(SeatType::Companion)];
                let kind = kinds[usize::from(*kind)];
                wanted(*buyer, SeatSelection::Best { count: (*count).into(), kind, category: None }, *staff)
            }
            Self::Change { which, seats, staff } => {
                let reservation = reservation(*which, stage);
                by = caller(*which, reservation, stage);
                let seats = names(seats).into_iter().map(|name| (name, None)).collect();
                ShowCommand::ChangeSeats(ChangeSeats { reservation, seats, by_staff: *staff }).into()
            }
            Self::Items { which, quantities } => {
                // One of the latest reservations, which are most likely unpaid.
                let latest =
                    stage.state.sales.reservations.values().rev().nth(usize::from(which % 2)).map(|r| r.id);
                ShowCommand::ChangeItems {
                    reservation: latest.unwrap_or_else(|| reservation(*which, stage)),
                    items: items(*quantities),
                }
                .into()
            }
            Self::HandOut { which } => {
                let with_items = stage
                    .state
                    .sales
                    .reservations
                    .values()
                    .filter(|r| r.order.as_ref().is_some_and(|o| !o.items.is_empty()));
                let with_items: Vec<ReservationId> = with_items.map(|r| r.id).collect();
                let reservation = pick(*which, &with_items).unwrap_or_else(|| reservation(*which, stage));
                by = caller(which / 3, reservation, stage);
                ShowCommand::HandOutItems { reservation }.into()
            }
            Self::Pay { which, cash, token, limit } => {
                let reservation = reservation(*which, stage);
                by = caller(*which, reservation, stage);
                let id = PaymentId::new(show, now, chance);
                let method = if *cash { Method::Cash } else { Method::Card };
                let due = stage
                    .state
                    .sales
                    .reservations
                    .get(&reservation)
                    .map_or(0, |r| stage.state.sales.due_minor(&r));
                let limit = limit.map(|number| if number < 200 { 0 } else { amount_of(number, due) });
                let token = token.then(|| "tok".to_owned());
                let is_part_paid =
                    stage.state.sales.reservations.get(&reservation).is_some_and(|r| due < r.total_minor());
                if due > 0 && is_part_paid && which % 3 == 0 {
                    let minimum = due + i64::from(which % 256) - 20;
                    ShowCommand::RaiseDue { reservation, minimum, refund }.into()
                } else {
                    SalesCommand::StartPayment(StartPayment { id, reservation, method, token, limit, chance })
                        .into()
                }
            }
            Self::Settle { which, outcome } => {
                by = None;
                let outcome = match outcome {
                    0..=2 => Outcome::Completed,
                    3 => Outcome::Pending,
                    6 => Outcome::Prepared { reference: format!("pi_{chance}") },
                    7 => Outcome::NotPrepared { reason: "no".into() },
                    8 => {
                        let ends =
                            [(DisputeStatus::Open, 0), (DisputeStatus::Won, 0), (DisputeStatus::Lost, 600)];
                        let (status, charged_back) = ends[usize::from(which / 7) % 3];
                        Outcome::Disputed(Dispute { status, charged_back })
                    }
                    n => Outcome::Failed { reason: "no".into(), declined: *n == 4 },
                };
                SalesCommand::SettlePayment { payment: payment(*which, stage), outcome, chance, refund }
                    .into()
            }
            Self::Cancel { which, seats, staff } => {
                let reservation = reservation(*which, stage);
                by = caller(*which, reservation, stage);
                let seats = seats.as_ref().map(|seats| names(seats));
                ShowCommand::Cancel(Cancel { reservation, seats, by_staff: *staff, refund }).into()
            }
            Self::Refund { which, amount } => {
                let payment = payment(*which, stage);
                let paid =
                    stage.state.sales.payments.get(&payment).map(|p| stage.state.sales.reservation_of(&p).id);
                by = paid.map_or(by, |id| caller(which / 3, id, stage));
                let (amount, lines) = (amount.map(i64::from), NamedLines::default());
                SalesCommand::Refund(NewRefund { id: refund, payment, amount, reason: "x".into(), lines })
                    .into()
            }
            Self::SettleRefund { which, failed } => {
                let there: Vec<RefundId> = stage.state.sales.refunds.keys().collect();
                let refund = pick(*which, &there).unwrap_or(refund);
                // The counter never fails a refund. Rounded cash relies on that: it is reversed in order.
                let show = &stage.state;
                let is_rounded =
                    show.sales.refunds.get(&refund).map(|back| show.sales.payment_of(&back)).is_some_and(
                        |p| {
                            let terms = show.sales.reservation_of(&p).value().terms();
                            p.method == Method::Cash
                                && terms.is_some_and(|terms| terms.cash_rounding.is_some())
                        },
                    );
                SalesCommand::SettleRefund {
                    refund,
                    failed: (*failed && !is_rounded).then(|| "no".to_owned()),
                }
                .into()
            }
            Self::RefundManually { which, amount, in_cash } => {
                // Usually a payment for which money is owed.
                let owed = stage.state.sales.payments.values().filter(|payment| payment.owed() > 0);
                let owed: Vec<PaymentId> = owed.map(|payment| payment.id).collect();
                let payment = pick(*which, &owed).unwrap_or_else(|| payment(which / 2, stage));
                let whole = stage.state.sales.payments.get(&payment).map_or(0, |payment| payment.owed());
                let amount = amount.map(|number| amount_of(number, whole));
                SalesCommand::RefundManually(ManualRefund {
                    payment,
                    amount,
                    reason: "x".into(),
                    in_cash: *in_cash,
                })
                .into()
            }
            Self::Money { which, step } => {
                let command;
                (command, by) = step.command(*which, stage);
                command
            }
            Self::ReturnStray { which } => {
                let strays: Vec<PaymentId> = stage.state.sales.strays.iter().copied().collect();
                let payment = pick(*which, &strays).unwrap_or_else(|| payment(which / 2, stage));
                SalesCommand::ReturnStray { payment, refund, amount: 700 }.into()
            }
            Self::CheckIn { which, nonce, force, late } => {
                let at = late.map(|minutes| now - SignedDuration::from_mins(minutes.into()));
                let (ticket, nonce) = (ticket(*which, stage), nonce.to_string());
                ShowCommand::CheckIn(CheckIn { ticket, nonce, at, force: *force }).into()
            }
            Self::Exit { which, nonce } => {
                ShowCommand::Exit(Exit { ticket: ticket(*which, stage), nonce: nonce.to_string(), at: None })
                    .into()
            }
            Self::UndoScan { which, nonce } => {
                let ticket = ticket(*which, stage);
                let reservation = stage.state.sales.ticket(ticket).map(|(reservation, _)| reservation.id);
                by = reservation.map_or(by, |id| caller(which / 3, id, stage));
                ShowCommand::UndoScan(UndoScan { ticket, nonce: nonce.to_string(), reason: "x".into() })
                    .into()
            }
            Self::Block { seats, key: used } => {
                key = keyed(used);
                ShowCommand::Block { seats: names(seats), reason: "x".into() }.into()
            }
            Self::Unblock { seats } => ShowCommand::Unblock { seats: names(seats) }.into(),
            Self::Move { hours, on_sale } => ShowCommand::ChangeShow(ChangeShow {
                starts_at: (*hours > 0).then(|| now + SignedDuration::from_hours((*hours).into())),
                on_sale_at: match on_sale {
                    0 => None,
                    1 => Some(None),
                    n => Some(Some(now + SignedDuration::from_mins(i64::from(*n) * 3 - 7))),
                },
                ..ChangeShow::default()
            })
            .into(),
            Self::TicketTax(taxes) => {
                let ticket_tax = Some(taxes.as_ref().map(Taxes::rate));
                ShowCommand::ChangeShow(ChangeShow { ticket_tax, ..ChangeShow::default() }).into()
            }
            Self::Terms { tariff, limit } => ShowCommand::ChangeShow(ChangeShow {
                prices: tariff.as_ref().map(|tariff| tariff.prices()),
                terms: tariff.as_ref().map(|tariff| {
                    let version = if *limit == 0 { MONEY } else { stage.version };
                    tariff.terms(stage.state.plan.facts.currency, version)
                }),
                max_seats_per_customer: match limit {
                    0 => None,
                    1 => Some(None),
                    n => Some(Some((*n).into())),
                },
                ..ChangeShow::default()
            })
            .into(),
            Self::Programme { what, minutes } => ShowCommand::ChangeShow(programme(*what, *minutes)).into(),
            Self::CorrectFacts { film } => ShowCommand::CorrectFacts(CorrectableFacts {
                title: Some(format!("Film {film}")),
                runtime_min: Some(90 + i32::from(*film)),
                time_zone: ["Europe/Berlin", "Europe/Lisbon"]
                    .get(usize::from(*film))
                    .map(|zone| (*zone).into()),
                ..CorrectableFacts::default()
            })
            .into(),
            Self::MoveSeats { which, count, to, blocks_old, staff } => {
                let reservation = reservation(*which, stage);
                by = caller(*which, reservation, stage);
                let own = stage.state.sales.reservations.get(&reservation);
                let own: Vec<u32> =
                    own.map_or_else(Vec::new, |r| r.seats.iter().map(|line| line.seat).collect());
                let own = own.iter().take((*count).into());
                let mut from: Vec<String> =
                    own.map(|seat| stage.state.plan.place(*seat).name.to_owned()).collect();
                from.resize(to.len(), "B1".into());
                ShowCommand::MoveSeats(MoveSeats {
                    reservation,
                    moves: from.into_iter().zip(names(to)).collect(),
                    reason: "x".into(),
                    blocks_old: *blocks_old,
                    by_staff: *staff,
                    chance,
                })
                .into()
            }
            Self::Confirm { which, contact } => ShowCommand::RequestConfirmation {
                reservation: reservation(*which, stage),
                contact: contact.map(|n| Contact::counted(&format!("{n}@example.org"))),
            }
            .into(),
            Self::CancelShow => ShowCommand::CancelShow { reason: "x".into() }.into(),
            Self::CancelRest => ShowCommand::CancelRest { limit: 2, chance }.into(),
            Self::Pass { secs } => {
                stage.now += SignedDuration::from_secs((*secs).into());
                SalesCommand::ExpireDue.into()
            }
            Self::Keep { staff } => ShowCommand::KeepForCounter {
                reservation: reservation(LATEST, stage),
                by_staff: *staff,
                is_only_way: false,
            }
            .into(),
            Self::CounterTerms(counter) => {
                let terms = Terms {
                    pay_at_counter: Some(*counter),
                    ..stage.state.sales.terms().cloned().unwrap_or_default()
                };
                ShowCommand::ChangeShow(ChangeShow { terms: Some(terms.stored()), ..ChangeShow::default() })
                    .into()
            }
            Self::Wait(command) => ShowCommand::Waiting(command.clone()).into(),
            Self::Link(one, other) => {
                ShowCommand::LinkAccounts { account: person(*one), others: vec![person(*other)] }.into()
            }
            Self::Delay { minutes } => ShowCommand::Delay { minutes: *minutes }.into(),
            Self::Approach { minutes } => {
                stage.now = now.max(stage.state.starts_at - SignedDuration::from_mins((*minutes).into()));
                SalesCommand::ExpireDue.into()
            }
            Self::Upgrade => {
                stage.version = types::version::NEWEST;
                return None;
            }
        };
        Some(CommandRequest { command, by, key, trace: None, from: None })
    }
}
