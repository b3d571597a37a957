//! Random prices and terms of sale.

use proptest::prelude::*;
use types::Currency;

use super::*;

pub const CURRENCIES: [&str; 6] = ["EUR", "USD", "CHF", "CAD", "JPY", "KWD"];

#[derive(Clone, Debug)]
pub struct Tariff {
    /// Of an adult, a child, a student, and an adult in a premium seat.
    prices: [i64; 4],
    /// 1 lacks the child, and only 2 has the student.
    categories: u8,
    conditions: Option<Conditions>,
}

#[derive(Clone, Debug)]
struct Conditions {
    adds_tax: bool,
    /// Few rates, so that lines share one, and with it the rounding.
    rates: [Taxes; 2],
    /// A fee per ticket, a fee per order, popcorn and cola: each with its amount and whether it has the second rate.
    charges: [(i64, bool); 4],
    is_refundable: [bool; 2],
    /// The percentage and the fee per ticket until 20 hours, 2 hours and 20 minutes before the start.
    tiers: Option<Vec<(u8, Option<i64>)>>,
    coin: Option<u32>,
    /// A category, and the bits of the channels that sell it.
    restriction: Option<(&'static str, u8)>,
}

/// The taxes of a rate, in parts per million. A single one has no name.
#[derive(Clone, Debug)]
pub struct Taxes(Vec<u32>);

pub fn taxes() -> impl Strategy<Value = Taxes> {
    let known = vec![
        vec![0],
        vec![70_000],
        vec![190_000],
        vec![88_750],
        vec![149_750],
        vec![50_000, 99_750],
        vec![90_000, 90_000],
    ];
    prop_oneof![3 => prop::sample::select(known), 1 => prop::collection::vec(1..250_000_u32, 1..5)]
        .prop_map(Taxes)
}

pub fn tariffs() -> BoxedStrategy<Tariff> {
    let amount = || prop_oneof![1 => 1..12_i64, 8 => 12..3_000_i64, 1 => 3_000..90_000_i64];
    let charge = prop_oneof![1 => Just(0), 12 => amount().prop_map(|amount| amount / 3 + 1)];
    let percent = prop_oneof![Just(100), 0..100_u8];
    let tiers = prop::collection::vec((percent, prop::option::of(1..600_i64)), 0..4);
    let category = prop::sample::select(vec!["child", "child", "student", "adult"]);
    let conditions = (
        any::<bool>(),
        [taxes(), taxes()],
        prop::array::uniform4((charge, any::<bool>())),
        any::<[bool; 2]>(),
        prop::option::of(tiers),
        prop::option::of(prop::sample::select(vec![2, 5, 5, 10, 100])),
        prop::option::weighted(0.3, (category, 1..8_u8)),
    );
    let conditions =
        conditions.prop_map(|(adds_tax, rates, charges, is_refundable, tiers, coin, restriction)| {
            Conditions { adds_tax, rates, charges, is_refundable, tiers, coin, restriction }
        });
    (prop::array::uniform4(amount()), 0..3_u8, prop::option::weighted(0.8, conditions))
        .prop_map(|(prices, categories, conditions)| Tariff { prices, categories, conditions })
        .boxed()
}

impl Taxes {
    pub fn rate(&self) -> TaxRate {
        let named = self.0.iter().filter(|_| self.0.len() > 1).zip(["GST", "PST", "City", "Film"]);
        let taxes = named.map(|(ppm, label)| Tax { label: label.into(), tax_ppm: *ppm }).collect();
        TaxRate { tax_ppm: self.0.iter().sum(), taxes }
    }
}

impl Tariff {
    pub fn prices(&self) -> Vec<PriceLine> {
        use SeatType::{Accessible, Companion, Premium, Standard};
        let [adult, child, student, premium] = self.prices;
        let lines = [
            (Standard, "adult", adult, true),
            (Standard, "child", child, self.categories != 1),
            (Standard, "student", student, self.categories == 2),
            (Accessible, "adult", adult, true),
            (Companion, "adult", 0, true),
            (Premium, "adult", premium, true),
        ];
        let sold = lines.into_iter().filter(|line| line.3);
        sold.map(|(seat_type, category, amount, _)| PriceLine {
            seat_type,
            category: category.into(),
            amount,
        })
        .collect()
    }

    /// Without the settings that `version` does not know.
    pub fn terms(&self, currency: Currency, version: u32) -> Option<Box<Terms>> {
        let conditions = self.conditions.as_ref()?;
        let is_new = version >= MONEY;
        let money = |amount: i64| types::Money::new(amount, currency);
        let rate = |is_second: bool| {
            let rate = conditions.rates[usize::from(is_second)].rate();
            (rate.tax_ppm, if is_new { rate.taxes } else { Vec::new() })
        };
        let [booking, service, popcorn, cola] =
            conditions.charges.map(|(amount, is_second)| (money(amount), rate(is_second)));
        let mut terms = terms();
        terms.prices_exclude_tax = conditions.adds_tax;
        (terms.ticket_tax_ppm, terms.ticket_taxes) = rate(false);
        for ((fee, charge), refundable) in
            terms.fees.iter_mut().zip([booking, service]).zip(conditions.is_refundable)
        {
            (fee.amount, (fee.tax_ppm, fee.taxes)) = charge;
            fee.refundable = refundable;
        }
        for (item, charge) in terms.items.iter_mut().zip([popcorn, cola]) {
            (item.price, (item.tax_ppm, item.taxes)) = charge;
        }
        if is_new {
            let tier = |(&(percent, fee), minutes): (&(u8, Option<i64>), i64)| RefundTier {
                until_secs_before_start: minutes * 60,
                percent,
                fee_per_ticket: fee.map(money),
            };
            terms.refund_tiers =
                conditions.tiers.as_ref().map(|tiers| tiers.iter().zip([1_200, 120, 20]).map(tier).collect());
            terms.cash_rounding = conditions.coin;
            if let Some((code, bits)) = conditions.restriction {
                restrict(&mut terms, code, bits);
            }
        }
        terms.stored()
    }
}

fn restrict(terms: &mut Terms, code: &str, bits: u8) {
    if terms.category(code).is_none() {
        let plain = serde_json::json!({"code": code, "label": code});
        terms.categories.push(serde_json::from_value(plain).unwrap());
    }
    let channels = by_bits(bits, [SalesChannel::Online, SalesChannel::Counter, SalesChannel::Partner]);
    terms.categories.iter_mut().find(|category| category.code == code).unwrap().channels = channels;
}
