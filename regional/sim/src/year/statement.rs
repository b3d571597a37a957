//! Closes the books of a day. The chain's side comes from the stored journals, through the code of reports and receipts.
//! The other side comes from the provider and from the books of gift cards.

use std::collections::BTreeMap;

use common::ShowId;
use history::Journal;
use show::book::Worth;
use show::ledger::Ledger;
use show::movements::{MovementKind, Movements};
use show::vouchers::RedemptionStatus;
use show::{Method, Show};

use super::{COMPANIES, Day, company_of};

/// A sum in minor units, or a number of uses of vouchers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Figure {
    Charged,
    Refunded,
    ChargedBack,
    /// After refunds, like `Cash`.
    GiftCards,
    Cash,
    RefundedManually,
    Owed,
    /// The total of all receipts and credit notes.
    Revenue,
    Tax,
    VoucherUses,
}

/// The figures of one company.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    books: BTreeMap<Figure, i64>,
    counterparts: BTreeMap<Figure, i64>,
    /// The closing balances of the cards that are not empty.
    pub gift_cards: Vec<i64>,
}

impl Statement {
    /// The figure according to the journals of the shows.
    pub fn booked(&self, figure: Figure) -> i64 {
        self.books.get(&figure).copied().unwrap_or(0)
    }

    /// The figure according to the provider and the book of gift cards, if they know it.
    pub fn counterpart(&self, figure: Figure) -> Option<i64> {
        use Figure::{Cash, Charged, GiftCards, Owed, Refunded, RefundedManually, Revenue, Tax};
        let theirs = |figure: Figure| self.counterparts.get(&figure).copied().unwrap_or(0);
        match figure {
            Cash | RefundedManually | Owed | Tax => None,
            Revenue => Some(
                theirs(Charged) - theirs(Refunded) + theirs(GiftCards) + self.booked(Cash)
                    - self.booked(RefundedManually)
                    - self.booked(Owed),
            ),
            _ => Some(theirs(figure)),
        }
    }

    /// Adds the statement of the next day.
    pub(super) fn append(&mut self, next: Self) {
        next.books.into_iter().for_each(|(figure, amount)| self.book(figure, amount));
        next.counterparts.into_iter().for_each(|(figure, amount)| self.add_counterpart(figure, amount));
        self.gift_cards = next.gift_cards;
    }

    fn book(&mut self, figure: Figure, amount: i64) {
        *self.books.entry(figure).or_default() += amount;
    }

    fn add_counterpart(&mut self, figure: Figure, amount: i64) {
        *self.counterparts.entry(figure).or_default() += amount;
    }

    fn add_journal(&mut self, show: &Show, movements: &Movements) {
        for movement in &movements.all {
            let (figure, sign) = match (movement.kind, movement.method) {
                // The value counts when the card pays.
                (MovementKind::GiftCardSale, _) => continue,
                (MovementKind::ManualRefund, _) => (Figure::RefundedManually, -1),
                (MovementKind::Chargeback, _) => (Figure::ChargedBack, -1),
                (_, Method::Cash) => (Figure::Cash, 1),
                (_, Method::GiftCard) => (Figure::GiftCards, 1),
                (MovementKind::Payment, _) => (Figure::Charged, 1),
                _ => (Figure::Refunded, -1),
            };
            self.book(figure, sign * movement.amount.amount);
        }
        self.book(Figure::Owed, show.payments.values().map(|payment| payment.owed()).sum());
        for receipt in show.reservations.values().flat_map(|reservation| show.receipts_of(&reservation)) {
            self.book(Figure::Revenue, receipt.breakdown.total());
            self.book(Figure::Tax, receipt.breakdown.taxes().iter().map(|rate| rate.tax).sum());
        }
        for redemption in show.redemptions.values() {
            self.book(
                Figure::VoucherUses,
                matches!(redemption.status, RedemptionStatus::Applied { .. }).into(),
            );
        }
        for code in show.book.iter().flat_map(|book| book.codes.values()) {
            match code.worth {
                Worth::GiftCard { amount, .. } => {
                    self.add_counterpart(Figure::GiftCards, amount - code.left);
                    self.gift_cards.extend((code.left > 0).then_some(code.left));
                }
                Worth::Voucher { uses, .. } => {
                    self.add_counterpart(Figure::VoucherUses, i64::from(uses) - code.left)
                }
            }
        }
    }

    fn difference(&self) -> Option<String> {
        self.books.keys().chain(self.counterparts.keys()).find_map(|figure| {
            let (ours, theirs) = (self.booked(*figure), self.counterpart(*figure)?);
            (ours != theirs).then(|| {
                format!("{figure:?} differs by {}: {ours} in the books, {theirs} expected", ours - theirs)
            })
        })
    }
}

impl Day {
    /// Returns the statements of the companies, or the first difference.
    pub fn close_books(&self) -> Result<[Statement; 3], String> {
        let mut statements: [Statement; 3] = Default::default();
        let mut journals: Vec<&Journal> = self.history.journals.iter().collect();
        journals.sort_by_key(|journal| journal.committed);
        let longest: BTreeMap<ShowId, &Journal> =
            journals.into_iter().map(|journal| (journal.show, journal)).collect();
        for (id, journal) in longest {
            let (show, movements) = read(journal).map_err(|why| format!("{id}: {why}"))?;
            statements[company_of(id)].add_journal(&show, &movements);
        }
        let provider = self.history.books.as_ref().ok_or("the provider's records are missing")?;
        for charge in provider.charges.iter().filter(|charge| charge.captured) {
            statements[company_of(charge.id.show())].add_counterpart(Figure::Charged, charge.amount);
        }
        for refund in &provider.refunds {
            statements[company_of(refund.charge.show())].add_counterpart(Figure::Refunded, refund.amount);
        }
        for (payment, amount) in &self.chargebacks {
            statements[company_of(payment.show())].add_counterpart(Figure::ChargedBack, *amount);
        }
        for (company, statement) in COMPANIES.iter().zip(&statements) {
            if let Some(difference) = statement.difference() {
                return Err(format!("{}: {difference}", company.name));
            }
        }
        Ok(statements)
    }
}

/// Folds a journal, and checks it with the ledger of `marquee verify`.
fn read(journal: &Journal) -> Result<(Show, Movements), String> {
    let (mut state, mut movements, mut ledger) = (None, Movements::default(), Ledger::default());
    let mut faults = Vec::new();
    for entry in journal.entries.iter().take_while(|entry| entry.seq <= journal.committed) {
        faults.extend(ledger.entry(&entry.groups));
        for group in &entry.groups {
            state = Show::fold(state, entry.seq, std::slice::from_ref(group))?;
            if let Some(show) = &state {
                movements.add(show, group);
            }
        }
    }
    let show = state.ok_or("the journal is empty")?;
    faults.extend(ledger.finish(&show));
    if faults.is_empty() { Ok((show, movements)) } else { Err(format!("the ledger finds {faults:?}")) }
}
