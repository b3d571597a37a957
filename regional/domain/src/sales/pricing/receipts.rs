//! Receipts and credit notes. The fold issues one whenever a command changes what a paid order charges for, or the money
//! that the cinema keeps for it. So all replicas assign the same numbers, without gaps and without an event.
//!
//! Invariant: a receipt never changes. It is the difference between two immutable statements of its order. A change of
//! the calculation would renumber or alter the receipts of existing journals, so it must depend on a new event or field.

use std::borrow::Cow;
use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::ReservationId;

use super::account::{Account, Standing};
use super::bill::{Bill, Entry, Subject, Taxed};
use super::order::bill;
use crate::compact::push;
use crate::journal::snapshot::packed;
use crate::{
    Breakdown, CommandRecord, Credit, Event, Folded, Goods, Line, LineKind, Moment, Order, Rate, Reservation,
    ReservationStatus, Sales, Seller, Slot, Terms,
};

/// Most orders of a show equal one of a few others. This many statements are compared before a new one is stored.
const SHARED_STATEMENTS: usize = 32;

/// The cause of a receipt. One with a negative total is a credit note.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReceiptKind {
    Sale,
    Cancellation,
    Refund,
    Exchange,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt<'a> {
    /// In the journal's series, from 1.
    pub number: u32,
    pub kind: ReceiptKind,
    pub at: Timestamp,
    pub heading: &'a ReceiptHeading,
    pub breakdown: Breakdown,
}

/// The seller and the show as they were named when a receipt was issued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceiptHeading {
    pub seller: Seller,
    pub title: String,
    pub starts_at: Timestamp,
    pub time_zone: String,
}

/// All receipts of a journal.
#[derive(Clone, Debug, Default)]
pub(crate) struct Series {
    issued: Vec<Issued>,
    statements: Vec<Statement>,
    headings: Vec<ReceiptHeading>,
    /// The lines of the reservations that have credits.
    accounts: BTreeMap<[u8; 10], Account>,
}

#[derive(Clone, Copy, Debug)]
struct Issued {
    at: Moment,
    statement: Slot,
    /// The preceding receipt of the same reservation.
    previous: Option<Slot>,
}

/// An order at the time of a receipt.
#[derive(Clone, Debug, PartialEq)]
struct Statement {
    /// The money that the cinema keeps. Owed money is not part of it, so a failed refund changes no receipt.
    kept: i64,
    heading: Slot,
    is_refunded: bool,
    /// An exchange caused the receipt.
    is_exchange: bool,
    /// Without the numbers of the seats, so that equal orders share a statement.
    seats: Box<[Line]>,
    order: Option<Box<Order>>,
    /// What is left of the lines, if the order has credits.
    left: Option<Box<[Standing]>>,
    /// By how much the cash that was paid exceeds its share of `kept`.
    cash_rounding: i64,
}

impl Statement {
    fn terms(&self) -> Option<&Terms> {
        self.order.as_deref().map(|order| &*order.terms)
    }

    /// Of an order without credits.
    fn bill(&self) -> Bill<'_> {
        // A full refund also returns kept fees and items that were handed out.
        let charged =
            if self.is_refunded { Bill::new(self.terms()) } else { bill(self.order.as_deref(), &self.seats) };
        charged.balanced(self.kept)
    }

    fn entries(&self) -> Vec<Entry<'_>> {
        let Some(left) = &self.left else { return self.bill().entries() };
        let entry = |&Standing { subject, quantity, value }: &Standing| Entry {
            subject,
            rate: subject.rate(self.terms()),
            quantity,
            amount: 0,
            value,
        };
        left.iter().map(entry).collect()
    }
}

impl Series {
    fn statement_of(&self, receipt: Slot) -> &Statement {
        &self.statements[self.issued[receipt.at()].statement.at()]
    }

