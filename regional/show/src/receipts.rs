//! Receipts and credit notes. The fold issues one whenever a command changes what a paid order charges for, or the money
//! that the cinema keeps for it. So all replicas assign the same numbers, without gaps and without an event.
//!
//! Invariant: a receipt never changes. It is the difference between two immutable statements of its order. A change of
//! the calculation would renumber or alter the receipts of existing journals, so it must depend on a new event or field.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::breakdown::{Bill, Breakdown, LineKind};
use crate::order::{Order, bill};
use crate::slab::{Slot, push};
use crate::{CommandRecord, Event, Line, Moment, Reservation, ReservationStatus, Seller, Show};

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
    /// In the show's series, from 1.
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

/// All receipts of a show.
#[derive(Clone, Debug, Default)]
pub(super) struct Series {
    issued: Vec<Issued>,
    statements: Vec<Statement>,
    headings: Vec<ReceiptHeading>,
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
}

impl Statement {
    fn bill(&self) -> Bill<'_> {
        let order = self.order.as_deref();
        // A full refund also returns kept fees and items that were handed out.
        let charged = if self.is_refunded {
            Bill::new(order.map(|order| &*order.terms))
        } else {
            bill(order, &self.seats)
        };
        charged.balanced(self.kept)
    }
}

impl Series {
    fn statement_of(&self, receipt: Slot) -> &Statement {
        &self.statements[self.issued[receipt.at()].statement.at()]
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

impl Show {
    /// The number of the show's last receipt.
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

    fn receipt(&self, slot: Slot) -> Receipt<'_> {
        let (issued, statement) = (self.series.issued[slot.at()], self.series.statement_of(slot));
        let breakdown = self.difference(issued.previous, statement);
        let has_tickets = breakdown.lines.iter().any(|line| line.kind == LineKind::Ticket);
        let kind = match issued.previous {
            None => ReceiptKind::Sale,
            Some(_) if statement.is_exchange => ReceiptKind::Exchange,
            Some(_) if has_tickets && !statement.is_refunded => ReceiptKind::Cancellation,
            Some(_) => ReceiptKind::Refund,
        };
        let heading = &self.series.headings[statement.heading.at()];
        Receipt { number: slot.number(), kind, at: issued.at.time(), heading, breakdown }
    }

    fn difference(&self, previous: Option<Slot>, statement: &Statement) -> Breakdown {
        let before = previous.map(|slot| self.series.statement_of(slot).bill()).unwrap_or_default();
        statement.bill().since(&before, self)
    }

    /// Issues a receipt for a reservation with tickets, unless its last one is still right.
    pub(super) fn issue_receipt(&mut self, slot: Slot, group: &CommandRecord) {
        let heading = self.heading(slot);
        let reservation = &self.reservations[slot];
        let statement = Statement {
            kept: self.paid_minor(reservation),
            heading,
            is_refunded: reservation.status == ReservationStatus::Refunded,
            is_exchange: group.events.iter().any(|event| matches!(event, Event::Exchanged { .. })),
            seats: reservation.seats.iter().map(|line| Line { seat: 0, ..*line }).collect(),
            order: reservation.order.clone(),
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
        let (facts, starts_at) = (&self.plan.facts, self.starts_at);
        let seller = self.reservations[reservation].terms().and_then(|terms| terms.seller.as_ref());
        let (name, address, tax_id) = match seller {
            Some(seller) => (&seller.name, &seller.address, seller.tax_id.as_ref()),
            None => (&facts.cinema_name, &facts.address, None),
        };
        let headings = &mut self.series.headings;
        let known = headings.iter().rposition(|known| {
            (&known.seller.name, &known.seller.address, known.seller.tax_id.as_ref())
                == (name, address, tax_id)
                && (&known.title, known.starts_at, &known.time_zone)
                    == (&facts.title, starts_at, &facts.time_zone)
        });
        Slot::new(known.unwrap_or_else(|| {
            let seller = Seller { name: name.clone(), address: address.clone(), tax_id: tax_id.cloned() };
            let (title, time_zone) = (facts.title.clone(), facts.time_zone.clone());
            headings.reserve_exact(1);
            headings.push(ReceiptHeading { seller, title, starts_at, time_zone });
            headings.len() - 1
        }))
    }
}
