//! The paragraphs of a mail that tell what a change means: which money moves, and which tickets remain.

use common::proto::notices::{Details, Refund};

use super::ValidNotice;
use super::wording::{MAX_MAIL_LINE_CHARS, MAX_MAIL_SEATS, Wording, seats, truncate};
use crate::outbox::notice::Kind;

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
        None if valid.kind == Kind::ShowCanceled => vec![vec![texts.locale.text("details.all_goes_back")]],
        None => Vec::new(),
    };
    paragraphs.iter().filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n\n").collect()
}

/// The age rating, version and attributes, and the cinema's note.
fn show(texts: &Wording, details: &Details) -> Vec<String> {
    let lines =
        details.facts.iter().flat_map(|facts| [papers::facts::line(facts, texts.locale), facts.note.clone()]);
    // A ticket has the first line.
    lines
        .skip(usize::from(details.ticket.is_some()))
        .filter(|line| !line.is_empty())
        .map(|line| truncate(&line, MAX_FACTS_CHARS))
        .collect()
}

fn food(texts: &Wording, kind: Kind, details: &Details) -> Vec<String> {
    let heading = if kind == Kind::OrderRefunded { "details.refunded_items" } else { "details.items" };
    let heading = (!details.items.is_empty()).then(|| texts.locale.text(heading));
    heading.into_iter().chain(details.items.iter().take(MAX_LINES).map(|item| line(item))).collect()
}

fn money(texts: &Wording, valid: &ValidNotice<'_>, details: &Details) -> Vec<String> {
    let amounts = [("details.paid", &details.paid), ("details.fee", &details.fee)];
    let stated = amounts.into_iter().filter(|(_, amount)| !amount.is_empty());
    let mut lines: Vec<String> =
        stated.map(|(id, amount)| texts.locale.format(id, &[("amount", &texts.money(amount))])).collect();
    lines.extend(
        details.refunds.iter().take(MAX_LINES).map(|back| refund(texts, back, &valid.notice.reference)),
    );
    if details.refunds.is_empty() && matches!(valid.kind, Kind::OrderCanceled | Kind::OrderRefunded) {
        lines.push(texts.locale.text("details.no_refund"));
    }
    lines.extend(details.returns_voucher.then(|| texts.locale.text("details.voucher")));
    lines
}

fn refund(texts: &Wording, refund: &Refund, own_reference: &str) -> String {
    let id = match refund.way.as_str() {
        "card" => "refunds.card",
        "gift_card" => "refunds.gift_card",
        "cash" => "refunds.cash",
        "cash_owed" => "refunds.cash_owed",
        "cash_of_exchange" => "refunds.cash_of_exchange",
        "owed" => "refunds.owed",
        "manual" => "refunds.manual",
        _ => "refunds.original",
    };
    let reference = if refund.reference.is_empty() { own_reference } else { &refund.reference };
    texts.locale.format(id, &[("amount", &texts.money(&refund.amount)), ("reference", &line(reference))])
}

fn tickets(texts: &Wording, kind: Kind, details: &Details) -> Vec<String> {
    let lists = [("details.void_seats", &details.void_seats), ("details.valid_seats", &details.valid_seats)];
    let named = lists.into_iter().filter(|(_, names)| !names.is_empty());
    let mut lines: Vec<String> = named
        .map(|(id, names)| texts.locale.format(id, &[("seats", &seats(texts, names, MAX_MAIL_SEATS))]))
        .collect();
    if !details.full_refund_until_local.is_empty() {
        let id =
            if kind == Kind::HallChanged { "details.full_refund_after_move" } else { "details.full_refund" };
        lines.push(texts.locale.format(id, &[("time", &texts.moment(&details.full_refund_until_local))]));
    }
    lines
}

fn line(text: &str) -> String {
    truncate(text, MAX_MAIL_LINE_CHARS)
}
