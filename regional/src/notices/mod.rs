//! Notices to customers about events in a show's journal: an order was paid, a show was canceled or rescheduled, or staff
//! corrected an order. `global` looks up the account's address and decides whether to send a text message too; the notice
//! names the event, the times and the seats.
//!
//! Invariant: every event results in one notice for each affected reservation. Notices are derived from the journal
//! like audit lines (`audit`): they are written together with the read models of the same entry, by every region that
//! replicates the journal, under an id derived from the event's position. The address of a person without an account
//! stays encrypted until the notice is sent.

mod outbox;
mod sender;
#[cfg(test)]
mod tests;

use common::{ReservationId, UserId};
use jiff::{SignedDuration, Timestamp};
use show::{Contact, Event, Reservation, ReservationStatus, Show, ShowStatus, Ticket, TicketStatus, WithId};
use uuid::Uuid;

use crate::audit::{PositionedRecord, event_id};
use crate::shows::view::local_text;

pub use outbox::put;
pub use sender::run;

/// Older events cause no notices: a rebuild of the read models folds years of events.
pub const MAX_AGE: SignedDuration = SignedDuration::from_hours(72);

/// The recipient of a notice.
#[derive(Clone, Debug, PartialEq)]
pub enum Recipient {
    Customer(UserId),
    /// A person without an account, with the encrypted address.
    Guest(Contact),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    pub id: Uuid,
    pub at: Timestamp,
    pub recipient: Recipient,
    pub kind: &'static str,
    pub reservation: ReservationId,
    pub reference: String,
    pub title: String,
    /// In the cinema's time zone.
    pub starts_at: String,
    /// The start before the show was rescheduled, in the cinema's time zone.
    pub was_starts_at: Option<String>,
    pub cinema: String,
    pub seats: Vec<String>,
    /// The seats that were replaced in a move or an exchange.
    pub was_seats: Vec<String>,
    /// The total of the order, such as `12.50 EUR`.
    pub total: String,
    /// The account that placed the order, if it has no price. Anyone can place such an order for any address, so
    /// `global` limits the mails.
    pub free_order_by: Option<UserId>,
    /// The `traceparent` that the journal stores with the event.
    pub trace: Option<String>,
}

/// Whether the event may cause notices.
pub fn causes_notices(event: &Event) -> bool {
    match event {
        Event::PaymentCompleted { .. }
        | Event::Canceled(_)
        | Event::Rescheduled { .. }
        | Event::SeatsMoved { .. }
        | Event::ConfirmationRequested { .. } => true,
        Event::FactsCorrected(correction) => correction.now.time_zone.is_some(),
        _ => false,
    }
}

/// The notices of a group. `show` is the state after the group, or any later state.
pub fn notices(show: &Show, audited: &PositionedRecord) -> Vec<Notice> {
    let PositionedRecord { seq, index, group } = audited;
    let derived = group.events.iter().enumerate().flat_map(|(n, event)| -> Vec<Notice> {
        let id = |purpose: &str| event_id(purpose, show.plan.facts.show, *seq, *index, n, group.at);
        match event {
            Event::PaymentCompleted { payment, .. } => {
                let paid = show.payments.get(payment).map(|payment| show.reservation_of(payment.value()));
                let to_notice = |paid| notice(show, paid, "order_confirmed", id(PURPOSE), group.at, |_| true);
                let trade_in = paid.and_then(|paid| show.trade_in(&paid));
                let adapt = |notice: Notice| match trade_in {
                    Some(old) => Notice { kind: "tickets_exchanged", was_seats: old.seats.clone(), ..notice },
                    None => notice,
                };
                paid.and_then(to_notice).map(adapt).into_iter().collect()
            }
            // Without an actor the system canceled the reservation, which it does only after the whole show was
            // canceled.
            Event::Canceled(cancellation) if group.by.is_none() && show.status == ShowStatus::Canceled => {
                let canceled = show.reservations.get(&cancellation.reservation);
                let lost = |ticket: &Ticket| cancellation.seats.contains(&ticket.seat);
                let to_notice =
                    |canceled| notice(show, canceled, "show_canceled", id(PURPOSE), group.at, lost);
                canceled.and_then(to_notice).into_iter().collect()
            }
            Event::Rescheduled { starts_at, was } => {
                let zone = &show.plan.facts.time_zone;
                let was = was.map(|was| local_text(was, zone));
                to_ticket_holders(show, group.at, id, &local_text(*starts_at, zone), was.as_deref())
            }
            // The tickets named another local time than the cinema's clock shows at the start.
            Event::FactsCorrected(correction) => {
                let zones = (&correction.now.time_zone, &correction.was.time_zone);
                let (Some(zone), Some(old)) = zones else { return Vec::new() };
                let [starts_at, was] = [zone, old].map(|zone| local_text(correction.starts_at, zone));
                if clock(&starts_at) == clock(&was) {
                    return Vec::new();
                }
                to_ticket_holders(show, group.at, id, &starts_at, Some(&was))
            }
            Event::SeatsMoved { reservation, moves, .. } => {
                let moved = show.reservations.get(reservation);
                let to_notice = |moved| notice(show, moved, "seats_moved", id(PURPOSE), group.at, is_valid);
                let old = moves.iter().map(|moved| show.plan.place(moved.from).name.to_owned()).collect();
                moved
                    .and_then(to_notice)
                    .map(|notice| Notice { was_seats: old, ..notice })
                    .into_iter()
                    .collect()
            }
            Event::ConfirmationRequested { reservation, .. } => {
                let paid = show.reservations.get(reservation);
                let to_notice = |paid| notice(show, paid, "order_confirmed", id(PURPOSE), group.at, is_valid);
                paid.and_then(to_notice).into_iter().collect()
            }
            _ => Vec::new(),
        }
    });
    derived.map(|notice| Notice { trace: group.trace.clone(), ..notice }).collect()
}

