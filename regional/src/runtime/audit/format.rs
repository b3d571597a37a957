//! Formats effects as audit lines. Pure: the same entry results in the same lines, with the same ids, in every region and at
//! any time.

use common::{AuditId, JournalId, ReservationId};
use domain::effects::{CodeEffect, Effect, Effects, OrderEffect, PaymentEffect, SettingsEffect};
use domain::{
    Aggregate, Cancellation, Created, Credit, GiftBook, LineId, Method, Payment, Reservation, Sales,
    ScanPurpose, ShowFilm, ShowHall, WithId,
};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::Line;

/// The action, and the values before and after it. `None`: the effect is not audited, or customers acted for themselves.
type Change = Option<(&'static str, Option<Value>, Option<Value>)>;

/// What the system does by itself has no lines.
pub fn lines(effects: &Effects<'_>) -> Vec<Line> {
    let Effects { seq, index, record, .. } = *effects;
    let lines = effects.list.iter().filter(|_| record.by.is_some()).filter_map(|&(n, effect)| {
        let ((action, before, after), target, home) = match effect {
            Effect::Settings(Sales { heading, .. }, effect) => {
                let is_of_cinema = matches!(effect, SettingsEffect::ItemMarked { .. });
                let target =
                    if is_of_cinema { heading.cinema.to_string() } else { heading.journal.to_string() };
                (of_settings(effects, effect)?, target, &heading.home)
            }
            Effect::Order(sales, order, effect @ OrderEffect::Scanned { ticket, .. }) => {
                (of_order(effects, sales, order, effect)?, ticket.to_string(), &sales.heading.home)
            }
            Effect::Order(sales, order, effect) => {
                (of_order(effects, sales, order, effect)?, order.id.to_string(), &sales.heading.home)
            }
            Effect::Payment(sales, payment, effect) => {
                (of_payment(effects, sales, &payment, effect)?, payment.id.to_string(), &sales.heading.home)
            }
            Effect::GiftCode(book, id, effect) => (of_code(book, effect)?, id.to_string(), &book.home),
        };
        let id = AuditId(event_id(PURPOSE, effects.state.id(), seq, index, n, record.at));
        let (address, region) = (record.from.clone().unwrap_or_default(), home.clone());
        Some(Line { id, at: record.at, actor: record.by, action, target, before, after, address, region })
    });
    lines.collect()
}

fn of_settings(effects: &Effects<'_>, effect: SettingsEffect<'_>) -> Change {
    use SettingsEffect::*;
    match effect {
        Created(facts) => done("show.create", created(facts)),
        Canceled { reason } => {
            let after = json!({ "status": "canceled", "reason": plain(reason) });
            changed("show.cancel", json!({ "status": "scheduled" }), after)
        }
        Start(Some(was), now) => field("show.reschedule", "starts_at", was, now),
        Start(None, now) => done("show.reschedule", json!({ "starts_at": now })),
        Delay(was, now) => field("show.delay", "delay_min", was, now),
        OnSale(was, now) => field("show.on_sale", "on_sale_at", was, now),
        SeatLimit(was, now) => field("show.seat_limit", "max_seats_per_customer", was, now),
        Prices { was, prices, from_card: true } => field("show.card_prices", "prices", was, prices),
        Prices { was, prices, from_card: false } => field("show.prices", "prices", was, prices),
        Terms(was, now) => field("show.terms", "terms", was, now),
        Details(change) => {
            let before = json!({ "format": change.was_format, "details": change.was });
            changed("show.details", before, json!({ "format": change.format, "details": change.details }))
        }
        Film(change) => changed("show.film", film(&change.was), film(&change.now)),
        Hall(change) => changed("show.hall", hall(&change.was), hall(&change.now)),
        // The change of the cinema or of the film has its own line.
        FactsCorrected => None,
        Blocked { seats, reason } => {
            let after =
                json!({ "seats": names(effects, seats), "status": "blocked", "reason": plain(reason) });
            changed("show.block", json!({ "status": "free" }), after)
        }
        Unblocked(seats) => {
            let after = json!({ "seats": names(effects, seats), "status": "free" });
            changed("show.unblock", json!({ "status": "blocked" }), after)
        }
        WaitingListPaused(paused) => field("show.waiting_list", "paused", !paused, paused),
        ItemMarked { code, sold_out } => {
            done("cinema.mark_item", json!({ "item": code, "sold_out": sold_out }))
        }
    }
}

fn of_order(
    effects: &Effects<'_>,
    sales: &Sales,
    order: WithId<'_, Reservation>,
    effect: OrderEffect<'_>,
) -> Change {
    use OrderEffect::*;
    let names = |seats: &[u32]| names(effects, seats);
    let held = || Vec::from_iter(order.seats.iter().map(|line| effects.seat_name(line.seat)));
    let is_own = order.customer == effects.record.by;
    match effect {
        KeptForCounter(_) if is_own => None,
        // In a counter sale under their own account, staff state a reason, and the journal has the state before.
        SeatsMoved { reason: "", .. } | Canceled(Cancellation { was: None, .. }, _) if is_own => None,
        RulesWaived(waived) => done("reservation.waive", json!({ "seats": held(), "waived": waived })),
        SeatsChangedByStaff { was, waived } => {
            let after = json!({ "seats": held(), "waived": waived });
            changed("reservation.change", json!({ "seats": names(was) }), after)
        }
        KeptForCounter(until) => done("reservation.keep", json!({ "expires_at": until })),
        Imported => done("reservation.import", json!({ "tickets": order.tickets().count() })),
        // The address itself is personal data.
        ConfirmationRequested { is_corrected } => {
            done("reservation.confirm", json!({ "address_corrected": is_corrected }))
        }
        SeatsMoved { moves, reason } => {
            let (from, to): (Vec<u32>, Vec<u32>) = moves.iter().map(|moved| (moved.from, moved.to)).unzip();
            let after = json!({ "seats": names(&to), "reason": plain(reason) });
            changed("reservation.move", json!({ "seats": names(&from) }), after)
        }
        Reseated { moves, .. } => {
            let (from, to): (Vec<u32>, Vec<u32>) = moves.iter().copied().unzip();
            field("reservation.reseat", "seats", names(&from), names(&to))
        }
        Canceled(Cancellation { seats, refund, was, .. }, _) => {
            let refund = refund.as_ref().map(|back| {
                json!({ "refund_id": back.refund, "payment_id": back.payment, "amount": sales.money(back.amount) })
            });
            let before = was.as_ref().map(|was| json!({ "status": was.status, "seats": names(&was.seats) }));
            let after = json!({ "seats_given_up": names(seats), "refund": refund });
            Some(("reservation.cancel", before, Some(after)))
        }
        ItemsCanceled(items) => {
            let lines = credited(effects, sales, order.id);
            done("reservation.cancel_items", json!({ "items": items, "lines": lines }))
        }
        ItemsHandedOut => done("reservation.hand_out", json!({ "handed_out_at": effects.record.at })),
        Scanned { purpose: ScanPurpose::Undo, reason, .. } => {
            done("ticket.undo_scan", json!({ "reason": reason.map(plain) }))
        }
        Scanned { forced: true, at, .. } => done("ticket.force_check_in", json!({ "admitted_at": at })),
        Scanned { .. } | Offered | Expired | Confirmed(_) => None,
        // Their cause in the same record has the line.
        DeadlineMoved(_) | Rescheduled(_) | TimeZoneCorrected(_) | TicketsReissued | Refunded => None,
    }
}

fn of_payment(effects: &Effects<'_>, sales: &Sales, payment: &Payment, effect: PaymentEffect<'_>) -> Change {
    use PaymentEffect::*;
    let (order, money) = (sales.reservation_of(payment).id, |amount: i64| sales.money(amount));
    match effect {
        TakenByStaff => {
            let action = if payment.method == Method::Terminal { "payment.terminal" } else { "payment.cash" };
            done(action, json!({ "reservation_id": order, "amount": money(payment.amount) }))
        }
        // The reason of a refund is text for the customer and may name a person. It stays in the journal.
        RefundRequested { refund, refunded_before, frees_seats, names_lines } => {
            let before = refunded_before.map(|was| json!({ "refunded": money(was) }));
            let mut after =
                json!({ "refund_id": refund.id, "amount": money(refund.amount), "frees_seats": frees_seats });
            if names_lines {
                after["lines"] = credited(effects, sales, order);
            }
            Some(("payment.refund", before, Some(after)))
        }
        // This reason says how the customer got the money, which auditors need.
        RefundedManually { amount, cash, reason } => {
            let mut after = json!({ "amount": money(amount), "reason": plain(reason) });
            if let Some(cash) = cash {
                after["cash"] = json!(money(cash));
            }
            done("payment.refund_manually", after)
        }
        HandoutReversed(domain::Handout { amount, cash, refund }) => {
            let after = json!({ "amount": money(amount), "cash": cash.map(money), "refund_id": refund });
            done("payment.reverse_handout", after)
        }
        Captured | Failed | Disputed => None,
        RefundStarted(_) | RefundCompleted(_) | RefundFailed(_) | CashOwed(_) => None,
    }
}

fn of_code(book: &GiftBook, effect: CodeEffect<'_>) -> Change {
    use CodeEffect::*;
    match effect {
        Issued(issue) => {
            let after = json!({ "cinema_id": book.cinema, "currency": issue.currency, "worth": issue.worth });
            done("gift_code.issue", after)
        }
        IssueRepeated => Some(("gift_code.repeat_issue", None, None)),
        Imported { balance } => {
            done("gift_code.import", json!({ "cinema_id": book.cinema, "balance": balance }))
        }
        Blocked => Some(("gift_code.block", None, None)),
        SaleReversed { amount, paid_with } => {
            done("gift_code.reverse", json!({ "amount": amount, "paid_with": paid_with }))
        }
    }
}

fn done(action: &'static str, after: Value) -> Change {
    Some((action, None, Some(after)))
}

fn changed(action: &'static str, before: Value, after: Value) -> Change {
    Some((action, Some(before), Some(after)))
}

fn field<T: Serialize>(action: &'static str, name: &str, was: T, now: T) -> Change {
    changed(action, json!({ name: was }), json!({ name: now }))
}

fn names(effects: &Effects<'_>, seats: &[u32]) -> Value {
    seats.iter().map(|seat| effects.seat_name(*seat)).collect()
}

fn film(film: &ShowFilm) -> Value {
    json!({ "movie_id": film.movie, "title": plain(&film.title), "runtime_min": film.runtime_min })
}

fn hall(hall: &ShowHall) -> Value {
    json!({ "hall_id": hall.id, "hall_name": plain(&hall.name), "layout_version": hall.layout_version,
            "free_seating": hall.free_seating })
}

/// What goes back of each line.
fn credited(effects: &Effects<'_>, sales: &Sales, order: ReservationId) -> Value {
    let line = |credit: &Credit| {
        let (name, amount) = (|seat: u32| effects.seat_name(seat), sales.money(credit.gross));
        match &credit.line {
            LineId::Ticket { seat } => json!({ "seat": name(*seat), "amount": amount }),
            LineId::Fee { code, seat } => json!({ "fee": code, "seat": seat.map(name), "amount": amount }),
            LineId::Item { code } => json!({ "item": code, "amount": amount }),
            LineId::CancellationFee => json!({ "amount": amount }),
        }
    };
    effects.credits(order).map(line).collect()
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
pub fn event_id(purpose: &str, journal: JournalId, seq: u64, index: usize, n: usize, at: Timestamp) -> Uuid {
    let mut place = Sha256::new();
    place.update(purpose.as_bytes());
    place.update(journal.0.as_bytes());
    for number in [seq, index as u64, n as u64] {
        place.update(number.to_be_bytes());
    }
    let mut digest = [0; 10];
    digest.copy_from_slice(&place.finalize()[..10]);
    let millis = u64::try_from(at.as_millisecond()).unwrap_or(0);
    uuid::Builder::from_unix_timestamp_millis(millis, &digest).into_uuid()
}
