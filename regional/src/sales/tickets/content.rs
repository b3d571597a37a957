//! What the ticket of an order says, from the state of its show.

use domain::{BreakdownLine, Category, LineKind, Receipt, Reservation, Show, WithId};
use papers::{Order, ReceiptLine, Seat, Subject, Tax};

use crate::catalogue::shows::view::local_text;
use crate::sales::reservations::view::ShowBrief;

/// Without its code: signing would delay the show's task.
pub fn order(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    seats: impl Iterator<Item = (u32, Option<Category>)>,
    receipts: &[Receipt<'_>],
) -> Order {
    let brief = ShowBrief::of(show);
    Order {
        id: reservation.id.to_string(),
        reference: reservation.reference.to_string(),
        sequence: show.head.seq,
        changed_at: show.head.last_at,
        facts: brief.facts(),
        title: brief.title,
        starts_at_local: brief.starts_at_local,
        delay_min: show.delay_min,
        ends_at: show.ends_at(),
        cinema: brief.cinema_name,
        address: show.plan.facts.address.clone(),
        country: country(show).to_owned(),
        hall: brief.hall_name,
        seats: seats.map(|line| seat(show, &reservation, line)).collect(),
        food: food(receipts),
        receipts: receipts.iter().map(|one| receipt(show, one)).collect(),
        code: String::new(),
    }
}

/// The country whose formats apply.
pub fn country(show: &Show) -> &str {
    papers::country_of(show.plan.facts.country.as_deref(), show.plan.facts.currency.as_str())
}

/// Such as `12.50 EUR`.
pub fn amount(show: &Show, minor: i64) -> String {
    format!("{} {}", show.plan.money(minor).decimal(), show.plan.facts.currency)
}

fn seat(show: &Show, reservation: &Reservation, (index, category): (u32, Option<Category>)) -> Seat {
    let in_hall = index.checked_sub(show.plan.present().start);
    let row = in_hall.and_then(|seat| show.plan.rows().iter().find(|row| row.seats.contains(&seat)));
    let code = category.map(|category| show.sales.category(category));
    let terms = code.and_then(|code| reservation.terms()?.category(code));
    Seat {
        name: show.plan.place(index).name.to_owned(),
        row: row.map(|row| row.name.to_string()).unwrap_or_default(),
        category: terms.map(|terms| terms.label.as_str()).or(code).unwrap_or_default().to_owned(),
        proof: terms.and_then(|terms| terms.proof.clone()),
    }
}

/// What was sold and not taken back.
fn food(receipts: &[Receipt<'_>]) -> Vec<(String, i64)> {
    let mut food = std::collections::BTreeMap::<String, i64>::new();
    for line in receipts.iter().flat_map(|receipt| &receipt.breakdown.lines) {
        if line.kind == LineKind::Item {
            *food.entry(line.label.clone()).or_default() += line.quantity;
        }
    }
    food.into_iter().filter(|(_, quantity)| *quantity > 0).collect()
}

fn receipt(show: &Show, receipt: &Receipt<'_>) -> papers::Receipt {
    let (heading, breakdown) = (receipt.heading, &receipt.breakdown);
    let taxes = breakdown.taxes().into_iter().filter(|rate| rate.tax_ppm > 0).map(|rate| {
        let whole = rate.parts.is_empty().then(|| (String::new(), rate.tax_ppm, amount(show, rate.tax)));
        let parts = rate.parts.into_iter().map(|part| (part.label, part.tax_ppm, amount(show, part.tax)));
        Tax {
            ppm: rate.tax_ppm,
            net: amount(show, rate.gross - rate.tax),
            parts: parts.chain(whole).collect(),
        }
    });
    papers::Receipt {
        number: format!("{}/{}", show.id(), receipt.number),
        issued_at_local: local_text(receipt.at, &heading.time_zone),
        seller: heading.seller.name.clone(),
        address: heading.seller.address.clone(),
        tax_id: heading.seller.tax_id.clone(),
        title: heading.title.clone(),
        starts_at_local: local_text(heading.starts_at, &heading.time_zone),
        lines: breakdown.lines.iter().map(|one| line(show, one)).collect(),
        taxes: taxes.collect(),
        total: amount(show, breakdown.total()),
    }
}

fn line(show: &Show, line: &BreakdownLine) -> ReceiptLine {
    let name = if line.label.is_empty() { line.code.clone() } else { line.label.clone() };
    let subject = match line.kind {
        LineKind::Ticket => Subject::Category(name),
        LineKind::Fee | LineKind::Item => Subject::Named(name),
        LineKind::CancellationFee => Subject::CancellationFee,
        LineKind::Refund => Subject::Refund,
        LineKind::Rounding => Subject::Rounding,
    };
    ReceiptLine { subject, quantity: line.quantity, tax_ppm: line.tax_ppm, gross: amount(show, line.gross) }
}
