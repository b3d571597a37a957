//! Reads the movements of a show entry by entry, as the reports do, and checks what must hold in every story.

use std::collections::BTreeMap;

use super::super::*;
use crate::movements::{LineMovement, Movement};

/// Quantity, gross, tax and taxable amount, by line and tax. A row of zeros is left out.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rows(pub BTreeMap<String, [i64; 4]>);

/// Money by payment, and by whether it is cash. A sum of zero is left out.
#[derive(Debug, Default, PartialEq)]
pub struct Takings(pub BTreeMap<(PaymentId, bool), i64>);

impl Rows {
    pub fn add(&mut self, kind: LineKind, code: &str, tax: Option<&str>, ppm: u32, amounts: [i64; 4]) {
        let name = format!("{kind:?} {code}, {} {ppm}", tax.unwrap_or("tax"));
        let before = self.0.remove(&name).unwrap_or_default();
        let after: [i64; 4] = std::array::from_fn(|n| before[n] + amounts[n]);
        self.0.extend((after != [0; 4]).then_some((name, after)));
    }

    pub fn gross(&self) -> i64 {
        self.0.values().map(|row| row[1]).sum()
    }

    /// Whether the quantities and the total are equal, and no amount differs by more than `slack`.
    pub fn is_near(&self, other: &Self, slack: i64) -> bool {
        let is_near = |name: &String| {
            let [one, other] = [self, other].map(|rows| rows.0.get(name).copied().unwrap_or_default());
            one[0] == other[0] && (1..4).all(|n| (one[n] - other[n]).abs() <= slack)
        };
        self.gross() == other.gross() && self.0.keys().chain(other.0.keys()).all(is_near)
    }
}

impl Takings {
    pub fn add(&mut self, payment: PaymentId, is_cash: bool, amount: i64) {
        let after = self.0.remove(&(payment, is_cash)).unwrap_or(0) + amount;
        self.0.extend((after != 0).then_some(((payment, is_cash), after)));
    }
}

#[derive(Default)]
pub struct Accounts {
    /// The last entry that was read.
    seq: u64,
    money: Vec<Movement>,
    lines: Vec<LineMovement>,
    pub takings: Takings,
    pub orders: BTreeMap<ReservationId, Rows>,
}

impl Accounts {
    /// Adds the movements of the new entries, which must all be from `now`. Returns the orders that got a receipt.
    pub fn read(&mut self, show: &Show, now: Timestamp) -> Result<Vec<ReservationId>, String> {
        let (money, lines): (Vec<_>, Vec<_>) =
            (show.sales.movements(self.seq).collect(), show.sales.line_movements(self.seq).collect());
        if money.iter().map(|m| m.at).chain(lines.iter().map(|m| m.at)).any(|at| at != now) {
            return Err(format!("not booked at {now}: {money:?}, {lines:?}"));
        }
        for movement in &money {
            if let Some(payment) = movement.payment {
                self.takings.add(payment, movement.method == Method::Cash, movement.amount.amount);
            }
        }
        let (mut changed, mut found) = (Vec::new(), 0);
        for order in
            show.sales.reservations.values().filter(|r| !lines.is_empty() && r.updated_at.time() == now)
        {
            for receipt in show.sales.receipts_of(&order) {
                let own: Vec<_> = lines.iter().filter(|line| line.receipt == receipt.number).collect();
                if own.is_empty() {
                    continue;
                }
                agree(&receipt, &own)?;
                let rows = self.orders.entry(order.id).or_default();
                for m in &own {
                    rows.add(
                        m.kind,
                        &m.code,
                        m.tax_name.as_deref(),
                        m.tax_ppm,
                        [m.quantity, m.gross, m.tax, m.taxable],
                    );
                }
                changed.push(order.id);
                found += own.len();
            }
        }
        if found != lines.len() {
            return Err(format!("some are of no receipt: {lines:?}"));
        }
        self.money.extend(money);
        self.lines.extend(lines);
        self.seq = show.head.seq;
        Ok(changed)
    }

    /// All movements are still those that were read when they were new.
    pub fn past_is_unchanged(&self, show: &Show) -> Result<(), String> {
        let all: (Vec<_>, Vec<_>) =
            (show.sales.movements(0).collect(), show.sales.line_movements(0).collect());
        let (now, then) = (format!("{all:?}"), format!("{:?}", (&self.money, &self.lines)));
        if now == then { Ok(()) } else { Err(format!("the movements\n{then}\nbecame\n{now}")) }
    }

    /// The movements of each payment add up to zero.
    pub fn has_no_money(&self, show: &Show) -> Result<(), String> {
        for payment in show.sales.payments.values() {
            let [other, cash] =
                [false, true].map(|is_cash| self.takings.0.get(&(payment.id, is_cash)).copied().unwrap_or(0));
            let own = self.money.iter().filter(|movement| movement.payment == Some(payment.id));
            let rounding: i64 = own.map(|movement| movement.rounding).sum();
            if other + cash != 0 || rounding != 0 {
                return Err(format!(
                    "{other}, {cash} in cash and {rounding} of rounding remain of {:?}",
                    payment.value()
                ));
            }
        }
        Ok(())
    }

    /// Nothing remains of an order, on any line or at any rate.
    pub fn has_no_rows(&self, id: ReservationId) -> Result<(), String> {
        let rows = self.orders.get(&id).filter(|rows| !rows.0.is_empty());
        rows.map_or(Ok(()), |rows| Err(format!("{rows:?} remain of {id}")))
    }
}

/// The receipts of an order add up to zero also in the columns that no movement has.
pub fn receipts_cancel_out(show: &Show, id: ReservationId) -> Result<(), String> {
    let receipts = show.sales.receipts_of(&show.sales.reservations[&id]);
    let lines: Vec<_> = receipts.iter().flat_map(|receipt| &receipt.breakdown.lines).collect();
    let mut stated = Rows::default();
    for line in &lines {
        stated.add(
            line.kind,
            &line.code,
            None,
            line.tax_ppm,
            [line.quantity, line.amount, line.discount, line.tax],
        );
    }
    if stated.0.is_empty() { Ok(()) } else { Err(format!("{stated:?} remain of {lines:?}")) }
}

/// The movements of a receipt are its lines, and the taxes of each line add up.
fn agree(receipt: &Receipt<'_>, movements: &[&LineMovement]) -> Result<(), String> {
    let mut rest = Rows::default();
    for line in &receipt.breakdown.lines {
        if !line.taxes.is_empty() && line.taxes.iter().map(|part| part.tax).sum::<i64>() != line.tax {
            return Err(format!("the taxes do not add up: {line:?}"));
        }
        rest.add(line.kind, &line.code, None, 0, [line.quantity, line.gross, line.tax, 0]);
    }
    movements.iter().for_each(|m| rest.add(m.kind, &m.code, None, 0, [-m.quantity, -m.gross, -m.tax, 0]));
    if rest.0.is_empty() { Ok(()) } else { Err(format!("{movements:?} are not the lines of {receipt:?}")) }
}
