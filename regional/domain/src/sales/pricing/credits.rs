//! Chooses the lines that a cancellation or a refund belongs to, and the amount and the tax of each.
//!
//! Invariant: no line gives back more than is left of it or of any of its taxes, and a line that is taken back gives back
//! exactly that.

use std::collections::BTreeMap;

use super::account::{Account, Part};
use super::bill::{Subject, Taxed};
use super::tax;
use super::tax::MAX_TAXES;
use crate::{
    Credit, FeeBasis, Goods, LineId, Obstacle, OrderedItem, Rate, Refusal, Reservation, Sales, Terms,
};

/// Shares of tax are added up in these fractions of a minor unit before they are rounded.
const FRACTIONS: i128 = 1 << 20;

/// What goes back of one line of an account.
#[derive(Clone, Copy, Debug)]
pub(super) struct Share {
    pub part: usize,
    quantity: i64,
    pub value: Taxed,
}

/// What a cancellation takes back besides its tickets.
pub(super) struct Scope<'a> {
    pub seats: &'a [u32],
    /// Fees that are not refundable stay.
    pub keeps_fees: bool,
    pub is_handed_out: bool,
    /// What earlier cancellations kept goes back too.
    pub is_show_canceled: bool,
}

/// The lines of an account, each with the most that it can give back.
type Limits = Vec<(usize, i64)>;

impl Account {
    fn numbered(&self) -> impl Iterator<Item = (usize, &Part)> {
        self.parts.iter().enumerate().filter(|(_, part)| part.stands())
    }

    fn limits(&self, wanted: impl Fn(&Part) -> bool) -> Limits {
        self.numbered().filter(|(_, part)| wanted(part)).map(|(at, part)| (at, part.left.gross)).collect()
    }

    fn whole(&self, wanted: impl Fn(&Part) -> bool) -> Vec<Share> {
        let parts = self.numbered().filter(|(_, part)| wanted(part));
        parts.map(|(at, part)| Share { part: at, quantity: part.quantity, value: part.left }).collect()
    }

    pub(super) fn canceled(&self, scope: &Scope<'_>, terms: Option<&Terms>) -> Vec<Share> {
        let is_named = |part: &Part| part.seat.is_some_and(|seat| scope.seats.contains(&seat));
        let is_priced = |part: &&Part| matches!(part.subject, Subject::Ticket { price, .. } if price > 0);
        let has_priced = self.tickets().any(|ticket| is_priced(&ticket));
        let ends_fees = has_priced && self.tickets().filter(is_priced).all(is_named);
        let ends_order = self.tickets().all(is_named);
        self.whole(|part| match (part.subject, terms) {
            (Subject::Fee(at), Some(terms)) => {
                let fee = &terms.fees[at];
                let (was_kept, ends) = match fee.per {
                    FeeBasis::Ticket => (part.seat.is_none(), is_named(part)),
                    FeeBasis::Order => (!has_priced, ends_fees),
                };
                (was_kept && scope.is_show_canceled) || (ends && (fee.refundable || !scope.keeps_fees))
            }
            (Subject::Item(_), _) => ends_order && !scope.is_handed_out,
            (Subject::CancellationFee, _) => scope.is_show_canceled,
            _ => is_named(part),
        })
    }

    /// Adds to the cancellation fee. Its tax is rounded once for the order.
    pub(super) fn charged(&self, fee: i64, terms: Option<&Terms>) -> Option<Share> {
        let (at, part) = self.numbered().find(|(_, part)| part.subject == Subject::CancellationFee)?;
        let after = Taxed::at_rate(part.left.gross.saturating_add(fee), part.subject.rate(terms));
        (fee > 0).then_some(Share { part: at, quantity: 0, value: part.left.minus(after) })
    }

    /// A refund that names no line waives the cancellation fee first.
    pub(super) fn goodwill(&self, amount: i64, terms: Option<&Terms>) -> Vec<Share> {
        let is_fee = |part: &Part| part.subject == Subject::CancellationFee;
        self.spread(amount, &[self.limits(is_fee), self.limits(|part| !is_fee(part))], terms)
    }

