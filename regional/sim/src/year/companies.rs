//! The companies of the chain. Each has a home region, and on each day two shows and a book of gift cards.

use domain::gift_book::{BookEvent, CodeDigest, Issue, PaidWith, Worth};
use domain::vouchers::{Discount, DiscountType};
use domain::{
    CategoryTerms, Created, Event, Fee, FeeBasis, Key, MenuItem, PlanRow, PlanSeat, PriceLine, RefundTier,
    Rules, SalesChannel, SeatType, Tax, Terms,
};
use jiff::SignedDuration;
use types::{Currency, GiftCodeId, JournalId, Money, RegionName};

use super::DayPlan;
use crate::random::Random;
use crate::setup::{self, Opening, epoch};

/// The first shows of all companies, their second shows, and their books.
pub const JOURNALS: u8 = 9;
const SHOWS: u8 = 6;
/// On some days this company begins under platform version 2, whose terms have none of the later settings.
pub const UPGRADING: usize = 1;

/// Amounts are in minor units.
pub struct Company {
    pub name: &'static str,
    currency: &'static str,
    ticket: i64,
    pub(super) gift_card: i64,
    prices_exclude_tax: bool,
    ticket_taxes: Taxes,
    other_taxes: Taxes,
    cash_rounding: Option<u32>,
}

/// The name and the parts per million of each tax on a line.
type Taxes = &'static [(&'static str, u32)];

pub const COMPANIES: [Company; 3] = [
    Company {
        name: "Lichtburg GmbH",
        currency: "EUR",
        ticket: 1_190,
        gift_card: 2_500,
        prices_exclude_tax: false,
        ticket_taxes: &[("VAT", 70_000)],
        other_taxes: &[("VAT", 190_000)],
        cash_rounding: Some(5),
    },
    Company {
        name: "Bijou Inc.",
        currency: "USD",
        ticket: 1_549,
        gift_card: 5_000,
        prices_exclude_tax: true,
        ticket_taxes: &[("State", 40_000), ("City", 48_750)],
        other_taxes: &[("State", 40_000), ("City", 45_000), ("Transit", 3_750)],
        cash_rounding: Some(5),
    },
    Company {
        name: "Hikari K.K.",
        currency: "JPY",
        ticket: 1_900,
        gift_card: 5_000,
        prices_exclude_tax: false,
        ticket_taxes: &[("National", 78_000), ("Local", 22_000)],
        other_taxes: &[("National", 62_400), ("Local", 17_600)],
        cash_rounding: None,
    },
];

impl Company {
    pub fn currency(&self) -> Currency {
        self.currency.parse().expect("the code is valid")
    }

    pub fn money(&self, amount: i64) -> Money {
        Money::new(amount, self.currency())
    }

    fn terms(&self, is_version_2: bool) -> Terms {
        let rate = |taxes: Taxes| {
            let parts = taxes.iter().map(|&(label, tax_ppm)| Tax { label: label.into(), tax_ppm });
            let is_split = taxes.len() > 1 && !is_version_2;
            (taxes.iter().map(|(_, ppm)| ppm).sum::<u32>(), parts.filter(|_| is_split).collect::<Vec<_>>())
        };
        let fee = |code: &str, amount, per, refundable| {
            let (tax_ppm, taxes) = rate(self.other_taxes);
            let (amount, channels) = (self.money(amount), vec![SalesChannel::Online]);
            Fee { code: code.into(), label: code.into(), amount, per, channels, refundable, tax_ppm, taxes }
        };
        let item = |code: &str, price, (tax_ppm, taxes)| MenuItem {
            code: code.into(),
            label: code.into(),
            price: self.money(price),
            tax_ppm,
            taxes,
        };
        let (ticket_tax_ppm, ticket_taxes) = rate(self.ticket_taxes);
        let terms = Terms {
            prices_exclude_tax: self.prices_exclude_tax,
            ticket_tax_ppm,
            ticket_taxes,
            fees: vec![
                fee("booking", 57, FeeBasis::Ticket, false),
                fee("service", 99, FeeBasis::Order, true),
            ],
            items: vec![
                item("popcorn", 549, rate(self.ticket_taxes)),
                item("beer", 433, rate(self.other_taxes)),
            ],
            ..Terms::default()
        };
        if is_version_2 {
            return terms;
        }
        let complimentary = CategoryTerms {
            code: "complimentary".into(),
            label: "Complimentary".into(),
            proof: None,
            max_per_order: None,
            channels: vec![SalesChannel::Counter],
        };
        let tiers = vec![
            RefundTier { until_secs_before_start: 7_200, percent: 100, fee_per_ticket: None },
            RefundTier { until_secs_before_start: 600, percent: 70, fee_per_ticket: Some(self.money(101)) },
        ];
        Terms {
            categories: vec![complimentary],
            refund_tiers: Some(tiers),
            cash_rounding: self.cash_rounding,
            ..terms
        }
    }
}

