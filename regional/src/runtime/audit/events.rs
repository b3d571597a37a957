//! Derives audit lines from a show's journal. Pure: the same entry results in the same lines, with the same ids, in
//! every region and at any time.

use common::{AuditId, ReservationId, ShowId};
use domain::book::BookEvent;
use domain::{Cancellation, CommandRecord, Created, Credit, Event, LineId, Method, ScanPurpose, Show};
use jiff::Timestamp;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::Line;
use crate::runtime::projection_queue::PositionedRecord;

/// The audit lines of a group. `show` is the state after the group, or any later state.
pub fn lines(show: &Show, audited: &PositionedRecord) -> Vec<Line> {
    let PositionedRecord { seq, index, group, .. } = audited;
    if group.by.is_none() {
        return Vec::new();
    }
    let id = show.plan.facts.show;
    let lines = group.events.iter().enumerate().filter_map(|(n, event)| {
        let (action, target, before, after) = audit_fields(show, group, event)?;
        Some(Line {
            id: AuditId(event_id(PURPOSE, id, *seq, *index, n, group.at)),
            at: group.at,
            actor: group.by,
            action,
            target,
            before,
            after,
            address: group.from.clone().unwrap_or_default(),
            region: show.plan.facts.home.clone(),
        })
    });
    lines.collect()
}

