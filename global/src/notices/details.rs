//! The paragraphs of a mail that tell what a change means: which money moves, and which tickets remain.

use common::proto::notices::{Details, Refund};

use super::texts::{MAX_MAIL_LINE_CHARS, MAX_MAIL_SEATS, seats, truncate};
use super::wording::Wording;
use super::{Kind, ValidNotice};
use crate::language::{fill, tag_of};

/// The most lines of food and drink, and of refunds.
const MAX_LINES: usize = 50;
/// Enough for all attributes of a show, and for its note.
pub(super) const MAX_FACTS_CHARS: usize = 700;

/// Each paragraph ends with an empty line.
pub(super) fn paragraphs(texts: &Wording, valid: &ValidNotice<'_>) -> String {
    let paragraphs = match &valid.notice.details {
        Some(details) => {
            vec![
                show(texts, details),
                food(texts, valid.kind, details),
                money(texts, valid, details),
                tickets(texts, valid.kind, details),
            ]
        }
        None if valid.kind == Kind::ShowCanceled => vec![vec![texts.details.all_goes_back.clone()]],
        None => Vec::new(),
    };
    paragraphs.iter().filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n\n").collect()
}

/// The age rating, version and attributes, and the cinema's note.
fn show(texts: &Wording, details: &Details) -> Vec<String> {
    let lines = details.facts.iter().flat_map(|facts| [facts.line(tag_of(texts)), facts.note.clone()]);
    // A ticket has the first line.
    lines
        .skip(usize::from(details.ticket.is_some()))
        .filter(|line| !line.is_empty())
        .map(|line| truncate(&line, MAX_FACTS_CHARS))
        .collect()
}

fn food(texts: &Wording, kind: Kind, details: &Details) -> Vec<String> {
    let words = &texts.details;
    let heading = if kind == Kind::OrderRefunded { &words.refunded_items } else { &words.items };
    let heading = (!details.items.is_empty()).then(|| heading.clone());
    heading.into_iter().chain(details.items.iter().take(MAX_LINES).map(|item| line(item))).collect()
}

fn money(texts: &Wording, valid: &ValidNotice<'_>, details: &Details) -> Vec<String> {
    let words = &texts.details;
    let amounts = [(&words.paid, &details.paid), (&words.fee, &details.fee)];
    let stated = amounts.into_iter().filter(|(_, amount)| !amount.is_empty());
    let mut lines: Vec<String> =
        stated.map(|(text, amount)| fill(text, &[("amount", &texts.money(amount))])).collect();
    lines.extend(
        details.refunds.iter().take(MAX_LINES).map(|back| refund(texts, back, &valid.notice.reference)),
    );
    if details.refunds.is_empty() && matches!(valid.kind, Kind::OrderCanceled | Kind::OrderRefunded) {
        lines.push(words.no_refund.clone());
    }
    lines.extend(details.returns_voucher.then(|| words.voucher.clone()));
    lines
}

fn refund(texts: &Wording, refund: &Refund, own_reference: &str) -> String {
    let ways = &texts.refunds;
    let text = match refund.way.as_str() {
        "card" => &ways.card,
        "gift_card" => &ways.gift_card,
        "cash" => &ways.cash,
        "cash_owed" => &ways.cash_owed,
        "cash_of_exchange" => &ways.cash_of_exchange,
        "owed" => &ways.owed,
        "manual" => &ways.manual,
        _ => &ways.original,
    };
    let reference = if refund.reference.is_empty() { own_reference } else { &refund.reference };
    fill(text, &[("amount", &texts.money(&refund.amount)), ("reference", &line(reference))])
}

fn tickets(texts: &Wording, kind: Kind, details: &Details) -> Vec<String> {
    let words = &texts.details;
    let lists = [(&words.void_seats, &details.void_seats), (&words.valid_seats, &details.valid_seats)];
    let named = lists.into_iter().filter(|(_, names)| !names.is_empty());
    let mut lines: Vec<String> =
        named.map(|(text, names)| fill(text, &[("seats", &seats(texts, names, MAX_MAIL_SEATS))])).collect();
    if !details.full_refund_until_local.is_empty() {
        lines.push(fill(
            if kind == Kind::HallChanged { &words.full_refund_after_move } else { &words.full_refund },
            &[("time", &texts.moment(&details.full_refund_until_local))],
        ));
    }
    lines
}

fn line(text: &str) -> String {
    truncate(text, MAX_MAIL_LINE_CHARS)
}
