//! The rows of the table `movements`.

use common::{CinemaId, Currency, ShowId};
use domain::movements::{LineMovement, Movement};
use domain::{SalesChannel, Show};
use jiff::Timestamp;

use super::table::Table;

/// What some entries of one journal add.
pub(super) struct MovementRows {
    pub show: ShowId,
    cinema: CinemaId,
    currency: Currency,
    money: Vec<Movement>,
    lines: Vec<LineMovement>,
}

/// The columns that money and lines share.
struct Shared<K> {
    at: Timestamp,
    amount: i64,
    number: u32,
    part: u16,
    kind: K,
    currency: Currency,
    channel: Option<SalesChannel>,
}

const COLUMNS: &str = "show_id, cinema_id, at, amount, number, part, kind, currency, channel, \
                       method, paid_with, payment, reference, cashier, rounding, book, \
                       code, tax_name, tax_ppm, quantity, tax, taxable";
const COLUMNS_OF_MONEY: usize = 7;
const COLUMNS_OF_LINES: usize = 6;

impl MovementRows {
    /// The movements of the entries after `after`.
    pub fn of(show: &Show, after: u64) -> Self {
        let facts = &show.plan.facts;
        Self {
            show: facts.show,
            cinema: facts.cinema,
            currency: facts.currency,
            money: show.movements(after).collect(),
            lines: show.line_movements(after).collect(),
        }
    }

    pub fn len(&self) -> usize {
        self.money.len() + self.lines.len()
    }

    pub fn table(all: &[Self]) -> Table {
        let mut table = Table::new("movements", COLUMNS);
        for rows in all {
            rows.money.iter().for_each(|moved| rows.put_money(&mut table, moved));
            rows.lines.iter().for_each(|line| rows.put_line(&mut table, line));
        }
        table
    }

    fn put_money(&self, table: &mut Table, moved: &Movement) {
        let Movement { at, number, kind, channel, amount, .. } = *moved;
        let (amount, currency) = (amount.amount, amount.currency);
        self.begin(table, &Shared { at, amount, number, part: 0, kind, currency, channel });
        table.name(moved.method);
        table.optional_name(moved.paid_with);
        table.optional(moved.payment.map(|id| id.own()).as_ref().map(|own| &own[..]));
        table.bytes(moved.reference.as_bytes());
        table.optional(moved.cashier.as_ref().map(|cashier| &cashier.0.as_bytes()[..]));
        table.bytes(&moved.rounding.to_be_bytes());
        table.optional(moved.book.as_ref().map(|book| &book.0.as_bytes()[..]));
        (0..COLUMNS_OF_LINES).for_each(|_| table.optional(None));
    }

    fn put_line(&self, table: &mut Table, line: &LineMovement) {
        let LineMovement { at, gross: amount, receipt: number, part, kind, .. } = *line;
        let (currency, channel) = (self.currency, Some(line.channel));
        self.begin(table, &Shared { at, amount, number, part, kind, currency, channel });
        (0..COLUMNS_OF_MONEY).for_each(|_| table.optional(None));
        table.bytes(line.code.as_bytes());
        table.optional(line.tax_name.as_ref().map(String::as_bytes));
        table.bytes(&line.tax_ppm.to_be_bytes());
        for value in [line.quantity, line.tax, line.taxable] {
            table.bytes(&value.to_be_bytes());
        }
    }

    fn begin(&self, table: &mut Table, row: &Shared<impl serde::Serialize>) {
        table.new_row(self.show);
        table.bytes(self.cinema.0.as_bytes());
        table.time(row.at);
        table.bytes(&row.amount.to_be_bytes());
        table.bytes(&row.number.to_be_bytes());
        table.bytes(&u32::from(row.part).to_be_bytes());
        table.name(&row.kind);
        table.bytes(row.currency.as_str().as_bytes());
        table.optional_name(row.channel);
    }
}