type AuditFields = (&'static str, String, Option<Value>, Option<Value>);

/// `None`: the event is not audited, or customers acted for themselves.
fn audit_fields(show: &Show, group: &CommandRecord, event: &Event) -> Option<AuditFields> {
    if !event.facts().is_audited {
        return None;
    }
    let id = show.plan.facts.show.to_string();
    let names = |seats: &[u32]| -> Vec<&str> { seats.iter().map(|s| show.plan.place(*s).name).collect() };
    Some(match event {
        Event::Created(facts) => ("show.create", id, None, Some(created(facts))),
        Event::Book(event) => match **event {
            BookEvent::Issued(issue) => {
                let after = json!({ "cinema_id": show.plan.facts.cinema, "currency": issue.currency, "worth": issue.worth });
                ("gift_code.issue", issue.id.to_string(), None, Some(after))
            }
            BookEvent::Imported(card) => {
                let balance = common::Money::new(card.balance, card.currency);
                let after = json!({ "cinema_id": show.plan.facts.cinema, "balance": balance });
                ("gift_code.import", card.id.to_string(), None, Some(after))
            }
            BookEvent::CodeAdded { id, .. } => ("gift_code.repeat_issue", id.to_string(), None, None),
            BookEvent::SaleReversed { id, amount, paid_with } => (
                "gift_code.reverse",
                id.to_string(),
                None,
                Some(json!({ "amount": amount, "paid_with": paid_with })),
            ),
            BookEvent::Blocked { id } => ("gift_code.block", id.to_string(), None, None),
            _ => return undescribed(),
        },
        Event::Rescheduled { starts_at, was } => {
            let before = was.map(|was| json!({ "starts_at": was }));
            ("show.reschedule", id, before, Some(json!({ "starts_at": starts_at })))
        }
        Event::Waiting(event) => {
            let domain::waiting::WaitingEvent::Paused { paused } = **event else { return undescribed() };
            ("show.waiting_list", id, Some(json!({ "paused": !paused })), Some(json!({ "paused": paused })))
        }
        Event::Delayed { minutes, was } => {
            ("show.delay", id, Some(json!({ "delay_min": was })), Some(json!({ "delay_min": minutes })))
        }
        Event::KeptForCounter { reservation, .. } if is_own(show, group, *reservation) => return None,
        Event::KeptForCounter { reservation, expires_at } => {
            ("reservation.keep", reservation.to_string(), None, Some(json!({ "expires_at": expires_at })))
        }
        Event::OnSaleChanged { on_sale_at, was } => {
            let (before, after) = (json!({ "on_sale_at": was }), json!({ "on_sale_at": on_sale_at }));
            ("show.on_sale", id, Some(before), Some(after))
        }
        Event::PricesChanged { prices, was, from_card } => {
            let action = if *from_card { "show.card_prices" } else { "show.prices" };
            (action, id, Some(json!({ "prices": was })), Some(json!({ "prices": prices })))
        }
        Event::TermsChanged { terms, was } => {
            ("show.terms", id, Some(json!({ "terms": was })), Some(json!({ "terms": terms })))
        }
        Event::TicketsImported { reservation, tickets } => {
            ("reservation.import", reservation.to_string(), None, Some(json!({ "tickets": tickets.len() })))
        }
        Event::ItemsHandedOut { reservation } => (
            "reservation.hand_out",
            reservation.to_string(),
            None,
            Some(json!({ "handed_out_at": group.at })),
        ),
        Event::DetailsChanged(change) => {
            let before = json!({ "format": change.was_format, "details": change.was });
            let after = json!({ "format": change.format, "details": change.details });
            ("show.details", id, Some(before), Some(after))
        }
        Event::FilmChanged(change) => {
            let value = |film: &domain::ShowFilm| json!({ "movie_id": film.movie, "title": plain(&film.title), "runtime_min": film.runtime_min });
            ("show.film", id, Some(value(&change.was)), Some(value(&change.now)))
        }
        Event::SeatLimitChanged { limit, was } => {
            let value = |limit: &Option<u32>| json!({ "max_seats_per_customer": limit });
            ("show.seat_limit", id, Some(value(was)), Some(value(limit)))
        }
        // In a counter sale under their own account, staff state a reason, and the journal has the state before.
        Event::SeatsMoved { reservation, reason, .. }
            if reason.is_empty() && is_own(show, group, *reservation) =>
        {
            return None;
        }
        Event::Canceled(Cancellation { reservation, was: None, .. }) if is_own(show, group, *reservation) => {
            return None;
        }
        Event::SeatsMoved { reservation, moves, reason } => {
            let (from, to): (Vec<u32>, Vec<u32>) = moves.iter().map(|moved| (moved.from, moved.to)).unzip();
            let after = json!({ "seats": names(&to), "reason": plain(reason) });
            ("reservation.move", reservation.to_string(), Some(json!({ "seats": names(&from) })), Some(after))
        }
        Event::HallChanged(change) => {
            let value = |hall: &domain::ShowHall| {
                json!({ "hall_id": hall.id, "hall_name": plain(&hall.name), "layout_version": hall.layout_version,
                        "free_seating": hall.free_seating })
            };
            ("show.hall", id, Some(value(&change.was)), Some(value(&change.now)))
        }
        Event::Reseated { reservation, moves, .. } => {
            let (from, to): (Vec<u32>, Vec<u32>) = moves.iter().copied().unzip();
            let [before, after] = [from, to].map(|seats| Some(json!({ "seats": names(&seats) })));
            ("reservation.reseat", reservation.to_string(), before, after)
        }
        // The address itself is personal data.
        Event::ConfirmationRequested { reservation, contact } => {
            let after = json!({ "address_corrected": contact.is_some() });
            ("reservation.confirm", reservation.to_string(), None, Some(after))
        }
        Event::ShowCanceled { reason, .. } => {
            let after = json!({ "status": "canceled", "reason": plain(reason) });
            ("show.cancel", id, Some(json!({ "status": "scheduled" })), Some(after))
        }
        Event::Blocked { seats, reason } => {
            let after = json!({ "seats": names(seats), "status": "blocked", "reason": plain(reason) });
            ("show.block", id, Some(json!({ "status": "free" })), Some(after))
        }
        Event::Unblocked { seats } => {
            let after = json!({ "seats": names(seats), "status": "free" });
            ("show.unblock", id, Some(json!({ "status": "blocked" })), Some(after))
        }
        // The reason of a refund is text for the customer and may name a person. It stays in the journal.
        Event::RefundStarted { refund, payment, amount, release, was, keeps_seats, .. } => {
            let before = was.map(|was| json!({ "refunded": show.plan.money(was) }));
            let mut after =
                json!({ "refund_id": refund, "amount": show.plan.money(*amount), "frees_seats": release });
            if *keeps_seats {
                after["lines"] = credited(show, group);
            }
            ("payment.refund", payment.to_string(), before, Some(after))
        }
        // This reason says how the customer got the money, which auditors need.
        Event::RefundedManually { payment, amount, reason, cash } => {
            let mut after = json!({ "amount": show.plan.money(*amount), "reason": plain(reason) });
            if let Some(cash) = cash {
                after["cash"] = json!(show.plan.money(*cash));
            }
            ("payment.refund_manually", payment.to_string(), None, Some(after))
        }
        Event::ItemsCanceled { reservation, items } => {
            let after = json!({ "items": items, "lines": credited(show, group) });
            ("reservation.cancel_items", reservation.to_string(), None, Some(after))
        }
        Event::HandoutReversed { payment, handout } => {
            let cash = handout.cash.map(|cash| show.plan.money(cash));
            let after = json!({ "amount": show.plan.money(handout.amount), "cash": cash, "refund_id": handout.refund });
            ("payment.reverse_handout", payment.to_string(), None, Some(after))
        }
        Event::Canceled(Cancellation { reservation, seats, refund, was, .. }) => {
            let refund = refund.as_ref().map(|back| {
                json!({ "refund_id": back.refund, "payment_id": back.payment, "amount": show.plan.money(back.amount) })
            });
            let before = was.as_ref().map(|was| json!({ "status": was.status, "seats": names(&was.seats) }));
            let after = json!({ "seats_given_up": names(seats), "refund": refund });
            ("reservation.cancel", reservation.to_string(), before, Some(after))
        }
        Event::SeatsChanged { reservation, seats, waived, was: Some(was) } => {
            let seats: Vec<u32> = seats.iter().map(|line| line.seat).collect();
            let (before, after) =
                (json!({ "seats": names(was) }), json!({ "seats": names(&seats), "waived": waived }));
            ("reservation.change", reservation.to_string(), Some(before), Some(after))
        }
        Event::Reserved { reservation, seats, waived, .. }
        | Event::SeatsChanged { reservation, seats, waived, was: None } => {
            let seats: Vec<u32> = seats.iter().map(|line| line.seat).collect();
            let after = json!({ "seats": names(&seats), "waived": waived });
            ("reservation.waive", reservation.to_string(), None, Some(after))
        }
        Event::PaymentStarted { payment, reservation, method, amount, .. } => {
            let after = json!({ "reservation_id": reservation, "amount": show.plan.money(*amount) });
            let action = if *method == Method::Terminal { "payment.terminal" } else { "payment.cash" };
            (action, payment.to_string(), None, Some(after))
        }
        Event::Basket(event) => {
            let domain::baskets::BasketEvent::ItemMarked { code, sold_out } = &**event else {
                return undescribed();
            };
            let after = json!({ "item": code, "sold_out": sold_out });
            ("cinema.mark_item", show.plan.facts.cinema.to_string(), None, Some(after))
        }
        Event::CheckedIn { ticket, purpose: ScanPurpose::Undo, reason, .. } => {
            let after = json!({ "reason": reason.as_deref().map(plain) });
            ("ticket.undo_scan", ticket.to_string(), None, Some(after))
        }
        Event::CheckedIn { ticket, at, forced: true, .. } => {
            ("ticket.force_check_in", ticket.to_string(), None, Some(json!({ "admitted_at": at })))
        }
        _ => return undescribed(),
    })
}

/// An event whose facts call it audited has no arm in [`audit_fields`]. Tests fail; in production its line is missing.
fn undescribed() -> Option<AuditFields> {
    debug_assert!(false, "an audited event has no audit line");
    None
}

/// What goes back of each line in this group.
fn credited(show: &Show, group: &CommandRecord) -> Value {
    let credits = group.events.iter().flat_map(|event| match event {
        Event::Credited { lines, .. } => lines.as_slice(),
        _ => &[],
    });
    let line = |credit: &Credit| {
        let (name, amount) = (|seat: u32| show.plan.place(seat).name, show.plan.money(credit.gross));
        match &credit.line {
            LineId::Ticket { seat } => json!({ "seat": name(*seat), "amount": amount }),
            LineId::Fee { code, seat } => json!({ "fee": code, "seat": seat.map(name), "amount": amount }),
            LineId::Item { code } => json!({ "item": code, "amount": amount }),
            LineId::CancellationFee => json!({ "amount": amount }),
        }
    };
    credits.map(line).collect()
}

fn is_own(show: &Show, group: &CommandRecord, reservation: ReservationId) -> bool {
    show.reservations.get(&reservation).is_some_and(|r| r.customer.is_some() && r.customer == group.by)
}

fn created(facts: &Created) -> Value {
    let mut line = json!({
        "cinema_id": facts.cinema, "hall_id": facts.hall, "layout_version": facts.layout_version,
        "movie_id": facts.movie, "starts_at": facts.starts_at, "on_sale_at": facts.on_sale_at,
        "currency": facts.currency, "prices": facts.prices,
        // The journal omits these rules at their defaults, but the line has them.
        "max_seats_per_customer": null, "re_entry": false,
    });
    if let (Value::Object(line), Value::Object(rules)) = (&mut line, json!(facts.rules)) {
        line.extend(rules);
    }
    if facts.details != domain::ShowDetails::default() {
        line["details"] = json!(facts.details);
    }
    line
}

/// Replaces control characters. Postgres rejects NUL in JSON.
fn plain(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

const PURPOSE: &str = "marquee audit line of a show's event";

/// A UUIDv7 from the event's time and a digest of its position in the journal and of the id's purpose.
pub fn event_id(purpose: &str, show: ShowId, seq: u64, index: usize, n: usize, at: Timestamp) -> Uuid {
    let mut place = Sha256::new();
    place.update(purpose.as_bytes());
    place.update(show.0.as_bytes());
    for number in [seq, index as u64, n as u64] {
        place.update(number.to_be_bytes());
    }
    let mut digest = [0; 10];
    digest.copy_from_slice(&place.finalize()[..10]);
    let millis = u64::try_from(at.as_millisecond()).unwrap_or(0);
    uuid::Builder::from_unix_timestamp_millis(millis, &digest).into_uuid()
}
