//! The companies of the chain. Each has a home region, and on each day two shows and a book of gift cards.

use common::{Currency, GiftCodeId, Money, RegionName, ShowId};
use jiff::SignedDuration;
use show::book::{BookEvent, CodeDigest, Issue, PaidWith, Worth};
use show::vouchers::{Discount, DiscountType};
use show::{
    Created, Event, Fee, FeeBasis, Key, MenuItem, PlanRow, PlanSeat, PriceLine, SalesChannel, SeatType, Terms,
};

use crate::random::Random;
use crate::setup::{self, epoch};

/// The first shows of all companies, their second shows, and their books.
pub const JOURNALS: u8 = 9;
pub const DISCOUNT: Discount = Discount { kind: DiscountType::Percent, value: 15 };

/// Amounts are in minor units.
pub struct Company {
    pub name: &'static str,
    currency: &'static str,
    ticket: i64,
    pub(super) gift_card: i64,
    prices_exclude_tax: bool,
    ticket_tax_ppm: u32,
    other_tax_ppm: u32,
}

pub const COMPANIES: [Company; 3] = [
    Company {
        name: "Lichtburg GmbH",
        currency: "EUR",
        ticket: 1_190,
        gift_card: 2_500,
        prices_exclude_tax: false,
        ticket_tax_ppm: 70_000,
        other_tax_ppm: 190_000,
    },
    Company {
        name: "Bijou Inc.",
        currency: "USD",
        ticket: 1_549,
        gift_card: 5_000,
        prices_exclude_tax: true,
        ticket_tax_ppm: 45_000,
        other_tax_ppm: 88_750,
    },
    Company {
        name: "Hikari K.K.",
        currency: "JPY",
        ticket: 1_900,
        gift_card: 5_000,
        prices_exclude_tax: false,
        ticket_tax_ppm: 100_000,
        other_tax_ppm: 80_000,
    },
];

impl Company {
    pub fn currency(&self) -> Currency {
        self.currency.parse().expect("the code is valid")
    }

    pub fn money(&self, amount: i64) -> Money {
        Money::new(amount, self.currency())
    }

    fn terms(&self) -> Terms {
        let tax_ppm = self.other_tax_ppm;
        let fee = |code: &str, amount, per, refundable| Fee {
            code: code.into(),
            label: code.into(),
            amount: self.money(amount),
            per,
            channels: vec![SalesChannel::Online],
            refundable,
            tax_ppm,
        };
        Terms {
            prices_exclude_tax: self.prices_exclude_tax,
            ticket_tax_ppm: self.ticket_tax_ppm,
            fees: vec![
                fee("booking", 55, FeeBasis::Ticket, false),
                fee("service", 99, FeeBasis::Order, true),
            ],
            items: vec![MenuItem {
                code: "popcorn".into(),
                label: "Popcorn".into(),
                price: self.money(549),
                tax_ppm,
            }],
            ..Terms::default()
        }
    }
}

/// The index in [`COMPANIES`] of a show or a book. [`setup::facts`] begins ids with their number.
pub fn company_of(journal: ShowId) -> usize {
    usize::from(journal.0.as_bytes()[0] & 0x0f) % COMPANIES.len()
}

/// The facts of a day's journals.
pub fn journals(regions: &[RegionName], chance: &mut Random) -> Vec<Created> {
    let mut all: Vec<Created> = Vec::new();
    for no in 0..JOURNALS {
        let index = usize::from(no) % COMPANIES.len();
        let (company, plain) = (&COMPANIES[index], setup::facts(no, &regions[index], chance));
        let cinema = all.get(index).map_or(plain.cinema, |first| first.cinema);
        // The second show is dearer, and so soon that a cancellation refunds only half.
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
            show: if no < 6 { plain.show } else { cinema.book() },
            cinema,
            currency: company.currency(),
            starts_at: epoch() + SignedDuration::from_hours(hours),
            on_sale_at: None,
            rows: ["A", "B", "C", "D", "E", "F", "G", "H"].map(row).into(),
            prices: vec![price("adult", ticket), price("child", ticket * 2 / 3)],
            max_seats_per_customer: None,
            single_gap_rule: false,
            hold_secs: 12,
            terms: company.terms().stored(),
            ..plain
        });
    }
    all
}

/// The first events of a book: gift cards with these balances, and a voucher.
pub fn book_opening(facts: &Created, balances: &[i64]) -> Vec<Event> {
    let cards =
        balances.iter().map(|amount| Worth::GiftCard { amount: *amount, paid_with: PaidWith::Invoice });
    let voucher = Worth::Voucher { discount: DISCOUNT, uses: 3, valid_from: None, valid_until: None };
    let issued = cards.chain([voucher]).zip(0_u8..).map(|(worth, no)| {
        BookEvent::Issued(Issue {
            id: GiftCodeId::new(facts.show, epoch(), no.into()),
            digest: CodeDigest([no; 16]),
            key: Key { id: [no; 16], body: [0; 16] },
            currency: facts.currency,
            worth,
        })
    });
    let opened =
        BookEvent::Opened { cinema: facts.cinema, home: facts.home.clone(), currency: facts.currency };
    std::iter::once(opened).chain(issued).map(|event| Event::Book(Box::new(event))).collect()
}