/// The index in [`COMPANIES`] of a show or a book. [`setup::facts`] begins ids with their number.
pub fn company_of(journal: JournalId) -> usize {
    usize::from(journal.0.as_bytes()[0] & 0x0f) % COMPANIES.len()
}

/// The shows of a day, and all its journals.
pub(crate) fn journals(
    regions: &[RegionName],
    day: &DayPlan,
    chance: &mut Random,
) -> (Vec<Created>, Vec<Opening>) {
    let shows = shows(regions, day.is_upgrade, chance);
    let books = shows.iter().zip(&day.gift_cards).map(|(show, balances)| book_opening(show, balances));
    let openings = shows.iter().map(Opening::created).chain(books).collect();
    (shows, openings)
}

pub fn shows(regions: &[RegionName], is_upgrade: bool, chance: &mut Random) -> Vec<Created> {
    let mut all: Vec<Created> = Vec::new();
    for no in 0..SHOWS {
        let index = usize::from(no) % COMPANIES.len();
        let (company, plain) = (&COMPANIES[index], setup::facts(no, &regions[index], chance));
        let cinema = all.get(index).map_or(plain.cinema, |first| first.cinema);
        // The second show is dearer, and so soon that a cancellation refunds only a part.
        let (ticket, hours) = if no < 3 { (company.ticket, 48) } else { (company.ticket + 300, 1) };
        let price = |category: &str, amount| PriceLine {
            seat_type: SeatType::Standard,
            category: category.into(),
            amount,
        };
        let row = |name: &str| {
            PlanRow::new(name, (1..=12).map(|number| PlanSeat::new(number, SeatType::Standard)).collect())
        };
        all.push(Created {
            cinema,
            currency: company.currency(),
            starts_at: epoch() + SignedDuration::from_hours(hours),
            on_sale_at: None,
            rows: ["A", "B", "C", "D", "E", "F", "G", "H"].map(row).into(),
            prices: vec![price("adult", ticket), price("child", ticket * 2 / 3), price("complimentary", 0)],
            rules: Rules {
                max_seats_per_customer: None,
                single_gap_rule: false,
                hold_secs: 12,
                ..plain.rules
            },
            terms: company.terms(is_upgrade && index == UPGRADING).stored(),
            ..plain
        });
    }
    all
}

/// The book of a show's cinema: gift cards with these balances, one that was just sold, a free one, and vouchers.
pub fn book_opening(facts: &Created, balances: &[i64]) -> Opening {
    let book = facts.cinema.book();
    let card = |amount, paid_with| Worth::GiftCard { amount, paid_with };
    let voucher = |value, valid_until| Worth::Voucher {
        discount: Discount { kind: DiscountType::Percent, value },
        uses: 4,
        valid_from: None,
        valid_until,
    };
    let tonight = epoch() + SignedDuration::from_hours(12);
    let new = [
        card(2_000, PaidWith::Cash),
        card(2_000, PaidWith::Free),
        voucher(15, None),
        voucher(100, Some(tonight)),
    ];
    let carried_over = balances.iter().map(|amount| card(*amount, PaidWith::Invoice));
    let issued = carried_over.chain(new).zip(0_u8..).map(|(worth, no)| {
        BookEvent::Issued(Issue {
            id: GiftCodeId::new(book, epoch(), no.into()),
            digest: CodeDigest([no; 16]),
            key: Key { id: [no; 16], body: [0; 16] },
            currency: facts.currency,
            worth,
        })
    });
    let opened =
        BookEvent::Opened { cinema: facts.cinema, home: facts.home.clone(), currency: facts.currency };
    let events = std::iter::once(opened).chain(issued).map(|event| Event::Book(Box::new(event))).collect();
    Opening { journal: book.into(), home: facts.home.clone(), events }
}
