//! What a journal gives, as JSON. The names in it are frozen with the results, so they do not follow Rust's names.

use common::proto::events::Event;
use common::proto::notices::Details;
use domain::movements::{LineMovement, Movement};
use domain::{Aggregate, JournalState, Sales};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::catalogue::restores::Restores;
use crate::outputs::projection::tests::messages::{messages_after, messages_of};
use crate::runtime::messages::{Line, Messages, Notice, Recipient};
use crate::sales::reservations::receipts::{self, ReceiptView};

/// Not `domain::FORMAT`, which may increase while the files stay as they are.
const FORMAT: i16 = 1;

/// The results of each entry, and then all receipts. Fails if a fold from a snapshot gives other messages.
pub fn of(journal: &str) -> Result<Vec<Value>, String> {
    let journal = journal.lines().map(|entry| domain::decode(FORMAT, entry.as_bytes()));
    let journal = journal.collect::<Result<Vec<_>, _>>()?;
    let (messages, half) = (messages_of(&journal, true), journal.len() / 2);
    if messages_after(&journal, half, true) != messages[half..] {
        return Err(format!("the snapshot of entry {half} gives other messages"));
    }
    let mut state: Option<JournalState> = None;
    let mut results = Vec::new();
    for ((seq, records), messages) in (1_u64..).zip(&journal).zip(&messages) {
        state = JournalState::fold(state, seq, records)?;
        results.extend(state.iter().flat_map(|state| of_entry(state, seq, messages)));
    }
    results.extend(state.iter().filter_map(JournalState::sales).flat_map(all_receipts));
    Ok(results)
}

fn of_entry(state: &JournalState, seq: u64, messages: &Messages) -> Vec<Value> {
    let mut results: Vec<Value> = state.movements(seq - 1).iter().map(movement).collect();
    let lines = state.sales().into_iter().flat_map(|sales| sales.line_movements(seq - 1));
    results.extend(lines.map(|line| line_movement(&line)));
    results.extend(messages.notices.iter().map(notice));
    results.extend(messages.events.iter().map(event));
    results.extend(messages.audit_lines.iter().map(audit_line));
    for result in &mut results {
        result["entry"] = json!(seq);
    }
    results
}

/// As the API returns them, and as the read model stores them.
fn all_receipts(sales: &Sales) -> Vec<Value> {
    let mut orders: Vec<_> = sales.reservations.values().collect();
    // The order within the state is free to change.
    orders.sort_by_cached_key(|order| order.id.to_string());
    let mut results = Vec::new();
    for order in orders {
        for receipt in sales.receipts_of(&order) {
            let mut view = json!(ReceiptView::of(sales, receipt, &Restores::default()));
            view["result"] = json!("receipt");
            view["reservation"] = json!(order.id);
            results.push(view);
        }
        if let Some(column) = receipts::stored(sales, &order) {
            results.push(json!({ "result": "stored_receipts", "reservation": order.id, "column": column }));
        }
    }
    results
}

fn movement(moved: &Movement) -> Value {
    json!({
        "result": "movement",
        "kind": moved.kind,
        "number": moved.number,
        "at": moved.at,
        "cashier": moved.cashier,
        "payment": moved.payment,
        "reference": moved.reference,
        "method": moved.method,
        "paid_with": moved.paid_with,
        "book": moved.book,
        "channel": moved.channel,
        "amount": moved.amount,
        "rounding": moved.rounding,
    })
}

fn line_movement(line: &LineMovement) -> Value {
    json!({
        "result": "line_movement",
        "kind": line.kind,
        "receipt": line.receipt,
        "part": line.part,
        "at": line.at,
        "channel": line.channel,
        "code": line.code,
        "tax_name": line.tax_name,
        "tax_ppm": line.tax_ppm,
        "quantity": line.quantity,
        "gross": line.gross,
        "tax": line.tax,
        "taxable": line.taxable,
    })
}

fn notice(notice: &Notice) -> Value {
    let recipient = match &notice.recipient {
        Recipient::Customer(customer) => json!({ "customer": customer }),
        Recipient::Guest(contact) => json!({ "contact": contact.to_string() }),
    };
    json!({
        "result": "notice",
        "kind": notice.kind,
        "id": notice.id.to_string(),
        "at": notice.at,
        "recipient": recipient,
        "reservation": notice.reservation,
        "reference": notice.reference,
        "title": notice.title,
        "starts_at": notice.starts_at,
        "was_starts_at": notice.was_starts_at,
        "cinema": notice.cinema,
        "seats": notice.seats,
        "was_seats": notice.was_seats,
        "total": notice.total,
        "free_order_by": notice.free_order_by,
        "trace": notice.trace,
        "details": details(&notice.details),
    })
}

/// Without the company, the ticket's code and the poster, which the sender adds.
fn details(details: &Details) -> Value {
    let refunds: Vec<Value> = details
        .refunds
        .iter()
        .map(|refund| json!({ "amount": refund.amount, "way": refund.way, "reference": refund.reference }))
        .collect();
    let facts = details.facts.as_ref().map(|facts| {
        json!({
            "age_rating": facts.age_rating,
            "attributes": facts.attributes,
            "audio_language": facts.audio_language,
            "subtitle_language": facts.subtitle_language,
            "note": facts.note,
        })
    });
    let shop =
        details.shop.as_ref().map(|shop| json!({ "cinema_id": shop.cinema_id, "country": shop.country }));
    let ticket = details
        .ticket
        .as_ref()
        .map(|ticket| json!({ "order": ticket.order, "movie_id": ticket.movie_id, "home": ticket.home }));
    json!({
        "refunds": refunds,
        "paid": details.paid,
        "fee": details.fee,
        "items": details.items,
        "valid_seats": details.valid_seats,
        "void_seats": details.void_seats,
        "was_title": details.was_title,
        "full_refund_until_local": details.full_refund_until_local,
        "returns_voucher": details.returns_voucher,
        "hall": details.hall,
        "facts": facts,
        "pay_by_local": details.pay_by_local,
        "shop": shop,
        "ticket": ticket,
    })
}

fn event(event: &Event) -> Value {
    let uuid = |bytes: &[u8]| Uuid::from_slice(bytes).expect("an id has 16 bytes").to_string();
    json!({
        "result": "event",
        "kind": event.kind,
        "id": uuid(&event.id),
        "at_micros": event.at_micros,
        "cinema_id": uuid(&event.cinema_id),
        "data": event.data,
    })
}

fn audit_line(line: &Line) -> Value {
    json!({
        "result": "audit_line",
        "kind": line.action,
        "id": line.id.0.to_string(),
        "at": line.at,
        "actor": line.actor,
        "target": line.target,
        "before": line.before,
        "after": line.after,
        "address": line.address,
        "region": line.region.as_str(),
    })
}