    /// Takes `amount` from one group of lines after the other, and in proportion within a group. Amounts and taxes are
    /// rounded on their running sums, so that the roundings of many lines do not add up.
    fn spread(&self, mut amount: i64, groups: &[Limits], terms: Option<&Terms>) -> Vec<Share> {
        let mut shares = Vec::new();
        let mut exact = BTreeMap::<Rate<'_>, [i128; MAX_TAXES]>::new();
        for limits in groups {
            let whole = tax::sum(limits.iter().map(|(_, limit)| *limit));
            let taken = amount.min(whole);
            amount = amount.saturating_sub(taken);
            let mut sum = 0_i64;
            for &(at, limit) in limits {
                let before = tax::share(taken, sum, whole);
                sum = sum.saturating_add(limit);
                let gross = tax::share(taken, sum, whole).saturating_sub(before);
                let Part { subject, left, .. } = self.parts[at];
                let sums = exact.entry(subject.rate(terms)).or_default();
                let taxes =
                    std::array::from_fn(|n| rounded_step(&mut sums[n], left.taxes[n], gross, left.gross));
                shares.push(Share { part: at, quantity: 0, value: Taxed { gross, taxes } });
            }
        }
        shares
    }

    /// The line and the quantity of each item.
    fn items(&self, items: &[OrderedItem], terms: Option<&Terms>) -> Result<Vec<(usize, i64)>, Refusal> {
        let mut found: Vec<(usize, i64)> = Vec::new();
        for OrderedItem { code, quantity } in items {
            let known = terms.and_then(|terms| terms.items.iter().position(|item| item.code == *code));
            let subject = Subject::Item(known.ok_or_else(|| Refusal::UnknownItem(code.clone()))?);
            let quantity = i64::from(*quantity);
            let mut unnamed = self.numbered().filter(|(at, _)| found.iter().all(|(named, _)| named != at));
            let line =
                unnamed.find(|(_, part)| part.subject == subject && (1..=part.quantity).contains(&quantity));
            let (at, _) = line.ok_or(Refusal::WrongState(Obstacle::TooFewItems))?;
            found.push((at, quantity));
        }
        Ok(found)
    }

    pub(super) fn credits(
        &self,
        shares: impl IntoIterator<Item = Share>,
        terms: Option<&Terms>,
    ) -> Vec<Credit> {
        let credit = |Share { part, quantity, value }| {
            let taxes = value.taxes.iter().rposition(|tax| *tax != 0).map_or(0, |last| last + 1);
            Credit {
                line: self.parts[part].id(terms),
                quantity: u32::try_from(quantity).unwrap_or(u32::MAX),
                portions: None,
                gross: value.gross,
                taxes: value.taxes[..taxes].to_vec(),
            }
        };
        let changes = |share: &Share| share.quantity != 0 || share.value != Taxed::default();
        self.with_empty_lines(shares.into_iter().collect()).into_iter().filter(changes).map(credit).collect()
    }

    /// If no ticket remains after the shares, takes back the lines of which nothing remains: no later refund could.
    fn with_empty_lines(&self, mut shares: Vec<Share>) -> Vec<Share> {
        let is_ticket = |share: &&Share| matches!(self.parts[share.part].subject, Subject::Ticket { .. });
        if self.goods != Goods::Tickets
            || shares.iter().filter(is_ticket).filter(|share| share.quantity > 0).count()
                < self.tickets().count()
        {
            return shares;
        }
        for whole in self.whole(|part| part.quantity > 0) {
            match shares.iter_mut().find(|share| share.part == whole.part) {
                Some(share) if share.value.gross == whole.value.gross => *share = whole,
                None if whole.value.gross == 0 => shares.push(whole),
                _ => {}
            }
        }
        shares
    }
}

