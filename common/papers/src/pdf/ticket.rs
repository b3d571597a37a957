//! The page with the ticket. Each text has a limit of lines, within which nothing reaches the code.

use super::document::{Document, INK, INNER, LINE, MARGIN, SOFT};
use super::typesetting::Column;
use super::{Sheet, bold, plain};
use crate::{Formats, Order, facts};

const POSTER_WIDTH: f32 = 88.0;
const TEAR: f32 = 292.0;
const CODE_SIDE: f32 = 180.0;

pub fn draw<'a>(document: &mut Document<'a>, sheet: &Sheet<'a>, formats: Formats) {
    let (order, mut column) = (sheet.order, sheet.frame(document, formats));
    if let Some(poster) = sheet.poster {
        document.picture(Column { top: column.top - 8.0, width: POSTER_WIDTH, ..column }, poster);
        column.left += POSTER_WIDTH + 16.0;
        column.width -= POSTER_WIDTH + 16.0;
    }
    let is_long = document.width(&order.title, bold(20.0, 1)) > column.width * 1.5;
    document.text(&mut column, &order.title, if is_long { bold(13.0, 3) } else { bold(20.0, 2) }, INK);
    column.top -= 8.0;
    document.text(&mut column, &formats.date(&order.starts_at_local), plain(11.0, 1), INK);
    document.text(&mut column, &formats.time(&order.starts_at_local), bold(18.0, 1), INK);
    column.top -= 4.0;
    document.text(&mut column, &order.delay(formats), bold(8.0, 1), INK);
    document.text(&mut column, &facts::line(&order.facts, formats.locale), plain(8.0, 3), SOFT);
    places(document, order, formats);
    for dash in 0..44_u8 {
        document.bar(Column { left: MARGIN + f32::from(dash) * 8.07, top: TEAR, width: 4.5 }, 1.0, LINE);
    }
    code(document, sheet, formats);
    let mut notes =
        Column { left: MARGIN + CODE_SIDE + 20.0, top: TEAR - 16.0, width: INNER - CODE_SIDE - 20.0 };
    for (label, text) in order.notes(formats) {
        document.text(&mut notes, &label, plain(7.5, 1), SOFT);
        let is_long = document.width(&text, plain(9.0, 1)) > notes.width * 2.4;
        document.text(&mut notes, &text, if is_long { plain(7.0, 4) } else { plain(9.0, 3) }, INK);
        notes.top -= 8.0;
    }
    document.text(&mut notes, &order.facts.note, plain(7.0, 6), SOFT);
}

fn places(document: &mut Document<'_>, order: &Order, formats: Formats) {
    let (places, mut left) = (order.places(formats), MARGIN);
    let widths: &[f32] =
        if places.len() == 3 { &[130.0, 70.0, INNER - 200.0] } else { &[110.0, INNER - 110.0] };
    for ((label, value), width) in places.iter().zip(widths) {
        let mut cell = Column { left, top: TEAR + 68.0, width: width - 8.0 };
        document.text(&mut cell, label, plain(7.5, 1), SOFT);
        let style = match document.width(value, bold(20.0, 1)) / cell.width {
            ..=1.0 => bold(20.0, 1),
            ..=4.0 => bold(12.0, 3),
            _ => bold(6.5, 6),
        };
        document.text(&mut cell, value, style, INK);
        left += width;
    }
}

/// The paper around the code is its quiet zone.
fn code(document: &mut Document<'_>, sheet: &Sheet<'_>, formats: Formats) {
    let mut column = Column { left: MARGIN, top: TEAR - 20.0, width: CODE_SIDE };
    if sheet.modules.is_empty() {
        document.bar(column, 5.0, INK);
        column.top -= 8.0;
        document.text(&mut column, &formats.locale.text("ticket.void"), bold(28.0, 1), INK);
        document.bar(Column { top: column.top - 20.0, ..column }, 5.0, INK);
        column.top -= 32.0;
    } else {
        let (page, side) = (&mut document.page, CODE_SIDE / sheet.modules.len() as f32);
        page.save_state().set_fill_gray(0.0).transform([side, 0.0, 0.0, -side, column.left, column.top]);
        for (y, row) in sheet.modules.iter().enumerate() {
            let mut x = 0.0;
            for run in row.chunk_by(|one, other| one == other) {
                if run[0] {
                    page.rect(x, y as f32, run.len() as f32, 1.0);
                }
                x += run.len() as f32;
            }
        }
        page.fill_nonzero().restore_state();
        column.top -= CODE_SIDE + 11.0;
        document.text(&mut column, &sheet.order.caption(formats), bold(9.0, 1), INK);
    }
    document.text(&mut column, &sheet.order.booking(formats), plain(9.0, 1), INK);
}
