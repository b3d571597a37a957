//! The model of the lines of a sold order. It calculates the sale to the cent. Of a credit in proportion it demands the
//! right sum, and each share within a cent of the exact one; the core may choose where the odd cents go.

use super::taxes::{Levy, Taxed, exact, rounded};
use super::*;

/// One ticket, the fee of one ticket, a fee of the order, the kept fees of one kind, an item, or the cancellation fee.
#[derive(Clone, Debug)]
pub struct Sold {
    pub kind: LineKind,
    pub code: String,
    pub seat: Option<String>,
    pub levy: Levy,
    pub quantity: i64,
    pub left: Taxed,
    /// What went back although the customer keeps `quantity`.
    pub given: i64,
    /// What is left of each portion, the fullest first. Empty until a refund names only some.
    pub portions: Vec<i64>,
}

#[derive(Clone, Debug, Default)]
pub struct Lines {
    pub all: Vec<Sold>,
    /// By how many cents a tax may differ from the core's. Only refunds of version 2 leave that open.
    pub slack: i64,
}

/// What must go back of the line with an index.
#[derive(Clone, Copy, Debug)]
pub struct Due {
    pub at: usize,
    pub quantity: i64,
    pub gross: f64,
}

impl Sold {
    pub fn price(&self) -> i64 {
        self.left.gross + self.given
    }

    /// What is left of each portion, in the order in which refunds name them.
    pub fn each(&self) -> Vec<i64> {
        let first = |count| rounded(self.left.gross, count, self.quantity);
        let equal = (0..self.quantity).map(|n| first(n + 1) - first(n));
        if self.portions.is_empty() { equal.collect() } else { self.portions.clone() }
    }

    /// Money goes back for the `named` portions, or for all.
    fn gives(&mut self, amount: i64, named: Option<u32>) {
        self.given += amount;
        if named.is_some() || !self.portions.is_empty() {
            let before = self.each();
            let count = named.map_or(before.len(), |named| named as usize);
            let sum = |n: usize| before[..n.min(count)].iter().sum::<i64>();
            let given = |n| rounded(amount, sum(n), sum(count));
            self.portions = (0..before.len()).map(|n| before[n] - given(n + 1) + given(n)).collect();
            self.portions.sort_by_key(|left| -left);
        }
    }
}

impl Lines {
    /// The lines of an order that has no credits, and of which the cinema keeps `kept`.
    fn open(booking: &Booking, kept: i64) -> Self {
        let extras = &booking.extras;
        let is_refunded = booking.status == ReservationStatus::Refunded;
        let mut lines =
            Self { all: if is_refunded { Vec::new() } else { extras.sold(&booking.seats) }, slack: 0 };
        let total: i64 = lines.all.iter().map(|line| line.left.gross).sum();
        let (mut before, shortfall) = (0, (total - kept).max(0));
        for line in &mut lines.all {
            let after = before + line.left.gross;
            line.given = rounded(shortfall, after, total) - rounded(shortfall, before, total);
            let taxes =
                line.left.taxes.iter().map(|tax| rounded(*tax, line.given, line.left.gross)).collect();
            line.left.add(&Taxed { gross: line.given, taxes }, -1);
            before = after;
        }
        let (levy, code) = (extras.ticket_levy(), String::new());
        let left = levy.on((kept - total).max(0), false);
        lines.all.push(Sold {
            kind: LineKind::CancellationFee,
            code,
            seat: None,
            levy,
            quantity: 0,
            left,
            given: 0,
            portions: Vec::new(),
        });
        lines.slack = if kept == total { 0 } else { lines.all.len() as i64 };
        lines
    }

    pub fn indices(&self, wanted: impl Fn(&Sold) -> bool) -> Vec<usize> {
        (0..self.all.len()).filter(|at| wanted(&self.all[*at])).collect()
    }

    /// Takes lines back with all that is left of them.
    pub fn whole(&self, wanted: impl Fn(&Sold) -> bool) -> Vec<Due> {
        let due =
            |at: usize| Due { at, quantity: self.all[at].quantity, gross: self.all[at].left.gross as f64 };
        self.indices(wanted).into_iter().map(due).collect()
    }

    /// Each line with what is left of it.
    pub fn limits(&self, wanted: impl Fn(&Sold) -> bool) -> Vec<(usize, i64)> {
        self.indices(wanted).into_iter().map(|at| (at, self.all[at].left.gross)).collect()
    }

    pub fn item(&self, code: &str) -> Option<usize> {
        self.all.iter().position(|line| line.kind == LineKind::Item && line.code == code)
    }

    /// The fees of canceled tickets that stay become one line of each kind.
    pub fn keep_fees_of(&mut self, seats: &[String]) {
        let is_of_seats = |line: &Sold| line.seat.as_ref().is_some_and(|seat| seats.contains(seat));
        for fee in self.all.extract_if(.., |line| is_of_seats(line)).collect::<Vec<_>>() {
            let is_same =
                |line: &&mut Sold| line.kind == fee.kind && line.code == fee.code && line.seat.is_none();
            match self.all.iter_mut().find(is_same) {
                Some(kept) => {
                    (kept.quantity, kept.given) = (kept.quantity + fee.quantity, kept.given + fee.given);
                    kept.left.add(&fee.left, 1);
                }
                None => self.all.push(Sold { seat: None, ..fee }),
            }
        }
    }