    /// The lines of the receipt for a statement, without cash rounding.
    fn change<'a>(&'a self, previous: Option<Slot>, statement: &'a Statement) -> Vec<Entry<'a>> {
        let last = previous.map(|slot| self.statement_of(slot));
        if statement.left.is_none() && last.is_none_or(|last| last.left.is_none()) {
            return statement.bill().since(&last.map(Statement::bill).unwrap_or_default());
        }
        let mut entries = statement.entries();
        for billed in self.billed(previous) {
            let Entry { subject, rate, quantity, value, .. } = billed;
            let at = entries.iter().position(|entry| entry.subject == subject && entry.rate == rate);
            let at = at.unwrap_or_else(|| {
                entries.push(Entry { quantity: 0, value: Taxed::default(), ..billed });
                entries.len() - 1
            });
            entries[at].quantity -= quantity;
            entries[at].value = entries[at].value.minus(value);
        }
        entries.retain(|entry| entry.quantity != 0 || entry.value != Taxed::default());
        for Entry { subject, amount, value, .. } in &mut entries {
            *amount = if subject.excludes_tax(statement.terms()) { value.net() } else { value.gross };
        }
        entries
    }

    /// Lines that add up to a receipt and all earlier ones of its order. Those of an order without credits need not
    /// add up to its bill line by line, because they share their rounded tax.
    fn billed(&self, mut receipt: Option<Slot>) -> Vec<Entry<'_>> {
        let mut entries = Vec::new();
        while let Some(slot) = receipt {
            let statement = self.statement_of(slot);
            if statement.left.is_some() {
                entries.extend(statement.entries());
                break;
            }
            receipt = self.issued[slot.at()].previous;
            entries.extend(self.change(receipt, statement));
        }
        entries
    }

    fn issue(&mut self, statement: Statement, previous: Option<Slot>, at: Moment) -> Slot {
        let mut recent = (0..self.statements.len()).rev().take(SHARED_STATEMENTS);
        let shared = recent.find(|at| self.statements[*at] == statement);
        let slot = Slot::new(shared.unwrap_or(self.statements.len()));
        if shared.is_none() {
            push(&mut self.statements, statement);
        }
        push(&mut self.issued, Issued { at, statement: slot, previous });
        Slot::new(self.issued.len() - 1)
    }
}

impl Sales {
    /// The number of the journal's last receipt.
    pub fn receipts_issued(&self) -> usize {
        self.series.issued.len()
    }

