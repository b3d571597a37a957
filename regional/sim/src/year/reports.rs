//! The movements of one journal, from which all reports of money are summed. They are collected entry by entry, as the read
//! models store them.

use std::collections::BTreeMap;

use domain::movements::{LineMovement, Movement};
use domain::versions::MONEY;
use domain::{CommandRecord, JournalState, LineKind};
use ledger::Ledger;

#[derive(Default)]
pub(super) struct Reports {
    pub money: Vec<Movement>,
    pub lines: Vec<LineMovement>,
    ledger: Ledger,
    /// The last entry that was added.
    seq: u64,
}

impl Reports {
    /// Adds an entry. `state` is the state after it.
    pub fn add(&mut self, state: &JournalState, records: &[CommandRecord]) -> Result<(), String> {
        let known = (self.money.len(), self.lines.len());
        self.money.extend(state.movements(self.seq));
        self.lines.extend(lines(state, self.seq));
        self.seq = state.seq();
        let money = self.money[known.0..].iter().map(|moved| moved.at);
        let mut times = money.chain(self.lines[known.1..].iter().map(|moved| moved.at));
        if let Some(at) = times.find(|at| records.iter().all(|record| record.at != *at)) {
            return Err(format!("entry {} changes the reports of another time, {at}", self.seq));
        }
        no_faults(self.ledger.entry(records))
    }

    /// Checks that no later entry has changed a movement, and compares the state with the ledger.
    pub fn compare(&self, state: &JournalState) -> Result<(), String> {
        if state.movements(0) != self.money || lines(state, 0) != self.lines {
            return Err("an entry has changed the movements of an earlier one".into());
        }
        no_faults(self.ledger.finish(state))
    }

    /// Checks that the money adds up to zero for each means of payment and channel, and the sales on each line and tax.
    pub fn check_zero(&self, state: &JournalState) -> Result<(), String> {
        no_row_remains(self.money.iter().map(|moved| {
            (
                format!("{:?} {:?}", moved.paid_with.unwrap_or(moved.method), moved.channel),
                [moved.amount.amount],
            )
        }))?;
        let Some(sales) = state.sales() else { return Ok(()) };
        // The credit notes from before platform version 3 need not mirror the sale, and keep their amounts.
        let old = sales.reservations.values().filter(|order| {
            order.terms().is_some_and(|terms| terms.version() < MONEY) && !self.ledger.has_credits(order.id)
        });
        let old: Vec<u32> =
            old.flat_map(|order| sales.receipts_of(&order)).map(|receipt| receipt.number).collect();
        no_row_remains(self.lines.iter().map(|line| {
            let LineMovement { receipt, channel, kind, code, tax_name, tax_ppm, .. } = line;
            if old.contains(receipt) {
                let tickets = if *kind == LineKind::Ticket { line.quantity } else { 0 };
                return (format!("of old orders, {channel:?}"), [tickets, line.gross, 0, 0]);
            }
            let row = format!("{channel:?} {kind:?} `{code}` {tax_name:?} {tax_ppm} ppm");
            (row, [line.quantity, line.gross, line.tax, line.taxable])
        }))
    }
}

fn lines(state: &JournalState, after: u64) -> Vec<LineMovement> {
    state.sales().map_or_else(Vec::new, |sales| sales.line_movements(after).collect())
}

fn no_faults(faults: Vec<(ledger::Fault, String)>) -> Result<(), String> {
    if faults.is_empty() { Ok(()) } else { Err(format!("the ledger finds {faults:?}")) }
}

/// Adds up the figures of each row. The error names the first row that is not zero.
fn no_row_remains<const N: usize>(movements: impl Iterator<Item = (String, [i64; N])>) -> Result<(), String> {
    let mut rows: BTreeMap<String, [i64; N]> = BTreeMap::new();
    for (key, figures) in movements {
        rows.entry(key).or_insert([0; N]).iter_mut().zip(figures).for_each(|(sum, figure)| *sum += figure);
    }
    match rows.into_iter().find(|(_, sums)| *sums != [0; N]) {
        Some((key, sums)) => Err(format!("{sums:?} remains in the row {key}")),
        None => Ok(()),
    }
}
