//! Closes the books of a day. The chain's side comes from the stored journals, through the code of reports and receipts.
//! The other side comes from the provider and from the books of gift cards.

use std::collections::BTreeMap;

use domain::gift_book::{PaidWith, Worth};
use domain::movements::MovementKind;
use domain::vouchers::RedemptionStatus;
use domain::{Aggregate, GiftBook, JournalState, Method, Show};
use history::Journal;
use types::JournalId;

use super::reports::Reports;
use super::{COMPANIES, Day, company_of};

/// The shows and the book of one company.
pub(super) type Journals = BTreeMap<JournalId, (JournalState, Reports)>;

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
    /// The closing balances of the cards that carry over.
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

    fn add_journal(&mut self, state: &JournalState, reports: &Reports) {
        for movement in &reports.money {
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
        for line in &reports.lines {
            self.book(Figure::Revenue, line.gross);
            self.book(Figure::Tax, line.tax);
        }
        if let Some(show) = state.as_show() {
            self.add_show(show);
        } else if let Some(book) = state.as_book() {
            self.add_book(book);
        }
    }

    fn add_show(&mut self, show: &Show) {
        for payment in show.sales.payments.values() {
            self.book(Figure::Owed, payment.handed_back(payment.owed()));
        }
        for (id, redemption) in &show.redemptions {
            // Until the new reservation of an exchange has tickets, the use counts for the old one.
            let is_own =
                redemption.taken_as == *id || show.sales.reservations[&redemption.reservation].has_tickets();
            let is_applied = matches!(redemption.status, RedemptionStatus::Applied { .. });
            self.book(Figure::VoucherUses, (is_own && is_applied).into());
        }
    }

    fn add_book(&mut self, book: &GiftBook) {
        for code in book.codes.values() {
            match code.worth {
                Worth::GiftCard { .. } if code.is_reversed => {}
                Worth::GiftCard { amount, paid_with } => {
                    self.add_counterpart(Figure::GiftCards, amount - code.left);
                    self.gift_cards
                        .extend((code.left > 0 && paid_with == PaidWith::Invoice).then_some(code.left));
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
        self.statements(&self.read()?)
    }

    /// Folds the longest copy of each journal, by company.
    pub(super) fn read(&self) -> Result<[Journals; 3], String> {
        let mut journals: Vec<&Journal> = self.history.journals.iter().collect();
        journals.sort_by_key(|journal| journal.committed);
        let longest: BTreeMap<JournalId, &Journal> =
            journals.into_iter().map(|journal| (journal.show, journal)).collect();
        let mut companies: [Journals; 3] = Default::default();
        for (id, journal) in longest {
            companies[company_of(id)].insert(id, read(journal).map_err(|why| format!("{id}: {why}"))?);
        }
        Ok(companies)
    }

    pub(super) fn statements(&self, companies: &[Journals; 3]) -> Result<[Statement; 3], String> {
        let mut statements: [Statement; 3] = Default::default();
        for (statement, journals) in statements.iter_mut().zip(companies) {
            journals.values().for_each(|(state, reports)| statement.add_journal(state, reports));
        }
        let provider = self.history.books.as_ref().ok_or("the provider's records are missing")?;
        for charge in provider.charges.iter().filter(|charge| charge.captured) {
            statements[company_of(charge.id.journal())].add_counterpart(Figure::Charged, charge.amount);
        }
        for refund in &provider.refunds {
            statements[company_of(refund.charge.journal())].add_counterpart(Figure::Refunded, refund.amount);
        }
        for (payment, amount) in &self.chargebacks {
            statements[company_of(payment.journal())].add_counterpart(Figure::ChargedBack, *amount);
        }
        for (company, statement) in COMPANIES.iter().zip(&statements) {
            if let Some(difference) = statement.difference() {
                return Err(format!("{}: {difference}", company.name));
            }
        }
        Ok(statements)
    }
}

fn read(journal: &Journal) -> Result<(JournalState, Reports), String> {
    let (mut state, mut reports) = (None, Reports::default());
    for entry in journal.entries.iter().take_while(|entry| entry.seq <= journal.committed) {
        state = JournalState::fold(state, entry.seq, &entry.groups)?;
        if let Some(state) = &state {
            reports.add(state, &entry.groups)?;
        }
    }
    let state = state.ok_or("the journal is empty")?;
    reports.compare(&state)?;
    Ok((state, reports))
}
