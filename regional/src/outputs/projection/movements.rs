//! The rows of the table `movements`.

use domain::JournalState;

use super::table::{Rows, Table, name};

/// The shared columns, those of money, and those of the lines of receipts.
pub(super) const TABLE: Table = (
    "movements",
    "show_id, cinema_id, at, amount, number, part, kind, currency, channel, \
     method, paid_with, payment, reference, cashier, rounding, book, \
     code, tax_name, tax_ppm, quantity, tax, taxable",
);
const COLUMNS_OF_MONEY: usize = 7;
const COLUMNS_OF_LINES: usize = 6;

/// Adds the movements of the entries after `after`.
pub(super) fn add(rows: &mut Rows, state: &JournalState, after: u64) {
    let cinema = state.cinema().map(|cinema| cinema.0);
    for moved in state.movements(after) {
        let row = rows.new_row().optional(cinema).time(moved.at).bigint(moved.amount.amount);
        row.bytes(moved.number.to_be_bytes()).bytes(0_u32.to_be_bytes());
        row.bytes(name(moved.kind)).bytes(moved.amount.currency.as_str()).optional(moved.channel.map(name));
        row.bytes(name(moved.method)).optional(moved.paid_with.map(name));
        row.optional(moved.payment.map(|id| id.own())).bytes(&*moved.reference);
        row.optional(moved.cashier.map(|id| id.0)).bigint(moved.rounding).optional(moved.book.map(|id| id.0));
        row.nulls(COLUMNS_OF_LINES);
    }
    let Some(sales) = state.sales() else { return };
    for line in sales.line_movements(after) {
        let row = rows.new_row().optional(cinema).time(line.at).bigint(line.gross);
        row.bytes(line.receipt.to_be_bytes()).bytes(u32::from(line.part).to_be_bytes());
        row.bytes(name(line.kind)).bytes(sales.heading.currency.as_str()).bytes(name(line.channel));
        row.nulls(COLUMNS_OF_MONEY);
        row.bytes(line.code).optional(line.tax_name).bytes(line.tax_ppm.to_be_bytes());
        row.bigint(line.quantity).bigint(line.tax).bigint(line.taxable);
    }
}
