//! The visible state of a show in one common form, so that the core's and the model's can be compared.

use std::collections::{BTreeMap, BTreeSet};

use super::super::*;
use super::slow::{Line, Slow, Standing};
use crate::gift_book::BookCommand;
use crate::versions::MONEY;
use crate::vouchers::{Redemption, RedemptionStatus};

#[derive(Debug, PartialEq)]
pub struct Picture {
    /// The status of each seat, and its reservation.
    pub seats: BTreeMap<String, (SeatStatus, Option<ReservationId>)>,
    pub reservations: BTreeMap<ReservationId, Seen>,
    /// Status, amount, and what of it is refunded and owed.
    pub payments: BTreeMap<PaymentId, (PaymentStatus, i64, i64, i64)>,
    pub refunds: BTreeMap<RefundId, (PaymentId, i64, RefundStatus)>,
    pub strays: BTreeSet<PaymentId>,
    pub vouchers: BTreeMap<types::RedemptionId, Standing>,
    pub next_deadline: Option<Timestamp>,
    pub canceled: bool,
    pub starts_at: Timestamp,
    pub on_sale_at: Option<Timestamp>,
    pub film: ShowFilm,
    pub details: ShowDetails,
    pub prices: Vec<PriceLine>,
    pub limit: Option<u32>,
    pub waiting: Vec<crate::waiting::Application>,
}

#[derive(Debug, PartialEq)]
pub struct Seen {
    pub status: ReservationStatus,
    pub seats: Vec<Line>,
    pub total: i64,
    pub expires_at: Timestamp,
    pub waived: Vec<Rule>,
    /// Seat, status, and whether the visitor is inside.
    pub tickets: Vec<(String, TicketStatus, bool)>,
}

pub fn of_show(show: &Show) -> Picture {
    let name = |seat: u32| show.plan.place(seat).name.to_owned();
    let seats = (0..).zip(show.seat_states()).map(|(seat, state)| {
        let owner = match state {
            SeatState::Held(id) | SeatState::Sold(id) => Some(id),
            SeatState::Free | SeatState::Blocked => None,
        };
        (name(seat), (state.status(), owner))
    });
    let seen = |r: WithId<'_, Reservation>| Seen {
        status: r.status,
        seats: r
            .seats
            .iter()
            .map(|l| (name(l.seat), show.sales.category(l.category).to_owned(), l.amount, l.discount))
            .collect(),
        total: r.total_minor(),
        expires_at: r.expires_at.time(),
        waived: r.waivers.iter().map(|w| w.rule).collect(),
        tickets: r.tickets().map(|t| (name(t.seat), t.status, t.is_inside())).collect(),
    };
    let standing = |redemption: &Redemption| match redemption.status {
        RedemptionStatus::Requested => Standing::Requested,
        RedemptionStatus::Applied { seat } => Standing::OnSeat(name(seat)),
        RedemptionStatus::Returning => {
            let is_extended = matches!(redemption.release(MONEY), BookCommand::Restore { .. });
            Standing::Returning { is_extended }
        }
        RedemptionStatus::Returned | RedemptionStatus::Passed => Standing::Returned,
    };
    Picture {
        seats: seats.collect(),
        reservations: show.sales.reservations.values().map(|r| (r.id, seen(r))).collect(),
        payments: show
            .sales
            .payments
            .values()
            .map(|p| (p.id, (p.status, p.amount, p.refunded, p.owed())))
            .collect(),
        strays: show.sales.strays.clone(),
        vouchers: show.redemptions.iter().map(|(id, r)| (*id, standing(r))).collect(),
        refunds: show
            .sales
            .refunds
            .values()
            .map(|r| (r.id, (show.sales.payment_of(&r).id, r.amount, r.status)))
            .collect(),
        next_deadline: show.sales.next_deadline(),
        canceled: show.status == ShowStatus::Canceled,
        starts_at: show.starts_at,
        on_sale_at: show.on_sale_at,
        film: show.plan.facts.film(),
        details: show.plan.facts.details.clone(),
        prices: show.plan.facts.prices.clone(),
        limit: show.plan.facts.rules.max_seats_per_customer,
        waiting: show.waiting.queue().map(|entry| entry.application.clone()).collect(),
    }
}

pub fn of_model(slow: &Slow) -> Picture {
    let seen = |b: &super::slow::Booking| Seen {
        status: b.status,
        seats: b.seats.clone(),
        total: b.total(),
        expires_at: b.expires_at,
        waived: b.waived.clone(),
        tickets: b.tickets.iter().map(|t| (t.seat.clone(), t.status, t.is_inside())).collect(),
    };
    Picture {
        seats: slow.seats.iter().map(|(name, seat)| (name.clone(), (seat.status, seat.owner))).collect(),
        reservations: slow.bookings.iter().map(|(id, b)| (*id, seen(b))).collect(),
        payments: slow.statuses(),
        strays: slow.strays.clone(),
        vouchers: slow.uses.iter().map(|used| (used.id, used.standing.clone())).collect(),
        refunds: slow.refunds.iter().map(|(id, r)| (*id, (r.payment, r.amount, r.status))).collect(),
        next_deadline: slow.next_deadline(),
        canceled: slow.canceled,
        starts_at: slow.starts_at,
        on_sale_at: slow.on_sale_at,
        film: slow.facts.film(),
        details: slow.facts.details.clone(),
        prices: slow.facts.prices.clone(),
        limit: slow.facts.rules.max_seats_per_customer,
        waiting: slow.list.queue.clone(),
    }
}