    /// The receipts of a reservation, oldest first.
    pub fn receipts_of(&self, reservation: &Reservation) -> Vec<Receipt<'_>> {
        let slots = std::iter::successors(reservation.receipt, |slot| self.series.issued[slot.at()].previous);
        let mut receipts: Vec<Receipt<'_>> = slots.map(|slot| self.receipt(slot)).collect();
        receipts.reverse();
        receipts
    }

    pub(crate) fn receipt(&self, slot: Slot) -> Receipt<'_> {
        let (issued, statement) = (self.series.issued[slot.at()], self.series.statement_of(slot));
        let breakdown = self.difference(issued.previous, statement);
        let takes_back = |kind| breakdown.lines.iter().any(|line| line.kind == kind && line.quantity != 0);
        let goods = statement.order.as_ref().map_or(Goods::Tickets, |order| order.goods);
        let is_cancellation = takes_back(LineKind::Ticket)
            || (takes_back(LineKind::Item) && (!statement.seats.is_empty() || goods != Goods::Tickets));
        let kind = match issued.previous {
            None => ReceiptKind::Sale,
            Some(_) if statement.is_exchange => ReceiptKind::Exchange,
            Some(_) if is_cancellation && !statement.is_refunded => ReceiptKind::Cancellation,
            Some(_) => ReceiptKind::Refund,
        };
        let heading = &self.series.headings[statement.heading.at()];
        Receipt { number: slot.number(), kind, at: issued.at.time(), heading, breakdown }
    }

    fn difference(&self, previous: Option<Slot>, statement: &Statement) -> Breakdown {
        let mut entries = self.series.change(previous, statement);
        let before = previous.map_or(0, |slot| self.series.statement_of(slot).cash_rounding);
        let amount = statement.cash_rounding.saturating_sub(before);
        if amount != 0 {
            let (subject, value) = (Subject::Rounding, Taxed::new(amount, &[]));
            entries.push(Entry { subject, rate: Rate::default(), quantity: 0, amount, value });
        }
        Breakdown::of(&entries, statement.terms(), &self.categories)
    }

    /// The lines of a reservation as of its last receipt. `None` if it never got tickets.
    pub(super) fn account(&self, reservation: &Reservation) -> Option<Cow<'_, Account>> {
        Some(match self.series.accounts.get(&reservation.own) {
            Some(account) => Cow::Borrowed(account),
            None => {
                Cow::Owned(Account::open(reservation, self.series.statement_of(reservation.receipt?).kept))
            }
        })
    }

    pub(crate) fn credited(&mut self, id: ReservationId, credits: &[Credit]) -> Folded {
        let reservation = &self.reservations[self.slot(id)?];
        let mut account =
            self.account(reservation).ok_or_else(|| format!("{id} has no tickets"))?.into_owned();
        account.apply(credits, reservation.terms())?;
        account.parts.shrink_to_fit();
        self.series.accounts.insert(reservation.own, account);
        Ok(())
    }

    pub(crate) fn line_moved(&mut self, reservation: Slot, from: u32, to: u32) {
        if let Some(account) = self.series.accounts.get_mut(&self.reservations[reservation].own) {
            account.move_seat(from, to);
        }
    }

    /// What is left of the lines of a reservation that has credits. Makes its total the sum of these lines as sold.
    fn lines_left(&mut self, slot: Slot, kept: i64) -> Option<Box<[Standing]>> {
        let reservation = &mut self.reservations[slot];
        let account = self.series.accounts.get(&reservation.own)?;
        // A leader that has not yet learned of platform version 3 cancels without credits. The next credit then starts
        // from the order's bill again.
        if account.left() != kept || account.tickets().count() != reservation.seats.len() {
            self.series.accounts.remove(&reservation.own);
            return None;
        }
        if let Some(order) = &mut reservation.order {
            order.round_to(account.price(), &reservation.seats);
        }
        Some(account.standing())
    }

    /// Issues a receipt for a reservation with tickets, unless its last one is still right.
    pub(crate) fn issue_receipt(&mut self, slot: Slot, group: &CommandRecord) {
        let heading = self.heading(slot);
        let kept = self.paid_minor(&self.reservations[slot]);
        let left = self.lines_left(slot, kept);
        let reservation = &self.reservations[slot];
        let statement = Statement {
            kept,
            heading,
            is_refunded: reservation.status == ReservationStatus::Refunded,
            is_exchange: group.events.iter().any(|event| matches!(event, Event::Exchanged { .. })),
            seats: reservation.seats.iter().map(|line| Line { seat: 0, ..*line }).collect(),
            order: reservation.order.clone(),
            left,
            cash_rounding: self.cash_rounding(reservation),
        };
        let previous = reservation.receipt;
        let is_right = |last: Slot| {
            *self.series.statement_of(last) == statement
                || self.difference(previous, &statement).lines.is_empty()
        };
        if !previous.is_some_and(is_right) {
            self.reservations[slot].receipt = Some(self.series.issue(statement, previous, group.at.into()));
        }
    }

    /// Finds or stores the present heading for a reservation.
    fn heading(&mut self, reservation: Slot) -> Slot {
        let (facts, starts_at) = (&self.heading, self.heading.starts_at);
        let seller = self.reservations[reservation].terms().and_then(|terms| terms.seller.as_ref());
        let (name, address, tax_id) = match seller {
            Some(seller) => (&seller.name, &seller.address, seller.tax_id.as_ref()),
            None => (&facts.cinema_name, &facts.address, None),
        };
        let title = self.reservations[reservation].goods().title().unwrap_or(&facts.title);
        let headings = &mut self.series.headings;
        let known = headings.iter().rposition(|known| {
            (&known.seller.name, &known.seller.address, known.seller.tax_id.as_ref())
                == (name, address, tax_id)
                && (known.title.as_str(), known.starts_at, &known.time_zone)
                    == (title, starts_at, &facts.time_zone)
        });
        Slot::new(known.unwrap_or_else(|| {
            let seller = Seller { name: name.clone(), address: address.clone(), tax_id: tax_id.cloned() };
            let (title, time_zone) = (title.to_owned(), facts.time_zone.clone());
            headings.reserve_exact(1);
            headings.push(ReceiptHeading { seller, title, starts_at, time_zone });
            headings.len() - 1
        }))
    }
}

packed!(struct Series { issued, statements, headings, accounts });
packed!(struct Issued { at, statement, previous });
packed!(struct Statement { kept, heading, is_refunded, is_exchange, seats, order, left, cash_rounding });
packed!(struct ReceiptHeading { seller, title, starts_at, time_zone });