/// Adds `tax * part / whole` to a sum of [`FRACTIONS`], and returns by how much the rounded sum has grown.
fn rounded_step(sum: &mut i128, tax: i64, part: i64, whole: i64) -> i64 {
    let rounded = |sum: i128| sum.saturating_add(FRACTIONS / 2).div_euclid(FRACTIONS);
    let (product, whole, before) =
        (i128::from(tax) * i128::from(part), i128::from(whole.max(1)), rounded(*sum));
    let fractions =
        (product / whole).saturating_mul(FRACTIONS).saturating_add(product % whole * FRACTIONS / whole);
    *sum = sum.saturating_add(fractions);
    i64::try_from(rounded(*sum) - before).unwrap_or(i64::MAX)
}

/// The lines of a sold order that staff give money back for.
pub(crate) struct Refundable<'a> {
    account: std::borrow::Cow<'a, Account>,
    terms: Option<&'a Terms>,
}

/// Lines that a refund names.
pub(crate) struct Named {
    /// Tickets and items, then the fees of the tickets.
    groups: [Limits; 2],
    /// The items of which it names only some portions.
    portions: Vec<(LineId, i64)>,
}

impl Named {
    /// The most that a refund can return for them.
    pub fn limit(&self) -> i64 {
        tax::sum(self.groups.iter().flatten().map(|(_, limit)| *limit))
    }
}

impl<'a> Refundable<'a> {
    /// `None` if the reservation never got tickets.
    pub fn of(sales: &'a Sales, reservation: &'a Reservation) -> Option<Self> {
        Some(Self { account: sales.account(reservation)?, terms: reservation.terms() })
    }

    /// Takes every line back.
    pub fn all(&self) -> Vec<Credit> {
        self.account.credits(self.account.whole(|_| true), self.terms)
    }

    pub fn goodwill(&self, amount: i64) -> Vec<Credit> {
        self.account.credits(self.account.goodwill(amount, self.terms), self.terms)
    }

    pub fn named(&self, seats: &[u32], items: &[OrderedItem]) -> Result<Named, Refusal> {
        let of_seats = |is_fee: bool| {
            self.account.limits(|part| {
                part.seat.is_some_and(|seat| seats.contains(&seat))
                    && matches!(part.subject, Subject::Fee(_)) == is_fee
            })
        };
        let (mut goods, mut portions) = (of_seats(false), Vec::new());
        for (at, quantity) in self.account.items(items, self.terms)? {
            let part = &self.account.parts[at];
            let equal = tax::share(part.left.gross, quantity, part.quantity);
            goods.push((at, part.portions.fullest(quantity).unwrap_or(equal)));
            portions.extend((quantity < part.quantity).then(|| (part.id(self.terms), quantity)));
        }
        Ok(Named { groups: [goods, of_seats(true)], portions })
    }

    /// Returns money for the lines, and leaves them in the order.
    pub fn money_for(&self, lines: &Named, amount: i64) -> Vec<Credit> {
        let shares = self.account.spread(amount, &lines.groups, self.terms);
        let mut credits = self.account.credits(shares, self.terms);
        for credit in credits.iter_mut().filter(|credit| credit.quantity == 0) {
            let named = lines.portions.iter().find(|(line, _)| *line == credit.line);
            credit.portions = named.and_then(|(_, count)| u32::try_from(*count).ok());
        }
        credits
    }

    /// Takes the items back, the portions that were refunded first.
    pub fn items(&self, items: &[OrderedItem]) -> Result<Vec<Credit>, Refusal> {
        let share = |(at, quantity): (usize, i64)| {
            let part = &self.account.parts[at];
            let unequal = part.portions.emptiest(quantity).filter(|_| quantity < part.quantity);
            let (taken, whole) = unequal.map_or((quantity, part.quantity), |gross| (gross, part.left.gross));
            let of = |amount: i64| tax::share(amount, taken, whole);
            let mut value = Taxed { gross: of(part.left.gross), taxes: part.left.taxes.map(of) };
            if part.subject.excludes_tax(self.terms) {
                // Several taxes round separately, but the credit note must state the price of the menu.
                value.taxes[0] =
                    value.taxes[0].saturating_add(value.net().saturating_sub(of(part.left.net())));
            }
            Share { part: at, quantity, value }
        };
        Ok(self.account.credits(self.account.items(items, self.terms)?.into_iter().map(share), self.terms))
    }
}
