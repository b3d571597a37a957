//! The lines of a sold order: what was paid for each, and what is left of that.
//!
//! Invariant: what is left of all lines is the money that the cinema keeps for the order. Only credits change a line. The
//! lines before an order's first credit are derived, so their calculation is part of the journal's format.

use super::bill::{Subject, Taxed};
use super::order::{bill, has_fees};
use super::portions::Portions;
use super::tax;
use crate::journal::snapshot::packed;
use crate::{
    Credit, FeeBasis, Folded, Goods, LineId, LineKind, Reservation, ReservationStatus, Sales, Terms,
};

/// A line of a sold order, as [`Sales::lines_of`] returns it. Amounts include tax.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderLine<'a> {
    pub kind: LineKind,
    pub code: &'a str,
    pub label: &'a str,
    /// Of a ticket, and of its fees until it is canceled.
    pub seat: Option<u32>,
    /// What was not taken back.
    pub quantity: i64,
    pub paid: i64,
    /// What has not gone back.
    pub left: i64,
}

/// One ticket, one of its fees, a fee of the order, the kept fees of one kind, an item, or the cancellation fee.
#[derive(Clone, Debug)]
pub(super) struct Part {
    pub subject: Subject,
    pub seat: Option<u32>,
    pub quantity: i64,
    paid: i64,
    /// What went back for `quantity` without taking it back.
    refunded: i64,
    pub left: Taxed,
    pub portions: Portions,
}

impl Part {
    fn new(subject: Subject, seat: Option<u32>, quantity: i64, value: Taxed) -> Self {
        Self {
            subject,
            seat,
            quantity,
            paid: value.gross,
            refunded: 0,
            left: value,
            portions: Portions::default(),
        }
    }

    /// What `quantity` was sold for.
    pub fn price(&self) -> i64 {
        self.left.gross.saturating_add(self.refunded)
    }

    /// A seat can be sold to the order again after its cancellation, so only lines that stand have an id.
    pub fn stands(&self) -> bool {
        self.quantity > 0 || self.subject == Subject::CancellationFee
    }

    pub fn id(&self, terms: Option<&Terms>) -> LineId {
        match (self.subject, terms, self.seat) {
            (Subject::Ticket { .. }, _, Some(seat)) => LineId::Ticket { seat },
            (Subject::Fee(at), Some(terms), seat) => LineId::Fee { code: terms.fees[at].code.clone(), seat },
            (Subject::Item(at), Some(terms), _) => LineId::Item { code: terms.items[at].code.clone() },
            _ => LineId::CancellationFee,
        }
    }

    fn is(&self, id: &LineId, terms: Option<&Terms>) -> bool {
        let seat = match id {
            LineId::Ticket { seat } => Some(*seat),
            LineId::Fee { seat, .. } => *seat,
            LineId::Item { .. } | LineId::CancellationFee => None,
        };
        self.stands() && self.seat == seat && self.id(terms) == *id
    }

    /// The arguments are those of a [`Credit`].
    fn take(&mut self, quantity: i64, portions: Option<u32>, value: Taxed) {
        if quantity == 0 {
            if portions.is_some() {
                self.portions.separate(self.left.gross, self.quantity);
            }
            self.portions.refund(value.gross, portions.map_or(self.quantity, i64::from));
            self.refunded = self.refunded.saturating_add(value.gross);
        } else if self.portions.emptiest(quantity).is_some() {
            let refunded = tax::share(self.price(), quantity, self.quantity).saturating_sub(value.gross);
            self.refunded = self.refunded.saturating_sub(refunded).max(0);
            self.portions.take_back(quantity);
        } else {
            self.refunded = tax::share(self.refunded, self.quantity - quantity, self.quantity);
        }
        self.paid = self.paid.saturating_sub(value.gross.min(0));
        self.quantity -= quantity;
        self.left = self.left.minus(value);
    }

    fn absorb(&mut self, other: &Self) {
        self.quantity += other.quantity;
        self.paid = self.paid.saturating_add(other.paid);
        self.refunded = self.refunded.saturating_add(other.refunded);
        self.left = self.left.plus(other.left);
    }
}

/// What an order has of one subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Standing {
    pub subject: Subject,
    pub quantity: i64,
    pub value: Taxed,
}

#[derive(Clone, Debug)]
pub(super) struct Account {
    pub parts: Vec<Part>,
    pub goods: Goods,
}

