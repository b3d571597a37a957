//! The steps of a story that give money back, or use vouchers. Most of them choose an object that they fit, because few
//! orders would otherwise see several of them.

use proptest::prelude::*;
use types::{GiftCodeId, RedemptionId};

use super::*;
use crate::vouchers::{Discount, DiscountType, RedemptionStatus, VoucherCommand};

/// A buyer without an account and without an origin.
const AT_THE_COUNTER: u8 = 11;

/// `seats` has a bit for each seat of the order.
#[derive(Clone, Debug)]
pub enum MoneyStep {
    Cancel {
        seats: u8,
        staff: bool,
    },
    CancelItems {
        quantities: [u32; 2],
    },
    /// Goodwill if it names nothing.
    Refund {
        seats: u8,
        quantities: [u32; 2],
        amount: Option<u16>,
    },
    ReverseHandout {
        by_manager: bool,
    },
    RequestVoucher(Discount),
    ApplyVoucher,
    DropVoucher,
    ReturnVoucher,
}

fn discounts() -> impl Strategy<Value = Discount> {
    let of = |kind| move |value| Discount { kind, value };
    prop_oneof![
        Just(100).prop_map(of(DiscountType::Percent)),
        (1..100_i64).prop_map(of(DiscountType::Percent)),
        (1..1_500_i64).prop_map(of(DiscountType::AmountOff)),
        (0..1_500_i64).prop_map(of(DiscountType::FixedPrice)),
    ]
}

pub fn money_step() -> BoxedStrategy<Step> {
    let quantities = || prop::array::uniform2(prop_oneof![2 => Just(0), 2 => Just(1), 1 => 2..4_u32]);
    let amount = |odds| prop::option::weighted(odds, 0..2_500_u16);
    let step = prop_oneof![
        9 => (1..16_u8, prop::bool::weighted(0.3)).prop_map(|(seats, staff)| MoneyStep::Cancel { seats, staff }),
        4 => quantities().prop_map(|quantities| MoneyStep::CancelItems { quantities }),
        5 => amount(0.9).prop_map(|amount| MoneyStep::Refund { seats: 0, quantities: [0; 2], amount }),
        4 => (1..16_u8, amount(0.5)).prop_map(|(seats, amount)| MoneyStep::Refund { seats, quantities: [0; 2], amount }),
        3 => (0..4_u8, quantities(), amount(0.5))
            .prop_map(|(seats, quantities, amount)| MoneyStep::Refund { seats, quantities, amount }),
        3 => any::<bool>().prop_map(|by_manager| MoneyStep::ReverseHandout { by_manager }),
        1 => discounts().prop_map(MoneyStep::RequestVoucher),
        2 => prop::sample::select(vec![MoneyStep::ApplyVoucher, MoneyStep::DropVoucher, MoneyStep::ReturnVoucher]),
    ];
    (any::<u16>(), step).prop_map(|(which, step)| Step::Money { which, step }).boxed()
}

/// The steps of one purchase: with food, vouchers, other seats and a partial payment, or without. Some stop after the
/// partial payment.
pub fn purchase() -> impl Strategy<Value = Vec<Step>> {
    let run = || {
        let first = prop_oneof![1 => 0..7_u8, 4 => 7..20_u8];
        (first, 1..5_u8).prop_map(|(first, count)| (first..(first + count).min(21)).collect::<Vec<u8>>())
    };
    let order = (
        prop_oneof![3 => 0..9_u8, 1 => Just(AT_THE_COUNTER)],
        run(),
        prop_oneof![3 => Just(3), 1 => Just(MIXED)],
        prop::array::uniform2(0..4_u32),
    );
    let vouchers = prop_oneof![2 => Just(Vec::new()), 1 => prop::collection::vec(discounts(), 1..3)];
    let paying =
        (prop::option::weighted(0.25, 0..2_500_u16), prop::bool::weighted(0.4), prop::bool::weighted(0.3));
    (order, vouchers, prop::option::weighted(0.3, run()), paying).prop_map(
        |((buyer, seats, category, quantities), vouchers, other_seats, (part, cash, stops))| {
            let which = LATEST;
            let mut steps = vec![
                Step::Reserve { buyer, seats, category, staff: false, key: None },
                Step::Items { which, quantities },
            ];
            for discount in vouchers {
                let both = [MoneyStep::RequestVoucher(discount), MoneyStep::ApplyVoucher];
                steps.extend(both.map(|step| Step::Money { which, step }));
            }
            steps.extend(other_seats.map(|seats| Step::Change { which, seats, staff: false }));
            let rest = (part.is_none() || !stops).then_some((None, cash));
            for (limit, cash) in part.map(|part| (Some(part), false)).into_iter().chain(rest) {
                steps.push(Step::Pay { which, cash, token: true, limit });
                steps.extend((!cash).then_some(Step::Settle { which, outcome: 0 }));
            }
            steps
        },
    )
}

/// Usually a share of `whole`, which may be slightly more than all of it; otherwise a number that ignores it.
pub fn amount_of(number: u16, whole: i64) -> i64 {
    if number.is_multiple_of(5) { i64::from(number / 5) } else { whole * i64::from(number) / 2_300 }
}

pub fn items(quantities: [u32; 2]) -> Vec<OrderedItem> {
    let item = |(code, quantity): (&str, u32)| OrderedItem { code: code.into(), quantity };
    ["popcorn", "cola"].into_iter().zip(quantities).map(item).filter(|item| item.quantity > 0).collect()
}