    /// Checks one credit, and takes it off its line. `ends`: the order has no seats afterwards.
    fn take(&mut self, due: Due, credit: Option<&Credit>, value: &Taxed, ends: bool) -> Result<(), String> {
        let (quantity, portions) = credit.map_or((0, None), |c| (i64::from(c.quantity), c.portions));
        let line = &mut self.all[due.at];
        let is_all = value.gross == line.left.gross;
        let is_right_tax = |(n, (tax, left)): (usize, (&i64, &i64))| {
            let (exact, room) = if value.gross < 0 {
                // The tax of the whole cancellation fee. A net price that has this gross may be a cent off.
                ((left - line.levy.on(line.left.gross - value.gross, false).taxes[n]) as f64, 1)
            } else if is_all && (quantity > 0 || value.gross > 0) {
                (*left as f64, 0)
            } else {
                // The first tax of an item takes the cents that make its net price the one on the menu.
                (
                    exact(*left, value.gross, line.left.gross),
                    if quantity > 0 { value.taxes.len() as i64 + 1 } else { 1 },
                )
            };
            (*tax as f64 - exact).abs() <= (room + self.slack) as f64
        };
        let is_right = (value.gross as f64 - due.gross).abs() < 1.0
            && value.gross <= line.left.gross
            && quantity == if ends && is_all { line.quantity } else { due.quantity }
            && value.taxes.iter().zip(&line.left.taxes).enumerate().all(is_right_tax);
        if !is_right {
            return Err(format!("{quantity} and {value:?} go back of {line:?}, instead of {due:?}"));
        }
        if quantity == 0 {
            line.gives(value.gross, portions);
        } else if line.portions.is_empty() {
            line.given = rounded(line.given, line.quantity - quantity, line.quantity);
        } else {
            let price = line.price() - rounded(line.price(), quantity, line.quantity);
            line.portions.truncate((line.quantity - quantity) as usize);
            line.given = (price - line.portions.iter().sum::<i64>()).max(0);
        }
        line.quantity -= quantity;
        line.left.add(value, -1);
        Ok(())
    }
}

/// Takes `amount` from one group of lines after the other, and within a group in proportion to their limits.
pub fn in_proportion(mut amount: i64, groups: &[Vec<(usize, i64)>]) -> Vec<Due> {
    let mut dues = Vec::new();
    for group in groups {
        let whole: i64 = group.iter().map(|(_, limit)| limit).sum();
        let taken = amount.min(whole);
        dues.extend(group.iter().map(|&(at, limit)| Due {
            at,
            quantity: 0,
            gross: exact(taken, limit, whole),
        }));
        amount -= taken;
    }
    dues
}

impl Slow {
    /// Of a reservation that got tickets.
    pub(super) fn lines(&self, id: ReservationId) -> Lines {
        let booking = &self.bookings[&id];
        booking.lines.clone().unwrap_or_else(|| Lines::open(booking, self.balance(id)))
    }

    /// Checks that the events credit what is due of [`Self::lines`] and nothing else, and applies that. Returns the sum.
    pub(super) fn credits(
        &mut self,
        id: ReservationId,
        dues: &[Due],
        ends: bool,
        events: &[Event],
    ) -> Result<i64, String> {
        let mut credits: Vec<&Credit> = Vec::new();
        for event in events {
            match event {
                Event::Credited { reservation, lines } if *reservation == id => credits.extend(lines),
                _ => {}
            }
        }
        let (mut lines, is_credited, mut sum) = (self.lines(id), !credits.is_empty(), 0);
        for at in 0..lines.all.len() {
            let line = &lines.all[at];
            let name = self.name_of(line);
            let credit = credits.iter().position(|credit| credit.line == name).map(|at| credits.remove(at));
            let (gross, mut taxes) = credit.map_or((0, Vec::new()), |c| (c.gross, c.taxes.clone()));
            taxes.resize(line.left.taxes.len(), 0);
            let due =
                dues.iter().find(|due| due.at == at).copied().unwrap_or(Due { at, quantity: 0, gross: 0.0 });
            lines.take(due, credit, &Taxed { gross, taxes }, ends)?;
            sum += gross;
        }
        if !credits.is_empty() || sum != dues.iter().map(|due| due.gross).sum::<f64>().round() as i64 {
            return Err(format!("{events:?} do not credit {dues:?}; they leave {lines:?}"));
        }
        lines.all.retain(|line| line.quantity > 0 || line.kind == LineKind::CancellationFee);
        if is_credited {
            self.booking(id).lines = Some(lines);
        }
        Ok(sum)
    }

    fn name_of(&self, line: &Sold) -> LineId {
        let number = |seat: &String| self.names.iter().position(|name| name == seat).unwrap() as u32;
        let (seat, code) = (line.seat.as_ref().map(number), line.code.clone());
        match line.kind {
            LineKind::Ticket => LineId::Ticket { seat: seat.unwrap() },
            LineKind::Fee => LineId::Fee { code, seat },
            LineKind::Item => LineId::Item { code },
            _ => LineId::CancellationFee,
        }
    }

    /// What all movements of an order's lines must add up to, and the slack. `None` if a step of version 2 was the last
    /// to change it.
    pub fn rows(&self, id: ReservationId) -> Option<(Rows, i64)> {
        let (lines, mut rows) = (self.bookings[&id].lines.as_ref()?, Rows::default());
        for line in &lines.all {
            let net = line.left.net();
            for (n, ((name, ppm), &tax)) in line.levy.0.iter().zip(&line.left.taxes).enumerate() {
                let (quantity, gross) = if n == 0 { (line.quantity, net + tax) } else { (0, tax) };
                rows.add(line.kind, &line.code, name.as_deref(), *ppm, [quantity, gross, tax, net]);
            }
        }
        let rounding = self.cash_rounding(id);
        rows.add(LineKind::Rounding, "", None, 0, [0, rounding, 0, rounding]);
        Some((rows, lines.slack * 4))
    }
}