impl Account {
    /// The lines of an order without credits, of which the cinema keeps `kept`. That differs from the order's total only
    /// after steps at a platform version below 3: a surplus is a cancellation fee, and a shortfall was goodwill.
    pub fn open(reservation: &Reservation, kept: i64) -> Self {
        let terms = reservation.terms();
        let mut account = Self { parts: Vec::new(), goods: reservation.goods() };
        if reservation.status != ReservationStatus::Refunded {
            for entry in bill(reservation.order.as_deref(), &reservation.seats).entries() {
                let seats = reservation.seats.iter().filter(|line| match (entry.subject, terms) {
                    (Subject::Ticket { .. }, _) => Subject::from(*line) == entry.subject,
                    (Subject::Fee(at), Some(terms)) => {
                        terms.fees[at].per == FeeBasis::Ticket && has_fees(line)
                    }
                    _ => false,
                });
                let mut rest = Part::new(entry.subject, None, entry.quantity, entry.value);
                for line in seats {
                    let value = first_of(rest.left, rest.quantity, entry.subject.excludes_tax(terms));
                    account.parts.push(Part::new(entry.subject, Some(line.seat), 1, value));
                    rest = Part::new(entry.subject, None, rest.quantity - 1, rest.left.minus(value));
                }
                account.parts.extend(Some(rest).filter(Part::stands));
            }
        }
        let surplus = kept.saturating_sub(account.left());
        let fee = Taxed::at_rate(surplus.max(0), Subject::CancellationFee.rate(terms));
        account.parts.push(Part::new(Subject::CancellationFee, None, 0, fee));
        for share in account.goodwill(surplus.min(0).saturating_neg(), terms) {
            account.parts[share.part].take(0, None, share.value);
        }
        account
    }

    pub fn left(&self) -> i64 {
        tax::sum(self.parts.iter().map(|part| part.left.gross))
    }

    /// What the tickets, fees and items that stand were sold for.
    pub fn price(&self) -> i64 {
        tax::sum(self.parts.iter().filter(|part| part.quantity > 0).map(Part::price))
    }

    pub fn tickets(&self) -> impl Iterator<Item = &Part> {
        self.parts.iter().filter(|part| matches!(part.subject, Subject::Ticket { .. }) && part.stands())
    }

    pub fn standing(&self) -> Box<[Standing]> {
        let mut sums: Vec<Standing> = Vec::new();
        for &Part { subject, quantity, left, .. } in &self.parts {
            match sums.iter_mut().find(|sum| sum.subject == subject) {
                Some(sum) => (sum.quantity, sum.value) = (sum.quantity + quantity, sum.value.plus(left)),
                None => sums.push(Standing { subject, quantity, value: left }),
            }
        }
        sums.into()
    }

    pub fn apply(&mut self, credits: &[Credit], terms: Option<&Terms>) -> Folded {
        for credit in credits {
            let quantity = i64::from(credit.quantity);
            let part = self.parts.iter_mut().find(|part| part.is(&credit.line, terms));
            // A damaged journal may state any number of portions, and each needs memory.
            let can_separate = |part: &Part| credit.portions.is_none() || part.quantity <= i64::from(u8::MAX);
            let part = part.filter(|part| quantity <= part.quantity && can_separate(part));
            part.ok_or_else(|| format!("there is no line for {credit:?}"))?.take(
                quantity,
                credit.portions,
                Taxed::new(credit.gross, &credit.taxes),
            );
        }
        self.detach_kept_fees();
        Ok(())
    }

    /// The fees that outlast their tickets become one line for each fee.
    fn detach_kept_fees(&mut self) {
        let seats: Vec<Option<u32>> = self.tickets().map(|ticket| ticket.seat).collect();
        let is_kept = |part: &mut Part| part.stands() && part.seat.is_some() && !seats.contains(&part.seat);
        for kept in self.parts.extract_if(.., is_kept).collect::<Vec<_>>() {
            match self.parts.iter_mut().find(|part| part.subject == kept.subject && part.seat.is_none()) {
                Some(earlier) => earlier.absorb(&kept),
                // The cancellation fee stays the last line.
                None => self.parts.insert(self.parts.len() - 1, Part { seat: None, ..kept }),
            }
        }
    }

    pub fn move_seat(&mut self, from: u32, to: u32) {
        for part in self.parts.iter_mut().filter(|part| part.stands() && part.seat == Some(from)) {
            part.seat = Some(to);
        }
    }
}

/// The first of `units` equal shares. It gets an odd cent, of the tax too.
fn first_of(whole: Taxed, units: i64, is_tax_added: bool) -> Taxed {
    let first = |amount: i64| amount.saturating_add(units - 1).div_euclid(units.max(1));
    let taxes = whole.taxes.map(first);
    let gross =
        if is_tax_added { first(whole.net()).saturating_add(tax::sum(taxes)) } else { first(whole.gross) };
    Taxed { gross, taxes }
}

impl Sales {
    /// The lines of a reservation that got tickets, also those that were taken back.
    pub fn lines_of<'a>(&'a self, reservation: &'a Reservation) -> Vec<OrderLine<'a>> {
        let Some(account) = self.account(reservation) else { return Vec::new() };
        let parts =
            account.parts.iter().filter(|part| part.subject != Subject::CancellationFee || part.paid > 0);
        let line = |&Part { subject, seat, quantity, paid, left, .. }: &Part| {
            let (kind, code, label) = subject.names(reservation.terms(), &self.categories);
            OrderLine { kind, code, label, seat, quantity, paid, left: left.gross }
        };
        parts.map(line).collect()
    }
}

packed!(struct Account { parts, goods });
packed!(struct Standing { subject, quantity, value });
packed!(struct Part { subject, seat, quantity, paid, refunded, left, portions });