/// The names of a reservation's seats that have their bit.
pub fn seats_of(show: &Show, id: ReservationId, bits: u8) -> Vec<String> {
    let lines = show.sales.reservations.get(&id).map_or(&[][..], |reservation| &reservation.value().seats);
    by_bits(bits, lines).into_iter().map(|line| show.plan.place(line.seat).name.to_owned()).collect()
}

impl MoneyStep {
    /// The command and its caller.
    pub fn command(&self, which: u16, stage: &mut Stage) -> (Command, Option<UserId>) {
        let (chance, refund) = (stage.chance(), stage.refund_id());
        let (show, now) = (&stage.state, stage.now);
        let reservation = |status: ReservationStatus| {
            let all = || show.sales.reservations.values();
            let fitting: Vec<_> = all().filter(|r| r.status == status).map(|r| r.id).collect();
            let any = || pick(which / 2, &all().map(|r| r.id).collect::<Vec<_>>());
            prefer(which, &fitting).or_else(any).unwrap_or_else(|| ReservationId::new(show.id(), now, chance))
        };
        let payment = |fits: fn(&Payment) -> bool| {
            let fitting: Vec<_> = show.sales.payments.values().filter(|p| fits(p)).map(|p| p.id).collect();
            let any = || pick(which / 2, &show.sales.payments.keys().collect::<Vec<_>>());
            let id = prefer(which, &fitting)
                .or_else(any)
                .unwrap_or_else(|| PaymentId::new(show.id(), now, chance));
            (id, show.sales.payments.get(&id).map(|paid| show.sales.reservation_of(&paid).id))
        };
        let redemption = |status: RedemptionStatus| {
            let fitting = show.redemptions.iter().filter(|(_, r)| r.status == status).map(|(id, _)| *id);
            let any = || pick(which / 2, &show.redemptions.keys().copied().collect::<Vec<_>>());
            let id = prefer(which, &fitting.collect::<Vec<_>>()).or_else(any);
            id.unwrap_or_else(|| RedemptionId::new(show.id(), now, chance))
        };
        // One caller in `odds` is the customer.
        let caller = |id: Option<ReservationId>, odds: u16| {
            let customer = id.and_then(|id| show.sales.reservations.get(&id)?.customer);
            customer.filter(|_| (which / 32).is_multiple_of(odds)).or(Some(person(9)))
        };
        match *self {
            Self::Cancel { seats, staff } => {
                let reservation = reservation(ReservationStatus::Paid);
                let seats = Some(seats_of(show, reservation, seats)).filter(|seats| !seats.is_empty());
                let by = caller(Some(reservation), if staff { 8 } else { 1 });
                (ShowCommand::Cancel(Cancel { reservation, seats, by_staff: staff, refund }).into(), by)
            }
            Self::CancelItems { quantities } => {
                let reservation = reservation(ReservationStatus::Paid);
                let command = CancelItems { reservation, items: items(quantities), refund };
                (SalesCommand::CancelItems(command).into(), caller(Some(reservation), 12))
            }
            Self::Refund { seats, quantities, amount } => {
                let (payment, of) = payment(|p| p.status != PaymentStatus::Failed && p.refundable() > 0);
                let seats = of.map_or_else(Vec::new, |id| seats_of(show, id, seats));
                let lines = NamedLines { seats, items: items(quantities) };
                let whole = show.sales.payments.get(&payment).map_or(0, |paid| paid.refundable());
                let whole = if lines.seats.is_empty() && lines.items.is_empty() { whole } else { whole / 3 };
                let amount = amount.map(|number| amount_of(number, whole));
                (
                    SalesCommand::Refund(NewRefund {
                        id: refund,
                        payment,
                        amount,
                        reason: "x".into(),
                        lines,
                    })
                    .into(),
                    caller(of, 12),
                )
            }
            Self::ReverseHandout { by_manager } => {
                let (payment, of) = payment(|p| p.last_handout().is_some());
                (SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager }).into(), caller(of, 12))
            }
            Self::RequestVoucher(discount) => {
                let (id, voucher) = (
                    RedemptionId::new(show.id(), now, chance),
                    GiftCodeId::new(show.plan.facts.cinema.book(), now, chance),
                );
                let reservation = reservation(ReservationStatus::Reserved);
                (
                    ShowCommand::Voucher(VoucherCommand::Request { id, reservation, voucher, discount })
                        .into(),
                    None,
                )
            }
            Self::ApplyVoucher => (
                ShowCommand::Voucher(VoucherCommand::Apply(redemption(RedemptionStatus::Requested))).into(),
                None,
            ),
            Self::DropVoucher => (
                ShowCommand::Voucher(VoucherCommand::Drop(redemption(RedemptionStatus::Requested))).into(),
                None,
            ),
            Self::ReturnVoucher => (
                ShowCommand::Voucher(VoucherCommand::Return(redemption(RedemptionStatus::Returning))).into(),
                None,
            ),
        }
    }
}

/// One of the `fitting` objects, in seven of eight cases.
fn prefer<T: Copy>(which: u16, fitting: &[T]) -> Option<T> {
    if which == LATEST {
        return fitting.last().copied();
    }
    fitting.get(usize::from(which / 8) % fitting.len().max(1)).copied().filter(|_| which % 8 != 7)
}
