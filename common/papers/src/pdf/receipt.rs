//! The pages of a receipt or a credit note. Its lines include tax, and the rates follow the total.

use super::document::{Document, INK, INNER, LINE, SOFT};
use super::typesetting::Column;
use super::{Sheet, bold, plain};
use crate::{Formats, Receipt, ReceiptLine, Subject};

/// No row begins below this.
const BOTTOM: f32 = 100.0;

pub fn draw<'a>(document: &mut Document<'a>, sheet: &Sheet<'a>, receipt: &Receipt, formats: Formats) {
    let locale = formats.locale;
    document.next_page();
    let mut column = sheet.frame(document, formats);
    heading(document, &mut column, &sheet.order.booking(formats), receipt, formats);
    let mut rows: Vec<_> =
        receipt.lines.iter().map(|line| (label(line, formats), &line.gross, plain(9.0, 3), INK)).collect();
    rows.push((locale.text("receipt.total"), &receipt.total, bold(12.0, 1), INK));
    for tax in &receipt.taxes {
        let net = format!("{} ({})", locale.text("receipt.net"), formats.percent(tax.ppm));
        rows.push((net, &tax.net, plain(8.0, 1), SOFT));
        for (name, ppm, amount) in &tax.parts {
            let name = if name.is_empty() { locale.text("receipt.tax") } else { name.clone() };
            rows.push((format!("{name} {}", formats.percent(*ppm)), amount, plain(8.0, 2), SOFT));
        }
    }
    for (text, amount, style, colour) in rows {
        if column.top < BOTTOM {
            document.next_page();
            column = sheet.frame(document, formats);
        }
        if colour == INK {
            document.bar(column, 0.5, LINE);
        }
        let mut cell = Column { top: column.top - 2.0, width: INNER - 110.0, ..column };
        document.text(&mut cell, &text, style, colour);
        document.text_right(column.top - 2.0, &formats.money(amount), style, colour);
        column.top = cell.top - if colour == INK { 7.0 } else { 0.0 };
    }
}

fn heading(
    document: &mut Document<'_>,
    column: &mut Column,
    booking: &str,
    receipt: &Receipt,
    formats: Formats,
) {
    let locale = formats.locale;
    let name =
        locale.text(if receipt.total.starts_with('-') { "receipt.credit_note" } else { "receipt.title" });
    let tax_id = receipt.tax_id.as_ref().map(|id| format!("{}: {id}", locale.text("receipt.tax_id")));
    for (title, size, lines) in [
        (&name, 20.0, [receipt.number.as_str(), &formats.moment(&receipt.issued_at_local)]),
        (&receipt.seller, 9.0, [&receipt.address, &tax_id.unwrap_or_default()]),
        (&receipt.title, 9.0, [&formats.moment(&receipt.starts_at_local), booking]),
    ] {
        document.text(column, title, bold(size, 3), INK);
        column.top -= size / 5.0;
        lines.iter().for_each(|line| document.text(column, line, plain(8.0, 4), SOFT));
        column.top -= 14.0;
    }
}

fn label(line: &ReceiptLine, formats: Formats) -> String {
    let locale = formats.locale;
    let name = match &line.subject {
        Subject::Category(name) => formats.category(name),
        Subject::Named(name) => name.clone(),
        Subject::CancellationFee => locale.text("receipt.cancellation_fee"),
        Subject::Refund => locale.text("receipt.refund"),
        Subject::Rounding => locale.text("receipt.rounding"),
    };
    let count = if line.quantity == 0 { String::new() } else { format!("{} × ", line.quantity) };
    let rate =
        if line.tax_ppm == 0 { String::new() } else { format!(" ({})", formats.percent(line.tax_ppm)) };
    format!("{count}{name}{rate}")
}