const PURPOSE: &str = "marquee notice of a show's event";

fn is_valid(ticket: &Ticket) -> bool {
    matches!(ticket.status, TicketStatus::Valid | TicketStatus::Admitted)
}

/// The date and the time of a local time, without its offset.
fn clock(local: &str) -> &str {
    local.get(..16).unwrap_or(local)
}

/// Notices of another time, to everybody who had tickets at `at`.
fn to_ticket_holders(
    show: &Show,
    at: Timestamp,
    id: impl Fn(&str) -> Uuid,
    starts_at: &str,
    was_starts_at: Option<&str>,
) -> Vec<Notice> {
    let held = show.reservations.values().filter(|held| had_tickets(show, held, at));
    let derived = held.filter_map(|held| {
        let id = id(&format!("{PURPOSE}, for {}", held.id));
        let notice = notice(show, held, "show_rescheduled", id, at, is_valid)?;
        let (starts_at, was_starts_at) = (starts_at.to_owned(), was_starts_at.map(str::to_owned));
        Some(Notice { starts_at, was_starts_at, ..notice })
    });
    derived.collect()
}

/// Whether the reservation is paid and was already paid at `then`. Customers who paid later knew the new time.
fn had_tickets(show: &Show, held: &Reservation, then: Timestamp) -> bool {
    let paid = show.claimed_payments(held).filter_map(|p| p.settled_at);
    held.status == ReservationStatus::Paid && paid.max().is_some_and(|at| at.time() <= then)
}

/// Builds a notice about the tickets that `meant` selects. `None` if there are none, or if the reservation has
/// neither an account nor a contact.
fn notice(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    kind: &'static str,
    id: Uuid,
    at: Timestamp,
    meant: impl Fn(&Ticket) -> bool,
) -> Option<Notice> {
    let facts = &show.plan.facts;
    // A customer who moved back to an earlier seat has two tickets for it.
    let mut seen = std::collections::BTreeSet::new();
    let tickets = reservation.tickets().filter(|ticket| meant(ticket) && seen.insert(ticket.seat));
    let seats: Vec<String> = tickets.map(|ticket| show.plan.place(ticket.seat).name.to_owned()).collect();
    if seats.is_empty() {
        return None;
    }
    let recipient = match (reservation.customer, &reservation.contact) {
        (Some(customer), _) => Recipient::Customer(customer),
        (None, Some(contact)) => Recipient::Guest(contact.clone()),
        (None, None) => return None,
    };
    let is_free = show.payments_of(&reservation).all(|payment| payment.amount == 0);
    Some(Notice {
        id,
        at,
        recipient,
        free_order_by: reservation.customer.or(reservation.seller()).filter(|_| is_free),
        kind,
        reservation: reservation.id,
        reference: reservation.reference.to_string(),
        title: facts.title.clone(),
        starts_at: local_text(show.starts_at, &facts.time_zone),
        was_starts_at: None,
        cinema: facts.cinema_name.clone(),
        seats,
        was_seats: Vec::new(),
        trace: None,
        total: format!("{} {}", show.plan.money(reservation.total_minor()).decimal(), facts.currency),
    })
}
