//! Finds the tickets that staff canceled or refunded after their use. A cashier who does so can keep the cash without a
//! difference in the drawer, so managers see these cases.
//!
//! Scans are compared only when the list is read, because a scanner without a network reports them late.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::{ReservationId, UserId};

use crate::journal::snapshot::packed;
use crate::sales::orders::is_same;
use crate::sales::payments::given_back;
use crate::{CommandRecord, Event, Reservation, ScanPurpose, Show};

/// The part of an id that differs within the show.
type Own = [u8; 10];

/// What others than the buyer did to tickets. Few reservations have any.
#[derive(Clone, Debug, Default)]
pub(crate) struct Interventions {
    /// By reservation.
    returns: BTreeMap<Own, Vec<Return>>,
    /// The ticket that each ticket for another seat has replaced.
    replaced: BTreeMap<Own, Own>,
}

#[derive(Clone, Debug)]
struct Return {
    at: Timestamp,
    by: UserId,
    /// With their seats.
    tickets: Vec<(Own, u32)>,
    refunded: i64,
}

/// A cancellation, exchange or refund of tickets that had been scanned, even if the scan was undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsedCancellation {
    pub at: Timestamp,
    pub by: UserId,
    /// The seats of the used tickets.
    pub seats: Vec<u32>,
    /// What the whole step refunded, in minor units.
    pub refunded: i64,
}

impl Show {
    /// Oldest first. The list never gets shorter.
    pub fn used_cancellations(&self, reservation: &Reservation) -> Vec<UsedCancellation> {
        let returns = self.interventions.returns.get(&reservation.own).into_iter().flatten();
        let used = returns.filter_map(|Return { at, by, tickets, refunded }| {
            let used = tickets.iter().filter(|(ticket, _)| self.was_scanned(*ticket, *at));
            let seats: Vec<u32> = used.map(|(_, seat)| *seat).collect();
            (!seats.is_empty()).then_some(UsedCancellation { at: *at, by: *by, seats, refunded: *refunded })
        });
        used.collect()
    }

    fn was_scanned(&self, ticket: Own, until: Timestamp) -> bool {
        let replaced = &self.interventions.replaced;
        let tickets = std::iter::successors(Some(ticket), |ticket| replaced.get(ticket).copied());
        tickets.take(replaced.len() + 1).any(|ticket| {
            let mut scans = self.admissions.iter().filter(|scan| scan.ticket == ticket);
            scans.any(|scan| scan.purpose == ScanPurpose::Entry && scan.at.time() <= until)
        })
    }

    /// Called before each event, while its tickets are still valid.
    pub(crate) fn record_intervention(&mut self, event: &Event, group: &CommandRecord) {
        let Some(by) = group.by else { return };
        match event {
            Event::SeatsMoved { moves, .. } => {
                self.interventions
                    .replaced
                    .extend(moves.iter().map(|moved| (moved.ticket.own(), moved.void.own())));
            }
            Event::TicketsReissued { tickets, .. } => {
                self.interventions.replaced.extend(tickets.iter().map(|(void, new)| (new.own(), void.own())));
            }
            Event::Canceled(canceled) => {
                self.record_return(canceled.reservation, Some(&canceled.seats), by, group)
            }
            Event::RefundStarted { payment, .. } => {
                if let Some(id) =
                    self.sales.payments.get(payment).map(|payment| self.sales.reservation_of(&payment).id)
                {
                    self.record_return(id, None, by, group);
                }
            }
            _ => {}
        }
    }

    /// `seats`: `None` for all.
    fn record_return(&mut self, id: ReservationId, seats: Option<&[u32]>, by: UserId, group: &CommandRecord) {
        let Some(reservation) =
            self.sales.reservations.get(&id).filter(|order| !is_same(Some(by), order.buyer()))
        else {
            return;
        };
        let tickets = reservation
            .value()
            .tickets
            .iter()
            .filter(|ticket| !ticket.is_void() && seats.is_none_or(|seats| seats.contains(&ticket.seat)));
        let tickets: Vec<(Own, u32)> = tickets.map(|ticket| (ticket.own, ticket.seat)).collect();
        if tickets.is_empty() {
            return;
        }
        let refunds = group.events.iter().filter_map(|event| match event {
            Event::RefundStarted { payment, amount, .. } => Some((*payment, *amount)),
            event => given_back(event).map(|back| (back.payment, back.amount)),
        });
        let amounts = refunds
            .filter_map(|(payment, value)| Some(self.sales.payments.get(&payment)?.handed_back(value)));
        let refunded = amounts.fold(0, i64::saturating_add);
        self.interventions.returns.entry(id.own()).or_default().push(Return {
            at: group.at,
            by,
            tickets,
            refunded,
        });
    }
}

packed!(struct Interventions { returns, replaced });
packed!(struct Return { at, by, tickets, refunded });
